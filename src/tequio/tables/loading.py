"""From a file to a table of text: every row of the file is in the table, or set aside and listed.

    data     the rows, all text, in the order of the file; no cell is changed
    aside    rows that are no data (totals, footers, comments…) or have more cells than the header, with their numbers

A plain delimited file is read by DuckDB, and believed only if its rows, those set aside and the blank ones are as many
as an independent count says; everything else is read row by row.
"""

from __future__ import annotations

import bisect
import csv
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from math import ceil
from pathlib import Path
from typing import TYPE_CHECKING

import duckdb

from tequio.kit.tongue import ngettext
from tequio.tables import engine
from tequio.tables.aside import Held, blank_findings, long_findings, short_findings
from tequio.tables.finding import Finding, note
from tequio.tables.headings import name_columns as name_columns
from tequio.tables.holding import fill_table, hold_table
from tequio.tables.limits import DEFAULT, Limits
from tequio.tables.reading import body
from tequio.tables.reading.delimited import Delimited
from tequio.tables.reading.dialect import rows_of
from tequio.tables.reading.runs import Runs
from tequio.tables.reading.sheet import Margins, Row, Sheet, Written
from tequio.tables.totals.choice import CODES, DOUBTED, Totals
from tequio.tables.widths import Fit

if TYPE_CHECKING:
    from tequio.tables.reading.origins import Origins

_MOST_ASIDE = 10_000  # beyond them the fast reader's list is not worth placing row by row
_SPACES = "CASE WHEN {0} >= '!' AND {0} < '\u00a0' THEN false ELSE {0} IS NULL OR trim({0}) = '' END"  # trim is slow
_LINE = 2_000_000  # bytes of a line that DuckDB reads by itself
_PIECE = 16_000_000  # bytes of a buffer, at most
_PIECE_ROWS = 50_000  # a thread reads a quarter of them, and copies these again if they fill no group


@dataclass
class Loaded:
    """A table of text. `gaps` are the numbers of the rows below the header that are not in it."""

    connection: duckdb.DuckDBPyConnection
    columns: list[str]
    rows: int
    first: int
    gaps: list[int]
    findings: list[Finding] = field(default_factory=list)
    totals: Sequence[int] = ()  # the rowids of the rows that are totals of others, and stay
    origins: Origins | None = None  # of a table that is made of several sheets
    about: Mapping[str, str] | None = None  # of a transparency format: what its head says,
    texts: Collection[str] = ()  # and the columns that it declares as text
    pending: Callable[[Mapping[str, str] | None], None] | None = None  # the search for totals, where it was put off

    def find_totals(self, few: Mapping[str, str] | None = None) -> None:
        """Search for totals now, if that was put off. `few` names the tables of some columns' different cells."""
        if search := self.pending:
            self.pending = None
            search(few)

    def number(self, rowid: int) -> int:
        """Return which row of the file a row of the table is."""
        number = self.first + rowid
        while (passed := bisect.bisect_right(self.gaps, number)) != number - self.first - rowid:
            number = self.first + rowid + passed
        return number

    def name_row(self, rowid: int) -> int | str:
        """Return what people are told of a row: its number, with its sheet where the table is made of several."""
        return self.origins.name_row(self.number(rowid)) if self.origins else self.number(rowid)

    def locate(self, findings: Iterable[Finding]) -> list[Finding]:
        """Return findings as people are told them: with sheet and row, where the table is made of several."""
        return self.origins.locate_findings(findings, self.columns) if self.origins else list(findings)

    def read_rows(self, columns: Sequence[str]) -> Iterator[tuple[str | None, ...]]:
        """Yield some columns of every row, in the order of the file."""
        cells = ", ".join(map(engine.quote_name, columns))
        found = self.connection.execute(f"SELECT {cells} FROM data ORDER BY rowid")
        while rows := found.fetchmany(5_000):
            yield from rows


@dataclass
class _Read:
    """A table as it was read, with the rows that did not fit: blank and short ones by their numbers."""

    made: Loaded
    blank: list[int]
    long: list[Row]
    short: dict[int, int] = field(default_factory=dict)  # with how many cells each has


