"""Findings without the text that may be a person's: a report and a log are passed on where their file is not."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tequio.tables.finding import Finding
from tequio.tables.loading import Loaded
from tequio.tables.personal.scan import scan
from tequio.tables.personal.suspicion import Suspicion
from tequio.tables.totals.choice import CODES, Totals

# Their columns have names of their own, by which nothing was judged.
_OTHER_TABLES = ("second-table", "table-above")


def mask_findings(table: Loaded, findings: Sequence[Finding], suspicions: Sequence[Suspicion]) -> list[Finding]:
    """Return the findings of a table, with only the rows of those that are about a personal column or row.

    Of a whole row that was read or set aside, any cell may be the personal one. Titles are judged by themselves.
    """
    hidden = {one.column for one in suspicions if one.needs_decision}
    whole = [one for one in table.findings if not one.column]
    titles = [one for one in whole if one.code == "header-below-title"]
    masked = titles if _show_somebody(table, titles) else []
    lost = [one for one in whole if one.is_loss or one.code == CODES[Totals.ASIDE]]
    if hidden or any(one.code in _OTHER_TABLES for one in lost) or _show_somebody(table, lost):
        masked += (one for one in whole if one.is_loss or any(at.row >= table.first for at in one.examples))
    return [drop_text(one) if one in masked or hidden & set(one.column.split(", ")) else one for one in findings]


def drop_text(finding: Finding) -> Finding:
    """Return a finding with its rows, and without what stands in them."""
    return replace(finding, examples=tuple(replace(one, text="") for one in finding.examples if one.row))


def _show_somebody(table: Loaded, findings: Sequence[Finding]) -> bool:
    """Tell whether rows that findings show may hold personal data: the search of the table does not see them."""
    shown = [at.text for one in findings for at in one.examples if at.text]
    if not shown:
        return False
    table.connection.execute("CREATE OR REPLACE TEMP TABLE shown AS SELECT unnest(?::VARCHAR[]) AS shown", [shown])
    return any(one.needs_decision for one in scan(table.connection, "shown"))
