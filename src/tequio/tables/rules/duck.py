"""The rules in DuckDB's SQL. In each CASE the commonest way of writing comes first: the others cost their own rows."""

from __future__ import annotations

import json
from collections.abc import Mapping

from tequio.tables import engine
from tequio.tables.kinds.reading import Kind, Order, Reading
from tequio.tables.kinds.values import PIVOT, Value
from tequio.tables.kinds.words import MONTHS
from tequio.tables.rules import shapes
from tequio.tables.rules.language import Language


class DuckDB(Language):
    """DuckDB 2."""

    def name(self, column: str) -> str:
        """Quote the name of a column."""
        return engine.quote_name(column)

    def literal(self, value: str) -> str:
        """Quote a text."""
        return engine.quote_text(value)

    def matches(self, column: str, pattern: str) -> str:
        """Tell whether a whole cell is of a pattern."""
        return f"regexp_full_match({self.cell(column)}, {self.literal(pattern)})"

    def is_blank(self, column: str) -> str:
        """Tell whether a cell is empty or has only spaces."""
        cell = self.name(column)
        # Whatever begins with a letter or a digit lies outside these ranges: only the others are trimmed. A CASE, since
        # DuckDB changes the order of what AND joins.
        spaced = f"{cell} < '!' OR ({cell} >= '\u00a0' AND {cell} < '¡')"
        return f"CASE WHEN {cell} IS NULL THEN true WHEN {spaced} THEN trim({cell}, {_SPACES}) = '' ELSE false END"

    def look_up(self, column: str, values: Mapping[str, Value]) -> str:
        """Say days in two lists of one text each: a CASE of hundreds takes longer to plan than to run."""
        if self.readings[column].kind is not Kind.DATE:
            return super().look_up(column, values)
        cells, days = (self.literal(json.dumps(list(map(str, some)))) for some in (values, values.values()))
        return f"({days}::JSON::DATE[])[list_position({cells}::JSON::VARCHAR[], {self.name(column)})]"

    def number(self, column: str, reading: Reading) -> str:
        """Return a cell as a double, NULL if it is none."""
        cell = self.cell(column)
        plain = (
            f"WHEN regexp_full_match({cell}, {self.literal(_signed_shape(reading))}) THEN {self._double(cell, reading)}"
        )
        if not reading.has_signs:
            return f"CASE {plain} ELSE {self._bare_number(f'trim({cell}, {_SPACES})', reading)} END"
        bare = f"regexp_replace(lower({cell}), {self.literal(shapes.SIGNS)}, '', 'g')"
        inside = f"{bare}[2:-2]"
        return (
            f"CASE {plain} WHEN regexp_full_match({bare}, {self.literal(shapes.BRACKETED)}) "
            f"THEN -{self._bare_number(inside, reading)} ELSE {self._bare_number(bare, reading)} END"
        )

    def _bare_number(self, said: str, reading: Reading) -> str:
        shape = self.literal(shapes.number(reading))
        return f"CASE WHEN regexp_full_match({said}, {shape}) THEN {self._double(said, reading)} END"

    def _double(self, said: str, reading: Reading) -> str:
        if reading.has_signs:
            said = f"replace({said}, '$', '')"
        if reading.group:
            said = f"replace({said}, {self.literal(reading.group)}, '')"
        if reading.decimal != ".":
            said = f"replace({said}, {self.literal(reading.decimal)}, '.')"
        return f"TRY_CAST({said} AS DOUBLE)"

    def moment(self, column: str, reading: Reading) -> str:
        """Return a cell as a date, or a timestamp without zone, NULL if it is none."""
        cell = self.cell(column)
        if reading.kind is Kind.DATETIME:
            return self._with_clock(cell, reading)
        order = "%d/%m/%Y" if reading.order is Order.DAY_FIRST else "%m/%d/%Y"
        iso = (
            f"WHEN {cell}[5] = '-' AND {cell}[8] = '-' AND length({cell}) = 10 AND {cell} >= '0001' "
            f"THEN TRY_CAST({cell} AS DATE)"
        )
        if reading.is_iso:
            return f"CASE {iso} END"
        return (
            f"CASE {iso} "
            f"WHEN {cell}[3] = '/' AND {cell}[6] = '/' AND length({cell}) = 10 AND NOT suffix({cell}, '0000') "
            f"THEN CAST(TRY_STRPTIME({cell}, '{order}') AS DATE) "
            f"ELSE TRY_CAST({self._iso(cell, reading)} AS DATE) END"
        )

    def _with_clock(self, cell: str, reading: Reading) -> str:
        plain = f"TRY_CAST({cell} AS TIMESTAMP)"  # which leaves an offset out
        if reading.zone == "UTC":
            return f"CASE WHEN regexp_full_match({cell}, '{shapes.MOMENT}{shapes.UTC}') THEN {plain} END"
        zoned = (
            f"WHEN regexp_full_match({cell}, '{shapes.MOMENT}{shapes.OFFSET}') "
            f"THEN {plain} - to_minutes({self.minutes_east(cell)}) "
        )
        if reading.zone == "offset":
            return f"CASE {zoned}END"
        clock, day = self._split_at(cell, shapes.CLOCK, reading)
        hour = f"coalesce(nullif({clock}[2:], ''), '00:00')"
        half, its_day = self._split_at(cell, shapes.HALF_DAY, reading)
        bare = f"upper(regexp_replace({half}, '[ .]', '', 'g'))"
        formats = "['%Y-%m-%d %I:%M:%S%p', '%Y-%m-%d %I:%M%p']"
        return (
            f"CASE WHEN regexp_full_match({cell}, '{shapes.MOMENT}') THEN {plain} "
            f"{'' if reading.zone else zoned}"
            f"WHEN lower(right(rtrim({cell}, '.'), 1)) = 'm' THEN TRY_STRPTIME({its_day} || ' ' || {bare}, {formats}) "
            f"ELSE TRY_CAST({day} || ' ' || {hour} AS TIMESTAMP) END"
        )

    def _split_at(self, cell: str, clock: str, reading: Reading) -> tuple[str, str]:
        """Return the clock at the end of a cell, and the day before it as year-month-day."""
        shape = self.literal(clock + "$")
        return f"regexp_extract({cell}, {shape})", self._iso(f"regexp_replace({cell}, {shape}, '')", reading)

    def _iso(self, said: str, reading: Reading) -> str:
        """Return a day as year-month-day; NULL if it is written in a way of its own."""
        if reading.is_iso:
            return f"CASE WHEN regexp_full_match({said}, '{shapes.YEAR_FIRST}') THEN translate({said}, '/.', '--') END"
        first, second = ("2", "1") if reading.order is Order.DAY_FIRST else ("1", "2")
        last = r"^([0-9]{1,2})[-/.]([0-9]{1,2})[-/.]([0-9]{2,4})$"
        whens = [*([self._in_words(said)] if reading.has_months else [])]
        whens += [
            f"WHEN regexp_full_match({said}, '{shapes.YEAR_FIRST}') THEN regexp_replace({said}, '[/.]', '-', 'g')",
            f"WHEN regexp_full_match({said}, '{shapes.YEAR_LAST}') "
            rf"THEN regexp_replace({said}, '{last}', '\3-\{first}-\{second}')",
        ]
        if reading.has_short_years:
            whens += [
                f"WHEN regexp_full_match({said}, '{shapes.SHORT_YEAR_LAST}') "
                rf"THEN {_century(said)} || regexp_replace({said}, '{last}', '\3-\{first}-\{second}')"
            ]
        return f"CASE {' '.join(whens)} END"

    def _in_words(self, said: str) -> str:
        # A place in a list, not a CASE: that would take the word out of the cell again for each month.
        names = ", ".join(map(self.literal, MONTHS))
        month = f"[{', '.join(map(str, MONTHS.values()))}][list_position([{names}], lower(split_part({said}, ' ', 3)))]"
        return (
            f"WHEN contains({said}, ' de ') THEN CASE WHEN regexp_full_match({said}, '{shapes.IN_WORDS}') "
            f"THEN concat(right({said}, 4), '-', {month}, '-', split_part({said}, ' ', 1)) END"
        )


def _century(said: str) -> str:
    """Return what stands before the year of two digits with which a day ends."""
    return f"CASE WHEN right({said}, 2) >= '{PIVOT}' THEN '19' ELSE '20' END"


def _signed_shape(reading: Reading) -> str:
    """Return the plainest way in which this column writes a number."""
    shape = shapes.number(reading)
    return f"[-]?[$]?{shape.removeprefix('[-+]?')}" if reading.has_signs else shape


_SPACES = "' \t\n\r\u00a0'"
