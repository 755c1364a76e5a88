"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime, timedelta
from types import SimpleNamespace

from tequio.consultations.cocreation import actions as cocreation
from tequio.consultations.tests import worlds, worlds_proposals, worlds_sums


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a call in draft, a coming one, and an open one that takes proposals; then what each subject adds."""
    world.call_draft = worlds.draft(world, at, title="Consulta en borrador")
    world.call = worlds.published(world, at, takes_proposals=True)
    world.call_coming = worlds.published(world, at, title="Consulta por abrir", opens_on=at.date() + timedelta(days=9))
    worlds.stand_results(world, at)
    world.clarity_survey = worlds_sums.rated_survey(world, at)
    world.programme = worlds_sums.confirmed_programme(world, at)
    world.clarity_survey_unused = worlds_sums.rated_survey(world, at, readers=0)
    world.programme_unused = worlds_sums.confirmed_programme(world, at, folios=0, answers=())
    worlds_proposals.stand(world, at)
    met = {"gathering": world.forum, "actor": world.coordination, "at": at}
    world.table_origin = cocreation.link_origin(commitment=world.lab, table=world.work_table, **met)
    cocreation.attach_gathering(consultation=world.call, **met)
