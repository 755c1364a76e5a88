"""How a column is read: the kind of its values, and how they are written in it."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Kind(StrEnum):
    """What the values of a column are; the names are those of Table Schema."""

    STRING = "string"
    INTEGER = "integer"
    NUMBER = "number"
    DATE = "date"
    DATETIME = "datetime"
    BOOLEAN = "boolean"


class Order(StrEnum):
    """Which of the two first numbers of 3/4/2024 is the day."""

    DAY_FIRST = "dmy"
    MONTH_FIRST = "mdy"


MOST_DIGITS = 38  # of a decimal that is kept to the last of them
# What is left of a long number that a spreadsheet showed in a narrow column: 1.23451E+11.
SHORTENED = r" *[0-9]([.,][0-9]{1,5})?E\+(0[89]|[12][0-9]) *| *[0-9][.,][0-9]{4,5}e\+[12][0-9] *"
WRAPPED = '="([0-9A-Za-z][0-9A-Za-z ./-]*)?"'  # how exports keep the zeros of 01000 from a spreadsheet


@dataclass(frozen=True, slots=True)
class Reading:
    """How the text of a column becomes values.

    `decimal` and `group` are the separators of numbers, `scale` the digits after the decimal one (at most). `order` is
    that of dates written in numbers. `yes`, `no` and `missing` are
    the words that occur, as they are written; an empty cell is always missing.

    A guess adds `pattern`, of the numbers that are written as it has seen them, and the `signs` that stand around
    these (“-” if a sign follows some): SQL reads no others.
    `zone` is “UTC” or “offset” where every moment says one, “none” where none does.
    """

    kind: Kind = Kind.STRING
    decimal: str = "."
    group: str = ""
    scale: int = 0
    has_signs: bool = False  # currency, percent, brackets around what is negative
    order: Order = Order.DAY_FIRST
    has_months: bool = False  # written in words
    yes: tuple[str, ...] = ()
    no: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    pattern: str = ""
    signs: tuple[str, ...] = ()
    unit: str = ""  # a currency, or %
    zone: str = ""
    is_iso: bool = False  # every day is written 2024-03-05
    has_short_years: bool = False
    is_wrapped: bool = False  # text that is written ="01000"
    is_tidied: bool = False  # what cannot be seen is taken out of its cells first, and the apostrophe of '01000


TEXT = Reading()
