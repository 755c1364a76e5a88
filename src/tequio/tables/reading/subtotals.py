"""Subtotals and means among the rows of a table: their word is not enough, the numbers must be those of the rows."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import takewhile

from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled
from tequio.tables.reading.ending import TOTAL
from tequio.tables.reading.likeness import is_filler
from tequio.tables.reading.sheet import Row

FIRST = r"(?:sub[ -]?)?total(?:es)?\b|sumas?\b"  # how its first cell begins
SECOND = ("Subtotal", "SUBTOTAL", "Total ", "TOTAL ")  # or the second, beside the name of its group
_LONGEST = 5_000  # rows that one subtotal may add
_ENOUGH = 50  # that were right, after which the others are believed
_MISSES = 5  # more than those that were right, after which “Total” is taken for a category
_LEAST = 1_000  # a smaller number may be a sum by chance
_LEVELS = 8  # times that subtotals among the rows may repeat the whole
_TRIED = 3  # columns that are added up
_LABEL = compile_lazily(FIRST, re.IGNORECASE)
_WHOLE = compile_lazily(
    r"total\b.*|nacional|estatal|(?:todo el )?pa[ií]s|tod[oa]s\b.*|estados unidos mexicanos|rep[uú]blica mexicana", re.I
)
_SURE = compile_lazily(r"sub|\w+ (?:del?|por|en) ", re.IGNORECASE)
_MEAN = compile_lazily(r"promedios?\b.{0,30}|media(?: (?:aritm[eé]tica|general|\w+al|del? .{1,20}))?:?", re.IGNORECASE)
_BESIDE_MEAN = compile_lazily(r"(?:mediana|moda|m[aá]xim[oa]|m[ií]nim[oa]|desviaci[oó]n(?: \w+)?|total|suma)s?:?", re.I)
_SCALE = compile_lazily(
    r"\b(?:alt[oa]|baj[oa]|b[aá]sica|superior|completa|entera|larga|corta|grande|buen[oa]|mal[oa])\b"
)


def find(between: Callable[[int, int, int], list[Row]], suspects: Sequence[Row], gaps: Collection[int]) -> list[Row]:
    """Return the subtotals among some rows; `between` gives the rows of the table, and `gaps` part their blocks."""
    found: list[tuple[Row, int, bool]] = []
    start = misses = 0
    for number, cells in (row for row in suspects if _label(row[1])):
        if len(found) >= _ENOUGH and not misses:
            found.append(((number, cells), 0, False))
            continue
        block = between(max(start, number - _LONGEST), number, _LONGEST)
        start, label = number + 1, _label(cells)
        size = next((len(rows) for rows in _blocks(block, gaps) if _adds_up(cells, rows)), 0)
        if size:
            # “Total Play” is a firm, whatever it spent; “Total Norte” adds up what is called so.
            rest = _LABEL.sub("", label).strip(" :").casefold()
            is_named = rest and any(rest == text_of(cell).casefold() for _number, row in block for cell in row[:2])
            found.append(((number, cells), size, bool(_SURE.match(label) or is_named)))
        elif (misses := misses + 1) > len(found) + _MISSES:
            return []
    is_usual = len(found) > 1 and any(size > 1 for _row, size, _is_sure in found)
    return [row for row, size, is_sure in found if is_usual or (is_sure and size > 1)]


def find_grand(rows: Sequence[Row]) -> list[Row]:
    """Return the first or the last row, if it is called as the whole, or nothing, and is the sum.

    0.2.0 offered it; `tables/totals` finds these rows and more.
    """
    for number, cells in (rows[0], rows[-1]) if len(rows) > 3 else ():
        words = [text_of(cell) for cell in cells if kind_of(cell) == "text" and not is_filler(cell)]
        is_whole = any(map(_WHOLE.fullmatch, words)) or not (words or text_of(cells[0]))
        if is_whole and _adds_up(cells, [others for at, others in rows if at != number]):
            return [(number, cells)]
    return []


def find_mean(
    rows: Sequence[Row], average: Callable[[int, str, Collection[int]], float | None], aside: Collection[int]
) -> list[Row]:
    """Return the last rows, if one is called the mean and is that of all above; “Máximo” and the like go with it.

    Beside “Alta” and “Baja”, “Media” is a step of a scale, whatever its numbers are.
    """
    rows = [row for row in rows if where_filled(row[1])]
    last = list(takewhile(lambda row: _is_summary(row[1]), reversed(rows)))[::-1]
    means = [cells for _number, cells in last if _MEAN.fullmatch(text_of(cells[where_filled(cells)[0]]))]
    if len(means) != 1:
        return []
    first, *others = where_filled(cells := means[0])
    labels = [text_of(row[first]).casefold() for _number, row in rows[: -len(last)] if first < len(row)]
    if any(_MEAN.fullmatch(label) or (len(label) < 20 and _SCALE.search(label)) for label in labels):
        return []
    without = {*aside, *dict(last)}
    tried = [column for column in others if not is_filler(cells[column])][:_TRIED]
    right = sum(_is_mean(text_of(cells[at]), (average(at, point, without) for point in ".,")) for at in tried)
    return last if right * 2 > len(tried) else []


def _is_summary(cells: Cells) -> bool:
    label, *others = (text_of(cells[column]) for column in where_filled(cells))
    is_called = _MEAN.fullmatch(label) or _BESIDE_MEAN.fullmatch(label)
    return bool(is_called and others) and all(is_filler(one) or kind_of(one) in {"number", "year"} for one in others)


def _is_mean(text: str, means: Iterable[float | None]) -> bool:
    """Say whether a number is the mean, as far as its decimals go; `means` are those by a point and by a comma."""
    for point, mean in zip(".,", means, strict=True):
        value = _value(text, point)
        decimals = sum(map(str.isdecimal, text.partition(point)[2]))
        if mean is not None and abs(mean - value) <= 0.5 * 10**-decimals + abs(value) * 1e-9:
            return True
    return False


def count_sums(cells: Cells, near: Sequence[Cells], add_up: Callable[[int, str], tuple[float, float, float]]) -> int:
    """Return in how many of its first columns a row whose first cell is empty has the sum of a table.

    `add_up` tells of all other rows, by column and decimal mark; it is asked only if the `near` ones do not add up to
    too much already. Where they hold subtotals, they add up to a multiple.
    """
    large = [at for at, cell in enumerate(cells) if kind_of(cell) == "number" and _value(text_of(cell), "_") >= _LEAST]
    count = 0
    for column in large[:_TRIED] if not text_of(cells[0]) else ():
        text = text_of(cells[column])
        for point in ".," if re.search("[.,]", text) else ".":
            value = _value(text, point)
            some = [_value(text_of(row[column]), point) for row in near if column < len(row)]
            if value >= _LEAST and value > max(some, default=0) and sum(some) < value * _LEVELS + 1:
                most, *sums = add_up(column, point)
                times = range(1, _LEVELS + 1) if most < value else ()
                count += any(abs(one - value * level) < 0.011 for one in sums for level in times)
    return count


def _label(cells: Cells) -> str:
    """Return the word of what may be a subtotal: “Total Norte” first, or “Subtotal” beside the name of a group."""
    filled = where_filled(cells)
    words = [text_of(cells[at]) for at in filled if kind_of(cells[at]) == "text" and not is_filler(cells[at])]
    if not words or len(words) == len(filled) or len(words) > 2 or not _LABEL.match(words[-1]):
        return ""
    return words[-1] if len(words) == 1 or words[-1].casefold().startswith("sub") or not TOTAL.match(words[-1]) else ""


def _blocks(rows: Sequence[Row], gaps: Collection[int]) -> Iterator[list[Cells]]:
    """Yield what a subtotal may add: all rows since the last one, or those since a heading or a blank row."""
    data = [(number, cells) for number, cells in rows if number not in gaps]
    yield [cells for _number, cells in data]
    near = list(takewhile(lambda row: len(where_filled(row[1])) > 1 and row[0] + 1 not in gaps, reversed(data)))
    yield [cells for _number, cells in near]


def _adds_up(cells: Cells, rows: Sequence[Cells]) -> bool:
    """Say whether half of a row's numbers are sums, and none of the others is a key that all rows have."""
    right = wrong = 0
    for column in where_filled(cells):
        text = text_of(cells[column])
        if kind_of(text) not in {"number", "year"} or not text.strip("0.,$ "):
            continue
        parts = [text_of(row[column]) for row in rows if column < len(row) and text_of(row[column])]
        if len(parts) > 1 and set(parts) == {text}:
            return False
        if any(abs(sum(_value(one, point) for one in parts) - _value(text, point)) < 0.011 for point in ".,"):
            right += 1
        else:
            wrong += 1
    return right > 0 and right >= wrong


def _value(text: str, point: str) -> float:
    """Return a number, with one of the two marks as its point; 0 for what is none."""
    digits = re.sub(rf"[^0-9{point}]", "", text).replace(point, ".") if kind_of(text) in {"number", "year"} else ""
    try:
        return float(digits) * (-1 if "-" in text or text.startswith("(") else 1)
    except ValueError:
        return 0.0
