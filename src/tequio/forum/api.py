"""What this room publishes, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.forum.lists import BODIES, MEMBERS
from tequio.web.api.lists import add_list

router = Router(tags=["forum"])
ROUTERS = (router,)

add_list(router, BODIES, "kind")
add_list(router, MEMBERS)
