"""Where the walk through a place ends.

A filter is followed one click away from a page that has none, and from there only to its further pages.
"""

from __future__ import annotations

from functools import lru_cache
from urllib.parse import parse_qsl, unquote

from django.conf import settings
from django.urls import Resolver404, resolve

from tequio.ark import vocab
from tequio.ark.vocab import Omission
from tequio.people.models import Jurisdiction


@lru_cache(maxsize=4096)
def name_view(address: str) -> str:
    """Return the name of the route of an address; nothing where it has none."""
    try:
        return resolve(unquote(address.partition("?")[0])).view_name
    except Resolver404:
        return ""


def narrow_to_place(address: str, place: Jurisdiction) -> str:
    """Return the place's own front page for the site's, and its own part of the record for the whole."""
    if "?" not in address and name_view(address) in vocab.OF_RECORD:
        return f"{address}?lugar={place.public_id}"
    return f"/{place.slug}/" if address == "/" else address


def read_filters(address: str) -> dict[str, str]:
    """Return what an address asks beside the page of a list, and the place of the record."""
    asked = parse_qsl(address.partition("?")[2])
    return {word: value for word, value in asked if word not in vocab.PAGING and word != "lugar"}


def judge_address(address: str, page: str, place: Jurisdiction) -> Omission | None:
    """Say why a link on a page is not followed; None if it is."""
    if address.startswith(settings.STATIC_URL):
        return None
    view, filters = name_view(address), read_filters(address)
    if view in vocab.SERVED or address.startswith(("/api/", f"/{place.slug}/capas/", f"/{place.slug}/api/")):
        return Omission.SERVER
    if view in vocab.REPEATING or address.startswith("/bitacora/"):
        return Omission.REPEATED
    is_own = address.startswith(f"/{place.slug}/") or view in vocab.OF_SITE
    if view.startswith(vocab.OF_OTHERS):
        return Omission.ELSEWHERE
    if not is_own or (view in vocab.OF_RECORD and f"lugar={place.public_id}" not in address):
        return Omission.ELSEWHERE
    is_whole = view in vocab.UNFILTERED and set(filters) != {"institution"}  # whose page leads to its data
    is_further = is_whole or read_filters(page) not in ({}, filters)
    return Omission.FILTER if filters and (is_further or vocab.NEVER_ASKED & set(filters)) else None
