"""What this room and its subjects say in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.gatherings import queries as gatherings
from tequio.gatherings.models import Gathering
from tequio.gatherings.policies import can_edit_gathering, can_manage_gatherings
from tequio.gatherings.queries import Panel
from tequio.gatherings.vocab import Kind
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.kit.part import Part, leads_on, parts
from tequio.people import queries as people
from tequio.record import queries as record
from tequio.training import policies, queries
from tequio.training.cards import slots as cards
from tequio.training.certificates import slots as certificates
from tequio.training.invitations import slots as invitations
from tequio.training.library import slots as library
from tequio.training.lists import CYCLES
from tequio.training.models import Workshop
from tequio.training.queries import cycles, workshops
from tequio.training.reporting import slots as reporting
from tequio.training.seating import slots as seating
from tequio.training.surveys import slots as surveys
from tequio.training.vocab import PART_CODE
from tequio.web.ways import COPIED, Link

PART = Part(
    PART_CODE,
    _("Workshops"),
    _("Plan workshops and their cycles, share their materials, and report who came and what was recommended."),
    ("talleres", "ciclos", "materiales", "constancias"),
    lambda place: (
        place.cycles.exists() or place.materials.exists() or place.gatherings.filter(workshop__isnull=False).exists()
    ),
    needs="gatherings",
)


def fill() -> None:
    """Speak in the slots of the rooms below."""
    parts.add(lambda: [PART])
    invitations.fill()
    seating.fill()
    cards.fill()
    surveys.fill()
    certificates.fill()
    gatherings.panel_sets.add(list_workshop_panels)
    gatherings.annexes.add(workshops.write_annex)
    record.resolvers.add(cycles.FINDABLE.resolve_urns)
    finding.sources.add(cycles.FINDABLE.describe_source)
    dictionaries.add(lambda: CYCLES.fields)
    open_tables.add(lambda: [CYCLES.open_table(part=PART_CODE)])
    people.abilities.add(lambda: [people.Ability(_("Plan and report workshops"), can_manage_gatherings, PART_CODE)])
    library.fill()
    reporting.fill()


def list_workshop_panels(gathering: Gathering, actor: Actor, at: datetime) -> list[Panel]:
    """Add to a gathering's page all that it has as a workshop."""
    if gathering.kind != Kind.WORKSHOP or not leads_on(edit_url := gathering.address("training:edit")):
        return []
    may_edit = can_edit_gathering(actor, gathering)
    if not (workshop := queries.workshop_of(gathering)):
        links = [Link(_("Give it a programme and materials"), edit_url)] if may_edit else []
        return [Panel(5, "training/_tools.html", {"links": links})]
    links = [Link(_("Programme"), workshop.address("programme"))] if may_edit else []
    if policies.can_manage_workshop(actor, workshop):
        links += [one for answer in queries.tools.ask(workshop) for one in answer]
        create_url = reverse("training:create", args=[gathering.jurisdiction.slug])
        links.append(Link(_("Copy it for another day"), f"{create_url}?{COPIED}={workshop.public_id}"))
    more = filter(None, queries.panels.ask(workshop, actor, at))
    return [*_present_workshop(workshop), Panel(5, "training/_tools.html", {"links": links}), *more]


def _present_workshop(workshop: Workshop) -> list[Panel]:
    about = {"terms": workshops.describe_workshop(workshop), "stage": workshop.public_stage}
    found = [Panel(gatherings.TERMS, "training/_about.html", about)]
    if lines := workshops.read_programme(workshop):
        found.append(Panel(15, "training/_programme.html", {"lines": lines, "speakers": workshops.say_speakers(lines)}))
    return found
