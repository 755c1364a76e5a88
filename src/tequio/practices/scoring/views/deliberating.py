"""After the reveal: the jury compares, revises, closes and breaks ties."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to, applications
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import Matter
from tequio.practices.scoring import actions, forms, policies, queries
from tequio.practices.scoring.models import Scorecard
from tequio.practices.scoring.verdict import Count, round_points, weigh_marks
from tequio.practices.scoring.vocab import PER_PAGE
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@login_required
@require_safe
def show_calibration(request: Request, public_id: str) -> HttpResponse:
    """Show the jury its ranking, how severe each juror is, which scores stray, and what waits for a vote."""
    seat, count = _open_for_juror(request, public_id)
    jury, severity = seat.jury, count.measure_severity()
    found = {one.urn: one for one in applications().filter(call=jury.call)}
    shown = Paginator(count.placings, PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "practices/scoring/calibration.html",
        jury=jury,
        member=seat.member,
        shown=shown,
        rows=[
            (one, found[one.urn], seat.urn in count.marks[one.urn], _name_outliers(jury, count, one.urn))
            for one in shown
        ],
        severity=[(one, f"{round_points(severity[one.urn]):+}") for one in jury.seats.all() if one.urn in severity],
        **_tell_decisions(request.actor, jury, count, found),
    )


def _name_outliers(jury: Jury, count: Count, urn: str) -> list[JurySeat]:
    straying = count.find_outliers(urn, jury.outlier_points)
    return [one for one in jury.seats.all() if one.urn in straying]


def _tell_decisions(actor: Actor, jury: Jury, count: Count, found: Mapping[str, Application]) -> dict[str, Any]:
    def name_all(urns: Iterable[str]) -> list[Application]:
        return [found[urn] for urn in urns if urn in found]

    return {
        "set_aside": [
            (seat, found[urn].folio) for seat in jury.seats.all() for by, urn in count.set_aside if by == seat.urn
        ],
        "may_close": policies.can_calibrate(actor, jury),
        "ties": [
            (
                name_all(one),
                policies.can_break_tie(actor, jury, count, one),
                policies.can_draw_lots(actor, jury, count, one, now()),
            )
            for one in count.ties
            if count.closing
        ],
        "polls": [
            (one, name_all(one.motion.content.get("order", ())), policies.can_close_late(actor, jury, one, now()))
            for one in queries.list_polls(jury, count)
        ],
        "decisions": [(one, name_all(one.get("order", ()))) for one in count.of_kind(Matter.CLOSE, Matter.TIE)],
    }


@login_required
def compare_scores(request: Request, public_id: str, application_id: str) -> HttpResponse:
    """Show each juror's marks of an application to those who scored it, and take a revision."""
    seat, count = _open_for_juror(request, public_id)
    jury = seat.jury
    one = get_object_or_404(admitted_to(jury.call), public_id=application_id)
    require(policies.can_compare_scores(request.actor, jury, count, one))
    cards = {card.member_id: card for card in one.scorecards.all()}
    form = forms.ScorecardForm(
        posted(request), jury.rubric, cards.get(seat.member.pk), revising=count.marks[one.urn][seat.urn]
    )
    if form.is_valid():
        with form.showing_refusals():
            actions.revise_score(jury=jury, application=one, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("Your revision counts. Your first marks are kept too."))
            return redirect(request.path)
    may = policies.can_revise_score(request.actor, jury, count, one)
    return page(
        request,
        "practices/scoring/compare.html",
        jury=jury,
        application=one,
        rows=_tell_scores(jury, count, one.urn, cards),
        form=form,
        may=may,
    )


def _tell_scores(jury: Jury, count: Count, urn: str, cards: Mapping[int, Scorecard]) -> list[dict[str, Any]]:
    first, last, straying = count.first_marks[urn], count.marks[urn], _name_outliers(jury, count, urn)
    return [
        {
            "seat": one,
            "card": cards.get(one.member.pk),
            "strays": one in straying,
            "points": round_points(weigh_marks(jury.rubric, last[one.urn])),
            "first_points": round_points(weigh_marks(jury.rubric, first[one.urn])),
            "marks": list(zip(jury.rubric["criteria"], first[one.urn], last[one.urn], strict=True)),
            "revisions": queries.list_revisions(count, one, urn),
        }
        for one in jury.seats.all()
        if one.urn in last
    ]


