"""A session as anybody reads it: its page, its call as JSON and PDF, and the calendars."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.forum.models import Body
from tequio.forum.policies import can_keep_body
from tequio.forum.sessions import exports, policies, queries
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.views.calling import PAGES, offer_call
from tequio.forum.sessions.vocab import BADGES, ENDED, SessionState
from tequio.kit import clock
from tequio.kit.cache import cached_each
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.page import page
from tequio.web.views.workflow import Buttons
from tequio.web.ways import COPIED, Link


@require_safe
def show_session(request: Request, public_id: str) -> HttpResponse:
    """Show what a session is for, when and where, its agenda, and what came of it; `?cita=` leads to a point."""
    session, at = queries.find_session(request, public_id), clock.now()
    if cited := queries.find_item(session, request.GET.get("cita", "")):
        return redirect(f"{session.get_absolute_url()}#{cited.anchor}")
    return page(
        request,
        "forum/sessions/session.html",
        session=session,
        badge=BADGES[session.state],
        is_over=session.state in ENDED,
        changes=list(session.amendments.select_related("item__parent")),
        second=queries.public_sessions().filter(first_call=session).first(),
        may_read_call=policies.can_read_call(request.actor, session, at),
        keeping=_offer_steps(request, session, at) if can_keep_body(request.actor, session.body) else None,
        mark=record.about(session.urn) if session.is_public else None,
        **_read_sections(request, session, at),
    )


@require_safe
def download_session(request: Request, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    session = _find_public(request, public_id)
    return answer_file("json", f"sesion-{session.public_id}", queries.write_call_text(session)[0])


@require_safe
def download_call(request: Request, public_id: str) -> HttpResponse:
    """Hand over the call as PDF; of a draft, to whoever keeps it."""
    session = queries.find_session(request, public_id, queries.sessions_with_chair(request.jurisdiction))
    name = f"convocatoria-{session.numeral.lower()}-{session.on}"
    return answer_file("pdf", name, exports.write_call_pdf(session), is_open=session.is_public)


@require_safe
def send_session_calendar(request: Request, public_id: str) -> HttpResponse:
    """Serve one session as an iCalendar."""
    session = _find_public(request, public_id)
    return _answer_calendar([session], session.title, f"sesion-{session.public_id}")


@require_safe
def send_body_calendar(request: Request, public_id: str) -> HttpResponse:
    """Serve the sessions of a body, to subscribe to."""
    body = get_object_or_404(Body, jurisdiction=request.jurisdiction, public_id=public_id, is_public=True)
    name = _("Sessions: %(name)s") % {"name": body}
    return _answer_calendar(queries.public_sessions().filter(body=body), name, f"sesiones-{body.slug}")


@require_safe
def send_place_calendar(request: Request) -> HttpResponse:
    """Serve the sessions of all the bodies of a place, to subscribe to."""
    place = request.jurisdiction
    name = _("Sessions: %(name)s") % {"name": place.name}
    return _answer_calendar(queries.public_sessions().filter(body__jurisdiction=place), name, f"sesiones-{place.slug}")


@login_required
@require_safe
def show_dispatches(request: Request, public_id: str) -> HttpResponse:
    """Show who was sent which version of a call, and whom no mail reaches."""
    session, at = _find_public(request, public_id), clock.now()
    require(policies.can_read_call(request.actor, session, at))
    addressees = queries.read_addressees(session, at=at)
    is_owed = session.ends_at > at and any(one.is_owed for one in addressees)
    may_send = is_owed and policies.can_send_call(request.actor, session)
    return page(request, "forum/sessions/dispatches.html", session=session, addressees=addressees, may_send=may_send)


def _read_sections(request: Request, session: Session, at: datetime) -> dict[str, Any]:
    """Return the agenda, and what the subjects above say before it and after it."""
    points, loose = queries.read_agenda(session)
    panels = sorted(
        filter(None, cached_each(queries.session_panels, session, request.actor, at)), key=lambda one: one.order
    )
    before = [one for one in panels if one.order < queries.AGENDA]
    return {"points": points, "loose": loose, "before": before, "after": panels[len(before) :]}


def _find_public(request: Request, public_id: str) -> Session:
    session = queries.find_session(request, public_id)
    if not session.is_public:
        raise Http404
    return session


def _answer_calendar(sessions: Iterable[Session], name: str, file: str) -> HttpResponse:
    headers = {"Content-Disposition": f'inline; filename="{file}.ics"', "Access-Control-Allow-Origin": "*"}
    body = exports.write_calendar(sessions, name=name, at=clock.now())
    return HttpResponse(body, content_type="text/calendar; charset=utf-8", headers=headers)


def _offer_steps(request: Request, session: Session, at: datetime) -> dict[str, Any]:
    """Return what whoever keeps a session does next, what else she may do, and whom its call has not reached."""
    is_sending = policies.can_send_call(request.actor, session) and session.ends_at > at
    addressees = queries.read_addressees(session, at=at) if is_sending else []
    buttons = PAGES.offer(request, session)
    buttons.hide_publishing()  # the next step says it: a draft of the past is published too
    return {
        "obstacles": [*buttons.obstacles.values(), *([] if session.is_public else offer_call(session, at)[1])],
        "step": _find_next_step(session, at),
        "others": _list_verbs(request, session, buttons),
        "notice": None if session.is_public else queries.reckon_notice(session, on=session.jurisdiction.day_of(at)),
        "is_past": session.starts_at <= at,
        "unreached": queries.list_unreached(addressees),
        "is_owed": any(one.is_owed for one in addressees),
    }


def _list_verbs(request: Request, session: Session, buttons: Buttons) -> list[Link]:
    words = {
        "change": _("Change day or place"),
        "withdraw": _("Cancel the session"),
        "restore": _("Take back the cancellation"),
        "delete": _("Delete the draft"),
    }
    may_write = policies.can_write_agenda(request.actor, session)
    verbs = [Link(_("Work on the agenda"), session.address("agenda"))] if may_write else []
    verbs += [Link(said, buttons.urls[step]) for step, said in words.items() if step in buttons.urls]
    if session.is_public and not session.body.dissolved_on:
        verbs.append(
            Link(_("Copy this session"), f"{session.body.address('draft_session')}?{COPIED}={session.public_id}")
        )
    return verbs


def _find_next_step(session: Session, at: datetime) -> Link | None:
    if not session.is_public:
        return offer_call(session, at)[0]
    if session.state == SessionState.NOT_HELD and not session.first_call_id:
        second = queries.sessions_at_hand().filter(first_call=session).first()
        if second:
            return Link(_("Go to the second call"), second.get_absolute_url())
        return Link(_("Prepare the second call"), session.address("second_call"))
    is_unwritten = session.state == SessionState.CLOSED and not session.sealed_at
    return Link(_("Finish the minutes"), session.address("act")) if is_unwritten else None
