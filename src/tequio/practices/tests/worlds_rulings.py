"""Rulings for tests, built by calling actions. Each takes a call whose ranking is final (`worlds_scoring.judge`)."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from tequio.formalities.tests import worlds_signing
from tequio.people.queries import Visitor
from tequio.practices.models import Call
from tequio.practices.rulings import actions, queries
from tequio.practices.rulings.models import Ruling


def frozen(world: SimpleNamespace, call: Call, at: datetime) -> Ruling:
    """Put the act to the jury."""
    return actions.freeze_ruling(call=call, city="Monterrey", actor=world.coordination, at=at)


def sign(ruling: Ruling, at: datetime, but: Collection[int] = ()) -> Ruling:
    """Let every juror sign who has not, but those of some lines."""
    for line in ruling.instrument.signatories.filter(state="waiting").exclude(order__in=but):
        juror: Any = Visitor(line.account)
        worlds_signing.sign(line, juror, at)
    return queries.rulings().get(pk=ruling.pk)


def ruled(world: SimpleNamespace, call: Call, at: datetime) -> Ruling:
    """Freeze, sign and publish."""
    return actions.publish_ruling(ruling=sign(frozen(world, call, at), at), actor=world.coordination, at=at)
