"""A room full of people follows a session, and all are told alike: so before anybody looks who asks."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress

from django.core.exceptions import DisallowedHost
from django.http import HttpRequest, HttpResponse
from django.utils import translation

from tequio.forum.console.answering.pulse import answer_follower
from tequio.kit.ids import PUBLIC_ID

_ADDRESS = re.compile(rf"/([-\w]+)/sesiones/({PUBLIC_ID})/en-vivo\.json")
# What the layers that it passes by would add. JSON loads nothing, and nobody frames it.
_HEADERS = {"Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'", "X-Frame-Options": "DENY"}


class FollowersMiddleware:
    """Answer `en-vivo.json` of a public session as its view would; the site says why another is not answered."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if request.method in ("GET", "HEAD") and (named := _ADDRESS.fullmatch(request.path_info)):
            with suppress(DisallowedHost), translation.override(translation.get_language_from_request(request)):
                request.get_host()  # raises for a name that is not this site's
                if answer := answer_follower(request, *named.groups()):
                    for name, value in _HEADERS.items():
                        answer[name] = value
                    return answer
        return self.get_response(request)
