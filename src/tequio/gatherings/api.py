"""Gatherings and what was learned in them, for programs: figures of people, never names."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _
from ninja import Field, Router, Schema

from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.tables.lists import TABLES
from tequio.web.api import Paging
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