@login_required
def propose_closing(request: Request, public_id: str) -> HttpResponse:
    """Propose to end the calibration."""
    jury = juries.find_jury(request, public_id)
    require(policies.can_calibrate(request.actor, jury))
    return answer_form(
        request,
        forms.ClosingForm(posted(request), jury.call),
        partial(actions.propose_closing, jury=jury),
        title=_("Propose to end the calibration"),
        lede=_("If the majority agrees, the scores are final. The call is void if every prize and mention is."),
        **_lead_to_vote(jury),
    )


@login_required
def close_late(request: Request, public_id: str, number: str) -> HttpResponse:
    """Carry a closing with half of the votes, after saying who has not voted."""
    seat, count = _open_for_juror(request, public_id)
    jury, title = seat.jury, _("End the calibration without waiting any longer")
    poll = next((one for one in queries.list_polls(jury, count) if one.motion.number == int(number)), None)
    if poll is None:
        return redirect(jury.address("calibration"))
    require(policies.can_close_late(request.actor, jury, poll, now()))
    said = _(
        "The scores become final with %(ayes)s of %(all)s votes. The ruling will name who did not vote: %(seats)s."
    )
    told = {"ayes": len(poll.ayes), "all": len(poll.voters), "seats": ", ".join(map(str, poll.silent)) or "–"}
    return answer_form(
        request,
        forms.LateClosingForm(posted(request)),
        partial(actions.close_late, jury=jury, number=int(number)),
        title=title,
        warnings=[Link(said % told, "")],
        button=title,
        back=Link(_("The jury's scores"), jury.address("calibration")),
    )


@login_required
def propose_order(request: Request, public_id: str, application_id: str) -> HttpResponse:
    """Propose how to break the tie in which an application stands."""
    seat, count = _open_for_juror(request, public_id)
    jury, found = seat.jury, admitted_to(seat.jury.call)
    urn = get_object_or_404(found, public_id=application_id).urn
    tied = next((one for one in count.ties if urn in one), [])
    if "sorteo" in request.GET:
        return _ask_for_lots(request, jury, count, [one for one in found if one.urn in tied])
    require(policies.can_break_tie(request.actor, jury, count, tied))
    rank = next(one.rank for one in count.placings if one.urn == urn)
    by_lot = not queries.list_impartial(jury, count, tied)
    form = forms.TieForm(posted(request), [one for one in found if one.urn in tied], rank, by_lot=by_lot)
    lede = (
        _("Every juror has a conflict in this tie, so lots give its order.")
        if by_lot
        else _("Those who have no conflict in this tie decide by majority.")
    )
    return answer_form(
        request,
        form,
        partial(actions.propose_order, jury=jury),
        title=_("Propose a tie-break"),
        lede=lede,
        **_lead_to_vote(jury),
    )


@login_required
@require_POST
def vote_decision(request: Request, public_id: str, number: str) -> HttpResponse:
    """Vote for a closing or a tie-break, or against it."""
    jury = juries.find_jury(request, public_id)
    with showing_refusals(request):
        actions.vote_decision(
            jury=jury, number=int(number), is_for="aye" in request.POST, actor=request.actor, at=now()
        )
        messages.success(request, _("Your vote is counted."))
    return redirect(jury.address("calibration"))


def _ask_for_lots(request: Request, jury: Jury, count: Count, tied: list[Application]) -> HttpResponse:
    require(policies.can_draw_lots(request.actor, jury, count, [one.urn for one in tied], now()))
    return answer_form(
        request,
        forms.TieForm(posted(request), tied, 1, by_lot=True),
        partial(actions.draw_lots, jury=jury),
        title=_("Break the tie by lots"),
        lede=_("No order had a majority in time, so lots decide it. The result is final."),
        button=_("Break the tie by lots"),
        back=Link(_("The jury's scores"), jury.address("calibration")),
    )


def _open_for_juror(request: Request, public_id: str) -> tuple[JurySeat, Count]:
    jury = juries.find_jury(request, public_id)
    require(policies.can_see_scores(request.actor, jury))
    return juries.own_seat(request.actor, jury), queries.open_count(jury)


def _lead_to_vote(jury: Jury) -> dict[str, Any]:
    return {
        "button": _("Put it to the jury's vote"),
        "back": Link(_("The jury's scores"), jury.address("calibration")),
        "done": _("Your vote is counted."),
    }
