"""What a form lacks…"""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit.policy import Refused
from tequio.plans import actions, checks, queries
from tequio.plans.models import Commitment, Template
from tequio.plans.tests import worlds
from tequio.plans.tests.test_writing import as_officer, page_of

pytestmark = pytest.mark.slow

FORMS = ["plain", "form-21", "national-sheet", "thematic-axis"]


@pytest.fixture
def by(new_place: SimpleNamespace, at: datetime) -> dict[str, Any]:
    actions.publish_plan(plan=new_place.plan, actor=new_place.coordination, at=at)
    return {"actor": new_place.coordination, "at": at}


def draft(place: SimpleNamespace, code: str, by: dict[str, Any]) -> Commitment:
    return actions.draft_commitment(plan=place.plan, template=Template.objects.get(code=code), title="Plazas", **by)


@pytest.mark.parametrize("code", FORMS)
def test_is_a_warning_in_a_new_place(new_place: SimpleNamespace, by: Any, code: str) -> None:
    made = draft(new_place, code, by)
    [found] = queries.readiness_of(new_place.plan)

    assert found.is_ready
    assert "government" in {one.key for one in checks.find_warnings(found.commitment)}
    shown = as_officer(new_place.coordination).post(page_of(made, "publish_commitment"), follow=True)
    assert (shown.status_code, Commitment.objects.get().state) == (200, "published")
    assert made.milestones.get().title == "Plazas"


@pytest.mark.parametrize("code", FORMS)
def test_blocks_in_a_place_that_chose_to_be_strict(new_place: SimpleNamespace, by: Any, code: str) -> None:
    made, client = draft(new_place, code, by), as_officer(new_place.coordination)

    client.post("/nl/planes/fichas/", {"default_form": "national-sheet", "is_strict": "on"})

    assert [one.is_ready for one in queries.readiness_of(new_place.plan)] == [False]
    with pytest.raises(Refused):
        actions.publish_commitment(commitment=made, **by)
    offered = client.get(page_of(new_place.plan, "draft_commitment")).context["form"].initial["template"]
    assert Template.objects.get(pk=offered).code == "national-sheet"


@pytest.mark.postgres
def test_is_not_a_wrong_sum_which_blocks_everywhere(new_place: SimpleNamespace, by: Any) -> None:
    made = draft(new_place, "national-sheet", by)
    actions.save_key_action(commitment=made, values={"title": "Censo", "weight": 40}, revision=None, **by)

    with pytest.raises(Refused, match="40"):
        actions.publish_commitment(commitment=made, **by)
    actions.save_key_action(commitment=made, values={"title": "Mapa", "weight": 60}, revision=None, **by)
    actions.publish_commitment(commitment=made, **by)
    assert list(made.milestones.values_list("title", "key_action__weight")) == [("Censo", 40), ("Mapa", 60)]


def test_is_found_with_no_query_for_each_draft(
    new_place: SimpleNamespace, at: datetime, django_assert_num_queries: Any
) -> None:
    worlds.plain(new_place, at)
    [found] = queries.readiness_of(new_place.plan)

    with django_assert_num_queries(0):
        assert checks.find_obstacles(found.commitment) + checks.find_warnings(found.commitment) == []
