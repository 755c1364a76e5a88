"""Commitments in the Partnership's own columns."""

from __future__ import annotations

from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.http import HttpResponse, HttpResponseBase

from tequio.people.queries import Request
from tequio.plans.models import ActionPlan, Commitment, Publication
from tequio.plans.queries import are_many, commitments_of, count_steps
from tequio.plans.vocab import PublicationKind
from tequio.tracking import queries
from tequio.tracking.exports.ogp import OGP_FIELDS, OGP_WORKBOOK, ogp_records
from tequio.tracking.queries.lists import public
from tequio.tracking.views.asked import plan_of
from tequio.tracking.views.downloads import hand_over_records
from tequio.web import large
from tequio.web.page import canonical


def plan_ogp(request: Request, public_id: str, slug: str, form: str) -> HttpResponseBase:
    """Give the public commitments of a plan with OGP's own field names."""
    found = plan_of(request, public_id)
    if moved := canonical(request, found, slug):
        return moved
    return _hand_over_ogp(request, f"{found.slug}-ogp", form, Commitment.objects.filter(plan=found))


def place_ogp(request: Request, form: str) -> HttpResponseBase:
    """Give the public commitments of every plan of a place with OGP's own field names."""
    rows = Commitment.objects.filter(plan__jurisdiction=request.jurisdiction)
    return _hand_over_ogp(request, f"{request.jurisdiction.slug}-ogp", form, rows)


def _hand_over_ogp(request: Request, name: str, form: str, rows: QuerySet[Commitment]) -> HttpResponseBase:
    found = commitments_of(request.jurisdiction, request.actor).filter(public(), pk__in=rows.values("pk"))
    found = found.prefetch_related("classifications__term", "values__term", "sdgs", "parties").order_by(
        "plan", "order", "pk"
    )
    place, base = request.jurisdiction, request.build_absolute_uri("/").rstrip("/")
    made = _measure_plans(rows)
    years = {one["pk"]: place.day_of(one["first"]).year for one in made if one["first"]}

    def make(tell: large.Tell) -> HttpResponse:
        records = ogp_records(large.count_off(queries.tracks_of(found, jurisdiction=place), tell, 60), years, base)
        return hand_over_records(form, name, OGP_WORKBOOK if form == "xlsx" else OGP_FIELDS, records)

    is_large = are_many(sum(one["steps"] for one in made) // 4)  # it has a row for each commitment only
    return large.answer_by_size(request, make, is_large=is_large, title=place.name, back_url=f"/{place.slug}/")


def _measure_plans(rows: QuerySet[Commitment]) -> Any:
    """Return when the plan of each commitment was first published, and its number of milestones."""
    published = Publication.objects.filter(plan=OuterRef("pk"), kind=PublicationKind.PUBLISHED)
    first = Subquery(published.order_by("at").values("at")[:1])
    steps = count_steps(Q(commitment__plan=OuterRef("pk")))
    return ActionPlan.objects.filter(pk__in=rows.values("plan")).values("pk", first=first, steps=steps)
