"""Which links of plans are kept as copies, and how often a place has them followed."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tequio.copies.queries import Citation, citations, rhythms
from tequio.evidence.vocab import EvidenceState
from tequio.people.models import Jurisdiction
from tequio.plans.models import Channel, Deliverable, Mechanism
from tequio.tracking.formats.models import FormatEvidence
from tequio.tracking.formats.queries.proofs import indicator_evidence_visible_to
from tequio.tracking.models import Assessment, Evidence
from tequio.tracking.queries import rules_of
from tequio.tracking.queries.evidence import accepted_and_public, evidence_visible_to
from tequio.tracking.queries.lists import public

_PIECES: Any = (
    (Evidence.objects.filter(cited=None), "milestone__commitment__", evidence_visible_to),
    (FormatEvidence.objects.all(), "filled__commitment__", indicator_evidence_visible_to),
)
_COLUMNS: Any = (
    (Deliverable, "url"),
    (Channel, "link"),
    (Mechanism, "link"),
    (Assessment, "source_url"),
    (Assessment, "references"),
)


def fill_links() -> None:
    """Speak in the slots of the copies."""
    citations.add(_cite_links)
    rhythms.fill(_tell_rhythm)


def _cite_links() -> Iterator[Citation]:
    for rows, way, seen in _PIECES:
        shown, handed = rows.filter(accepted_and_public(way)), rows.exclude(state=EvidenceState.WITHDRAWN)
        yield Citation(shown, "url", place=f"{way}plan__jurisdiction", handed=handed, seen=seen)
    for table, column in _COLUMNS:
        yield Citation(table.objects.filter(public("commitment__")), column, "commitment", "plan__jurisdiction")


def _tell_rhythm(place: Jurisdiction) -> tuple[int, int]:
    rules = rules_of(place)
    return rules.recheck_days, rules.failing_days
