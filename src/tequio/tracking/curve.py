"""Progress over time: steps promised by each day, against those reported finished and verified. Knows no Django.

    curve = Curve(promised=[…days…], reported=[…days…], verified=[…days…], start=plan.start, today=today)
    svg = draw_curve(curve, words)

A page needs none of that. `tracking.queries.course_of(plan, at=at)` reads a plan and says it in the reader's language:

    <link rel="stylesheet" href="{% static 'tequio/curve.css' %}">
    {% include "tracking/_course.html" with course=course only %}

is the whole figure: its finding, the drawing, its source and date, and its table folded.

The drawing takes the size of its box and its words keep theirs: lines stretch, words stand at percentages.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from html import escape
from typing import NamedTuple

from tequio.kit.month import last_day

SERIES = ("promised", "reported", "verified")
MOST_ROWS, MOST_DATES, MOST_LEVELS = 24, 6, 4
# Per cent of the height that a label of two lines takes, where the drawing is lowest.
LABEL = 17.0
_MONTHS_APART = (1, 2, 3, 6, 12, 24, 60, 120, 240, 600, 1200, 2400, 6000, 12000, 24000)


class Count(NamedTuple):
    """How many steps there were of each kind at the end of a day; of a day to come only the promise is known."""

    day: date
    promised: int
    reported: int | None
    verified: int | None


@dataclass(frozen=True)
class Curve:
    """The day on which each step is due, was reported as finished, and was verified; each list in order."""

    promised: Sequence[date]
    reported: Sequence[date]
    verified: Sequence[date]
    start: date
    today: date

    @cached_property
    def span(self) -> tuple[date, date]:
        """The first and the last day that it tells of."""
        days = [self.start, self.today, *self.promised, *self.reported, *self.verified]
        return min(days), max(days)

    def count_on(self, day: date) -> Count:
        """Count the steps up to a day, that day included."""
        if day > self.today:
            return Count(day, bisect_right(self.promised, day), None, None)
        return Count(day, *(bisect_right(days, day) for days in (self.promised, self.reported, self.verified)))

    @property
    def table(self) -> list[Count]:
        """Today, and the end of each month in which something changes; of longer spans, where those are too many."""
        changed = {_count_months(day) for day in {*self.promised, *self.reported, *self.verified}}
        spans = ({month - month % apart + apart - 1 for month in changed} for apart in _MONTHS_APART)
        ends = next(ends for ends in spans if len(ends) <= MOST_ROWS)
        days = {last_day(end // 12, end % 12 + 1) if end // 12 <= date.max.year else date.max for end in ends}
        return [self.count_on(day) for day in sorted({self.today, *(min(day, self.span[1]) for day in days)})]


def draw_curve(curve: Curve, words: Mapping[str, str], months: Sequence[str]) -> str:
    """Draw a curve as SVG, to be styled by curve.css.

    `words` says "summary" (for whoever does not see it), "today" and each of SERIES; `months` are twelve short names.
    """
    first, last = curve.span
    days = max(1, (last - first).days)
    most = max(1, len(curve.promised), len(curve.reported))

    def across(day: date) -> float:
        return round(100 * (day - first).days / days, 1)

    def down(count: int) -> float:
        return round(100 - 100 * count / most, 1)

    now = across(curve.today)
    due = curve.count_on(curve.today).promised
    past = {name: _trace_steps([d for d in getattr(curve, name) if d <= curve.today], across, down) for name in SERIES}
    ahead = _trace_steps(curve.promised[due:], across, lambda count: down(due + count))
    levels = range(0, most + 1, _choose_level(most))
    lines = [
        *(f'<path class="area {name}" d="M0 100{path}H{now}V100z"/>' for name, path in past.items()),
        f'<path class="level" d="{"".join(f"M0 {down(one)}H100" for one in levels)}"/>',
        f'<path class="line promised ahead" d="M{now} {down(due)}{ahead}H100"/>',
        *(f'<path class="line {name}" d="M0 100{path}H{now}"/>' for name, path in past.items()),
    ]
    said = [
        *(f'<text class="tick" x="-6" y="{down(one)}%" dy="4" text-anchor="end">{one:,}</text>' for one in levels),
        *_draw_dates(first, last, across, months),
        _draw_today(now, words["today"]),
        *_draw_labels(curve, now, down, words),
    ]
    return (
        f'<svg class="curve" role="img" aria-label="{escape(words["summary"])}">'
        f'<svg viewBox="0 0 100 100" preserveAspectRatio="none">{"".join(lines)}</svg>{"".join(said)}</svg>'
    )


def _count_months(day: date) -> int:
    return day.year * 12 + day.month - 1


def _trace_steps(days: Sequence[date], across: Callable[[date], float], down: Callable[[int], float]) -> str:
    """Write the stairs that rise by one on each day; days that fall on one point of the drawing make one stair."""
    counts = {across(day): bisect_right(days, day) for day in dict.fromkeys(days)}
    return "".join(f"H{x}V{down(count)}" for x, count in counts.items())


def _choose_level(most: int) -> int:
    """Return a round distance between the levels of the scale."""
    distances: Iterator[int] = (one * 10**power for power in range(12) for one in (1, 2, 5))
    return next(one for one in distances if most // one <= MOST_LEVELS)


def _draw_dates(first: date, last: date, across: Callable[[date], float], months: Sequence[str]) -> Iterator[str]:
    """Name round dates under the drawing; a narrow screen shows every other one."""
    begin, end = _count_months(first) + (first.day > 1), _count_months(last)
    apart = next(one for one in _MONTHS_APART if (end - begin) // one < MOST_DATES)
    days = [date(one // 12, one % 12 + 1, 1) for one in range(begin + -begin % apart, end + 1, apart)] or [first]
    for number, day in enumerate(days):
        name = f"{day.year}" if apart >= 12 else f"{months[day.month - 1]} {day.year}"
        x, look = across(day), "tick spare" if number % 2 else "tick"
        yield (
            f'<line class="level" x1="{x}%" x2="{x}%" y1="100%" y2="102%"/>'
            f'<text class="{look}" x="{x}%" y="100%" dy="21" text-anchor="middle">{escape(name)}</text>'
        )


def _draw_today(x: float, word: str) -> str:
    side = "end" if x > 90 else "middle"
    return (
        f'<line class="today" x1="{x}%" x2="{x}%" y1="-4%" y2="100%"/>'
        f'<text class="today" x="{x}%" y="-4%" dy="-5" text-anchor="{side}">{escape(word)}</text>'
    )


def _draw_labels(curve: Curve, now: float, down: Callable[[int], float], words: Mapping[str, str]) -> Iterator[str]:
    """Name each line at its end, with its number; where two would meet, one makes room."""
    ends = sorted(((len(getattr(curve, name)), name) for name in SERIES), key=lambda one: -one[0])
    above = -LABEL
    for number, (count, name) in enumerate(ends):
        y = above = min(max(down(count), above + LABEL), 94 - LABEL * (len(ends) - 1 - number))
        if name != "promised" and now < 100:
            yield f'<line class="lead {name}" x1="{now}%" x2="100%" y1="{down(count)}%" y2="{down(count)}%"/>'
        yield (
            f'<text class="label {name}" x="100%" y="{y:.1f}%" dx="10" dy="2"><tspan class="count">{count:,}</tspan> '
            f'<tspan x="100%" dx="10" dy="15">{escape(words[name])}</tspan></text>'
        )
    for name in SERIES:
        y = down(bisect_right(getattr(curve, name), curve.today))
        yield f'<circle class="{name}" cx="{now}%" cy="{y}%" r="4"/>'
