"""What this subject says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from tequio.forum.importing import policies
from tequio.forum.models import Body
from tequio.forum.queries import body_panels
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor


def offer_import(body: Body, actor: Actor, at: datetime) -> Panel | None:
    """Lead the keepers of a body to where its earlier acts are brought."""
    if not policies.can_bring_acts(actor, body):
        return None
    return Panel(95, "forum/importing/_panel.html", {"url": body.address("import_acts")})


def fill() -> None:
    """Speak in the slots below."""
    body_panels.add(offer_import)
