"""Training, for programs: figures of people, never names."""

from __future__ import annotations

from ninja import Router

from tequio.training.library.lists import MATERIALS
from tequio.training.lists import CYCLES
from tequio.training.reporting.lists import WORKSHOPS
from tequio.web.api.lists import add_list

router = Router(tags=["training"])
ROUTERS = (router,)

add_list(router, CYCLES)
add_list(router, WORKSHOPS, "activity")
add_list(router, MATERIALS, "kind")
