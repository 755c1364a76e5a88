"""Whether a row is like those around it: what tells a header, a heading or a footer from data."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import pairwise

from tequio.tables.mexico.names import is_name
from tequio.tables.patterns import compile_lazily
from tequio.tables.reading.cells import Cells, kind_of, text_of, where_filled

TYPED = frozenset({"number", "date"})
NEAR = 30  # rows that tell what a column is like
_LONGEST = 10_000  # characters of a row that a finding keeps
_FILLER = compile_lazily(
    r"[-–—_.*?x\s]+|[ns][./ ]{0,3}[acdefinp]\.?|\\N|nan|null|none|nulo|#.*[!?]|#n/[ad]|ningun[oa]|desconocid[oa]|"
    r"(?:no|sin|por) \w+(?: \w+)?|en (?:proceso|tr[aá]mite|curso|revisi[oó]n|espera)|pendientes?|"
    r"(?:cancelad|reservad|suspendid|gratuit|exent|indefinid)[oa]|confidencial|gratis|permanente|variable",
    re.IGNORECASE,
)
_ADDRESS = compile_lazily(r"\S+@\S+\.\w+|https?://\S+")
_NAME = compile_lazily(
    r"nombre|clave|id|folio|fecha|a[ñn]o|mes|tipo|descripci[oó]n|concepto|responsable|enlace|cargo|instituci[oó]n|"
    r"dependencia|entidad|municipio|actividad|compromiso|indicador|meta|estatus|observaciones|tel[eé]fono|correo|"
    r"variable|significado|valor|monto|cantidad|presupuesto|importe|costo|avance|poblaci[oó]n",
    re.IGNORECASE,
)


def is_filler(cell: str | None) -> bool:
    """Say whether a text is what people write where they have no number or date: it names nothing."""
    return bool(_FILLER.fullmatch(text_of(cell)))


def is_usual_name(cell: str | None) -> bool:
    """Say whether a text is what columns are often called."""
    return bool(_NAME.fullmatch(text_of(cell)))


def could_name(row: Cells) -> bool:
    """Say whether a row could name columns: it has texts and years only."""
    kinds = [kind_of(row[column]) for column in where_filled(row)]
    return bool(kinds) and all(kind in {"text", "year"} for kind in kinds)


def column_of(rows: Sequence[Cells], column: int) -> list[str]:
    """Return the texts that the first rows have in a column."""
    return [text for row in rows[:NEAR] if column < len(row) and (text := text_of(row[column]))]


def begins_series(first: str, below: Sequence[str]) -> bool:
    """Tell whether the texts below one count on from it: “Cuadro 1”, “Cuadro 2”, “Cuadro 3”."""
    found = re.fullmatch(r"(\D+)([0-9]{1,4})(\.?)", first)
    return bool(found and list(below[:2]) == [f"{found[1]}{int(found[2]) + step}{found[3]}" for step in (1, 2)])


def names_nothing(row: Cells) -> bool:
    """Tell whether a row is what a program writes where it knows no header: Field1, Field2, Field3."""
    first, *others = [text_of(one) for one in row] or [""]
    is_first = re.fullmatch(r"(?i)(field|column|columna|campo|col|[fvx])[ _]?1", first) is not None
    return is_first and begins_series(first, others)


def usual_kinds(rows: Sequence[Cells], width: int) -> list[str]:
    """Return the kind that each column has in more than half of the first rows; "" where none has."""
    found = []
    for column in range(width):
        kinds = Counter("number" if kind == "year" else kind for kind in map(kind_of, column_of(rows, column)))
        kind, times = kinds.most_common(1)[0] if kinds else ("", 0)
        found.append(kind if times * 2 > kinds.total() else "")
    return found


def named_columns(row: Cells, data: Sequence[Cells]) -> list[int]:
    """Return the columns of numbers or dates in which a row has a word, or a year that the data have not."""
    kinds = usual_kinds(data, len(row))
    found = []
    for column in where_filled(row):
        kind = kind_of(row[column])
        is_word = kind == "text" and not is_filler(row[column])
        is_year = kind == "year" and "year" not in map(kind_of, column_of(data, column))
        if kinds[column] in TYPED and (is_word or is_year):
            found.append(column)
    return found


def recurring_columns(row: Cells, data: Sequence[Cells]) -> list[int]:
    """Return the columns in which the data say what a row says; the row itself, if it comes again, is none of them."""
    others = [one for one in data[:NEAR] if list(one) != list(row)]
    return [column for column in where_filled(row) if text_of(row[column]) in column_of(others, column)]


def row_text(cells: Cells) -> str:
    """Return the words of a row, for a finding."""
    whole = " | ".join(text_of(cell) for cell in cells if text_of(cell))
    return whole if len(whole) <= _LONGEST else f"{whole[:_LONGEST]}…"


def has_usual_sorts(row: Cells, below: Sequence[Cells], columns: Iterable[int]) -> bool:
    """Tell whether most addresses, years, persons and keys of a row stand above others of their sort."""
    sorts = {column: sort for column in columns if (sort := _sort_of(text_of(row[column])))}
    alike = [column for column, sort in sorts.items() if _is_usual(sort, column_of(below, column))]
    return len(alike) * 2 >= max(1, len(sorts))


def _is_usual(sort: str, column: Sequence[str]) -> bool:
    return len(column) > 1 and sum(_sort_of(one) == sort for one in column) * 2 > len(column)


def _sort_of(text: str) -> str:
    """Return whether a text is an address, a year, a person or a key, and of what shape; "" for any other."""
    if _ADDRESS.fullmatch(text[:200]):
        return "address"
    if kind_of(text) == "year":
        return "year"
    if sum(map(str.isdecimal, text[:100])) > 2:
        return re.sub(r"\d", "9", re.sub(r"[^\W\d]+", "a", text[:100]))
    return "person" if len(text) < 60 and " " in text and is_name(text) else ""


def is_data(row: Cells, below: Sequence[Cells]) -> bool:
    """Say whether the first wide row is like those below it: something speaks for it, and nothing against."""
    below = [one for one in below if where_filled(one)]
    usual = usual_kinds(below, len(row))
    kinds = {column: kind_of(row[column]) for column in where_filled(row) if not is_filler(row[column])}
    if counts_up(row) or any(usual[at] in TYPED and kind not in {usual[at], "year"} for at, kind in kinds.items()):
        return False
    if any(kind in TYPED and kind == usual[column] for column, kind in kinds.items()):
        return not any(kind in TYPED and usual[column] == "text" for column, kind in kinds.items())
    if any(begins_series(text_of(row[column]), column_of(below, column)) for column in kinds):
        return True
    if named_columns(row, below):
        return False
    years = [text_of(row[column]) for column, kind in kinds.items() if kind == "year"]
    if len(years) > 1 and all(one < after for one, after in pairwise(years)):
        return False
    return has_usual_sorts(row, below, kinds) or len(recurring_columns(row, below)) >= max(2, len(kinds) / 3)


def counts_up(row: Cells) -> bool:
    """Say whether a row names its columns 1, 2, 3… beside at least one text."""
    numbers = [text_of(row[column]) for column in where_filled(row) if kind_of(row[column]) == "number"]
    has_both = 2 <= len(numbers) < len(where_filled(row))
    if not has_both or not all(number.isdecimal() and len(number) < 4 for number in numbers):
        return False
    return all(int(after) == int(before) + 1 for before, after in pairwise(numbers))


def find_figures(row: Cells) -> list[int]:
    """Return the columns in which a row has numbers, if they are several and do not count up."""
    figures = [column for column in where_filled(row) if kind_of(row[column]) == "number"]
    return figures if len(figures) > 1 and not counts_up(row) else []
