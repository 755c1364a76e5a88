"""Cells that are not what their column takes them for: codes for “no value”, and those that slid into another.

The profile tells where to look, so that a clean column costs no query.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import filterfalse, pairwise

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.finding import MOST_EXAMPLES, Example, Finding, warning
from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import Kind
from tequio.tables.loading import Loaded
from tequio.tables.profiling import Column
from tequio.tables.reading.cells import kind_of
from tequio.tables.reading.likeness import is_filler
from tequio.tables.rules.language import Language

_NUMERIC = (Kind.INTEGER, Kind.NUMBER)
# 99, 998, -888, -99.99…
_CODES = frozenset(
    sign * float(digit * length + end)
    for sign in (1, -1)
    for length in range(1, 12)
    for digit, end in (("9", "9"), ("9", "8"), ("9", "7"), ("8", "8"), ("7", "7"), ("9", "9.9"), ("9", "9.99"))
)
_FAR = 3  # times the farthest of the other numbers on its side of zero
_LEAST = 3  # cells that show what a column is like
_USUAL, _NEARLY_ALL = 10, 0.9  # cells of a usual category, and the share of those in a column of categories
_SHORT, _MIXED = 200, 0.1  # rows of a form, and the least share of words or of figures in a column of both
_BREAKS = ("blank-rows", "section-row", "lone-rows")
_ALWAYS = 0.99
_PRICES = 10_000  # below it, nines are what things cost


def find_codes(table: Loaded, language: Language, columns: Sequence[Column]) -> Iterator[Finding]:
    """Say, once for all columns, where numbers such as -999 repeat far outside the others."""
    likely = filter(_may_have_codes, columns)
    found = {one.name: codes for one in likely if (codes := _count_codes(table, language, one))}
    if not found:
        return
    known = {code for codes in found.values() for code in codes if code < 0}
    for one in columns:  # a negative code of the table is one also where it stands once, alone, or among keys
        if one.name not in found and one.reading.kind in _NUMERIC and float(one.least or 0) in known:
            found |= {one.name: codes} if (codes := _count_codes(table, language, one, is_known=True)) else {}
    cells = sorted((rowid, code) for codes in found.values() for code, (_times, rowid) in codes.items())
    says = _(
        "%(n)s cells hold numbers that seem to stand for “no value” (%(codes)s). They stay as they are, and falsify "
        "sums and means: if they are no quantities, leave them empty. They are in: %(column)s."
    )
    yield warning(
        "placeholder-numbers",
        says,
        count=sum(times for codes in found.values() for times, _rowid in codes.values()),
        column=", ".join(found),
        at=[Example(table.number(rowid), f"{code:.15g}") for rowid, code in dict(cells[:MOST_EXAMPLES]).items()],
        codes=", ".join(f"{code:.15g}" for code in sorted({code for _rowid, code in cells})),
    )


def _may_have_codes(column: Column) -> bool:
    if column.reading.kind not in _NUMERIC or column.least is None or column.most is None:
        return False
    least, most = float(column.least), float(column.most)
    is_crowded = column.reading.kind is Kind.INTEGER and least >= 0 and column.distinct > most / 2
    if not ((least < 0 and least in _CODES) or (most >= 99 and most in _CODES and not is_crowded)):
        return False
    name = Name.from_header(column.name)
    return not name.is_label and not name.is_area


def _count_codes(
    table: Loaded, language: Language, column: Column, *, is_known: bool = False
) -> dict[float, tuple[int, int]]:
    """Return the codes of a column, each with how many cells have it, and the rowid of the first."""
    within = sorted(one for one in _CODES if float(column.least or 0) <= one <= float(column.most or 0))
    rows = table.connection.execute(
        f"SELECT CASE WHEN v IN ({', '.join(map(repr, within))}) THEN v END, count(*), min(place), min(v), "
        f"max(v) FROM (SELECT rowid AS place, CAST({language.value(column.name)} AS DOUBLE) AS v FROM data) "
        "WHERE v IS NOT NULL GROUP BY 1"
    ).fetchall()
    others, least, most = next(((row[1], *row[3:]) for row in rows if row[0] is None), (0, 0, 0))
    low = _FAR * min(least, 0)
    high = max(_FAR * most, _PRICES if Name.from_header(column.name).is_money else 0)
    codes = {code: (times, rowid) for code, times, rowid, *_ends in rows if code and not low <= code <= high}
    return codes if is_known or (others >= _LEAST and any(times > 1 for times, _rowid in codes.values())) else {}


def find_form(table: Loaded, cells: Iterable[Mapping[str, int]]) -> Iterator[Finding]:
    """Say that a short table with gaps, whose columns mix figures and words, may be a form or several tables."""
    is_broken = any(one.code in _BREAKS for one in table.findings)
    if is_broken and table.rows <= _SHORT and sum(map(_is_mixed, cells)) > 1:
        says = _(
            "This seems a form, or several tables below each other. It was read as one table, so the header may be "
            "wrong and a column may mix different things. Put each table in a sheet of its own, below one header."
        )
        yield warning("not-one-table", says).as_loss()


def _is_mixed(times: Mapping[str, int]) -> bool:
    sorts = Counter[bool]()
    for cell in filterfalse(is_filler, times):
        sorts[kind_of(cell) == "text"] += times[cell]
    return len(sorts) > 1 and min(sorts.values()) >= _MIXED * sorts.total()


def find_slides(table: Loaded, language: Language, columns: Sequence[Column]) -> Iterator[Finding]:
    """Say where the numbers of a column end and go on in one without a name beside it, as on a second page."""
    says = _(
        "From row %(row)s on, the numbers of “%(column)s” seem to stand in “%(other)s”, so that neither has the whole "
        "sum. Put them in one column."
    )
    for pair in pairwise(columns):
        has_room = any(one.reading.kind in _NUMERIC and one.filled <= table.rows - _LEAST for one in pair)
        if has_room and min(one.filled for one in pair) >= _LEAST and any(x.name.startswith("columna_") for x in pair):
            spans = sorted(span for one in pair if (span := _find_span(table, language, one)))
            if len(spans) == 2 and spans[0][1] < spans[1][0]:
                row = table.name_row(spans[1][0])
                yield warning("column-slides", says, column=spans[0][2], other=spans[1][2], row=row)


def find_shifts(
    table: Loaded, language: Language, columns: Sequence[Column], unread: Mapping[str, Sequence[str]]
) -> Iterator[Finding]:
    """Say which rows have one of a column's categories among days or numbers, and something else in its place."""
    shifted: list[str] = []
    for home in columns if unread else ():
        usual = {text: times for text, times in home.common if times >= _USUAL}
        if home.reading.kind is Kind.STRING and sum(usual.values()) >= _NEARLY_ALL * home.filled:
            is_usual = f"{language.name(home.name)} IN ({', '.join(map(language.literal, usual))})"
            is_other = f"NOT coalesce({is_usual}, {home.share < _ALWAYS})"  # empty, only where it hardly ever is
            shifted += (
                f"({language.name(name)} = {language.literal(text)} AND {is_other})"
                for name, cells in unread.items()
                for text in sorted(usual.keys() & cells)
                if text not in language.odd.get(name, ())
            )
    if not shifted:
        return
    asked = f"SELECT count(*), min(rowid, {MOST_EXAMPLES}) FROM data WHERE {' OR '.join(shifted)}"
    ((count, rowids),) = table.connection.execute(asked).fetchall()
    says = ngettext(
        "1 row seems shifted: its cells stand in other columns, so sums may lack its figures. Move them back.",
        "%(n)s rows seem shifted: their cells stand in other columns, so sums may lack their figures. Move them back.",
    )
    if count:
        yield warning("rows-shifted", says, count=count, at=[Example(table.number(one), "") for one in rowids])


def _find_span(table: Loaded, language: Language, column: Column) -> tuple[int, int, str] | None:
    """Return the rowids of the first and last number of a column, and its name; None if it has next to none."""
    is_typed = column.reading.kind in _NUMERIC
    number = language.value(column.name) if is_typed else f"try_cast({language.name(column.name)} AS DOUBLE)"
    asked = f"SELECT min(rowid), max(rowid), count(*) FROM data WHERE {number} IS NOT NULL"
    ((first, last, count),) = table.connection.execute(asked).fetchall()
    return (first, last, column.name) if count >= _LEAST else None
