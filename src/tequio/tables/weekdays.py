"""A weekday in the column beside a date: it tells which number is the month, and where the two were changed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from tequio.kit.tongue import ngettext
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, warning
from tequio.tables.kinds.reading import Order
from tequio.tables.kinds.values import NotAValue, moment_of
from tequio.tables.kinds.words import WEEKDAYS, fold_text
from tequio.tables.loading import Loaded
from tequio.tables.rules.language import Language

_MOST_WORDS = 40  # seven, in a few spellings
_MOST_PAIRS = 200
_FITTING = 0.8  # of the rows fit one way or the other, where the weekday is that of the date; by chance, two in seven


def weekday_of(cell: str | None) -> int | None:
    """Return the day of the week that a cell names; Monday is 0."""
    return WEEKDAYS.get(fold_text(cell or "").rstrip("."))


def are_weekdays(times: Mapping[str, int]) -> bool:
    """Tell whether the cells of a column name days of the week."""
    if not 0 < len(times) <= _MOST_WORDS:
        return False
    return sum(count for cell, count in times.items() if weekday_of(cell) is not None) >= _FITTING * sum(times.values())


def order_shown(dates: Sequence[str | None], columns: Sequence[Sequence[str | None]]) -> Order | None:
    """Return the only order in which all dates fall on the weekdays of one of some columns."""
    for beside in columns:
        pairs = [(date, weekday_of(cell)) for date, cell in dict.fromkeys(zip(dates, beside, strict=True)) if date]
        misses = Counter[Order]()
        for date, weekday in pairs[:_MOST_PAIRS]:
            try:
                misses.update([one for one in Order if weekday not in (None, moment_of(date, one).weekday())])
            except NotAValue:
                continue
        if len(misses) == 1:
            return next(one for one in Order if one not in misses)
    return None


def find_changed(table: Loaded, language: Language, column: str, beside: str, words: Sequence[str]) -> list[Finding]:
    """Say in which rows a date does not fall on the weekday beside it; `words` are the cells of that column."""
    whens = " ".join(
        f"WHEN {language.literal(one)} THEN {day}" for one in words if (day := weekday_of(one)) is not None
    )
    cells = f"concat({language.name(column)}, ' · ', {language.name(beside)})"
    read = (
        f"SELECT rowid AS place, {cells} AS said, CAST({language.value(column)} AS DATE) AS day_, "
        f"CASE {language.name(beside)} {whens} END + 1 AS due FROM data"
    )
    changed = "isodow(TRY_CAST(concat(year(day_), '-', day(day_), '-', month(day_)) AS DATE))"
    fit = f"CASE WHEN isodow(day_) = due THEN 'fits' WHEN {changed} = due THEN 'changed' ELSE 'other' END"
    rows = table.connection.execute(
        f"SELECT {fit}, count(*), min(place, {MOST_EXAMPLES}), arg_min(said, place, {MOST_EXAMPLES}) "
        f"FROM ({read}) WHERE day_ IS NOT NULL AND due IS NOT NULL GROUP BY 1"
    ).fetchall()
    counts = Counter({way: count for way, count, _places, _said in rows})
    if counts["other"] > (1 - _FITTING) * counts.total():
        return []
    at = {way: map(Example, map(table.number, places), said, strict=False) for way, _count, places, said in rows}
    found = []
    if counts["changed"]:
        says = ngettext(
            "Column “%(column)s”: in 1 of %(all)s rows the weekday in “%(beside)s” fits only with day and month "
            "changed. The date was read as it is written. Look which is right.",
            "Column “%(column)s”: in %(n)s of %(all)s rows the weekday in “%(beside)s” fits only with day and month "
            "changed. The dates were read as they are written. Look which is right.",
        )
        count, all_ = counts["changed"], counts.total()
        told = warning("weekday-changed", says, count=count, column=column, at=at["changed"], beside=beside, all=all_)
        found.append(told.as_loss())
    if counts["other"]:
        says = ngettext(
            "Column “%(column)s”: 1 date does not fall on the weekday in “%(beside)s”. Look which is right.",
            "Column “%(column)s”: %(n)s dates do not fall on the weekday in “%(beside)s”. Look which is right.",
        )
        found.append(
            warning("weekday-wrong", says, count=counts["other"], column=column, at=at["other"], beside=beside)
        )
    return found
