"""Filled formats: what each axis answered, how they compare, and what is missing."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.files import queries as files
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.paper import spreadsheet
from tequio.people.queries import Request
from tequio.questionnaires import actions as questionnaires
from tequio.questionnaires import queries as asked
from tequio.questionnaires.forms import AnswerForm
from tequio.record import queries as record
from tequio.tracking.formats import actions, exports, policies, queries
from tequio.tracking.formats.forms import IndicatorEvidenceForm
from tequio.tracking.formats.models import FilledFormat, FormatEvidence
from tequio.tracking.formats.views.formats import format_of
from tequio.tracking.forms import ReviewForm
from tequio.tracking.queries.counts import list_counted
from tequio.tracking.views.asked import ask_to_resubmit, commitment_of, confirm_review, hand_in
from tequio.tracking.views.downloads import hand_over_records
from tequio.web.forms import RefusableForm, WithdrawalForm, posted, reason_field
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_WHY = "correction.reason"  # no question has such a code


def filled_formats(request: Request, public_id: str, slug: str) -> HttpResponse:
    """List the formats that an axis filled, and those that it owes if the actor may see them."""
    axis = commitment_of(request, public_id)
    rows = queries.filled_visible_to(request.actor).filter(commitment=axis)
    return page(request, "tracking/filled_formats.html", commitment=axis, rows=list(rows), mark=record.about(axis.urn))


def filled_format(request: Request, public_id: str, slug: str, filled_id: str) -> HttpResponse:
    """Show a filled format: Categoría–Indicador–Información–Evidencia."""
    return _show_filled_format(request, filled_of(request, public_id, filled_id))


@login_required
def fill(request: Request, public_id: str, slug: str, filled_id: str) -> HttpResponse:
    """Fill a format: what is right is saved, and the rest comes back whole."""
    found = filled_of(request, public_id, filled_id)
    require(policies.can_fill_format(request.actor, found))
    sections = asked.sections_of(found.response.version)
    sent = (posted(request), request.FILES or None)
    form = AnswerForm(*sent, sections=sections, response=found.response, answers=asked.answers_of(found.response))
    if request.method == "POST" and (done := save_answers(request, found, form)):
        messages.success(request, done)
        return redirect(found if "send" in request.POST else request.path)
    counted = list_counted(found.commitment, found.period)
    return page(request, "tracking/fill_format.html", filled=found, form=form, counted=counted)


@login_required
def correct(request: Request, public_id: str, slug: str, filled_id: str) -> HttpResponse:
    """Correct the answers of a format that was sent, all at once and with the reason."""
    found = filled_of(request, public_id, filled_id)
    require(policies.can_correct_format(request.actor, found))
    sent, said = (posted(request), request.FILES or None), found.response
    form = AnswerForm(*sent, sections=asked.sections_of(said.version), response=said, answers=asked.answers_of(said))
    form.fields[_WHY] = reason_field()
    if form.is_valid():
        with form.showing_refusals():
            told = {"given": form.valid_answers(), "reason": form.cleaned_data[_WHY]}
            actions.correct_format(filled=found, **told, actor=request.actor, at=clock.now())
            messages.success(request, _("The correction is public, with your reason."))
            return redirect(found)
    return page(request, "tracking/fill_format.html", filled=found, form=form, why=form[_WHY])


def save_answers(request: Request, found: FilledFormat, form: AnswerForm) -> str:
    """Save what is right, and send it if that was asked; return what to say, empty if something is wrong."""
    by: dict[str, Any] = {"actor": request.actor, "at": clock.now()}
    with form.showing_refusals():
        questionnaires.save_answers(response=found.response, given=form.valid_answers(), **by)
        if form.errors:
            form.error_title = _(
                "The valid answers were saved. Correct what is marked: nothing that you wrote is lost."
            )
            return ""
        if "send" not in request.POST:
            return _("Saved. You can continue later, and send it when it is complete.")
        actions.submit_format(filled=found, **by)
        return _("Sent: it is public now. You can still add evidence.")
    return ""


@require_POST
@login_required
def prove(request: Request, public_id: str, slug: str, filled_id: str) -> HttpResponse:
    """Hand in evidence of an indicator."""
    found = filled_of(request, public_id, filled_id)
    form = IndicatorEvidenceForm(request.POST, request.FILES, indicators=_indicator_choices(found))
    if form.is_valid():
        with form.showing_refusals():
            hand_in(request, actions.prove_indicator, filled=found, **form.cleaned_data)
            return redirect(found)
    return _show_filled_format(request, found, form=form)


@require_POST
@login_required
def review(request: Request, public_id: str, slug: str, filled_id: str, piece_id: str) -> HttpResponse:
    """Accept or return evidence of an indicator."""
    found = filled_of(request, public_id, filled_id)
    piece = get_object_or_404(
        FormatEvidence.objects.select_related("filled", "file__screening"), filled=found, public_id=piece_id
    )
    form = ReviewForm(request.POST, prefix=piece.public_id, file=piece.file)
    if form.is_valid():
        with form.showing_refusals():
            actions.review_indicator(piece=piece, **form.cleaned_data, actor=request.actor, at=clock.now())
            confirm_review(request, piece.file_id)
            return redirect(f"{found.get_absolute_url()}#p-{piece.public_id}")
    return _show_filled_format(request, found, reviewed=(piece.pk, form))


@login_required
def undo_review(request: Request, public_id: str, slug: str, filled_id: str, piece_id: str) -> HttpResponse:
    """Take back the acceptance or return of evidence of an indicator, with the reason."""
    found = filled_of(request, public_id, filled_id)
    piece = get_object_or_404(found.evidence, public_id=piece_id)
    require(policies.can_undo_indicator_review(request.actor, piece))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.undo_indicator_review, piece=piece),
        title=_("Undo the review of “%(title)s”?") % {"title": piece.title},
        lede=_("It waits for its review again. Everybody will see what had been decided, and your reason."),
        button=_("Undo this review"),
        back=Link(found.label, piece.get_absolute_url()),
        done=_("The review was undone. Now you can accept or return the evidence."),
    )


@login_required
def withdraw(request: Request, public_id: str, slug: str, filled_id: str, piece_id: str) -> HttpResponse:
    """Withdraw evidence of an indicator that nobody reviewed yet, after asking."""
    found = filled_of(request, public_id, filled_id)
    piece = get_object_or_404(found.evidence, public_id=piece_id)
    require(policies.can_withdraw_proof(request.actor, piece))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.withdraw_proof, piece=piece),
        title=_("Withdraw the evidence “%(title)s”?") % {"title": piece.title},
        lede=_(
            "Nobody will review it, and the public record will say that it was withdrawn. You can hand it in again."
        ),
        button=_("Withdraw the evidence"),
        is_danger=True,
        back=Link(found.label, piece.get_absolute_url()),
        done=_("The evidence was withdrawn. The record still shows that it was handed in."),
    )


@login_required
def resubmit(request: Request, public_id: str, slug: str, filled_id: str, piece_id: str) -> HttpResponse:
    """Hand in withdrawn evidence of an indicator again, as it was."""
    found = filled_of(request, public_id, filled_id)
    piece = get_object_or_404(found.evidence, public_id=piece_id)
    require(policies.can_resubmit_proof(request.actor, piece))
    again, back = partial(actions.resubmit_proof, piece=piece), Link(found.label, piece.get_absolute_url())
    return ask_to_resubmit(request, piece, RefusableForm(posted(request)), again, back)


def compare(request: Request, public_id: str, slug: str, format_id: str, form: str = "") -> HttpResponse:
    """Put the axes side by side for a period, or the periods of one axis; and say what is missing."""
    found = format_of(request, public_id, format_id)
    everything = queries.filled_formats_of(found)
    axis, label = request.GET.get("eje", ""), request.GET.get("periodo", "")
    labels = list(dict.fromkeys(one.label for one in everything))
    label = "" if axis else (label or _newest_label(everything))
    chosen = [one for one in everything if (one.commitment.public_id == axis if axis else one.label == label)]
    sent = [one for one in chosen if one.response.is_submitted]
    if form:
        return _hand_over_answers(form, f"formatos-{found.public_id}", sent)
    return page(
        request,
        "tracking/format_compare.html",
        format=found,
        labels=labels,
        label=label,
        axes=list({one.commitment_id: one.commitment for one in everything}.values()),
        axis=axis,
        sent=sent,
        rows=queries.compare_answers(sent),
        width=len(sent) + 1,
        missing=queries.missing_of(chosen),
        mark=record.about(found.plan.urn),
    )


def _newest_label(everything: Sequence[FilledFormat]) -> str:
    """Name the last period of which anybody sent something; else the last one, empty if there is none."""
    sent = [one for one in everything if one.response.is_submitted]
    return (sent or everything)[-1].label if everything else ""


def filled_of(request: Request, public_id: str, filled_id: str) -> FilledFormat:
    """Return a filled format of an axis; 404 for whom it does not exist."""
    visible = queries.filled_visible_to(request.actor).filter(commitment=commitment_of(request, public_id))
    return get_object_or_404(visible, public_id=filled_id)


def _hand_over_answers(form: str, name: str, sent: list[FilledFormat]) -> HttpResponse:
    records = exports.formats(sent, queries.pieces_of_formats(sent))
    if form != "xlsx":
        return hand_over_records(form, name, exports.FORMAT_FIELDS, records)
    fields = exports.FORMAT_FIELDS
    head = [spreadsheet.Column(one.es.split(":")[0]) for one in fields]
    told = [[one.name, one.es, one.en] for one in fields]
    meaning = [spreadsheet.Column(_("Column")), spreadsheet.Column("es", width=60), spreadsheet.Column("en", width=60)]
    body = [[None if row[one.name] is None else str(row[one.name]) for one in fields] for row in records]
    sheets = [spreadsheet.Sheet(_("Answers"), head, body), spreadsheet.Sheet(_("Dictionary"), meaning, told)]
    headers = {"Content-Disposition": f'attachment; filename="{name}.xlsx"'}
    return HttpResponse(spreadsheet.xlsx(sheets, title=name), content_type=XLSX, headers=headers)


def _indicator_choices(found: FilledFormat) -> list[tuple[str, str]]:
    return [(one.code, one.title) for one in asked.sections_of(found.response.version)]


def _show_filled_format(
    request: Request,
    found: FilledFormat,
    form: IndicatorEvidenceForm | None = None,
    reviewed: tuple[int, ReviewForm] | None = None,
) -> HttpResponse:
    rows = queries.indicator_rows(found, request.actor)
    screenings = files.screenings_for(request.actor, [one.file_id for row in rows for one in row.pieces if one.file_id])
    mine = queries.indicators_to_review(request.actor).filter(filled=found)
    reviews = {piece.pk: ReviewForm(prefix=piece.public_id, file=piece.file) for piece in mine}
    if reviewed and reviewed[0] in reviews:
        reviews[reviewed[0]] = reviewed[1]
    return page(
        request,
        "tracking/filled_format.html",
        status=422 if (form and form.errors) or (reviewed and reviewed[1].errors) else 200,
        filled=found,
        commitment=found.commitment,
        rows=[
            (row, [(piece, reviews.get(piece.pk), screenings.get(piece.file_id or 0)) for piece in row.pieces])
            for row in rows
        ],
        **_offer_ways(request, found, [piece for row in rows for piece in row.pieces]),
        form=form or _evidence_form(request, found),
        mark=record.about(found.commitment.urn),
    )


def _is_reviewer(request: Request, piece: FormatEvidence, found: FilledFormat) -> bool:
    piece.filled = found
    return bool(policies.can_undo_indicator_review(request.actor, piece))


def _offer_ways(request: Request, found: FilledFormat, pieces: Sequence[FormatEvidence]) -> dict[str, Any]:
    return {
        "judges": queries.reviewers_of_format(found, request.actor, clock.now()),
        "may_fill": policies.can_fill_format(request.actor, found),
        "may_correct": policies.can_correct_format(request.actor, found),
        "to_undo": [one for one in pieces if _is_reviewer(request, one, found)],
        "to_withdraw": [one for one in pieces if policies.can_withdraw_proof(request.actor, one)],
        "to_resubmit": [one for one in pieces if policies.can_resubmit_proof(request.actor, one)],
    }


def _evidence_form(request: Request, found: FilledFormat) -> IndicatorEvidenceForm | None:
    if not policies.can_prove_indicator(request.actor, found):
        return None
    return IndicatorEvidenceForm(indicators=_indicator_choices(found), initial={"credit": found.institution.name})
