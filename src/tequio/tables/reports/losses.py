"""What whoever hands a table on must say of it: what it lacks of its file, and what was read in doubt."""

from __future__ import annotations

from collections.abc import Iterable

from tequio.tables.finding import Finding, Severity

# The table has these just as its file does.
_AS_WRITTEN = frozenset({"spaces-at-ends", "written-several-ways", "rows-repeated", "empty-column"})
_TOLD = frozenset({"words-for-missing", "totals-set-aside", "unit-dropped", "cover-sheet", "other-sheets"})


def select_doubts(findings: Iterable[Finding]) -> list[Finding]:
    """Return the losses, the other errors and warnings about how it was read, and what was emptied or passed over."""
    return [
        one
        for one in findings
        if is_lost(one) or one.code in _TOLD or (one.severity is not Severity.NOTE and one.code not in _AS_WRITTEN)
    ]


def is_lost(finding: Finding) -> bool:
    """Tell whether a typed table lacks what a finding is about; a cell that is no value of its column stays empty."""
    return finding.is_loss or finding.code == "not-a-value"
