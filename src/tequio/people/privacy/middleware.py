"""The short notice, put into every page whose form collects personal data: no template has to remember it."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

from django.http import HttpResponse
from django.template.loader import render_to_string
from django.urls import Resolver404, resolve

from tequio.kit.personal import PersonalData, list_personal_data
from tequio.people.models import Jurisdiction
from tequio.people.privacy import queries

_FORM = re.compile(rb'<form\b[^>]*\bmethod="post".*?(?=</form>)', re.DOTALL)
_ACTION = re.compile(rb'<form\b[^>]*\saction="(/[^"?#]*)')
_TRAP = re.compile(rb'name="website"[^>]* tabindex="-1"')  # of a TrappedForm
_ADDED = re.compile(rb'<details class="[^"]*\bshort-notice\b')
_FIELD = re.compile(rb'<textarea|<select|<input\b(?![^>]*type="hidden")')


def add_short_notice(get_response: Callable[[Any], HttpResponse]) -> Callable[[Any], HttpResponse]:
    """Add it once to a page that the register names, that has a form which is sent to one, or a form for strangers."""

    def answer(request: Any) -> HttpResponse:
        response = get_response(request)
        if response.streaming or not request.resolver_match or "text/html" not in response.get("Content-Type", ""):
            return response
        html = response.content
        end = html.rfind(b"</main>") if b"</main>" in html else len(html)
        forms = list(_FORM.finditer(html, max(html.find(b"<main"), 0), end))
        if not forms or _ADDED.search(html):  # a kept answer comes back with it
            return response
        here = request.resolver_match.view_name
        filled = {form: _find_route(form[0]) or here for form in forms if _FIELD.search(form[0])}
        routes = {here, *filled.values()}
        kinds = [kind for kind in list_personal_data() if not routes.isdisjoint(kind.routes)]
        trapped = [form for form in filled if _TRAP.search(form[0])]
        if kinds or trapped:
            named = [form for form, route in filled.items() if any(route in kind.routes for kind in kinds)]
            at = next((form.end() for form in (*trapped, *named)), end)
            response.content = html[:at] + _write_notice(request, kinds).encode() + html[at:]
        return response

    return answer


def _find_route(form: bytes) -> str:
    """Return the name of the address to which a form is sent, unless that is its own page."""
    action = _ACTION.match(form)
    try:
        return resolve(action[1].decode()).view_name if action else ""
    except Resolver404:
        return ""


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
