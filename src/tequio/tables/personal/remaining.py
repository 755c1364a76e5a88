"""Who can still be singled out in a table after its treatment.

A scan lets a few rows pass that are alone in wide groups. Here the columns are known to have singled people out, so a
range of ages or a year counts like any other value, and so does each row.
"""

from __future__ import annotations

from collections.abc import Sequence

import duckdb

from tequio.tables import engine
from tequio.tables.personal import combination
from tequio.tables.personal.rows import Number, source_with_places
from tequio.tables.personal.sifting import MOST_ROWS
from tequio.tables.personal.suspicion import COMBINATION, STILL_ALONE, Confidence, Suspicion
from tequio.tables.personal.traits import Trait


def list_telling(columns: Sequence[str], first: Sequence[Suspicion]) -> list[str]:
    """Return those of some columns by which a person may be known, in a table of which `first` was suspected."""
    telling = {one.column for one in first if one.kind == COMBINATION and one.trait != Trait.SENSITIVE}
    return [one for one in columns if one in telling]


def suspect_remaining(
    connection: duckdb.DuckDBPyConnection,
    table: str,
    delivered: Sequence[str],
    first: Sequence[Suspicion],
    number: Number,
) -> list[Suspicion]:
    """Suspect the columns by which rows of a treated table are still alone; it has the order of the delivered one."""
    if not any(one.kind == COMBINATION for one in first):
        return []
    columns = [str(row[0]) for row in connection.execute(f"DESCRIBE {engine.quote_name(table)}").fetchall()]
    source, place = source_with_places(table, columns)
    before = list_telling(delivered, first)

    def count_alone(left: Sequence[str]) -> tuple[list[str], int, int, Sequence[int]]:
        known = [one for one in before if one in left]
        if len(known) < 2:
            return [], 0, 0, ()
        texts = [f"CAST({engine.quote_name(one)} AS VARCHAR)" for one in known]
        asked = combination.select_alone(texts, source, place, is_birth=True, most_rows=MOST_ROWS)
        ((rows, alone, firsts),) = connection.execute(asked).fetchall()
        return known, rows, alone, firsts

    known, rows, alone, firsts = count_alone(columns)
    if not alone:
        return []
    together, at = tuple(one for one in columns if one in known), tuple(map(number, firsts))
    enough = tuple(one for one in together if not count_alone([other for other in columns if other != one])[2])
    return [
        Suspicion(STILL_ALONE, one, alone, rows, Confidence.LIKELY, rows=at, together=together, enough=enough)
        for one in together
    ]
