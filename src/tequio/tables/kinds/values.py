"""One cell as a value, in plain Python: what faster ways of reading must agree with, and what reads the odd ones."""

from __future__ import annotations

import re
from datetime import date, datetime, time, timedelta
from decimal import Decimal

from tequio.tables.kinds.reading import MOST_DIGITS, SHORTENED, WRAPPED, Kind, Order, Reading
from tequio.tables.kinds.signs import MILLIONS, one_unit, spell_amount, split_number
from tequio.tables.kinds.unseen import tidy_cell
from tequio.tables.kinds.words import MONTHS, WEEKDAYS, fold_text
from tequio.tables.patterns import compile_lazily

Value = str | int | Decimal | date | datetime | bool | None

_SIGNS = compile_lazily(r"\$|€|%|\b(?:mxn|m\.?n\.?|usd|pesos)(?=\W|\d|\Z)|\s", re.IGNORECASE)
_BARE = compile_lazily(r"[-+]?(?:\d+(?:\.\d*)?|\.\d+)")
_MILLIONS = compile_lazily(rf"[{MILLIONS}](?=[0-9]{{3}},[0-9]{{3}}\Z)")
_POWER = compile_lazily(r"[eE]([-+]?)[0-9]{1,3}\Z")
PIVOT = 50  # years of two digits from here on are of the last century
_CLOCK = compile_lazily(
    r"(?P<hour>\d{1,2}):(?P<minute>\d{2})(?::(?P<second>\d{2})(?:[.,](?P<fraction>\d+))?)?"
    r"(?: ?(?P<half>[ap])\.? ?m\.?)?"
    r"(?: ?(?:h|hrs?|horas?)\.?)?"
    r"(?: ?(?:Z|[A-Z]{3,4}|(?:UTC|GMT)?(?P<east>[-+])(?P<hours>[01]\d)(?::?(?P<minutes>[0-5]\d))?))?",
    re.IGNORECASE,
)
_WEEKDAY = compile_lazily(r"(?P<name>[a-z]{3,9})\.?,? +(?=\d)(?!\d+, \d{4})")  # “Mar 5, 2021” is in March
# In lower case, without accents and without a weekday before them.
_DAYS = tuple(
    re.compile(shape)
    for shape in (
        r"(?P<year>\d{4})[-/.](?P<month>\d{1,2})[-/.](?P<day>\d{1,2})",
        r"(?P<a>\d{1,2})(?P<mark>[-/. ])(?P<b>\d{1,2})(?P=mark)(?P<year>\d{4}|\d{2})",
        r"(?P<day>\d{1,2})(?:º|°|o|er)?(?: de |[-/. ])(?P<word>[a-z]{3,10})\.?"
        r"(?: del? (?:ano )?|[-/. ,]+)(?P<year>\d{4}|\d{2})",
        r"(?P<word>[a-z]{3,10})\.? (?P<day>\d{1,2})(?:,|/| de| del)? ?(?P<year>\d{4})",
        r"(?P<year>\d{4})(?P<month>\d{2})(?P<day>\d{2})",
    )
)


class NotAValue(ValueError):
    """A cell that cannot be read as its column says."""


def value_of(text: str | None, reading: Reading) -> Value:
    """Return what a cell says, None if it says nothing; raise NotAValue."""
    if text is None or not text.strip() or text in reading.missing:
        return None
    if reading.is_tidied or reading.kind is not Kind.STRING:
        text = tidy_cell(text)
        if not text.strip() or text in reading.missing:
            return None
    match reading.kind:
        case Kind.STRING:
            found = re.fullmatch(WRAPPED, text) if reading.is_wrapped else None
            return found[1] if found else text
        case Kind.INTEGER:
            return _read_integer(text, reading)
        case Kind.NUMBER:
            return number_of(text, reading)
        case Kind.DATE:
            return day_of(text, reading.order)
        case Kind.DATETIME:
            return moment_of(text, reading.order)
        case Kind.BOOLEAN:
            return _read_boolean(text, reading)


def number_of(text: str, reading: Reading) -> Decimal:
    """Read a number, to its last digit; raise NotAValue."""
    text = spell_amount(text)
    bare, is_negative = text.strip(), False
    parts = split_number(text) if reading.pattern or reading.has_signs else None
    if reading.pattern:
        if parts is None or (parts[1].unit and one_unit({parts[1].unit, reading.unit}) != reading.unit):
            raise NotAValue(text)
        bare, is_negative = parts[0], parts[1].is_negative
    elif reading.kind is Kind.INTEGER and re.fullmatch(SHORTENED, bare):
        raise NotAValue(text)
    elif parts:
        bare, is_negative = re.sub(r"\s", "", parts[0]), parts[1].is_negative
    elif reading.has_signs:
        if bare.startswith("(") and bare.endswith(")"):
            bare, is_negative = bare[1:-1], True
        bare = _SIGNS.sub("", bare)
    group = " " if reading.group.isspace() and reading.group not in bare else reading.group
    found = digits_of(bare, reading.decimal, group)
    return found.copy_negate() if is_negative else found  # a product would be rounded to 28 digits


