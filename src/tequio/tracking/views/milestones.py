"""One milestone: its dates, its evidence, its history, and what an officer may do with it."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from functools import partial
from typing import Any

from django.contrib import messages
from django.db.models import prefetch_related_objects
from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.catalogue.models import Version
from tequio.catalogue.queries.citing import offer_versions
from tequio.contributions import queries as contributions
from tequio.evidence.policies import can_take_review_back
from tequio.evidence.vocab import EvidenceKind
from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.people.queries import Officer, Request
from tequio.plans import policies as plan_policies
from tequio.plans import queries as plan_queries
from tequio.plans.models import Milestone
from tequio.record import queries as record
from tequio.tracking import actions, policies, queries
from tequio.tracking.forms import EvidenceForm, ProofForm, ResubmissionForm, ReviewForm, ReviewsForm
from tequio.tracking.models import Evidence
from tequio.tracking.queries.counts import list_counted
from tequio.tracking.views.asked import ask_to_resubmit, confirm_review, hand_in, milestone_of
from tequio.tracking.views.pieces import hold_files, save_report, save_reviews
from tequio.tracking.vocab import Left, Status
from tequio.web.forms import RefusableForm, WithdrawalForm, posted, showing_refusals
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def milestone(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show a milestone to anybody, and to officers what they may do with it."""
    found = milestone_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    return _show_milestone(request, found)


@require_POST
def report(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Report how a milestone stands, with its evidence: all of it is kept, or nothing."""
    found = milestone_of(request, public_id)
    versions = []
    if request.FILES or "report-shown" in request.POST:  # the whole form; a row of a list sends only its status
        require(policies.can_report_status(request.actor, found))  # nobody else's files are opened
        versions = _own_versions(request.actor)
    form = ProofForm(request.POST, request.FILES, milestone=found, actor=request.actor, versions=versions)
    if form.is_valid():
        with form.showing_refusals():
            save_report(request, form)
            return redirect("tracking:mine") if "to_list" in request.POST else redirect(found)
    hold_files(request, form)
    return _show_milestone(request, found, report_form=form)


@require_POST
def hold_file(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Take a file ahead of its report, so that the page can show how far it is; answer with its ticket."""
    require(policies.can_submit_evidence(request.actor, milestone_of(request, public_id)))
    if not (upload := request.FILES.get("upload")):
        raise Refused("upload", _("The file is empty. Check that you chose the right one."))
    ticket = files.hold_upload(upload=upload, actor=request.actor, at=clock.now())
    return JsonResponse({"ticket": ticket}, headers={"Cache-Control": "private, no-store"})


@require_POST
def review_together(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Accept or return the pieces that a page showed: every decision is kept, or none."""
    found = milestone_of(request, public_id)
    require(policies.can_open_review_queue(request.actor, request.jurisdiction))
    form = ReviewsForm(request.POST, rows=queries.pieces_of(found, request.actor))
    if not form.cards:  # the policy says why
        require(policies.can_review_evidence(request.actor, _find_piece(request, found, request.POST.get("piece", ""))))
    if form.is_valid():
        with form.showing_refusals():
            save_reviews(request, found, form)
            return redirect(found)
    return _show_milestone(request, found, reviews_form=form)


@require_POST
def submit(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand in one piece of evidence, as programs and pages of earlier releases do."""
    found = milestone_of(request, public_id)
    versions = _own_versions(request.actor)
    form = _bind_evidence_form(request, found, versions)
    if form.is_valid():
        mended = queries.returned_to(request.actor).filter(milestone=found, kind=form.cleaned_data["kind"]).first()
        with form.showing_refusals():
            hand_in(request, actions.submit_evidence, milestone=found, supersedes=mended, **form.cleaned_data)
            return redirect(found.get_absolute_url() + "#evidence")
    return _show_milestone(request, found, evidence_form=form, held=_hold_upload(request, form, found))


def _find_sent(request: Request) -> Any:
    """Return the file that came or, where nothing takes its place, the one that a refused form left here."""
    if request.FILES or request.POST.get("evidence-url") or request.POST.get("evidence-version"):
        return request.FILES
    held = stored.find_held_upload(request.POST.get("held", ""), request.actor)
    return {"evidence-upload": held} if held else {}


def _hold_upload(request: Request, form: EvidenceForm, milestone: Milestone) -> str:
    """Hold the file of a refused form and say so beside its field; return its ticket, if it could be held."""
    if not (upload := form["upload"].data) or "upload" in form.errors:
        return ""
    field = form["upload"]
    field.help_text = _("Choose the file again: the browser does not keep it.")
    if not policies.can_report_status(request.actor, milestone):
        return ""
    try:
        ticket = files.hold_upload(upload=upload, actor=request.actor, at=clock.now())
    except Refused:
        return ""
    here = _("is here already. Choose another one only to replace it.")
    field.help_text = format_html("<strong>{}</strong> {}", stored.name_held_upload(ticket, request.actor), here)
    return ticket


@require_POST
def review(request: Request, public_id: str, slug: str, evidence_id: str) -> HttpResponse:
    """Accept or return a piece of evidence."""
    found = milestone_of(request, public_id)
    piece = _find_piece(request, found, evidence_id)
    form = ReviewForm(request.POST, prefix=piece.public_id, file=piece.file)
    if form.is_valid():
        with form.showing_refusals():
            actions.review_evidence(evidence=piece, **form.cleaned_data, actor=request.actor, at=clock.now())
            confirm_review(request, piece.file_id)
            return redirect(found.get_absolute_url() + "#evidence")
    return _show_milestone(request, found, review_form=form)


def undo_review(request: Request, public_id: str, slug: str, evidence_id: str) -> HttpResponse:
    """Take back an acceptance or a return, after saying what follows."""
    found = milestone_of(request, public_id)
    piece = _find_piece(request, found, evidence_id)
    review = next(iter(piece.reviews.all()), None)
    place = request.jurisdiction
    require(can_take_review_back(request.actor, piece, reviewer=review.office if review else None, place=place))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.undo_review, evidence=piece),
        title=_("Undo the review of “%(title)s”?") % {"title": piece.title},
        lede=_("It waits for its review again. Everybody will see what had been decided, and your reason."),
        warnings=[Link(one, "") for one in _foretell_undoing(piece)],
        obstacle=policies.can_undo_review(request.actor, piece).reason,
        button=_("Undo this review"),
        back=Link(str(found), piece.get_absolute_url()),
        done=_("The review was undone. Now you can accept or return the evidence."),
    )


