"""The days of the demo's invented town, which are counted from the day on which the demo is built."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.utils import translation

from tequio.kit.days import spell_day

_COUNTED = re.compile(r"\{([+-]\d+)(:year|:words)?\}")


def list_holidays(today: date) -> list[date]:
    """Return the yearly days of rest of the federal labour law (article 74), from last year to the next."""
    years = range(today.year - 1, today.year + 2)
    fixed = [date(year, *day) for year in years for day in ((1, 1), (5, 1), (9, 16), (12, 25))]
    earliest = [date(year, *day) for year in years for day in ((2, 1), (3, 15), (11, 15))]
    return sorted(fixed + [day + timedelta(days=-day.weekday() % 7) for day in earliest])  # each moves to a Monday


def find_working_day(today: date, days: int) -> date:
    """Return the day so many days from today or, if nobody works then, the next working day further from today."""
    day, holidays = today + timedelta(days=days), list_holidays(today)
    while day.weekday() > 4 or day in holidays:
        day += timedelta(days=-1 if days < 0 else 1)
    return day


def fill_dates(story: Mapping[str, Any], today: date) -> dict[str, Any]:
    """Write each "{-12}" or "{+9}" of a story as an ISO date, "{-12:year}" as its year, "{-12:words}" in Spanish.

    Lines that come to fall on one working day keep the order of their numbers.
    """

    def write_day(found: re.Match[str]) -> str:
        day = find_working_day(today, int(found[1]))
        if found[2] == ":words":
            with translation.override("es-mx"):
                return spell_day(day)
        return str(day.year if found[2] else day)

    lines = sorted(story["story"], key=lambda line: int(found[1]) if (found := _COUNTED.match(line[0])) else 0)
    filled: dict[str, Any] = json.loads(_COUNTED.sub(write_day, json.dumps({**story, "story": lines})))
    return filled
