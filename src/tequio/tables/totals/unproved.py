"""Rows that are called totals, or stand as totals do, but no sum proves: a few are sure, the others are doubted."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence

from tequio.tables.engine import quote_text
from tequio.tables.patterns import compile_lazily
from tequio.tables.totals import words
from tequio.tables.totals.blocks import Line
from tequio.tables.totals.figures import Figures, Label, select_rest
from tequio.tables.totals.labels import divides, is_of_places

_MOST = 2_000  # different cells of a column that are looked at
_LONGEST = 100  # characters of a total's name
_WEIGHED = 50_000  # rows of a table whose called rows are compared with their neighbours
_NAMES = 8  # columns of names, beyond which a table is a register, where only a row that lacks most of them stands out
_LONG, _PROSE = 20_000, 45  # in a table of more rows, only “total” is looked for, and not in cells so long
_EXCESS = 1.05  # times a total, beyond what rounding and slips explain
_SIGNS = ("otal", "OTAL", "uma", "UMA", "=", "T O T", "T o t")
_OF_COUNTRY = ("acional", "ACIONAL", "exican", "EXICAN")
_NUMERAL = r"(?:(?:[ivx]+|[a-z]|[a-z]?[0-9][0-9.]*)[.)-]+ ?|[0-9]+ )?\W*"
_FORMULA = compile_lazily(r"\s*(\w{1,4})[.)].*\(\s*\1\s*=\s*\w{1,4}(?:\s*\+\s*\w{1,4})+[\s+.…]*\).{0,6}", re.DOTALL)
_PLAIN = compile_lazily(rf"{_NUMERAL}(?:{words.SURE}|{words.PLAIN}|sub[ -]?total.*)")
_BEGINS = compile_lazily(rf"{_NUMERAL}(?:(?:gran )?total(?:es)?|sumas?)\b[^/*]*")
_ENDS = compile_lazily(r"(?:\S+ ){1,4}\(?(?:sub)?total(?:es)?\)?")
_GRAND = compile_lazily(
    rf"{words.COUNTRY}|nacional|estatal|(?:total(?:es)?|sumas?) (?:gral|general|global|anual|final)\w*"
)
_OF_ACCOUNTS = compile_lazily(
    r"\b(?:egreso|ingreso|gasto|ramo|fondo|capitulo|activo|pasivo|presupuesto|autorizado)s?\b"
)
_OTHER = compile_lazily(
    r"total ?(?:play|energies|gas)\b|\bs\.? ?(?:a\b|de r)|suma (?:asegurada|de hidalgo)"
    r"|(?:incapacidad|invalidez|perdida|clausura|suspension|reserva|inexistencia|entrega|pago)\b.* total$"
)
_OPTIONAL = compile_lazily(
    r"apellido|rfc|curp|razon|nota|observ|coment|fecha|correo|tel|domicilio|referen|factura|liga$"
)
_OWN = compile_lazily(r"(?i)\s*total: *\$?[0-9][0-9,.]*\s*")  # a cell with its own figure names no row
_OF_INDICATORS = compile_lazily(r"indicador|variable|metodo|formula|unidad de medida|definicion")

Called = Mapping[Label, Mapping[int, str]]  # of each column, the rowids of some rows and their cells


def read_called(table: Figures) -> Called:
    """Return the cells that may call their row a total."""
    called, is_long = {}, table.last > _LONG
    for one in table.labels:
        is_prose = is_long and sum(map(len, one.seen)) > _PROSE * len(one.seen)
        if is_prose or not any(any(map(str.isalpha, text)) for text in one.seen):
            continue
        is_whole = divides(one) or is_of_places(one)
        signs = _SIGNS[: 2 if is_long else None] + _OF_COUNTRY * is_whole
        has = " OR ".join(f"contains(said, '{sign}')" for sign in signs)
        asked = f"SELECT DISTINCT said FROM (SELECT {one.cell} AS said FROM {one.source}) WHERE {has} LIMIT {_MOST}"
        if said := [text for (text,) in table.ask(asked) if _is_called(text, is_whole)]:
            where = f"{one.cell} IN ({', '.join(map(quote_text, said))})"
            called[one] = dict(table.ask(f"SELECT rowid, {one.cell} FROM data WHERE {where}"))
    return called


def _read_name(text: str) -> str:
    """Return the last line of a cell in plain words: a footnote may stand above it."""
    return words.fold_label(" ".join(text.strip().rpartition("\n")[2].split()))


def _is_called(text: str, is_of_whole: bool) -> bool:
    if _FORMULA.fullmatch(text):
        return True
    if len(label := _read_name(text)) > _LONGEST or _OTHER.search(label) or _OWN.fullmatch(text):
        return False
    if is_of_whole and re.fullmatch(f"{words.COUNTRY}|nacional|{words.PLACE}", label):
        return label != words.PLACE
    return any(one.fullmatch(label) for one in (_PLAIN, _BEGINS, _ENDS))


def find_by_formula(called: Called) -> set[int]:
    """Return the rows that say what they add up, as in “A. Servicios (A=a1+a2)”."""
    said = {text for cells in called.values() for text in set(cells.values()) if _FORMULA.fullmatch(text)}
    return {rowid for cells in called.values() for rowid, text in cells.items() if text in said} if said else set()


def judge_called(table: Figures, called: Called, found: Collection[int]) -> tuple[set[int], set[int]]:
    """Return which of the called rows with figures are surely totals, and which may be."""
    left = {one: cells for one, cells in called.items() if any(rowid not in found for rowid in cells)}
    if not left:
        return set(), set()
    if table.last > _WEIGHED:
        figured = " OR ".join(f"{one.value} <> 0" for one in table.amounts)
        rows = {rowid: () for (rowid,) in table.ask(f"SELECT rowid FROM data WHERE {figured}")}
    else:
        values = ", ".join(f"abs(coalesce({one.value}, 0))" for one in table.amounts)
        rows = {one[0]: one[1:] for one in sorted(table.ask(f"SELECT rowid, {values} FROM data")) if any(one[1:])}
    sure, doubted = set[int](), set[int]()
    spans = Counter(cell for cells in left.values() for cell in cells.items())  # of a merged cell
    for column, cells in left.items():
        labels = {text: _read_name(text) for text in set(cells.values())}
        ids = {rowid for rowid in cells if rowid in rows and rowid not in found}
        is_scale = any(_read_name(one).startswith("parcial") for one in set(column.seen))
        if is_scale or len(ids) > 0.8 * len(rows):
            continue
        large = ids & set(_list_large(rows, {*cells, *found})) if table.last <= _WEIGHED else set()
        large |= {one for one in ids if spans[one, cells[one]] > 2 and _OF_ACCOUNTS.search(labels[cells[one]])}
        doubted |= {one for one in ids if one in large or not _says_little(labels[cells[one]])}
        proved = {text for rowid, text in cells.items() if rowid in found}  # the others so called lack their parts
        if len(ids) * 3 <= len(rows) and len(large) * 2 >= len(ids) and not _OF_INDICATORS.search(column.called):
            sure |= {one for one in large if cells[one] not in proved and _leaves_no_doubt(labels[cells[one]])}
    return sure, doubted - sure


def _says_little(label: str) -> bool:
    return label == words.PLACE or bool(_ENDS.fullmatch(label) and not _PLAIN.match(label) and not _BEGINS.match(label))


def _leaves_no_doubt(label: str) -> bool:
    return label != words.PLACE and bool(
        _PLAIN.fullmatch(label) or (_BEGINS.fullmatch(label) and _OF_ACCOUNTS.search(label))
    )


def names_whole(label: str) -> bool:
    """Tell whether a total's name, in plain words, is that of a whole table."""
    return not label.startswith("sub") and (_leaves_no_doubt(label) or bool(_GRAND.fullmatch(label)))


