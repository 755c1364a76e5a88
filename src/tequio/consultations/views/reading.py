"""What everybody reads of calls."""

from __future__ import annotations

from django.http import Http404, HttpResponse
from django.views.decorators.http import require_safe

from tequio.consultations import policies, queries
from tequio.consultations.views.calls import find_call
from tequio.kit.clock import now
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.page import canonical, page


@require_safe
def show_call(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what is asked, until when, how to take part and what came of it."""
    call = find_call(request, public_id)
    parts = [one for answer in queries.page_parts.ask(call, request.actor, now()) for one in answer]
    may_keep = policies.can_keep_consultations(request.actor, request.jurisdiction)
    return canonical(request, call, slug) or page(
        request, "consultations/consultation.html", call=call, parts=parts, may_keep=may_keep
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    call = find_call(request, public_id)
    if not call.is_public:
        raise Http404
    return answer_file("json", call.slug, queries.write_text(call)[0])
