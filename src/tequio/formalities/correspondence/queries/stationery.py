"""What letters are written with: templates, and units that give folios."""

from __future__ import annotations

import json
from pathlib import Path

from django.db.models import Count, Max, Q, QuerySet

from tequio.formalities.correspondence.models import LetterTemplate, Unit
from tequio.kit.actor import Actor
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer

_READY = Path(__file__).parent.parent / "data" / "templates.json"


def list_templates(jurisdiction: Jurisdiction) -> list[LetterTemplate]:
    """Return the templates of a place, and then the ready ones, which have a word for their id."""
    ready = json.loads(_READY.read_text(encoding="utf-8"))
    return [*jurisdiction.letter_templates.all(), *(LetterTemplate(jurisdiction=jurisdiction, **one) for one in ready)]


def find_template(jurisdiction: Jurisdiction, public_id: str) -> LetterTemplate | None:
    """Return a template of a place, or a ready one."""
    return next((one for one in list_templates(jurisdiction) if one.public_id == public_id), None)


def units_of(actor: Actor) -> QuerySet[Unit]:
    """Return the units whose folios an actor takes."""
    found = Unit.objects.select_related("institution__jurisdiction")
    return found.filter(institution=actor.institution_id) if isinstance(actor, Officer) else found.none()


def list_units(actor: Actor, year: int) -> list[tuple[Unit, int, str]]:
    """Return the units of an actor, each with how many folios it gave in a year, and its next one."""
    this_year = Q(folios__year=year)
    found = units_of(actor).annotate(
        given=Count("folios", filter=this_year), last=Max("folios__number", filter=this_year)
    )
    return [(one, one.given, one.write_folio(one.count_on(one.last, year), year)) for one in found.order_by("name")]
