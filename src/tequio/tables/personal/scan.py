"""Look for personal data in every column of a table, inside longer texts too.

One pass over the table sifts out the cells that may hold any of the shapes. Of those the candidates are taken out, each
different text once, and judged: by check digit, by the words beside them, by the name of the column. So the counts are
exact, unless a column has more different candidates than MOST_CANDIDATES.
"""

from __future__ import annotations

import heapq
import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

import duckdb

from tequio.tables import engine
from tequio.tables.mexico.shape import words
from tequio.tables.personal import combination, foreign, kinds
from tequio.tables.personal.believing import CONTACTS, believe
from tequio.tables.personal.coarsening import try_coarsenings
from tequio.tables.personal.kinds import KINDS
from tequio.tables.personal.rows import Number, below_header, source_with_places
from tequio.tables.personal.setting import Noun, is_called_after, read_noun, read_setting
from tequio.tables.personal.sifting import MOST_ROWS, Candidates, Few, Sought, find_candidates, select_few, select_rows
from tequio.tables.personal.suspicion import COMBINATION, Confidence, Suspicion, Verdict
from tequio.tables.personal.tally import Tally, judge_candidates
from tequio.tables.personal.traits import Cells, Trait, list_row_keys
from tequio.tables.reading.cells import strip_parent

MOST_CANDIDATES = 200_000  # different texts of one kind in one column
_STRAY = 0.1  # of a column: fewer people do not make it a list of them
_STRETCHES, _STRETCH, _CELLS, _LETTERS = 20, 20, 20_000, 40  # what is read to tell the traits of columns


def scan(
    connection: duckdb.DuckDBPyConnection,
    table: str = "data",
    *,
    columns: Sequence[str] | None = None,
    sample: int | None = None,
    most: int = MOST_CANDIDATES,
    number: Number = below_header,
    few: Mapping[str, Few] | None = None,
    values: Collection[str] = (),
    is_wary: bool = False,
) -> list[Suspicion]:
    """Return what is suspected, column by column in the table's order.

    `sample` looks at about so many rows, evenly spread, and counts only those. `number` turns the place of a row in the
    table (from 0) into the number that people know it by; without it, 1 is the first row below the header.

    What is known already saves time: `few` are the different cells of the columns that have few, and `values` the
    columns that hold nothing but days, or numbers of at most twelve characters.

    Names and contact data are weighed by what the table is about. Who `is_wary` gets them all, to weigh them itself.
    """
    looking = _Look(connection, table, columns, most, number)
    looking.is_wary = is_wary
    if sample is not None:
        looking.thin(sample)
    return looking.suspect_all(few if few and sample is None else {}, values)


def begin_scan(
    connection: duckdb.DuckDBPyConnection, texts: Sequence[str], few: Mapping[str, Few], number: Number
) -> Callable[[Collection[str]], list[Suspicion]]:
    """Sift the columns of `data` that are known to be text; return what ends the `scan` once `values` are known."""
    looking = _Look(connection, "data", None, MOST_CANDIDATES, number)
    looking.sift_texts(texts, few)
    return partial(looking.suspect_all, few)


