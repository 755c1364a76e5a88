"""The child sheets of a transparency format, joined to its records by ID so that no sum changes.

    Registro  Renglón  Persona  Total  Gastos › ID  Gastos › Concepto  Gastos › Importe
    1         1        Ana      900    7            Hotel              600
    1         2        Ana             7            Comida             300
    2         1        Luis     150    8            Taxi               150

A record has as many rows as its longest child: children stand side by side, and do not multiply each other. Every
figure stands once. Where each ID has one row there are no two first columns. Rows that no record names come last.
"""

from __future__ import annotations

import marshal
import re
from array import array
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from textwrap import shorten

from tequio.kit.text import fold
from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Finding, Severity, note
from tequio.tables.limits import Limits
from tequio.tables.reading import sipot
from tequio.tables.reading.cells import INSIDE, text_of, where_filled
from tequio.tables.reading.origins import Origins, name_sheet
from tequio.tables.reading.package import too_big, too_wide
from tequio.tables.reading.quantities import is_quantity
from tequio.tables.reading.seen import Seen, Words
from tequio.tables.reading.sheet import Declared, Row, Sheet

RECORD, LINE = "Número de registro", "Número de renglón"
_LONGEST_LABEL = 60
_WHOLE = re.compile(r"0*(\d+?)(?:\.0+)?")
_NUMBER = re.compile("[1-9]")
_WORDS: Words = {
    "child-lacking": (
        Severity.WARNING,
        ngettext(
            "Column “%(column)s”: 1 record names an ID that has no row in its sheet. Add the row, or delete the ID.",
            "Column “%(column)s”: %(n)s records name IDs that have no row in their sheet. Add the rows, or delete the "
            "IDs.",
        ),
    ),
    "child-orphan": (
        Severity.WARNING,
        ngettext(
            "Column “%(column)s”: no record names the ID of 1 row of its sheet. That row stands alone, at the end.",
            "Column “%(column)s”: no record names the IDs of %(n)s rows of its sheet. Those rows stand alone, at the "
            "end.",
        ),
    ),
    "child-figures-shared": (
        Severity.WARNING,
        ngettext(
            "Column “%(column)s”: 1 record has the ID of an earlier one. The figures of that ID stand only beside the "
            "first, so that they are added once. If each has its own, give each an ID.",
            "Column “%(column)s”: %(n)s records have the ID of an earlier one. The figures of an ID stand only beside "
            "its first record, so that they are added once. If each has its own, give each an ID.",
        ),
    ),
    "record-goes-on": (
        Severity.NOTE,
        ngettext(
            "Column “%(column)s”: 1 row has only an ID. It was given the words of the record above it.",
            "Column “%(column)s”: %(n)s rows have only an ID. They were given the words of the record above them.",
        ),
    ),
    "child-rows-shared": (
        Severity.NOTE,
        ngettext(
            "Column “%(column)s”: 1 record has the ID of an earlier one. The rows of that ID stand only beside the "
            "first.",
            "Column “%(column)s”: %(n)s records have the ID of an earlier one. The rows of an ID stand only beside its "
            "first record.",
        ),
    ),
}
_Cells = list[str | None]


class Child:
    """A child sheet, read whole. `at` is the place of its IDs in the main sheet, `start` that of its own columns."""

    def __init__(self, sheet: Sheet, head: sipot.Head, at: int, label: str, limits: Limits) -> None:
        self.sheet, self.head, self.at, self.label = sheet, head, at, label
        self.start = self.size = 0
        self.rows: dict[str, list[bytes]] = {}  # packed, for there may be a million
        self.named: set[str] = set()
        self._figures: dict[str, bool] = {}
        for number, cells in sheet.rows:
            if any(map(text_of, cells)):
                self.rows.setdefault(read_id(cells[0]), []).append(packed := marshal.dumps((number, cells)))
                self.size += len(packed)
                if self.size > limits.most_unpacked // 4:
                    raise too_big()

    def has_figures(self, key: str) -> bool:
        """Say whether the rows of an ID hold something to add up, other than zeros."""
        if key not in self._figures:
            self._figures[key] = any(
                _drop_figures(cells, self.sheet, self.head, keeps_zeros=True)[1:] != cells[1:]
                for _number, cells in self.unpack_rows(key)
            )
        return self._figures[key]

    def unpack_rows(self, key: str) -> list[Row]:
        """Return the rows of an ID."""
        return [marshal.loads(one) for one in self.rows[key]]  # noqa: S302 (we packed them)


