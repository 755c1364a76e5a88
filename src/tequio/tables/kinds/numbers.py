"""Whether a column is numbers, and how it writes them: its marks and its unit are judged for all cells together."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import replace

from tequio.tables.kinds import codes, signs
from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import MOST_DIGITS, SHORTENED, Kind, Reading
from tequio.tables.kinds.signs import Around
from tequio.tables.kinds.values import NotAValue, digits_of
from tequio.tables.kinds.written import Guess, Habits, Remark, Written, as_text, escape
from tequio.tables.patterns import compile_lazily

Marks = tuple[str, str]  # before decimals, between thousands
Parts = Mapping[str, tuple[str, Around]]  # by shape

_MARKS: tuple[Marks, ...] = (
    (".", ""),
    (".", ","),
    (",", ""),
    (",", "."),
    *((decimal, group) for group in " \u00a0\u202f'" for decimal in ".,"),
)
_EXPONENT = compile_lazily(r"[eE][-+]?[0-9]+")
_EITHER = compile_lazily(r"9{1,3}([.,])999")
_CREDIT = compile_lazily(r"(.*?) ?(?:CR|DR|DB|Cr|Dr|cr)\.? *")
_SIGN = f"[{signs.MINUS}+()]"
_SLIPS, _SLIPPED = 3, 0.03  # different cells, and their share: fewer may be slips of the finger
_MOSTLY = 0.6  # of a column of text: so many numbers in it are worth a word
_MOST_EXPONENT = 19
_MOST_WAYS = 16  # of what stands around the numbers
_FIXED = 3  # decimals up to which their number is a way of writing
_MANY = 20  # different cells with three digits after a mark: of decimals, some would have fewer
_ANSWERS, _ANSWERED = 3, 0.005  # cells with one word, and their share: that is an answer, and no slip
# What says something although it is no number: a house, a bound, a span.
_TELLING = compile_lazily(
    r"s/?n|s\.n\.?|sin n[uú]mero|[09]+[ -]*([a-z]|bis|ter|(int|depto|local|lote|lt)\b.*)|([a-z]|km|lote|lt|mz)[ .-]*9+"
    r"|([<>≤≥]=?|m[aá]s de|menos de) ?[09.,]+|[09]+ ?(\+|[yo] m[aá]s)|[09]+ ?(-|a) ?[09]+",
    re.IGNORECASE,
)


def split_shapes(written: Written) -> Parts:
    """Return the shapes that are digits with nothing but signs around them."""
    parts = {shape: found for shape in written.shapes if (found := signs.split_number(shape))}
    if not any(re.search(r"[.,]99", digits) for digits, around in parts.values() if around.is_letter):
        return {shape: found for shape, found in parts.items() if not found[1].is_letter}
    return parts


def guess_number(written: Written, parts: Parts, name: Name, habits: Habits, least: float) -> Guess | None:
    """Return the guess of a column of which the share `least` is numbers, or codes in digits; None of any other."""
    read = {marks: [shape for shape in parts if _reads(parts[shape][0], marks)] for marks in _MARKS}
    marks = max(read, key=lambda one: written.count(read[one]))
    if _has_unclear_signs(written, parts, name):
        return as_text(Remark("unclear-signs"))
    if not read[marks]:
        return None
    if code := codes.guess_code(written, read[marks], name):
        return code if 2 * written.count(read[marks]) >= written.count() else None
    if written.count(read[marks]) < least * written.count():
        return _guess_mixed(written, read, name, least)
    if all(re.fullmatch(r"\([09]+\)", shape) for shape in read[marks]):  # calls of notes, or area codes
        return as_text()
    strays = [shape.strip() for shape in written.shapes.keys() - read[marks]]
    is_telling = marks == (".", "") and (any(map(_TELLING.fullmatch, strays)) or _has_answers(written, parts, name))
    if strays and (name.is_label or is_telling):
        return as_text(Remark("codes-kept" if name.is_label else "numbers-among-text"))
    return _guess_amounts(written, {shape: parts[shape] for shape in read[marks]}, marks, name, habits)


def _has_unclear_signs(written: Written, parts: Parts, name: Name) -> bool:
    """Tell whether numbers have what may or may not be a minus: CR; or 5- and (1) where nothing speaks of accounts."""
    credits = [
        shape for shape in written.shapes if (found := _CREDIT.fullmatch(shape)) and signs.split_number(found[1])
    ]
    if written.count([*parts, *credits]) < _MOSTLY * written.count() or name.is_label:
        return False
    if credits:
        return name.is_amount or not all(re.fullmatch(r"[09]+\D*", shape) for shape in credits)
    signed = {shape: digits for shape, (digits, around) in parts.items() if around.is_negative and around.after.strip()}
    if not signed or len(signed) == len(parts) and all("(" in shape for shape in signed):
        return False
    if any(parts[shape][1].unit or not digits.isdecimal() for shape, digits in signed.items()):
        return False
    is_call = all("(" in shape and len(digits) == 1 for shape, digits in signed.items())
    return not name.is_money and (is_call or not name.is_amount)


def _has_answers(written: Written, parts: Parts, name: Name) -> bool:
    """Tell whether a word stands again and again among whole numbers that are no amounts: “Total” among years."""
    if name.is_amount or not all(shape.strip().isdecimal() for shape in parts):
        return False
    least = max(_ANSWERS, _ANSWERED * written.count())
    return any(written.count([shape]) >= least for shape in written.shapes if not re.search("[09]", shape))


def _guess_mixed(written: Written, read: Mapping[Marks, list[str]], name: Name, least: float) -> Guess | None:
    """Return the guess of a column that no one pair of marks reads enough of, if it is mostly numbers."""
    share = written.count({shape for shapes in read.values() for shape in shapes}) / written.count()
    if share < _MOSTLY or name.is_outline:
        return None
    is_of_marks = share >= least and any(re.search(r"[.,][09]{1,2}\b", shape) for shape in read[",", "."])
    return as_text(Remark("mixed-marks" if is_of_marks else "numbers-among-text"), Remark("digits-lost", SHORTENED))


def _reads(digits: str, marks: Marks) -> bool:
    try:
        digits_of(_EXPONENT.sub(lambda found: re.sub("[0-9]+", "0", found[0]), digits), *marks)
    except NotAValue:
        return False
    return True


def _guess_amounts(written: Written, parts: Parts, marks: Marks, name: Name, habits: Habits) -> Guess:
    units = {around.unit for shape, (_digits, around) in parts.items() if shape.strip() != "0"}
    unit = signs.one_unit(units)
    if unit is None:
        code = "mixed-scales" if signs.PERCENT in units else "mixed-currencies"
        return as_text(Remark(code, said=", ".join(sorted(one or "—" for one in units))))
    powered = written.cells(shape for shape, (digits, _around) in parts.items() if _EXPONENT.search(digits))
    powers = [int(found[0][1:]) for cell in powered if (found := _EXPONENT.search(cell))]
    remarks = [Remark("unit", said=unit)] if unit else []
    if any(re.fullmatch(SHORTENED, cell) for cell in powered) and min(powers) > 4:
        remarks.append(Remark("digits-lost", SHORTENED))
        if not name.is_amount:
            return as_text(remarks[-1])
    if any(abs(power) > _MOST_EXPONENT for power in powers):
        return as_text()
    marks, shown, is_open = _settle_marks(written, parts, marks, name, habits)
    scales = _scales(parts, powered, marks)
    has_signs = any(around.unit or "(" in around.before for _digits, around in parts.values())
    reading = Reading(
        Kind.NUMBER if max(scales) or has_signs else Kind.INTEGER,
        decimal=marks[0],
        group=marks[1],
        scale=min(max(scales), MOST_DIGITS // 2),
        has_signs=has_signs,
        unit=unit,
    )
    reading = _with_pattern(reading, written, parts, scales, powers)
    return Guess(reading, frozenset({"marks"} if is_open else ()), tuple(remarks), Habits(decimal=shown))


def _settle_marks(written: Written, parts: Parts, marks: Marks, name: Name, habits: Habits) -> tuple[Marks, str, bool]:
    """Return the marks, the one before decimals if the column shows it, and whether 1.234 may be read either way."""
    marked = {shape: digits for shape, (digits, _around) in parts.items() if "." in digits or "," in digits}
    found = [_EITHER.fullmatch(digits) for digits in marked.values()]
    either = {one[1] for one in found if one}
    showing = [shape for shape, one in zip(marked, found, strict=True) if not one]
    if showing and marks[0] == "," and _may_be_slips(written.only(marked), showing, name, habits):
        return marks, "", habits.decimal != ","
    if showing or not marked:
        return marks, marks[0] if marked else "", False
    if len(either) > 1 or marks[1] not in ("", ".", ","):
        return marks, "", len(either) > 1
    mark = either.pop()
    thousands, decimals = ("," if mark == "." else ".", mark), (mark, "")
    bare = {len(digits) for shape, (digits, _around) in parts.items() if shape not in marked and digits != "0"}
    cells = written.cells(marked)
    is_beside_small = bool(bare) and max(bare) <= 3
    units = {around.unit for _digits, around in parts.values()} - {""}
    is_money = bool(units - {signs.PERCENT})
    # Who writes 987 without decimals does not write 1.200 with them; but a 3 is typed beside 3.250 kilos.
    seems_grouped = is_beside_small and (len(cells) >= _MANY or any(re.search(r"[.,]\d\d0", one) for one in cells))
    if seems_grouped and (is_money or 3 in bare):
        return thousands, "", habits.decimal == mark
    if name.is_count and not units:  # but a population is also given in millions
        return thousands, "", habits.decimal == mark or (mark == "." and not habits.decimal and not is_beside_small)
    if habits.decimal:
        is_decimal = habits.decimal == mark
        return decimals if is_decimal else thousands, "", is_decimal and (is_money or seems_grouped or 3 in bare)
    if signs.PERCENT in units:  # but something may grow by 1,200%, beside another's 5%
        return decimals, "", mark == "," or len(marked) < len(parts)
    if name.is_ratio and mark == "." and not units:
        return decimals, "", False
    if mark == ",":
        return thousands, "", not (is_money or is_beside_small or (name.is_amount and not name.is_ratio))
    return thousands if is_money or seems_grouped or (is_beside_small and 3 in bare) else decimals, "", True


def _may_be_slips(marked: Written, showing: Collection[str], name: Name, habits: Habits) -> bool:
    """Tell whether a few cells such as 12,50 are all that makes 1,250 a thousand times less, or 1.250 as much more."""
    if any(re.search(r"(?<![09.])0,|\..*,", shape) for shape in showing):
        return False
    if all("," not in shape for shape in showing) and not name.is_ratio and habits.decimal != ".":  # 1.234.567
        return False
    shown = marked.count(showing)
    return 2 * shown <= marked.count() and (len(marked.cells(showing)) < _SLIPS or shown < _SLIPPED * marked.count())


def _scales(parts: Parts, powered: Collection[str], marks: Marks) -> set[int]:
    """Return how many digits follow the decimal mark in each way of writing."""
    written = [digits for digits, _around in parts.values() if not _EXPONENT.search(digits)]
    written += [found[0] for cell in powered if (found := signs.split_number(cell))]
    scales = set()
    for digits in written:
        try:
            scales.add(max(0, -int(digits_of(digits, *marks).as_tuple().exponent)))
        except NotAValue:
            continue
    return scales or {0}


def _with_pattern(reading: Reading, written: Written, parts: Parts, scales: set[int], powers: list[int]) -> Reading:
    """Add the pattern of the cells that can change nothing of this guess, and the signs to take out of them."""
    point, group = escape(reading.decimal), escape(reading.group)
    number = "(0|[1-9][0-9]{0,14}" + (f"|[1-9][0-9]{{0,2}}({group}[0-9]{{3}}){{1,4}})" if group else ")")
    millions = {mark for digits, _around in parts.values() for mark in signs.MILLIONS if mark in digits} - {group}
    if millions:
        number = f"({number}|[1-9][0-9]{{0,2}}(,[0-9]{{3}})?[{''.join(sorted(millions))}][0-9]{{3}},[0-9]{{3}})"
    if reading.scale:
        after = "[0-9]{1,22}" if reading.scale > _FIXED else f"[0-9]{{{min(scales - {0})},{reading.scale}}}"
        if codes.may_be_numbering(parts) and not any(re.search(r"\.(0|\d0)", one) for one in written.cells(parts)):
            after = "[0-9]?[1-9]"
        number += f"({point}{after})?"
        if any(digits[0] == reading.decimal for digits, _around in parts.values()):
            number = f"({number}|{point}{after})"
    if powers:
        large = "[+][01]?[0-9]" if max(powers) > 7 else "[+]0?[0-7]"
        number += f"([eE]({large}|-[01]?[0-9]))?" if reading.scale else ""
    arounds = {around for shape, (_digits, around) in parts.items() if shape != "0" or not reading.unit}
    ways: dict[str, set[str]] = {}
    for around in sorted(arounds, key=lambda one: (one.after, one.before))[:_MOST_WAYS]:
        before = around.before.removeprefix("-")
        is_signed = re.search(_SIGN, before + around.after)
        ways.setdefault(around.after, set()).add(escape(before) if is_signed else f"-?{escape(before)}")
    pattern = "|".join(f"({'|'.join(sorted(befores))}){number}{escape(after)}" for after, befores in ways.items())
    pieces = {piece for one in arounds for piece in re.split(_SIGN, f"{one.before}-{one.after}") if piece}
    pieces |= {sign for one in arounds for sign in f"{signs.MINUS[1:]}()" if sign in one.before + one.after}
    pieces |= millions | {"-" for one in arounds if re.search(f"[{signs.MINUS}+]", one.after)}
    return replace(reading, pattern=f"{pattern}|0", signs=tuple(sorted(pieces, key=lambda one: (-len(one), one))))
