"""Which rows among the data are none: units, comments, the header again, headings, subtotals and a second table.

Each needs a sign that no row of data would have; where there is none, the row stays. Only the rows that
`Table.suspects` points at are looked at, and some around them, so that a long table costs no more than a short one.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import pairwise, takewhile
from typing import Protocol

from tequio.tables.patterns import compile_lazily
from tequio.tables.reading import ending, subtotals
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.likeness import (
    NEAR,
    TYPED,
    column_of,
    could_name,
    is_filler,
    is_usual_name,
    named_columns,
    recurring_columns,
    usual_kinds,
)
from tequio.tables.reading.sheet import Row
from tequio.tables.reading.subheader import is_numbering, is_units

RULE = "[-=_]{3,}"  # a line drawn with characters
END = 1 << 62  # after the last row
_TITLES = 4  # lone rows above the header of a second table
_MOST_GAPS = 100  # below which a second table is looked for; fewer in a table of more than ten columns
_MOST_WORDS = 20  # in a column of numbers, that are looked at as the header of another table
_MOST_JOINED = 3  # tables below one of words
_FIRST = 6  # columns in which their headers are looked for
_DENSE = 0.7  # of its cells are filled, in a table in which a row of one cell stands out
_PART = compile_lazily(
    r"(?:eje|regi[oó]n|zona|secci[oó]n|cap[ií]tulo|grupo|sector|distrito|jurisdicci[oó]n|etapa|fase|bloque|parte|"
    r"apartado|nivel|[aá]rea)\b|[IVX]+[.)]",
    re.IGNORECASE,
)
_ERROR = compile_lazily(r"#[¡¿]?[\w/]+[!?]|#N/[AD]", re.IGNORECASE)  # what a spreadsheet could not work out


class Table(Protocol):
    """The rows below a header that are not blank, by their numbers in the file."""

    def between(self, start: int, stop: int, most: int, *, from_end: bool = False) -> list[Row]:
        """Return the first, or the last, rows from one number to before another, in their order."""

    def suspects(self, first: str, second: Collection[str]) -> list[Row]:
        """Return the rows of one cell, and those that begin with a pattern or have some words in their second cell."""

    def find_words(self, column: int, most: int) -> list[Row]:
        """Return the first rows whose cell in a column begins with a letter; of those that say the same, one."""

    def add_up(self, column: int, point: str, without: Collection[int]) -> tuple[float, float, float]:
        """Return the greatest number of a column, their sum, and that of the rows whose first cell is filled."""

    def average(self, column: int, point: str, without: Collection[int]) -> float | None:
        """Return the mean of the numbers of a column; None if it has fewer than two."""


@dataclass
class Body:
    """The rows that are no data, by the code of their finding; from `second` on, all are another table.

    The `doubts` stay in the table, though they may be no data.
    """

    parts: dict[str, list[Row]] = field(default_factory=dict)
    doubts: dict[str, list[Row]] = field(default_factory=dict)
    second: int = END
    end: list[Row] = field(default_factory=list)
    tail: ending.Tail = field(default_factory=ending.Tail)
    numbers: set[int] = field(default_factory=set)

    def take(self, code: str, rows: Iterable[Row]) -> None:
        """Set rows aside, but for those that already are."""
        if new := [row for row in rows if row[0] not in self.numbers and row[0] < self.second]:
            self.parts[code] = new
            self.numbers.update(dict(new))

    def without(self, rows: Iterable[Row]) -> list[Row]:
        """Return those of some rows that are still data."""
        return [row for row in rows if row[0] not in self.numbers and row[0] < self.second]


def judge(table: Table, header: Sequence[str], blank: Sequence[int], headings: Collection[int] = ()) -> Body:
    """Tell what is no data; `blank` are the numbers of the blank rows, `headings` those merged over the whole table."""
    body, is_blank = Body(), set(blank)
    parts = [_parts_of(name) for name in header]
    suspects = table.suspects(_pattern(parts), subtotals.SECOND) if len(header) > 1 else []
    top = table.between(0, END, 2 * NEAR)
    body.second = _find_second(table, parts, blank)
    body.second = _find_joined(table, parts, body.without(top), body.second)
    body.second = _find_below_words(table, parts, body.without(top), body.second)
    top = body.without(top)
    repeated = _find_repeated(table, suspects, parts)
    body.take("header-repeated", sorted(repeated.items()))
    body.take("comment-rows", _comments(body.without(suspects), top, len(header)))
    top = body.without(top)
    below = [cells for _number, cells in top[1:]]
    if below and len(header) > 1 and (is_units(top[0][1], below) or is_numbering(top[0][1], below, header)):
        body.take("units-row", top[:1])
    body.take("rule-rows", (row for row in suspects if _is_rule(row[1])))
    body.take("subtotal-rows", subtotals.find(table.between, body.without(suspects), is_blank | body.numbers))
    _take_end(body, table, len(header), is_blank)
    if body.second == END:
        last = [row for row in body.without(body.end) if row[1]]
        body.take("mean-row", subtotals.find_mean(last, table.average, body.numbers))
    lone = [row for row in body.without(suspects) if len(where_filled(row[1])) == 1]
    last = [row for row in body.without(body.end) if row[1]]
    if lone and last:
        sure, likely = _sections(lone, body.without(top), last[-1][0], is_blank)
        body.take("section-row", (row for row in lone if row[0] in sure or row[0] in headings))
        titles = {number - step for number in repeated for step in (1, 2)}  # of a page
        body.doubts["lone-rows"] = body.without(row for row in lone if row[0] in likely or row[0] in titles)
    if len(header) > 1 and body.second == END and len(top := body.without(top)) > 3 and (last := body.without(last)):
        _take_grand(body, table, top, last)
    return body


def _find_repeated(table: Table, suspects: Sequence[Row], parts: Sequence[set[str]]) -> dict[int, list[str | None]]:
    """Return the rows that say the header again, also a second one that begins with empty cells."""
    found = {number: cells for number, cells in suspects if _is_header(cells, parts)}
    after = (row for number in list(found) for row in table.between(number + 1, END, 1))
    return found | dict(takewhile(lambda row: _is_header(row[1], parts), after))


def _take_grand(body: Body, table: Table, top: Sequence[Row], last: Sequence[Row]) -> None:
    """Set the last row aside if it has no word, and is the sum of several columns; tables/totals finds all others."""
    number, row = last[-1]
    if "text" not in map(kind_of, row):
        others = [cells for at, cells in dict([*top, *last]).items() if at != number]
        if subtotals.count_sums(row, others, partial(table.add_up, without={*body.numbers, number})) > 1:
            body.tail = replace(body.tail, totals=(number, *body.tail.totals))
            body.numbers.add(number)


def judge_end(table: Table, width: int, blank: Sequence[int]) -> Body:
    """Tell only what stands at the end."""
    body = Body()
    _take_end(body, table, width, set(blank))
    return body


def _take_end(body: Body, table: Table, width: int, blank: Collection[int]) -> None:
    last = body.without(table.between(0, body.second, ending.TAIL, from_end=True))
    gaps: list[Row] = [(number - 1, []) for number, _cells in last[1:] if number - 1 in blank]
    body.end = sorted([*last, *gaps], key=lambda row: row[0])
    body.tail = ending.tail(body.end, width)
    body.numbers |= body.tail.numbers


def _pattern(parts: Sequence[set[str]]) -> str:
    """Return, for RE2, how a comment, a subtotal or the header begins; of a name, only ASCII is told apart."""
    names = sorted(re.sub(r"[^a-z0-9]+", "[^a-z0-9]+", one) for some in parts[:2] for one in some if len(one) < 200)
    names = [rf"{name}\s*$" for name in names]
    return rf"(?i)^[\s\x{{feff}}]*(?:{'|'.join(['#', RULE, subtotals.FIRST, *names])})"


def _fold(cell: str | None) -> str:
    return " ".join((cell or "").lstrip("\ufeff#").casefold().split())


def _parts_of(name: str) -> set[str]:
    return {_fold(one) for one in (name, *name.split(" / "))} - {""}


def _is_header(row: Cells, parts: Sequence[set[str]]) -> bool:
    filled = where_filled(row)
    is_enough = len(filled) > 3 or (len(filled) > 1 and len(filled) * 2 >= sum(map(bool, parts)))
    return is_enough and all(column < len(parts) and _fold(row[column]) in parts[column] for column in filled)


def _is_rule(row: Cells) -> bool:
    """Say whether a row is only lines, or those and a total's word; beside other names, dashes are missing values."""
    texts = [text_of(row[column]) for column in where_filled(row)]
    lines = texts[1:] if texts and re.match(subtotals.FIRST, texts[0], re.IGNORECASE) else texts
    return bool(lines) and all(re.fullmatch(RULE, one) for one in lines)


