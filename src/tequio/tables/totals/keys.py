"""Totals by INEGI's keys: state 00, municipality 000 (or 01000), locality 0000, and so on down to the block.

Localities 9998 and 9999 add up those of one and two dwellings, which the census lists too. No sum is asked for, so
that tables of rates are understood; but a zero may also stand for “unknown”, so its rows must be called totals, or be
as many as each place has.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.tables.mexico import inegi
from tequio.tables.patterns import compile_lazily
from tequio.tables.totals import words
from tequio.tables.totals.figures import Figures, Label

_LEVELS = ("ent|entidad|estado|edo|agee", "mun|municipio|municipal|mpio|agem", "loc|localidad", "ageb", "mza|manzana")
_LOCALITY = 2
_BEFORE = r"(?:(?:clave|cve|id|cod|codigo|c|num|numero|no) ?(?:del? )?(?:la )?)?"
_AFTER = r"(?: (?:federativa|inegi|id|clave|cve|o .*))?"
_CALLED = [re.compile(f"{_BEFORE}(?:{one}){_AFTER}") for one in _LEVELS]
_JOINED = compile_lazily(rf"{_BEFORE}(?:geo\w*|inegi|ent ?mun|{_LEVELS[1]}|{_LEVELS[2]})?(?: geo\w*)?{_AFTER}|code")
_OF_MUNICIPALITY = compile_lazily(rf"{inegi.MUNICIPALITY}(?:[0-9]{{4}})?|[0-3][0-9]0{{3}}(?:[0-9]{{4}})?")
_NAMES = compile_lazily(rf"\b(?:{'|'.join(_LEVELS[:3])}|nom\w*|lugar|alcaldia)\b")
_MEASURE = compile_lazily(r"(?:\w+ ){0,2}(?:indicador|variable)")  # one that only the whole has is no total
_SMALL = r"localidades de (?:una|dos) viviendas?"


def find_by_keys(table: Figures) -> set[int]:
    """Return the rows whose key stands for a whole place, of which the table also has parts."""
    levels = _find_levels(table.labels)
    names = [one.cell for one in table.labels if _NAMES.search(one.called)]
    measures = [one.cell for one in table.labels if _MEASURE.fullmatch(one.called) and not one.has_gaps]
    found: set[int] = set()
    for level, key in levels.items():
        is_total = f"{key} IN (0, 9998, 9999)" if level == _LOCALITY else f"{key} = 0"
        if not table.ask(f"SELECT 1 FROM data WHERE {is_total} LIMIT 1"):
            continue
        above = ", ".join([*measures, *(one for at, one in levels.items() if at < level)]) or "0"
        is_top = " AND ".join(f"{one} = 0" for at, one in levels.items() if at > level) or "true"
        rows = (
            f"SELECT rowid AS id, hash({above}) AS parent, {key} AS key, {is_total} AS is_total, {is_top} AS is_top, "
            f"{table.amounts[0].value} AS amount, "
            f"CASE WHEN {is_total} THEN {_call_any(names, f'{words.WHOLE}|{_SMALL}')} END AS is_called, "
            f"CASE WHEN {is_total} THEN {_call_any(names, words.UNKNOWN)} END AS is_unknown FROM data"
        )
        found.update(one for (one,) in table.ask(_select_totals(rows)))
    return found


def _select_totals(rows: str) -> str:
    """Where the total needs the small localities to add up, they are not listed one by one, and are data."""
    return f"""
        WITH keyed AS MATERIALIZED ({rows}),
        places AS (
            SELECT parent, key, is_total, count(*) FILTER (is_top) AS size, sum(amount) FILTER (is_top) AS amount
            FROM keyed WHERE key IS NOT NULL GROUP BY ALL),
        parents AS (
            SELECT parent, max(size) FILTER (key = 0) = nullif(max(size) FILTER (NOT is_total), 0)
                AND sum(amount) FILTER (key = 0) <> 0 AS is_even,
                sum(amount) FILTER (key = 0) = sum(amount) FILTER (key <> 0)
                AND sum(amount) FILTER (is_total AND key <> 0) > 0 AS needs_all
            FROM places GROUP BY parent HAVING bool_or(NOT is_total))
        SELECT id FROM keyed JOIN parents USING (parent)
        WHERE is_total AND (is_called OR (is_even AND NOT is_unknown)) AND (key = 0 OR needs_all IS NOT true)
    """


def _call_any(cells: Sequence[str], pattern: str) -> str:
    return f"({' OR '.join(words.match_sql(one, pattern) for one in cells) or 'false'}) IS true"


def _find_levels(labels: Sequence[Label]) -> dict[int, str]:
    """Return the SQL of the key of each level that the table has, as a number within its parent."""
    levels: dict[int, str] = {}
    for one in labels:
        level = next((at for at, name in enumerate(_CALLED) if name.fullmatch(one.called)), -1)
        if level < 0 and not _JOINED.fullmatch(one.called):
            continue
        keys = [key for text in one.seen if re.fullmatch("[0-9]{1,9}|[0-9]{3}A", key := re.sub("[ '-]", "", text))]
        if len(keys) < 0.8 * len(one.seen):
            continue
        digits = f"translate({one.cell}, ' ''-', '')"
        number = f"coalesce(try_cast({one.cell} AS UINTEGER), try_cast({digits} AS UINTEGER))::BIGINT"
        if level == _LOCALITY and max(map(len, keys)) <= 4:
            levels.setdefault(level, number)
        elif width := _measure_joined(one.called, keys):
            # A shorter key is that of a larger place; any may have lost its first zero.
            whole = f"({number} * CASE WHEN {number} < 100 THEN 10000000 WHEN {number} < 100000 THEN 10000 ELSE 1 END)"
            parts = [f"({whole} // 10000000)", f"({whole} // 10000 % 1000)", f"({whole} % 10000)"]
            levels = dict(enumerate(parts[: 2 if width == 5 else 3])) | levels
        elif level >= 0:
            levels.setdefault(
                level, f"coalesce({number}, (hash({one.cell}) % 999)::INT + 10000)"
            )  # an AGEB may end in A
    return dict(sorted(levels.items()))


def _measure_joined(called: str, keys: Sequence[str]) -> int:
    """Return 5 or 9 for whole keys of municipalities or localities, among which some place is the first; else 0."""
    long = [one.zfill(5 if len(one) < 6 else 9) for one in keys if len(one) > 3]
    if not called or not _JOINED.fullmatch(called) or len(long) * 2 < len(keys):
        return 0
    is_named = bool(re.search(f"geo|inegi|{_LEVELS[1]}|{_LEVELS[2]}", called)) or any(one[2:5] == "001" for one in long)
    fit = sum(bool(_OF_MUNICIPALITY.fullmatch(one)) for one in long)
    return max(map(len, long)) if is_named and fit >= 0.9 * len(long) else 0
