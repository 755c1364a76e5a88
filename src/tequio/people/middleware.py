"""Who asks, and about which place: request.actor and request.jurisdiction."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any
from zoneinfo import ZoneInfo

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone

from tequio.kit import clock
from tequio.kit.actor import Actor
from tequio.kit.part import find_part, leads_on
from tequio.people import policies, queries
from tequio.people.models import Jurisdiction, User, place_at_hand
from tequio.people.vocab import CHOSEN
from tequio.record import queries as record
from tequio.web.page import page

# What still answers before the site exists.
_BEFORE_INSTALLING = ("/instalar/", "/static/", "/idioma/", "/salud/")


class WhoAndWhereMiddleware:
    """Set request.actor (officer with the chosen office, or visitor) and request.jurisdiction (from the path)."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        timezone.deactivate()  # this thread may still show the times of another place
        request.jurisdiction = None  # type: ignore[attr-defined]
        request.tenures = []  # type: ignore[attr-defined]
        if not record.is_installed():
            request.actor = queries.Visitor()  # type: ignore[attr-defined]
            if not request.path.startswith(_BEFORE_INSTALLING):
                return redirect("people:install")
            return self.get_response(request)
        actor = request.actor = actor_of(request)  # type: ignore[attr-defined]
        if policies.needs_second_factor(actor, request.path):
            return redirect(reverse("mfa_activate_totp"))
        try:
            response = self.get_response(request)
        finally:
            place_at_hand.set(None)
        # What somebody sees with an account stays out of shared caches and of what the next person finds with "back".
        if queries.account_of(actor) is not None and not response.has_header("Cache-Control"):
            response["Cache-Control"] = "private, no-store"
        return response

    def process_view(self, request: HttpRequest, view: Any, args: Any, kwargs: dict[str, Any]) -> HttpResponse | None:
        """Take the jurisdiction out of the path; 404 if there is none at that name, or if it does without that part."""
        slug = kwargs.pop("jurisdiction", None)
        if slug is not None:
            place = queries.jurisdiction_by_slug(slug)
            if place is None:
                raise Http404
            timezone.activate(ZoneInfo(place.time_zone))
            request.jurisdiction = place  # type: ignore[attr-defined]
            place_at_hand.set(place)
            if not (_is_file(request.path) or "token" in kwargs or leads_on(request.path)):
                return _refuse_part(request, place)
        return None


def _is_file(path: str) -> bool:
    """Tell whether an address is that of a file. These go on, as /api/v1 does: what was published can be verified."""
    return not path.endswith("/")


def _refuse_part(request: HttpRequest, place: Jurisdiction) -> HttpResponse:
    """Say that this place does without this part of the site, and to whoever may change that, where."""
    may_choose = policies.can_change_jurisdiction(request.actor, place)  # type: ignore[attr-defined]
    return page(request, "people/unused_part.html", status=404, part=find_part(request.path), may_choose=may_choose)


def actor_of(request: HttpRequest) -> Actor:
    """Return the officer or visitor behind a request; one query for an account, none for a stranger."""
    user = request.user
    if not isinstance(user, User):
        return queries.Visitor()
    held, ties = queries.read_holdings(user, clock.now())
    request.tenures = held  # type: ignore[attr-defined]
    if not held:
        return queries.Visitor(user)
    chosen = request.session.get(CHOSEN)
    tenure = next((one for one in held if one.office.public_id == chosen), held[0])
    return queries.Officer(user, tenure.office, ties)