def _foretell_undoing(piece: Evidence) -> Iterator[str]:
    if not piece.is_accepted:
        yield _("If a report of “finished” fell with its return, its institution has to report it again.")
        return
    yield _("It is not public until it is accepted again, nor is what was said about it.")
    yield _("If its milestone needs it to be verified, it goes back to “under review”. Closed periods do not change.")


def withdraw(request: Request, public_id: str, slug: str, evidence_id: str) -> HttpResponse:
    """Ask whether to withdraw a piece that nobody reviewed yet; a POST withdraws it."""
    found = milestone_of(request, public_id)
    piece = get_object_or_404(Evidence, milestone=found, public_id=evidence_id)
    back = Link(str(found), found.get_absolute_url() + "#evidence")
    if request.method == "POST":
        with showing_refusals(request):
            if actions.withdraw_evidence(evidence=piece, actor=request.actor, at=clock.now()):
                messages.warning(request, _("Without this evidence the milestone no longer counts as finished."))
            messages.success(request, _("The evidence was withdrawn. The record still shows that it was handed in."))
        return redirect(back.url)
    require(policies.can_withdraw_evidence(request.actor, piece))
    return _ask_to_withdraw(request, piece, back)


def _ask_to_withdraw(request: Request, piece: Evidence, back: Link) -> HttpResponse:
    named = f" ({piece.file.name})" if piece.file else ""
    return page(
        request,
        "web/form.html",
        form=RefusableForm(None),
        title=_("Withdraw the evidence “%(title)s”?") % {"title": piece.title} + named,
        lede=_(
            "Nobody will review it, and a report of “finished” that depends on it no longer counts. "
            "The public record will say that it was withdrawn. Afterwards you can hand it in again as it was, "
            "with that day's date."
        ),
        button=_("Withdraw the evidence"),
        is_danger=True,
        back=back,
    )


def resubmit(request: Request, public_id: str, slug: str, evidence_id: str) -> HttpResponse:
    """Hand in a withdrawn piece again, as it was."""
    found = milestone_of(request, public_id)
    piece = get_object_or_404(Evidence, milestone=found, public_id=evidence_id)
    require(policies.can_resubmit_evidence(request.actor, piece))
    completes = set(queries.evidence_lacking(found)) <= {piece.kind, queries.ANY_KIND}
    form = ResubmissionForm(posted(request), finished_on=queries.day_of_undone_end(found) if completes else None)
    back = Link(str(found), found.get_absolute_url() + "#evidence")
    return ask_to_resubmit(request, piece, form, partial(actions.resubmit_evidence, evidence=piece), back)


def _find_piece(request: Request, milestone: Milestone, public_id: str) -> Evidence:
    for row in queries.pieces_of(milestone, request.actor):
        if row.evidence.public_id == public_id:
            return row.evidence
    raise Http404


def _show_milestone(request: Request, milestone: Milestone, **bound: Any) -> HttpResponse:
    """Show the page, with a form that was refused in its place."""
    may_report = policies.can_report_status(request.actor, milestone)
    at = clock.now()
    row = queries.leaf(milestone, at=at)
    context: dict[str, Any] = {
        "milestone": milestone,
        "row": row,
        **_tell_who_says_what(row),
        "part": [] if may_report else _name_reporters(request, row),
        **_offer_pieces(request, milestone, at, bound),
        "history": queries.history_of(milestone),
        "means": milestone.means.all(),
        "aspects": queries.aspects_of_milestone(milestone, request.actor, at),
        "missing": _name_missing_kinds(row),
        "talk": contributions.talk_of(milestone.urn) if queries.is_public(milestone.commitment) else None,
        "mark": record.about(milestone.commitment.urn),
    }
    if may_report and isinstance(request.actor, Officer):
        pieces = [one[0].evidence for one in context["pieces"]]
        context |= _reporting_forms(row, request.actor, pieces, bound.pop("report_form", None))
    return page(request, "tracking/milestone.html", **(context | bound))