def digits_of(text: str, decimal: str, group: str) -> Decimal:
    """Read digits with their marks, and with an exponent as programs write it (1e5 may be a code); raise NotAValue."""
    power = _POWER.search(text)
    whole, mark, after = text[: power.start() if power else None].partition(decimal)
    if group and group in whole:
        whole = _MILLIONS.sub(",", whole) if group == "," else whole
        first, *threes = whole.lstrip("+-").split(group)
        if not 1 <= len(first) <= 3 or first == "0" or any(len(three) != 3 for three in threes):
            raise NotAValue(text)
        whole = whole.replace(group, "")
    if decimal != "." and "." in whole:
        raise NotAValue(text)
    bare = f"{whole}.{after}" if mark else whole
    if not _BARE.fullmatch(bare) or not bare.isascii() or (power and not mark and not power[1]):
        raise NotAValue(text)
    if power:
        bare = format(Decimal(bare + power[0]), "f")
    if sum(map(str.isdigit, bare)) > MOST_DIGITS:
        raise NotAValue(text)
    return Decimal(bare)


def _read_integer(text: str, reading: Reading) -> int:
    found = number_of(text, reading)
    if found != found.to_integral_value():
        raise NotAValue(text)
    return int(found)


def _read_boolean(text: str, reading: Reading) -> bool:
    said = text.strip()
    if said in reading.yes:
        return True
    if said in reading.no:
        return False
    raise NotAValue(text)


def day_of(text: str, order: Order) -> date:
    """Read a day written in numbers or words, with its weekday or without; raise NotAValue.

    The weekday decides which number is the month, where only one of the two falls on it: “Jue. 3/7/2019” is 7 March.
    """
    said = " ".join(fold_text(text).split())
    weekday = _WEEKDAY.match(said)
    due = WEEKDAYS.get(weekday["name"]) if weekday else None
    if weekday and due is not None:
        said = said[weekday.end() :]
    for shape in _DAYS:
        if found := shape.fullmatch(said):
            return _read_day(found.groupdict(), order, due, text)
    raise NotAValue(text)


def moment_of(text: str, order: Order) -> datetime:
    """Read a day with its hour, or midnight without one; with an offset, in UTC. Raises NotAValue."""
    said = " ".join(text.split())
    clock = None
    for start in (place for place in range(1, len(said)) if said[place - 1] in " T,"):
        if clock := _CLOCK.fullmatch(said, start):
            said = said[: start - 1].rstrip(" ,")
            break
    day = day_of(said, order)
    if clock is None:
        return datetime.combine(day, time())
    hour = int(clock["hour"])
    if clock["half"]:
        if not 1 <= hour <= 12:
            raise NotAValue(text)
        hour = hour % 12 + (12 if clock["half"].lower() == "p" else 0)
    seconds = int(clock["second"] or 0)
    if hour > 24 or int(clock["minute"]) > 59 or seconds > 59 or (hour == 24 and (int(clock["minute"]) or seconds)):
        raise NotAValue(text)
    micro = int((clock["fraction"] or "").ljust(6, "0")[:6])
    since = timedelta(hours=hour, minutes=int(clock["minute"]), seconds=seconds, microseconds=micro)
    offset = timedelta(hours=int(clock["hours"] or 0), minutes=int(clock["minutes"] or 0))
    try:
        return datetime.combine(day, time()) + (since + offset if clock["east"] == "-" else since - offset)
    except OverflowError:
        raise NotAValue(text) from None


def _read_day(parts: dict[str, str | None], order: Order, weekday: int | None, text: str) -> date:
    year = _read_year(parts["year"] or "")
    if parts.get("word"):
        month = MONTHS.get(parts["word"] or "", 0)
        return _first_real_day([(year, month, int(parts["day"] or 0))], weekday, text)
    if parts.get("month"):
        return _first_real_day([(year, int(parts["month"] or 0), int(parts["day"] or 0))], weekday, text)
    a, b = int(parts["a"] or 0), int(parts["b"] or 0)
    ways = [(year, b, a), (year, a, b)]
    if order is Order.MONTH_FIRST:
        ways.reverse()
    return _first_real_day(ways, weekday, text)


def _first_real_day(ways: list[tuple[int, int, int]], weekday: int | None, text: str) -> date:
    """Return the first of some readings that is a day, and that day of the week where one is said."""
    days = []
    for year, month, day in ways:
        try:
            days.append(date(year, month, day))
        except ValueError:
            continue
    fitting = [day for day in days if weekday in (None, day.weekday())]
    if not fitting:
        raise NotAValue(text)
    return fitting[0]


def _read_year(text: str) -> int:
    if len(text) == 4:
        return int(text)
    return int(text) + (1900 if int(text) >= PIVOT else 2000)
