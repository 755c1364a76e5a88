"""What a public page tells search engines and chats of itself: a description, its one address, a picture.

A view says more by two names in its context, `description` and `share_picture` (an address); a template by a
description of its own in `{% block description %}`. Otherwise the page's title and first words speak for it,
and its picture is its own address with `?tarjeta=png` (portal/middleware.py). A row whose words anybody may have
written has a `card_title`, which its picture says instead of them.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from html import escape, unescape
from textwrap import shorten
from typing import Any
from urllib.parse import urlencode, urljoin

from django.conf import settings
from django.core.paginator import Page
from django.db.models import Model
from django.http import HttpRequest
from django.templatetags.static import static
from django.utils.encoding import escape_uri_path
from django.utils.translation import get_language, to_locale
from django.utils.translation import gettext as _

from tequio.kit.language import find_language
from tequio.web.language import keep_language

LONGEST = 240
CARD = "tarjeta"
# These say where a reader came from, never what the page shows.
TRACKERS = re.compile(r"utm_.*|fbclid|gclid|igshid")
_WHENCE = re.compile(f"{TRACKERS.pattern}|next|de")
_OWN = re.compile(r'<meta name="description"\s+content="([^"]*)">')
_DEMO = re.compile(r'<span id="demo-says">([^<]*)</span>')
_TITLE = re.compile(r"<title>(.*?)</title>", re.DOTALL)
_OPENING = re.compile(r'<p class="(?:answer|lede)\b[^>]*>(.*?)</p>', re.DOTALL)
_PARAGRAPH = re.compile(r"<p>(.*?)</p>", re.DOTALL)
# How rows say that they were taken back. A page that stays to tell so must not be shown as an invitation.
_ENDED = frozenset({"withdrawn", "cancelled", "called-off", "erased", "hidden", "retired", "revoked", "void", "voided"})
_ENDINGS = ("is_withdrawn", "is_cancelled", "withdrawn_at", "erased_at")
# The beginning of a clause with a number: without its end, it could say something else.
_CUT_FIGURE = re.compile(r"(?<=[.;]) [^.;\d]{0,40}\d[^.;]{0,40}…$")
_TAG = re.compile(r"<[^>]*>")


def is_for_everybody(request: HttpRequest) -> bool:
    """Tell whether whoever is given this address gets this page: it takes no account, and the address is no secret."""
    match, user = request.resolver_match, getattr(getattr(request, "actor", None), "user", None)
    return request.method in ("GET", "HEAD") and user is None and match is not None and "token" not in match.kwargs


def is_for_sharing(request: HttpRequest, html: str, context: Mapping[str, Any]) -> bool:
    """Tell whether a page is of a kind to hand on: no secret, no account's, no search, nothing taken back."""
    match = request.resolver_match
    if request.method not in ("GET", "HEAD") or not match or match.namespace in ("", "web") or "token" in match.kwargs:
        return False
    if any(_is_taken_back(vars(one)) for one in list_named_rows(request, context)):
        return False
    return bool(context.get("share_picture")) or 'name="robots" content="noindex' not in html[: html.find("</head>")]


def list_named_rows(request: HttpRequest, context: Mapping[str, Any]) -> list[Any]:
    """Return the rows of a page whose ids stand in its address."""
    rows = (one for one in context.values() if issubclass(type(one), Model))  # which wakes nothing lazy
    return [one for one in rows if f"/{vars(one).get('public_id')}" in request.path]


def _is_taken_back(row: Mapping[str, Any]) -> bool:
    return any(row.get(one) in _ENDED for one in ("state", "standing")) or any(map(row.get, _ENDINGS))


