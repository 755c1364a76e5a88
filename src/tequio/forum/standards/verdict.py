"""Whether people met often enough, from the days on which they did."""

from __future__ import annotations

from calendar import monthrange
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from tequio.kit.requirement import Light


@dataclass(frozen=True)
class Pace:
    """How often people met: on so many days that still `count`, which is enough until `due`.

    `gap` is the last time that it was not enough and became so again: the day that was due, and the day that mended it.
    """

    light: Light
    count: int
    due: date | None
    gap: tuple[date, date] | None


def add_months(day: date, months: int) -> date:
    """Return the same day so many months later; the last of that month where it is shorter."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def judge_pace(days: Iterable[date], *, times: int, months: int, today: date, warning: int) -> Pace:
    """Judge whether people met on so many days within so many months, the last day included."""
    held = sorted({day for day in days if day <= today})
    ends = [add_months(day, months) for day in held]
    due = ends[-times] if len(held) >= times else None
    gaps = [(end, day) for end, day in zip(ends, held[times:], strict=False) if end < day]
    light = Light.UNMET if due is None or due < today else Light.SOON if (due - today).days <= warning else Light.MET
    return Pace(light, sum(today <= end for end in ends), due, gaps[-1] if gaps else None)
