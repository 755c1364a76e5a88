"""What follows when a milestone's page sends a report with its evidence, or the review of several pieces."""

from __future__ import annotations

from django.contrib import messages
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.evidence.vocab import ReviewDecision
from tequio.files import actions as files
from tequio.kit import clock
from tequio.people.queries import Request
from tequio.plans.models import Milestone
from tequio.tracking import actions
from tequio.tracking.forms import ProofForm, ReviewsForm
from tequio.tracking.views.asked import warn_of_grave_files, warn_of_private_files, warn_of_shared_drive


def save_report(request: Request, form: ProofForm) -> None:
    """Keep a report and its evidence, and say what was kept. Raises Refused."""
    milestone, report, actor, at = form.milestone, form.report, request.actor, clock.now()
    saved = _("The report is saved, with your role and the date.")
    if not (pieces := form.list_pieces()):
        standing = actions.report_status(milestone=milestone, **form.status_arguments, actor=actor, at=at)
        claimed = _("Reported. It will be verified when somebody else accepts one item of evidence of each kind.")
        messages.success(request, claimed if standing.is_claim else saved)
        return
    kept = actions.report_with_evidence(milestone=milestone, pieces=pieces, report=report, actor=actor, at=at)
    says = ngettext(
        "%(n)s item of evidence was handed in. Somebody of another institution will review it.",
        "%(n)s items of evidence were handed in. Somebody of another institution will review them.",
        len(kept),
    ) % {"n": len(kept)}
    messages.success(request, f"{saved} {says}" if report else says)
    warn_of_grave_files(request, kept)
    warn_of_shared_drive(request, kept)


def hold_files(request: Request, form: ProofForm) -> None:
    """Hold the good files of a refused report, so that nobody chooses and sends them again."""
    for one in form.attached:
        if not one.ticket and not one.is_refused:
            one.ticket = files.hold_upload(upload=one.upload, actor=request.actor, at=clock.now())


def save_reviews(request: Request, milestone: Milestone, form: ReviewsForm) -> None:
    """Keep the decisions on some pieces, and say what they were. Raises Refused."""
    decisions = [one.arguments for one in form.decided]
    reviews = actions.review_pieces(milestone=milestone, decisions=decisions, actor=request.actor, at=clock.now())
    accepted = [one.evidence for one in reviews if one.decision == ReviewDecision.ACCEPTED]
    counts = {"accepted": len(accepted), "returned": len(reviews) - len(accepted)}
    says = _("Your review is saved, with your role and the date. Accepted: %(accepted)s. Returned: %(returned)s.")
    messages.success(request, says % counts)
    warn_of_private_files(request, [one.file_id for one in accepted if one.file_id])
