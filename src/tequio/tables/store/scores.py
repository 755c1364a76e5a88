"""The quality of a version, as a catalogue keeps it: it judges the published table, not the file that it came from."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from tequio.kit.tongue import gettext_noop as _
from tequio.tables import quality
from tequio.tables.assessment import Assessment
from tequio.tables.finding import Finding, Severity
from tequio.tables.personal.decisions import Decisions, Do
from tequio.tables.reports import mending
from tequio.tables.store.publishing import Version
from tequio.tables.store.screening import Screened

# Warnings about how the file was written or laid out. The published table has none of it.
_MENDED = frozenset({
    "spaces-at-ends", "mixed-encodings", "column-name-repeated", "stray-quote", "header-repeated", "comment-rows",
    "units-row", "subtotal-rows", "mean-row", "totals-row", "footer-row", "stray-row", "section-row", "rule-rows",
})  # fmt: skip
# A note tells how the file was read. These also tell a reader something about the table.
_LASTING = frozenset({
    "far-away", "words-for-missing", "unit-dropped", "in-utc", "numbers-among-text", "zones-kept", "merged-cells",
})  # fmt: skip
# Cells that the published table still writes unlike the others of their column; and columns that it does so with.
_UNLIKE_CELLS = frozenset({"zeros-lost", "not-of-pattern"})
_UNLIKE_COLUMNS = frozenset({"mixed-currencies", "mixed-marks", "mixed-scales"})


def select_lasting(findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings that are still true of the published table."""
    return [
        one
        for one in findings
        if one.code not in _MENDED and (one.is_loss or one.code in _LASTING or one.severity is not Severity.NOTE)
    ]


def tell_scores(screened: Screened, unread: int = 0) -> list[dict[str, Any]]:
    """Tell the four families; in a version, the cells that could not be read have no value."""
    found = replace(screened.found, findings=select_lasting(screened.found.findings))
    intrinsic, contextual, accessible, _columns = quality.scores(found)
    scores = (intrinsic, replace(contextual, good=contextual.good - unread), accessible, _score_coherence(found))
    return [
        {"family": str(one.family), "good": one.good, "all": one.all, "points": one.points}
        | {"text": mending.say_in_both(one)}
        for one in scores
    ]


def _score_coherence(found: Assessment) -> quality.Score:
    """Count cells, not columns: one slip does not weigh as much as a column in disorder."""
    filled = {one.name: one.filled for one in found.columns}
    unlike = {one.name: one.misspelt for one in found.columns}
    for one in found.findings:
        if one.column in filled and one.code in _UNLIKE_CELLS | _UNLIKE_COLUMNS:
            unlike[one.column] += one.count if one.code in _UNLIKE_CELLS else filled[one.column]
    good = sum(max(0, cells - unlike[name]) for name, cells in filled.items())
    says = _("Cells written in the same way as the rest of their column: %(good)s of %(all)s.")
    return quality.Score(quality.Family.COHERENT, good, sum(filled.values()), says)


def tell_quality(screened: Screened, version: Version, decided: Decisions, delivered: int) -> dict[str, Any]:
    """Tell everybody how good a version is; `delivered` counts the columns of its file."""
    found = (*select_lasting(screened.found.findings), *screened.findings, *version.findings)
    findings = [mending.tell_publicly(one) for one in found if not one.code.startswith("personal-")]
    told: dict[str, Any] = {"findings": findings[: mending.MOST_FINDINGS]}
    told["scores"] = tell_scores(screened, version.unread)
    if screened.is_treated:
        left = decided.by or screened.table.columns
        coarser = [one.column for one in decided.columns if one.column in left and one.do is not Do.KEEP]
        told["treatment"] = {"dropped": delivered - len(left), "coarser": coarser, "counts": bool(decided.by)}
    return told
