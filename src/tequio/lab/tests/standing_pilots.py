"""What pilots add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab.pilots import actions
from tequio.lab.pilots.models import PilotReport, Prototype
from tequio.lab.pilots.queries.telling import milestones_to_join
from tequio.lab.tests import worlds, worlds_pilots


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a pilot that was adopted, and one that waits for its evaluation after a pause."""
    topic, sources = world.ranking.candidates.last(), [world.lab_version.urn]
    world.pilot = worlds_pilots.open_pilot(world, at, topic=topic, commitment=world.lab, sources=sources)
    editions = [worlds_pilots.EDITION | {"on": at.date().isoformat()}]
    world.prototype = worlds.publish(
        world, at, Prototype, pilot=world.pilot, editions=editions, **worlds_pilots.PROTOTYPE
    )
    worlds_pilots.evaluate(world, at)
    world.handover = worlds_pilots.offer(world, at)
    by = {"handover": world.handover, "actor": world.liaison, "at": at}
    actions.answer_handover(answer="accepted", reason="Enviaremos los avisos.", **by)
    actions.adopt_in_milestone(milestone=milestones_to_join(world.handover).filter(commitment=world.lab).last(), **by)
    world.pilot_reported = other = worlds_pilots.open_pilot(world, at, title="Avisos de baches")
    worlds.publish(world, at, PilotReport, pilot=other, **worlds_pilots.RESULTS)
    actions.stop_pilot(pilot=other, reason="Faltan datos.", actor=world.coordination, at=at)
    actions.resume_pilot(pilot=other, actor=world.coordination, at=at)
