"""What accounts, appearances and the inbox add to the standing world."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.outreach.accounts.models import Handle
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.inbox import actions
from tequio.outreach.inbox.models import Message, ReplyTally
from tequio.outreach.inbox.vocab import Arrival, Fate
from tequio.outreach.media.models import Appearance


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add an account, an appearance, and an import of two messages with their public figures."""
    who: dict[str, Any] = {"actor": world.coordination, "at": at}
    by = {"jurisdiction": world.jurisdiction, **who}
    values = {"name": "x.com/cultura_ejemplo", "institution": world.institutions.culture, "commitment": world.lab}
    world.official_account = WORKFLOW.publish(item=WORKFLOW.draft(kind=Handle, values=values, **by), **who)
    values = {"title": "Abren datos", "outlet": "Diario de Prueba", "appeared_on": at.date(), "commitment": world.lab}
    world.appearance = WORKFLOW.publish(item=WORKFLOW.draft(kind=Appearance, values=values, **by), **who)
    actions.arrange_inbox(team=[world.liaison.office], answer_days=3, **by)
    asked = Arrival("x", at - timedelta(hours=2), "¿Dónde está la guía?", "Vecina de Prueba", line=2)
    actions.enter_messages(arrivals=[asked, replace(asked, text="¿Hay talleres?", reply="Sí.", answered_at=at)], **by)
    actions.publish_response_times(**by)
    world.inbox_message = Message.objects.select_related("batch").get(fate=Fate.WAITING)
    world.reply_tally = ReplyTally.objects.get(network="x")
