"""Read a matrix: find its sheet, complete its layout, and write its drafts with every doubt."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice

from tequio.kit.text import fold
from tequio.paper.text import Line, flat
from tequio.planreader.draft import DraftCommitment, Place
from tequio.planreader.headings import read_words
from tequio.planreader.matrix.drafts import Drafter
from tequio.planreader.matrix.groups import Grouper
from tequio.planreader.matrix.headings import DATES, SURE, M, Meaning, count_meanings
from tequio.planreader.matrix.layout import Layout, guess_meanings
from tequio.planreader.matrix.people import Mask
from tequio.planreader.matrix.sheets import MOST_COLUMNS, Cells, Sheet
from tequio.planreader.matrix.table import Table, find_header, read_table
from tequio.planreader.matrix.values import find_date_orders
from tequio.planreader.notes import Notes
from tequio.tables.reading.quantities import is_quantity

TEMPLATE = "matrix"
MOST_ROWS, MOST_COMMITMENTS = 3000, 600
_LOOKED_AT = 300  # rows of each sheet by which one is chosen
_WHOLE_FORM = 11  # fields of the official form: more than half


@dataclass
class Matrix:
    """A spreadsheet as it was understood. Only the drafts and the title may become public.

    A line is a row of the sheet; those of joined sheets count on, each from its entry in `offsets`.
    """

    sheets: Sequence[Sheet]
    layout: Layout
    table: Table
    alike: dict[int, Table]  # the other sheets with the same headings
    offsets: dict[int, int] = field(default_factory=dict)
    drafts: tuple[DraftCommitment, ...] = ()
    notes: Notes = field(default_factory=Notes)
    aside: dict[int, Cells] = field(default_factory=dict)  # totals, notes and signatures
    loose: dict[int, Cells] = field(default_factory=dict)  # rows of no commitment
    unclear_date: str = ""  # one that can be read with the day or with the month first

    @property
    def title(self) -> str:
        """The name of the plan, if a row above the table or a cover says one."""
        covers = (cells for sheet in self.sheets[: self.layout.sheet] for cells in islice(sheet.rows.values(), 15))
        cells = (said for row in (*self.table.above.values(), *covers) for said in row.values())
        lines = (line for said in cells for line in said.split("\n") if 10 < len(line) <= 200 and line[-1] != ":")
        return Mask(()).apply(next((one for one in lines if re.search(r"\b(?:plano?|programa)\b", flat(one))), ""))

    @property
    def lines(self) -> tuple[Line, ...]:
        """The rows that were read, as text."""
        return tuple(
            Line(number + offset, "\t".join(cells.values()))
            for at, offset in self.offsets.items()
            for number, cells in self.sheets[at].rows.items()
        )

    def locate(self, line: int) -> str:
        """Return the row of a line, with its sheet where several are read."""
        offset, at = max((offset, at) for at, offset in self.offsets.items() if offset < line)
        return f"{line - offset} ({self.sheets[at].name})" if len(self.offsets) > 1 else str(line)


def read_matrix(sheets: Sequence[Sheet], layout: Layout | None = None) -> Matrix:
    """Read some sheets, at least one, as a layout says; what it leaves open is guessed."""
    tops = [replace(sheet, rows=dict(islice(sheet.rows.items(), _LOOKED_AT))) for sheet in sheets]
    headers = [find_header(sheet) for sheet in tops]
    tables = [read_table(sheet, header) for sheet, header in zip(tops, headers, strict=True)]
    layout = layout or Layout(max(range(len(sheets)), key=lambda at: _rate(tables[at])) if sheets[1:] else 0)
    header = headers[layout.sheet] if layout.header is None else layout.header
    table = _read_bounded(sheets[layout.sheet], header)
    guessed = guess_meanings(table)[0]
    alike = {
        at: _read_bounded(sheets[at], headers[at])
        for at, other in enumerate(tables)
        if at != layout.sheet and other.rows and _fold_headings(other) == _fold_headings(table)
    }
    if layout.is_joined is None:
        layout = replace(layout, is_joined=_are_parts([table, *alike.values()], guessed))
    read = dict(sorted(({layout.sheet: table} | (alike if layout.is_joined else {})).items()))
    if len(read) > 1:  # a column may be empty in the first sheet
        table = replace(table, rows=dict(enumerate(cells for one in read.values() for cells in one.rows.values())))
        guessed = guess_meanings(table)[0]
    meanings = {at: (layout.meanings or guessed).get(at, M.OMITTED) for at in table.headings}
    matrix = Matrix(sheets, replace(layout, header=header, meanings=meanings), table, alike)
    _choose_date_order(matrix, meanings)
    _write_drafts(matrix, read, meanings)
    return matrix


def is_pasted_table(sheet: Sheet) -> bool:
    """Say whether plain text is nothing but a table with known headings, as when cells are copied from a sheet."""
    top = [list(cells.values())[:MOST_COLUMNS] for cells in islice(sheet.rows.values(), 6)]
    is_even = sum(len(cells) > 1 for cells in sheet.rows.values()) >= 0.6 * len(sheet.rows)
    return is_even and any(count_meanings(cells) >= min(3, max(2, len(cells))) for cells in top)


def is_form(matrix: Matrix) -> bool:
    """Say whether the sheets hold the official form: its fields as labels of rows, or most of them as columns."""
    columns = {_find_field(matrix.table.heading(at)) for at in matrix.table.headings} - {""}
    rows = (cells for sheet in matrix.sheets for cells in islice(sheet.rows.values(), _LOOKED_AT) if len(cells) <= 4)
    labels = {next(filter(None, map(_find_field, islice(cells.values(), 2))), "") for cells in rows} - {""}
    if len(columns) >= _WHOLE_FORM and len(matrix.drafts) >= 0.8 * len(matrix.table.rows):
        return True
    known = set((matrix.layout.meanings or {}).values()) - {M.SECTION, M.OMITTED, M.PRIVATE}
    if len({_find_field(one.title.text) for one in matrix.drafts if one.title} & {"title", "text", "period"}) > 1:
        return True
    if M.TITLE in known and sum(bool(one.milestones) for one in matrix.drafts) > 1:
        return False  # whatever a sheet of instructions lists
    if matrix.drafts and len(known) > 1 and (M.TITLE in known or len(matrix.drafts) > 1):
        return len(labels - columns) >= 5 and not labels.isdisjoint(("title", "text"))
    return len(labels) >= 2 + bool(matrix.drafts)


def _find_field(said: str) -> str:
    heading = read_words(said.partition("\n")[0])
    return heading.field if heading and heading.is_whole else ""


def _read_bounded(sheet: Sheet, header: int) -> Table:
    """Read no more than shows that a sheet is too long."""
    return read_table(replace(sheet, rows=dict(islice(sheet.rows.items(), MOST_ROWS + 1))), header)


def _fold_headings(table: Table) -> dict[int, str]:
    return {at: fold(table.heading(at)) for at, parts in table.headings.items() if parts}


def _list_titles(table: Table, meanings: Mapping[int, Meaning]) -> list[str]:
    grouper = Grouper(meanings)
    grouper.add(table)
    return [fold(group.title) for group in grouper.groups]


def _rate(table: Table) -> tuple[bool, bool, bool, int]:
    """Prefer commitments, then activities; of two such sheets the first, and of others the largest."""
    meanings, rank = guess_meanings(table)
    is_plan = bool(_list_titles(table, meanings))
    size = 0 if is_plan else sum(map(len, table.rows.values()))
    return is_plan, M.ACTIVITY in meanings.values(), rank >= SURE, size


def _are_parts(tables: Sequence[Table], meanings: Mapping[int, Meaning]) -> bool:
    """Tell a sheet for each axis from a sheet for each report, which names the same commitments again."""
    titles = [title for table in tables for title in set(_list_titles(table, meanings))] if tables[1:] else []
    return bool(titles) and len(titles) == len(set(titles))


def _header_place(matrix: Matrix) -> Place:
    return Place(matrix.layout.header or 1, matrix.layout.header or 1)


def _choose_date_order(matrix: Matrix, meanings: Mapping[int, Meaning]) -> None:
    """Take the order that the file proves; say so wherever it proves none, both, or another than the chosen one."""
    orders = find_date_orders(said for at in meanings if meanings[at] in DATES for said in matrix.table.values(at))
    matrix.unclear_date = orders.pop("either", "")
    if matrix.layout.is_month_first is None:
        matrix.layout = replace(matrix.layout, is_month_first=set(orders) == {"month"})
    first = "month" if matrix.layout.is_month_first else "day"
    if matrix.unclear_date and set(orders) != {first}:
        matrix.notes.doubt(f"matrix-{first}-first", _header_place(matrix), said=matrix.unclear_date)


def _write_drafts(matrix: Matrix, tables: Mapping[int, Table], meanings: Mapping[int, Meaning]) -> None:
    grouper, notes, top, offset = Grouper(meanings), matrix.notes, _header_place(matrix), 0
    is_large = sum(len(matrix.sheets[at].rows) for at in tables) > MOST_ROWS or len(meanings) > MOST_COLUMNS
    for at, table in tables.items():
        matrix.offsets[at] = offset
        if not (is_large and grouper.groups):
            grouper.add(table, offset)
        matrix.aside |= {number + offset: cells for number, cells in table.aside.items()}
        offset += max(matrix.sheets[at].rows)
    if not grouper.groups:
        notes.findings.clear()
        notes.doubt("matrix-only-activities" if M.ACTIVITY in meanings.values() else "matrix-no-plan", top)
        return
    if not is_large and len(grouper.groups) <= MOST_COMMITMENTS:
        above = " ".join(said for cells in matrix.table.above.values() for said in cells.values())
        years = set(re.findall(r"\b20\d\d\b", f"{above} {matrix.title}"))
        _drop_repeated_figures(matrix, grouper, meanings)
        drafter = Drafter(matrix.table, matrix.layout, grouper.groups, int(*years) if len(years) == 1 else None, notes)
        matrix.drafts = tuple(map(drafter.build, grouper.groups))
    if not matrix.drafts or sum(len(one.milestones) for one in matrix.drafts) > MOST_ROWS:
        matrix.drafts, notes.findings = (), []
        notes.doubt("matrix-too-large", top, rows=MOST_ROWS, columns=MOST_COLUMNS, commitments=MOST_COMMITMENTS)
        return
    matrix.loose = grouper.loose
    _doubt_rows(matrix, grouper)


def _drop_repeated_figures(matrix: Matrix, grouper: Grouper, meanings: Mapping[int, Meaning]) -> None:
    """Leave a merged quantity in its first row alone; one that covers just one whole commitment is said once anyway."""
    owners = {line: group.rows for group in grouper.groups for line in group.rows}
    for sheet, offset in matrix.offsets.items():
        for at, numbers in matrix.sheets[sheet].tall:
            lines = [line for one in numbers if (line := one + offset) in owners and at in owners[line][line]]
            if len(lines) < 2 or meanings.get(at) not in (M.SECTION, M.TEXT):
                continue
            rows = owners[lines[0]]
            said = rows[lines[0]][at]
            is_whole = lines == [line for line, cells in rows.items() if cells]
            if not is_whole and is_quantity(said, matrix.table.heading(at), is_first=at == min(meanings)):
                matrix.notes.doubt("figure-merged", Place(lines[0], lines[-1]), said=said[:200])
                for line in lines[1:]:
                    owners[line][line] = {column: text for column, text in owners[line][line].items() if column != at}


def _doubt_rows(matrix: Matrix, grouper: Grouper) -> None:
    notes, top = matrix.notes, _header_place(matrix)
    last = max((at for at, parts in matrix.table.headings.items() if parts), default=MOST_COLUMNS)
    rows = {line: cells for group in grouper.groups for line, cells in group.rows.items()}
    ragged = [line for line, cells in rows.items() if matrix.sheets[0].is_delimited and max(cells, default=0) > last]
    for code, lines in (
        ("matrix-row-aside", list(matrix.aside)),
        ("matrix-row-loose", list(matrix.loose)),
        ("matrix-row-inherited", grouper.inherited),
        ("row-ragged", ragged),
    ):
        for line in lines:
            notes.doubt(code, Place(line, line))
    if grouper.activity < 0 and len(rows) > len(grouper.groups):
        notes.doubt("matrix-no-activities", top)
    if others := [sheet.name for at, sheet in enumerate(matrix.sheets) if at not in matrix.offsets]:
        notes.doubt("matrix-other-sheets", top, said=", ".join(others))
