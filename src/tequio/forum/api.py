"""What this room publishes, for programs."""

from __future__ import annotations

from ninja import Router

router = Router(tags=["forum"])
ROUTERS = (router,)
