"""What calls to civil society add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum.joining import actions
from tequio.people.tests.worlds import STRANGER


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a draft, a call that nobody answered, and one with an expression of interest listed and one that waits."""
    who = {"actor": world.coordination, "at": at}
    said = {"title": "Súmate a la coalición", "text": "Buscamos organizaciones vecinales."}
    world.appeal_draft = actions.draft_appeal(body=world.seated_body, values=said | {"title": "Por salir"}, **who)
    world.appeal = actions.WORKFLOW.publish(
        item=actions.draft_appeal(body=world.seated_body, values=said, **who), **who
    )
    silent = actions.draft_appeal(body=world.seated_body, values=said | {"title": "Sin respuesta"}, **who)
    world.appeal_unanswered = actions.WORKFLOW.publish(item=silent, **who)
    line = {"applicant": "Colectivo del Río", "signatories": 12}
    sent = {"appeal": world.appeal, "actor": STRANGER, "at": at}
    first = actions.express_interest(values=line | {"email": "rio@grupo.example"}, **sent)
    world.interest = actions.list_interest(interest=first, values=line, **who)
    other = {"applicant": "Vecinas del Cerro", "signatories": 7, "email": "cerro@grupo.example"}
    world.interest_waiting = actions.express_interest(values=other, **sent)
