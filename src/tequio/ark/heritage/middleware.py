"""Old addresses on a site that goes on from an ark: its old host, and the paths that nothing here makes anew."""

from __future__ import annotations

from collections.abc import Callable
from urllib.parse import urlsplit

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase, HttpResponsePermanentRedirect
from django.http.request import split_domain_port

from tequio.ark.exports.bounds import name_view
from tequio.ark.exports.stranger import spell_address
from tequio.ark.heritage.answering import answer_relic
from tequio.ark.heritage.queries.relics import find_own_pages, find_relic, list_continuations, name_thing


class OldHostMiddleware:
    """Send whoever asks by the name of an earlier site to the same path here, unless TEQUIO_HOSTS names it."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        host, _port = split_domain_port(request.META.get("HTTP_HOST", ""))
        is_foreign = host and host not in settings.ALLOWED_HOSTS and request.path.startswith("/")
        if is_foreign and any(urlsplit(one.old_url).hostname == host for one in list_continuations()):
            return HttpResponsePermanentRedirect(settings.BASE_URL + request.get_full_path())
        return self.get_response(request)


class RelicMiddleware:
    """Where this site knows nothing, answer what the ark held."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        answer = self.get_response(request)
        if answer.status_code != 404 or request.method not in ("GET", "HEAD"):
            return answer
        if relic := find_relic(request.path, spell_address(request.get_full_path(), "/")):
            return answer_relic(request, relic)
        thing = name_thing(request.path)  # an address that bears an earlier title
        own = find_own_pages([thing]).get(thing)
        is_renamed = own and name_view(own.address) == name_view(request.path)
        return HttpResponsePermanentRedirect(own.address) if own and is_renamed else answer