def describe_page(request: HttpRequest, html: str, context: Mapping[str, Any]) -> str:
    """Return a page with its description, canonical link, languages and Open Graph at the end of its head."""
    head, end, body = html.partition("</head>")
    if not end or not _TITLE.search(head):
        return html
    title, own = read_title(request, head), _OWN.search(head)
    stop = "" if title.endswith((".", "?", "!")) else "."
    said = context.get("description") or (own and unescape(own[1])) or f"{title}{stop} {_read_opening(body)}"
    description = " ".join(str(said)[: 2 * LONGEST].split())
    if len(description) > LONGEST:
        description = shorten(description, LONGEST, placeholder="…")
        description = _CUT_FIGURE.sub(" …", description)
    if band := _DEMO.search(body):  # a shared link is read without the page
        description = " ".join([_("Demonstration."), unescape(band[1]), description])
    plain, site = _write_address(request, context), str(settings.SITE_TITLE)
    if picture := context.get("share_picture"):
        picture, alt = keep_language(picture), description
    elif is_for_sharing(request, html, context):
        picture, alt = (
            keep_language(f"{escape_uri_path(request.path)}?{CARD}=png"),
            _find_card_title(request, context) or title,
        )
    else:
        picture, alt = find_site_picture(), site
    graph = {
        "type": "website",
        "site_name": site,
        "locale": "en_US" if get_language() == "en" else to_locale(get_language() or settings.LANGUAGE_CODE),
        "title": title,
        "description": description,
        "url": keep_language(plain),
        "image": urljoin(settings.BASE_URL, picture),
        "image:alt": alt,
    }
    others = {code: keep_language(plain, code) for code, _name in settings.LANGUAGES} | {"x-default": plain}
    lines = [
        f'<meta name="description" content="{escape(description)}">',
        f'<link rel="canonical" href="{escape(graph["url"])}">',
        *(f'<link rel="alternate" hreflang="{code}" href="{escape(one)}">' for code, one in others.items()),
        *(f'<meta property="og:{name}" content="{escape(value)}">' for name, value in graph.items()),
        '<meta name="twitter:card" content="summary_large_image">',
    ]
    return "\n".join([_OWN.sub("", head), *lines, end + body])


def read_title(request: HttpRequest, html: str) -> str:
    """Return the title of a page, with its place and without the name of the site."""
    named, place = _TITLE.search(html), getattr(request, "jurisdiction", None)
    title = _read_text(named[1] if named else "").removesuffix(f" · {settings.SITE_TITLE}")
    return title if place is None or place.name in title else f"{title} · {place.name}"


def find_site_picture() -> str:
    """Return the address of the picture that stands for the whole site."""
    return static(f"tequio/built/share-{'en' if find_language() == 'en' else 'es-mx'}.png")


def write_canonical(request: HttpRequest, context: Mapping[str, Any]) -> str:
    """Return the one address of what a page shows: its filters in one order, the page of a list, its language."""
    return keep_language(_write_address(request, context))


def _write_address(request: HttpRequest, context: Mapping[str, Any]) -> str:
    asked = {name: values for name, values in request.GET.lists() if not _WHENCE.fullmatch(name)}
    if (shown := next((one for one in context.values() if isinstance(one, Page)), None)) is not None:
        asked["page"] = [str(shown.number)]
    pairs = [(name, one) for name in sorted(asked) for one in asked[name] if one and (name, one) != ("page", "1")]
    return settings.BASE_URL + escape_uri_path(request.path) + (f"?{urlencode(pairs)}" if pairs else "")


def _find_card_title(request: HttpRequest, context: Mapping[str, Any]) -> str:
    return next((one.card_title for one in list_named_rows(request, context) if hasattr(one, "card_title")), "")


def _read_opening(body: str) -> str:
    """Return the sentence with which a page answers or opens; else its first plain paragraph."""
    main = body.partition("<main")[2].partition("</main>")[0]
    found = _OPENING.search(main) or _PARAGRAPH.search(main)
    return _read_text(found[1]) if found else ""


def _read_text(markup: str) -> str:
    return " ".join(unescape(_TAG.sub("", markup)).split())
