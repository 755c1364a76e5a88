"""Successions, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.succession.lists import SUCCESSIONS
from tequio.web.api.lists import add_list

router = Router(tags=["succession"])
ROUTERS = (router,)

add_list(router, SUCCESSIONS)
