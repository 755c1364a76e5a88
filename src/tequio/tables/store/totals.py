"""Totals that stay in a published table are marked by one more column, which goes wherever the rows go."""

from __future__ import annotations

from dataclasses import replace

from tequio.kit.tongue import gettext_noop as _
from tequio.kit.tongue import ngettext, sentence, spoken
from tequio.tables import engine
from tequio.tables.assessment import Assessment
from tequio.tables.checked import Held
from tequio.tables.finding import Finding, note
from tequio.tables.headings import name_columns
from tequio.tables.kinds.reading import Kind, Reading
from tequio.tables.profiling import Column
from tequio.tables.totals.name import MARK, find_mark

_READING = Reading(Kind.BOOLEAN, yes=("true",), no=("false",))
_MEANS = _(
    "True in the rows that are totals or subtotals of other rows. Leave them out before you add up, count or rank."
)


def mark_totals(held: Held) -> Held:
    """Add the column to a table that has totals, unless it came with one that marks them all."""
    table = held.table
    if not table.totals:
        return held
    ids, is_marked = f"rowid IN (SELECT {engine.list_numbers(table.totals)})", "false"
    if own := _find_own(held.found):
        is_marked = (
            f"list_contains([{', '.join(map(engine.quote_text, own.reading.yes))}], {engine.quote_name(own.name)})"
        )
        asked = f"SELECT bool_and({is_marked} IS true) FROM data WHERE {ids}"
        if table.connection.execute(asked).fetchall()[0][0]:
            return held
    name = name_columns([*table.columns, MARK])[0][-1]
    table.connection.execute(f"ALTER TABLE data ADD COLUMN {name} VARCHAR DEFAULT 'false'")
    table.connection.execute(f"UPDATE data SET {name} = 'true' WHERE {ids} OR {is_marked}")
    column = Column(name, _READING, table.rows, table.rows, 2, False, 4, 5, "false", "true", None, 0, 0)
    found = replace(held.found, columns=[*held.found.columns, column])
    return replace(held, table=replace(table, columns=[*table.columns, name]), found=found)


def describe_mark(found: Assessment) -> dict[str, str]:
    """Return what the dictionary says of the column, by its name; nothing if the table has none."""
    own = _find_own(found)
    return {own.name: sentence(_MEANS, {}, spoken("es"))} if own else {}


def explain_mark(database: engine.Readable, found: Assessment) -> list[Finding]:
    """Say of a version how many rows are marked, and what follows from it."""
    if (own := _find_own(found)) is None:
        return []
    with engine.read_database(database) as connection:
        ((count,),) = connection.execute(f"SELECT count(*) FROM data WHERE {engine.quote_name(own.name)}").fetchall()
    says = ngettext(
        "Column “%(column)s” marks 1 row as a total. The sums, charts and maps of this site leave it out.",
        "Column “%(column)s” marks %(n)s rows as totals. The sums, charts and maps of this site leave them out.",
    )
    return [note("totals-marked", says, count=count, column=own.name)] if count else []


def _find_own(found: Assessment) -> Column | None:
    name = find_mark((one.name, one.reading.kind.upper()) for one in found.columns)
    return next((one for one in found.columns if one.name == name), None)
