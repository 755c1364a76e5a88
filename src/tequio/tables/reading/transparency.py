"""A workbook of the national transparency formats (SIPOT) as one table: its main sheet, with its children beside it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice

from tequio.kit.text import fold
from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Finding, note, warning
from tequio.tables.reading import catalogues, sipot
from tequio.tables.reading.cells import kind_of, text_of
from tequio.tables.reading.children import Child, Join, read_id
from tequio.tables.reading.grid import Tab
from tequio.tables.reading.layout import SAMPLE
from tequio.tables.reading.likeness import is_filler
from tequio.tables.reading.seen import Seen
from tequio.tables.reading.sheet import Declared, Row, Sheet
from tequio.tables.reading.tabbing import list_names
from tequio.tables.reading.workbook import Book

PLATFORM_KEY = "Clave en la plataforma"
_SHEET_IN_NAME = re.compile(r"\s*\(?Tabla[_ ]?(\d{3,})\)?\s*$", re.IGNORECASE)


def read_format(book: Book, tab: Tab, sheet: Sheet, *, is_whole: bool) -> tuple[Sheet, list[Tab]]:
    """Return a sheet as its head says it is, and the sheets that were joined to it; any other sheet as it came."""
    pointers = _find_pointers(book, tab, sheet)
    head = _read_head(sheet, is_bare=bool(pointers))
    if head is None:
        return sheet, []
    sheet = _declare_sheet(book, tab, sheet, head)
    if head.is_child:
        return sheet, []
    if title := head.about.get("title"):
        says = _("This is the transparency format “%(title)s”. Its head is no data.")
        sheet.findings.insert(0, note("transparency-format", says, title=" ".join(title.split())[:250]))
    links = (pointers or _find_links(book, sheet, head)) if is_whole else {}
    children, joined, empty = [], [], []
    for at, other in links.items():
        found = book.read_tab(other) if other else None
        if other and found and (its := _read_head(found, is_bare=bool(pointers))) and its.is_child:
            label = _SHEET_IN_NAME.sub("", sheet.header[at])
            child = Child(_declare_sheet(book, other, found, its), its, at, label, book.limits)
            children.append(child)
            joined.append(other)
            empty += [] if child.rows else [other]
        elif found is None:
            sheet.findings.append(_tell_missing(sheet.header[at]))
    if not children:
        return sheet, []
    if pointers:
        sheet.rows = _point_rows(sheet.rows, children)
    says_empty = ngettext(
        "The sheet %(names)s has no rows, and adds no columns.",
        "%(n)s sheets have no rows, and add no columns: %(names)s.",
    )
    told = [note("child-empty", says_empty, count=len(empty), names=list_names(empty))] if empty else []
    return Join(sheet, head, children, book.limits).make_sheet(told), joined


def _read_head(sheet: Sheet, *, is_bare: bool) -> sipot.Head | None:
    at = sheet.margins
    return sipot.read_head(at.top, sheet.header, at.left, sheet.name, is_bare=is_bare) if at else None


def _find_pointers(book: Book, tab: Tab, sheet: Sheet) -> dict[int, Tab | None]:
    """Return the child sheet of each column whose cells name one, in an export without a head."""
    tabs = _list_children(book)
    if not tabs or not sheet.margins or len(sheet.margins.top) != 1 or sheet.header[:1] != [""]:
        return {}
    again = book.read_tab(tab)  # the workbook closes after the last row of `sheet`
    return {
        at: tabs.get(named[1])
        for _number, cells in islice(again.rows if again else (), SAMPLE)
        for at, cell in enumerate(cells)
        if at and (named := sipot.CHILD_SHEET.fullmatch(text_of(cell)))
    }


def _point_rows(rows: Iterable[Row], children: Sequence[Child]) -> Iterator[Row]:
    """Yield the rows with their own key in place of a child's name, as later formats have it."""
    for number, cells in rows:
        for child in children:
            if not (cell := text_of(cells[child.at])) or sipot.CHILD_SHEET.fullmatch(cell):
                cells[child.at] = cells[0] if read_id(cells[0]) in child.rows else None
        yield number, cells


def _list_children(book: Book) -> dict[str, Tab]:
    return {name[1]: one for one in book.tabs if (name := sipot.CHILD_SHEET.fullmatch(one.name))}


def _tell_missing(column: str) -> Finding:
    says = _("Column “%(column)s” points to a sheet that is not in the file. If you deleted it, export the file again.")
    return warning("child-missing", says, column=" ".join(column.split()))


def _find_links(book: Book, sheet: Sheet, head: sipot.Head) -> dict[int, Tab | None]:
    """Return the child sheet of each column that holds its IDs: the sheet bears that column's number."""
    tabs = _list_children(book)
    links: dict[int, Tab | None] = {}
    for at, one in enumerate(head.fields):
        named = _SHEET_IN_NAME.search(sheet.header[at])
        if named or one.type == sipot.CHILD:
            links[at] = (tabs.pop(named[1], None) if named else None) or tabs.pop(one.number, None)
    return links


def _declare_sheet(book: Book, tab: Tab, sheet: Sheet, head: sipot.Head) -> Sheet:
    """Return a sheet with what its head declares, whose rows are held to their catalogues as they are read."""
    header = [" ".join(name.split()) for name in sheet.header]
    declared = Declared(head.about, {at for at, one in enumerate(head.fields) if one.type == sipot.CATALOGUE})
    declared.texts |= {at for at, one in enumerate(head.fields) if one.type == sipot.CHILD}
    key = int(head.is_child)
    if key < len(header) and not header[key] and not head.fields[key].type:
        header[key] = PLATFORM_KEY
        declared.texts.add(key)
    allowed = catalogues.read_catalogues(book, tab, sheet, head)
    free = {at for at, one in enumerate(head.fields) if one.type in sipot.TEXTS}
    made = replace(sheet, header=header, declared=declared)
    made.rows = _check_rows(sheet.rows, made, allowed, free, declared.texts)
    return made


def _check_rows(
    rows: Iterable[Row], sheet: Sheet, allowed: dict[int, set[str]], free: set[int], texts: set[int]
) -> Iterator[Row]:
    """Yield the rows. A column of `free` text that has a word is among the `texts`: no cell of it is a wrong number."""
    seen = Seen(catalogues.WORDS)
    for number, cells in rows:
        for at, values in allowed.items():
            if (cell := cells[at]) and (folded := fold(cell)) and folded not in values:
                seen.add(catalogues.OUTSIDE, number, at, cell[:200])
        if worded := [at for at in free if kind_of(cells[at]) == "text" and not is_filler(cells[at])]:
            texts.update(worded)
            free.difference_update(worded)
        yield number, cells
    sheet.findings[:] = [one for one in sheet.findings if not _is_of_head(one, sheet)]
    sheet.findings += seen.findings(dict(enumerate(sheet.header)))


def _is_of_head(finding: Finding, sheet: Sheet) -> bool:
    """Say whether a finding tells only what every format has: rows above its header, and a hidden key of rows."""
    is_key = finding.code == "hidden-column" and not finding.column and "" not in sheet.header
    return is_key or finding.code == "header-below-title"
