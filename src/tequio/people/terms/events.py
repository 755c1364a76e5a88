"""The fact of a word that changed."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, ClassVar

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import Shown, tenant
from tequio.kit.topic import Topic
from tequio.people.vocab import TERMS


class TermDaySet(Fact):
    """A place said since when it uses a new word, or that it does not yet; its source is cited by SHA-256."""

    name = "people.term-day-set"
    topic = Topic.RULES
    sentence = _("%(actor)s stated whether, and since when, “%(term)s” has another name here.")
    labels: ClassVar[Mapping[str, Mapping[str, Any]]] = {"term": {code: one.labels[0] for code, one in TERMS.items()}}
    shown = (
        Shown(
            "term-days",
            key={"urn": "statement"},
            is_listed=True,
            says={"jurisdiction": tenant, "term": "term", "since": "since"},
            cites={"source": "source", "source_url": "source_url"},
        ),
    )

    statement: str
    term: str
    since: date | None
    source: str
    source_url: str
