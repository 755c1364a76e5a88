"""Lines and wanted data pass to the successor of their institution (C17)."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.catalogue.inventory import events
from tequio.catalogue.inventory.models import Holding, Phase, Strategy, Want
from tequio.catalogue.vocab import LONGEST_LINE, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.people.policies import can_manage_institutions
from tequio.people.queries import Bequest
from tequio.record.actions import audit, record


@transaction.atomic
def pass_on_line(*, line: Holding | Strategy | Phase, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Give a line to a successor. If that lists data of the same title, these say whose they were."""
    require(can_manage_institutions(actor, bequest.ended.jurisdiction))
    row: Any = type(line).objects.select_for_update().filter(pk=line.pk).exclude(state=State.WITHDRAWN).first()
    if row is None or not bequest.takes_from(row.institution):
        return
    theirs = Holding.objects.filter(institution=bequest.successor).exclude(state=State.WITHDRAWN)
    if isinstance(line, Holding) and theirs.filter(title__iexact=row.title).exists():
        whose = f" ({str(bequest.ended)[:60]})"
        row.title = row.title[: LONGEST_LINE - len(whose)] + whose
    row.institution, row.reason = bequest.successor, bequest.reason if row.is_public else ""
    row.revision += 1
    row.save()
    about: dict[str, Any] = {"tenant": row.jurisdiction.urn, "subject": row.urn}
    if row.is_public:
        about |= {"kind": row.kind, "text": row.write_text()[1], "why": hash_text(row.reason)}
        record(events.LinePassedOn(**about, thing=row.urn, **bequest.cited), actor=actor, at=at)
    else:
        audit(events.LineDrafted(**about, after=bequest.cited), actor=actor, at=at)


@transaction.atomic
def pass_on_want(*, want: Want, bequest: Bequest, actor: Actor, at: datetime) -> None:
    """Address to a successor what was asked of an institution, or what that promised unasked."""
    want = lock_row(Want.objects, want.pk)
    require(can_manage_institutions(actor, want.jurisdiction))
    if not bequest.takes_from(want.institution or (want.office.institution if want.office else None)):
        return
    want.institution = bequest.successor
    want.save(update_fields=["institution"])
    fact = events.WantPassedOn(tenant=want.jurisdiction.urn, subject=want.urn, thing=want.urn, **bequest.cited)
    record(fact, actor=actor, at=at)