class _Look:
    is_wary = False

    def __init__(
        self, connection: duckdb.DuckDBPyConnection, table: str, only: Sequence[str] | None, most: int, number: Number
    ) -> None:
        self.connection, self.most, self.number = connection, most, number
        described = connection.execute(f"SELECT * FROM {engine.quote_name(table)} LIMIT 0").description or []
        self.source, self.place = source_with_places(table, (str(row[0]) for row in described))
        self.types = {str(row[0]): str(row[1]) for row in described if only is None or row[0] in only}
        self.columns = list(self.types)
        self.plains = {str(row[0]): words(strip_parent(str(row[0]))) for row in described}
        self.setting = read_setting({*self.plains.values(), *map(words, self.plains)})
        self.sifted: dict[str, list[Candidates]] = {}  # by the SQL of their cells

    def thin(self, sample: int) -> None:
        """Look at every n-th row only."""
        rows = self._read_counts("count(*)")[0]
        if rows > sample:
            step = -(-rows // max(1, sample))
            self.source = f"(SELECT *, {self.place} FROM {self.source} WHERE {self.place} % {step} = 0)"

    def sift_texts(self, texts: Sequence[str], few: Mapping[str, Few]) -> None:
        """Find beforehand the candidates that `suspect_columns` will ask of some columns."""
        columns = [self._make_column(name, has_words=True) for name in texts]
        self._sift(columns, [self._select_first(one, few) for one in columns])

    def suspect_all(self, few: Mapping[str, Few], values: Collection[str]) -> list[Suspicion]:
        """Return what is suspected in the columns and in the rows, in the table's order."""
        suspicions = self.weigh_rows(self.suspect_columns(few, values))
        suspicions += self.suspect_homes(suspicions)
        order = {column: place for place, column in enumerate(self.columns)}
        return sorted(suspicions, key=lambda one: order[one.column])

    def suspect_columns(self, few: Mapping[str, Few], values: Collection[str]) -> list[Suspicion]:
        """Return what is suspected in each column, and a note where its name announces what is not in it.

        A column of few different cells is tried by these; only if they hold something are its rows looked for.
        """
        every = [self._make_column(name, has_words=name not in values) for name in self.columns]
        sought = [one for one in every if one.is_named or one.name not in values]
        tried = [one for one in sought if one.name in few and not one.is_named]
        holding = {one.column for one in self._judge(tried, [select_few(one, few[one.name]) for one in tried])}
        sought = [one for one in sought if one.is_named or one.name not in few or one.name in holding]
        found = self._judge(sought, [select_rows(one, self.source, self.place, few.get(one.name)) for one in sought])
        told = {(one.column, one.kind.removesuffix("-company")) for one in found}
        found += [
            Suspicion(kind.code, column.name, 0, 0, Confidence.POSSIBLE)
            for column in every
            for kind in KINDS
            if kind.announces and column.places[kind.code].named and (column.name, kind.code) not in told
        ]
        names = list(dict.fromkeys(one.column for one in found))
        counts = self._read_counts(*(f"count(nullif({self._text_sql(one)}, ''))" for one in names))
        filled = dict(zip(names, counts, strict=True))
        return [replace(one, filled=filled[one.column]) for one in found]

    def _select_first(self, column: Sought, few: Mapping[str, Few]) -> str:
        if column.name in few and not column.is_named:
            return select_few(column, few[column.name])
        return select_rows(column, self.source, self.place, few.get(column.name))

    def _sift(self, columns: Sequence[Sought], selects: Sequence[str]) -> None:
        """Find the candidates among the cells that were not sifted yet."""
        asked = {one.name: select for one, select in zip(columns, selects, strict=True) if select not in self.sifted}
        self.sifted |= {select: [] for select in asked.values()}
        new = [one for one in columns if one.name in asked]
        for one, some in find_candidates(self.connection, new, list(asked.values()), self.most, self._is_believed):
            self.sifted[asked[one.name]].append(some)

    def _judge(self, columns: Sequence[Sought], selects: Sequence[str]) -> list[Suspicion]:
        self._sift(columns, selects)
        found = [(one, some) for one, select in zip(columns, selects, strict=True) for some in self.sifted[select]]
        found.sort(key=lambda one: (KINDS.index(one[1].kind), not one[0].places[one[1].kind.code].named))
        return [one for column, tally in self._tally(found) for one in self._suspicions(column, tally)]

    def _tally(self, found: Sequence[tuple[Sought, Candidates]]) -> list[tuple[str, Tally]]:
        if self.is_wary:
            return [(column.name, judge_candidates(some, column.places[some.kind.code])) for column, some in found]
        return believe(found, self.plains, self.setting)

    def _is_believed(self, column: Sought, found: Candidates) -> bool:
        return any(tally.is_believed for _column, tally in self._tally([(column, found)]))

    def _suspicions(self, column: str, tally: Tally) -> list[Suspicion]:
        """Return what a tally speaks for; how many cells are filled is not known yet."""
        code, verdicts = tally.kind.code, tally.sort_verdicts()
        believed = [one for some in verdicts for one in some]
        found = []
        if (cells := tally.count(believed)) or tally.unchecked:
            labels = (label for label, some in zip(Confidence, verdicts, strict=True) if tally.count(some))
            best, rows = next(labels, Confidence.POSSIBLE), self._row_numbers(tally, believed)
            found.append(Suspicion(code, column, cells, 0, best, tally.count(verdicts[0]), tally.unchecked, rows=rows))
        if official := tally.cells[Verdict.OFFICIAL]:
            rows = self._row_numbers(tally, (Verdict.OFFICIAL,))
            found.append(Suspicion(code, column, official, 0, Confidence.LIKELY, official=True, rows=rows))
        return found

    def _row_numbers(self, tally: Tally, verdicts: Sequence[Verdict]) -> tuple[int, ...]:
        places = (place for verdict in verdicts for place in tally.places.get(verdict, ()))
        return tuple(map(self.number, heapq.nsmallest(MOST_ROWS, places)))

    def weigh_rows(self, suspicions: list[Suspicion]) -> list[Suspicion]:
        """Add the columns that single people out together; but where rows are counts, not even a birth is anybody's."""
        plains = {column: self.plains[column] for column in self.columns}
        births = [
            one for one in suspicions if one.kind == kinds.BIRTH.code and kinds.BIRTH.place(plains[one.column]).named
        ]
        cells = self._read_cells() if len(self.columns) > 1 else {}
        traits = combination.choose_traits(plains, [one.column for one in births], cells)
        if not traits and not births:
            return suspicions
        texts = {column: self._text_sql(column) for column in self.columns}
        if combination.is_counted(plains, texts, self._read_row, has_births=bool(births)):
            is_listed = any(one.needs_decision and one not in births for one in suspicions)
            return [one for one in suspicions if is_listed or one not in births]
        if not traits or (not births and combination.is_summed(plains, traits, cells, texts, self._read_row)):
            return suspicions
        told = {*traits, *(one.column for one in suspicions if one.needs_decision)}
        keys = list_row_keys(plains, {column: some for column, some in cells.items() if column not in told})
        return suspicions + self._suspect_together(traits, cells, tuple(keys))

    def _suspect_together(self, traits: Mapping[str, Trait], cells: Cells, keys: tuple[str, ...]) -> list[Suspicion]:
        known = {column: trait for column, trait in traits.items() if trait is not Trait.SENSITIVE}
        texts, is_birth = [self._text_sql(one) for one in known], Trait.BIRTH in known.values()
        has_age = combination.has_exact_age(known.values())
        is_any_row = is_birth or not has_age or all(map(str.isdecimal, cells[next(iter(known))]))
        asked = combination.select_alone(texts, self.source, self.place, is_birth=is_any_row, most_rows=MOST_ROWS)
        ((rows, alone, firsts),) = self.connection.execute(asked).fetchall()
        if combination.is_few(set(known.values()), rows or 0, alone):
            return []
        if not is_birth and rows == alone:
            varieties = self._read_counts(*(f"count(DISTINCT {one})" for one in texts))
            if combination.is_grid(rows, alone, varieties):
                return []
        together = tuple(one for one in self.columns if one in traits)
        how = Confidence.LIKELY if len(known) < len(traits) else Confidence.POSSIBLE
        ways = () if self.is_wary else try_coarsenings(self.connection, self.source, known, keys)
        found = Suspicion(COMBINATION, "", alone, rows, how, rows=tuple(map(self.number, firsts)), together=together)
        return [replace(found, column=one, trait=traits[one], coarsenings=ways, keys=keys) for one in together]

    def _read_cells(self) -> Cells:
        """Return the beginnings of some cells of each column, from stretches that lie evenly in the table."""
        ((last,),) = self.connection.execute(f"SELECT max({self.place}) FROM {self.source}").fetchall()
        rows, stretch = (last or 0) + 1, max(4, min(_STRETCH, _CELLS // (_STRETCHES * len(self.columns))))
        apart = max(stretch, -(-rows // _STRETCHES))
        texts = ", ".join(f"trim(left({self._text_sql(one)}, {_LETTERS}))" for one in self.columns)
        where = f"{self.place} % {apart} < {stretch}"
        read = self.connection.execute(f"SELECT {texts} FROM {self.source} WHERE {where}").fetchall()
        return {column: [row[at] for row in read if row[at]] for at, column in enumerate(self.columns)}

    def suspect_homes(self, suspicions: Sequence[Suspicion]) -> list[Suspicion]:
        """Suspect the place of a home where the same table has somebody: exact coordinates, a street and a number."""
        if not any(one.needs_decision and (self.is_wary or self._is_resident(one)) for one in suspicions):
            return []
        plain = {column: self.plains[column] for column in self.columns}
        found = []
        for wanted, other, shape, kind in (
            (kinds.LATITUDE, kinds.LONGITUDE, kinds.HOUSEHOLD, "coordinates"),
            (kinds.LONGITUDE, kinds.LATITUDE, kinds.HOUSEHOLD, "coordinates"),
            (kinds.HOUSE, kinds.STREET, kinds.HOUSE_NUMBER, "address"),
        ):
            if any(other.search(one) for one in plain.values()):
                asked = [column for column in self.columns if wanted.search(plain[column])]
                found += [one for column in asked for one in self._suspect_column(column, shape, kind)]
        return found

    def _is_resident(self, one: Suspicion) -> bool:
        """Tell whether the rows are the places of such people: not of a stray one, nor of whoever runs a school."""
        if one.kind not in (kinds.NAME.code, *(kind.code for kind in CONTACTS)) or self.setting.persons:
            return True
        is_staff = one.kind != kinds.NAME.code or read_noun(self.plains[one.column]) is Noun.HOLDER
        return one.share >= _STRAY and not (is_staff and self.setting.places)

    def _suspect_column(self, name: str, shape: str, kind: str) -> list[Suspicion]:
        text = self._text_sql(name)
        holds = f"regexp_matches({text}, {engine.quote_text(shape)})"
        held = f"CASE WHEN {holds} THEN {self.place} END"
        filled, cells, places = self._read_row(f"count(nullif({text}, '')), count({held}), min({held}, {MOST_ROWS})")
        if not cells:
            return []
        return [Suspicion(kind, name, cells, filled, Confidence.POSSIBLE, rows=tuple(map(self.number, places)))]

    def _make_column(self, name: str, *, has_words: bool) -> Sought:
        plain = self.plains[name]
        sought = [kind for kind in KINDS if has_words or kind not in (kinds.NAME, kinds.ADDRESS)]
        if not self.is_wary and is_called_after(plain):
            sought = [kind for kind in sought if kind is not kinds.NAME]
        places = {kind.code: kind.place(plain) for kind in KINDS}
        if self.setting.persons and re.fullmatch(foreign.VAGUE_HEADER, plain):
            places[kinds.DOCUMENT.code] = replace(places[kinds.DOCUMENT.code], named=True)
        return Sought(name, self._text_sql(name), places, sought)

    def _text_sql(self, column: str) -> str:
        quoted = engine.quote_name(column)
        return quoted if self.types[column] == "VARCHAR" else f"CAST({quoted} AS VARCHAR)"

    def _read_counts(self, *expressions: str) -> list[int]:
        """Return several counts, from one pass over the table."""
        if not expressions:
            return []
        return [int(one) for one in self._read_row(", ".join(expressions))]

    def _read_row(self, aggregates: str) -> Sequence[Any]:
        return self.connection.execute(f"SELECT {aggregates} FROM {self.source}").fetchone() or ()
