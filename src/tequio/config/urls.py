"""Every address. The jurisdiction is the first segment of most of them."""

from __future__ import annotations

from django.urls import URLPattern, URLResolver, include, path

from tequio.config import api, rooms
from tequio.config.routing import Remembered, Room
from tequio.kit import renames
from tequio.people import urls as people

urlpatterns: list[URLPattern | URLResolver] = [
    path("cuenta/", include("allauth.account.urls")),
    path("cuenta/2fa/", include("allauth.mfa.urls")),
    path("cuenta/identidad/", include(people.IDENTITY)),
    path("api/v1/", api.root.urls),
    # From the ground up. The portal is last: its second address is any single word, the name of a place.
    *map(Room, rooms.steps("urls")),
]


def _answer_old_addresses(addresses: list[URLPattern | URLResolver]) -> None:
    """Let the names and routes of kit/moved.csv lead to the pages that answer now."""
    rooms = {one.namespace: one.url_patterns for one in addresses if isinstance(one, URLResolver)}
    for old, present in renames.MOVED.items():
        name, _space, route = old.partition(" /")
        room, colon, word = name.partition(":")
        if colon:
            home, _colon, called = present.partition(":")
            page = next(one for one in rooms[home] if isinstance(one, URLPattern) and one.name == called)
            # First: of two routes with one name, Django writes the last.
            rooms[room].insert(0, path(route or str(page.pattern), page.callback, page.default_args, name=word))


_answer_old_addresses(urlpatterns)
urlpatterns.insert(0, Remembered(urlpatterns))

handler400 = "tequio.web.views.bad_request"
handler403 = "tequio.web.views.forbidden"
handler404 = "tequio.web.views.not_found"
handler500 = "tequio.web.views.server_error"
