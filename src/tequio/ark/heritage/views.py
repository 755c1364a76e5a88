"""Who goes on with a place, and what of it is only read."""

from __future__ import annotations

from django.core.paginator import Paginator
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import get_list_or_404, get_object_or_404
from django.views.decorators.http import require_safe

from tequio.ark.heritage.answering import answer_relic
from tequio.ark.heritage.models import Continuation
from tequio.ark.heritage.queries.relics import list_led_from, list_relics, shelve_relics
from tequio.people.queries import Request
from tequio.web.page import page


@require_safe
def show_continuation(request: Request) -> HttpResponse:
    """Say who goes on, since when and from which ark, and lead to all that is only read."""
    found = Continuation.objects.select_related("jurisdiction", "institution")
    told = get_list_or_404(found, jurisdiction=request.jurisdiction)
    of_page = request.GET.get("de", "")
    kept = list_led_from(of_page) if of_page else list_relics().exclude(address__contains="?")
    relics = Paginator(kept, 200).get_page(request.GET.get("page"))
    shelves = shelve_relics(relics, told[0].jurisdiction.slug).items()
    return page(
        request, "ark/heritage/continuation.html", continuations=told, relics=relics, shelves=shelves, of_page=of_page
    )


@require_safe
def show_relic(request: Request, public_id: str) -> HttpResponseBase:
    """Show what an address answered at which this site now has a page of its own."""
    found = list_relics().filter(continuation__jurisdiction=request.jurisdiction)
    return answer_relic(request, get_object_or_404(found, public_id=public_id))
