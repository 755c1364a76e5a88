"""Which columns of a register hold what is read: by their headings, by their values, or as somebody says."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress

from tequio.diagnostics.requests.imports.cells import Unfit, has_value, is_usable
from tequio.diagnostics.requests.vocab import HEADINGS, NEEDED, Matching
from tequio.diagnostics.requests.words import join_heading
from tequio.diagnostics.words import holds_identity
from tequio.kit.text import fold, visible

type Row = Mapping[int, str | None]
type Columns = dict[str, list[int]]

_KNOWN = {one: (name, rank) for name, known in HEADINGS.items() for rank, one in enumerate(known.split())}
# A column of something else than the request: its answer, its deadline, whoever made it.
_OTHER = re.compile(r"respuesta|limite|venc|notific|nacimiento|solicitante|nombre|correo|telefono|domicilio|recurso")
_PERSONAL_SHEET = re.compile(r"(registro|solicitudes|derechos)*(datospersonales|arcop?)\d*")
_LONGEST_HEADING, _MOST_HEADINGS, _SAMPLE = 80, 100, 20


class ColumnFinder:
    """Finds the columns in each table of one file, and remembers what to ask if that fails."""

    def __init__(self, said: Matching | None = None) -> None:
        self.said = said or Matching()
        self._chosen = {
            fold(_write_heading(heading)): (name, -1) for name, heading in self.said.columns.items() if heading
        }
        self._unmet = {name for name, _rank in self._chosen.values()}
        self._empty = set(NEEDED)
        self._has_rows = False
        self._best = 0
        self._header: Row = {}
        self._sample: list[Row] = []

    def find_columns(self, row: Row) -> Columns:
        """Return the columns of each field, the likeliest first, if this row is a header."""
        columns = self._match_headings(row)
        if not {"folio", "day", "text"} <= columns.keys():
            self._note_row(row, columns)
            return {}
        if not self._has_rows:
            self._header, self._sample = row, []
        self._best = 10 * _MOST_HEADINGS
        self._unmet -= {name for name, ats in columns.items() if self._is_chosen(row[ats[0]])}
        return columns

    def pick_cells(self, row: Row, columns: Columns, is_personal: bool = False) -> dict[str, str]:
        """Return the cell of each field: of several, the first that can be taken."""
        picked = {}
        for name, ats in columns.items():
            if len(ats) == 1:
                picked[name] = (row.get(ats[0]) or "").strip()
                continue
            cells = [(row.get(at) or "").strip() for at in ats]
            usable = (one for one in cells if is_usable(name, one))
            picked[name] = next(usable, "") or next(filter(has_value, cells), "")
            if name == "addressee" and (parent := next(usable, "")):
                picked["parent"] = parent
        if not has_value(picked.get("addressee", "")):
            picked["addressee"] = self.said.institution
        if is_personal and not has_value(picked.get("kind", "")):  # such a sheet numbers its requests by itself
            picked |= {"kind": "arco", "series": " arco"}
        if self._empty:
            self._empty -= {name for name in self._empty if has_value(picked[name])}
        if len(self._sample) < _SAMPLE:
            self._sample.append(row)
        self._has_rows = True
        return picked

    @property
    def missing(self) -> list[str]:
        """The fields without a column, or without a value in any row. Who chose empty descriptions has them."""
        if self._has_rows:
            lacking = (self._empty - ({"text"} & self.said.columns.keys())) | self._unmet
        else:
            lacking = set(NEEDED) - self._match_headings(self._header).keys()
            lacking -= {"addressee"} if self.said.institution or not lacking - {"addressee"} else set()
        return [name for name in HEADINGS if name in lacking]

    def ask(self) -> Matching | None:
        """Return what somebody has to answer; None if nothing is missing, or no row looks like a header."""
        headings, missing = _list_headings(self._header), self.missing
        if not headings or not missing:
            return None
        found = {
            name: max(ats, key=lambda at: any(has_value(row.get(at) or "") for row in self._sample))
            for name, ats in self._match_headings(self._header).items()
            if name not in missing
        }
        offered = [at for at, one in headings.items() if not _OTHER.search(fold(one))]
        for name in ("day", "text", "folio"):
            free = [
                at
                for at in offered
                if at not in found.values() and (_recognise_heading(headings[at]) or [name])[0] == name
            ]
            if name in missing and (at := self._guess_column(name, free)) is not None:
                found[name] = at
        columns = {name: headings[at] for name, at in found.items() if at in headings}
        return Matching(columns, self.said.institution, missing, list(dict.fromkeys(headings.values())))

    def _is_chosen(self, heading: str | None) -> bool:
        return fold(_write_heading(heading)) in self._chosen

    def _match_headings(self, row: Row) -> Columns:
        ranked = []
        for at, text in row.items():
            if text and (found := self._chosen.get(fold(_write_heading(text))) or _recognise_heading(text)):
                ranked.append((found[1], at, found[0]))
        columns: Columns = {}
        for _rank, at, name in sorted(ranked):
            if self.said.columns.get(name) != "":
                columns.setdefault(name, []).append(at)
        return columns

    def _note_row(self, row: Row, columns: Columns) -> None:
        """Keep the row that is most like a header, with some of those below it. One with a date is a request."""
        score = len(set(_list_headings(row).values())) + 3 * len(columns)
        if score > max(self._best, 1) and not any(_is_day(one or "") for one in row.values()):
            self._best, self._header, self._sample = score, row, []
        elif len(self._sample) < _SAMPLE and not self._has_rows:
            self._sample.append(row)

    def _guess_column(self, name: str, free: Sequence[int]) -> int | None:
        """Return the first column of dates, the one with most words, or the one with most different numbers."""
        scores = {}
        for at in free:
            cells = list(filter(has_value, ((row.get(at) or "").strip() for row in self._sample)))
            if name == "day":
                scores[at] = int(2 * sum(map(_is_day, cells)) > len(cells))
            elif name == "text":
                texts = {one for one in cells if not _is_day(one) and is_usable(name, one)}
                scores[at] = sum(one.count(" ") for one in texts)
            else:
                scores[at] = len({one for one in cells if one.count(" ") < 2 and is_usable(name, one)})
        return max(scores, key=scores.__getitem__) if any(scores.values()) else None


def is_personal_sheet(name: str) -> bool:
    """Tell whether the name of a sheet says that all its requests are about personal data."""
    return bool(_PERSONAL_SHEET.fullmatch(join_heading(name)))


def _recognise_heading(text: str) -> tuple[str, int] | None:
    """Return the field of a heading and its rank there. A hint in brackets changes nothing: “Fecha (dd/mm/aaaa)”."""
    bare, _bracket, hint = text[:_LONGEST_HEADING].partition("(")
    found = _KNOWN.get(join_heading(text))
    return _KNOWN.get(join_heading(bare)) if hint and not found and not _OTHER.search(fold(hint)) else found


def _write_heading(text: str | None) -> str:
    return " ".join(visible((text or "")[: 4 * _LONGEST_HEADING]).split())[:_LONGEST_HEADING].strip()


def _list_headings(row: Row) -> dict[int, str]:
    written = {at: _write_heading(row[at]) for at in sorted(row)[:_MOST_HEADINGS]}
    return {at: one for at, one in written.items() if one and not one.isdigit() and not holds_identity(one)}


def _is_day(cell: str) -> bool:
    with suppress(Unfit):
        return is_usable("day", cell.strip())
    return True  # with its month first
