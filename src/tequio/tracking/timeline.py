"""Milestones on one line of time, each as a thread: what was promised, and its delay as a tail that grows until today.

Places are per cents of the width, so that the picture fits any screen while its words and glyphs keep their size.
Knows no Django and no styles: only classes. It is all decoration: the words beside each thread say the same.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from html import escape

from tequio.web.loom import GLYPHS

MARGIN = 4  # per cent on either side, for the squares at the ends
MOST_TICKS = 8
# Per cent of the width that the name of a date needs beside the one of today.
APART = 11
_MONTHS_BETWEEN_TICKS = (1, 2, 3, 6, 12, 24, 60, 120, 600)


@dataclass(frozen=True)
class Span:
    """One milestone: its planned days, the end that was agreed first if it moved, and the day on which it was done."""

    face: str
    start: date | None
    end: date | None
    first_end: date | None = None
    done: date | None = None
    is_late: bool = False

    @property
    def is_postponed(self) -> bool:
        return bool(self.end and self.first_end and self.first_end < self.end)

    @property
    def has_ended_late(self) -> bool:
        return bool(self.end and self.done and self.done > self.end)


@dataclass(frozen=True)
class Scale:
    """The days that a picture covers, and today."""

    first: date
    last: date
    today: date

    @property
    def has_today(self) -> bool:
        return self.first <= self.today <= self.last

    def x_of(self, day: date) -> float:
        """Return at what per cent of the width a day stands."""
        return round(MARGIN + (100 - 2 * MARGIN) * (day - self.first).days / (self.last - self.first).days, 1)


def make_scale(spans: Sequence[Span], *, on: date) -> Scale | None:
    """Cover all days of some spans, and today while any is unfinished; None where none has a day."""
    days = [day for one in spans for day in (one.start, one.end, one.first_end, one.done) if day]
    if not days:
        return None
    if not all(one.done for one in spans):
        days.append(on)
    first = min(days).replace(day=1)
    return Scale(first, max(*days, first + timedelta(days=30)), on)


def draw_axis(scale: Scale, *, today: str, months: Sequence[str]) -> str:
    """Name some years or months along the scale, and today."""
    found = []
    now = scale.x_of(scale.today) if scale.has_today else None
    for day in list_ticks(scale):
        x = scale.x_of(day)
        name = day.year if day.month == 1 else escape(months[day.month - 1])
        if now is None or abs(x - now) >= APART:
            found.append(f'<text x="{x}%" y="14">{name}</text>')
        found.append(f'<line x1="{x}%" x2="{x}%" y1="19" y2="100%"/>')
    if now is not None:
        found.append(f'<text class="today" x="{now}%" y="14">{escape(today)}</text>')
        found.append(f'<line class="today" x1="{now}%" x2="{now}%" y1="19" y2="100%"/>')
    return f'<svg class="axis" aria-hidden="true">{"".join(found)}</svg>'


def list_ticks(scale: Scale) -> list[date]:
    """Return the first days of evenly spaced months, as many as can be read on a telephone."""
    first, last = (day.year * 12 + day.month - 1 for day in (scale.first, scale.last))
    every = next((one for one in _MONTHS_BETWEEN_TICKS if (last - first) // one < MOST_TICKS), 6000)
    return [date(month // 12, month % 12 + 1, 1) for month in range(first, last + 1) if month % every == 0]


def draw_span(span: Span, scale: Scale) -> str:
    """Draw one thread: its bar, the time that a move added, its tail, today, and a square with its glyph at its end."""
    end = span.end or span.start or span.done
    if end is None:
        return ""
    x = scale.x_of(end)
    agreed = scale.x_of(min(end, span.first_end or end))
    found = ['<line class="weft" x2="100%" y1="50%" y2="50%"/>']
    if span.start and scale.x_of(span.start) < agreed:
        found.append(_draw_stretch("bar", scale.x_of(span.start), agreed))
    if agreed < x:
        found.append(_draw_stretch("moved", agreed, x))
    until = scale.today if span.is_late else span.done
    if until and (span.is_late or span.has_ended_late):
        found.append(_draw_tail(x, scale.x_of(until), is_over=not span.is_late))
    found.append(_draw_now(scale))
    square = '<rect x="-3" y="-3" width="22" height="22" rx="2"/>'
    found.append(
        f'<svg class="end" x="{x}%" y="50%"><g transform="translate(-8 -8)">{square}{GLYPHS[span.face]}</g></svg>'
    )
    return f'<svg class="span {escape(span.face)}" aria-hidden="true">{"".join(found)}</svg>'


def draw_today(scale: Scale) -> str:
    """Draw today's line alone, to go on beside a heading."""
    return f'<svg class="span" aria-hidden="true">{_draw_now(scale)}</svg>'


def _draw_now(scale: Scale) -> str:
    now = scale.x_of(scale.today)
    return f'<line class="today" x1="{now}%" x2="{now}%" y2="100%"/>' if scale.has_today else ""


def _draw_stretch(look: str, left: float, right: float) -> str:
    return f'<line class="{look}" x1="{left}%" x2="{right}%" y1="50%" y2="50%"/>'


def _draw_tail(left: float, right: float, *, is_over: bool) -> str:
    """Draw a wedge that widens with each day; pale once it has stopped growing."""
    box = (
        f'x="{left}%" y="50%" width="{round(right - left, 1)}%" height="1" viewBox="0 0 1 1" preserveAspectRatio="none"'
    )
    return f'<svg class="tail{" over" * is_over}" {box}><path d="M0-1.5 1-9V9L0 1.5z"/></svg>'
