"""Training, for programs: figures of people, never names."""

from __future__ import annotations

from ninja import Router

router = Router(tags=["training"])
ROUTERS = (router,)