@contextmanager
def load_table(
    source: Delimited | Sheet,
    *,
    scratch: Path,
    limits: Limits = DEFAULT,
    keeps_inner: bool = False,
    totals: Totals = Totals.MARKED,
    defers_totals: bool = False,
    early: engine.Early | None = None,
) -> Iterator[Loaded]:
    """Hold a file as a table for as long as the block lasts: in memory, and in a scratch folder where it is larger.

    With `keeps_inner` only totals and footers at the end are taken out: a second table, headings and comments stay,
    for whoever must search all that a file says. With `defers_totals`, those that stay wait for `find_totals`.
    """
    rows = source.rows if isinstance(source, Sheet) else None
    size = (
        source.text.stat().st_size if isinstance(source, Delimited) else rows.size if isinstance(rows, Written) else 0
    )
    width = len(source.header)
    with hold_table(size=size, width=width, scratch=scratch / "spill", limits=limits, early=early) as connection:
        if isinstance(source, Sheet):
            read = _load_rows(connection, source.rows, None, name_columns(source.header)[0], scratch)
            if margins := source.margins:
                _take_spaces(read)
        else:
            read, source = _load_delimited(connection, source, scratch)
            margins = Margins()
        made = read.made
        if isinstance(source, Sheet) and source.origins:
            made.origins, made.totals = source.origins, [number - 1 for number in source.origins.totals]
        if isinstance(source, Sheet) and source.declared:
            made.about, made.texts = source.declared.about, {made.columns[at] for at in source.declared.texts}
        apart = margins or made.origins
        _set_aside(connection, [*read.long, *(apart.aside if apart else ())])
        last = made.rows + len(read.blank)
        held = Held(connection, made.columns, made.first, made.gaps, made.number, read.long, last)
        told = _take_out(read, held, source.header, margins, keeps_inner=keeps_inner) if margins else []
        if margins:
            told += _drop_unused(made, source.header)
        # The reader of a sheet kept its headings or totals, and said so.
        twice = {CODES[Totals.MARKED], DOUBTED} | {one.code for one in told if one.code == "section-row"}
        made.findings += [
            *blank_findings(read.blank),
            *short_findings([number for number, cells in read.short.items() if cells < len(made.columns)]),
            *long_findings(read.long, len(source.header)),
            *told,
        ]
        if made.rows > 2 and not keeps_inner:
            made.pending = partial(_take_totals, made, held, totals, len(made.findings))
        made.findings += (one for one in source.findings if one.code not in twice or "stated" in one.values)
        made.findings += name_columns(source.header[: len(made.columns)])[1]
        if totals is Totals.ASIDE or not defers_totals:
            made.find_totals()
        yield made


def _load_delimited(connection: duckdb.DuckDBPyConnection, source: Delimited, scratch: Path) -> tuple[_Read, Delimited]:
    """Try the fast reader while the bytes are still being counted; where it is not to be believed, read with care."""
    columns = name_columns(source.header)[0]
    fast = _Fast(source, connection, columns)
    if source.seems_plain and fast.read() and source.is_plain and (read := fast.verify()) is not None:
        return read, source
    connection.execute(
        "DROP TABLE IF EXISTS data; DROP TABLE IF EXISTS reject_errors; DROP TABLE IF EXISTS reject_scans"
    )
    if (settled := source.settle_encoding(scratch=scratch)) is not source:
        return _load_delimited(connection, settled, scratch)
    read = _load_rows(connection, source.rows(), source.first_data, columns, scratch)
    _take_spaces(read)
    return read, source


def _take_out(read: _Read, held: Held, header: Sequence[str], margins: Margins, *, keeps_inner: bool) -> list[Finding]:
    """Set aside what is no data; of those rows it is no longer said that they are short or long."""
    found = (
        body.judge_end(held, len(header), read.blank)
        if keeps_inner
        else body.judge(held, header, read.blank, set(margins.headings))
    )
    findings = held.list_findings(found)
    if where := held.where_aside(found):
        read.made.rows -= held.move_aside(where)
    if findings:
        read.long = found.without(read.long)
        read.short = {at: cells for at, cells in read.short.items() if at < found.second and at not in found.numbers}
    return findings


def _take_totals(made: Loaded, held: Held, choice: Totals, place: int, few: Mapping[str, str] | None) -> None:
    is_stacked = any(one.code == "sheets-joined" for one in made.findings)  # each was compared with its own total
    ids, made.findings[place:place] = held.find_totals(choice, made.totals, None if is_stacked else made.findings, few)
    if ids and choice is Totals.ASIDE:
        made.rows -= held.move_aside(f"rowid IN (SELECT {engine.list_numbers(ids)})")
    made.totals = () if choice else ids


