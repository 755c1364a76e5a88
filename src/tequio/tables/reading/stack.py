"""One table out of the sheets over which it goes on, with a column that names each row's sheet.

Each sheet is judged by itself, as if it were the file: its titles, totals and footers are no data. Columns are matched
by their names; a sheet without a header has those of the first.
"""

from __future__ import annotations

import marshal
import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from tequio.kit.text import fold
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.finding import Example, Finding, note, warning
from tequio.tables.kinds.words import MONTHS
from tequio.tables.loading import Loaded, load_table
from tequio.tables.reading.grid import Tab
from tequio.tables.reading.origins import Origins, merge_findings, name_sheet
from tequio.tables.reading.package import too_big, too_wide
from tequio.tables.reading.sheet import Row, Sheet
from tequio.tables.reading.tabbing import list_names
from tequio.tables.reading.workbook import Book

_COLUMNS = ("Hoja", "Hoja del archivo")  # the second, where the table has the first
_PERIOD = re.compile(
    rf"(?<![a-z])(?:{'|'.join(MONTHS)})(?![a-z])|(?:19|20)\d\d|.*(?:quincena|qna|trim|mestre|semana).*"
)
_COMPARED = 200_000  # rows that are remembered, to tell those that come again


@dataclass
class _Part:
    """A sheet whose rows wait in a file. `places` are those of its columns in the whole table, `sums` are by place."""

    tab: Tab
    file: Path
    rows: int
    places: list[int]
    sums: dict[int, float]
    aside: list[Row]
    findings: list[Finding]

    def read_rows(self, most: int) -> Iterator[tuple[int, bool, list[str | None]]]:
        """Yield its first rows: the number of each, whether it is a total, and its cells."""
        with self.file.open("rb") as kept:
            for _row in range(most):
                yield marshal.load(kept)  # noqa: S302 (we wrote it)


def stack_sheets(book: Book, tabs: Sequence[Tab], scratch: Path) -> Sheet:
    """Read the sheets of one table, in their order. Raises Unreadable."""
    names: dict[str, tuple[int, str]] = {}
    parts: list[_Part] = []
    first: Sheet | None = None
    for tab in tabs:
        is_headless = first is not None and not book.survey.share_header(tabs[0], tab)
        if sheet := book.read_tab(tab, below=first if is_headless else None):
            first = first or sheet
            with load_table(sheet, scratch=scratch, limits=book.limits) as table:
                parts.append(_keep_part(table, tab, names, scratch / f"sheet-{tab.number}"))
        if len(names) >= book.limits.most_columns:
            raise too_wide(book.limits.most_columns)
        if sum(one.rows for one in parts) * len(names) > book.limits.most_cells:
            raise too_big()
    header = [_COLUMNS[fold(_COLUMNS[0]) in names], *(name for _place, name in names.values())]
    says = _("%(n)s sheets were joined in one table: %(names)s. The column “%(added)s” names the sheet of each row.")
    findings = [
        note("sheets-joined", says, count=len(tabs), names=list_names(tabs), added=header[0]),
        *book.survey.findings(tabs[0], joined=tabs),
        *_find_summaries(parts),
        *_find_copies(parts),
        *merge_findings([one for part in parts for one in part.findings]),
    ]
    origins = Origins()
    return Sheet("", header, _read_parts(parts, len(header), origins), findings, origins=origins)


def _keep_part(table: Loaded, tab: Tab, names: dict[str, tuple[int, str]], file: Path) -> _Part:
    called: dict[str, str] = {}
    for name in table.columns:
        key = fold(name)
        while key in called:  # “Año” and “Ano” are two columns of one sheet
            key += "'"
        called[key] = names.setdefault(key, (len(names) + 1, name))[1]
    places, renamed = [names[key][0] for key in called], dict(zip(table.columns, called.values(), strict=True))
    sums = ", ".join(f"sum(try_cast({engine.quote_name(one)} AS DOUBLE))" for one in table.columns)
    [added] = table.connection.execute(f"SELECT {sums} FROM data").fetchall()
    aside = table.connection.execute("SELECT number, cells FROM aside ORDER BY number").fetchall()
    found = table.connection.execute("SELECT rowid, * FROM data ORDER BY rowid")
    totals = set(table.totals)
    with file.open("wb") as kept:
        while rows := found.fetchmany(5_000):
            for rowid, *cells in rows:
                marshal.dump((table.number(rowid), rowid in totals, cells), kept)
    findings = [replace(one, column=renamed.get(" ".join(one.column.split()), one.column)) for one in table.findings]
    by_place = {place: total for place, total in zip(places, added, strict=True) if total}
    return _Part(tab, file, table.rows, places, by_place, aside, name_sheet(findings, tab.name))


def _read_parts(parts: Sequence[_Part], width: int, origins: Origins) -> Iterator[Row]:
    for part in parts:
        for number, is_total, cells in part.read_rows(part.rows):
            row: list[str | None] = [part.tab.name, *[None] * (width - 1)]
            for place, cell in zip(part.places, cells, strict=True):
                row[place] = cell
            number = origins.add_row(part.tab.name, number)
            origins.totals += [number] * is_total
            yield number, row
        part.file.unlink()
    for part in parts:
        origins.add_aside(part.tab.name, part.aside)


def _find_copies(parts: Sequence[_Part]) -> list[Finding]:
    """Warn of the sheets that repeat many rows of earlier ones. Those of another period may, as a payroll does."""
    known, copies, count = set[int](), list[Example](), 0
    for part in parts:
        period, own = tuple(_PERIOD.findall(fold(part.tab.name))), dict[int, int]()
        rows = min(part.rows, _COMPARED)
        for number, _is_total, cells in part.read_rows(rows):
            filled = frozenset(one for one in zip(part.places, cells, strict=True) if one[1])
            own.setdefault(hash((period, filled)), number)
        again = [number for key, number in own.items() if key in known]
        if len(again) > max(1, rows / 10) and len(own) > 0.8 * rows:  # else rows are alike within one sheet too
            count += len(again)
            copies += (Example(number, sheet=part.tab.name) for number in again[:3])
        known.update(own if len(known) < _COMPARED else ())
    says = _(
        "%(n)s rows say the same as rows of an earlier sheet. If the sheets are copies of one list, read only one: "
        "whoever adds up a column counts those rows more than once."
    )
    return [warning("sheets-repeat-rows", says, count=count, at=copies)] if count else []


def _find_summaries(parts: Sequence[_Part]) -> list[Finding]:
    """Warn of a sheet whose figures are those of all the others together."""
    whole = {place: sum(one.sums.get(place, 0) for one in parts) for place in parts[0].sums} if len(parts) > 2 else {}
    says = _(
        "The sheet “%(sheet)s” adds up to as much as all the others. If it is their total, delete it from the file: "
        "whoever adds up a column counts everything twice."
    )
    return [
        warning("sheet-of-totals", says, sheet=one.tab.name)
        for one in parts
        if any(math.isclose(2 * one.sums.get(at, 0), total) and _has_own_sums(parts, at) for at, total in whole.items())
    ]


def _has_own_sums(parts: Sequence[_Part], place: int) -> bool:
    """Say whether a column's sums tell more than how many rows each sheet has, as those of a year do not."""
    return len({round(one.sums.get(place, 0) / one.rows, 6) for one in parts if one.rows}) > 1
