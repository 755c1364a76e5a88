"""What the bank and rulings add to the standing world."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from tequio.formalities.signing.actions import void_instrument
from tequio.practices.applications.models import Application
from tequio.practices.bank import actions
from tequio.practices.rulings.actions import set_ceremony
from tequio.practices.scoring.actions import reveal_ballots
from tequio.practices.tests import worlds, worlds_bank, worlds_rulings, worlds_scoring


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a draft, a public practice with two copies, published results, and an act that was voided in private."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    world.banked_draft = worlds_bank.draft(world, at, **worlds_bank.PROACTIVE, progress="pending", title="Sin terminar")
    world.banked = worlds_bank.published(world, at, **worlds_bank.ELSEWHERE, tags=["equality"])
    actions.translate_sheet(sheet=world.banked, values={"title": "Open playbill"}, **by)
    actions.accept_copy(copy=worlds_bank.tell_copy(world.banked, at), **by)
    world.banked_copy = worlds_bank.tell_copy(world.banked, at, place="Galeana")
    world.winner = _judge_alone(world, at, "Premio concluido")
    ruling = worlds_rulings.ruled(world, world.winner.call, at)
    world.ruling = set_ceremony(ruling=ruling, ceremony="Cumbre estatal", ceremony_on=at.date(), venue="Teatro", **by)
    world.finalist = _judge_alone(world, at, "Premio por dictaminar")
    world.ruling_private = worlds_rulings.frozen(world, world.finalist.call, at)
    void_instrument(instrument=world.ruling_private.instrument, reason="Era otra ciudad.", **by)


def _judge_alone(world: SimpleNamespace, at: datetime, title: str) -> Application:
    then, jurors = at - timedelta(hours=2), [worlds_scoring.outsider("firma", at)]
    call = worlds.published(world, then, closes_at=then + timedelta(hours=1), title=title)
    application = worlds.admitted(
        world, call, world.citizen, then, title="Parques medidos", applicant="Colectivo Fresno"
    )
    jury = worlds_scoring.form_jury(world, call, at, {world.institutions.monitoring: jurors[0]}, least_scores=1)
    worlds_scoring.seal(worlds_scoring.prepare(jury, jurors, at), jurors, at)
    reveal_ballots(jury=jury, actor=jurors[0], at=at)
    worlds_scoring.close(jury, jurors, at)
    return application