def _list_large(rows: Mapping[int, Sequence[int]], stops: Collection[int]) -> Iterator[int]:
    """Yield those of the `stops` that, in most of their figures, reach every row up to the next, above or below."""
    for order in (list(rows), list(rows)[::-1]):
        run: list[Sequence[int]] = []
        is_closed = False
        for rowid in order:
            if rowid not in stops:
                run, is_closed = [] if is_closed else run, False
                run.append(rows[rowid])
                continue
            if run:
                is_closed, run = True, [list(map(max, zip(*run, strict=True)))]
                reached = [value >= most for value, most in zip(rows[rowid], run[0], strict=True) if value and most]
                if sum(reached) * 2 > len(reached):
                    yield rowid


def doubt_blanks(table: Figures, found: Collection[int]) -> set[int]:
    """Return the few rows that lack a name which the others have, and hold as much as those, or are a place's rate."""
    amount, rest = table.amounts[0], select_rest(found)
    fullest = max((len(one.seen) for one in table.labels), default=0)
    columns = [one for one in table.labels if fullest <= 2 * len(one.seen) and one.has_gaps]
    columns = [one for one in columns if not _OPTIONAL.search(one.called)]
    blanks = [f"{one.cell} IS NULL" for one in columns]
    if len(table.labels) > _NAMES:
        most = len(table.labels) * 2 // 3
        columns = columns[:1] if len(columns) > most and not amount.is_rate else []
        blanks = [f"{' + '.join(f'({one})::INT' for one in blanks)} > {most}"]
    if not columns:
        return set()
    rows = f"(SELECT rowid AS id, *, {amount.value} AS __amount FROM data WHERE {rest}) WHERE __amount > 0"
    asked = ", ".join(f"count_if({one}), sum(__amount) FILTER ({one})" for one in blanks)
    ((count, whole, *counted),) = table.ask(f"SELECT count(*), sum(__amount), {asked} FROM {rows}")
    wheres = [
        blank
        for one, blank, few, held in zip(columns, blanks, counted[::2], counted[1::2], strict=True)
        if few and few * 3 <= count > 4 and (is_of_places(one) if amount.is_rate else held >= 0.45 * whole)
    ]
    return {one for (one,) in table.ask(f"SELECT id FROM {rows} AND ({' OR '.join(wheres)})")} if wheres else set()


