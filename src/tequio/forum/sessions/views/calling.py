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
from django.utils.translation import ngettext
from django.views.decorators.http import require_POST

from tequio.forum.policies import can_change_body
from tequio.forum.queries import find_body
from tequio.forum.sessions import actions, policies, queries
from tequio.forum.sessions.forms import CallForm, SessionForm, WhyForm
from tequio.forum.sessions.models import Session
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import RefusableForm, posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link


@login_required
def draft_session(request: Request, public_id: str) -> HttpResponse:
    """Write down a session of a body."""
    body = find_body(request, public_id)
    require(can_change_body(request.actor, body))
    return answer_form(
        request,
        SessionForm(posted(request), body=body),
        partial(actions.draft_session, body=body),
        title=_("Prepare a session"),
        lede=_("First when and where; then its agenda. Nobody is told until you send the call."),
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
        back=_link_back(first),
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
        back=_link_back(session),
        done=_("It was saved."),
    )


@login_required
def call_session(request: Request, public_id: str) -> HttpResponse:
    """Show what a call will say, with which notice and to whom it goes; then send it."""
    session, at = queries.find_session(request, public_id), clock.now()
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


@login_required
def cancel_session(request: Request, public_id: str) -> HttpResponse:
    """Cancel a session, with its reason."""
    session = queries.find_session(request, public_id)
    require(policies.can_cancel_session(request.actor, session))
    return answer_form(
        request,
        WhyForm(posted(request), session=session),
        partial(actions.cancel_session, session=session),
        title=_("Cancel the session"),
        lede=_("You can take this back until its hour. If you only want to move it, change its day instead."),
        warnings=_count_told(session),
        button=_("Cancel the session"),
        is_danger=True,
        back=_link_back(session),
        done=_("This session was cancelled."),
    )


@login_required
def restore_session(request: Request, public_id: str) -> HttpResponse:
    """Take back a cancellation, with its reason."""
    session = queries.find_session(request, public_id)
    require(policies.can_restore_session(request.actor, session, clock.now()))
    return answer_form(
        request,
        WhyForm(posted(request), session=session),
        partial(actions.restore_session, session=session),
        title=_("Take back the cancellation"),
        warnings=_count_told(session),
        button=_("Take back the cancellation"),
        back=_link_back(session),
        done=_("The cancellation was taken back: the session will take place."),
    )


@login_required
def delete_session(request: Request, public_id: str) -> HttpResponse:
    """Delete a draft, after asking."""
    session = queries.find_session(request, public_id)
    require(policies.can_delete_session(request.actor, session))
    delete = partial(actions.delete_session, session=session)
    then = session.body.get_absolute_url()
    return ask_to_delete(request, delete, name=session, back=_link_back(session), then=then, goes=session.papers.all())


def _count_told(session: Session) -> list[Link]:
    """Say to how many members a change is mailed."""
    count = queries.count_reachable(session, at=clock.now())
    said = ngettext("%(count)s member will be told by email.", "%(count)s members will be told by email.", count)
    return [Link(said % {"count": count}, "")] if count else []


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
        back=_link_back(session),
    )


def _link_back(session: Session) -> Link:
    return Link(session, session.get_absolute_url())