def _drop_unused(made: Loaded, header: Sequence[str]) -> list[Finding]:
    """Leave out the last columns if they have neither a name nor a cell: lines often end with a separator."""
    while made.rows and len(made.columns) > 1 and not header[len(made.columns) - 1].strip():
        last = engine.quote_name(made.columns[-1])
        if made.connection.execute(f"SELECT 1 FROM data WHERE {last} IS NOT NULL LIMIT 1").fetchall():
            break
        made.columns.pop()
        made.connection.execute(f"ALTER TABLE data DROP COLUMN {last}")
    says = ngettext(
        "1 column at the end has neither a name nor a value. It was left out.",
        "%(n)s columns at the end have neither a name nor a value. They were left out.",
    )
    count = len(header) - len(made.columns)
    return [note("blank-columns", says, count=count)] if count else []


class _Fast:
    """DuckDB reads a plain file; its result is compared with what was counted."""

    def __init__(self, source: Delimited, connection: duckdb.DuckDBPyConnection, columns: list[str]) -> None:
        self.source, self.connection, self.columns = source, connection, columns

    def read(self) -> bool:
        """Fill the table; tell whether it could."""
        try:
            fill_table(self.connection, f"CREATE TABLE data AS SELECT * FROM {self._scan()}")
        except duckdb.Error:
            return False
        return True

    def verify(self) -> _Read | None:
        """Return the table, or None where the reader and the count do not agree."""
        first, counted = self.source.first_data, self.source.scanned.count
        kept, aside = _count_rows(self.connection), self._refused_rows()
        blank = [number for number in counted.blank if number >= first]
        if aside is None or kept + len(aside) + len(blank) != counted.records - first + 1:
            return None
        if aside and self.source.foreign:  # it looked at the letters of what it kept only
            return None
        gaps = sorted([*blank, *(number for number, _cells in aside)])
        made = Loaded(self.connection, self.columns, kept, first, gaps)
        return _Read(made, sorted([*blank, *_take_blank(made, _SPACES)]), aside)

    def _scan(self) -> str:
        skip = self.source.first_data - 1
        return _read_csv(
            self.source.text, self.columns, delimiter=self.source.dialect.delimiter, skip=skip, ends=self.source.ends
        )

    def _refused_rows(self) -> list[Row] | None:
        """Return the rows that it refused, with their numbers; None if some were refused for what care can mend."""
        rows = self.connection.execute(
            "SELECT line_byte_position - 1, any_value(csv_line), list(DISTINCT error_type::VARCHAR) "
            "FROM reject_errors GROUP BY 1 ORDER BY 1"
        ).fetchall()
        if len(rows) > _MOST_ASIDE or any(kinds != ["TOO MANY COLUMNS"] for _byte, _line, kinds in rows):
            return None
        # Where blank lines stand before a row, it begins the row with them.
        lines = [(byte, line, line.lstrip("\r\n")) for byte, line, _kinds in rows]
        numbers = self._record_numbers([byte + len(line) - len(bare) for byte, line, bare in lines])
        dialect = self.source.dialect
        parsed = (next(iter(rows_of(bare, dialect)), []) for _byte, _line, bare in lines)
        return [(number, list(cells)) for number, cells in zip(numbers, parsed, strict=True)]

    def _record_numbers(self, places: list[int]) -> Iterator[int]:
        """Yield the number of the record that begins at each byte."""
        counter = self.source.scanned
        held, data = (0, 0), b""
        with self.source.text.open("rb") as file:
            for place in places:
                if (block := counter.block_of(place)) != held:
                    held = block
                    file.seek(block[0])
                    data = file.read(block[1] - block[0])
                yield counter.record_at(data, held[0], place)