class Join:
    """The records of a main sheet with the rows of their children."""

    def __init__(self, main: Sheet, head: sipot.Head, children: Sequence[Child], limits: Limits) -> None:
        self.main, self.head, self.children, self.limits = main, head, children, limits
        self.is_numbered = any(len(rows) > 1 for one in children for rows in one.rows.values())
        self.header = [RECORD, LINE] if self.is_numbered else []
        self.places: list[int] = []  # of the main sheet's columns
        self.origins, self.seen, self.size = Origins(), Seen(_WORDS), 0
        labels = {one.at: (one, _shorten_label(one.label)) for one in children}
        times = Counter(label for _one, label in labels.values())
        for at, name in enumerate(main.header):
            self.places.append(len(self.header))
            if at not in labels:
                self.header.append(name)
                continue
            child, label = labels[at]
            label = label if label and times[label] == 1 else child.label or child.sheet.name
            self.header.append(f"{label}{INSIDE}ID")
            child.start = len(self.header)
            self.header += [f"{label}{INSIDE}{one}" if one else "" for one in child.sheet.header[1:] if child.rows]
            numbers = array("L")
            self.origins.beside |= dict.fromkeys(range(child.start, len(self.header)), (child.sheet.name, numbers))
        if len(self.header) > limits.most_columns:
            raise too_wide(limits.most_columns)

    def make_sheet(self, told: Sequence[Finding]) -> Sheet:
        """Return the one table; its findings and its declared texts are whole once it has been read."""
        filled = [one.sheet.name for one in self.children if one.rows]
        says = ngettext(
            "The sheet %(names)s was joined to the records by its ID.",
            "%(n)s sheets were joined to the records by their IDs: %(names)s.",
        )
        findings = [note("children-joined", says, count=len(filled), names=", ".join(filled[:20]))] if filled else []
        if self.is_numbered:
            says_lines = _(
                "A record with several rows in another sheet takes several rows here. They repeat its words and not "
                "its figures, so that sums hold. To count records, take only the first row of each."
            )
            findings.append(note("record-of-several-rows", says_lines))
        findings += told
        declared = Declared(self.head.about)
        rows = self._read_rows(findings, declared)
        return Sheet(self.main.name, self.header, rows, findings, origins=self.origins, declared=declared)

    def _read_rows(self, findings: list[Finding], declared: Declared) -> Iterator[Row]:
        ids, count, line = {one.at for one in self.children}, 0, 0
        record: _Cells = []
        for number, cells in self.main.rows:
            filled = set(where_filled(cells))
            if filled and record and filled <= ids:  # more IDs of the record above
                words = _drop_figures(record, self.main, self.head)
                cells = [cells[at] if at in ids else word for at, word in enumerate(words)]
                self.seen.add("record-goes-on", number, self.places[min(filled)], "")
            elif filled:
                record, count, line = cells, count + 1, 0
            for row in self._join_record(count, line, number, cells) if filled else ():
                line += 1
                yield row
        findings += name_sheet(self.seen.findings(dict(enumerate(self.header))), self.main.name)
        for child in self.children:
            yield from self._read_orphans(child, findings)
        parts = [(self.main, self.places)] + [
            (one.sheet, [one.start - 1, *range(one.start, one.start + len(one.sheet.header) - 1)])
            for one in self.children
        ]
        for (sheet, places), is_here in zip(parts, [True, *(one.rows for one in self.children)], strict=True):
            names = {name: self.header[at] for name, at in zip(sheet.header, places, strict=True) if is_here and name}
            found = [_rename_column(one, names) for one in sheet.findings]
            findings += name_sheet(found, sheet.name)
            self.origins.add_aside(sheet.name, sheet.margins.aside if sheet.margins else ())
            declared.texts |= {places[at] for at in sheet.declared.texts if is_here} if sheet.declared else set()
        declared.texts |= {one.start - 1 for one in self.children}

    def _join_record(self, count: int, first: int, number: int, cells: _Cells) -> Iterator[Row]:
        beside = {one: self._take_rows(one, number, cells[one.at]) for one in self.children}
        lines = max(1, *map(len, beside.values()))
        words = _drop_figures(cells, self.main, self.head) if lines > 1 else cells
        for line in range(lines):
            row: _Cells = [str(count), str(first + line + 1)] if self.is_numbered else []
            row += [None] * (len(self.header) - len(row))
            for place, cell in zip(self.places, words if line else cells, strict=True):
                row[place] = cell
            here = {one: rows[line] for one, rows in beside.items() if line < len(rows)}
            for one in self.children if line else ():
                row[one.start - 1] = cells[one.at] if one in here else None
            yield self._add_row(row, here, self.main.name, number)

    def _take_rows(self, child: Child, number: int, cell: str | None) -> list[Row]:
        """Return what stands beside a record. Of an ID that an earlier one has, only the words of a lone row."""
        key = read_id(cell)
        if not key or key not in child.rows:
            if child.rows and key.isdecimal() and key != "0":  # a sheet without rows is told once
                self.seen.add("child-lacking", number, child.start - 1, key)
            return []
        if key not in child.named:
            child.named.add(key)
            return child.unpack_rows(key)
        if len(child.rows[key]) > 1:
            code = "child-figures-shared" if child.has_figures(key) else "child-rows-shared"
            self.seen.add(code, number, child.start - 1, key)
            return []
        [(its, cells)] = child.unpack_rows(key)
        words = _drop_figures(cells, child.sheet, child.head, keeps_zeros=True)
        if words[1:] != cells[1:]:
            self.seen.add("child-figures-shared", number, child.start - 1, key)
        return [(its, words)]

    def _read_orphans(self, child: Child, findings: list[Finding]) -> Iterator[Row]:
        seen = Seen(_WORDS)
        for key in [one for one in child.rows if one not in child.named]:
            for number, cells in child.unpack_rows(key):
                seen.add("child-orphan", number, child.start - 1, key[:200])
                row: _Cells = [None] * len(self.header)
                row[child.start - 1] = cells[0]
                yield self._add_row(row, {child: (number, cells)}, child.sheet.name, number)
        findings += name_sheet(seen.findings(dict(enumerate(self.header))), child.sheet.name)

    def _add_row(self, row: _Cells, beside: dict[Child, Row], sheet: str, number: int) -> Row:
        for child, (_number, cells) in beside.items():
            row[child.start : child.start + len(cells) - 1] = cells[1:]
        for child in self.children:
            if child.rows and len(child.sheet.header) > 1:
                self.origins.beside[child.start][1].append(beside[child][0] if child in beside else 0)
        self.size += len(row) + sum(map(len, filter(None, row)))
        if self.size > self.limits.most_unpacked:
            raise too_big()
        return self.origins.add_row(sheet, number), row


