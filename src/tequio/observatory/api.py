"""How the sites of an observatory stand, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.observatory.sites.lists import SITES
from tequio.web.api.lists import add_list

router = Router(tags=["observatory"])
ROUTERS = (router,)

add_list(router, SITES)
