"""The copies of links, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.copies.lists import COPIES
from tequio.web.api.lists import add_list

router = Router(tags=["copies"])
ROUTERS = (router,)

add_list(router, COPIES)
