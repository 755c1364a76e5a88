"""The tables of a gathering as the first text of a document (R055)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils import translation

from tequio.consultations.cocreation.actions import note_consolidation
from tequio.consultations.cocreation.policies import can_consolidate_tables
from tequio.drafting import events
from tequio.drafting.actions.documents import WORKFLOW
from tequio.drafting.actions.writing import save_text
from tequio.drafting.models import Document
from tequio.drafting.vocab import Line, Style
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.queries import tables_of
from tequio.kit.actor import Actor
from tequio.kit.policy import require
from tequio.record.actions import audit

_STYLES = {"inputs": Style.ITEM, "proposals": Style.STEP}


@transaction.atomic
def begin_from_tables(*, gathering: Gathering, values: Mapping[str, Any], actor: Actor, at: datetime) -> Document:
    """Begin a document whose working copy is all that a gathering's public tables say."""
    require(can_consolidate_tables(actor, gathering))
    place = gathering.jurisdiction
    document = WORKFLOW.draft(jurisdiction=place, values=values, actor=actor, at=at)
    with translation.override(settings.LANGUAGE_CODE):
        lines = list(_write_tables(gathering))
    save_text(document=document, lines=lines, actor=actor, at=at)
    note_consolidation(gathering=gathering, document=document.public_id, actor=actor, at=at)
    told = {"title": document.title, "gathering": gathering.urn}
    audit(events.DocumentDescribed(tenant=place.urn, subject=document.urn, after=told), actor=actor, at=at)
    return document


def _write_tables(gathering: Gathering) -> Iterator[Line]:
    for table in tables_of(gathering):
        yield Line(Style.HEADING, str(table))
        for name, heading, lines in table.passages:
            yield Line(Style.SUBHEADING, str(heading))
            yield from (Line(_STYLES.get(name, Style.TEXT), one) for one in lines)
