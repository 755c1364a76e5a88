"""Reads the query of an address into a wish. What cannot be read is left out, and told with what to do about it."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import Any

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.catalogue.explorer import vocab
from tequio.catalogue.explorer.fields import Field, find_total_mark, is_instant, read_period, read_truth
from tequio.catalogue.explorer.vocab import BY_COUNT, BY_MEASURE, DISTINCT, MEASURES, PARTS, TESTS, Holds, Test
from tequio.catalogue.explorer.wish import Condition, Grouping, Measuring, Wish
from tequio.kit.text import visible
from tequio.tables.query.question import MOST_ROWS, MOST_WORDS

LONGEST = 1_000  # characters of a value
MOST_VALUES = 200
# These say where a reader came from, or are read before any view.
IGNORED = re.compile(r"utm_\w*|fbclid|gclid|igshid|formato|_")
_LISTED = 12  # columns that a message names


class _Wrong(Exception):
    """A word of an address that cannot be followed; its message says what to write."""

    def __init__(self, says: str, **values: Any) -> None:
        super().__init__(says % {name: Truncator(visible(str(one))).chars(200) for name, one in values.items()})


class WishReader:
    """One address, read. `problems` are sentences; `editing` is the column whose filter is asked for, or is wrong."""

    def __init__(self, fields: Sequence[Field], words: Iterable[tuple[str, list[str]]]) -> None:
        self.fields = fields
        self.problems: list[str] = []
        self.editing: Field | None = None
        self._by_key = {one.name: one for one in fields} | {one.key: one for one in fields}
        self._conditions: dict[tuple[Field, Test], tuple[str, ...]] = {}
        self._read: dict[str, Any] = {}
        given = {name: kept for name, values in words if (kept := [one for one in values if one.strip()])}
        for name, values in sorted(given.items(), key=lambda one: one[0] == vocab.ORDER):  # it names what others ask
            try:
                self._read_word(name, values)
            except _Wrong as wrong:
                self.problems += [str(wrong)] if len(self.problems) < _LISTED else []
        conditions = tuple(Condition(*which, values) for which, values in self._conditions.items())
        self.wish = Wish(conditions=conditions, mark=find_total_mark(fields), **self._read)
        if self.wish.is_grouped:
            self.wish = replace(self.wish, after="", before="")

    def _read_word(self, name: str, values: list[str]) -> None:
        if name != vocab.COLUMNS and (len(values) > MOST_VALUES or max(map(len, values)) > LONGEST):
            raise _Wrong(_("“%(word)s” is too long. Write less, or choose fewer values."), word=name)
        if name in (vocab.GROUP, vocab.COLUMNS):
            (self._read_groups if name == vocab.GROUP else self._read_columns)(values)
        elif name in vocab.WORDS:
            readers: dict[str, Callable[[str], Any]] = {
                vocab.SEARCH: self._read_search,
                vocab.ORDER: self._read_order,
                vocab.MEASURE: self._read_measure,
                vocab.SIZE: self._read_size,
                vocab.AFTER: lambda mark: self._read.update(after=mark, before=""),
                vocab.BEFORE: lambda mark: self._read.update(after="", before=mark),
                vocab.EDIT: lambda key: setattr(self, "editing", self._find_field(key)),
            }
            readers[name](_take_only(name, values))
        elif name in self._by_key or not IGNORED.fullmatch(name):
            self._read_condition(name, values)

    def _find_field(self, key: str) -> Field:
        if key not in self._by_key:
            known = ", ".join(one.key for one in self.fields[:_LISTED]) + "…" * (len(self.fields) > _LISTED)
            raise _Wrong(_("This table has no column “%(word)s”. Use one of these: %(known)s."), word=key, known=known)
        return self._by_key[key]

    def _split_key(self, key: str) -> tuple[Field, str]:
        """Return the column that a word names, and what follows its last point."""
        column, point, rest = key.rpartition(".")
        is_whole = not point or (key in self._by_key and column not in self._by_key)
        return (self._find_field(key), "") if is_whole else (self._find_field(column), rest)

    def _read_condition(self, name: str, values: list[str]) -> None:
        field, word = self._split_key(name)
        _require_word(field, word := word or Test.IS, TESTS[field.holds])
        test = Test(word)
        if len(self._conditions) >= vocab.MOST_CONDITIONS:
            raise _Wrong(_("You can use up to %(most)s filters. Remove one."), most=vocab.MOST_CONDITIONS)
        if field.holds == Holds.DATE and test == Test.IS and not (field.has_time and all(map(is_instant, values))):
            test = Test.IN
        for text in values if test == Test.IS else [_take_only(name, values)]:
            try:
                self._keep_value(field, test, text)
            except ValueError:
                self.editing = field
                raise _Wrong(_explain_value(field, test), word=text, column=field) from None

    def _keep_value(self, field: Field, test: Test, text: str) -> None:
        if test == Test.IS:
            self._conditions[field, test] = (
                *dict.fromkeys([*self._conditions.get((field, test), ()), field.read(text)]),
            )
        elif test == Test.LACKS:
            self._conditions[field, test] = (read_truth(text),)
        elif field.holds != Holds.DATE:
            self._conditions[field, test] = (field.read(text.strip()),)
        else:
            start, end = read_period(text), read_period(text, is_end=True)
            if test == Test.IN and start != end:  # a quarter, a semester
                self._conditions |= {(field, Test.FROM): (start,), (field, Test.TO): (end,)}
            else:
                self._conditions[field, test] = (end if test == Test.TO else start,)

    def _read_search(self, text: str) -> None:
        words = tuple(dict.fromkeys(text.split()))
        if len(words) > MOST_WORDS:
            raise _Wrong(_("Search for %(most)s words at most."), most=MOST_WORDS)
        self._read["words"] = words

    def _read_groups(self, keys: list[str]) -> None:
        groups = tuple(dict.fromkeys(Grouping(*self._split_key(key)) for key in keys))
        if len(groups) > vocab.MOST_GROUPED:
            raise _Wrong(_("Group by %(most)s columns at most."), most=vocab.MOST_GROUPED)
        for one in groups:
            if one.part and one.field.holds != Holds.DATE:
                raise _Wrong(_("“%(column)s” holds no dates. Group by the whole column."), column=one.field)
            _require_word(one.field, one.part or vocab.YEAR, PARTS)
        self._read["groups"] = groups

    def _read_measure(self, key: str) -> None:
        field, word = self._split_key(key)
        _require_word(field, word, MEASURES if field.holds == Holds.NUMBER else [DISTINCT])
        self._read["measure"] = Measuring(field, word)

    def _read_columns(self, values: list[str]) -> None:
        keys = (key for value in values for key in ([value] if value in self._by_key else value.split(",")))
        self._read["columns"] = tuple(dict.fromkeys(map(self._find_field, filter(None, keys))))

    def _read_size(self, text: str) -> None:
        if not re.fullmatch(r"[0-9]{1,4}", text) or not 1 <= int(text) <= MOST_ROWS:
            raise _Wrong(_("Ask for 1 to %(most)s rows at a time, or download them all."), most=f"{MOST_ROWS:,}")
        self._read["size"] = int(text)

    def _read_order(self, text: str) -> None:
        key, groups, measure = text.removeprefix("-"), self._read.get("groups", ()), self._read.get("measure")
        if groups or measure:
            known = [*(one.key for one in groups), BY_COUNT, *[BY_MEASURE] * bool(measure)]
            if key not in known:
                raise _Wrong(_("These groups can be sorted by: %(known)s."), known=", ".join(known))
            self._read["order"] = text
        else:
            field = self._find_field(key)
            self._read |= {"order": text.removesuffix(key) + field.key, "sorted_by": field}


def _take_only(name: str, values: list[str]) -> str:
    if len(set(values)) > 1:
        raise _Wrong(_("“%(word)s” takes one value only. Keep one of them."), word=name)
    return values[0]


def _require_word(field: Field, word: str, known: Iterable[str]) -> None:
    if word not in known:
        says = _("That cannot be asked of “%(column)s”. Write one of these: %(known)s.")
        raise _Wrong(says, column=field, known=", ".join(f"{field.key}.{one}" for one in known))


def _explain_value(field: Field, test: Test) -> str:
    if test == Test.LACKS or field.holds == Holds.TRUTH:
        return _("For “%(column)s” write “si” or “no”, and not “%(word)s”.")
    if field.holds == Holds.DATE:
        return _(
            "“%(word)s” is not a valid date for “%(column)s”. Write a day, a month or a year: 31/05/2023, 05/2023, "
            "2023."
        )
    return _("“%(word)s” is not a valid number for “%(column)s”. Write it in figures, such as 1,250.50.")
