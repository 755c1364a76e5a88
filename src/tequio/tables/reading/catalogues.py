"""The catalogues of a transparency format: each sheet `Hidden_n` lists what one column may hold.

In XLSX a column's data validation names its sheet. Otherwise the nth catalogue is that of the nth such column, if they
are as many.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import islice

from tequio.kit.text import fold
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Severity
from tequio.tables.reading import sipot
from tequio.tables.reading.grid import GridSeen, Tab
from tequio.tables.reading.seen import Words
from tequio.tables.reading.sheet import Sheet
from tequio.tables.reading.workbook import Book
from tequio.tables.reading.xlsx import Xlsx
from tequio.tables.reading.xlsxparts import column_of

OUTSIDE = "outside-catalogue"
WORDS: Words = {
    OUTSIDE: (
        Severity.WARNING,
        ngettext(
            "Column “%(column)s”: 1 value is not in the format's catalogue. It stays as it is: choose one from the "
            "cell's list.",
            "Column “%(column)s”: %(n)s values are not in the format's catalogue. They stay as they are: choose from "
            "the cell's list.",
        ),
    )
}
_MOST_VALUES = 50_000  # a longer list is no rule
_LONGEST = 2_000  # bytes of one validation, or of one name
_VALIDATION = re.compile(rb'<(?:\w{1,9}:)?dataValidation\s[^<>]{0,500}?sqref="([^"<>]{0,999})"[^<>]{0,500}>'
                         rb"\s{0,99}<(?:\w{1,9}:)?formula1>([^<]{1,99})<")  # fmt: skip
_NAME = re.compile(rb'<(?:\w{1,9}:)?definedName\s[^<>]{0,500}?name="([^"<>]{1,99})"[^<>]{0,500}>([^<]{1,99})<')
_RANGE = re.compile(r"([A-Z]{1,3})(\d{1,7})(?::\1(\d{1,7}))?")


def read_catalogues(book: Book, tab: Tab, sheet: Sheet, head: sipot.Head) -> dict[int, set[str]]:
    """Return what each column with a catalogue may hold, by its place, without accents or capitals."""
    places = [
        at
        for at, one in enumerate(head.fields)
        if one.type == sipot.CATALOGUE or (not one.type and fold(sheet.header[at]).endswith("(catalogo)"))
    ]
    if not places:
        return {}
    child = sipot.CHILD_SHEET.fullmatch(tab.name)
    called = (
        rf"hidden_?(\d{{1,4}})_tabla[_ ]?{child[1]}|hidden_tabla_{child[1]}(\d\d?)" if child else r"hidden_?(\d{1,4})"
    )
    named = ((one, re.fullmatch(called, one.name, re.IGNORECASE)) for one in book.tabs)
    own = {int(name[1] or name[2]): one for one, name in named if name}
    lists = dict(zip(places, map(own.get, sorted(own)), strict=True)) if len(own) == len(places) else {}
    validated = _find_validated(book.reader, tab, list(own.values())) if isinstance(book.reader, Xlsx) and own else {}
    lists |= {at: validated[head.fields[at].column] for at in places if head.fields[at].column in validated}
    values = {one: _read_values(book, one) for one in set(lists.values()) if one}
    return {at: values[one] for at, one in lists.items() if one and values[one]}


def _read_values(book: Book, tab: Tab) -> set[str]:
    rows = list(islice(book.reader.rows(tab, GridSeen()), _MOST_VALUES + 1))
    return {fold(cells[min(cells)]) for _number, cells in rows} if len(rows) <= _MOST_VALUES else set()


def _find_validated(book: Xlsx, tab: Tab, catalogues: list[Tab]) -> dict[int, Tab]:
    """Return the catalogue that validates most rows of each column; pasted cells bring others along."""
    by_name = {one.name.casefold(): one for one in catalogues}
    names = dict(_search_part(book, "xl/workbook.xml", _NAME))
    found: list[tuple[int, int, Tab]] = []
    for cells, formula in _search_part(book, tab.part, _VALIDATION):
        if catalogue := by_name.get(names.get(formula, formula).partition("!")[0].strip("='").casefold()):
            ranges = filter(None, map(_RANGE.fullmatch, cells.split()))
            found += ((int(one[3] or one[2]) - int(one[2]), column_of(one[1]), catalogue) for one in ranges)
    return {column: catalogue for _rows, column, catalogue in sorted(found, key=lambda one: one[0])}


def _search_part(book: Xlsx, part: str, pattern: re.Pattern[bytes]) -> Iterator[tuple[str, str]]:
    rest, left = b"", _MOST_VALUES
    for piece in book.package.chunks(part) if book.package.has(part) else ():
        text, end = rest + piece, 0
        for match in islice(pattern.finditer(text), left):
            end, left = match.end(), left - 1
            yield match[1].decode(errors="replace"), match[2].decode(errors="replace")
        rest = text[max(end, len(text) - _LONGEST) :]
