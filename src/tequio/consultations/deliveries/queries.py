"""Programmes and their sums; and the delivery that a code names."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet

from tequio.consultations.deliveries.models import Delivery, Programme
from tequio.consultations.deliveries.vocab import Outcome
from tequio.kit.bounds import Bounds, bound_count, bound_share
from tequio.kit.suppression import round_count
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Publicity
from tequio.questionnaires.queries import with_least
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.web.bars import Bar, make_rounded_bars

_MISREAD = str.maketrans("oil", "011")  # as Crockford's base32 reads them


def all_programmes() -> QuerySet[Programme]:
    """Return every programme: each is public from its first day."""
    return with_least(Programme.objects.select_related("jurisdiction", "institution__jurisdiction"))


def listed_programmes() -> QuerySet[Programme]:
    """Return those that were not withdrawn."""
    return all_programmes().filter(state=Publicity.PUBLISHED)


def tell_outcome(programme: Any, outcome: Outcome) -> int | None:
    """Return how many deliveries had an outcome, as everybody may know, its institution too: rounded, None if few."""
    return round_count(programme.told.get(outcome, 0), programme.salt, outcome, programme.ruled_least)


def make_outcome_bars(programme: Any) -> list[Bar]:
    """Return each outcome with its share of the answers that are counted, whose number is published rounded down."""
    counts, least = ((one.label, tell_outcome(programme, one)) for one in Outcome), programme.ruled_least
    return make_rounded_bars(counts, least, _bound_answers(programme, least - 1))


def bound_answered(programme: Any) -> Bounds:
    """Return how many deliveries have an answer: less than a step is rounded off, and as many may wait."""
    return _bound_answers(programme, 2 * (programme.ruled_least - 1))


def _bound_answers(programme: Any, missing: int) -> Bounds:
    return Bounds(
        programme.answered, max(min(programme.answered + missing, programme.deliveries_stated), programme.answered)
    )


def bound_rate(programme: Any) -> Bounds | None:
    """Return what share of the deliveries may have an answer."""
    stated = bound_count(programme.deliveries_stated)
    return bound_share(bound_answered(programme), stated) if programme.answered else None


def delivery_by_code(place: Jurisdiction, typed: str) -> Delivery | None:
    """Return the delivery of a code, in whatever case and with whatever between its characters."""
    code = "".join(filter(str.isalnum, typed.lower())).translate(_MISREAD)
    return (
        Delivery.objects.select_related("programme__jurisdiction")
        .filter(programme__jurisdiction=place, code=code)
        .first()
    )


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what programmes some urns name."""
    ids = [parse(name).id for name in urns if name.startswith(record.urn("programme", ""))]
    found = all_programmes().filter(public_id__in=ids) if ids else ()
    return {
        one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found
    }
