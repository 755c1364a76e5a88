"""Gatherings and what was learned in them, for programs: figures of people, never names."""

from __future__ import annotations

from ninja import Field, Router

from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.tables.lists import TABLES
from tequio.web.api import Paging
from tequio.web.api.lists import add_list

router = Router(tags=["gatherings"])
ROUTERS = (router,)


class OfPlaceCalled(Paging):
    """Of which place."""

    place: str = Field("", pattern=r"^[-\w]*$", description="Only of the place of this slug")


for one in (GATHERINGS, LESSONS):
    add_list(router, one, "kind", asks=OfPlaceCalled, place="jurisdiction__slug")
add_list(router, TABLES, asks=OfPlaceCalled, place="gathering__jurisdiction__slug")
