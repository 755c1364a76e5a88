"""Which briefs may be seen, and how they are found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import QuerySet

from tequio.catalogue.inventory.queries import lines_of, published_lines
from tequio.catalogue.queries.datasets import pick_ids
from tequio.catalogue.vocab import State
from tequio.diagnostics.models import Brief, Diagnosis
from tequio.diagnostics.vocab import BRIEFS
from tequio.kit.finding import Document, Source
from tequio.kit.slot import Slot
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.record.queries import Resolved

# The public candidate practices of a diagnosis, the heaviest first.
candidate_lists: Slot[[Diagnosis], list[Any]] = Slot("diagnostics.candidate_lists")


def list_kinds() -> dict[str, type[Brief]]:
    """Return the tables of briefs, by the word of their addresses."""
    return {one.NOUN: one for one in Brief.__subclasses__()}


def all_briefs(kind: type[Brief]) -> QuerySet[Any]:
    """Return those of a kind, also drafts and what was withdrawn."""
    return lines_of(kind).select_related("diagnosis") if "diagnosis" in kind.TOLD else lines_of(kind)


def standing_briefs(kind: type[Brief]) -> QuerySet[Any]:
    """Return those of a kind that were not withdrawn, drafts too."""
    return all_briefs(kind).exclude(state=State.WITHDRAWN)


def holds_briefs(place: Jurisdiction) -> bool:
    """Tell whether a place has any; one query."""
    first, *others = (one.objects.filter(jurisdiction=place).values("pk") for one in list_kinds().values())
    return first.union(*others).order_by().exists()


def resolve_briefs(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what briefs some urns name: those that are or were public."""
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), one.jurisdiction.urn, one.urn)
        for one in _briefs_by_urn(urns)
    }


def findable_briefs() -> Source:
    """Return how briefs are found by the site search."""
    kinds = list_kinds().values()
    return Source(
        kinds={one.__name__.lower(): (one.PLURAL, 6) for one in kinds},
        read=_read_briefs,
        under=lambda subject: [subject] if parse(subject).kind in BRIEFS else [],
        every=lambda: (one.urn for kind in kinds for one in published_lines(kind).order_by("pk").iterator()),
    )


def _briefs_by_urn(urns: Iterable[str]) -> Iterator[Brief]:
    urns = list(urns)
    for kind in list_kinds().values():
        if ids := pick_ids(kind.__name__.lower(), urns):
            yield from lines_of(kind).filter(public_id__in=ids).exclude(state=State.DRAFT)


def _read_briefs(urns: Iterable[str]) -> Iterator[Document]:
    for one in _briefs_by_urn(urns):
        if one.state == State.PUBLISHED:
            said, place = "\n".join(getattr(one, name) for name in one.SEARCHED), one.jurisdiction
            yield Document(one.urn, one.kind, one.urn, one.title, said, one.get_absolute_url(), place.pk, place.name)
