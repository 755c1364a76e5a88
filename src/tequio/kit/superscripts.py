"""Raised and lowered text as plain text that still shows it: 10³, CO₂, and 500^(A) where Unicode has no such letter.

Every reader of documents and workbooks hands its runs to `spell_runs`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

RAISED, LOWERED = 1, -1
SHIFTS = {"superscript": RAISED, "super": RAISED, "sup": RAISED, "subscript": LOWERED, "sub": LOWERED}
# Only what the fonts of our PDFs have.
_LETTERS = {
    RAISED: str.maketrans("0123456789+-−–=()abcdefghijklmnoprstuvwxyz", "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁼⁽⁾ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻ"),
    LOWERED: str.maketrans("0123456789+-−–=()aeox", "₀₁₂₃₄₅₆₇₈₉₊₋₋₋₌₍₎ₐₑₒₓ"),
}
SHIFTED = "".join(sorted({chr(code) for table in _LETTERS.values() for code in table.values()}))
_UNSPELLED = re.compile(rf"[^\W{SHIFTED}ºª]|[@^]")
# Longer text keeps its own letters, so that it can be read, searched and screened for telephones.
_LONGEST = 6
_PHRASE = 20  # letters; more than these are running text, however small
_MARK = re.compile(r"\W*(?:\d{1,2}(?:, ?\d)*|[a-z])\W*")  # of a note
_WORD = re.compile(r"[^\W\d]{5}")
_COUNTED = re.compile(r"(?:\d|\b[NnMm])\.?\Z")
_ORDINAL = re.compile(r"(?:e?r[oa]?|[dtmvn][oa]|[oa]s|st|nd|rd|th)\.?", re.IGNORECASE)
_INDICATORS = str.maketrans("oOa", "ººª")
_LEAST_OFFSET = 1.5  # points; converters of PDFs move letters by less
_SMALLER = 0.85
_USUAL_SIZE = 12.0
_POINTS = {"": 0.5, "pt": 1, "pc": 12, "pi": 12, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4}
_MEASURE = re.compile(r"([-+]?[0-9]{0,6}\.?[0-9]{1,20})([a-z%]*)")


class Position(NamedTuple):
    """`shift` is what the file declares; else `offset` from the line and `size` tell, both in points.

    Runs of different `group` share no brackets: one of them may be left out, as deleted or hidden.
    """

    shift: int = 0
    offset: float = 0
    size: float = _USUAL_SIZE
    group: object = None


LEVEL = Position()
Run = tuple[str, Position]


def parse_points(measure: str) -> float:
    """Return a length in points, 0 if it is none. Without a unit it counts half points, as in Word."""
    found = _MEASURE.fullmatch(measure.strip())
    return float(found[1]) * _POINTS.get(found[2], 0) if found else 0


def parse_text_position(written: str, font_size: str = "") -> Position:
    """Read OpenDocument's `style:text-position`: super, sub or a percentage of the font's height, then a scale."""
    words, size = written.split()[:2], parse_points(font_size) or _USUAL_SIZE
    if words and words[0] in SHIFTS:
        return Position(SHIFTS[words[0]])
    height, *scale = [float(found[1]) / 100 if (found := _MEASURE.fullmatch(one)) else 0 for one in words] or [0.0]
    if abs(height) >= 0.05 and scale and scale[0] <= _SMALLER:
        return Position(RAISED if height > 0 else LOWERED)
    return Position(0, height * size, size)


def find_shifts(runs: Sequence[Run]) -> list[int]:
    """Return whether each run of a paragraph or a cell is RAISED, LOWERED, or 0."""
    texts = [text for text, _ in runs]
    if not any(position.shift or position.offset for _, position in runs):
        return [0] * len(runs)
    lines = groupby(runs, lambda run: run[0] in ("\t", "\n"))
    shifts = [shift for _, line in lines for shift in _find_shifts(list(line))]
    is_uniform = len({shift for text, shift in zip(texts, shifts, strict=True) if text.strip()}) < 2
    if is_uniform and not _MARK.fullmatch("".join(texts)):
        return [0] * len(runs)  # small print: nothing stands higher or lower than the rest
    return shifts


def spell_runs(runs: Sequence[Run]) -> list[str]:
    """Return the text of each run of a paragraph or a cell."""
    texts, shifts = [text for text, _ in runs], find_shifts(runs)
    if not any(shifts):
        return texts
    before = ""
    filled = [at for at, text in enumerate(texts) if text]
    for (shift, _), found in groupby(filled, lambda at: (shifts[at], runs[at][1].group)):
        places = list(found)
        pieces = [texts[at] for at in places]
        for at, text in zip(places, _spell_pieces(pieces, shift, before) if shift else pieces, strict=True):
            texts[at] = text
        before = (before + "".join(pieces))[-3:]
    return texts


def apply_cell_font(text: str, shift: int, length: int | None = None) -> str:
    """Return a cell whose font is raised or lowered. It holds for `length` letters: later runs have their own."""
    head = text[:length]
    return "".join(spell_runs([(head, Position(shift)), (text[len(head) :], LEVEL)]))


def _find_shifts(line: Sequence[Run]) -> Iterator[int]:
    """Yield where each run stands. An offset counts from the rest of its line, which may have been moved as a whole."""
    base, before = _find_baseline(line), ""
    for (shift, offset, size), found in groupby(line, lambda run: run[1][:3]):
        pieces = [text for text, _ in found]
        text, distance = "".join(pieces), offset - base.offset
        is_apart = len(text.strip()) <= _LONGEST or before[-1:].isdecimal() and text[:1].isdecimal()
        is_moved = offset and is_apart and abs(distance) >= _LEAST_OFFSET
        is_small = size <= base.size * _SMALLER and (
            is_apart or abs(distance) >= _LEAST_OFFSET and len(text) <= _PHRASE
        )
        if not shift and distance and (is_moved or is_small):
            shift = RAISED if distance > 0 else LOWERED
        yield from [shift] * len(pieces)
        before = text or before


def _find_baseline(line: Sequence[Run]) -> Position:
    """Return where most letters stand; or where those stand that were not moved, unless they are smaller."""
    letters: Counter[Position] = Counter()
    for text, position in line:
        if not position.shift and (count := sum(map(str.isalnum, text))):
            letters[position._replace(group=None)] += count
    usual = [position for position, _ in letters.most_common()] or [LEVEL]
    if letters[usual[0]] <= _PHRASE:
        usual.sort(key=lambda one: -one.size)  # an exponent may be longer than its base
    return next((one for one in usual if not one.offset and one.size > usual[0].size * _SMALLER), usual[0])


def _spell_pieces(pieces: Sequence[str], shift: int, before: str) -> Sequence[str]:
    text = "".join(pieces).strip()
    if not text or text in ("(", ")"):
        return pieces
    if shift == RAISED and _COUNTED.search(before):
        if text.strip(".") in ("o", "O", "a"):
            return [piece.translate(_INDICATORS) for piece in pieces]
        if len(text) > 1 and _ORDINAL.fullmatch(text):
            return pieces  # 1er and 2do say the same on the line
    if not before and _WORD.search(text) and (pieces[-1][-1].isspace() or not text[-1].isdecimal()):
        return pieces  # words that follow nothing are no mark or exponent: converters of PDFs align labels so
    spelled = [piece.translate(_LETTERS[shift]) for piece in pieces]
    if sum(map(str.isalnum, text)) <= _LONGEST and not _UNSPELLED.search("".join(spelled)):
        return spelled
    marked = list(pieces)
    filled = [at for at, piece in enumerate(pieces) if piece.strip()]
    words = marked[filled[0]].lstrip()
    marked[filled[0]] = marked[filled[0]].removesuffix(words) + ("^(" if shift == RAISED else "_(") + words
    words = marked[filled[-1]].rstrip()
    marked[filled[-1]] = words + ")" + marked[filled[-1]].removeprefix(words)
    return marked
