"""The page of a jury, and what its members do before they score."""

from __future__ import annotations

from datetime import date
from functools import partial
from operator import itemgetter
from typing import Any

from allauth.account.utils import perform_login
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse, HttpResponseNotAllowed
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.actor import Actor
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.kit.urn import parse
from tequio.people.queries import Request, claimed_account
from tequio.practices.applications.queries import admitted_to
from tequio.practices.juries import actions, forms, policies, queries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.juries.vocab import BEFORE_REVEAL, WAIT_DAYS, Amendment, SeatState, Stage
from tequio.practices.policies import can_run_call
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def show_jury(request: Request, public_id: str) -> HttpResponse:
    """Show who judges, by what, and how far they are; to a member, what to do next."""
    jury, actor = queries.find_jury(request, public_id), request.actor
    member, may_vote = queries.member_of(actor, jury), policies.can_vote_rubric(actor, jury)
    return page(
        request,
        "practices/juries/jury.html",
        jury=jury,
        member=member,
        **_tell_progress(jury),
        **_tell_seats(actor, jury),
        **_tell_conflicts(actor, jury),
        may_vote=may_vote,
        may_declare=policies.can_declare_conflicts(actor, jury, now()),
        has_declared=policies.has_declared(actor, jury),
        to_admit=queries.list_to_admit(member.seat) if member and member.seat.state == SeatState.DECLARED else [],
        is_altered=not queries.is_as_signed(jury),
        polls=[queries.Poll(one, list(jury.seats.all())) for one in queries.motions_in(jury)] if may_vote else [],
        mark=record.about(jury.urn) if jury.is_public else None,
    )


def _tell_progress(jury: Jury) -> dict[str, Any]:
    named = record.resolve({one["institution"] for one in jury.amendments} - {""})
    return {
        "stages": Stage.labels,
        "step": Stage.values.index(jury.stage) + 1,
        "quorum": queries.count_quorum(jury),
        "wait_days": WAIT_DAYS,
        "is_revealed": jury.stage not in BEFORE_REVEAL,
        "approved_on": jury.rubric and date.fromisoformat(jury.rubric["on"]),
        "amendments": [
            one
            | {
                "what": Amendment(one["what"]).label,
                "body": named.get(one["institution"]),
                "by": next((seat for seat in jury.seats.all() if seat.urn == one.get("by")), None),
            }
            for one in jury.amendments
        ],
    }


def _tell_conflicts(actor: Actor, jury: Jury) -> dict[str, Any]:
    """Say which conflicts are only pointed out, and lead to confirming each whoever may."""
    may, member = policies.can_find_conflicts(actor, jury), queries.member_of(actor, jury)
    seats, about = {one.urn: one for one in jury.seats.all()}, itemgetter("seat", "application")
    rows = queries.list_amendments(jury, Amendment.RAISED, Amendment.SET_ASIDE)
    settled = {about(one) for one in rows if one["what"] == Amendment.SET_ASIDE}
    raised = {about(one): one["folio"] for one in rows if about(one) not in settled}
    waiting = []
    for (seat, urn), folio in raised.items():
        found = admitted_to(jury.call).filter(public_id=parse(urn).id).first() if may and member else None
        query = f"?seat={seats[seat].public_id}&application={parse(urn).id}"
        may_confirm = found and policies.can_declare_late_conflict(actor, queries.read_challenge(seats[seat], found))
        waiting.append((seats[seat], folio, jury.address("late_conflict") + query if may_confirm else ""))
    return {"may_find": may, "raised": waiting}


def _tell_seats(actor: Actor, jury: Jury) -> dict[str, Any]:
    convenes = can_run_call(actor, jury.call)
    keeps = convenes and policies.can_keep_jury(actor, jury)
    found = list(admitted_to(jury.call)) if convenes or policies.has_declared(actor, jury) else []
    conflicts = queries.find_conflicts(jury, found) if found else {}
    seats = [
        (
            seat,
            [one.folio for one in found if one.urn in conflicts[seat.pk]],
            _offer_changes(actor, seat, keeps=bool(keeps)),
        )
        for seat in jury.seats.all()
    ]
    return {
        "seats": seats,
        "convenes": convenes,
        "keeps": keeps,
        "is_enough": policies.has_enough_seats(jury, len(seats)),
        "second_call": _offer_second_call(actor, jury) if keeps else None,
        "underscored": queries.find_underscored(jury) if keeps and jury.is_public else [],
    }


def _offer_second_call(actor: Actor, jury: Jury) -> Link | None:
    """Once the last day has passed with too few ballots: the way on, or what it waits for."""
    sealed = [one for one in jury.seats.all() if one.is_sealed]
    if jury.stage != Stage.SCORING or jury.place.day_of(now()) <= jury.scores_due:
        return None
    if len(sealed) == len(jury.seats.all()) or queries.suffice(jury, sealed):
        return None
    may = policies.can_make_second_call(actor, jury, now())
    return Link(_("Go on, on second call"), jury.address("second_call")) if may else Link(may.reason, "")


def _offer_changes(actor: Actor, seat: JurySeat, *, keeps: bool) -> list[Link]:
    offered = (
        (keeps and seat.member.email, _("Invite again"), "invite"),
        (keeps and policies.is_unsealed(seat), _("Replace its member"), "replace"),
        (keeps and not seat.jury.rubric and policies.can_shrink(seat.jury), _("Remove from the jury"), "remove"),
        (
            policies.can_note_absence(actor, seat, now()) and policies.can_spare_seat(seat),
            _("Note the absence"),
            "absence",
        ),
    )
    return [Link(text, seat.jury.address(name, seat.public_id)) for may, text, name in offered if may]


