"""The workbook of an office's milestones: taken, filled in, brought back, and told row by row what became of it."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.files.uploadedfile import SimpleUploadedFile, UploadedFile
from django.db.models import QuerySet
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.files import actions as files
from tequio.files import queries as stored
from tequio.kit import clock
from tequio.kit.policy import Refused, require
from tequio.people.queries import Request
from tequio.plans.models import Milestone
from tequio.tracking import actions, imports, policies, queries
from tequio.tracking.forms import Board, UploadForm, make_board
from tequio.tracking.imports import Became, Outcome
from tequio.tracking.views.together import MOST, officer_of, save_board, show_board
from tequio.web.forms import posted
from tequio.web.page import page

XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@login_required
@require_safe
def workbook(request: Request) -> HttpResponse:
    """Hand over the office's milestones as a workbook to fill in, or the answers to one that was brought back."""
    require(policies.can_report_together(request.actor))
    if answers := stored.find_held_upload(request.GET.get("book", ""), request.actor):
        body = answers.read()
    else:
        rows = queries.leaves(_list_milestones(request)[: imports.MOST_ROWS], at=clock.now())
        body = imports.write_workbook(rows, who=str(officer_of(request).office.institution))
    headers = {"Content-Disposition": 'attachment; filename="hitos.xlsx"', "Cache-Control": "private, no-store"}
    return HttpResponse(body, content_type=XLSX, headers=headers)


@login_required
def upload(request: Request) -> HttpResponse:
    """Take a filled-in workbook, show what each row would change, save that, and show what became of each."""
    require(policies.can_report_together(request.actor))
    if "row" in request.POST:
        return save_board(request, then=lambda: _go_on(request))
    form = UploadForm(posted(request), request.FILES or None)
    if form.is_valid():
        with form.showing_refusals():
            return _preview_workbook(request, form.cleaned_data["upload"])
    return page(request, "tracking/workbook.html", form=form)


def _preview_workbook(request: Request, sent: UploadedFile[bytes]) -> HttpResponse:
    """Show what a workbook changes, in rows that can be mended and saved. Nothing is kept yet."""
    reading = imports.read_workbook(sent.read())
    outcomes, waiting = _judge_workbook(request, reading)
    known = [one for one in outcomes if one.row]
    if outcomes and not known:
        raise Refused(
            "upload",
            _(
                "None of this workbook’s milestones belongs to your role: it comes from another site or role. "
                "Download yours, and fill it in."
            ),
        )
    if outcomes and all(one.became in (Became.SAME, Became.KEPT) for one in outcomes) and not reading.unread:
        messages.info(request, _("The workbook says what is already saved: nothing would change."))
        return redirect("tracking:workbook_upload")
    book = files.hold_upload(upload=sent, actor=request.actor, at=clock.now())
    return _show_outcomes(request, outcomes, waiting, book=book, unread=reading.unread)


def _go_on(request: Request) -> HttpResponse:
    """Show what became of a workbook whose rows were saved, and the next rows that wait."""
    done = {*request.POST.getlist("done"), *request.POST.getlist("row")}
    book = stored.find_held_upload(request.POST.get("book", ""), request.actor)
    if book is None:
        return redirect("tracking:bulk")
    reading = imports.read_workbook(book.read())
    outcomes, waiting = _judge_workbook(request, reading, done)
    return _show_outcomes(request, outcomes, waiting, book=request.POST["book"], unread=reading.unread, done=done)


def _list_milestones(request: Request) -> QuerySet[Milestone]:
    return queries.milestones_to_report(request.actor, clock.now())


def _judge_workbook(
    request: Request, reading: imports.Reading, done: Collection[str] = ()
) -> tuple[list[Outcome], Board]:
    """Judge each row of a workbook to the end, without keeping it; return also the rows to save or mend.

    Those of the milestones that are `done` were saved, perhaps otherwise than the workbook says.
    """
    found = _list_milestones(request).filter(public_id__in=[line.id for line in reading.lines])
    rows = {row.milestone.public_id: row for row in queries.leaves(found, at=clock.now())}
    seen = queries.last_changes(row.milestone.pk for row in rows.values())
    outcomes = imports.compare_workbook(reading, rows, seen)
    for one in outcomes:
        if one.is_open and one.line.id in done:
            one.became, one.faults = Became.KEPT, []
    judged = {one.line.id: one for one in outcomes if one.is_open}
    data = QueryDict(mutable=True)
    data.update(imports.fields_of(judged.values()))
    board = make_board([one.row for one in judged.values() if one.row], data, actor=officer_of(request))
    _rehearse(request, board, judged)
    return outcomes, Board([form for form in board.forms if form.is_changed or form.reasons], board.credit)


def _rehearse(request: Request, board: Board, judged: Mapping[str, Outcome]) -> None:
    """Try the rows to the end, and take over what their forms and the rules say of each."""
    for form in board.forms:
        for key, reason in judged[form.row.milestone.public_id].faults:
            form.refuse(Refused(key, reason))
    told: dict[str, Any] = {"way": "spreadsheet", "is_rehearsal": True, "actor": request.actor, "at": clock.now()}
    try:
        actions.report_statuses(reports=board.reports(), **told)
    except actions.RowsRefused as refused:
        board.refuse(refused.rows)
    except actions.Rehearsed:
        pass
    for form in board.forms:
        _settle_outcome(judged[form.row.milestone.public_id], form)


def _settle_outcome(one: Outcome, form: Any) -> None:
    """Take over what a form found in a row."""
    if not form.reasons:
        one.became = Became.CHANGES if form.is_changed else Became.KEPT
    for key, reasons in form.errors.items() if form.reasons else ():
        for reason in reasons:
            one.refuse(key, reason)


def _count_outcomes(outcomes: list[Outcome]) -> dict[str, int]:
    """Count the rows that change something, those that do not hold, and the rest."""
    refused = sum(one.became == Became.REFUSED for one in outcomes)
    changing = sum(one.became == Became.CHANGES for one in outcomes)
    return {"refused": refused, "changing": changing, "resting": len(outcomes) - refused - changing}


def _show_outcomes(request: Request, outcomes: list[Outcome], waiting: Board, **context: Any) -> HttpResponse:
    """Show what became of each row, and as many of those that wait as are saved at once. The answers wait as a file."""
    body = imports.write_answer(outcomes, who=str(officer_of(request).office.institution))
    answers = SimpleUploadedFile("hitos.xlsx", body)
    context["answers"] = files.hold_upload(upload=answers, actor=request.actor, at=clock.now())
    context |= {"outcomes": outcomes, **_count_outcomes(outcomes), "more": max(0, len(waiting.forms) - MOST)}
    if waiting.forms:
        return show_board(request, Board(waiting.forms[:MOST], waiting.credit), came_from_file=True, **context)
    return page(request, "tracking/workbook.html", form=UploadForm(), **context)
