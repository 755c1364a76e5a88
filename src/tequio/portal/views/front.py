"""The front page of a place."""

from __future__ import annotations

from datetime import date

from django.http import HttpResponse
from django.urls import reverse
from django.utils.http import urlencode

from tequio.kit import clock
from tequio.kit.cache import cached_each
from tequio.kit.part import keep_used
from tequio.people.electoral.queries import keep_cleared, periods_ahead
from tequio.people.queries import Request
from tequio.portal.queries.participation import list_inviters
from tequio.portal.queries.place import front_of
from tequio.portal.views.entries import describe_sections
from tequio.web.navigation import MenuEntry
from tequio.web.page import page, place_aspects, sharing


def place(request: Request) -> HttpResponse:
    """Show whether a place keeps its word: its commitments, the most delayed first; what moved; how to take part."""
    here, at = request.jurisdiction, clock.now()
    front, today = front_of(here, at=at), here.day_of(at)
    invitations = keep_used(one for answer in cached_each(list_inviters(), here, today) for one in answer)
    if periods := list(periods_ahead(here.public_id, today)):
        invitations = keep_cleared(invitations, here, today)
    return page(
        request,
        "portal/place.html",
        periods=[one for one in periods if one.covers(today)],
        front=front,
        invitations=sorted(invitations, key=lambda one: (one.is_full, one.closes_on or date.max)),
        moved=front.moved,
        sections=describe_sections(request, MenuEntry.COMMITMENTS),
        aspects=keep_used(filter(None, place_aspects.ask(here))),
        description=f"{here.name}. {front.score.summary}" if front.score.count else "",
        feed_url=reverse("record:feed") + "?" + urlencode({"lugar": here.public_id}),
        **sharing(request.path),
    )