def _comments(suspects: Sequence[Row], top: Sequence[Row], width: int) -> list[Row]:
    """Return the comments among the rows that begin with “#”; “#1”, “#agua” and “# de casos” beside others are data."""
    marked = [row for row in suspects if text_of(row[1][0]).startswith("#") and not _ERROR.fullmatch(row[1][0] or "")]
    whole = [text_of(cells[0]) for _number, cells in top if len(where_filled(cells)) > 1]
    is_usual = sum(text.startswith("#") for text in whole) * 2 >= max(1, len(whole))
    found = []
    for number, cells in marked:
        filled, text = where_filled(cells), text_of(cells[0])
        is_words = bool(re.match(r"#+ +\D", text))
        if len(filled) == 1:
            is_comment = not is_usual and not re.fullmatch(r"# ?\d+", text)
        else:  # a sentence that its commas cut in pieces
            is_comment = is_words and not is_usual and all(_goes_on(cells[column]) for column in filled[1:])
        if is_comment and width > 1:
            found.append((number, cells))
    return found


def _goes_on(cell: str | None) -> bool:
    return bool(cell and cell.startswith(" ") and kind_of(cell) in {"text", "year"})


def _sections(lone: Sequence[Row], top: Sequence[Row], last: int, blank: Collection[int]) -> tuple[set[int], set[int]]:
    """Return which rows of one cell head those below them, and which may; the others are data with gaps."""
    data = [cells for _number, cells in top if len(where_filled(cells)) > 1]
    if len(data) < 2:
        return set(), set()
    width = max(map(len, data))
    kinds = usual_kinds(data, width)
    found: set[int] = set()
    labels: dict[int, str] = {}
    begins = len(where_filled(top[0][1])) == 1
    for number, cells in lone:
        column = where_filled(cells)[0]
        text, kind = text_of(cells[column]), kind_of(cells[column])
        is_words = kind == "text" and not is_filler(text) and bool(re.search(r"[^\W\d]{3}", text))
        is_rest = text[0].islower() and not begins  # of a cell that a line break cut in two
        if number >= last or column > 1 or is_rest or not (is_words or kind == "year"):
            continue
        if (column == 0 and kinds[0] in TYPED) if is_words else kinds[column] == "text":
            found.add(number)
        elif is_words and kinds[column] not in TYPED:
            labels[number] = text
    found |= {number for number, text in labels.items() if text.endswith(":")}
    filled = [column for cells in data for column in where_filled(cells)]
    if not labels or len(filled) < _DENSE * len(set(filled)) * len(data):
        return found, set()
    # Words in a column of words: only if the table begins with one, and they are written or placed as headings are.
    others = column_of(data, 0)
    is_marked = any(
        all(map(mark, labels.values())) and not any(map(mark, others)) for mark in (str.isupper, _PART.match)
    )
    is_parted = len(labels) > 1 and all(number - 1 in blank for number in list(labels)[1:])
    is_even = len(labels) > 1 and width > 2 and all(after - one > 2 for one, after in pairwise([*labels, last + 1]))
    if begins and (is_marked or is_parted or is_even):
        return found | set(labels), set()
    return found, set(labels) if is_marked or is_parted or (begins and len(labels) > 1) else set()