def doubt_last(table: Figures) -> set[int]:
    """Return the only row without any name, if it is the last with figures and none is small: a total, maybe wrong."""
    if not table.labels or not all(one.has_gaps for one in table.labels):
        return set()
    nameless = " AND ".join(f"{one.cell} IS NULL" for one in table.labels)
    figured = f"SELECT max(rowid) FROM data WHERE {table.amounts[0].value} IS NOT NULL"
    small = " OR ".join(f"{one.value} < (SELECT max({one.value}) FROM data)" for one in table.amounts)
    rows = table.ask(f"SELECT rowid, rowid >= ({figured}), {small} FROM data WHERE {nameless} LIMIT 2")
    return {rowid for rowid, is_last, is_small in rows if is_last and not is_small and len(rows) == 1 and rowid > 2}


def find_exceeded(table: Figures, called: Called, found: Collection[int]) -> set[int]:
    """Return the one grand total, if the rows that count as data add up to clearly more: totals remain among them."""
    named = ((rowid, text) for cells in called.values() for rowid, text in cells.items() if rowid in found)
    grand = {rowid for rowid, text in named if "sub" not in text.lower()}
    values = [one.value for one in table.amounts if not one.is_rate]
    if len(grand) != 1 or not values:
        return set()
    (wholes,) = table.ask(f"SELECT {', '.join(values)} FROM data WHERE rowid = {min(grand)}")
    (rest,) = table.ask(
        f"SELECT {', '.join(f'max({one}), sum({one})' for one in values)} FROM data WHERE {select_rest(found)}"
    )
    exceeds = [
        most <= whole < added / _EXCESS
        for whole, most, added in zip(wholes, rest[::2], rest[1::2], strict=True)
        if whole and added
    ]
    return grand if sum(exceeds) * 2 > len(exceeds) else set()


def doubt_alike(lines: Sequence[Line], found: Collection[int]) -> set[int]:
    """Return the rows that are shaped as many totals are, and as few other rows are."""
    totals = Counter(shape for rowid, shape, _values in lines if rowid in found)
    left = [(rowid, shape) for rowid, shape, values in lines if rowid not in found and any(values)]
    others = Counter(shape for _rowid, shape in left)
    return {rowid for rowid, shape in left if others[shape] <= 2 * totals[shape] and others[shape] * 3 <= len(left)}
