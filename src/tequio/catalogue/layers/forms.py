"""Reading the parameters of an address. A value that is not understood is refused, never guessed."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from typing import Any

from django.utils.translation import gettext as _

from tequio.catalogue.layers.vocab import FEATURES, FORMATS, LARGEST, MOST_FEATURES
from tequio.catalogue.maps.queries import Box, Span
from tequio.kit.ids import PUBLIC_ID

_NUMBER = re.compile(r" ?[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+ ]?[0-9]+)?")
# RFC 3339, and what clients send instead: a day alone (GDAL with its T), no zone (QGIS), a + that became a space.
_MOMENT = re.compile(
    r"(?P<day>[0-9]{4}-[0-9]{2}-[0-9]{2})"
    r"(T|[T ](?P<hour>[0-9]{2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?)(?P<zone>Z|[-+ ][0-9]{2}:[0-5][0-9])?)?"
)
_SHOWN = 40  # letters of an unknown name that a refusal repeats


class Misasked(Exception):
    """A parameter is wrong; becomes a 400."""


@dataclass(frozen=True)
class Asked:
    """What an address asks, by the names of its parameters."""

    f: str = ""
    start: str = ""
    limit: int = FEATURES
    bbox: Box | None = None
    datetime: Span | None = None
    version: int | None = None
    after: int = 0


def read_parameters(given: Iterable[tuple[str, list[str]]], known: Collection[str]) -> Asked:
    """Return what some parameters ask. Raises Misasked."""
    read = {}
    for name, values in given:
        if name not in known:
            says = _("There is no parameter “%(name)s” here. These exist: %(known)s.")
            raise Misasked(says % {"name": name[:_SHOWN], "known": ", ".join(known)})
        reader, example = _READERS[name]
        try:
            (value,) = set(values)
            read[name] = reader(value)
        except ValueError:
            says = _("The value of “%(name)s” is not valid. Give it once, like this: %(example)s")
            raise Misasked(says % {"name": name, "example": f"{name}={example}"}) from None
    return Asked(**read)


def _match_whole(pattern: str, text: str) -> str:
    if not re.fullmatch(pattern, text):
        raise ValueError(text)
    return text


def _read_limit(text: str) -> int:
    """One above the most is no error, but the most (/req/core/fc-limit-response-1)."""
    return min(int(_match_whole("0*[1-9][0-9]*", text).lstrip("0")[:9]), MOST_FEATURES)


def _read_ordinal(text: str) -> int:
    if not 1 <= (number := int(_match_whole("[0-9]{1,20}", text))) <= LARGEST:
        raise ValueError(text)
    return number


def _read_box(text: str) -> Box:
    """Heights, the third and the sixth of six numbers, select nothing."""
    words = text.split(",")
    if len(words) not in (4, 6) or not all(map(_NUMBER.fullmatch, words)):
        raise ValueError(text)
    numbers = [float(one.replace(" ", "")) for one in words]
    low, high = numbers[: len(words) // 2], numbers[len(words) // 2 :]
    if max(abs(low[0]), abs(high[0])) > 180 or not -90 <= low[1] <= high[1] <= 90 or low[2:] > high[2:]:
        raise ValueError(text)
    return low[0], low[1], high[0], high[1]


def _read_span(text: str) -> Span:
    start, end = text.split("/") if "/" in text else (text, text)
    if {start, end} <= {"", ".."}:
        raise ValueError(text)
    first = _read_moment("0001-01-01" if start in ("", "..") else start, time.min)
    last = _read_moment("9999-12-31" if end in ("", "..") else end, time.max)
    if first > last:
        raise ValueError(text)
    return first, last


def _read_moment(text: str, hour: time) -> datetime:
    """Return a moment in UTC, without its zone; of a day alone, that hour."""
    if not (found := _MOMENT.fullmatch(text.upper())):
        raise ValueError(text)
    if not found["hour"]:
        return datetime.combine(date.fromisoformat(found["day"]), hour)
    clock = re.sub(r"^(..:..):60", r"\1:59", found["hour"])  # a leap second
    moment = datetime.fromisoformat(f"{found['day']}T{clock}{(found['zone'] or 'Z').replace(' ', '+')}")
    try:
        return moment.astimezone(UTC).replace(tzinfo=None)
    except OverflowError:  # its zone takes it out of the calendar
        return datetime.combine(moment.date(), time.min if moment.year == 1 else time.max)


# How each is read, and a value that is right.
_READERS: dict[str, tuple[Callable[[str], Any], str]] = {
    "f": (lambda text: _match_whole("|".join(FORMATS), text), "json"),
    "start": (lambda text: _match_whole(PUBLIC_ID, text), "0000000000"),
    "limit": (_read_limit, "1000"),
    "bbox": (_read_box, "-100.5,25.5,-100.1,25.9"),
    "datetime": (_read_span, "2024-01-01T00:00:00Z/2024-12-31T23:59:59Z"),
    "version": (_read_ordinal, "1"),
    "after": (_read_ordinal, "100"),
}
