"""What rules and reforms add to the standing world."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.forum.charter import actions
from tequio.forum.tests import worlds_bodies
from tequio.forum.tests import worlds_governance as governance


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a body with rules in force, a proposal to change them and two reforms; one with a draft; one with none."""
    by = {"actor": world.coordination, "at": at}
    names = ("Comité con reglas", "Comité que las escribe", "Comité sin reglas")
    world.ruled, other, world.unruled = (
        worlds_bodies.coalition(world, at, kind="committee", name=one) for one in names
    )
    world.reform_draft = governance.begin_reform(world.ruled, at)
    world.reform = actions.REFORM_WORKFLOW.publish(item=governance.begin_reform(world.ruled, at), **by)
    world.charter = actions.ask_signatures(charter=governance.enact_rules(world.ruled, at), **by)
    clauses = governance.CLAUSES.replace("cada mes", "cada semana")
    said = {"clauses": clauses, "changes": "Más sesiones.", "reform": world.reform}
    world.charter_proposed = governance.propose_rules(world.ruled, at, **said)
    world.charter_draft = governance.draft_rules(other, at)
