"""The page of a diagnosis and its files; `lists.DIAGNOSES` shows them all."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.diagnostics import actions, exports, policies, queries
from tequio.diagnostics.lists import DIAGNOSES
from tequio.diagnostics.models import Diagnosis
from tequio.diagnostics.queries import Figure
from tequio.diagnostics.queries.briefs import candidate_lists
from tequio.diagnostics.vocab import TOP, NoteKind
from tequio.kit.clock import now
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.bars import make_bars
from tequio.web.downloads import answer_file, hand_over
from tequio.web.page import canonical, page
from tequio.web.views.workflow import WorkflowPages


@require_safe
def show_diagnosis(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show who has answered; once it is published, and before that to coordination, all that it found."""
    diagnosis = find_diagnosis(request, public_id)
    may_keep = policies.can_change_diagnosis(request.actor, diagnosis)
    is_whole = bool(diagnosis.was_published or may_keep)
    return canonical(request, diagnosis, slug) or page(
        request,
        "diagnostics/diagnosis.html",
        diagnosis=diagnosis,
        description=diagnosis.scope,
        may_keep=may_keep,
        is_whole=is_whole,
        steps=PAGES.offer(request, diagnosis).urls if diagnosis.is_public else {},
        own=queries.find_own_recipient(diagnosis, request.actor),
        takes_answers=policies.takes_answers(diagnosis, now()),
        silent=() if diagnosis.is_withdrawn else queries.list_silent(diagnosis),
        mark=record.about(diagnosis.urn) if diagnosis.is_public else None,
        **tell_progress(request, diagnosis),
        **(_tell_findings(diagnosis) if is_whole else {}),
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    diagnosis = find_diagnosis(request, public_id)
    if not diagnosis.is_public:
        raise Http404
    return answer_file("json", diagnosis.slug, queries.write_text(diagnosis)[0])


@require_safe
def download_figures(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over every public table of a diagnosis as one."""
    diagnosis = _find_public(request, public_id)
    return hand_over(shape, f"cifras-{public_id}", exports.FIGURE_FIELDS, exports.list_figures(diagnosis))


@require_safe
def download_recipients(request: Request, public_id: str, shape: str) -> HttpResponse:
    """Hand over who was asked, and who answered."""
    diagnosis = _find_public(request, public_id)
    return hand_over(shape, f"participacion-{public_id}", exports.RECIPIENT_FIELDS, exports.list_recipients(diagnosis))


@require_safe
def download_report(request: Request, public_id: str) -> HttpResponse:
    """Hand over the whole as a PDF; before it is published, to coordination alone."""
    diagnosis = find_diagnosis(request, public_id)
    if not (diagnosis.is_published or policies.can_change_diagnosis(request.actor, diagnosis)):
        raise Http404
    return answer_file("pdf", diagnosis.slug, exports.write_report(diagnosis), is_open=diagnosis.is_published)


def find_diagnosis(request: Request, public_id: str) -> Diagnosis:
    """Return a diagnosis of the place that this reader may see; 404 otherwise."""
    return get_object_or_404(queries.diagnoses_for(request.actor, request.jurisdiction), public_id=public_id)


PAGES = WorkflowPages(actions.WORKFLOW, find_diagnosis, lambda request, public_id: DIAGNOSES.link(request).url)


def tell_progress(request: Request, diagnosis: Diagnosis) -> dict[str, Any]:
    """Return what `_areas.html` shows: each area with its rate, and whether this reader follows up on it."""
    areas: list[Any] = list(diagnosis.areas.all())
    return {
        "progress": queries.count_progress(diagnosis),
        "areas": [
            (one, make_bars([("", one.answered)], one.asked)[0].share, policies.can_see_area(request.actor, one))
            for one in areas
        ],
        "area_headings": [
            _("Jurisdiction"),
            _("Comptroller's office"),
            _("Institutions that answered"),
            _("Response rate"),
        ],
    }


def _find_public(request: Request, public_id: str) -> Diagnosis:
    return get_object_or_404(queries.public_diagnoses(), jurisdiction=request.jurisdiction, public_id=public_id)


def _tell_findings(diagnosis: Diagnosis) -> dict[str, Any]:
    charts = [_draw_chart(one) for one in queries.say_figures(diagnosis) if one["rows"]]
    by_role = {one["role"]: one for one in reversed(charts)}
    reasons = by_role["reasons"]["rows"] if "reasons" in by_role else ()
    return {
        "notes": {kind: [one for one in diagnosis.notes.all() if one.kind == kind] for kind in NoteKind.values},
        "candidates": [one for found in candidate_lists.ask(diagnosis) for one in found],
        "topics": by_role.get("topics"),
        "reasons": by_role.get("reasons"),
        "top_reasons": [one for one in reasons if 0 < (one["rank"] or 0) <= TOP],
        "annex": [one for one in charts if one["role"] != "topics"],
    }


def _draw_chart(table: Figure) -> Figure:
    """Give a table its bars, and mark the rows that share a place."""
    ranks = [one["rank"] for one in table["rows"]]
    rows = [one | {"is_tied": bool(one["rank"]) and ranks.count(one["rank"]) > 1} for one in table["rows"]]
    bars = [
        replace(make_bars([(one["label"], one["count"])], one["of"])[0], note=_say_place(one, table)) for one in rows
    ]
    return table | {"rows": rows, "bars": bars, "overlaps": sum(one["count"] for one in rows) > table["answered"]}


def _say_place(row: Figure, table: Figure) -> str:
    if table["role"] == "participation":
        return _("%(some)s of %(all)s") % {"some": row["count"], "all": row["of"]}
    said = _("Place %(n)s, tied") if row["is_tied"] else _("Place %(n)s")
    return said % {"n": row["rank"]} if row["rank"] else ""
