"""Which sheet of a workbook holds its table, and what the others hold: judged by the first rows of each.

A cover, an index, notes and a dictionary speak of the data and are none. A name alone never says so: “Notas” may be
grades, “Índice” a measure. In doubt a sheet counts as a table, because a table that is left out is warned of.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from tequio.kit.text import fold
from tequio.kit.tongue import ngettext
from tequio.tables.finding import Finding, note, warning
from tequio.tables.kinds.words import MONTHS, WEEKDAYS
from tequio.tables.mexico.inegi import STATES
from tequio.tables.reading import layout
from tequio.tables.reading.cells import Cells, kind_of
from tequio.tables.reading.grid import Tab, Top
from tequio.tables.reading.sipot import CATALOGUE_SHEET, CHILD_SHEET

_ABOUT = re.compile(
    r"(?:\d+ )?(?:portada|caratula|cubierta|presentacion|inicio|menu|indice(?: general| de (?:cuadros|tablas|hojas|"
    r"contenidos?|tabulados))?|(?:tabla de )?contenidos?|notas?(?: (?:tecnica|metodologica|aclaratoria)s?)?|lee ?me|"
    r"leer|read ?me|instruc(?:ciones|tivo|tions)|ficha(?: tecnica| metodologica)?|metodologia|acerca de|info|"
    r"informacion|creditos|fuentes?|simbologia|cover|index|contents|notes|about)"
)
_DICTIONARY = re.compile(
    r"(?:\d+ )?(?:diccionario|glosario|metadat[oa]s?|descriptor(?:es)?|(?:data )?dictionary|codebook|glossary)\b.*"
)
_LABEL = re.compile(
    r"(?:titulo|nombre|fuente|fecha|autor|elabor[oa]|responsable|descripcion|cobertura|periodo|periodicidad|licencia|"
    r"contacto|correo|version|unidad|institucion|dependencia|notas?|tema|ultima|actualizacion|frecuencia|corte)\b"
)
_SUMMARY = re.compile(r"(?:total(?:es)?|resumen|acumulado|concentrado|consolidado|global|nacional|anual)\b.*")
_PERIOD = re.compile(
    r"(?:primer|segund|tercer|cuart|quint|sext|ultim)[oa]?s?|(?:bi|tri|cuatri|se)mestre|quincena|semana|meses|anos?|"
    r"dias?|periodo|ejercicio|fiscal|ciclo|corte|desde|hasta|correspondientes?|preliminar(?:es)?|cifras|pagina|hoja|"
    r"parte|continua(?:cion)?|sigue|conclu(?:ye|sion)|cuadro|tabla"
)
_STATES = sorted({fold(name) for one in STATES for name in (one.name, *one.also)}, key=len, reverse=True)
_PLACE = re.compile(
    r"\b(?:municipio|alcaldia|ayuntamiento|localidad|region|distrito|delegacion)(?: de|:)[^,.;:(–—-]*|"
    rf"\b(?:estados unidos mexicanos|{'|'.join(map(re.escape, _STATES))}|estado|nacional)\b"
)
_TABLE, _ABOUT_DATA, _WORDS = range(3)


class _Head(NamedTuple):
    """The names in the last row of a sheet's header; what its upper rows speak of, and what its titles do."""

    names: frozenset[str] = frozenset()
    groups: frozenset[str] = frozenset()
    titles: frozenset[str] = frozenset()


