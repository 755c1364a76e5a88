"""Calls, and what the subjects of this room publish, for programs."""

from __future__ import annotations

from typing import Any

from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from ninja import P, PathEx, Router

from tequio.consultations import queries
from tequio.consultations.clarity.lists import CLARITY_SURVEYS
from tequio.consultations.deliveries.lists import PROGRAMMES
from tequio.consultations.lists import CONSULTATIONS
from tequio.consultations.priorities.lists import RANKINGS
from tequio.consultations.proposals.lists import PROPOSALS
from tequio.consultations.proposals.queries import weigh_participants
from tequio.consultations.selection.lists import COMMITTEES
from tequio.people.queries import describe_heard
from tequio.web.api import ID
from tequio.web.api.heard import HeardOut
from tequio.web.api.lists import add_list

router = Router(tags=["consultations"])
ROUTERS = (router,)

add_list(router, CONSULTATIONS)
add_list(router, RANKINGS)
add_list(router, PROPOSALS)
add_list(router, CLARITY_SURVEYS)
add_list(router, PROGRAMMES)
add_list(router, COMMITTEES)


@router.get("/consultations/{id}/heard", response=HeardOut, summary="Who was heard", url_name="consultation-heard")
def tell_heard(request: HttpRequest, id: PathEx[str, P(pattern=ID)]) -> Any:
    """Give who answered a call, and who proposed or supported in it."""
    call = get_object_or_404(queries.public_consultations(), public_id=id)
    sums = queries.read_public_sums(call)
    return describe_heard({"answers": sums.balance if sums else None, "proposals": weigh_participants(call)})
