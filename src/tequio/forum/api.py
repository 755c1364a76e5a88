"""What this room publishes, for programs."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Literal

from django.db.models import Prefetch, QuerySet
from django.utils.translation import gettext_lazy as _
from ninja import Field, Router, Schema

from tequio.forum.acts.lists import ACTS
from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.floor.models import Step
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.forum.lists import BODIES, MEMBERS
from tequio.forum.rotation.lists import ROTATIONS
from tequio.forum.sessions.lists import SESSIONS
from tequio.web.api.lists import add_list
from tequio.web.lists import API, Column

router = Router(tags=["forum"])
ROUTERS = (router,)
_CORRECTED = {"recount": "roll", "retally": "vote"}


class SessionCorrectionOut(Schema):
    """One correction of what was noted in a session."""

    kind: Literal["roll", "vote"] = Field(description="What was corrected: the roll call, or the count of a vote")
    reason: str = Field(description="Why")


def _list_sessions() -> QuerySet[Any]:
    steps = Step.objects.filter(kind__in=_CORRECTED).order_by("number")
    return SESSIONS.rows().prefetch_related(Prefetch("log", steps, to_attr="corrections"))


_CORRECTIONS = Column(
    "corrections",
    _("Each correction of its roll call or of a vote, the oldest first"),
    list[SessionCorrectionOut],
    lambda one: [{"kind": _CORRECTED[step.kind], "reason": step.text} for step in one.corrections],
    where=API,
)

add_list(router, BODIES, "kind")
add_list(router, MEMBERS)
add_list(router, AGREEMENTS)
add_list(router, NOTES)
add_list(router, VOTES)
add_list(router, replace(SESSIONS, rows=_list_sessions, columns=(*SESSIONS.columns, _CORRECTIONS)), "state")
add_list(router, CHARTERS)
add_list(router, REFORMS)
add_list(router, ROTATIONS)
add_list(router, ACTS, "kind")
add_list(router, APPEALS)
add_list(router, INTERESTS)
