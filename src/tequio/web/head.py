"""What a public page tells search engines and chats of itself: a description, its one address, a picture.

A view says more by two names in its context, `description` and `share_picture` (an address); a template by a
description of its own in `{% block description %}`. Otherwise the page's title and first words speak for it.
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
from django.http import HttpRequest
from django.templatetags.static import static
from django.utils.encoding import escape_uri_path
from django.utils.translation import get_language, to_locale

from tequio.kit.language import find_language

LONGEST = 240
# These say where a reader came from, never what the page shows.
TRACKERS = re.compile(r"utm_.*|fbclid|gclid|igshid")
_WHENCE = re.compile(f"{TRACKERS.pattern}|next|de")
_OWN = re.compile(r'<meta name="description"\s+content="([^"]*)">')
_TITLE = re.compile(r"<title>(.*?)</title>", re.DOTALL)
_OPENING = re.compile(r'<p class="(?:answer|lede)\b[^>]*>(.*?)</p>', re.DOTALL)
_PARAGRAPH = re.compile(r"<p>(.*?)</p>", re.DOTALL)
_TAG = re.compile(r"<[^>]*>")


def is_for_everybody(request: HttpRequest) -> bool:
    """Tell whether whoever is given this address gets this page: it takes no account, and the address is no secret."""
    match, user = request.resolver_match, getattr(getattr(request, "actor", None), "user", None)
    return request.method in ("GET", "HEAD") and user is None and match is not None and "token" not in match.kwargs


def describe_page(request: HttpRequest, html: str, context: Mapping[str, Any]) -> str:
    """Return a page with its description, canonical link and Open Graph at the end of its head."""
    head, end, body = html.partition("</head>")
    named = _TITLE.search(head)
    if not end or not named:
        return html
    site, place = str(settings.SITE_TITLE), getattr(request, "jurisdiction", None)
    title = _read_text(named[1]).removesuffix(f" · {site}")
    if place is not None and place.name not in title:
        title = f"{title} · {place.name}"
    own = _OWN.search(head)
    stop = "" if title.endswith((".", "?", "!")) else "."
    said = context.get("description") or (own and unescape(own[1])) or f"{title}{stop} {_read_opening(body)}"
    description = " ".join(str(said)[: 2 * LONGEST].split())
    if len(description) > LONGEST:
        description = shorten(description, LONGEST, placeholder="…")
    address, is_english = write_canonical(request, context), find_language() == "en"
    picture = context.get("share_picture") or static(f"tequio/built/share-{'en' if is_english else 'es-mx'}.png")
    graph = {
        "type": "website",
        "site_name": site,
        "locale": "en_US" if get_language() == "en" else to_locale(get_language()),
        "title": title,
        "description": description,
        "url": address,
        "image": urljoin(settings.BASE_URL, picture),
        "image:alt": description if context.get("share_picture") else site,
    }
    lines = [
        f'<meta name="description" content="{escape(description)}">',
        f'<link rel="canonical" href="{escape(address)}">',
        *(f'<meta property="og:{name}" content="{escape(value)}">' for name, value in graph.items()),
        '<meta name="twitter:card" content="summary_large_image">',
    ]
    return "\n".join([_OWN.sub("", head), *lines, end + body])


def write_canonical(request: HttpRequest, context: Mapping[str, Any]) -> str:
    """Return the one address of what a page shows: its filters in one order, and the page of a list that it is."""
    asked = {name: values for name, values in request.GET.lists() if not _WHENCE.fullmatch(name)}
    if (shown := next((one for one in context.values() if isinstance(one, Page)), None)) is not None:
        asked["page"] = [str(shown.number)]
    pairs = [(name, one) for name in sorted(asked) for one in asked[name] if one and (name, one) != ("page", "1")]
    return settings.BASE_URL + escape_uri_path(request.path) + (f"?{urlencode(pairs)}" if pairs else "")


def _read_opening(body: str) -> str:
    """Return the sentence with which a page answers or opens; else its first plain paragraph."""
    main = body.partition("<main")[2].partition("</main>")[0]
    found = _OPENING.search(main) or _PARAGRAPH.search(main)
    return _read_text(found[1]) if found else ""


def _read_text(markup: str) -> str:
    return " ".join(unescape(_TAG.sub("", markup)).split())
