"""Totals that follow their rows, at any number of levels and with or without a word; reversed, those that head them.

Rows are read in order, and a total takes the place of the rows that it adds up. Some sums come about by chance, so each
is weighed in bits: how many digits agree. A row's shape (its words, its empty cells, the length of its key, its indent)
adds some. Totals are believed if they account for most of the table, or if most rows of their shape are totals.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from math import gcd, log2, sqrt
from operator import add, attrgetter, itemgetter, lt

from tequio.tables.totals.figures import ONE

CALLED, NAMED = "T", "N"  # in a shape: a total's word, or no word at all; and what data is called too (“Hidalgo”)
_OF_WORD, _OF_SHAPE = 13, 5  # bits that these add
_CLOSE, _BARE = 5, 3  # bits of a sum that is inexact or has no shape, at least; and the same in a table of few rows
_FEW = 100
_WHOLE, _ENOUGH, _ALONE = 11, 14, 22  # bits of totals that account for all rows of a table, for most, and for few
_MOSTLY, _NEARLY_ALL = 0.6, 0.8

Line = tuple[int, str, tuple[int, ...]]  # a rowid, its shape, and its amounts


@dataclass(frozen=True, slots=True)
class Block:
    """A total, by its place among the lines; its rows begin at `first`."""

    total: int
    first: int
    bits: float
    is_exact: bool  # in some column, but for rounding
    is_equal: bool = False  # in some column, to the last digit


def find_blocks(lines: Sequence[Line]) -> tuple[float, set[int]]:
    """Return how much speaks for the totals of some lines, and their rowids."""
    blocks = _believe_blocks(lines, Stack(lines).read())
    if not blocks and len(lines) <= _FEW:  # round amounts have few digits that can agree
        blocks = _believe_blocks(lines, Stack(lines, least=_BARE).read())
    if not blocks and len(lines) <= _FEW:  # a sum by chance may have spoilt a true one
        blocks = _believe_blocks(lines, Stack(lines, shaped=_CLOSE).read())
    if not blocks:
        return 0, set()
    shapes = _choose_shapes(lines, blocks, _NEARLY_ALL, spare=1)
    is_shaped = sum(lines[one.total][1] in shapes for one in blocks) >= _NEARLY_ALL * len(blocks)
    sure = {one for one in shapes if NAMED not in one}
    taken = {at for at, line in enumerate(lines) if line[1] in sure} | _close_gaps(lines, blocks, shapes)
    if taken.difference(one.total for one in blocks) or (
        is_shaped and {lines[one.total][1] for one in blocks} - shapes
    ):
        blocks = _believe_blocks(lines, Stack(lines, taken, _ENOUGH if is_shaped else _BARE).read()) or blocks
    blocks = _drop_near(lines, blocks)
    return sum(one.bits for one in blocks), {lines[one.total][0] for one in blocks}


def _drop_near(lines: Sequence[Line], blocks: list[Block]) -> list[Block]:
    """Read again without the lines that are shaped as their rows and only near their sum, if the others are exact."""
    shapes = _choose_shapes(lines, blocks, _MOSTLY)
    plain = (one for one in blocks if lines[one.total][1] == lines[one.total - 1][1] not in shapes)
    near = {one.total for one in plain if not one.is_equal and CALLED not in lines[one.total][1]}
    if not near:
        return blocks
    others = Stack(lines, {one.total for one in blocks} - near, barred=near).read()
    gain = sum(one.is_equal for one in others) - sum(one.is_equal for one in blocks)
    near -= {one.total for one in others}
    return [one for one in blocks if one.total not in near] if gain > 0 or (gain == 0 and shapes) else blocks


class Stack:
    """The rows and totals that no total has added up yet. The lines that are `taken` for totals need no right sum."""

    def __init__(
        self,
        lines: Sequence[Line],
        taken: Collection[int] = (),
        least: int = _CLOSE,
        shaped: int = 1,
        barred: Collection[int] = (),
    ) -> None:
        self.lines, self.taken, self.barred = lines, taken, barred  # the last need a sum to the last digit
        self.least, self.shaped = least, shaped  # bits of a sum, and of one whose shape is not that of its rows
        self.places: list[int] = []
        self.firsts: list[int] = []  # where the rows of each begin; a row's is its own place
        self.sums: list[tuple[int, ...]] = [(0,) * len(lines[0][2])] if lines else []  # of the first so many
        self.open = 0  # from here on there is no total
        self.latest: dict[str, int] = {}  # how high the stack was with the last line of a shape
        self.lead = Counter[str]()  # of each shape, the totals less the rows that were added up

    def read(self) -> list[Block]:
        """Return every line that is the sum of those before it."""
        blocks = []
        for at, (_id, shape, values) in enumerate(self.lines):
            first, (bits, start) = at, self._find_start(shape, values)
            if start is not None and at in self.barred and not self._is_equal(start, values):
                start = None
            if start is None and at in self.taken:
                start = self._force_start(shape, values)
            if start is not None:
                first = self.firsts[start] if start < len(self.places) else at
                is_exact = bool(bits and self._weigh_sum(start, values, is_loose=False))
                blocks.append(Block(at, first, bits, is_exact, self._is_equal(start, values)))
                self.lead.subtract(self.lines[one][1] for one in self.places[max(start, self.open) :])
                self.lead[shape] += 1
                del self.places[start:], self.firsts[start:], self.sums[start + 1 :]
                self.open = start + 1
            self.places.append(at)
            self.firsts.append(first)
            self.sums.append(tuple(map(add, self.sums[-1], values, strict=True)))
            self.latest[shape] = len(self.places)
        return blocks

    def _is_equal(self, start: int, values: Sequence[int]) -> bool:
        added = zip(values, self.sums[start], self.sums[-1], strict=True)
        return any(0 != one == high - low for one, low, high in added)

    def _find_start(self, shape: str, values: Sequence[int]) -> tuple[float, int | None]:
        """Return the weight of the best sum that a line is, and where on the stack it begins."""
        height, sums = len(self.places), self.sums
        if not height or not any(values) or all(map(lt, map(abs, values), map(abs, self._top()), strict=True)):
            return 0, None
        since = self.latest.get(shape, 0)
        since = since if since <= height and self.lines[self.places[since - 1]][1] == shape else 0
        costs = dict.fromkeys((self.open, since, 0), 0.0)
        for column, value in enumerate(values[:2]):  # anywhere else, a sum is one of many that were tried
            start = bisect_left(sums, sums[-1][column] - value - 2 * ONE, key=itemgetter(column))
            if start < height and abs(sums[-1][column] - sums[start][column] - value) <= 2 * ONE:
                tried = (height - start + 1) * (1 if self.open == height else 8 * len(self.lines))
                costs.setdefault(start, log2(tried))
        best: tuple[float, int | None] = (0, None)
        for start, cost in costs.items():
            is_other = since <= start and self.lead[shape] >= 0
            bits = self._weigh_sum(start, values, is_loose=is_other and not cost) if start < height else None
            if bits == 0 and not cost and best[1] is None and self._is_only_part(start, shape, values, is_other):
                best = (0, start)
            elif bits and bits - cost >= (self.shaped if is_other else self.least) and bits - cost > best[0]:
                best = (bits - cost, start)
        return best

    def _weigh_sum(self, start: int, values: Sequence[int], *, is_loose: bool) -> float | None:
        """Return the bits that agree; 0 if the line only repeats one other, and None if it is no sum."""
        found: dict[int, float] = {}  # two columns that say the same count once
        rounding = sqrt(len(self.places) - start)
        for column, (value, low, high) in enumerate(zip(values, self.sums[start], self.sums[-1], strict=True)):
            off = abs(high - low - value)
            if not value or (off and (off << _CLOSE > abs(value) or not (is_loose or off <= ONE * rounding))):
                continue
            parts = [one for at in self.places[start:] if (one := self.lines[at][2][column])]
            if off and 2 * off >= abs(value - max(parts, key=abs, default=0)):
                continue  # it is only near its largest part
            unit = gcd(value, *parts)
            if not off or (len(parts) > 1 and (is_loose or off <= gcd(unit, ONE) * rounding)):
                found[value] = log2(1 + abs(value) / (unit + 2 * off)) if len(parts) > 1 else 0
        if not found:
            return None
        wrong = sum(map(bool, values)) - sum(one in found for one in values)
        if not any(found.values()):
            return 0 if len(found) >= wrong else None
        return max(0.1, sum(found.values()) - wrong)

    def _is_only_part(self, start: int, shape: str, values: Sequence[int], is_other: bool) -> bool:
        """Tell whether a line that repeats another is its total: it is shaped as totals are, or repeats a total."""
        is_of_total = start == len(self.places) - 1 < self.open and max(map(abs, values)) > ONE * ONE
        return is_other and (self.lead[shape] > 0 or is_of_total)

    def _force_start(self, shape: str, values: Sequence[int]) -> int | None:
        """Return where the rows of a total begin whose sum is wrong; None if it has none, and so is data."""
        height = len(self.places)
        if not any(values):
            return height if self.sums[-1] != self.sums[self.open] else self.open
        if self.open < height:
            return self.open
        is_higher = height and self.lines[self.places[-1]][1] != shape and abs(values[0]) >= abs(self._top()[0])
        return min(self.latest.get(shape, 0), height - 1) if is_higher else None

    def _top(self) -> tuple[int, ...]:
        return self.lines[self.places[-1]][2]


def _believe_blocks(lines: Sequence[Line], blocks: Sequence[Block]) -> list[Block]:
    """Return all of some totals if exact ones account for most rows, or those of a shape that speaks for itself."""
    if not blocks:
        return []
    shapes, counts = _choose_shapes(lines, blocks, _MOSTLY), Counter(lines[one.total][1] for one in blocks if one.bits)
    weights = {
        one: count * (_OF_WORD if CALLED in one else _OF_SHAPE) if one in shapes else -2.0 * count
        for one, count in counts.items()
    }
    for one in filter(attrgetter("bits"), blocks):
        weights[lines[one.total][1]] += one.bits
    exact = [one for one in blocks if one.is_exact]
    if sum(weights.values()) >= _ENOUGH and _is_covered(lines, exact):
        return list(blocks)
    if len(exact) > 1 and sum(one.bits for one in exact) >= _WHOLE and _is_covered(lines, exact, 1):
        return list(blocks)
    sure = set()
    for shape in shapes & set(weights):
        if weights[shape] >= _ENOUGH:
            is_wide = CALLED in shape or _is_covered(lines, [one for one in blocks if lines[one.total][1] == shape])
            sure |= {shape} if is_wide or (counts[shape] > 1 and weights[shape] >= _ALONE) else set()
    return [one for one in blocks if lines[one.total][1] in sure]


def _is_covered(lines: Sequence[Line], blocks: Sequence[Block], share: float = _MOSTLY) -> bool:
    covered, end = 0, len(lines)
    for one in reversed(blocks):
        if one.total < end:
            covered += sum(any(line[2]) for line in lines[one.first : one.total + 1])
            end = one.first
    return covered >= share * sum(any(line[2]) for line in lines)


def _choose_shapes(lines: Sequence[Line], blocks: Sequence[Block], share: float, spare: int = 0) -> set[str]:
    """Return the shapes of which so many lines are totals, or all but one that is `spare`."""
    found = Counter(lines[one.total][1] for one in blocks if any(lines[one.total][2]))
    totals = {one.total for one in blocks}
    there = Counter(
        shape
        for at, (_id, shape, values) in enumerate(lines)
        if shape in found and any(values) and (at in totals or not _repeats(lines, at))
    )
    return {one for one, count in found.items() if count >= min(share * there[one], there[one] - spare)}


def _repeats(lines: Sequence[Line], at: int) -> bool:
    """Tell whether a line says the same as the last with figures, of another shape: it may be a total of one part."""
    before = next((lines[one] for one in range(at - 1, -1, -1) if any(lines[one][2])), lines[at])
    return before[2] == lines[at][2] and before[1] != lines[at][1]


def _close_gaps(lines: Sequence[Line], blocks: Sequence[Block], shapes: Collection[str]) -> set[int]:
    """Return the lines that end the rows between two blocks, and are nearly their sum or are shaped as totals."""
    totals = {one.total for one in blocks}
    found, start = set(), 0
    for first, total in [*((one.first, one.total) for one in blocks), (len(lines), len(lines))]:
        if first - start > 1 and first - 1 not in totals:
            (_id, shape, values), parts = lines[first - 1], lines[start : first - 1]
            added = map(sum, zip(*(one[2] for one in parts), strict=True))
            is_near = any(
                value and abs(one - value) <= abs(value) / 10 for one, value in zip(added, values, strict=True)
            )
            if is_near or (shape in shapes and abs(values[0]) > max(abs(one[2][0]) for one in parts)):
                found.add(first - 1)
        start = total + 1
    return found
