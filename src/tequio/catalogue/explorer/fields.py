"""A column as people meet it: what it is called, how its values are shown, typed, and written in an address."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime, time
from decimal import Decimal
from functools import lru_cache
from typing import Any, Protocol

from django.utils.translation import gettext as _

from tequio.catalogue.explorer.vocab import MONTH, NO, YEAR, YES, Holds
from tequio.catalogue.vocab import Role
from tequio.kit import number
from tequio.kit.month import Precision, last_day
from tequio.kit.text import fold, visible
from tequio.planreader.single_date import read_when
from tequio.tables.totals.name import find_mark
from tequio.web.templatetags.tequio import month

_PLAIN = re.compile(r"\w[\w -]{0,59}")  # a name that can stand for itself in an address
_ISO = re.compile(r"([0-9]{4})(?:-([0-9]{2})(?:-([0-9]{2}))?)?")
_INSTANT = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{5,15}")
_YEARS = {"ano", "anio", "year", "ejercicio"}
_DAYS = {"fecha", "dia", "date", "day", "nacimiento"}  # whose days may have been cut to years elsewhere
_CODES = {"id", "folio", "clave", "cve", "codigo", "cp", "expediente"}
_NO_AMOUNTS = (Role.KEY, Role.STATE, Role.MUNICIPALITY, Role.LATITUDE, Role.LONGITUDE)
_TRUTHS = dict.fromkeys((YES, "true", "yes", "verdadero", "1"), YES) | dict.fromkeys((NO, "false", "falso", "0"), NO)
_HOLDS = {"VARCHAR": Holds.TEXT, "BOOLEAN": Holds.TRUTH, "DATE": Holds.DATE, "TIMESTAMP": Holds.DATE}


class Described(Protocol):
    """What is known of a column."""

    name: str
    type: str
    title: str
    unit: str
    role: str
    summary: Any


@dataclass(frozen=True)
class Field:
    """A column. `key` names it in addresses: its name, or `~3` for the third if its name would not do."""

    name: str
    key: str
    holds: Holds
    label: str = field(compare=False)
    has_time: bool = False
    unit: str = ""
    is_code: bool = False  # a number that counts nothing: a year, a folio
    is_year: bool = False
    distinct: int | None = None
    filled: int = 0

    def __str__(self) -> str:
        return self.label

    @property
    def is_amount(self) -> bool:
        """Whether it makes sense to add its values."""
        return self.holds == Holds.NUMBER and not self.is_code

    def show(self, value: Any, part: str = "") -> str:
        """Write a value for people; `part` where it is the year or the month of a date."""
        if value is None:
            return _("(no value)")
        if isinstance(value, bool):
            return _("Yes") if value else _("No")
        if isinstance(value, date):
            has_time = isinstance(value, datetime) and value.time() != time()
            return f"{value:%d/%m}/{value.year}" + (f" {value:%H:%M:%S}".removesuffix(":00") if has_time else "")
        if part:
            return show_period(write_value(value, part))
        if isinstance(value, int | float | Decimal):
            return format(Decimal(str(value)), "f" if self.is_code else ",f")
        return visible(str(value))

    def read(self, text: str) -> str:
        """Return a typed value as an address has it. Raises ValueError."""
        if self.holds == Holds.NUMBER:
            return f"{number.read(text, signs='$%'):f}"
        if self.holds == Holds.TRUTH:
            return read_truth(text)
        return datetime.fromisoformat(text).isoformat() if self.holds == Holds.DATE else text

    def say(self, text: str) -> str:
        """Write for people a value that stands in an address."""
        if self.holds == Holds.DATE:
            return self.show(datetime.fromisoformat(text)) if is_instant(text) else show_period(text)
        if self.holds == Holds.NUMBER:
            return self.show(Decimal(text))
        return self.show(text == YES if self.holds == Holds.TRUTH else text)


def make_fields(columns: Iterable[Described]) -> list[Field]:
    """Return the columns of a version as people read them."""
    return [_describe_column(one, place) for place, one in enumerate(columns, start=1)]


@lru_cache(maxsize=16)
def name_fields(types: tuple[tuple[str, str], ...]) -> list[Field]:
    """Return the columns of a version as programs know them, from their names and types alone."""
    named = enumerate(types, start=1)
    return [
        Field(name, _choose_key(name, at), _tell_holds(kind), name, kind == "TIMESTAMP") for at, (name, kind) in named
    ]


def find_total_mark(fields: Iterable[Field]) -> Field | None:
    """Return the column that is true in the rows of totals, if a version has one."""
    truths = {one.name: one for one in fields if one.holds == Holds.TRUTH}
    return truths.get(find_mark((name, "BOOLEAN") for name in truths))


def _describe_column(column: Described, place: int) -> Field:
    summary, is_whole = column.summary, column.type.endswith(("INT", "INTEGER"))
    words = set(re.split(r"[\W_]+", fold(column.name)))
    ends = [str(summary.get(end, "")) for end in ("least", "most")]
    is_year = is_whole and all(re.fullmatch(r"(19|20)\d\d", one) for one in ends) and bool(words & (_YEARS | _DAYS))
    is_year = is_year or bool(summary.get("is_year"))
    # Among years there may be a 0 or a 9999; “POB_MIT_AÑO” counts people.
    has_years = bool(words & _YEARS) and re.fullmatch(r"\d{,4}" if words <= _YEARS else r"(19|20)\d\d|9999", ends[1])
    return Field(
        column.name,
        _choose_key(column.name, place),
        _tell_holds(column.type),
        visible(column.title or column.name),
        column.type == "TIMESTAMP",
        column.unit,
        is_code=is_year or column.role in _NO_AMOUNTS or (is_whole and bool(words & _CODES or has_years)),
        is_year=is_year,
        distinct=summary.get("distinct"),
        filled=summary.get("filled", 0),
    )


def _choose_key(name: str, place: int) -> str:
    return name if _PLAIN.fullmatch(name) else f"~{place}"


def _tell_holds(kind: str) -> Holds:
    is_number = kind.startswith(("DECIMAL", "DOUBLE", "FLOAT")) or kind.endswith(("INT", "INTEGER"))
    return Holds.NUMBER if is_number else _HOLDS.get(kind, Holds.OTHER)


def write_value(value: Any, part: str = "") -> str:
    """Write a value as an address has it."""
    if isinstance(value, bool):
        return YES if value else NO
    if isinstance(value, date):
        return value.isoformat()
    if part == YEAR:
        return f"{value:04d}"
    return value if part == MONTH or isinstance(value, str) else f"{Decimal(str(value)):f}"


def read_truth(text: str) -> str:
    """Read yes or no. Raises ValueError."""
    if (said := _TRUTHS.get(fold(text))) is None:
        raise ValueError(text)
    return said


def is_instant(text: str) -> bool:
    """Tell whether a value is written as a day with its time."""
    return bool(_INSTANT.fullmatch(text))


def read_period(text: str, *, is_end: bool = False) -> str:
    """Read a typed day, month or year, and write it as 2023-05-31, 2023-05 or 2023. Raises ValueError."""
    if _ISO.fullmatch(text := text.strip()):
        find_days(text)
        return text
    said = read_when(text, is_end=is_end)
    return said.on.isoformat()[: {Precision.YEAR: 4, Precision.MONTH: 7}.get(Precision(said.precision), 10)]


def find_days(period: str) -> tuple[date, date]:
    """Return the first and the last day of 2023, 2023-05 or 2023-05-31."""
    year, *rest = map(int, period.split("-"))
    first = date(year, *(*rest, 1, 1)[:2])
    return first, (date(year, 12, 31), last_day(year, first.month), first)[len(rest)]


def show_period(period: str) -> str:
    """Write 2023, 2023-05 or 2023-05-31 for people."""
    parts = period.split("-")
    return month(find_days(period)[0]) if len(parts) == 2 else "/".join(reversed(parts))
