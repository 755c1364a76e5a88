"""The short notice, put into every page whose form collects personal data: no template has to remember it."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from django.http import HttpResponse
from django.template.loader import render_to_string

from tequio.kit.personal import PersonalData, list_personal_data
from tequio.people.models import Jurisdiction
from tequio.people.privacy import queries

_FORM = re.compile(rb'<form\b[^>]*\bmethod="post".*?(?=</form>)', re.DOTALL)
_TRAP = re.compile(rb'name="website"[^>]* tabindex="-1"')  # of a TrappedForm
_FIELD = re.compile(rb'<textarea|<select|<input\b(?![^>]*type="hidden")')


def add_short_notice(get_response: Callable[[Any], HttpResponse]) -> Callable[[Any], HttpResponse]:
    """Add it to the pages that the register names, and to any with a form for strangers."""

    def answer(request: Any) -> HttpResponse:
        response = get_response(request)
        if response.streaming or not request.resolver_match or "text/html" not in response.get("Content-Type", ""):
            return response
        html, route = response.content, request.resolver_match.view_name
        kinds = [kind for kind in list_personal_data() if route in kind.routes]
        if (kinds or _TRAP.search(html)) and (at := _find_position(html)):
            response.content = html[:at] + _write_notice(request, kinds).encode() + html[at:]
        return response

    return answer


def _find_position(html: bytes) -> int:
    """Return the end of the form for strangers, or of the first with a field; of the page, if it has only buttons."""
    end = html.rfind(b"</main>") if b"</main>" in html else len(html)
    forms = list(_FORM.finditer(html, max(html.find(b"<main"), 0), end))
    filled = (form.end() for mark in (_TRAP, _FIELD) for form in forms if mark.search(form[0]))
    return next(filled, end if forms else 0)


def _write_notice(request: Any, kinds: list[PersonalData]) -> str:
    """Outside any place, such as where an account is opened, the one that the site was founded for answers."""
    place = request.jurisdiction or Jurisdiction.objects.order_by("pk").first()
    if place is None:
        return ""
    stated = place.short_notice
    context = {"place": place, "kinds": kinds, "stated": stated, "refusal": queries.describe_refusal()}
    return render_to_string(
        "people/privacy/_short.html", context | {"transfers": stated and queries.describe_transfers(stated)}
    )
