"""Totals that are a category: “Total” beside “Hombres” and “Mujeres”, “Nacional” beside the states, in any order.

The rows so called are compared with the others that are alike in every other column. Where they are rates, which do
not add up, the column must be one of places, sexes or ages, with one such row in each group.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from tequio.tables.engine import quote_text
from tequio.tables.patterns import compile_lazily
from tequio.tables.totals import words
from tequio.tables.totals.figures import ONE, Figures, Label, select_rest

_MOST = 4  # words of a column that are tried
_LEVELS = 4  # times that the other rows may hold the whole, with their own subtotals
_MOSTLY, _NEARLY_ALL = 0.66, 0.9
_BITS = 12  # that the sums must tell, where the word alone tells little
_PLACES = compile_lazily(r"(?:nom\w* (?:del? )?(?:la )?)?(?:entidad|ent|estado|municipio|mun|alcaldia|localidad|loc)")
_DIVIDES = compile_lazily(r"\b(?:entidad|ent|municipio|mun|alcaldia|localidad|region|sexo|edad)\b")


def list_labels(table: Figures) -> Iterator[tuple[Label, str]]:
    """Yield the words that may stand for all the others of their column, the rarest first."""
    tried = set[str]()  # a merged cell says the same in many columns
    for one in table.labels:
        folded = Counter[str]()
        for text, times in Counter([*one.seen, *_find_unseen(table, one)]).items():
            if len(text) < 50 and words.MAY_BE_TOTAL.fullmatch(label := words.fold_label(text)):
                folded[label] += times
        folded = Counter({label: times for label, times in folded.items() if label not in tried})
        tried.update(label for label in folded if not re.fullmatch(words.WHOLE, label))
        yield from ((one, label) for label, _times in reversed(folded.most_common(_MOST)))
        if one.has_gaps and is_of_places(one):  # a state's own row names no municipality
            yield one, ""


def list_halves(table: Figures, found: Collection[int]) -> Iterator[tuple[Label, str]]:
    """Yield the names whose rows hold just half of what is left: they may be its total, however they are called."""
    for one in table.labels:
        sums = f"SELECT {one.cell} AS said, sum({table.amounts[0].value}) AS held FROM data WHERE {select_rest(found)}"
        is_half = "held > 0 AND 2 * held = sum(held) OVER () AND count(*) OVER () > 2"
        halves = table.ask(f"SELECT said FROM ({sums} GROUP BY 1) QUALIFY {is_half}")
        yield from ((one, label) for (said,) in halves if (label := words.fold_label(said or "")))


def _find_unseen(table: Figures, column: Label) -> list[str]:
    """Return the words for a whole in a column of places of a long table: sorted by name, it stands anywhere."""
    if table.last <= len(column.seen) or not _DIVIDES.search(column.called) or column.seen[0][-1].isdigit():
        return []
    asked = f"{_select_different(column, words.match_sql('said', words.WHOLE))} ORDER BY 1 LIMIT {_MOST}"
    return [one for (one,) in table.ask(asked)]


def _select_different(column: Label, where: str) -> str:
    """Return the query of a column's different cells, as `said`. Behind DISTINCT, DuckDB would test every row."""
    cells = f"SELECT max({column.cell}) AS said FROM {column.source} GROUP BY {column.cell}"
    return f"SELECT said FROM ({cells}) WHERE {where}"


def find_by_label(table: Figures, column: Label, label: str, found: Collection[int]) -> set[int]:
    """Return the rows that are called so, if they are totals; not those whose parts the table lacks."""
    fullest = max(len(one.seen) for one in table.labels)
    sparse = [one.cell for one in table.labels if len(one.seen) * 2 <= fullest]
    # A name that is written once may stand for the empty cells below it too.
    filled = _find_called(table, column, label, found, sparse) if label and column.cell in sparse else set()
    return filled or _find_called(table, column, label, found, [])


def _find_called(table: Figures, column: Label, label: str, found: Collection[int], sparse: Sequence[str]) -> set[int]:
    others = [one.cell for one in table.labels if one is not column]
    above = ", ".join(f"last_value({one} IGNORE NULLS) OVER (ORDER BY rowid) AS {one}" for one in sparse)
    rows = f"(SELECT rowid, * REPLACE ({above}) FROM data)" if sparse else "data"
    same = _select_different(column, f"{words.fold_sql('said')} = {quote_text(label)}")
    is_whole = f"({column.cell} IN ({same})) IS true" if label else f"{column.cell} IS NULL"
    if found and not table.ask(f"SELECT 1 FROM data WHERE {is_whole} AND {select_rest(found)} LIMIT 1"):
        return set()
    cells = [f"rowid AS id, {is_whole} AS is_whole, {column.cell} AS part"]
    cells += (f"hash({one}) AS by{at}" for at, one in enumerate(others))
    cells += (f"{one.value} AS amount{at}" for at, one in enumerate(table.amounts))
    table.connection.execute(
        f"CREATE TEMP TABLE called AS SELECT {', '.join(cells)} FROM {rows} WHERE {select_rest(found)}"
    )
    try:
        for tried, by in enumerate(_list_groupings(table, len(others))):
            if _is_total(table, column, label, by, needs_sums=bool(sparse or tried)):
                asked = f"SELECT id FROM called WHERE is_whole AND {by} IN (SELECT {by} FROM called WHERE NOT is_whole)"
                return {one for (one,) in table.ask(asked)}
        return set()
    finally:
        table.connection.execute("DROP TABLE called")


