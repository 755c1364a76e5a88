"""What is noted of several pieces of evidence that are handed in, or reviewed, at once."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Trace


class ArchiveSubmitted(Trace):
    """An office handed in a ZIP; each of its pieces is a fact of its own."""

    name = "tracking.archive-submitted"
    sentence = _("%(actor)s handed in a ZIP as evidence (files: %(count)s).")

    count: int


class ProofReported(Trace):
    """An office reported on a milestone with its evidence; the report and each piece are facts of their own."""

    name = "tracking.proof-reported"
    sentence = _("%(actor)s sent a report with its evidence (items: %(count)s).")

    count: int


class PiecesReviewed(Trace):
    """An office reviewed pieces of one milestone at once; each review is a fact of its own."""

    name = "tracking.pieces-reviewed"
    sentence = _("%(actor)s reviewed the evidence of a milestone (items: %(count)s).")

    count: int
