"""Reads of cycles."""

from __future__ import annotations

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.queries import manages
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.people.queries import Request
from tequio.training.models import Cycle, Stage, Workshop
from tequio.training.queries import workshops_of
from tequio.training.queries.findable import Findable


def all_cycles() -> QuerySet[Cycle]:
    """Return the cycles that were not withdrawn, drafts too."""
    return Cycle.objects.filter(is_withdrawn=False).select_related("jurisdiction")


def public_cycles() -> QuerySet[Cycle]:
    """Return the cycles that everybody reads."""
    return all_cycles().filter(is_public=True)


def find_cycle(request: Request, public_id: str) -> Cycle:
    """Return the cycle of an address, if its reader may see it; else raise Http404."""
    found = request.jurisdiction.cycles.all()
    seen = found if manages(request.actor, request.jurisdiction.pk) else found.filter(is_public=True)
    return get_object_or_404(seen, public_id=public_id)


def list_stages(cycle: Cycle, actor: Actor) -> list[tuple[Stage, list[Workshop]]]:
    """Return each stage with the workshops that an actor may see, the earliest first."""
    found = list(workshops_of(cycle.jurisdiction, actor).filter(stage__cycle=cycle).order_by("gathering__on", "pk"))
    return [(stage, [one for one in found if one.stage_id == stage.pk]) for stage in cycle.stages.all()]


def name_stages(cycle: Cycle) -> list[str]:
    """Return the titles of the stages, in order."""
    return [one.title for one in cycle.stages.all()]


def write_cycle(cycle: Cycle) -> tuple[str, str]:
    """Return the text that a cycle's facts cite, and its SHA-256."""
    stages = list(cycle.stages.all())
    told = {
        "type": "cycle",
        "id": cycle.urn,
        "jurisdiction": cycle.jurisdiction.urn,
        "title": cycle.title,
        "year": cycle.year,
        "purpose": cycle.purpose,
        "stages": [one.title for one in stages],
        # As the text of a workshop names its stage.
        "stage_ids": [one.public_id for one in stages],
    }
    return encode_document(told)


FINDABLE = Findable("cycle", _("Training cycles"), public_cycles, lambda one: [one.purpose])
