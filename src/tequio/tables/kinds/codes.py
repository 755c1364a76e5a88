"""Digits that are no numbers: keys, telephones, the numbering of a plan. They stay text, as they are written."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Sequence

from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import SHORTENED
from tequio.tables.kinds.written import Guess, Remark, Written, as_text
from tequio.tables.patterns import compile_lazily

_MOST_EXACT = 15  # digits that a spreadsheet keeps
_LONG = 9  # digits, the same number in every cell
_MOSTLY = 0.9
_ENOUGH = 5  # different cells, so that what they share is no chance
_ZERO = compile_lazily(r"[-+]?0[0-9][0-9., ]*")
_GROUPED = compile_lazily(r"9{1,3}(?:([. ])[09]99)(?:\1[09]99)*")
_DIALLED = compile_lazily(r"\+[09 ]{10,}")
_OUTLINE = compile_lazily(r"9{1,4}(\.9{1,2})?")
_DEEPER = compile_lazily(r"9{1,2}(\.9{1,2}){2,}\.?")
_PERIODS = compile_lazily(r"(19|20)\d\d\.(0[1-9]|1[0-2])|(0?[1-9]|1[0-2])\.(19|20)\d\d")
_SLIPS = 0.02  # of a column of codes: so few may be shorter still
_WIDTHS = {  # of INEGI's keys
    (key, what): width
    for key in ("cve", "clave")
    for what, width in (("ent", 2), ("entidad", 2), ("mun", 3), ("loc", 4))
}


def guess_code(written: Written, numbers: Collection[str], name: Name) -> Guess | None:
    """Return the guess of a column of codes; None if the cells of the shapes `numbers` may be added."""
    if name.is_code():
        written, numbers = _without_fraction(written, numbers)
    shapes = {shape.strip() for shape in numbers}
    digits = written.only(shape for shape in numbers if shape.strip().isdecimal())
    longest = max(len(re.sub(r"\D", "", shape)) for shape in shapes)
    is_bare = all(shape.isdecimal() or _GROUPED.fullmatch(shape) or "e+" in shape.lower() for shape in shapes)
    is_named = is_bare and name.is_code(longest)
    is_keyed = len(digits.shapes) == len(numbers) and not name.is_amount and _are_municipalities(digits, name)
    if is_named or is_keyed or any(map(_ZERO.fullmatch, shapes)) or _are_long(digits, name):
        lost = [Remark("codes-kept")] if name.is_amount else _lost_zeros(digits, name, is_key=is_named or is_keyed)
        return as_text(*lost, Remark("digits-lost", SHORTENED))
    if any(map(_DIALLED.fullmatch, shapes)):
        return as_text()
    if not name.is_amount and (_are_grouped_alike(written, shapes, name) or _is_numbering(written, numbers, name)):
        return as_text(Remark("codes-kept"))
    return None


def _without_fraction(written: Written, numbers: Collection[str]) -> tuple[Written, Collection[str]]:
    """Return codes as they were before a program took them for decimals (64000.0), if one did."""
    cells = written.cells(numbers)
    if not all(cell.endswith(".0") for cell in cells):
        return written, numbers
    whole = Written.from_counts({cell.removesuffix(".0"): written.times[cell] for cell in cells})
    return (whole, list(whole.shapes)) if all(map(str.isdecimal, whole.shapes)) else (written, numbers)


def _are_long(digits: Written, name: Name) -> bool:
    """Tell whether numbers are longer than a spreadsheet keeps, or long and all of one length."""
    lengths = Counter[int]()
    for shape, cells in digits.shapes.items():
        lengths[len(shape.strip())] += len(cells)
    if not lengths:
        return False
    length, distinct = lengths.most_common(1)[0]
    is_even = length >= _LONG and distinct > 1 and distinct >= _MOSTLY * lengths.total()
    return max(lengths) > _MOST_EXACT or (is_even and not name.is_amount)


def _are_municipalities(digits: Written, name: Name) -> bool:
    """Tell whether numbers are keys of a state (to 32) and a municipality (to 570; mostly far below).

    Under the name of such a place, those of any country are.
    """
    if {len(shape.strip()) for shape in digits.shapes} != {4, 5}:
        return False
    cells = digits.cells()
    if name.is_area and 2 * sum(cell.strip().endswith("0") for cell in cells) < len(cells):
        return True
    if len(cells) < _ENOUGH or not all(int(cell) < 33_000 and 0 < int(cell) % 1000 <= 570 for cell in cells):
        return False
    return sum(int(cell) % 1000 <= 125 and int(cell) % 5 > 0 for cell in cells) > 0.5 * len(cells)


def _lost_zeros(digits: Written, name: Name, *, is_key: bool) -> list[Remark]:
    """Say that some codes are a digit shorter than the others, and that a zero would make them alike."""
    shapes = {shape.strip() for shape in digits.shapes} - {"0"}
    lengths = {len(shape) for shape in shapes}
    if not lengths:
        return []
    width = max(lengths)
    shorter = digits.count(shape for shape in digits.shapes if len(shape.strip()) < width - 1)
    if name.words not in _WIDTHS and shorter <= _SLIPS * digits.count():
        lengths &= {width - 1, width}
    if name.words in _WIDTHS and width <= _WIDTHS[name.words]:
        width = _WIDTHS[name.words]
        is_lost = min(lengths) < width
    elif width >= 4 and lengths == {width} and "0".ljust(width, "9") in shapes:
        is_lost = True  # if any row has fewer
    elif lengths != {width - 1, width} or width < 4 or "0".ljust(width - 1, "9") in shapes:
        is_lost = False
    elif "0".ljust(width, "9") in shapes:
        is_lost = True
    else:
        is_counted = any(cell.strip() in ("9" * (width - 1), "9" * (width - 2) + "8") for cell in digits.cells())
        # Documents of persons are counted upwards, and telephones are dialled in more than one way.
        is_lost = is_key and not is_counted and not name.is_of_person
    return [Remark("zeros-lost", f" *[1-9][0-9]{{0,{width - 2}}}([.]0)? *", str(width))] if is_lost else []


def _are_grouped_alike(written: Written, shapes: Collection[str], name: Name) -> bool:
    """Tell whether all cells are parted in one way, as keys (14 039), telephones and documents (12.345.678) are."""
    if not all(map(_GROUPED.fullmatch, shapes)):
        return False
    lengths, cells = {len(shape) for shape in shapes}, written.cells()
    if all(" " in shape for shape in shapes):
        return name.is_area or (len(lengths) == 1 and len(cells) > 1)
    rounded = sum(cell.endswith("00") for cell in cells)
    return lengths in ({10}, {9, 10}) and len(cells) >= _ENOUGH and rounded < 0.2 * len(cells)


def may_be_numbering(shapes: Collection[str]) -> bool:
    """Tell whether numbers are shaped as 1, 1.1 and 1.10 are."""
    return all(_OUTLINE.fullmatch(shape.strip()) for shape in shapes) and any("." in shape for shape in shapes)


def _is_numbering(written: Written, numbers: Collection[str], name: Name) -> bool:
    """Tell whether what follows the point counts on its own: 1.9, 1.10, or the month of 2024.10."""
    if all("." in shape for shape in numbers) and all(_PERIODS.fullmatch(cell) for cell in written.cells(numbers)):
        return True
    if not may_be_numbering(numbers):
        return False
    parts = [cell.strip().partition(".")[::2] for cell in written.cells(numbers)]
    afters = {after for _whole, after in parts}
    if name.is_code() or (name.is_outline and "0" not in afters and afters & {"1", "01"}):
        return True
    if any(after.startswith("0") for _whole, after in parts):
        return False
    if any(_DEEPER.fullmatch(shape.strip()) for shape in written.shapes):
        return True
    pairs = [(int(whole), int(after)) for whole, after in parts if after]
    known = set(pairs)
    if "10" in afters and min(after for _whole, after in pairs) < 10 and max(after for _whole, after in pairs) <= 20:
        return True  # decimals would keep their last zero everywhere or nowhere, and reach further
    is_twice = any((whole, after * 10) in known for whole, after in pairs if after <= 3)
    return is_twice or any((whole, 10) in known for whole, after in pairs if after == 9) or _is_counted_up(pairs)


def _is_counted_up(pairs: Sequence[tuple[int, int]]) -> bool:
    """Tell whether each part of a plan begins at 1 and goes on by one, and none runs over as decimals do."""
    known = set(pairs)
    is_whole = all(after < 9 and (after == 1 or (whole, after - 1) in known) for whole, after in pairs)
    return (
        is_whole
        and (1, 1) in known
        and len(pairs) >= _ENOUGH - 1
        and 1 < len({whole for whole, _after in pairs}) < len(pairs)
    )
