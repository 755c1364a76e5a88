"""The one clock. Views read it; actions are handed the instant."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from tequio.kit import dependencies

_frozen: datetime | None = None


def now() -> datetime:
    """Return the present instant in UTC."""
    at = _frozen or datetime.now(UTC)
    return track(at) if dependencies.is_cacheable() else at


def today(zone: str) -> date:
    """Return the current day in an IANA time zone, such as America/Monterrey."""
    return find_day(now(), zone)


def find_day(at: datetime, zone: str) -> date:
    """Return the day that an instant belongs to in a time zone."""
    day = untrack(at).astimezone(ZoneInfo(zone)).date()
    if type(at) is _Present:
        dependencies.depend_on(until=datetime.combine(day + timedelta(days=1), time(), ZoneInfo(zone)).timestamp())
    return day


def track(at: datetime) -> datetime:
    """Return the same instant, which limits how long a result that uses it is cached.

    Taking its day, until midnight. Comparing it with a later instant, until then. Any other use, until the minute ends.
    """
    return _Present.combine(datetime.date(at), datetime.timetz(at))


@contextmanager
def frozen(at: datetime) -> Iterator[None]:
    """Stop the clock of this process at an instant, for the stories told in tests."""
    global _frozen
    before, _frozen = _frozen, at.astimezone(UTC)
    try:
        yield
    finally:
        _frozen = before


def untrack(at: datetime) -> datetime:
    """Return the same instant, whose use limits nothing."""
    return datetime.combine(datetime.date(at), datetime.timetz(at)) if type(at) is _Present else at


def _track_use(name: str) -> Callable[..., Any]:
    return lambda at, *others: getattr(at, name)(*others)  # an operator does not pass through __getattribute__


def _track_comparison(name: str) -> Callable[..., Any]:
    def compare(at: datetime, other: datetime) -> Any:
        plain, limit = untrack(at), untrack(other)
        if type(other) is not _Present and limit >= plain:
            dependencies.depend_on(until=max(limit, plain + timedelta.resolution).timestamp())
        return getattr(plain, name)(limit)

    return compare


class _Present(datetime):
    def __getattribute__(self, name: str) -> Any:
        plain = untrack(self)
        found = getattr(plain, name)
        if name != "__class__":
            dependencies.depend_on(until=(plain.timestamp() // 60 + 1) * 60)
        return found

    __lt__, __le__, __gt__, __ge__ = map(_track_comparison, ("__lt__", "__le__", "__gt__", "__ge__"))
    __add__, __radd__, __sub__, __rsub__ = map(_track_use, ("__add__", "__radd__", "__sub__", "__rsub__"))
    __repr__ = _track_use("__repr__")
