"""The quality of a version, as a catalogue keeps it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from tequio.tables import quality
from tequio.tables.personal.decisions import Decisions, Do
from tequio.tables.reports import mending
from tequio.tables.store.publishing import Version
from tequio.tables.store.screening import Screened


def tell_scores(screened: Screened, unread: int = 0) -> list[dict[str, Any]]:
    """Tell the four families; in a version, the cells that could not be read have no value."""
    scores = [
        replace(one, good=one.good - unread) if one.family is quality.Family.CONTEXTUAL else one
        for one in quality.scores(screened.found)
    ]
    return [
        {"family": str(one.family), "good": one.good, "all": one.all, "points": one.points}
        | {"text": mending.say_in_both(one)}
        for one in scores
    ]


def tell_quality(screened: Screened, version: Version, decided: Decisions, delivered: int) -> dict[str, Any]:
    """Tell everybody how good a version is; `delivered` counts the columns of its file."""
    found = (*screened.found.findings, *screened.findings, *version.findings)
    findings = [mending.tell_publicly(one) for one in found if not one.code.startswith("personal-")]
    told: dict[str, Any] = {"findings": findings[: mending.MOST_FINDINGS]}
    told["scores"] = tell_scores(screened, version.unread)
    if screened.is_treated:
        left = decided.by or screened.table.columns
        coarser = [one.column for one in decided.columns if one.column in left and one.do is not Do.KEEP]
        told["treatment"] = {"dropped": delivered - len(left), "coarser": coarser, "counts": bool(decided.by)}
    return told
