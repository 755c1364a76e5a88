"""From the table that was delivered to the one that may be published: treated as was decided, and searched again.

Leaving out a column never clears another one of its suspicion; only columns that single people out together are judged
by what is left, ranges and years included. A treated table is sorted by its own cells and numbered anew: the order of a
file that was sorted by name would tell the names.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from tequio.kit.tongue import gettext_noop as _
from tequio.tables.assessment import Assessment, assess
from tequio.tables.checked import Held
from tequio.tables.finding import Finding
from tequio.tables.limits import Unreadable
from tequio.tables.loading import Loaded
from tequio.tables.personal import decisions as deciding
from tequio.tables.personal import treatment
from tequio.tables.personal.coarsening import OFFERS, write_decisions
from tequio.tables.personal.combination import has_exact_age
from tequio.tables.personal.decisions import OFFICIALS, Decision, Decisions, Do
from tequio.tables.personal.findings import list_kept_keys
from tequio.tables.personal.officials import list_official_names
from tequio.tables.personal.remaining import suspect_remaining
from tequio.tables.personal.scan import scan
from tequio.tables.personal.suspicion import COMBINATION, STILL_ALONE, Confidence, Suspicion
from tequio.tables.personal.traits import Trait
from tequio.tables.reports.mending import list_columns

# By column, the kinds of personal data that somebody had before them when deciding, and how sure each was.
Seen = Mapping[str, Mapping[str, str]]

_SURENESS = [Confidence.POSSIBLE, Confidence.LIKELY, Confidence.CERTAIN]
_NEVER_A_NAME = frozenset({"curp", "rfc", "clabe", "ine", "email"})


@dataclass(frozen=True)
class Screened:
    """A table after its treatment. It is published only if nothing is `open` and the decisions met no `problem`."""

    table: Loaded
    found: Assessment
    suspicions: Sequence[Suspicion]
    open: Sequence[Suspicion]
    is_treated: bool = False
    findings: Sequence[Finding] = field(default=())
    problem: Unreadable | None = None


def refuse_named_people(table: Loaded) -> None:
    """Refuse a table whose first row of people was taken for its header: names of columns are published as they are."""
    table.connection.execute(
        "CREATE OR REPLACE TEMP TABLE shown AS SELECT unnest(?::VARCHAR[]) AS shown", [table.columns]
    )
    if any(one.needs_decision and one.kind in _NEVER_A_NAME for one in scan(table.connection, "shown")):
        says = _("Its first row holds personal data. Put a row above it that gives each column a name.")
        raise Unreadable("personal-in-header", says)


def select_decisions(held: Held, written: Sequence[Mapping[str, Any]], seen: Seen) -> Decisions:
    """Return the decisions that still hold: their column is there, and holds nothing that was not seen in it."""
    decided = deciding.parse(list(written))
    news = {one.column for one in held.found.suspicions if _is_news(one, seen)}
    officials = list_official_names(held.table.columns, held.found.suspicions) if decided.names_officials else []
    kept = [Decision(one, Do.KEEP, OFFICIALS) for one in officials if not decided.find(one)]
    holding = (
        one
        for one in (*decided.columns, *kept)
        if one.column in held.table.columns and (one.do is Do.DROP or one.column not in news)
    )
    return replace(decided, columns=tuple(holding))


def _is_news(suspicion: Suspicion, seen: Seen) -> bool:
    known = seen.get(suspicion.column, {}).get(suspicion.kind)
    is_seen = known is not None and _SURENESS.index(Confidence(known)) >= _SURENESS.index(suspicion.confidence)
    return suspicion.needs_decision and not is_seen


def list_altered(columns: Sequence[str], decided: Decisions) -> set[str]:
    """Return the columns that are not published as they were delivered."""
    altered = {one.column for one in decided.columns if one.do is not Do.KEEP}
    return altered | {one for one in columns if decided.by and one not in decided.by}


def treat_table(held: Held, decided: Decisions, seen: Seen) -> Screened:
    """Do what was decided; if that changes anything, the table that was held is gone afterwards."""
    first = [one for one in held.found.suspicions if one.needs_decision]
    undecided = deciding.find_undecided(first, decided)
    altered = list_altered(held.table.columns, decided)
    if not altered and not decided.by:
        return Screened(held.table, held.found, first, undecided)
    connection = held.table.connection
    try:
        treated = treatment.apply(connection, "data", decided, "treated")
    except Unreadable as problem:
        return Screened(held.table, held.found, first, undecided, problem=problem)
    is_coarser = not decided.by and any(one.kind == COMBINATION and one.column in altered for one in first)
    alone = suspect_remaining(connection, "treated", held.table.columns, first, held.table.number) if is_coarser else []
    connection.execute("DROP TABLE data")
    connection.execute("CREATE TABLE data AS SELECT COLUMNS(*)::VARCHAR FROM treated ORDER BY ALL")
    connection.execute("DROP TABLE treated")
    of_file = [one for one in held.table.findings if not list_columns(one, altered)]
    table = Loaded(connection, list(treated.columns), treated.rows, 2, [], of_file)
    table.about, table.texts = held.table.about, set(held.table.texts) & set(table.columns)
    found = _restore_repeated(assess(table), held.found)
    known = {(one.column, one.kind) for one in first}
    again = [replace(one, rows=()) for one in found.suspicions if one.needs_decision]
    if is_coarser and not has_exact_age({one.trait for one in again}):  # `alone` has judged those columns
        again = [one for one in again if one.kind != COMBINATION]
    fresh = [one for one in again if (one.column, one.kind) not in known]
    left = [
        *(one for one in undecided if one.kind != COMBINATION),
        *deciding.find_undecided(again, decided),
        *(one for one in fresh if _is_news(one, seen) and not (decided.by and one.kind == COMBINATION)),
        *(() if _is_answered_for(alone, decided, seen) else alone),
    ]
    said = [*treated.findings(), *list_kept_keys(first, treated.columns if is_coarser else ())]
    return Screened(table, found, [*alone, *first, *fresh], left, True, said)


def _restore_repeated(treated: Assessment, delivered: Assessment) -> Assessment:
    """Count as repeated only the rows that came so: those that a treatment made alike are different people."""
    came = [one for one in delivered.findings if one.code == "rows-repeated"]
    findings = [told for one in treated.findings for told in (came if one.code == "rows-repeated" else [one])]
    return replace(treated, findings=findings)


def coarsen_table(held: Held, code: str) -> Screened:
    """Treat a table in one of the ways that its check offered. Raises Unreadable."""
    offered = next((one.coarsenings for one in held.found.suspicions if one.coarsenings), ())
    if not offered:
        raise Unreadable("nothing-to-coarsen", _("No columns of this table were found to single people out together."))
    way = next((one for one in offered if one.code == code), offered[0])  # two ways that are alike are offered once
    screened = treat_table(held, deciding.parse(write_decisions(way.changes)), {})
    if screened.problem:
        raise screened.problem
    return screened


def _is_answered_for(alone: Sequence[Suspicion], decided: Decisions, seen: Seen) -> bool:
    """Tell whether somebody read that rows are still alone, decided about each column, and gave a reason for one."""
    chosen = [decided.find(one.column) for one in alone]
    has_reason = any(one and one.do is Do.KEEP for one in chosen)
    return has_reason and all(chosen) and not any(_is_news(one, seen) for one in alone)


def offer_coarser(found: Assessment, suspicions: Sequence[Suspicion], column: str) -> list[Do]:
    """Return the ways in which a column can be made coarser; a key, a name or a text has none."""
    kinds = {one.kind for one in suspicions if one.column == column}
    if not kinds <= {COMBINATION, STILL_ALONE, "birth", "coordinates"}:
        return []
    if "birth" in kinds:
        return list(OFFERS[Trait.BIRTH])
    if "coordinates" in kinds:
        return list(OFFERS[Trait.POINT])
    return [do for one in suspicions if one.column == column for do in OFFERS.get(one.trait, ())]
