"""Places and institutions for programs: the public part only."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from ninja import Field, P, PathEx, Query, Router

from tequio.people.lists import INSTITUTIONS
from tequio.people.models import Jurisdiction
from tequio.people.vocab import Level
from tequio.record import queries as record
from tequio.web.api import ID, Listed, Paging, Thing, newest_by_subject, page_by_id, thing_fields
from tequio.web.api.lists import add_list

router = Router(tags=["people"])


class JurisdictionOut(Thing):
    """A country, state or municipality that runs plans here."""

    name: str = Field(description="Its name")
    slug: str = Field(description="First part of its addresses")
    level: Level = Field(description="Country, state or municipality")
    parent: str | None = Field(description="The place that it is in (urn)")
    time_zone: str = Field(description="IANA time zone in which its days are judged")
    working_days: list[int] = Field(description="ISO weekdays on which deadlines in working days advance")
    holidays: list[str] = Field(description="Days on which they do not")
    reviewers: list[str] = Field(description="Roles that may review evidence")
    reviewers_of_coordination: list[str] = Field(description="Roles that may review that of the coordination")
    retention_days: int = Field(description="Days for which private traces are kept")
    unused_parts: list[str] = Field(description="Parts of the site whose pages it does without")
    is_ogp_member: bool | None = Field(description="Whether it is in the Open Government Partnership; null if unsaid")


@router.get("/jurisdictions", response=Listed[JurisdictionOut], summary="Places", url_name="jurisdictions")
def jurisdictions(request: HttpRequest, response: HttpResponse, asked: Query[Paging]) -> Any:
    """List the countries, states and municipalities that run plans here."""
    found = Jurisdiction.objects.select_related("parent")
    return page_by_id(request, response, found, asked, lambda rows: _describe_places(request, rows))


@router.get("/jurisdictions/{id}", response=JurisdictionOut, summary="One place", url_name="jurisdiction")
def jurisdiction(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give one place."""
    found = get_object_or_404(Jurisdiction.objects.select_related("parent"), public_id=id)
    return _describe_places(request, [found])[0]


add_list(router, INSTITUTIONS, "sector")


def _describe_places(request: HttpRequest, rows: Sequence[Jurisdiction]) -> list[JurisdictionOut]:
    told = newest_by_subject(request, record.newest_of(one.urn for one in rows))
    return [
        JurisdictionOut(
            **thing_fields(request, one, told, path=f"/{one.slug}/"),
            name=one.name,
            slug=one.slug,
            level=Level(one.level),
            parent=one.parent.urn if one.parent else None,
            time_zone=one.time_zone,
            working_days=one.working_days,
            holidays=one.holidays,
            reviewers=one.reviewers,
            reviewers_of_coordination=one.reviewers_of_coordination,
            retention_days=one.retention_days,
            unused_parts=one.unused_parts,
            is_ogp_member=one.is_ogp_member,
        )
        for one in rows
    ]