@require_safe
def download_text(request: Request, public_id: str) -> HttpResponse:
    """Hand over what the record cites, as it was hashed."""
    jury = queries.find_jury(request, public_id)
    return answer_file("json", "jurado", queries.write_text(jury)[0], is_open=jury.is_public)


@sensitive_post_parameters()
def take_seat(request: Request, token: str) -> HttpResponse:
    """Show an invitation to whoever opens its link, and take the answer."""
    seat = queries.find_invited(token)
    is_new, url = claimed_account(seat.member.email) is None, seat.jury.get_absolute_url()
    form = (forms.NewJurorForm if is_new else RefusableForm)(posted(request))
    if form.is_valid():
        with form.showing_refusals():
            account = actions.take_seat(seat=seat, token=token, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _("You are in the jury. Your account's page always leads here."))
            return perform_login(request, account, redirect_url=url) if is_new else redirect(url)
    may = policies.can_take_seat(request.actor, seat, token, now())
    return keep_private(page(request, "practices/juries/invitation.html", seat=seat, may=may, form=form, is_new=is_new))


@login_required
def declare_conflicts(request: Request, public_id: str) -> HttpResponse:
    """Declare one's conflicts, or correct the declaration."""
    jury = queries.find_jury(request, public_id)
    require(policies.can_declare_conflicts(request.actor, jury, now()))
    seat, found = queries.own_seat(request.actor, jury), list(admitted_to(jury.call))
    own = queries.find_own_work(jury, found)[seat.pk]
    known = _("You do not score %(name)s: it is yours, or of an institution of yours.")
    return answer_form(
        request,
        forms.ConflictsForm(posted(request), seat.member, [one for one in found if one.urn not in own]),
        partial(actions.declare_conflicts, jury=jury),
        title=_("Declare my conflicts"),
        lede=_(
            "Tick the applications to which you are tied by work, family, money or a dispute. You will neither read "
            "nor score them."
        ),
        warnings=[Link(known % {"name": forms.name_candidate(one)}, "") for one in found if one.urn in own],
        back=jury.link,
        done=_("Your declaration is saved."),
    )


@login_required
def declare_late_conflict(request: Request, public_id: str) -> HttpResponse:
    """Ask which sealed score has a conflict; then say what follows, and ask what the conflict is."""
    jury, actor = queries.find_jury(request, public_id), request.actor
    require(policies.can_find_conflicts(actor, jury))
    chosen = request.GET if "seat" in request.GET else None
    if chosen is None and request.method == "POST":
        return HttpResponseNotAllowed(["GET"])
    form = forms.ChallengeForm(chosen, jury, list(admitted_to(jury.call)), queries.member_of(actor, jury))
    if form.is_valid():
        challenge = queries.read_challenge(**form.cleaned_data)
        if allowed := policies.can_declare_late_conflict(actor, challenge):
            return _ask_what_conflict(request, challenge)
        form.add_error(None, allowed.reason)
    return page(request, "practices/juries/late_conflict.html", jury=jury, form=form)


def _foretell(actor: Actor, challenge: queries.Challenge) -> list[Link]:
    told = {"folio": challenge.application.folio, "left": len(challenge.others), "needed": challenge.majority}
    if challenge.is_carried_by(queries.find_voice(actor, challenge)):
        said = [_("This score stops counting, and that cannot be undone. Jurors left for %(folio)s: %(left)s.") % told]
        said += [] if challenge.others else [_("Without any score, it gets no place in the order.")]
        said.append(
            _("The order is counted again. A published ruling changes only by an addendum that the jury signs.")
        )
    else:
        said = [_("The score still counts until its juror, or %(needed)s of the others, declare the conflict.") % told]
    return [Link(one, "") for one in said]


def _ask_what_conflict(request: Request, challenge: queries.Challenge) -> HttpResponse:
    seat, application = challenge.seat, challenge.application
    return answer_form(
        request,
        forms.LateConflictForm(posted(request)),
        partial(actions.declare_late_conflict, seat=seat, application=application),
        title=_("Declare a conflict found after sealing"),
        lede=f"{seat} · {forms.name_candidate(application)}",
        warnings=_foretell(request.actor, challenge),
        button=_("Declare the conflict in public"),
        back=seat.jury.link,
        done=_("Your declaration is saved."),
    )


@login_required
def propose_rubric(request: Request, public_id: str) -> HttpResponse:
    """Put a rubric to the jury."""
    jury = queries.find_jury(request, public_id)
    require(policies.can_vote_rubric(request.actor, jury))
    return answer_form(
        request,
        forms.RubricForm(posted(request), queries.motions_in(jury).last()),
        partial(actions.propose_rubric, jury=jury),
        title=_("Propose a rubric"),
        lede=_("With more than half of the members in favour, it is approved and can no longer be changed."),
        button=_("Put it to the jury's vote"),
        back=jury.link,
        done=_("Your vote is counted."),
    )


@login_required
@require_POST
def vote_rubric(request: Request, public_id: str, number: str) -> HttpResponse:
    """Vote for a proposed rubric, or against it."""
    jury = queries.find_jury(request, public_id)
    with showing_refusals(request):
        actions.vote_rubric(jury=jury, number=int(number), is_for="aye" in request.POST, actor=request.actor, at=now())
        messages.success(request, _("Your vote is counted."))
    return redirect(jury)