def _load_rows(
    connection: duckdb.DuckDBPyConnection, rows: Iterable[Row], first: int | None, columns: list[str], scratch: Path
) -> _Read:
    """Write the rows that fit as a plain file, and let DuckDB read that. Without `first`, the first row says it."""
    if isinstance(rows, Written):
        names = ", ".join(map(engine.quote_name, columns))
        connection.execute(f"CREATE TABLE data AS FROM read_parquet({engine.quote_text(str(rows.path))}) AS t({names})")
        made = Loaded(connection, columns, rows.count, 1, [])
        return _Read(made, _take_blank(made, "{0} IS NULL"), [])
    clean = scratch / "clean.csv"
    fit = Fit(len(columns), first)
    with clean.open("w", encoding="utf-8", newline="") as file:
        # With both in its line break, the writer quotes cells that hold either.
        single = fit.write_runs(rows, file) if isinstance(rows, Runs) else rows
        csv.writer(file, lineterminator="\r\n").writerows(fit.fit_rows(single))
    for is_parallel in (True, False):  # a thread may take a line break inside a cell for the start of its first row
        scan = _read_csv(clean, columns, ends="\r\n", longest=fit.longest, is_parallel=is_parallel)
        connection.execute(f"CREATE OR REPLACE TABLE data AS SELECT * FROM {scan}")
        if (read := _count_rows(connection)) == fit.kept:
            break
    clean.unlink()
    if read != fit.kept:
        raise RuntimeError(f"{fit.kept} rows were written and {read} were read")
    return _Read(Loaded(connection, columns, fit.kept, fit.first or 1, fit.gaps), fit.blank, fit.aside, fit.short)


def _read_csv(
    path: Path,
    columns: Sequence[str],
    *,
    ends: str,
    delimiter: str = ",",
    skip: int = 0,
    longest: int = 0,
    is_parallel: bool = True,
) -> str:
    typed = ", ".join(f"{engine.quote_text(one)}: 'VARCHAR'" for one in columns)
    line = max(_LINE, 16 * ceil((longest + len(columns)) / 2))  # four bytes a letter, and each may be a quote
    with path.open("rb") as file:
        enough = _PIECE_ROWS * len(start := file.read(1 << 16)) // (start.count(ends[-1:].encode()) + 1)
    # Threads share a buffer by lines or by sixteenths. If a few bytes are left over, DuckDB loses a row there.
    piece = line * max(2, min(_PIECE, enough, path.stat().st_size // 4) // line)
    # Left to itself, it takes a line break inside the first cells for the one between the rows.
    new_line = ends.replace("\r", "\\r").replace("\n", "\\n")
    return (
        f"read_csv({engine.quote_text(str(path))}, auto_detect=false, header=false, skip={skip}, "
        f"delim={engine.quote_text(delimiter)}, quote='\"', escape='\"', new_line='{new_line}', columns={{{typed}}}, "
        f"encoding='utf-8', store_rejects=true, rejects_limit={_MOST_ASIDE + 1}, max_line_size={line}, "
        f"buffer_size={piece}, parallel={is_parallel})"
    )


def _count_rows(connection: duckdb.DuckDBPyConnection) -> int:
    found = connection.execute("SELECT count(*) FROM data").fetchone()
    return int(found[0]) if found else 0


def _set_aside(connection: duckdb.DuckDBPyConnection, rows: Sequence[Row]) -> None:
    connection.execute("CREATE TABLE aside (number BIGINT, cells VARCHAR[])")
    for start in range(0, len(rows), 1_000):
        connection.executemany("INSERT INTO aside VALUES (?, ?)", list(rows[start : start + 1_000]))


def _take_spaces(read: _Read) -> None:
    """Count the rows of nothing but spaces among the blank ones."""
    for number in _take_blank(read.made, _SPACES):
        read.blank.append(number)
        read.short.pop(number, None)
    read.blank.sort()


def _take_blank(made: Loaded, is_empty: str) -> list[int]:
    """Take the rows out of the table in which every cell is empty by some condition, and return their numbers."""
    empty = [is_empty.format(engine.quote_name(column)) for column in made.columns]
    if not made.connection.execute(f"SELECT 1 FROM data WHERE {' AND '.join(empty[:2])} LIMIT 1").fetchall():
        return []
    is_blank = " AND ".join(empty)
    ids = [row for (row,) in made.connection.execute(f"SELECT rowid FROM data WHERE {is_blank} ORDER BY 1").fetchall()]
    if ids:
        made.connection.execute(f"DELETE FROM data WHERE {is_blank}")
        made.rows -= len(ids)
    return [made.number(one) for one in ids]
