"""Which tables somebody may see, and the text that the record cites of each."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet
from django.shortcuts import get_object_or_404

from tequio.gatherings.models import Gathering
from tequio.gatherings.queries import Panel, manages
from tequio.gatherings.tables.models import Table
from tequio.gatherings.tables.vocab import TEXTS
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.slot import Slot
from tequio.people.queries import Request

# More sections of a table's page: filled by the rooms above.
table_panels: Slot[[Table, Actor], Panel | None] = Slot("gatherings.table_panels")


def public_tables() -> QuerySet[Table]:
    """Return the tables that everybody may read, of every place."""
    return Table.objects.filter(is_public=True).select_related("gathering__jurisdiction")


def tables_of(gathering: Gathering, actor: Actor | None = None) -> QuerySet[Table]:
    """Return the tables of a gathering that an actor may see; without one, the public ones."""
    found = gathering.tables.all()
    return found if actor and manages(actor, gathering.jurisdiction_id) else found.filter(is_public=True)


def find_table(request: Request, public_id: str) -> Table:
    """Return the table of an address, if its reader may see it; else raise Http404."""
    place = request.jurisdiction
    found = Table.objects.filter(gathering__jurisdiction=place).select_related("gathering__jurisdiction")
    visible = found if manages(request.actor, place.pk) else found.filter(is_public=True)
    return get_object_or_404(visible, public_id=public_id)


def table_document(table: Table) -> dict[str, Any]:
    """Return the public text of a table: what its facts cite."""
    said = {name: getattr(table, name) for name in ("number", "theme", *TEXTS, "reason")}
    return {"type": "table", "id": table.urn, "gathering": table.gathering.urn, **said}


def write_table_text(table: Table) -> tuple[str, str]:
    """Return the canonical JSON of a table's text, and its SHA-256 in hex."""
    return encode_document(table_document(table))
