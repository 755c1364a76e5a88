"""Bringing what reviewers wrote in a file."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.db import transaction

from tequio.contributions.models import Contribution, Voice
from tequio.drafting.exchange import queries
from tequio.drafting.exchange.events import CopyBrought
from tequio.drafting.exchange.models import Intake
from tequio.drafting.exchange.vocab import Said
from tequio.drafting.margins import actions as margins
from tequio.drafting.margins.policies import can_enter_comment
from tequio.drafting.models import Document, Draft
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.record.actions import audit


@transaction.atomic
def bring_copy(
    *, draft: Draft, said: Sequence[Said], channel: str, source: str = "", actor: Actor, at: datetime
) -> list[Contribution]:
    """Publish as contributions what reviewers wrote in their copy of a draft: all of it, or nothing.

    What was brought before is passed over. Raises Refused as `enter_comment` does.
    """
    document = lock_row(Document.objects.select_related("jurisdiction"), draft.document_id, no_key=True)
    require(can_enter_comment(actor, document))
    known = queries.find_brought(document)
    fresh = {one.digest: one for one in said if one.digest not in known}
    if not fresh:
        return []
    made: list[Contribution] = []
    voices: dict[int, Voice | None] = {}
    for one in fresh.values():
        contribution, _token = margins.enter_comment(
            document=document,
            draft=draft,
            text=one.text,
            kind=one.kind,
            anchor=one.anchor,
            quote=one.quote,
            voice=voices.get(one.voice),
            channel=channel,
            source=source,
            actor=actor,
            at=at,
        )
        voices[one.voice] = contribution.voice
        made.append(contribution)
    Intake.objects.bulk_create(Intake(document=document, digest=digest) for digest in fresh)
    place = document.jurisdiction.urn
    audit(
        CopyBrought(tenant=place, subject=document.urn, number=draft.number, contributions=len(made)),
        actor=actor,
        at=at,
    )
    return made
