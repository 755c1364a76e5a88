"""Two people judge the same piece at the same moment: one decides, the other is told."""

from __future__ import annotations

from datetime import datetime
from functools import partial

import pytest

from tequio.kit.policy import Denied
from tequio.tracking.models import Evidence, Review
from tequio.tracking.tests import worlds
from tests.races import do_together


@pytest.mark.slow
def test_of_two_reviewers_in_two_connections_one_decides(transactional_db: None, at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    second = worlds.also(world, "coordination", world.institutions.participation, at)
    leaf = worlds.milestone(world.lab, "Convenios")
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    worlds.report(leaf, "finished", world.liaison, at)

    def judge(decide, seen, by) -> str:
        try:
            decide(seen, by, at)
        except Denied:
            return "told"
        return "decided"

    outcomes = do_together(
        partial(judge, worlds.accept, Evidence.objects.get(pk=piece.pk), world.coordination),
        partial(judge, worlds.give_back, Evidence.objects.get(pk=piece.pk), second),
    )

    assert sorted(outcomes) == ["decided", "told"]
    decision = Review.objects.get().decision
    piece.refresh_from_db()
    assert piece.state == decision
    assert worlds.standing(leaf).code == ("finished" if decision == "accepted" else "not-started")