def _find_second(table: Table, parts: Sequence[set[str]], blank: Sequence[int]) -> int:
    """Return the number of the row at which another table begins, below a blank row; END if there is none."""
    starts = [number + 1 for number, after in pairwise([*blank, END]) if after != number + 1]
    for start in starts[: max(3, _MOST_GAPS * 10 // max(10, len(parts)))] if len(parts) > 1 else ():
        rows = table.between(start, END, NEAR)
        head = next((at for at, (_n, cells) in enumerate(rows[: _TITLES + 1]) if len(where_filled(cells)) > 1), None)
        if head is None or not could_name(rows[head][1]) or _is_header(rows[head][1], parts):
            continue
        above = [cells for _n, cells in table.between(0, start, NEAR, from_end=True) if len(where_filled(cells)) > 1]
        stop = next((one for one in starts if one > rows[head][0] + 2), END)
        below = [cells for number, cells in rows[head + 1 :] if number < stop and len(where_filled(cells)) > 1]
        if above and below and _begins_table(rows[head][1], above, below, parts):
            return rows[0][0]
    return END


def _find_joined(table: Table, parts: Sequence[set[str]], top: Sequence[Row], end: int) -> int:
    """Return where another table begins with no blank row above it; `end` if none does before that.

    Its header has words wherever the first has numbers or dates. Some of them are what columns are called, or they
    are several and nothing stands in the corner.
    """
    first = [cells for _number, cells in top[:5]]
    typed = [at for at, kind in enumerate(usual_kinds(first, len(parts))) if kind in TYPED]
    known = set().union(*parts)
    for number, row in table.find_words(typed[0], _MOST_WORDS) if typed and len(parts) > 1 else ():
        texts = {_fold(cell) for cell in row} - {""}
        usual = sum(text in known or is_usual_name(text) for text in texts)
        if number >= end or len(texts) < 2 or not could_name(row) or _is_header(row, parts):
            continue
        is_cornered = len(texts) > 2 and not text_of(row[0]) and all(text_of(cells[0]) for cells in first[:2])
        if usual * 3 < len(texts) and not is_cornered:
            continue
        before = table.between(0, number, NEAR, from_end=True)
        above = [cells for _number, cells in before if len(where_filled(cells)) > 1]
        below = [cells for _number, cells in table.between(number + 1, end, NEAR) if len(where_filled(cells)) > 1]
        named = named_columns(row, above)
        is_sure = len(above) > 1 and (usual > 1 or len(named) > 1 or _fold(row[0]) in known)
        is_sure &= set(typed) & set(where_filled(row)) <= set(named)
        if is_sure and below and _begins_table(row, above, below, parts):
            return _with_titles(number, before)
    return end


def _find_below_words(table: Table, parts: Sequence[set[str]], top: Sequence[Row], end: int) -> int:
    """Return where another table begins right below one of words alone, among the first or last rows; else `end`."""
    if len(parts) < 2 or len(top) < 4 or any(kind_of(cell) not in {"", "text"} for _n, row in top[:2] for cell in row):
        return end
    last = table.between(top[-1][0] + 1, end, ending.TAIL, from_end=True) if len(top) >= 2 * NEAR else []
    rows = [*top, *last]
    wide = [row for row in rows if len(where_filled(row[1])) > 1 and not _is_header(row[1], parts)]
    named = [at for at, (_number, cells) in enumerate(wide) if any(map(is_usual_name, cells[:_FIRST]))]
    # Where many rows have such names, the table speaks of columns, or they are its categories.
    for at in named if len(named) <= _MOST_JOINED else ():
        above = [cells for _number, cells in wide[max(0, at - NEAR) : at]]
        below = [cells for _number, cells in wide[at + 1 : at + NEAR]]
        is_alone = not any(0 < abs(at - other) <= 2 for other in named)
        if is_alone and len(above) > 1 and len(below) > 1 and _ends_words(wide[at][1], above, below, parts):
            return _with_titles(wide[at][0], rows[: rows.index(wide[at])])
    return end


def _ends_words(row: Cells, above: Sequence[Cells], below: Sequence[Cells], parts: Sequence[set[str]]) -> bool:
    """Say whether a row names the columns below it: numbers begin under a name, or it has little else than names."""
    filled = where_filled(row)
    texts = {_fold(row[column]) for column in filled}
    if not could_name(row) or len(texts) < len(filled) or recurring_columns(row, [*above[-9:], *below]):
        return False
    usual, known = set(filter(is_usual_name, texts)), texts & set().union(*parts)
    numbered = [at for at in named_columns(row, below) if set(map(kind_of, column_of(above, at))) <= {"text"}]
    if len(numbered) > 1 or any(len(usual) > 1 or is_usual_name(row[at]) for at in numbered):
        return True
    is_other_shape = tuple(filled) not in {tuple(where_filled(cells)) for cells in above}
    names = len(usual | known)
    return names > 1 and names * 3 >= len(texts) * 2 and (names > 2 or bool(known) or is_other_shape)


def _with_titles(number: int, before: Sequence[Row]) -> int:
    titles = takewhile(lambda one: len(where_filled(one[1])) == 1, reversed(before[-_TITLES:]))
    return min([number, *dict(titles)])


def _begins_table(row: Cells, above: Sequence[Cells], below: Sequence[Cells], parts: Sequence[set[str]]) -> bool:
    filled = where_filled(row)
    texts = [_fold(row[column]) for column in filled]
    if len(set(texts)) < len(texts) or recurring_columns(row, above) or ending.TOTAL.fullmatch(texts[0]):
        return False
    if named := named_columns(row, below):
        kinds = usual_kinds(below, len(row))
        if any(kinds[column] in TYPED and column not in named for column in filled):
            return False
        # One word in a column of numbers may be a slip, unless it is written as the row's other names are.
        is_alike = len({text_of(row[column])[0].isupper() for column in filled}) == 1
        is_year = kind_of(row[named[0]]) == "year"
        if len(named) > 1 or kinds != usual_kinds(above, len(row)) or (is_alike and not is_year):
            return True
    usual = sum(map(is_usual_name, texts))
    if usual > 1 or len(set(texts) & set().union(*parts)) * 3 >= len(texts):
        return True
    # Among words alone, another table has other columns, or words where the first has none.
    shapes = [{tuple(where_filled(cells)) for cells in rows} for rows in (above, [row, *below])]
    is_other_shape = len(shapes[0]) == len(shapes[1]) == 1 and shapes[0] != shapes[1]
    is_other_shape &= bool(usual) or filled[-1] >= len(parts) or not parts[filled[-1]]
    has_words = any(set(map(kind_of, column_of(below, at))) == {"text"} for at in named_columns(row, above))
    return len(below) > 1 and len(above) > 1 and (has_words or (is_other_shape and not recurring_columns(row, below)))
