"""Calls, and what the subjects of this room publish, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.consultations.lists import CONSULTATIONS
from tequio.consultations.priorities.lists import RANKINGS
from tequio.consultations.proposals.lists import PROPOSALS
from tequio.consultations.selection.lists import COMMITTEES
from tequio.web.api.lists import add_list

router = Router(tags=["consultations"])
ROUTERS = (router,)

add_list(router, CONSULTATIONS)
add_list(router, RANKINGS)
add_list(router, PROPOSALS)
add_list(router, CLARITY_SURVEYS)
add_list(router, PROGRAMMES)
add_list(router, COMMITTEES)
