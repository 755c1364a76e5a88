"""Gatherings and what was learned in them, for programs: figures of people, never names."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext_lazy as _
from ninja import Field, P, PathEx, Router, Schema

from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.tables.lists import TABLES
from tequio.gatherings.tables.queries import Hearing, hear_gathering, hear_table
from tequio.people.queries import describe_heard
from tequio.web.api import ID, Paging
from tequio.web.api.heard import HeardOut
from tequio.web.api.lists import add_list, extend_list

router = Router(tags=["gatherings"])
ROUTERS = (router,)


class OfPlaceCalled(Paging):
    """Of which place."""

    place: str = Field("", pattern=r"^[-\w]*$", description="Only of the place of this slug")


class RegistrationOut(Schema):
    """The terms on which people register."""

    places: int = Field(description="How many places there are")
    closes_on: date = Field(description="The last day to register")


_GATHERINGS = extend_list(
    GATHERINGS,
    lambda: ["seating"],
    ("registration", _("Terms of its registration"), RegistrationOut | None, lambda one: getattr(one, "seating", None)),
)

for one in (_GATHERINGS, LESSONS):
    add_list(router, one, "kind", asks=OfPlaceCalled, place="jurisdiction__slug")
add_list(router, TABLES, asks=OfPlaceCalled, place="gathering__jurisdiction__slug")


@router.get("/gatherings/{id}/heard", response=HeardOut, summary="Who was heard", url_name="gathering-heard")
def tell_heard(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give who was heard at a reported event."""
    return _describe_hearing(hear_gathering(get_object_or_404(GATHERINGS.rows(), public_id=id)))


@router.get("/gathering-tables/{id}/heard", response=HeardOut, summary="Who was heard", url_name="table-heard")
def tell_heard_at_table(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give who was heard at a table; at its whole event, where nobody was counted by table."""
    return _describe_hearing(hear_table(get_object_or_404(TABLES.rows(), public_id=id)))


def _describe_hearing(hearing: Hearing | None) -> dict[str, Any]:
    return describe_heard({hearing.source: hearing.balance} if hearing else {})
