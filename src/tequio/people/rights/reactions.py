"""Whoever made a request gets its receipt, its extension and its answer by mail."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions
from tequio.people.rights.events import RightsRequestChanged
from tequio.people.rights.models import RightsRequest
from tequio.web.letters import write_letter


def tell_requester(heard: Heard) -> None:
    """Write to whoever asked, while her address is kept."""
    found = RightsRequest.objects.select_related("jurisdiction").filter(public_id=heard.data["request"]).first()
    if found and found.email and heard.data["step"] in ("received", "extended", "answered"):
        letter = write_letter(
            to=found.email,
            template=f"people/mail/rights_{heard.data['step']}",
            context={"asked": found},
            language=found.language,
            place=found.jurisdiction,
        )
        queue_letter(letter, is_asked=True)


REACTIONS: Reactions = {RightsRequestChanged: [tell_requester]}
