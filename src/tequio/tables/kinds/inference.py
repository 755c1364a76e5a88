"""What kind of values a column has, judged from the ways in which its cells are written.

- What cannot be added is text, as it is written (codes.py); so are amounts in several currencies.
- A column is numbers or dates if at least `least` of its cells with a value are; the cells that are not are listed by
  whoever reads all of them. Below that it is text. It is yes-and-no only if it has no third answer.
- Day before month, and a point before decimals, unless the column or its table shows the contrary; where they show
  neither, that is said.
- Words for “no value” are emptied only among numbers, dates, and yes and no. Among words they are answers.
- What cannot be seen is taken out of values and keys. Words stay as they are written.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import replace

from tequio.tables.kinds import days, numbers, signs, unseen, words
from tequio.tables.kinds.names import Name
from tequio.tables.kinds.reading import SHORTENED, WRAPPED, Kind, Reading
from tequio.tables.kinds.words import YES_NO, fold_text
from tequio.tables.kinds.written import Guess, Habits, Remark, Written, as_text
from tequio.tables.patterns import compile_lazily

__all__ = ["LEAST", "Guess", "guess", "is_of_keys", "judge"]

LEAST = 0.9
_MOSTLY = 0.6  # of a column of text: so many days in it are worth a word
_LONGEST_WORD = 30
_DIGIT = compile_lazily("[09]")
_UNSEEN = compile_lazily(unseen.UNSEEN)
_MAY_BE_ODD = compile_lazily(f"['$€{unseen.SPACES}{unseen.WITHOUT_WIDTH}]")
_KEY = compile_lazily("[A-Z./_-]*[09][09A-Z./_-]*( [09]+)*")
_NO_ANSWERS = frozenset(nines + last for nines in ("9", "99", "999") for last in "789")
_DAYS = (Kind.DATE, Kind.DATETIME)


def guess(cells: Iterable[str], *, least: float = LEAST, name: str = "", habits: Habits | None = None) -> Guess:
    """Return how a column is read, from a sample of its cells, its name, and what the other columns show."""
    return judge(Counter(filter(None, cells)), least=least, name=name, habits=habits)


def judge(times: Mapping[str, int], *, least: float = LEAST, name: str = "", habits: Habits | None = None) -> Guess:
    """Return how a column is read, from how often each of its cells stands in it."""
    written, called, habits = Written.from_counts(times), Name.from_header(name), habits or Habits()
    found = _judge_cells(written, called, habits, least)
    odd = [shape for shape in filter(_MAY_BE_ODD.search, written.shapes) if _spell_plainly(shape) != shape.strip(" ")]
    if not odd or (
        found.reading.pattern and all(re.fullmatch(found.reading.pattern, one) for one in written.cells(odd))
    ):
        return found
    tidied = Counter[str]()
    for cell, count in times.items():
        tidied[_spell_plainly(cell)] += count
    del tidied[""]
    plain = Written.from_counts(tidied)
    again = _judge_cells(plain, called, habits, least)
    marked = [shape for shape in odd if unseen.tidy_cell(shape) != unseen.drop_unseen(shape)]
    is_whole = again.reading.kind is Kind.INTEGER and all(map(str.isdecimal, plain.shapes))
    if is_whole and 2 * written.count(marked) > written.count() and not (called.is_amount or called.is_count):
        again = as_text()  # as the apostrophes ask
    if again.reading.kind is Kind.STRING and not is_of_keys(plain):
        return again if found.reading.kind is not Kind.STRING else replace(again, reading=found.reading)
    hidden = "".join(sorted(set(_UNSEEN.findall("".join(odd)))))
    remarks = [*([Remark("apostrophes")] if marked else []), *([Remark("unseen", said=hidden)] if hidden else [])]
    return replace(again, reading=replace(again.reading, is_tidied=bool(remarks)), remarks=(*again.remarks, *remarks))


def is_of_keys(written: Written) -> bool:
    """Tell whether a column is mostly digits and capitals, without words: 01001, LP-2024/07."""
    valued = [shape for shape in written.shapes if not _is_silent(shape)]
    return bool(valued) and written.count(filter(_KEY.fullmatch, valued)) >= _MOSTLY * written.count(valued)


def _spell_plainly(cell: str) -> str:
    return signs.spell_amount(unseen.tidy_cell(cell))


def _judge_cells(written: Written, name: Name, habits: Habits, least: float) -> Guess:
    if placeholders := days.find_placeholders(written):
        others = Written.from_counts({cell: count for cell, count in written.times.items() if cell not in placeholders})
        found = _judge_cells(others, name, habits, least)
        if found.reading.kind in _DAYS:
            missing = tuple(sorted({*found.reading.missing, *placeholders}))
            return replace(found, reading=replace(found.reading, missing=missing))
        if not others.shapes:
            return as_text(Remark("words-kept", said=", ".join(sorted(placeholders)[:10])))
    silent = {shape for shape in written.shapes if len(shape) <= _LONGEST_WORD and _is_silent(shape)}
    missing = tuple(sorted(cell for cell in written.cells(silent) if cell.strip()))
    valued = written.only(shape for shape in written.shapes if shape not in silent and not shape.isspace())
    found = _guess_values(valued, missing, name, habits, least) if valued.shapes else as_text()
    if found.reading.kind is not Kind.STRING:
        return replace(found, reading=replace(found.reading, missing=missing))
    is_of_countries = bool(valued.shapes) and all(len(shape) == 2 and shape.isupper() for shape in valued.shapes)
    kept = [one for one in missing if one != words.NULL and not words.is_error(one)]
    kept = [one for one in kept if not (is_of_countries and one.isalpha() and len(one) == 2)]
    return replace(
        found,
        reading=replace(found.reading, missing=(words.NULL,) if words.NULL in missing else ()),
        remarks=(*found.remarks, *([Remark("words-kept", said=", ".join(kept[:10]))] if kept else [])),
    )


def _is_silent(shape: str) -> bool:
    return "9" not in shape and (words.is_missing(shape) or words.is_error(shape))


def _guess_values(written: Written, missing: tuple[str, ...], name: Name, habits: Habits, least: float) -> Guess:
    if any(shape[0] == "=" and re.fullmatch(WRAPPED, shape) for shape in written.shapes):
        return Guess(Reading(is_wrapped=True), remarks=(Remark("unwrapped"),))
    if written.count(filter(_DIGIT.search, written.shapes)) < min(least, 0.5) * written.count():
        return _guess_boolean(written, missing)
    parts = numbers.split_shapes(written)
    if len(parts) < len(written.shapes) and _NO_ANSWERS.issuperset(written.cells(parts) or [""]):
        return as_text()  # a few words, and codes for all others
    found = numbers.guess_number(written, parts, name, habits, least) or days.guess_day(written, name, habits, least)
    has_days = found is not None and found.reading.kind in _DAYS
    if found is None and (some := days.guess_day(written, name, habits, _MOSTLY)):
        has_days = some.reading.kind is not Kind.STRING
        found = as_text(Remark("numbers-among-text")) if has_days else None
    found = found or as_text(*([Remark("digits-lost", SHORTENED)] if any("E+" in one for one in parts) else []))
    return replace(found, remarks=(*found.remarks, *days.serial_days(written, name, has_days=has_days)))


def _guess_boolean(written: Written, missing: tuple[str, ...]) -> Guess:
    """Return the guess of a column of words. Single letters stay: N and S are also north and south."""
    said: dict[str, list[str]] = {}
    for shape in written.shapes:
        if len(shape) <= _LONGEST_WORD and " " not in shape.strip():
            said.setdefault(fold_text(shape), []).append(shape)
    for yes, no in YES_NO:
        if len(yes) == 1 or yes not in said or no not in said:
            continue
        count = written.count([*said[yes], *said[no]])
        if count == written.count() and not any(map(words.is_answer, missing)):
            yeses, noes = (tuple(sorted({one.strip() for one in said[word]})) for word in (yes, no))
            return Guess(Reading(Kind.BOOLEAN, yes=yeses, no=noes))
        if LEAST * written.count() <= count < written.count():
            return as_text(Remark("other-answers"))
    return as_text()
