"""A page: one template, its context, and the right status."""

from __future__ import annotations

import re
from datetime import date
from functools import lru_cache
from typing import Any

from csp.constants import NONE
from csp.decorators import csp_replace
from django.conf import settings
from django.forms import BaseForm, BaseFormSet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.base import Origin
from django.template.loader import render_to_string
from django.template.loaders import cached
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.views.decorators.clickjacking import xframe_options_exempt

from tequio.kit.aspect import Aspect, Invitation, Outcome
from tequio.kit.slot import Slot
from tequio.web import cited, clarity, head, proven, share

# Filled by the roof: each answers the entries (text, address) of the main menu.
menu: Slot[[HttpRequest], list[tuple[Any, str]]] = Slot("web.menu")

# Filled by the roof: what else the header of a page shows (base.html).
header: Slot[[HttpRequest], dict[str, Any]] = Slot("web.header")

# Filled by the roof: each answers the links (text, address) of every page's foot.
footer: Slot[[HttpRequest], list[tuple[Any, str]]] = Slot("web.footer")

# Given a jurisdiction, each answers one more link for its front page. Our apps have a `menu.py` (web/navigation.py).
place_aspects: Slot[[Any], Aspect | None] = Slot("web.place_aspects")

# Filled by the rooms: given a jurisdiction (None: all) and its day, each answers, in one query, what is open to anybody
# there; what takes place or opens from that day on; and what came of the last time.
place_invitations: Slot[[Any, date], list[Invitation]] = Slot("web.place_invitations")
place_agenda: Slot[[Any, date], list[Invitation]] = Slot("web.place_agenda")
place_outcomes: Slot[[Any], list[Outcome]] = Slot("web.place_outcomes")

# Filled by the rooms: each answers patterns of addresses (RFC 9309) that no crawler should walk.
closed_to_crawlers: Slot[[], list[str]] = Slot("web.closed_to_crawlers")

# Filled by the rooms: what somebody should know before working on the page of a request, each with a text and a url.
cautions: Slot[[Any], list[Any]] = Slot("web.cautions")

# Filled by the rooms: what stands above every page, each with a text and a url.
bands: Slot[[HttpRequest], list[Any]] = Slot("web.bands")

_INDENTATION = re.compile(r"^[ \t]+", re.MULTILINE)
# Tags without a variable, and the plain text between them.
_TAG = r"""{% (?:translate|static) (?:"[^"\n]*"|'[^'\n]*') %}|{% blocktranslate(?: trimmed)? %}[^{]*{% end\w+ %}"""
_CONSTANT = re.compile(f"(?:{_TAG})(?:[^{{}}]*(?:{_TAG}))*")


class TemplateLoader(cached.Loader):
    """Keeps templates compiled: a page without its indentation, and with its fixed texts marked as `{% constant %}`."""

    def get_contents(self, origin: Origin) -> str:
        """Return the source of a template."""
        source = super().get_contents(origin)
        if not str(origin.template_name).endswith(".html"):
            return source
        return _CONSTANT.sub(r"{% constant %}\g<0>{% endconstant %}", _INDENTATION.sub("", source))


def page(request: HttpRequest, template: str, *, status: int = 200, **context: Any) -> HttpResponse:
    """Render a full page; 422 when a bound form in it is invalid, so that nobody takes it for done.

    One that `is_passing` lacks something only for the moment, so no cache keeps it.
    """
    forms = [value for value in context.values() if isinstance(value, BaseForm | BaseFormSet)]
    if status == 200 and any(form.is_bound and not form.is_valid() for form in forms):
        status = 422
    context["cautions"] = [one for answer in cautions.ask(request) for one in answer] if status in (200, 422) else []
    html = cited.add_remarks(request, clarity.offer_checks(render_to_string(template, context, request)))
    if status == 200:
        html = proven.add_line(request, share.offer_link(request, html, context), context)
    if status == 200 and head.is_for_everybody(request):
        html = head.describe_page(request, html, context)
    headers = {"Cache-Control": "private, no-store"} if context.get("is_passing") else {}
    return HttpResponse(html, status=status, headers=headers)


def canonical(request: HttpRequest, thing: Any, slug: str) -> HttpResponse | None:
    """Redirect for ever to the address with the present slug of a thing, unless the request came by it."""
    if slug == thing.slug:
        return None
    old, present = (f"/{thing.public_id}-{one}" for one in (slug, thing.slug))
    address = request.path.replace(old, present, 1)
    return redirect(address + (f"?{request.GET.urlencode()}" if request.GET else ""), permanent=True)


def sharing(url: str, *, is_public: bool = True) -> dict[str, Any]:
    """Return what a page that has a card (portal/views/cards.py) tells its template: its picture, where to share."""
    return {"share_picture": f"{url}tarjeta.png", "share_url": f"{url}compartir/"} if is_public else {}


def keep_private(response: HttpResponse) -> HttpResponse:
    """Keep a page behind a secret address out of caches, of search engines and of the next site's knowledge.

    The browser still says where a form of it comes from, or every form would be refused as another site's.
    """
    response["Cache-Control"] = "private, no-store"
    response["X-Robots-Tag"] = "noindex"
    response["Referrer-Policy"] = "same-origin"
    return response


def let_frame(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    """Let any site frame a page, which may then run no script and send no form."""
    policy = {"frame-ancestors": ["*"], "form-action": [NONE], "script-src": [NONE]}
    xframe_options_exempt(csp_replace(policy)(lambda _request: response))(request)  # the decorators mark the answer
    return response


def keep_out_of_session(request: Any) -> None:
    """Let the session of whoever is signed in remember nothing of this form, nor where it leads: it is anonymous."""
    request.typed = ""  # by which sendings/repeats.py remembers one


def demo_notice() -> str:
    """Say of what leaves a demonstration, as a file or as a mail, what the head of its pages says of them."""
    if not settings.IS_DEMO:
        return ""
    return _("Demonstration. This is not an official document: some of what it says is invented.")


@lru_cache(maxsize=8)
def _shorten_title(title: str) -> str:
    return Truncator(title).chars(16, truncate="…")  # all that OpenSearch allows


def everywhere(request: HttpRequest) -> dict[str, Any]:
    """Return what base.html needs on every page."""
    return {
        "site_title": (title := str(settings.SITE_TITLE)),
        "search_title": _shorten_title(title),
        "is_demo": settings.IS_DEMO,
        "demo_progress": getattr(request, "demo_progress", ""),
        "site_bands": [one for answer in bands.ask(request) for one in answer],
        "menu": [entry for answer in menu.ask(request) for entry in answer],
        "header": {name: value for answer in header.ask(request) for name, value in answer.items()},
        "foot": [entry for answer in footer.ask(request) for entry in answer],
        "actor": getattr(request, "actor", None),
        "jurisdiction": getattr(request, "jurisdiction", None),
    }