class Survey:
    """The first rows of the sheets that are not empty; None for one that could not be looked at."""

    def __init__(self, tabs: Sequence[Tab], tops: Mapping[Tab, Top | None]) -> None:
        self.tabs = tabs
        kept = set(omit_catalogues(tabs))
        self.tops = {tab: top for tab, top in tops.items() if top != [] and tab in kept}
        self._heads = {tab: _read_head(top or []) for tab, top in self.tops.items()}
        self._headers = {tab: head.names for tab, head in self._heads.items()}
        self._names = {_fold(tab.name) for tab in tabs}
        self._kinds = {tab: self._judge_sheet(tab, top) for tab, top in self.tops.items()}

    def in_order(self, some: Sequence[Tab]) -> list[Tab]:
        """Return those that hold something, the one to read first: tables before all else."""
        held = [tab for tab in some if tab in self.tops]
        return sorted(held, key=lambda tab: (self._kinds[tab] != _TABLE, bool(CHILD_SHEET.fullmatch(tab.name))))

    def find_parts(self) -> list[Tab]:
        """Return the most visible sheets that hold one table, without those that are called their summary."""
        visible = [tab for tab in self.tops if not tab.is_hidden and not CHILD_SHEET.fullmatch(tab.name)]
        firsts = {self._heads[tab]: tab for tab in visible[::-1] if self._kinds[tab] == _TABLE}
        found = [
            [first, *(tab for tab in visible if tab.number > first.number and self._goes_on(first, tab))]
            for first in sorted(firsts.values(), key=lambda tab: tab.number)
        ]
        # Lists of one column share no more than a title: they do not push aside the table that is read first.
        found[1:] = (some for some in found[1:] if len(self._headers[some[0]]) != 1)
        parts = max(found, key=len, default=[])
        plain = [tab for tab in parts if not _SUMMARY.fullmatch(_fold(tab.name))]
        return plain if len(plain) > 1 and self.share_header(parts[0], plain[0]) else parts

    def share_header(self, one: Tab, other: Tab) -> bool:
        """Say whether two sheets name the same columns, in any order."""
        return self._headers[one] == self._headers[other]

    def findings(self, read: Tab, joined: Collection[Tab] = ()) -> list[Finding]:
        """Say which sheets were passed over, and which hold rows that the table lacks."""
        others = [tab for tab in self.tops if tab != read and tab not in joined]
        more = [tab for tab in others if read not in joined and self._goes_on(read, tab)]
        tables = [tab for tab in others if self._kinds[tab] == _TABLE and tab not in more]
        covers = [tab for tab in others if tab.number < read.number and not tab.is_hidden and tab not in more + tables]
        found = []
        if covers:
            says = ngettext(
                "The sheet %(names)s is a cover, an index or notes. It was passed over.",
                "%(n)s sheets are covers, indexes or notes, and were passed over: %(names)s.",
            )
            found.append(note("cover-sheet", says, count=len(covers), names=list_names(covers)))
        if more:
            says = ngettext(
                "The table of “%(sheet)s” seems to go on in another sheet, whose rows were not read: %(names)s. "
                "Join them with --join-sheets, or read it with --part.",
                "The table of “%(sheet)s” seems to go on in %(n)s other sheets, whose rows were not read: %(names)s. "
                "Join them with --join-sheets, or read each with --part.",
            )
            said = warning("table-goes-on", says, count=len(more), sheet=read.name, names=list_names(more))
            found.append(said.as_loss())
        if tables:
            says = ngettext(
                "Another sheet holds a table and was not read: %(names)s. Choose the sheet with --part.",
                "%(n)s other sheets hold tables and were not read: %(names)s. Choose the sheet with --part.",
            )
            found.append(warning("sheets-not-read", says, count=len(tables), names=list_names(tables)).as_loss())
        return found

    def _judge_sheet(self, tab: Tab, top: Top | None) -> int:
        if top is None:
            return _TABLE
        name, rows = _fold(tab.name), [list(cells.values()) for _number, cells in top]
        if CHILD_SHEET.fullmatch(tab.name) and _fold(rows[-1][0]) == "id":  # a header and no rows
            return _WORDS
        wide = [row for row in rows if len(row) > 1]
        measured = sum(any(kind_of(cell) != "text" for cell in row[1:]) for row in wide)
        is_of_words = measured * 2 < max(1, len(wide))
        is_index = _ABOUT.fullmatch(name) and is_of_words and self._lists_sheets(name, [row[:1] for row in wide])
        if is_index or _DICTIONARY.fullmatch(name) or self._describes_columns(tab, wide):
            return _ABOUT_DATA
        is_wordy = max(map(len, rows)) <= 3 and is_of_words
        is_short = len(wide) < layout.SAMPLE / 2 or name.startswith(("indice", "index", "contenido", "contents"))
        if is_wordy and ((is_short and _ABOUT.fullmatch(name)) or self._lists_sheets(name, rows)):
            return _ABOUT_DATA
        if len(wide) < 2:
            return _TABLE if not tab.is_hidden and _is_list(top) else _WORDS
        return _WORDS if _are_labels(wide) else _TABLE

    def _describes_columns(self, tab: Tab, rows: Sequence[Sequence[str]]) -> bool:
        """Say whether its rows begin with the names of another sheet's columns, and explain them in words."""
        if not rows or sum(sum(kind_of(cell) == "text" for cell in row) > 1 for row in rows) < len(rows):
            return False
        begun = {_fold(cell) for row in rows for cell in row[:2]}
        return any(
            len(begun & names) >= max(2, 0.6 * len(names), 0.5 * len(rows))
            for other, names in self._headers.items()
            if not self.share_header(tab, other)
        )

    def _lists_sheets(self, own: str, rows: Sequence[Sequence[str]]) -> bool:
        named = {_fold(cell) for row in rows for cell in row} & (self._names - {own})
        return len(named) >= max(2, len(rows) / 2)

    def _goes_on(self, read: Tab, tab: Tab) -> bool:
        """Say whether a sheet has rows under the same header, or begins with a row like those of the table."""
        ours, theirs = self.tops[read], self.tops[tab]
        if not ours or not theirs or self._kinds[tab] == _ABOUT_DATA:
            return False
        if self._headers[tab] and self._headers[tab] == self._headers[read]:
            has_rows = {_fold(cell) for cell in theirs[-1][1].values()} != self._headers[tab]
            return has_rows and self._share_subject(read, tab)
        first = {column: kind_of(cell) for column, cell in theirs[0][1].items()}
        if tab.number < read.number or len(first) < 2 or not {"number", "date"} & set(first.values()):
            return False
        return any(first == {column: kind_of(cell) for column, cell in cells.items()} for _number, cells in ours[1:])

    def _share_subject(self, one: Tab, other: Tab) -> bool:
        """Say whether groups of columns and titles say the same, but for what the names of the sheets will tell."""
        ours, theirs = self._heads[one], self._heads[other]
        differing = ours.groups ^ theirs.groups
        if ours.titles and theirs.titles:
            differing |= ours.titles ^ theirs.titles
        named = tuple(word[:4] for word in _fold(f"{one.name} {other.name}").split() if len(word) > 2)
        return all(word.startswith(named) for word in differing)


