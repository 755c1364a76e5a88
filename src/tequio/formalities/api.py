"""What this room publishes, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.formalities.correspondence.lists import LETTERS
from tequio.formalities.signing.lists import INSTRUMENTS
from tequio.web.api.lists import add_list

router = Router(tags=["formalities"])
ROUTERS = (router,)

add_list(router, INSTRUMENTS)
add_list(router, LETTERS)
