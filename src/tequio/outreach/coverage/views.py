"""The map with its table."""

from __future__ import annotations

from django.http import HttpResponse
from django.views.decorators.http import require_safe

from tequio.outreach.coverage.lists import COVERAGE, count_span
from tequio.outreach.coverage.vocab import SPANS
from tequio.people.queries import Request
from tequio.web.views.lists import show_list


@require_safe
def show_coverage(request: Request) -> HttpResponse:
    """Show where outreach arrived, as far as anybody recorded it."""
    days = request.GET.get("days", "")
    within = {"coverage": count_span(request.jurisdiction, days)}
    return show_list(request, COVERAGE, "outreach/coverage/coverage.html", within, span=days and SPANS.get(days))
