"""The desk of whoever works here: what they owe, their calendar, and what they hand over when they leave."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit import clock
from tequio.kit.cache import cached
from tequio.kit.part import keep_used
from tequio.kit.policy import Refused, require
from tequio.notices import actions as notices_actions
from tequio.notices import queries as notices
from tequio.people.models import Jurisdiction, Tenure
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Request, appointments, duties_of
from tequio.plans import policies as plan_policies
from tequio.portal import actions, exports, policies, queries
from tequio.portal.forms import DutySearch
from tequio.web.downloads import answer_file
from tequio.web.page import page

PER_PAGE = 50


@login_required
def desk(request: Request) -> HttpResponse:
    """Show an officer what they owe and by when, whatever the room."""
    if not isinstance(request.actor, Officer):
        return redirect("people:account")
    place = request.actor.office.institution.jurisdiction
    if request.GET.get("formato") == "csv":
        found = queries.desk_of(request.actor, clock.now())
        lines = DutySearch(request.GET, desk=found).narrow(found.lines)
        return answer_file("csv", "pendientes", exports.duties_csv(lines), is_open=False)
    shown = cached(_read_page, request.actor, request.GET, clock.now())
    return page(request, "portal/desk.html", place=place, search=DutySearch(request.GET, desk=shown["desk"]),
                may=_find_permissions(request.actor, place), csv_url=_csv_url(request), **shown)  # fmt: skip


def _read_page(officer: Officer, asked: QueryDict, at: datetime) -> dict[str, Any]:
    """Return the counts of a desk and one page of its lines, however many it has."""
    is_first = not asked
    found = queries.desk_of(officer, at, PER_PAGE if is_first else None)
    listed = DutySearch(asked, desk=found).narrow(found.lines)
    shown = Paginator(range(found.total if is_first else len(listed)), PER_PAGE).get_page(asked.get("page"))
    return {
        "desk": replace(found, lines=found.lines[:PER_PAGE]),
        "shown": shown,
        "groups": queries.group_lines(listed[shown.start_index() - 1 : shown.end_index()]),
    }


def _find_permissions(actor: Officer, place: Jurisdiction) -> dict[str, Any]:
    """Say what an officer may begin here."""
    return {"plan": plan_policies.can_manage_plans(actor, place), "import": plan_policies.can_import(actor, place)}


def _csv_url(request: Request) -> str:
    asked = request.GET.copy()
    asked["formato"] = "csv"
    return f"?{asked.urlencode()}"


@login_required
def calendar(request: Request) -> HttpResponse:
    """Show whether one's dates have a secret address, make one, or close it."""
    officer = request.actor
    if not isinstance(officer, Officer):
        return redirect("people:account")
    by: dict[str, Any] = {"officer": officer, "actor": officer, "at": clock.now()}
    if request.method == "POST" and "close" in request.POST:
        notices_actions.close_calendar(**by)
        messages.success(request, _("That link no longer works."))
        return redirect("portal:calendar")
    url = ""
    if request.method == "POST":
        token = notices_actions.open_calendar(**by)
        url = request.build_absolute_uri(reverse("portal:calendar_ics", args=[token]))
    answer = page(request, "portal/calendar.html", key=notices.calendar_key(officer), url=url)
    answer["Cache-Control"] = "private, no-store"
    return answer


@require_safe
def calendar_ics(request: Request, token: str) -> HttpResponse:
    """Serve somebody's dates to their feed reader, which brings no session: the address is the secret."""
    key = notices.key_by_token(token)
    if key is None:
        raise Http404
    at = clock.now()
    place = key.office.institution.jurisdiction
    held = Tenure.objects.in_force(on=place.day_of(at)).filter(user=key.user, office=key.office)
    if not key.user.is_active or not held.exists():
        raise Http404
    officer = Officer(key.user, key.office)
    name = _("My to-do list: %(office)s") % {"office": key.office.title}
    meetings = [one for answer in appointments.ask(officer, at) for one in keep_used(answer)]
    body = exports.duties_ics(duties_of(officer, at), name=name, at=at, meetings=meetings)
    answer = HttpResponse(body, content_type="text/calendar; charset=utf-8")
    answer["Cache-Control"] = "private, no-store"
    answer["X-Robots-Tag"] = "noindex"
    return answer


def handover(request: Request, public_id: str) -> HttpResponse:
    """Show what an office hands over, to print or take away."""
    tenure = _tenure_or_404(request, public_id)
    is_private = bool(coordinates(request.actor, request.jurisdiction))
    found = queries.handover_of(tenure, clock.now(), with_private=is_private)
    return page(
        request,
        "portal/handover.html",
        found=found,
        groups=queries.group_lines(found.lines),
        is_private=is_private,
        is_foreign=not isinstance(request.actor, Officer) or request.actor.office != tenure.office,
        may_end=is_private and tenure.is_in_force(on=found.on),
    )


@require_POST
def take_handover(request: Request, public_id: str) -> HttpResponse:
    """Take away what an office hands over; that it was taken leaves a private trace."""
    tenure = _tenure_or_404(request, public_id)
    form = request.POST.get("form", "")
    try:
        body = actions.take_handover(tenure=tenure, form=form, actor=request.actor, at=clock.now())
    except Refused as no:
        raise Http404 from no
    return answer_file(form, "entrega", body, is_open=False)


def _tenure_or_404(request: Request, public_id: str) -> Tenure:
    rows = Tenure.objects.select_related("office__institution__jurisdiction", "office__role", "user")
    place = {"office__institution__jurisdiction": request.jurisdiction}
    tenure = get_object_or_404(rows, public_id=public_id, **place)
    require(policies.can_hand_over(request.actor, tenure))
    return tenure