def _list_groupings(table: Figures, count: int) -> Iterator[str]:
    """Yield the SQL of a row's group, by the columns in which the totals say what others do: not a key or a folio.

    Then without those in which few others say it: a “-” that one municipality has too.
    """
    shares = (
        f"(SELECT coalesce(avg((by{at} IN (SELECT by{at} FROM called WHERE NOT {these}))::INT), 0) "
        f"FROM called WHERE {these})"
        for these in ("is_whole", "(NOT is_whole)")
        for at in range(count)
    )
    (found,) = table.ask(f"SELECT {', '.join(shares)}") if count else [()]
    shared = [at for at in range(count) if found[at] >= 0.5]
    wide = [at for at in shared if found[count + at] >= _MOSTLY]
    yield from dict.fromkeys(f"hash({', '.join(f'by{at}' for at in some) or 0})" for some in (shared, wide))


def _is_total(table: Figures, column: Label, label: str, by: str, *, needs_sums: bool) -> bool:
    for at, amount in enumerate(table.amounts):
        ((groups, several, exact, bits, near, alone, above, within, most, parts),) = table.ask(_compare_groups(by, at))
        if not groups or not several:
            continue
        is_whole, is_even = bool(re.fullmatch(words.WHOLE, label)), alone >= _NEARLY_ALL * groups
        if not label and amount.is_rate and is_even and groups > 1 and within == groups:
            return True
        if exact >= _MOSTLY * groups and (bits >= _BITS or (is_whole and is_even and bits >= 2)):
            return True
        if needs_sums:
            continue
        if re.fullmatch(words.SURE, label) and several >= _MOSTLY * groups:
            return True
        if not (is_whole and is_even):
            continue
        is_many, is_above = groups > 2 or parts > 7, above >= _NEARLY_ALL * groups
        if is_above and (
            (is_many and near >= _NEARLY_ALL * groups) or (re.fullmatch(words.PLAIN, label) and parts > 3)
        ):
            return True
        is_rate = (amount.is_rate or most <= 100 * ONE) and within >= _NEARLY_ALL * groups
        if (
            label != words.PLACE
            and divides(column)
            and (is_rate or (is_above and is_many) or re.fullmatch(words.COUNTRY, label))
        ):
            return True
    return False


def _compare_groups(by: str, at: int) -> str:
    """Return the query of how many groups have a total, and of how it stands to the other rows in how many."""
    value = f"amount{at}"
    return f"""
        WITH groups AS (
            SELECT count(*) FILTER (is_whole) AS wholes, count(*) FILTER (NOT is_whole) AS parts,
                count(DISTINCT part) FILTER (NOT is_whole) AS names, sum({value}) FILTER (is_whole) AS whole,
                sum({value}) FILTER (NOT is_whole) AS added, min({value}) FILTER (NOT is_whole) AS low,
                max({value}) FILTER (NOT is_whole) AS high, bool_and({value} % {ONE} = 0) AS is_round
            FROM called GROUP BY {by} HAVING whole <> 0 AND added IS NOT NULL),
        compared AS (
            SELECT *, gcd(whole::HUGEINT, gcd(low, high)) AS unit,
                least({_LEVELS}, greatest(1, round(added / whole))) AS times, abs(added - times * whole) AS off,
                off = 0 OR (off <= CASE WHEN is_round THEN {ONE} ELSE {ONE // 10} END * sqrt(parts)
                    AND off * 50 < abs(whole)) AS is_right,
                is_right AND (times = 1 OR (high < whole AND parts > 2 * times * wholes)) AS is_exact
            FROM groups)
        SELECT count(*), count_if(parts > wholes), count_if(is_exact),
            coalesce(sum(log2(1 + abs(whole) / (2 * off + unit))) FILTER (is_exact AND parts > wholes), 0),
            count_if(parts > wholes AND added / whole BETWEEN 0.9 AND 1.02),
            count_if(parts > wholes AND names * wholes >= {_MOSTLY} * parts AND (wholes = 1 OR is_exact)),
            count_if(whole >= high), count_if(whole BETWEEN low AND high), max(high), max(parts)
        FROM compared
    """


def divides(column: Label) -> bool:
    """Tell whether the values of a column are the parts of one whole."""
    return bool(_DIVIDES.search(column.called)) or _are_states(column.seen)


def is_of_places(column: Label) -> bool:
    """Tell whether a column names states, municipalities or localities."""
    return bool(_PLACES.fullmatch(column.called))


def _are_states(seen: Sequence[str]) -> bool:
    return sum(words.fold_label(one) in words.STATES for one in set(seen)) * 2 > len(set(seen))
