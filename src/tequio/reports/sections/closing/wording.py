"""What these sections share: whom they speak of, their episodes, and how they write spans and terms."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, time
from functools import wraps
from typing import Any, cast
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from tequio.paper.writing import Block, Heading, Paragraph
from tequio.plans.models import Commitment
from tequio.reports.sections.saying import Span, join_lines, write_address
from tequio.reports.sections.telling import Gap, Scope, Section, Source, Told
from tequio.tracking.queries import is_public
from tequio.web.templatetags.tequio import period


@dataclass(frozen=True)
class Episode:
    """Something that happened for a commitment. It is told in the phase in whose days it fell."""

    key: str
    heading: str
    span: Span
    told: tuple[Told, ...]


def of_commitment(tell: Callable[[Scope, Commitment], Iterable[Told]]) -> Section:
    """Make a section of what is told of a commitment; of one that is not public it tells nothing."""

    @wraps(tell)
    def section(scope: Scope) -> Iterable[Told]:
        if scope.commitment and is_public(scope.commitment):
            return tell(scope, scope.commitment)
        return [Gap(_("The commitment is not public yet. A report tells only what everybody may read."))]

    return section


def noon_of(scope: Scope) -> datetime:
    """Return an instant of the day of the data."""
    return datetime.combine(scope.today, time(12), ZoneInfo(scope.place.time_zone))


def span_of(commitment: Commitment) -> Span:
    """Return the first and last day of a commitment; those of its plan where it has none."""
    return commitment.start or commitment.plan.start, commitment.ends_on or commitment.plan.ends_on


def point_to(path: str, title: str = "") -> Source:
    """Say in the annex where all of it is read."""
    return Source(write_address(path), title)


def say_span(start: date | None, end: date | None, precision: str = "day") -> str:
    """Write from when until when, only as exactly as it is known."""
    return " – ".join(dict.fromkeys(period(one, precision) for one in (start, end) if one))


def say_pair(term: Any, value: Any) -> str:
    """Say a term and its value."""
    return f"{term}: {value}"


def lay_pairs(*pairs: tuple[Any, Any]) -> Iterator[Told]:
    """Say each term that has a value, on a line of its own."""
    if said := join_lines(*(say_pair(term, value) for term, value in pairs if value)):
        yield Paragraph(said)


def take_blocks(blocks: Iterable[Block], deeper: int = 0) -> Iterator[Told]:
    """Tell what another room laid out, with its headings so many levels further down."""
    for one in blocks:
        yield replace(one, level=one.level + deeper) if isinstance(one, Heading) else cast("Told", one)
