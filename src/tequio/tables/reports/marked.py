"""A workbook with the rows that need mending, each faulty cell marked and saying why."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from openpyxl import Workbook
from openpyxl.cell import WriteOnlyCell
from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE
from openpyxl.comments import Comment
from openpyxl.styles import Font, PatternFill
from openpyxl.utils import get_column_letter

from tequio.kit.tongue import ENGLISH, Tongue
from tequio.kit.tongue import gettext_noop as _
from tequio.tables import engine
from tequio.tables.assessment import Assessment
from tequio.tables.finding import Example
from tequio.tables.loading import Loaded
from tequio.tables.rules.local import Local
from tequio.tables.rules.rule import Drift, Listed, Unique
from tequio.tables.rules.saying import finding_of

MOST_ROWS = 5_000
_MOST_CELL = 32_000  # letters that a cell of a workbook holds
_RED = PatternFill("solid", fgColor="F8D7DA")
_BOLD = Font(bold=True)
_FINDINGS, _ROWS, _ROW = _("What to look at"), _("Rows to mend"), _("Row")
_HEADS = (_("Severity"), _("Column"), _("How many"), _("What"), _("Rows"))
_HIDDEN = _("(personal data: not shown)")


def write(path: Path, table: Loaded, found: Assessment, *, tongue: Tongue = ENGLISH) -> None:
    """Write the report: all findings, and the first rows to mend as they stand in the file."""
    book = Workbook(write_only=True)
    listed = book.create_sheet(tongue.gettext(_FINDINGS))
    listed.append([_styled_cell(listed, tongue.gettext(one), font=_BOLD) for one in _HEADS])
    for finding in found.findings:
        rows = ", ".join(one.place for one in finding.examples)
        words = [tongue.gettext(str(finding.severity)), finding.column, finding.count, finding.say(tongue), rows]
        listed.append([_styled_cell(listed, word) for word in words])
    _write_rows(book.create_sheet(tongue.gettext(_ROWS)), table, found, tongue)
    book.save(path)


def write_mending(lines: Sequence[Mapping[str, Any]], faults: Mapping[str, Any], tongue: Tongue = ENGLISH) -> bytes:
    """Return a workbook: the findings, whose `text` is one sentence each, and the rows with their faulty cells"""
    say, book = tongue.gettext, Workbook(write_only=True)
    listed = _begin_sheet(book, say(_FINDINGS), [say(one) for one in _HEADS], (14, 24, 10, 110, 40))
    for one in lines:
        rows = ", ".join(Example(**at).place for at in one["examples"] if at["row"])
        words = [say(one["severity"]), one["column"], one["count"], one["text"], rows]
        listed.append([_styled_cell(listed, word) for word in words])
    columns, hidden = faults.get("columns", []), set(faults.get("hidden", ()))
    sheet = _begin_sheet(book, say(_ROWS), [say(_ROW), *columns], (8, *[20] * len(columns)))
    for number, cells, marks in faults.get("rows", ()):
        shown = [say(_HIDDEN) if name in hidden else cell for name, cell in zip(columns, cells, strict=True)]
        line = []
        for place, value in enumerate([number, *shown], start=-1):
            why = "\n".join(lines[one]["text"] for one in marks.get(str(place), ()))
            line.append(_styled_cell(sheet, value, fill=_RED if why else None, why=why))
        sheet.append(line)
    if faults.get("is_cut"):
        sheet.append(
            [say(_("There are more rows to mend. Mend these and upload the file again to see the next ones."))]
        )
    book.save(written := io.BytesIO())
    return written.getvalue()


def _begin_sheet(book: Workbook, title: str, heads: Sequence[str], widths: Sequence[int]) -> Any:
    sheet = book.create_sheet(title)
    sheet.freeze_panes = "A2"
    for place, width in enumerate(widths, start=1):
        sheet.column_dimensions[get_column_letter(place)].width = width
    sheet.append([_styled_cell(sheet, one, font=_BOLD) for one in heads])
    return sheet


def _write_rows(sheet: Any, table: Loaded, found: Assessment, tongue: Tongue) -> None:
    faults = _find_faults(table, found, tongue)
    sheet.append([_styled_cell(sheet, one, font=_BOLD) for one in (tongue.gettext(_ROW), *table.columns)])
    hidden = {one.column for one in found.suspicions if one.needs_decision}
    ids = ", ".join(map(str, sorted(faults)[:MOST_ROWS]))
    cells = ", ".join(map(engine.quote_name, table.columns))
    wanted = f"SELECT rowid, {cells} FROM data WHERE rowid IN ({ids}) ORDER BY rowid"
    for rowid, *row in table.connection.execute(wanted).fetchall() if ids else ():
        line = [_styled_cell(sheet, table.name_row(rowid))]
        for column, text in zip(table.columns, row, strict=True):
            why = faults[rowid].get(column)
            shown = tongue.gettext(_HIDDEN) if column in hidden and text else text
            line.append(_styled_cell(sheet, shown, fill=_RED if why else None, why="\n".join(why or ())))
        sheet.append(line)


def _find_faults(table: Loaded, found: Assessment, tongue: Tongue) -> Mapping[int, Mapping[str, list[str]]]:
    """Return for each row to mend what is wrong in which column."""
    readings = {one.name: one.reading for one in found.columns}
    language = Local(table.connection).language(readings, found.odd)
    faults: dict[int, dict[str, list[str]]] = {}
    for result in found.results:
        finding = finding_of(result)
        if finding is None or isinstance(result.rule.test, Unique | Listed | Drift):
            continue
        where = language.breaks(result.rule.test)
        for (rowid,) in table.connection.execute(f"SELECT rowid FROM data WHERE {where} LIMIT {MOST_ROWS}").fetchall():
            for column in result.rule.columns:
                faults.setdefault(rowid, {}).setdefault(column, []).append(finding.say(tongue))
    return faults


def _styled_cell(
    sheet: Any, value: Any, *, font: Font | None = None, fill: PatternFill | None = None, why: str = ""
) -> Any:
    if isinstance(value, str):
        value = ILLEGAL_CHARACTERS_RE.sub("\ufffd", value)[:_MOST_CELL]
    cell = WriteOnlyCell(sheet, value=value)
    if isinstance(value, str):
        cell.data_type = "s"  # never a formula, whatever it begins with
    if font:
        cell.font = font
    if fill:
        cell.fill = fill
    if why:
        cell.comment = Comment(ILLEGAL_CHARACTERS_RE.sub("\ufffd", why), "Tequio", height=120, width=320)
    return cell
