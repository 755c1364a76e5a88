"""Two ways to make all columns coarser that single people out together, and how many rows each would leave alone."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import duckdb

from tequio.tables.engine import quote_name
from tequio.tables.personal import coarser, decisions
from tequio.tables.personal.decisions import Do
from tequio.tables.personal.suspicion import Coarsening
from tequio.tables.personal.traits import Trait

# How a column that tells this can be made coarser, the least loss first.
OFFERS: Mapping[str, Sequence[Do]] = {
    Trait.AGE: (Do.BANDS,),
    Trait.SEEMING_AGE: (Do.BANDS,),
    Trait.BIRTH: (Do.YEAR, Do.MONTH),
    Trait.DAY: (Do.MONTH, Do.YEAR),
    Trait.POINT: (Do.GRID,),
    Trait.POSTAL: (Do.PREFIX,),
    Trait.LOCALITY_KEY: (Do.MUNICIPALITY, Do.STATE),
    Trait.MUNICIPALITY_KEY: (Do.STATE,),
}
_AGES = dict.fromkeys((Trait.AGE, Trait.SEEMING_AGE), Do.BANDS) | {Trait.BIRTH: Do.YEAR}
_LEFT_OUT = dict.fromkeys((Trait.NEAR, Trait.POINT, Trait.DAY_OF_MONTH), Do.DROP)
_WAYS: Mapping[str, Mapping[Trait, Do]] = {
    "months": _AGES | _LEFT_OUT | {Trait.DAY: Do.MONTH, Trait.POSTAL: Do.PREFIX, Trait.LOCALITY_KEY: Do.MUNICIPALITY},
    "years": _AGES
    | _LEFT_OUT
    | dict.fromkeys((Trait.POSTAL, Trait.FAR, Trait.MONTH), Do.DROP)
    | {Trait.DAY: Do.YEAR, Trait.LOCALITY_KEY: Do.STATE, Trait.MUNICIPALITY_KEY: Do.STATE},
}
_USUAL: Mapping[Do, Mapping[str, Any]] = {Do.BANDS: {"width": 10}, Do.PREFIX: {"digits": 3}}


def write_decisions(changes: Sequence[tuple[str, str]]) -> list[dict[str, Any]]:
    """Return the changes of a coarsening as decisions are written."""
    return [{"column": column, "do": do, **_USUAL.get(Do(do), {})} for column, do in changes]


def try_coarsenings(
    connection: duckdb.DuckDBPyConnection, source: str, known: Mapping[str, Trait], row_keys: Sequence[str] = ()
) -> tuple[Coarsening, ...]:
    """Measure, in one pass, each way that differs from the others. Each different cell is made coarser only once.

    Every way leaves out the `row_keys`: whoever knows a folio finds its person, and folios tell the order of the days.
    A way that leaves nobody alone comes first.
    """
    ways: dict[str, dict[str, Do]] = {}
    for code, usual in _WAYS.items():
        changes = {column: usual[trait] for column, trait in known.items() if trait in usual}
        if changes and (way := changes | dict.fromkeys(row_keys, Do.DROP)) not in ways.values():
            ways[code] = way
    keys: dict[str, list[str]] = {code: [] for code in ways}
    joins = []
    for at, column in enumerate(known):
        cell, made = quote_name(column), []
        for code, changes in ways.items():
            if column not in changes:
                keys[code].append(f"rows_.{cell}")
            elif changes[column] is not Do.DROP:
                (decision,) = decisions.parse(write_decisions([(column, changes[column])])).columns
                made.append(f"hash({coarser.expression(decision)}) AS {code}_")
                keys[code].append(f"coalesce(made{at}.{code}_, hash(NULL))")
        if made:
            different = f"SELECT {cell} AS fine, {', '.join(made)} FROM (SELECT DISTINCT {cell} FROM {source})"
            joins.append(f"LEFT JOIN ({different}) AS made{at} ON made{at}.fine = rows_.{cell}")
    hashes = ", ".join(f"hash({', '.join(some) or 0}) AS {code}_" for code, some in keys.items())
    alone = connection.execute(
        f"SELECT {', '.join(f'count({code}_)' for code in ways)} FROM (SELECT * FROM (SELECT {hashes} FROM {source} AS "
        f"rows_ {' '.join(joins)}) GROUP BY GROUPING SETS ({', '.join(f'{code}_' for code in ways)}) "
        "HAVING count(*) = 1)"
    ).fetchall()[0]
    tried = (
        Coarsening(code, tuple((column, str(do)) for column, do in ways[code].items()), n if len(keys[code]) > 1 else 0)
        for code, n in zip(ways, alone, strict=True)
    )
    return tuple(sorted(tried, key=lambda one: one.alone > 0))
