"""Drafting, calling, changing and cancelling a session."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.forum.policies import can_change_body
from tequio.forum.queries import find_body
from tequio.forum.sessions import actions, policies, queries
from tequio.forum.sessions.forms import CallForm, CopyForm, SessionForm
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to
from tequio.web.ways import COPIED, Link


def _word_step(session: Session, step: str) -> dict[str, Any]:
    """Say in the words of a session what the pages that withdraw and restore it do."""
    if step == "withdraw":
        title, done = _("Cancel the session"), _("This session was cancelled.")
        lede = _("You can publish its call again until its hour. If you only want to move it, change its day instead.")
        return {"title": title, "button": title, "lede": lede, "done": done}
    title, done = _("Take back the cancellation"), _("The cancellation was taken back: the session will take place.")
    return {"title": title, "button": title, "lede": "", "done": done}


PAGES = WorkflowPages(actions.WORKFLOW, queries.find_session, "body", _word_step)


@login_required
def draft_session(request: Request, public_id: str) -> HttpResponse:
    """Write down a session of a body; with `?copia`, one that begins as the one named did, or else its last."""
    body = find_body(request, public_id)
    require(can_change_body(request.actor, body))
    earlier, named = body.sessions.exclude(state=SessionState.DRAFT), request.GET.get(COPIED)
    like = None if named is None else earlier.filter(public_id=named).first() or earlier.first()
    copied = _("It has the place, the hour and the standing agenda of the %(session)s. Choose its day.")
    lede = _("First when and where; then its agenda. Nobody is told until you send the call.")
    return answer_form(
        request,
        CopyForm(posted(request), body=body, like=like) if like else SessionForm(posted(request), body=body),
        partial(actions.draft_session, body=body),
        title=_("Prepare a session"),
        lede=copied % {"session": like} if like else lede,
        shortcut=Link(_("Copy the last session"), f"?{COPIED}=1") if not like and earlier.exists() else None,
        button=_("Go on to the agenda"),
        back=Link(body, body.get_absolute_url()),
        then=lambda made: redirect(made.address("agenda")),
    )


@login_required
def draft_second_call(request: Request, public_id: str) -> HttpResponse:
    """Write down the second call of a session that lacked quorum."""
    first = queries.find_session(request, public_id)
    require(policies.can_call_again(request.actor, first))
    return answer_form(
        request,
        SessionForm(posted(request), body=first.body, first=first),
        partial(actions.draft_second_call, session=first),
        title=_("Prepare the second call"),
        lede=_(
            "It keeps the number, the agenda and the papers of the first. It has its own notice and its own quorum."
        ),
        button=_("Review and send the call"),
        back=link_to(first),
        then=lambda made: redirect(made.address("call_session")),
    )


@login_required
def edit_session(request: Request, public_id: str) -> HttpResponse:
    """Change when, where and what for."""
    session = queries.find_session(request, public_id)
    require(policies.can_change_session(request.actor, session))
    return answer_form(
        request,
        SessionForm(posted(request), body=session.body, session=session),
        partial(actions.change_session, session=session),
        title=_("Change day or place"),
        lede=_("The change is published, and members get the call again.") if session.called_at else "",
        back=link_to(session),
        done=_("It was saved."),
    )


@login_required
def call_session(request: Request, public_id: str) -> HttpResponse:
    """Show what a call will say, with which notice and to whom it goes; then send it. Or take back a cancellation."""
    session, at = queries.find_session(request, public_id), clock.now()
    if session.is_public:
        return PAGES.publish(request, public_id)
    if not session.body.is_public:
        messages.info(request, _("Publish the body first: a call is public."))
        return redirect(session.body.address("publish_body"))
    require(policies.can_call_session(request.actor, session))
    if session.starts_at <= at:
        return _retell_session(request, session)
    if lacking := queries.find_lacking_place(session):
        messages.info(request, lacking.reason)
        return redirect(session.address("edit_session"))
    return _answer_call(request, session, at)


def offer_call(session: Session, at: datetime) -> tuple[Link | None, list[Any]]:
    """Return the way to call a draft; or none, and why it cannot be called yet."""
    if not session.body.is_public:
        return None, [_("Publish the body first: a call is public.")]
    if session.starts_at <= at:
        return Link(_("Publish it as a past session"), session.address("call_session")), []
    if lacking := queries.find_lacking_place(session):
        return None, [lacking.reason]
    return Link(_("Review and send the call"), session.address("call_session")), []


def _answer_call(request: Request, session: Session, at: datetime) -> HttpResponse:
    notice = queries.reckon_notice(session, on=request.jurisdiction.day_of(at))
    form = CallForm(posted(request), is_short=notice.is_short)
    if form.is_valid():
        with form.showing_refusals():
            actions.call_session(session=session, **form.arguments, actor=request.actor, at=at)
            messages.success(request, _("The session is called. Its page is public, and the emails are on their way."))
            return redirect(session)
    read = _read_call(session, at)
    return page(request, "forum/sessions/call.html", session=session, form=form, notice=notice, **read)


@login_required
@require_POST
def send_call(request: Request, public_id: str) -> HttpResponse:
    """Mail the call to whoever lacks it."""
    session = queries.find_session(request, public_id)
    with showing_refusals(request):
        sent = actions.send_call(session=session, actor=request.actor, at=clock.now())
        messages.success(
            request, _("The emails are on their way.") if sent else _("Everybody had already been sent this call.")
        )
    return redirect(session.address("dispatches"))


def _read_call(session: Session, at: datetime) -> dict[str, Any]:
    """Return the agenda of a call, whom it goes to, and whom it will not reach."""
    (points, loose), addressees = queries.read_agenda(session), queries.read_addressees(session, at=at)
    return {"points": points, "loose": loose, "addressees": addressees, "unreached": queries.list_unreached(addressees)}


def _retell_session(request: Request, session: Session) -> HttpResponse:
    """Offer to publish a session whose hour has passed; a button that promised a call never does that."""
    is_meant = "call" not in request.POST
    return answer_form(
        request,
        RefusableForm(posted(request) if is_meant else None),
        partial(actions.retell_session, session=session),
        title=_("Publish it as a past session"),
        lede=_(
            "Its date and time have passed. No email is sent, and its page will say that it was recorded afterwards."
        ),
        links=[Link(_("Change day or place"), session.address("edit_session"))],
        button=_("Publish it as a past session"),
        back=link_to(session),
    )