def read_id(cell: str | None) -> str:
    """Return an ID as it is compared: 7 for 007 and 7.0."""
    text = text_of(cell)
    return whole[1] if len(text) < 30 and (whole := _WHOLE.fullmatch(text)) else text


def _shorten_label(name: str) -> str:
    """Return the beginning of a column's name, without the notice of when it applies: “ESTE CRITERIO… -> Nombre”."""
    return shorten(name.rpartition("->")[2].partition(",")[0], _LONGEST_LABEL, placeholder="…").rstrip(":. ")


def _drop_figures(cells: _Cells, sheet: Sheet, head: sipot.Head, *, keeps_zeros: bool = False) -> _Cells:
    """Return a row without what somebody might add up."""
    return [
        cell if not cell or (keeps_zeros and not _NUMBER.search(cell)) or not _is_figure(cell, name, one) else None
        for cell, name, one in zip(cells, sheet.header, head.fields, strict=True)
    ]


def _is_figure(cell: str, name: str, field: sipot.Field) -> bool:
    if field.type in sipot.AMOUNTS:
        return fold(name) not in ("ejercicio", "ano")
    return field.type != sipot.CATALOGUE and is_quantity(cell, name)


def _rename_column(finding: Finding, names: dict[str, str]) -> Finding:
    name = names.get(" ".join(finding.column.split()))
    values = {**finding.values, "place": name} if name and "place" in finding.values else finding.values
    return replace(finding, column=name, values=values) if name else finding
