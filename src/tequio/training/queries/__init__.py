"""Reads of workshops, and the slots in which the subjects of this room speak."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel, manages
from tequio.gatherings.vocab import Kind, State
from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.paper.writing import Block
from tequio.people.models import Jurisdiction
from tequio.people.queries import Request
from tequio.training.models import Workshop
from tequio.web.ways import Link

# More sections of a workshop's page, among those of its gathering.
panels: Slot[[Workshop, Actor, datetime], Panel | None] = Slot("training.panels")
# The pages on which a workshop is run: only asked for whoever manages it.
tools: Slot[[Workshop], Sequence[Link]] = Slot("training.tools")
# More sections of the report's PDF, each from its heading on. They are public for ever.
report_sections: Slot[[Workshop], Sequence[Block]] = Slot("training.report_sections")
# The page on which a room above writes the report of a workshop, and that report as a PDF once it is public.
report_forms: Slot[[Workshop], str] = Slot("training.report_forms")
report_files: Slot[[Workshop], bytes | None] = Slot("training.report_files")
# Told of a new workshop and of the one that it is a copy of: each subject brings along what it keeps of that.
copiers: Slot[[Workshop, Workshop, Actor, datetime], None] = Slot("training.copiers")


def all_workshops() -> QuerySet[Workshop]:
    """Return every workshop, drafts too, with its gathering, place and stage at hand."""
    return Workshop.objects.select_related("gathering__jurisdiction", "gathering__convener", "stage__cycle")


def workshops_of(jurisdiction: Jurisdiction, actor: Actor) -> QuerySet[Workshop]:
    """Return the workshops of a place that an actor may see."""
    found = all_workshops().filter(gathering__jurisdiction=jurisdiction)
    return found if manages(actor, jurisdiction.pk) else found.exclude(gathering__state=State.DRAFT)


def find_workshop(request: Request, public_id: str) -> Workshop:
    """Return the workshop of an address, if its reader may see it; else raise Http404."""
    return get_object_or_404(workshops_of(request.jurisdiction, request.actor), public_id=public_id)


def find_last_workshop(place: Jurisdiction) -> Workshop | None:
    """Return the workshop that a place wrote down last, unless that was cancelled."""
    found = all_workshops().filter(gathering__jurisdiction=place).exclude(gathering__state=State.CANCELLED)
    return found.order_by("pk").last()


def workshop_of(gathering: Gathering) -> Workshop | None:
    """Return the workshop that a gathering is, as it stands now; no query for another kind."""
    if gathering.kind != Kind.WORKSHOP:
        return None
    found = Workshop.objects.select_related("stage__cycle", "report__pdf").filter(gathering=gathering).first()
    if found:
        found.gathering = gathering
    return found
