"""How an engine says in SQL what a rule asks: the words that differ between engines, and the sentences that do not."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping
from copy import copy
from datetime import date, datetime
from typing import Self

from tequio.tables.kinds import signs, unseen
from tequio.tables.kinds.reading import TEXT, Kind, Reading
from tequio.tables.kinds.values import Value
from tequio.tables.patterns import compile_lazily
from tequio.tables.rules.rule import (
    Compared,
    Implies,
    Length,
    Matches,
    OneOf,
    Range,
    Readable,
    Required,
    RowTest,
    Sums,
)

_PLAIN = compile_lazily(r"-?[0-9]{1,15}(\.[0-9]{1,15})?")  # a number as JSON writes it

Odd = Mapping[str, Mapping[str, Value]]


def tidy_sql(cell: str, literal: Callable[[str], str]) -> str:
    """Return in the SQL of every engine what `unseen.tidy_cell` does."""
    plain = f"{literal(unseen.SPACES + unseen.WITHOUT_WIDTH)}, {literal(' ' * len(unseen.SPACES))}"
    seen = f"trim(translate({cell}, {plain}))"
    is_marked = f"regexp_extract({seen}, {literal(f'^{unseen.MARKED}')}, 0) = {seen}"
    return f"CASE WHEN {is_marked} THEN substring({seen}, 2) ELSE {seen} END"


class Language(ABC):
    """Writes predicates over columns of text. `odd` has the value of cells that only Python reads, by column.

    `known` is where the value of a column already stands beside its cell.
    """

    def __init__(self, readings: Mapping[str, Reading], odd: Odd | None = None) -> None:
        self.readings = readings
        self.odd = odd or {}
        self.known: Mapping[str, str] = {}

    def knowing(self, known: Mapping[str, str]) -> Self:
        """Return the same language, which finds some values where they stand."""
        made = copy(self)
        made.known = known
        return made

    # The words.

    @abstractmethod
    def name(self, column: str) -> str:
        """Quote the name of a column."""

    @abstractmethod
    def literal(self, value: str) -> str:
        """Quote a text."""

    @abstractmethod
    def matches(self, column: str, pattern: str) -> str:
        """Tell whether a whole cell is of a pattern."""

    @abstractmethod
    def is_blank(self, column: str) -> str:
        """Tell whether a cell is empty or has only spaces."""

    @abstractmethod
    def number(self, column: str, reading: Reading) -> str:
        """Return a cell as a double, NULL if it is none."""

    @abstractmethod
    def moment(self, column: str, reading: Reading) -> str:
        """Return a cell as a date, or a timestamp without zone, NULL if it is none."""

    # The sentences.

    def cell(self, column: str) -> str:
        """Return a cell as it is read: as it is written, unless its column is tidied."""
        name = self.name(column)
        return tidy_sql(name, self.literal) if self.readings.get(column, TEXT).is_tidied else name

    def breaks(self, test: RowTest) -> str:
        """Return what is true of the rows that break a test, and never NULL."""
        match test:
            case Required(column=column):
                return self.is_missing(column)
            case Readable(column=column):
                return self._if_any(column, f"{self.value(column)} IS NULL")
            case Matches(column=column, pattern=pattern):
                return self._if_any(column, f"NOT {self.matches(column, pattern)}")
            case OneOf(column=column, values=values):
                return self._if_any(column, self._none_of(column, values))
            case Length(column=column):
                return self._length_test(column, test)
            case Range(column=column):
                return self._range_test(column, test)
            case Compared(column=column, sign=sign, other=other):
                return f"coalesce(NOT ({self.value(column)} {sign} {self.value(other)}), false)"
            case Sums(column=column, parts=parts, tolerance=tolerance):
                total = " + ".join(f"coalesce({self.value(part)}, 0)" for part in parts)
                return f"coalesce(abs({self.value(column)} - ({total})) > {tolerance!r}, false)"
            case Implies(column=column, values=values, other=other):
                given = (
                    f"{self.name(column)} IN ({self._list_sql(values)})" if values else f"NOT {self.is_missing(column)}"
                )
                return f"(coalesce({given}, false) AND {self.is_missing(other)})"

    def is_missing(self, column: str) -> str:
        """Tell whether a cell has no value: it is blank, or one of the words for it."""
        reading = self.readings.get(column, TEXT)
        words = [*reading.missing, *(word for word, value in self.odd.get(column, {}).items() if value is None)]
        said = f" OR coalesce({self.name(column)} IN ({self._list_sql(words)}), false)" if words else ""
        return f"({self.is_blank(column)}{said})"

    def value(self, column: str) -> str:
        """Return a cell as a value of its kind, NULL if it has none or cannot be read."""
        if column in self.known:
            return self.known[column]
        reading = self.readings.get(column, TEXT)
        match reading.kind:
            case Kind.STRING:
                return f"CASE WHEN NOT {self.is_missing(column)} THEN {self.cell(column)} END"
            case Kind.BOOLEAN:
                cell, yes, no = self.cell(column), self._list_sql(reading.yes), self._list_sql(reading.no)
                said = f"CASE WHEN {cell} IN ({yes}) THEN true WHEN {cell} IN ({no}) THEN false END"
            case Kind.INTEGER | Kind.NUMBER:
                said = self._guessed_number(column, reading) if reading.pattern else self.number(column, reading)
            case Kind.DATE | Kind.DATETIME:
                said = self.moment(column, reading)
        if reading.missing and not reading.pattern:  # in rules, a number may stand for “no value”: -1, 9999
            said = f"CASE WHEN NOT {self.is_missing(column)} THEN {said} END"
        read = [(word, value) for word, value in self.odd.get(column, {}).items() if value is not None]
        return f"coalesce({said}, {self.look_up(column, dict(read))})" if read else said

    def look_up(self, column: str, values: Mapping[str, Value]) -> str:
        """Return the value of a cell that is one of some texts, NULL of any other."""
        whens = " ".join(f"WHEN {self.literal(word)} THEN {self._value_sql(value)}" for word, value in values.items())
        return f"CASE {self.name(column)} {whens} END"

    def minutes_east(self, cell: str) -> str:
        """Return the offset at the end of a moment, in minutes; 0 if it ends otherwise."""
        sign, hours, minutes = (
            f"regexp_extract({cell}, '([-+])([0-9]{{2}}):?([0-9]{{0,2}})$', {n})" for n in (1, 2, 3)
        )
        hours, minutes = (f"coalesce(try_cast(concat({sign}, '0', {one}) AS INTEGER), 0)" for one in (hours, minutes))
        return f"(60 * {hours} + {minutes})"

    def _guessed_number(self, column: str, reading: Reading) -> str:
        """Return a cell as a double if it is written as the guess has seen it, NULL if not."""
        changes = [(sign, "-" if sign in f"({signs.MINUS}" else "") for sign in reading.signs if sign != "-"]
        changes += [(reading.group, "")] if reading.group else []
        changes += [(reading.decimal, ".")] if reading.decimal != "." else []
        said = self.cell(column)
        for old, new in changes:
            said = f"replace({said}, {self.literal(old)}, {self.literal(new)})"
        if "-" in reading.signs:
            moved = f"concat(right({said}, 1), left({said}, length({said}) - 1))"
            said = f"CASE WHEN right({said}, 1) IN ('-', '+') THEN {moved} ELSE {said} END"
        return f"CASE WHEN {self.matches(column, reading.pattern)} THEN try_cast({said} AS DOUBLE) END"

    def _if_any(self, column: str, broken: str) -> str:
        return f"(NOT {self.is_missing(column)} AND {broken})"

    def _none_of(self, column: str, values: tuple[str, ...]) -> str:
        """Tell whether a cell is none of some texts; a number is the same however it is written (2.0 is 2)."""
        other = f"{self.cell(column)} NOT IN ({self._list_sql(values)})"
        numbers = [repr(float(one)) for one in values if _PLAIN.fullmatch(one)]
        if not numbers or self.readings.get(column, TEXT).kind not in (Kind.INTEGER, Kind.NUMBER):
            return other
        return f"({other} AND coalesce({self.value(column)} NOT IN ({', '.join(numbers)}), true))"

    def _range_test(self, column: str, test: Range) -> str:
        value, kind = self.value(column), self.readings.get(column, TEXT).kind
        tests = []
        for sign, bound in (("<", test.least), (">", test.most)):
            if bound is not None:
                tests.append(f"{value} {sign}{'=' if test.is_open else ''} {self._bound_sql(kind, bound)}")
        return f"coalesce({' OR '.join(tests)}, false)"

    def _length_test(self, column: str, test: Length) -> str:
        size = f"length({self.name(column)})"
        tests = [f"{size} < {test.least}"] if test.least is not None else []
        tests += [f"{size} > {test.most}"] if test.most is not None else []
        return self._if_any(column, f"({' OR '.join(tests)})")

    def _bound_sql(self, kind: Kind, bound: float | str) -> str:
        match kind:
            case Kind.DATE | Kind.DATETIME:
                said = datetime.fromisoformat(str(bound))
                return self._value_sql(said.date() if kind is Kind.DATE else said)
            case Kind.INTEGER | Kind.NUMBER:
                return repr(float(bound))
            case _:
                return self.literal(str(bound))

    def _value_sql(self, value: Value) -> str:
        if isinstance(value, bool):
            return "true" if value else "false"
        if isinstance(value, datetime):
            return f"TIMESTAMP {self.literal(value.isoformat(' '))}"
        if isinstance(value, date):
            return f"DATE {self.literal(value.isoformat())}"
        return self.literal(value) if isinstance(value, str) else f"CAST({value} AS DOUBLE)"

    def _list_sql(self, values: Iterable[str]) -> str:
        return ", ".join(map(self.literal, values)) or "NULL"
