"""What the library says in the pages of others."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext as _

from tequio.copies.queries import Citation, citations
from tequio.files import queries as files
from tequio.gatherings.queries import REPORT, Panel
from tequio.gatherings.vocab import State
from tequio.kit import finding
from tequio.kit.actor import Actor
from tequio.kit.dataset import open_tables
from tequio.kit.dictionary import dictionaries
from tequio.record import queries as record
from tequio.training import queries as training
from tequio.training.library import actions, queries
from tequio.training.library.lists import MATERIALS
from tequio.training.models import Workshop
from tequio.training.policies import can_manage_workshop
from tequio.training.vocab import PART_CODE
from tequio.web.ways import Link


def fill() -> None:
    """Speak in the slots below."""
    training.panels.add(list_materials)
    training.tools.add(lead_to_materials)
    training.copiers.add(_copy_materials)
    files.visibility.add(queries.keep_visible_files)
    files.judges.add(queries.keep_managed_files)
    files.uses.add(queries.name_file_uses)
    record.resolvers.add(queries.FINDABLE.resolve_urns)
    finding.sources.add(queries.FINDABLE.describe_source)
    dictionaries.add(lambda: MATERIALS.fields)
    open_tables.add(lambda: [MATERIALS.open_table(part=PART_CODE)])
    citations.add(lambda: [Citation(queries.public_materials(), "link")])


def list_materials(workshop: Workshop, actor: Actor, at: datetime) -> Panel | None:
    """Offer its materials on a workshop's page; one query."""
    del at
    seen = queries.kept_materials() if can_manage_workshop(actor, workshop) else queries.public_materials()
    found = list(seen.filter(workshops=workshop))
    return Panel(REPORT + 2, "training/library/_materials.html", {"materials": found}) if found else None


def lead_to_materials(workshop: Workshop) -> list[Link]:
    """Lead whoever manages a workshop to where its materials are chosen."""
    is_cancelled = workshop.gathering.state == State.CANCELLED
    return [] if is_cancelled else [Link(_("Materials"), workshop.address("choose_materials"))]


def _copy_materials(workshop: Workshop, like: Workshop, actor: Actor, at: datetime) -> None:
    if found := list(queries.public_materials().filter(workshops=like)):
        actions.choose_materials(workshop=workshop, materials=found, actor=actor, at=at)
