"""What this room and its subjects say in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel
from tequio.kit.actor import Actor
from tequio.kit.part import Part, leads_on, parts
from tequio.training import policies, queries
from tequio.training.invitations import slots as invitations
from tequio.training.seating import slots as seating
from tequio.training.vocab import PART_CODE

PART = Part(
    PART_CODE,
    _("Workshops"),
    _("Plan workshops and their cycles, share their materials, and report who came and what was recommended."),
    ("talleres", "ciclos", "materiales", "constancias"),
    lambda place: place.cycles.exists() or place.gatherings.filter(workshop__isnull=False).exists(),
    needs="gatherings",
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: [PART])
    invitations.fill()
    seating.fill()
    gatherings.panel_sets.add(list_workshop_panels)


def list_workshop_panels(gathering: Gathering, actor: Actor, at: datetime) -> list[Panel]:
    """Add to a gathering's page all that it has as a workshop."""
    if not leads_on(f"/{gathering.jurisdiction.slug}/talleres/") or not (workshop := queries.workshop_of(gathering)):
        return []
    found = list(filter(None, queries.panels.ask(workshop, actor, at)))
    if policies.can_manage_workshop(actor, workshop):
        links = [one for answer in queries.tools.ask(workshop) for one in answer]
        found.append(Panel(5, "training/_tools.html", {"links": links}))
    return found