def _tell_who_says_what(row: queries.LeafRow) -> dict[str, Any]:
    """Return who answers for a milestone, who wrote its note, and who disagrees with it or with its pieces."""
    milestone = row.milestone
    objections = queries.find_objections(contributions.disputes_in([milestone.commitment.urn]))
    passed = queries.trace_successions([one.inheritance for one in row.turns], row.responsible)
    today = queries.answer_today(row.responsible, passed)
    return {
        "dropping": plan_queries.find_dropping(milestone),
        "speaker": queries.link_speakers([row]).get(milestone.pk, Link("", "")),
        "answerers": queries.link_answerers(today, milestone.commitment.plan.jurisdiction),
        "successions": passed,
        "credited": [Link(one.name, one.name_url) for one in row.counts_for] if row.turns else [],
        "settled": next((one for one in row.turns if one.left != Left.OPEN), None),
        "objection": objections.get(milestone.public_id),
        "objections": objections,
    }


def _name_missing_kinds(row: queries.LeafRow) -> list[Any]:
    return [EvidenceKind(kind).label if kind else _("evidence of any kind") for kind in row.missing_kinds]


def _bind_evidence_form(request: Request, milestone: Milestone, versions: list[Version]) -> EvidenceForm:
    asks_day, files = "evidence-happened_on" in request.POST, _find_sent(request)
    return EvidenceForm(
        request.POST, files, milestone=milestone, versions=versions, asks_day=asks_day, prefix="evidence"
    )


def _own_versions(actor: Actor) -> list[Version]:
    """Return the versions of datasets that an actor's institution can hand in."""
    return offer_versions(actor.jurisdiction_id, actor.institution_id) if isinstance(actor, Officer) else []


def _reporting_forms(
    row: queries.LeafRow, actor: Officer, pieces: list[Evidence], sent: ProofForm | None
) -> dict[str, Any]:
    """Return what whoever reports on a milestone may send: how it stands, with its evidence."""
    milestone = row.milestone
    form = sent or ProofForm(milestone=milestone, actor=actor, versions=_own_versions(actor))
    form.describe(row)
    return {
        "report_form": form,
        "to_confirm": _status_to_confirm(row),
        "may_amend": plan_policies.can_amend(actor, milestone.commitment),
        "to_resubmit": [one for one in pieces if policies.can_resubmit_evidence(actor, one)],
        "counted": list_counted(milestone.commitment) if milestone.target else [],
    }


def _offer_pieces(request: Request, milestone: Milestone, at: datetime, bound: dict[str, Any]) -> dict[str, Any]:
    """Return each piece with, for offices, who may review it and whether it is their own work; and the review."""
    is_open = isinstance(request.actor, Officer) and not milestone.is_dropped
    reviewers = queries.reviewers_of(milestone, at) if is_open else {}
    own = queries.own_pieces(request.actor, milestone) if reviewers else set()
    rows = queries.pieces_of(milestone, request.actor)
    form = bound.get("reviews_form")
    if form is None and any(one.may_review for one in rows):
        form = ReviewsForm(None, rows=rows, refused=bound.get("review_form"))
    return {
        "pieces": [(one, reviewers.get(one.evidence.pk), one.evidence.pk in own) for one in rows],
        "reviews_form": form,
        "in_review": {one.piece.pk for one in form.cards} if form else (),
        "undoings": _judge_undoings(request.actor, milestone, rows),
    }


def _judge_undoings(actor: Actor, milestone: Milestone, rows: list[queries.PieceRow]) -> dict[int, Decision]:
    """Tell, of each piece that an office's own institution reviewed, whether it can undo that, or why not."""
    body = actor.institution_id if isinstance(actor, Officer) else None
    pieces = [one.evidence for one in rows if one.review and one.review.office.institution.current_id == body]
    prefetch_related_objects(pieces, "successors")
    for one in pieces:
        one.milestone = milestone
    return {one.pk: policies.can_undo_review(actor, one) for one in pieces}


def _name_reporters(request: Request, row: queries.LeafRow) -> list[str]:
    """Name who reports on a milestone, for an office whose institution takes part and does not."""
    is_part = isinstance(request.actor, Officer) and queries.take_part(request.actor, row.milestone)
    if not is_part or row.milestone.is_dropped or not queries.is_public(row.milestone.commitment):
        return []
    return list(dict.fromkeys(party.name for party in row.answerers)) or [_("the coordination")]


def _status_to_confirm(row: queries.LeafRow) -> str:
    """Return the status that stands without anybody having reported it: the document's, else the initial one."""
    if row.is_confirmed:
        return ""
    stated = row.milestone.stated
    return stated if stated in Status.values else Status.NOT_STARTED
