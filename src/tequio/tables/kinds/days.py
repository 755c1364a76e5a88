"""Whether a column is days or moments, which of two numbers is the month, and what its zones say."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from datetime import date, timedelta

from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import Kind, Order, Reading
from tequio.tables.kinds.values import NotAValue, moment_of
from tequio.tables.kinds.written import Guess, Habits, Remark, Written, as_text
from tequio.tables.patterns import compile_lazily

DAY_FIRST = r" *(1[3-9]|[23][0-9])[-/. ](0?[1-9]|1[0-2])[-/. ][0-9]{2}.*"
MONTH_FIRST = r" *(0?[1-9]|1[0-2])[-/. ](1[3-9]|[23][0-9])[-/. ][0-9]{2}.*"
OTHER_ORDER = {Order.DAY_FIRST: MONTH_FIRST, Order.MONTH_FIRST: DAY_FIRST}
SERIAL = r"[1-6][0-9]{4}([.,][0-9]+)?"  # 1927 to 2091, as a spreadsheet counts days
# What systems write in a column of days where there is none, and is no day itself. A spreadsheet's zero is 1900-01-00.
DAY_NOUGHT = "(1900-01-00|0?0[-/]0?1[-/](19)?00|0?1/0?0/(19)?00)( .*)?"
_PARTED = compile_lazily(r"[ _09]*[-/.][ _09]*[-/.]")
_NO_DAY = compile_lazily(
    r"^ *(?:(?:([089])\1{3}[-/.]\1\1[-/.]\1\1|([089])\2[-/.]\2\2[-/.]\2\2(?:\2\2)?)(?:[ T][09:.]+)?"
    rf"|{DAY_NOUGHT}|[ _]*/[ _]*/[ _]*) *$",
    re.MULTILINE,
)
_DAY_ZERO = date(1899, 12, 30)
_MANY_DAYS, _MANY_MONTHS = 25, 4  # that fall so by chance in fewer than one column of 4,000
_PROBES, _MORE_PROBES = 3, 200  # cells of a shape that are read; and where they disagree
_MAY_BE = compile_lazily(r"[09][^09]+[09]")
_ISO = compile_lazily("9999-[09]9-[09]9")
_CLOCK = compile_lazily(r"[09]:[09]9")
_IN_NUMBERS = compile_lazily(r"\s*[09]{1,2}([-/. ])[09]{1,2}\1([09]{4}|[09]{2})(?![09]).*")
_THREE_SHORT = compile_lazily(r"\s*(?:[09]{1,2}[-/. ]+){2}[09]{2}\s*")  # also with a slip between them
_SHORT_YEAR = compile_lazily(r"[^09]*[09]{1,2}[^09:]+([09]{1,2}[^09:]+)?[09]{2}(?![09:])([ ,T].*:.*)?\s*")
_PAIRS = compile_lazily(r"^ *(\d\d?)[-/. ](\d\d?)", re.MULTILINE)
_IN_WORDS = compile_lazily(r"[^:]*[a-zA-Z]{3}")
_OFFSET = compile_lazily(r":.*(Z|UTC|GMT|[-+][09]{2}(:?[09]{2})?)\s*\Z", re.IGNORECASE)
_NO_OFFSET = compile_lazily(r"(Z|UTC|GMT|[-+]00(:?00)?)\s*\Z", re.IGNORECASE)
_ZONE_WORD = compile_lazily(r":.*[^a-z](?!utc|gmt|hrs|hora)[a-z]{3,4}\s*\Z", re.IGNORECASE)
_SPAN = compile_lazily(r" (\d\d?:\d\d) ?-(\d\d:\d\d)\s*\Z")
_YEAR = compile_lazily(r"[^:]*?\b([0-9]{4})\b")
_TOO_FINE = compile_lazily(r":\d\d[.,]\d{6}0*[1-9]")


def find_placeholders(written: Written) -> set[str]:
    """Return the cells that are shaped as days and say that there is none: 9999-99-99, 00/00/0000."""
    shapes = [shape for shape in written.shapes if _PARTED.match(shape)]
    return {found[0] for found in _NO_DAY.finditer("\n".join(written.cells(shapes)))} & written.times.keys()


def guess_day(written: Written, name: Name, habits: Habits, least: float) -> Guess | None:
    """Return the guess of a column of which the share `least` is days; None of any other."""
    read, lacking = [], (1 - least) * written.count()
    for shape, cells in written.shapes.items():
        share = _share_read(cells) if _MAY_BE.search(shape) else 0.0
        read += [shape] if share else []
        lacking -= (1 - share) * written.count([shape])
        if lacking < -1e-9:
            return None
    if not read:
        return None
    numeric = {shape: found for shape in read if (found := _IN_NUMBERS.fullmatch(shape))}
    pairs = {(int(a), int(b)) for a, b in set(_PAIRS.findall("\n".join(written.cells(numeric))))}
    days, months = sum(a > 12 >= b for a, b in pairs), sum(b > 12 >= a for a, b in pairs)
    is_bare = bool(numeric) and all(map(_THREE_SHORT.fullmatch, set(read) - set(numeric)))
    is_key = is_bare and _are_codes(list(numeric.values()), name, has_days=bool(days))
    if is_key or (not name.is_event and _are_far(written.cells(read))):
        return as_text(Remark("codes-kept"))
    zone, kept = _zone(written, read)
    if kept:
        return kept
    shown = None if bool(days) == bool(months) else Order.DAY_FIRST if days else Order.MONTH_FIRST
    order = Order.MONTH_FIRST if months > days else Order.DAY_FIRST if days else habits.order or Order.DAY_FIRST
    is_open = not days and not months and not habits.order and any(a != b for a, b in pairs)
    doubts = {"order": is_open, "years": any(map(_SHORT_YEAR.fullmatch, read))}
    remarks = [Remark("zones", said=zone)] if zone else []
    if days and months:
        remarks.append(Remark("mixed-order", OTHER_ORDER[order]))
    reading = Reading(
        Kind.DATETIME if any(map(_CLOCK.search, read)) else Kind.DATE,
        order=order,
        has_months=any(map(_IN_WORDS.match, read)),
        zone=zone or "none",
        is_iso=all(map(_ISO.match, read)),
        has_short_years=doubts["years"],
    )
    return Guess(reading, frozenset(one for one in doubts if doubts[one]), tuple(remarks), Habits(order=shown))


def _share_read(cells: Sequence[str]) -> float:
    """Return which share of the cells of one shape are days: a few stand for all, unless they disagree."""
    read = [_is_day(cell) for cell in cells[:: max(1, len(cells) // _PROBES)]]
    if any(read) and not all(read):
        read = [_is_day(cell) for cell in cells[:: max(1, len(cells) // _MORE_PROBES)]]
    return sum(read) / len(read)


def _is_day(cell: str) -> bool:
    try:
        moment_of(cell, Order.DAY_FIRST)
    except NotAValue:
        return False
    return True


def _are_codes(shapes: Sequence[re.Match[str]], name: Name, *, has_days: bool) -> bool:
    """Tell whether three short numbers are a key, as 01.02.03 is, unless something speaks for a day."""
    if name.is_event or any(len(one[2]) == 4 or ":" in one[0] for one in shapes):
        return False
    if name.is_outline:
        return True
    return not all(one[1] == "/" or (one[1] == "-" and has_days) for one in shapes)


def _are_far(cells: Sequence[str]) -> bool:
    """Tell whether most years would be centuries away: 2111.1.1 is an account, and “5 de Mayo 1203” a house."""
    years = [int(found[1]) for cell in cells[:: max(1, len(cells) // _MORE_PROBES)] if (found := _YEAR.match(cell))]
    return sum(not 1800 <= year <= 2100 and year not in (1, 9999) for year in years) > len(years) / 2


def _zone(written: Written, read: Sequence[str]) -> tuple[str, Guess | None]:
    """Return how moments say their zone; or the guess of text, where a timestamp would say less than they do."""
    if any(_TOO_FINE.search(cell) for cell in written.cells(shape for shape in read if "9999999" in shape)):
        return "", as_text()
    zoned = [shape for shape in read if _OFFSET.search(shape)]
    if any(map(_ZONE_WORD.search, read)) or 0 < len(zoned) < len(read):
        return "", as_text(Remark("zones-kept"))
    if not zoned:
        return "", None
    if all((span := _SPAN.search(cell)) and span[1].zfill(5) < span[2] for cell in written.cells(zoned)):
        return "", as_text()  # from 10:00 to 12:00
    return "UTC" if all(map(_NO_OFFSET.search, written.cells(zoned))) else "offset", None


def zone_said(cells: Iterable[str]) -> str:
    """Return “UTC” or “offset” where some moments say their zone, else nothing."""
    written = Written.from_counts(dict.fromkeys(cells, 1))
    zoned = written.cells(filter(_OFFSET.search, written.shapes))
    return "" if not zoned else "UTC" if all(map(_NO_OFFSET.search, zoned)) else "offset"


def serial_days(written: Written, name: Name, *, has_days: bool = False) -> list[Remark]:
    """Say that a column holds the numbers by which a spreadsheet counts days.

    Its name speaks for that, or the dates among which they stand, or the days on which they fall.
    """
    whole = [shape for shape in written.shapes if re.fullmatch(r"9+([.,]9+)?", shape)]
    if not whole or not all(re.fullmatch(r"9{5}([.,]9+)?", shape) for shape in whole):
        return []
    counted = {int(cell[:5]) for cell in written.cells(whole)}
    low, high = (10_000, 70_000) if name.is_day else (36_526, 51_136)  # else from 2000 to 2039
    if not low <= min(counted) <= max(counted) < high:
        return []
    is_said = has_days or name.is_event or name.may_be_day
    return [Remark("serial-days", SERIAL)] if is_said or _follow_calendar(counted) else []


def _follow_calendar(counted: Collection[int]) -> bool:
    """Tell whether all numbers would be working days, or each the first or each the last of a month."""
    days = [_DAY_ZERO + timedelta(one) for one in counted]
    if len(days) >= _MANY_DAYS and len({one.weekday() for one in days}) == 5 > max(one.weekday() for one in days):
        return True
    return len(days) >= _MANY_MONTHS and any(all((one + timedelta(on)).day == 1 for one in days) for on in (0, 1))


def may_be_months(cells: Iterable[str]) -> bool:
    """Tell whether dates that all fall in early January would, with the month first, each begin a month."""
    pairs = {(int(a), int(b)) for a, b in _PAIRS.findall("\n".join(one for one in cells if not one[:3].isdecimal()))}
    return len(pairs) > 2 and all(second == 1 for _first, second in pairs)