def omit_catalogues(tabs: Sequence[Tab]) -> list[Tab]:
    """Return the sheets but for the catalogues of a transparency format, which are rules of its columns."""
    return [tab for tab in tabs if not CATALOGUE_SHEET.fullmatch(tab.name)] or list(tabs)


def describe_others(tab: Tab, all_: Sequence[Tab]) -> list[Finding]:
    """Say which sheets a workbook has beside the one that is read."""
    others = [one for one in all_ if one != tab and not one.is_hidden]
    hidden = [one for one in all_ if one.is_hidden]
    found = []
    if others:
        says = ngettext(
            "The sheet “%(sheet)s” is read. The file has another: %(names)s.",
            "The sheet “%(sheet)s” is read. The file has %(n)s others: %(names)s.",
        )
        found.append(note("other-sheets", says, count=len(others), sheet=tab.name, names=list_names(others)))
    if hidden:
        says = ngettext("1 sheet is hidden: %(names)s.", "%(n)s sheets are hidden: %(names)s.")
        found.append(note("hidden-sheets", says, count=len(hidden), names=list_names(hidden)))
    return found


def list_names(some: Sequence[Tab]) -> str:
    """Return the names of the first sheets."""
    return ", ".join(tab.name for tab in some[:20]) + (", …" if len(some) > 20 else "")


def _fold(text: str) -> str:
    bare = unicodedata.normalize("NFKD", text[:200].casefold()).encode("ascii", "ignore").decode()
    return " ".join(re.findall("[a-z0-9]+", bare))


def _read_head(top: Top) -> _Head:
    columns = sorted({column for _number, cells in top for column in cells})[:100]
    rows = [[cells.get(column) for column in columns] for _number, cells in top]
    found = layout.find_header(rows).header_rows
    if not found:
        return _Head()
    names = frozenset(_fold(cell) for cell in rows[found[-1]] if cell)
    return _Head(names, _find_subject(rows[found[0] : found[-1]]), _find_subject(rows[: found[0]]))


def _find_subject(rows: Sequence[Cells]) -> frozenset[str]:
    """Return the words of some rows, without those that tell when, where, or which page.

    The first of a row says what is counted: it gets a mark, so that no sheet's name excuses it.
    """
    found: set[str] = set()
    for row in rows:
        said = re.findall(r"\b[a-z]{4,}\b|\bsin\b", _PLACE.sub("", fold(" ".join(filter(None, row)))))
        words = [one for one in said if not (_PERIOD.fullmatch(one) or one in MONTHS or one in WEEKDAYS)]
        found.update(("" if at else "^") + word.removesuffix("s") for at, word in enumerate(words))
    return frozenset(found)


def _is_list(top: Top) -> bool:
    """Say whether lone cells are a table of one column: many, numbers, or short ones right below each other."""
    cells = [next(iter(row.values())) for _number, row in top]
    if len(cells) < 2:
        return False
    if len(cells) >= layout.SAMPLE or sum(kind_of(cell) != "text" for cell in cells) * 2 >= len(cells):
        return True
    last = top[-8:]
    is_close = last[-1][0] - last[0][0] == len(last) - 1
    words = sum(len(cell.split()) for cell in cells) / len(cells)
    return is_close and len(cells) > 2 and words <= (6 if len(cells) >= 8 else 2)


def _are_labels(rows: Sequence[Sequence[str]]) -> bool:
    """Say whether rows are a few labels, each with its value: “Fuente: INEGI”."""
    if len(rows) > 25 or any(len(row) > 2 for row in rows):
        return False
    known = {found[0] for row in rows if (found := _LABEL.match(_fold(row[0])))}
    return max(sum(row[0].rstrip().endswith(":") for row in rows), len(known)) * 2 > len(rows)
