"""The secretary's page, and the page that follows."""

from __future__ import annotations

import json
from datetime import datetime, time
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum.console import forms, queries
from tequio.forum.console.answering import noting, pulse, showing
from tequio.forum.console.forms.roll import GuestDetailsForm, RollForm, TallyForm
from tequio.forum.console.queries import offering
from tequio.forum.floor import actions
from tequio.forum.floor.policies import can_correct_notes, can_correct_roll, can_run_session, is_correctable
from tequio.forum.floor.queries import standing_agreements, standing_votes
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.queries import find_session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.clock import now
from tequio.kit.ids import public_id as make_key
from tequio.kit.policy import require
from tequio.web.forms import find_errors, posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

# The forms that are folded under each column.
_TOOLS = {
    "roll": ("guest", "recuse"),
    "middle": ("vote", "agree", "accredit", "speak", "fail"),
    "agenda": ("matter", "suspend", "strike", "close"),
}


@login_required
def run_session(request: Any, public_id: str) -> HttpResponse:
    """Show the secretary's page, and take each note of it: from a form, or from its script."""
    session = find_session(request, public_id)
    require(can_run_session(request.actor, session))
    board = queries.read_board(session)
    if request.method != "POST":
        return _show_console(request, board)
    form = noting.read_note(board, request.POST)
    with form.showing_refusals():
        noting.take_note(form, actor=request.actor, at=now())
    if request.headers.get("Accept") == "application/json":
        refusal = " ".join(str(one.text) for one in find_errors(form))
        return JsonResponse({"refusal": refusal}, status=422 if refusal else 200)
    if form.errors:
        return _show_console(request, board, form)
    messages.success(request, _("It is noted."))
    return redirect(session.address("console"))


def _show_console(request: Any, board: queries.Board, form: forms.NoteForm | None = None) -> HttpResponse:
    def offer(do: str) -> forms.NoteForm:
        return form if form is not None and form.do == do else noting.NOTES[do].form(board, do)

    tools = {column: [offer(do) for do in names if do != "matter" or board.general] for column, names in _TOOLS.items()}
    told = json.dumps(offering.describe_for_script(board), ensure_ascii=False)
    spare = queries.Person("spare", "", "{who}", {})
    said: dict[str, Any] = showing.describe_page(board) | {
        "tools": tools,
        "count": offer("count"),
        "told": told,
        "spare": spare,
    }
    said["second_call"] = showing.address_second_call(board.session)
    said["may_correct"] = not board.session.sealed_at
    said["early_until"] = _find_day_ahead(board.session)
    return page(request, "forum/console/console.html", form=form, new_key=make_key, now=now(), **said)


def _link_console(session: Session) -> Link:
    return Link(_("Run the session"), session.address("console"))


def _find_day_ahead(session: Session) -> datetime | None:
    """Return when the day of a session begins, while that is still to come."""
    here = session.starts_at.astimezone(ZoneInfo(session.jurisdiction.time_zone))
    start = datetime.combine(here.date(), time.min, here.tzinfo)
    return start if session.state == SessionState.CALLED and now() < start else None


@login_required
def reword_agreement(request: Any, public_id: str, agreement: str) -> HttpResponse:
    """Correct the words of an agreement, until the act is frozen."""
    session = find_session(request, public_id)
    require(can_run_session(request.actor, session))
    found = get_object_or_404(standing_agreements(), session=session, public_id=agreement)
    form = forms.CorrectionForm(queries.read_board(session), "correct", posted(request))
    form.begin_with(found)
    return answer_form(
        request,
        form,
        partial(actions.correct_agreement, agreement=found, session=session),
        title=_("Correct agreement %(ordinal)s") % {"ordinal": found.ordinal},
        lede=_("Its number and its vote stay. That it was corrected is public."),
        back=_link_console(session),
        done=_("It is noted."),
    )


@login_required
def correct_roll(request: Any, public_id: str) -> HttpResponse:
    """Ask who was really there, say what that changes, and correct it once that is confirmed."""
    session = find_session(request, public_id)
    require(can_correct_roll(request.actor, session))
    form = RollForm(queries.read_board(session), posted(request))
    return answer_form(
        request,
        form,
        partial(actions.correct_roll, session=session),
        title=_("Correct the roll call"),
        lede=_("Say who was really there. Before anything is saved, you see which quorum and which votes it changes."),
        template="forum/console/recount.html",
        back=_link_console(session),
        done=_("The roll call is corrected. What changed stands below, among the notes."),
    )


@login_required
def correct_vote(request: Any, public_id: str, vote: str) -> HttpResponse:
    """Ask how a vote really went, say what that changes, and correct it once that is confirmed."""
    session = find_session(request, public_id)
    require(can_correct_notes(request.actor, session))
    if request.method == "POST" and session.log.filter(key=request.POST.get("key", "").replace("\x00", "")).exists():
        return redirect(session.address("console"))  # a second click, which may find the vote annulled
    found = get_object_or_404(standing_votes().select_related("item"), session=session, public_id=vote)
    require(is_correctable(found))
    lede = _("Say how the vote on «%(question)s» really went. Before anything is saved, you see what it changes.")
    return answer_form(
        request,
        TallyForm(queries.read_board(session), found, posted(request)),
        partial(actions.correct_vote, vote=found, session=session),
        title=_("Correct the count"),
        lede=lede % {"question": offering.shorten_words(found)},
        template="forum/console/recount.html",
        back=_link_console(session),
        done=_("The count is corrected. What changed stands below, among the notes."),
    )


@login_required
def correct_guest(request: Any, public_id: str, key: str) -> HttpResponse:
    """Correct the post, name or institution of a guest, until the act is frozen."""
    session = find_session(request, public_id)
    require(can_correct_notes(request.actor, session))
    guest = get_object_or_404(session.attendees, holder=None, key=key)
    return answer_form(
        request,
        GuestDetailsForm(posted(request), initial={name: getattr(guest, name) for name in GuestDetailsForm.TOLD}),
        partial(actions.correct_guest, attendee=guest, session=session),
        title=_("Correct their details"),
        lede=_("The notes of the session will say what you corrected, and why."),
        back=_link_console(session),
        done=_("It is noted."),
    )


@require_safe
def follow_session(request: Any, public_id: str) -> HttpResponse:
    """Show a session as it goes, and afterwards what happened in it."""
    session = get_object_or_404(queries.followed_at(request.jurisdiction.slug, public_id))
    return page(request, "forum/console/live.html", **showing.describe_page(queries.read_board(session)))


@require_safe
def tell_followers(request: Any, public_id: str) -> HttpResponse:
    """Say how a session stands. The middleware answers before this does, where there is one."""
    answer = pulse.answer_follower(request, request.jurisdiction.slug, public_id)
    if answer is None:
        raise Http404
    return answer
