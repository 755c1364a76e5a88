"""Lists: the public ones (late, without evidence, what moved) and the officers' own."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.contrib.auth.decorators import login_required
from django.core.paginator import Page, Paginator
from django.db.models import Count, Q, QuerySet, prefetch_related_objects
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext_lazy

from tequio.evidence.queries import group_waiting, pieces_to_review
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer, Request
from tequio.plans import queries as plan_queries
from tequio.plans.models import Milestone
from tequio.tracking import exports, policies, queries
from tequio.tracking.forms import MilestoneSearch, OwnSearch, QuickReportForm, TextSearch
from tequio.tracking.queries.rows import read_leaves
from tequio.tracking.verdict import format_late_steps
from tequio.tracking.views.downloads import csv_address, hand_over_records
from tequio.web.page import page
from tequio.web.ways import Link

PER_PAGE = 25
PER_DESK = 10
_WORDS: dict[str, dict[str, Any]] = {
    "late": {
        "title": _("What is late or unreported"),
        "explanation": _(
            "Milestones past their last day and not reported as finished. The most recent deadline comes first."
        ),
        "nothing": _("Nothing is known to be overdue"),
    },
    "overdue": {
        "title": _("What is past its original date"),
        "explanation": _("Milestones not finished by their original date, even if that date was changed."),
        "nothing": _("Nothing is past its original date"),
        "counted": ngettext_lazy(
            "%(n)d milestone is past its original date.", "%(n)d milestones are past their original date.", "n"
        ),
    },
    "unproven": {
        "title": _("What has no evidence"),
        "explanation": _("Due or not, none has evidence accepted or under review. The earliest deadline comes first."),
        "nothing": _("Every milestone has evidence"),
        "counted": ngettext_lazy(
            "%(n)d milestone has no evidence on this site.", "%(n)d milestones have no evidence on this site.", "n"
        ),
    },
}


def late(request: Request) -> HttpResponse:
    """List the milestones past their last day and not finished."""
    return _show_list(request, "late", queries.late_milestones(at=clock.now(), jurisdiction=request.jurisdiction))


def overdue(request: Request) -> HttpResponse:
    """List the milestones past the date agreed first and not finished, moved or not."""
    return _show_list(request, "overdue", queries.overdue_milestones(at=clock.now(), jurisdiction=request.jurisdiction))


def unproven(request: Request) -> HttpResponse:
    """List the milestones without a single piece of evidence."""
    return _show_list(request, "unproven", queries.milestones_without_evidence(jurisdiction=request.jurisdiction))


def changes(request: Request) -> HttpResponse:
    """List every change of status, the newest first."""
    search = TextSearch(request.GET)
    found = queries.recent_changes(jurisdiction=request.jurisdiction)
    found = search.narrow(found, "milestone__title", "milestone__commitment__title", "note")
    if request.GET.get("formato") == "csv":
        return hand_over_records(
            "csv", f"{request.jurisdiction.slug}-cambios", exports.CHANGE_FIELDS, exports.changes(found)
        )
    shown = Paginator(found, PER_PAGE).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/changes.html",
        shown=shown,
        search=search,
        is_narrowed=search.is_narrowed,
        csv_url=csv_address(request),
    )


@login_required
def to_review(request: Request) -> HttpResponse:
    """List the evidence that waits for the actor's review, whatever it proves."""
    require(policies.can_open_review_queue(request.actor, request.jurisdiction))
    search = TextSearch(request.GET)
    found = search.narrow_list(pieces_to_review(request.actor, request.jurisdiction), lambda one: one.search_text)
    if request.GET.get("formato") == "csv":
        return hand_over_records("csv", "por-revisar", exports.QUEUE_FIELDS, exports.queue(found))
    shown = Paginator(group_waiting(found), PER_PAGE).get_page(request.GET.get("page"))
    more: dict[str, Any] = {"search": search, "is_narrowed": search.is_narrowed, "csv_url": csv_address(request)}
    return page(request, "tracking/review.html", shown=shown, **more)


