"""The demo's tour."""

from __future__ import annotations

from django.http import Http404, HttpResponse

from tequio.people.queries import Request
from tequio.portal.queries import tour
from tequio.web.page import page


def show_tour(request: Request) -> HttpResponse:
    """Show what each role can try in the invented town; a site without that town has no such page."""
    if not tour.has_town():
        raise Http404
    return page(request, "portal/tour.html", tours=tour.list_tours(), real_places=tour.list_real_places())
