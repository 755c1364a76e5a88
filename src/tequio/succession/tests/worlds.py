"""Successions for tests, by the actions that people use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from tequio.kit.actor import SYSTEM, Actor
from tequio.people.models import Institution
from tequio.succession import actions
from tequio.succession.models import Succession

DECREE = {
    "decree_title": "Decreto de prueba que extingue un organismo",
    "gazette": "Periódico de Prueba",
    "published_on": date(2019, 1, 15),
    "decree_url": "https://periodico.example/decreto",
}


def draft(
    institution: Institution,
    *successors: Institution | str,
    at: datetime,
    actor: Actor = SYSTEM,
    on: date | None = None,
    **decree: Any,
) -> Succession:
    """Write down that an institution ends on a day, or today."""
    day = on or institution.jurisdiction.day_of(at)
    return actions.draft_succession(
        institution=institution, ends_on=day, successors=successors, decree=DECREE | decree, actor=actor, at=at
    )


def end(
    institution: Institution,
    *successors: Institution | str,
    at: datetime,
    actor: Actor = SYSTEM,
    on: date | None = None,
    choices: Mapping[str, Institution] | None = None,
) -> Succession:
    """End an institution, or announce its end; `choices` are by "kind" or by "kind:key"."""
    made = draft(institution, *successors, at=at, actor=actor, on=on)
    if choices:
        chosen = {name: heir.public_id for name, heir in choices.items()}
        actions.allot_holdings(succession=made, choices=chosen, actor=actor, at=at)
    made = actions.WORKFLOW.publish(item=made, actor=actor, at=at)
    institution.refresh_from_db()
    return made
