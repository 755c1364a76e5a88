"""Finding the view of an address. Django tries every route in turn; most are told apart by the word after the place."""

from __future__ import annotations

import re
from functools import cached_property, lru_cache
from types import ModuleType
from typing import TYPE_CHECKING

from django.urls import ResolverMatch, URLPattern, URLResolver
from django.urls.resolvers import RoutePattern

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise

_ASKED = re.compile(r"[^/]*/([a-z]+)")
# As `path` and `re_path` write it: the place, a whole word, and a sign that must follow.
_ROUTED = re.compile(r"<slug:\w+>/([a-z]+)[-/.]|\^\(\?P<\w+>\[-\\w\]\+\)/([a-z]+)(?:[-/]|\\\.)(?![?*{])")


class Remembered(URLResolver):
    """Stands before all routes, has none of its own, and knows where the latest addresses led."""

    def __init__(self, routes: list[URLPattern | URLResolver]) -> None:
        super().__init__(RoutePattern(""), [])
        self._find = lru_cache(maxsize=512)(URLResolver(self.pattern, [*routes]).resolve)

    def resolve(self, path: StrOrPromise) -> ResolverMatch:
        """Return what was found before. Django hands each request a copy of it and of its arguments."""
        found = self._find(path)
        found.tried = []  # or it would copy these too
        return found


class Room(URLResolver):
    """The addresses of a room, as `include` gives them."""

    def __init__(self, urls: ModuleType) -> None:
        super().__init__(RoutePattern(""), urls.__name__, app_name=urls.app_name, namespace=urls.app_name)

    def resolve(self, path: StrOrPromise) -> ResolverMatch:
        """Try, in their order, the routes that have the word of this address or that have none."""
        asked = _ASKED.match(str(path))
        return self._by_word.get(asked[1] if asked else "", self._by_word[""]).resolve(path)

    @cached_property
    def _by_word(self) -> dict[str, URLResolver]:
        routes = [(_read_word(str(one.pattern)), one) for one in self.url_patterns]
        return {
            word: URLResolver(
                self.pattern,
                [one for own, one in routes if own in (word, "")],
                app_name=self.app_name,
                namespace=self.namespace,
            )
            for word in {"", *dict(routes)}
        }


def _read_word(route: str) -> str:
    found = _ROUTED.match(route)
    return (found[1] or found[2]) if found else ""
