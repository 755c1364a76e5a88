"""How plainly an issued draft is written, beside the first one: the report that certifies a version (R162)."""

from __future__ import annotations

from collections import Counter
from typing import Any

from django.core.cache import caches
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.drafting import queries
from tequio.drafting.marks import write_prose
from tequio.drafting.models import Draft
from tequio.people.queries import Request
from tequio.plain.marking import Kind
from tequio.plain.measuring import AVERAGE, FEWEST_WORDS, INFLESZ, grade_figure
from tequio.record import queries as record
from tequio.web.clarity import Readability
from tequio.web.page import page

MOST_EXPRESSIONS = 60
KEPT = 24 * 3600  # seconds: an issued draft never changes, and a long one takes seconds to mark


@require_safe
def report_clarity(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show the figure and the hash of an issued draft, what was counted in it, and the same of the first draft."""
    document = queries.find_document(request, public_id)
    issued = queries.issued_drafts(document)
    draft = get_object_or_404(issued, number=number)
    drafts = [draft] if draft == issued[0] else [issued[0], draft]
    counted = [_count_draft(one) for one in drafts]
    labels = {
        Kind.LONG.value: _("Long sentences"),
        Kind.JARGON.value: _("Jargon"),
        Kind.TERM.value: _("Terms to explain"),
        Kind.PASSIVE.value: _("Passive voice"),
        "sentences": _("Number of sentences"),
        "words": _("Number of words"),
    }
    return page(
        request,
        "drafting/clarity.html",
        document=document,
        draft=draft,
        scored=[(one, None if one.ease is None else grade_figure(one.ease, INFLESZ)) for one in drafts],
        is_plain=(draft.ease or 0) >= AVERAGE,
        fewest=FEWEST_WORDS,
        rows=[(label, [one[key] for one in counted]) for key, label in labels.items()],
        expressions=counted[-1]["expressions"],
        mark=record.about(document.urn),
    )


def _count_draft(draft: Draft) -> dict[str, Any]:
    cache, key = caches["pages"], f"drafting:clarity:{draft.sha256}"
    if (counted := cache.get(key)) is None:
        found = Readability(write_prose(queries.lines_of(draft)))
        marks = (one for one in found.marks if one.kind in (Kind.JARGON, Kind.TERM))
        used = Counter((found.text[one.start : one.end].lower(), one.detail) for one in marks)
        counted = {"sentences": found.measure.sentences, "words": found.measure.words, **found.counts}
        counted["expressions"] = [one for one, _times in used.most_common(MOST_EXPRESSIONS)]
        cache.set(key, counted, KEPT)
    return dict(counted)