@login_required
def mine(request: Request) -> HttpResponse:
    """List what the actor's institution answers for, each with a short form to report on it."""
    if not isinstance(request.actor, Officer):
        return redirect("people:account")
    search = OwnSearch(request.GET)
    found = search.narrow_milestones(queries.milestones_to_report(request.actor, clock.now()))
    if request.GET.get("formato") == "csv":
        records = exports.milestones(queries.leaves(found, at=clock.now()))
        return hand_over_records("csv", "mis-hitos", exports.MILESTONE_FIELDS, records)
    shown = Paginator(found, PER_DESK).get_page(request.GET.get("page"))
    return page(
        request,
        "tracking/mine.html",
        shown=shown,
        rows=[(row, _quick_form(row)) for row in _rows_in_order(shown, clock.now())],
        search=search,
        is_narrowed=search.is_narrowed,
        csv_url=csv_address(request),
    )


def _show_list(request: Request, kind: str, found: QuerySet[Milestone]) -> HttpResponse:
    plans = plan_queries.plans_of(request.jurisdiction, request.actor)
    search = MilestoneSearch(request.GET, jurisdiction=request.jurisdiction, plans=plans)
    found = search.narrow_milestones(found)
    at = clock.now()
    if request.GET.get("formato") == "csv":
        records = exports.milestones(queries.leaves(found, at=at))
        return hand_over_records("csv", f"{request.jurisdiction.slug}-{kind}", exports.MILESTONE_FIELDS, records)
    shown, counted = _count_and_paginate(request, kind, found)
    words: dict[str, Any] = _WORDS[kind] | {"counted": counted}
    return page(
        request,
        "tracking/list.html",
        shown=shown,
        rows=_add_answerers(_rows_in_order(shown, at), request.jurisdiction),
        search=search,
        is_narrowed=search.is_narrowed,
        csv_url=csv_address(request),
        here=reverse(f"tracking:{kind}", args=[request.jurisdiction.slug]) + _search_query(request),
        tabs=_name_lists(request),
        has_past_plan=search.has_past_plan and kind != "unproven",
        **words,
    )


def _count_and_paginate(request: Request, kind: str, found: QuerySet[Milestone]) -> tuple[Page[Milestone], str]:
    """Return the page asked for and the sentence that counts the whole list; one query counts for both."""
    counts = found.aggregate(all=Count("pk"), reported=Count("pk", filter=Q(standing__is_confirmed=True)))
    pages = Paginator(found, PER_PAGE)
    pages.count = count = counts["all"]
    shown = pages.get_page(request.GET.get("page"))
    if kind == "late":
        return shown, format_late_steps(count, count - counts["reported"])
    return shown, _WORDS[kind]["counted"] % {"n": count}


def _name_lists(request: Request) -> list[tuple[Any, str]]:
    """Return the title and the address of each list, narrowed as this one is."""
    place, query = request.jurisdiction.slug, _search_query(request)
    return [(words["title"], reverse(f"tracking:{name}", args=[place]) + query) for name, words in _WORDS.items()]


def _search_query(request: Request) -> str:
    """Repeat what narrows the list, so that the next one is narrowed alike."""
    asked = request.GET.copy()
    asked.pop("page", None)
    return f"?{asked.urlencode()}" if asked else ""


def _rows_in_order(shown: Page[Milestone], at: datetime) -> list[queries.LeafRow]:
    keys = [one.pk for one in shown]
    rows = {row.milestone.pk: row for row in read_leaves(keys, at=at)}
    return [rows[key] for key in keys]


def _add_answerers(rows: list[queries.LeafRow], place: Jurisdiction) -> list[tuple[queries.LeafRow, tuple[Link, ...]]]:
    """Put beside each row those who answer for it, with the way to their pages."""
    bodies = [one.institution.current for row in rows for one in row.responsible if one.institution]
    prefetch_related_objects([one for one in bodies if one.jurisdiction_id != place.pk], "jurisdiction")
    return [(row, queries.link_answerers(row.responsible, place)) for row in rows]


def _quick_form(row: queries.LeafRow) -> QuickReportForm:
    first = {"status": row.status, "value": row.value}
    return QuickReportForm(
        milestone=row.milestone, prefix="report", initial=first, auto_id=f"m{row.milestone.public_id}-%s"
    )
