"""Telephones that no heading announces: a list of people with a column of nothing but ten digits."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.files.screening.columns import CONTACTS, MOST, lists_officials
from tequio.tables import engine
from tequio.tables.loading import Loaded
from tequio.tables.mexico import telephone
from tequio.tables.mexico.shape import words
from tequio.tables.personal import kinds
from tequio.tables.personal.suspicion import Confidence, Suspicion


def suspect_telephones(table: Loaded, told: Sequence[Suspicion]) -> list[Suspicion]:
    """Return the columns of a list of people that hold telephones whatever they are called, unless they only count."""
    people = [one for one in told if one.kind == kinds.NAME.code and one.needs_decision]
    plain = {column: words(column) for column in table.columns}
    if not people or lists_officials(plain, people):
        return []
    known = {one.column for one in told if one.kind in CONTACTS and one.cells}
    asked = [one for one in table.columns if one not in known and not kinds.COUNTING_HEADER.search(plain[one])]
    is_list = any(one.share > MOST for one in people)
    found = (_suspect_column(table, column) for column in asked)
    return [one for one in found if (is_list and one.share > MOST) or (one.cells and _is_announced(table, one.column))]


def _is_announced(table: Loaded, column: str) -> bool:
    """Tell whether a cell among a column's own announces telephones: a second table stands there, with its header."""
    text = engine.quote_name(column)
    asked = f"SELECT DISTINCT {text} FROM data WHERE {text} SIMILAR TO '[^0-9]{{3,40}}' LIMIT 1000"  # noqa: S608 quoted
    return any(kinds.TELEPHONE.header.search(words(cell)) for (cell,) in table.connection.execute(asked).fetchall())


def _suspect_column(table: Loaded, column: str) -> Suspicion:
    text = f"CAST({engine.quote_name(column)} AS VARCHAR)"
    shape = engine.quote_text(telephone.SHAPE)
    counts = f"count(*) FILTER (WHERE regexp_full_match({text}, {shape})), count(nullif({text}, ''))"
    asked = f"SELECT {counts} FROM data"  # noqa: S608 the name of the column is quoted
    cells, filled = table.connection.execute(asked).fetchone() or (0, 0)
    return Suspicion(kinds.TELEPHONE.code, column, cells, filled, Confidence.LIKELY)
