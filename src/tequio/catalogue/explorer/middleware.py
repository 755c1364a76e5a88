"""Programs ask many questions, and a public version answers all alike: so before anybody looks who asks."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from django.core.exceptions import DisallowedHost
from django.http import HttpRequest, HttpResponse
from django.urls import ResolverMatch
from django.utils import translation

from tequio.catalogue.explorer.answering import answer_version, send_kept
from tequio.catalogue.explorer.queries import find_readable
from tequio.catalogue.views.asked import VERSION
from tequio.web.cors import share_answer
from tequio.web.problems import Unavailable

_ADDRESS = re.compile(rf"{VERSION}/tabla\.json")
# Use is counted by the name of an address, and the log names its route.
_KNOWN_AS: dict[str, Any] = {"url_name": "answer", "namespaces": ["catalogue"], "route": _ADDRESS.pattern}
# What the layers that it passes by would add. JSON loads nothing, and nobody frames it.
_HEADERS = {
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
    "X-Frame-Options": "DENY",
    "Cache-Control": "private, no-cache",  # of a refusal
}


class AnswersMiddleware:
    """Answer `tabla.json` of a version that stands now, as its view would; the site says why another does not."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        is_plain = request.method in ("GET", "HEAD") and "%00" not in request.META.get("QUERY_STRING", "")
        if is_plain and (named := _ADDRESS.fullmatch(request.path_info[1:])):
            with suppress(DisallowedHost, Unavailable):
                if answer := _answer_early(request, *named.group("jurisdiction", "public_id", "number")):
                    request.resolver_match = ResolverMatch(self, (), named.groupdict(), **_KNOWN_AS)
                    return answer
        return self.get_response(request)


def _answer_early(request: HttpRequest, place: str, public_id: str, number: str) -> HttpResponse | None:
    request.get_host()  # raises for a name that is not this site's
    if not (version := find_readable(place, public_id, int(number))):
        return None
    if not (answer := send_kept(request, version)):
        with translation.override(translation.get_language_from_request(request)):
            answer = answer_version(request, version)
    for name, value in {**_HEADERS, "Content-Length": str(len(answer.content))}.items():
        answer.setdefault(name, value)
    return share_answer(answer)
