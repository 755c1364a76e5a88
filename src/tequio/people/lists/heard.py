"""The populations that consultations speak for."""

from __future__ import annotations

from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.people import policies
from tequio.people.models import Population
from tequio.people.queries import label_codes
from tequio.people.vocab import Trait
from tequio.web.lists import API, FILES, PAGE, Column, ForPrograms, PublicList, Urn
from tequio.web.ways import Way


def _find_populations() -> QuerySet[Any]:
    """Return them all, each knowing whether another row names it."""
    links: list[Any] = [one for one in Population._meta.get_fields(include_hidden=True) if one.one_to_many]
    uses = (Exists(one.related_model._base_manager.filter(**{one.field.name: OuterRef("pk")})) for one in links)
    return Population.objects.select_related("jurisdiction").annotate(is_used=reduce(or_, uses))


def _list_parts(population: Population) -> list[str]:
    return [
        f"{trait.label}: "
        + "; ".join(f"{label} {counts[code]:,}" for code, label in label_codes(trait, counts).items() if code in counts)
        for trait in Trait
        if (counts := population.counts.get(trait))
    ]


def _write_parts(population: Population) -> str:
    parts = sorted(population.counts.items())
    return "\n".join(f"{trait}: {code}: {people}" for trait, counts in parts for code, people in sorted(counts.items()))


POPULATIONS = PublicList(
    name="populations",
    route="poblaciones",
    title=_("Populations"),
    lede=_(
        "Consultations and events compare who took part with these figures. They use the first population, unless "
        "they name another."
    ),
    empty=_("The coordination publishes the number of inhabitants here, with the source."),
    rows=_find_populations,
    columns=(
        Column("population", _("Permanent name"), Urn, lambda one: one.urn, where=FILES),
        Column("name", _("Who they are")),
        Column("total", _("People in all"), int, cell=lambda one: f"{one.total:,}"),
        Column("counts", _("Some of their parts, which need not add up to the total"), cell=_list_parts, where=PAGE),
        Column("counts", _("Each part on a line: trait, code, people"), value=_write_parts, where=FILES),
        Column("counts", _("People by trait and code"), dict[str, dict[str, int]], where=API),
        Column("source", _("Source")),
    ),
    buttons=(Way(_("Add a population"), "people:add_population", policies.can_keep_populations),),
    verbs=(
        Way(
            _("Correct it"),
            "people:edit_population",
            lambda actor, one: policies.can_keep_populations(actor, one.jurisdiction),
        ),
        Way(
            _("Remove"),
            "people:remove_population",
            lambda actor, one: policies.can_keep_populations(actor, one.jurisdiction),
            obstacle=lambda one: (
                _("It cannot be removed: a consultation or a questionnaire uses it.") if one.is_used else ""
            ),
        ),
    ),
    programs=ForPrograms(
        "population",
        "The people for whom a consultation speaks, in figures.",
        chain=lambda one: one.jurisdiction.urn,
        page=lambda one: one.get_absolute_url(),
    ),
)
