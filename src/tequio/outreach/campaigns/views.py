"""What the pages of campaigns show besides their fields; the calendar as a file; letting a bulletin go."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.conf import settings
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.gatherings.queries import find_named, headcount
from tequio.kit.clock import now
from tequio.outreach.campaigns import actions, policies, queries
from tequio.outreach.campaigns.lists import BULLETINS, judge_bulletins
from tequio.outreach.campaigns.models import Bulletin, Campaign, Handout, Launch
from tequio.outreach.queries import find_item, items_for
from tequio.outreach.vocab import State
from tequio.paper import ical
from tequio.people.electoral.queries import held_items
from tequio.people.policies import coordinates
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import showing_refusals


def read_campaign(request: Request, campaign: Campaign) -> dict[str, Any]:
    """Return what was done and is planned under a strategy."""
    bulletins, launches, handouts = (
        list(_list_standing(request, kind).filter(campaign=campaign).order_by(order, "pk"))
        for kind, order in ((Bulletin, "on"), (Launch, "gathering__on"), (Handout, "on"))
    )
    judge_bulletins(bulletins)
    figures = queries.sum_copies(one for one in handouts if one.is_public)
    return {"bulletins": bulletins, "launches": launches, "handouts": handouts, "figures": figures}


def read_bulletin(request: Request, bulletin: Any) -> dict[str, Any]:
    """Return whether a bulletin may be let go, and what the legal office said of these words."""
    judge_bulletins([bulletin])
    asked = held_items().filter(subject=bulletin.urn, digest=queries.describe_bulletin(bulletin).digest)
    may_schedule, today = policies.can_schedule_bulletin(request.actor, bulletin), bulletin.jurisdiction.day_of(now())
    return {
        "has_own_release": True,
        "may_schedule": may_schedule,
        "has_strategy": may_schedule and policies.has_strategy(bulletin),
        "posters": len(queries.find_posters(bulletin, today)) if may_schedule and bulletin.is_due else 0,
        "asked": asked.filter(period=bulletin.stop).first() if bulletin.stop else None,
    }


def read_launch(request: Request, launch: Launch) -> dict[str, Any]:
    """Return the portals of a presentation, and how many people its gathering reports."""
    portals = [one | {"on": one["on"] and date.fromisoformat(one["on"])} for one in launch.portals]
    met = launch.gathering
    return {"portals": portals, "met": met, "attendees": headcount(met).total if met.is_reported else 0}


def read_handout(request: Request, handout: Handout) -> dict[str, Any]:
    """Return each row with the institution that it names, if any."""
    named = dict(find_named(request.jurisdiction, [one["recipient"] for one in handout.rows]))
    rows = [one | {"institution": named[one["recipient"]]} for one in handout.rows]
    return {"rows": rows, "headings": [_("Who got them"), _("Where"), _("Printed copies")]}


@require_safe
def download_bulletins(request: Request) -> HttpResponse:
    """Hand over the calendar as iCalendar; to the coordination, also what is planned."""
    place, found = request.jurisdiction, list(_list_standing(request, Bulletin).order_by("on", "pk"))
    judge_bulletins(found)
    written = ical.ics(map(_write_day, found), name=f"{BULLETINS.title} · {place.name}", at=now())
    return answer_file("ics", f"{place.slug}-{BULLETINS.route}", written, is_open=not coordinates(request.actor, place))


@login_required
@require_POST
def schedule_bulletin(request: Request, public_id: str, is_scheduled: bool) -> HttpResponse:
    """Schedule a bulletin, or take that back."""
    bulletin = find_item(request, Bulletin, public_id)
    with showing_refusals(request):
        actions.schedule_bulletin(bulletin=bulletin, is_scheduled=is_scheduled, actor=request.actor, at=now())
        messages.success(request, _("The change was saved."))
    return redirect(bulletin)


@login_required
@require_POST
def release_bulletin(request: Request, public_id: str) -> HttpResponse:
    """Release a bulletin by hand."""
    bulletin = find_item(request, Bulletin, public_id)
    with showing_refusals(request):
        actions.release_bulletin(bulletin=bulletin, actor=request.actor, at=now())
        messages.success(request, _("Whoever posts it gets the text by email."))
    return redirect(bulletin)


def _list_standing(request: Request, kind: Any) -> Any:
    return items_for(request.actor, request.jurisdiction, kind).exclude(state=State.WITHDRAWN)


def _write_day(one: Any) -> ical.Day:
    text = f"{one.badge.text} · {one.get_channel_display()} · {one.get_audience_display()}\n{one.text}"
    return ical.Day(one.urn, one.on, one.title, text, settings.BASE_URL + one.get_absolute_url(), one.revision)
