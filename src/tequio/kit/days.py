"""Days and instants as people read them: “18 de diciembre de 2026”. Tables and files keep digits: 18/12/2026."""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar
from datetime import date, datetime
from functools import lru_cache, wraps
from zoneinfo import ZoneInfo

from django.utils import formats
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _

from tequio.kit.language import find_language, lower_months
from tequio.kit.month import Precision

_KEEPS_DIGITS = ContextVar("keeps_digits", default=False)
_ENGLISH = {"DATE_FORMAT": "j F Y", "MONTH_DAY_FORMAT": "j F"}  # Django's English puts the month first
# Mexico's zones, by cities in them. The first sets the clock: in summer, those on the border leave it.
_ZONES = (
    (gettext_lazy("Central Mexico time"), "Mexico_City Monterrey Merida Bahia_Banderas Chihuahua Matamoros Ojinaga"),
    (gettext_lazy("Mexican Pacific time"), "Mazatlan Hermosillo Ciudad_Juarez"),
    (gettext_lazy("Northwest Mexico time"), "Tijuana"),
    (gettext_lazy("Southeast Mexico time"), "Cancun"),
)
_CLOCKS = {
    f"America/{city}": (name, f"America/{cities.split()[0]}") for name, cities in _ZONES for city in cities.split()
}


def is_keeping_digits() -> bool:
    """Tell whether days are being written in digits: a sentence that was cached in words would not do."""
    return _KEEPS_DIGITS.get()


def keep_digits[**P, R](write: Callable[P, R]) -> Callable[P, R]:
    """Let a function write every day in digits, also in the sentences that it shares with pages.

    It is for what fills a table, answers a program, or is stored or hashed. It does not reach into a generator.
    """
    return _choose_writing(write, is_in_digits=True)


def keep_words[**P, R](write: Callable[P, R]) -> Callable[P, R]:
    """Let a function write as a page does, also within `keep_digits`: it is for the prose of what is stored."""
    return _choose_writing(write, is_in_digits=False)


def _choose_writing[**P, R](write: Callable[P, R], *, is_in_digits: bool) -> Callable[P, R]:
    @wraps(write)
    def as_chosen(*args: P.args, **kwargs: P.kwargs) -> R:
        before = _KEEPS_DIGITS.set(is_in_digits)
        try:
            return write(*args, **kwargs)
        finally:
            _KEEPS_DIGITS.reset(before)

    return as_chosen


def write_day(day: date | str | None) -> str:
    """Write a day (or what a file says of it: yyyy-mm-dd) for a sentence: “18 December 2026”."""
    if not day or _KEEPS_DIGITS.get():
        return write_digits(day)
    return spell_day(date.fromisoformat(day) if isinstance(day, str) else day)


def write_moment(at: datetime | None, *, with_seconds: bool = False) -> str:
    """Write an instant for a sentence, by the clock that it carries: “18 December 2026 at 23:59”."""
    if at is None:
        return ""
    hour = f"{at.hour:02d}:{at.minute:02d}" + (f":{at.second:02d}" if with_seconds else "")
    if _KEEPS_DIGITS.get():
        return f"{write_digits(at)} {hour}"
    return _translate_moment(get_language()) % {"day": spell_day(at), "hour": hour}


def write_zoned(at: datetime, zone: str, *, with_seconds: bool = False) -> str:
    """Write an instant by the clock of a zone, and say which: by its name in Mexico, or else by its offset."""
    local = at.astimezone(ZoneInfo(zone))
    moment = write_moment(local, with_seconds=with_seconds)
    name, clock = _CLOCKS.get(zone, ("", zone))
    if name and at.astimezone(ZoneInfo(clock)).utcoffset() == local.utcoffset():
        return f"{moment}, {name}"
    return f"{moment} (UTC{local.isoformat()[-6:]})"


def write_month(day: date | None) -> str:
    """Write a month as its name and year."""
    return f"{spell_day(date(2000, day.month, 1), 'F')} {day.year:04d}" if day else ""


def write_period(day: date | None, precision: str = Precision.DAY) -> str:
    """Write a date only as exactly as it is known."""
    if day is None or precision == Precision.DAY:
        return write_day(day)
    return write_month(day) if precision == Precision.MONTH else f"{day:%Y}"


def write_digits(day: date | str | None) -> str:
    """Write a day for a cell, an axis or a file: dd/mm/yyyy."""
    if not day:
        return ""
    return f"{date.fromisoformat(day) if isinstance(day, str) else day:%d/%m/%Y}"


def spell_day(value: date, shape: str = "DATE_FORMAT") -> str:
    """Write a day, or a part of it, always in words. `shape` is one of Django's, or the name of one."""
    return _spell_day(value.date() if isinstance(value, datetime) else value, shape, get_language())


@lru_cache(maxsize=8192)  # Django takes long over each, and pages ask for the same few hundreds of times
def _spell_day(day: date, shape: str, _language: str) -> str:
    return lower_months(formats.date_format(day, _ENGLISH.get(shape, shape) if find_language() == "en" else shape))


@lru_cache
def _translate_moment(_language: str) -> str:
    return _("%(day)s at %(hour)s")
