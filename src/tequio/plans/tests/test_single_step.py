"""A commitment without milestones…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace

import pytest

from tequio.kit.month import Precision
from tequio.planreader.draft import Coded, Day, DraftCommitment, Place, Quote
from tequio.plans import actions, queries
from tequio.plans.actions._building import build_commitment
from tequio.plans.models import Commitment
from tequio.plans.tests import worlds

HERE = Place(1, 1)


def import_bare(place: SimpleNamespace, at: datetime) -> Commitment:
    draft = DraftCommitment(
        template="plain",
        place=HERE,
        title=Quote("Cien plazas", HERE),
        end=Day("2023", HERE, on=date(2023, 12, 31), precision=Precision.YEAR),
        status=Coded("Cumplido", HERE, code="completed"),
    )
    return build_commitment(draft, (), plan=place.plan, actor=place.coordination, at=at)


def test_is_its_own_step_in_the_draft_and_ready(new_place: SimpleNamespace, at: datetime) -> None:
    step = import_bare(new_place, at).milestones.get()

    assert (step.title, step.ends_on, step.stated) == ("Cien plazas", date(2023, 12, 31), "finished")
    assert [one.is_ready for one in queries.readiness_of(new_place.plan)] == [True]


@pytest.mark.postgres
def test_has_a_step_that_follows_it_gives_way_and_comes_back(new_place: SimpleNamespace, at: datetime) -> None:
    made, by = import_bare(new_place, at), {"actor": new_place.coordination, "at": at}

    worlds.section(made, "title", title="Mil plazas", **by)
    assert made.milestones.get().title == "Mil plazas"
    real = actions.save_milestone(commitment=made, values={"title": "Censo"}, revision=None, **by)
    assert made.milestones.get() == real
    actions.remove_milestone(milestone=real, revision=None, **by)
    assert made.milestones.get().title == "Mil plazas"
