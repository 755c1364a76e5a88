"""What was made in the lab, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.lab.lists import WORKS
from tequio.web.api.lists import add_list

router = Router(tags=["lab"])
ROUTERS = (router,)

add_list(router, WORKS, "kind")
