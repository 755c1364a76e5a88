"""The line in the foot of a public page: of which day its figures are, and whether they can be checked.

It takes the place of the first sentence of `components/record_mark.html`, or else stands by itself at `<!--proven-->`.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.http import HttpRequest
from django.template.loader import render_to_string

from tequio.kit.clock import today
from tequio.kit.slot import Slot
from tequio.web import head

MARK = "<!--proven-->"
_IN_RECORD_MARK = re.compile("<!--history-->.*?<!--/history-->", re.DOTALL)

# Filled by the record. Of the name of an address, and whether everybody gets it: a sentence, and where to read more.
judges: Slot[[str, bool], tuple[Any, str] | None] = Slot("web.proven.judges")


def add_line(request: HttpRequest, html: str, context: Mapping[str, Any]) -> str:
    """Return a page with its line, if it has figures and they are those that everybody sees."""
    match = request.resolver_match
    before, mark, after = html.rpartition(MARK)
    if not mark or not match or not match.namespace or request.method not in ("GET", "HEAD"):
        return html
    start, is_public = before.rfind("<footer"), head.is_for_everybody(request)
    history = _IN_RECORD_MARK.search(before, start)
    # Somebody signed in may be looking at a draft, which has no history, or at a list with its private rows.
    if context.get("is_internal") or not (is_public or history or set(match.kwargs) <= {"jurisdiction", "listing"}):
        return html
    judged = next(filter(None, judges.ask(match.view_name, is_public)), None)
    if judged is None:
        return html
    place = getattr(request, "jurisdiction", None)
    told = {"on": today(place.time_zone if place else settings.TIME_ZONE), "verdict": judged[0], "url": judged[1]}
    line = render_to_string("components/proven.html", told | {"is_alone": not history})
    return before[: history.start()] + line + before[history.end() :] + after if history else before + line + after
