"""Calls for practices and what came of them, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.practices.applications.lists import APPLICATIONS
from tequio.practices.bank.lists import PRACTICES
from tequio.practices.juries.lists import JURIES
from tequio.practices.lists import CALLS
from tequio.practices.rulings.lists import RULINGS
from tequio.web.api.lists import add_list

router = Router(tags=["practices"])
ROUTERS = (router,)

add_list(router, APPLICATIONS)
add_list(router, CALLS)
add_list(router, JURIES)
add_list(router, PRACTICES, "kind", "relation", "award")
add_list(router, RULINGS)
