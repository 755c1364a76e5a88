"""What this room publishes, for programs."""

from __future__ import annotations

from ninja import Router

from tequio.forum.acts.lists import ACTS
from tequio.forum.charter.lists import CHARTERS, REFORMS
from tequio.forum.followup.lists import AGREEMENTS, NOTES, VOTES
from tequio.forum.joining.lists import APPEALS, INTERESTS
from tequio.forum.lists import BODIES, MEMBERS
from tequio.forum.rotation.lists import ROTATIONS
from tequio.forum.sessions.lists import SESSIONS
from tequio.web.api.lists import add_list

router = Router(tags=["forum"])
ROUTERS = (router,)

add_list(router, BODIES, "kind")
add_list(router, MEMBERS)
add_list(router, AGREEMENTS)
add_list(router, NOTES)
add_list(router, VOTES)
add_list(router, SESSIONS, "state")
add_list(router, CHARTERS)
add_list(router, REFORMS)
add_list(router, ROTATIONS)
add_list(router, ACTS, "kind")
add_list(router, APPEALS)
add_list(router, INTERESTS)
