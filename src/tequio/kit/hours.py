"""From one hour to another, as people write it."""

from __future__ import annotations

import re
from datetime import timedelta

from tequio.kit.text import fold

_HOUR = r"([01]?\d|2[0-3])(?:[:.]([0-5]\d))? ?(?:([ap])\.? ?m\.?|h(?:oras|rs?)?\.?)?"
_SPAN = re.compile(rf"(?:de (?:las? )?|from )?{_HOUR} ?(?:a(?: las?)?|to|[-–—]) ?{_HOUR}")
_DAWN = 7  # “4 a 6” does not say that it is the afternoon


def read_hours(text: str) -> tuple[timedelta, timedelta] | None:
    """Read “10:00 a 12:00” or “de 4 a 6 p. m.” as two times since midnight; None if it is not just that."""
    if not (found := _SPAN.fullmatch(fold(text))):
        return None
    starts, ends = _read_hour(*found.groups()[:3]), _read_hour(*found.groups()[3:])
    if not found[3] and found[6] == "p" and starts + timedelta(hours=12) < ends:
        starts += timedelta(hours=12)
    return (starts, ends) if timedelta(hours=_DAWN) <= starts < ends else None


def _read_hour(hour: str, minute: str | None, half: str | None) -> timedelta:
    return timedelta(hours=int(hour) % 12 + 12 if half == "p" else int(hour), minutes=int(minute or 0))
