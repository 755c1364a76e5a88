"""A plan of which nothing was ever public is deleted with its drafts; any other stays, and says why."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people.models import Institution, Post
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions, queries
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument, Milestone, Party
from tequio.plans.tests import worlds

pytestmark = pytest.mark.slow

TABLES = (ActionPlan, Commitment, Milestone, Party, Institution, Post)


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    world = worlds.drafts(at)
    world.by = {"actor": world.coordination, "at": at}
    return world


def count_rows() -> list[int]:
    return [model._base_manager.count() for model in TABLES]


def import_form(world: SimpleNamespace, plan: ActionPlan) -> ImportedDocument:
    """Import a form into a plan."""
    form = HERE / "ficha-agua.txt"
    kept = actions.keep_document(jurisdiction=world.jurisdiction, body=form.read_bytes(), name=form.name, **world.by)
    actions.confirm_document(document=kept, plan=plan, **world.by)
    return kept


@pytest.mark.postgres
def test_a_plan_goes_with_all_that_its_page_names_and_its_document_waits_again(
    world: SimpleNamespace, at: datetime
) -> None:
    before = count_rows()
    plan = worlds.plan(world, at, name="Un plan por error")
    document = import_form(world, plan)
    made = plan.commitments.get()
    newcomers, _posts = queries.named_only_by([made])
    client, url = Client(), reverse("plans:delete_plan", args=["nl", plan.public_id])
    client.force_login(world.coordination.user)

    with clock.frozen(at):
        asked = client.get(url).content.decode()
        assert made.title in asked
        assert newcomers
        assert all(str(one) in asked for one in newcomers)
        assert client.post(url).status_code == 302

    assert count_rows() == before
    assert document in queries.documents_waiting(world.jurisdiction, world.coordination)


def test_a_plan_stays_while_one_of_its_commitments_was_ever_public(world: SimpleNamespace, at: datetime) -> None:
    plan = worlds.plan(world, at, name="Otro plan")
    shown = worlds.lab(world, plan, at)
    worlds.lab(world, plan, at, title="Un borrador")
    review = actions.open_review(thing=shown, **world.by)
    actions.withdraw_review(review=review, reason="Faltaba.", **world.by)

    with pytest.raises(Denied, match=shown.title):
        actions.delete_plan(plan=plan, **world.by)
    with pytest.raises(Denied):
        actions.delete_plan(plan=worlds.plan(world, at, name="Ajeno"), actor=world.liaison, at=at)

    assert plan.commitments.count() == 2


@pytest.mark.postgres
def test_a_plan_stays_whole_while_another_follows_it(world: SimpleNamespace, at: datetime, client: Client) -> None:
    first = worlds.plan(world, at, name="El primero")
    worlds.lab(world, first, at)
    ActionPlan.objects.filter(pk=worlds.plan(world, at, name="El segundo").pk).update(predecessor=first)

    with pytest.raises(Denied, match="El segundo"):
        actions.delete_plan(plan=first, **world.by)
    client.force_login(world.coordination.user)
    edit, delete = (reverse(f"plans:{one}_plan", args=["nl", first.public_id]) for one in ("edit", "delete"))
    page = client.get(edit).text
    assert (delete in page, "«El segundo» dependa" in page, client.get(delete).status_code) == (False, True, 403)

    assert first.commitments.count() == 1
