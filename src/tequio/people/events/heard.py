"""What is stated of the populations that consultations speak for."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact, Trace
from tequio.kit.shown import Shown, tenant
from tequio.kit.topic import Topic


class PopulationPublished(Fact):
    """The figures against which who was heard is held are public, or say something else. Each text is a SHA-256."""

    name = "people.population-published"
    topic = Topic.RULES
    sentence = _("%(actor)s published the figures of %(population)s: %(total)s people.")
    shown = (
        Shown(
            "populations",
            key={"urn": "population"},
            is_listed=True,
            says={"total": "total", "jurisdiction": tenant},
            cites={"name": "title", "source": "source", "counts": "counts"},
        ),
    )

    population: str
    total: int
    title: str
    source: str
    counts: str


class SensitiveCounted(Trace):
    """One more person was asked a sensitive question. It reads the same whether they answered or not."""

    name = "people.sensitive-counted"
    sentence = _("Somebody was asked for sensitive data, which is only counted.")


class SensitiveForgotten(Trace):
    """Sensitive answers that stayed too few to count were erased."""

    name = "people.sensitive-forgotten"
    sentence = _("Sensitive answers that were too few to count were erased.")

    batches: int
