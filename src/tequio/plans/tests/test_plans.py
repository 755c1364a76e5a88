"""Opening, changing, publishing and withdrawing a plan."""

from __future__ import annotations

import hashlib
import json
from datetime import date, datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.policy import Denied, Refused
from tequio.people.tests import worlds as people
from tequio.plans import actions, events
from tequio.plans.models import ActionPlan, Commitment, Publication, Template
from tequio.plans.tests import worlds
from tequio.plans.vocab import State
from tequio.record import queries as record

VALUES = {"name": "Segundo plan", "start": date(2025, 1, 1), "end": date(2026, 12, 31)}


@pytest.mark.postgres
def test_coordination_opens_a_plan_and_nobody_outside_hears_of_it(drafts: SimpleNamespace, at: datetime) -> None:
    by = {"actor": drafts.coordination, "at": at}
    plan = actions.open_plan(jurisdiction=drafts.jurisdiction, values=VALUES, **by)

    assert plan.state == State.DRAFT
    assert not record.entries_of(plan.urn)
    assert record.trail_of(plan.urn).get().type == events.PlanDrafted.name


def test_a_liaison_may_not_open_a_plan(drafts: SimpleNamespace, at: datetime) -> None:
    with pytest.raises(Denied):
        actions.open_plan(jurisdiction=drafts.jurisdiction, values=VALUES, actor=drafts.liaison, at=at)


@pytest.mark.parametrize(
    ("wrong", "field"), [({"name": "  "}, "name"), ({"start": date(2027, 1, 1)}, "end")], ids=["no name", "backwards"]
)
def test_a_plan_needs_a_name_and_runs_forward(
    drafts: SimpleNamespace, at: datetime, wrong: dict[str, object], field: str
) -> None:
    by = {"actor": drafts.coordination, "at": at}
    with pytest.raises(Refused) as refused:
        actions.open_plan(jurisdiction=drafts.jurisdiction, values={**VALUES, **wrong}, **by)
    assert refused.value.field == field

    plan = drafts.plan
    with pytest.raises(Refused):
        actions.change_plan(plan=plan, values={"end": date(2021, 1, 1)}, revision=plan.revision, **by)


def test_a_plan_follows_only_another_plan_of_its_place(drafts: SimpleNamespace, at: datetime) -> None:
    other = people.mexico(at)
    theirs = worlds.plan(other, at)
    for wrong in (theirs, drafts.plan):
        with pytest.raises(Refused) as refused:
            actions.change_plan(
                plan=drafts.plan, values={"predecessor": wrong}, revision=0, actor=drafts.coordination, at=at
            )
        assert refused.value.field == "predecessor"


def test_whoever_saves_second_is_told(drafts: SimpleNamespace, at: datetime) -> None:
    by = {"actor": drafts.coordination, "at": at}
    actions.change_plan(plan=drafts.plan, values={"forum": "Mesa"}, revision=0, **by)

    with pytest.raises(Refused) as refused:
        actions.change_plan(plan=drafts.plan, values={"forum": "Otra mesa"}, revision=0, **by)

    assert refused.value.field == "revision"
    assert ActionPlan.objects.get(pk=drafts.plan.pk).forum == "Mesa"


@pytest.mark.postgres
def test_publishing_keeps_the_exact_text_and_cites_it(drafts: SimpleNamespace, at: datetime) -> None:
    plan = actions.publish_plan(plan=drafts.plan, actor=drafts.coordination, at=at)

    made = Publication.objects.get(plan=plan)
    fact = json.loads(bytes(record.entries_of(plan.urn)[0].entry))
    assert fact["type"] == events.PlanPublished.name
    assert fact["data"]["text"] == made.sha256 == hashlib.sha256(made.document.encode()).hexdigest()
    assert json.loads(made.document)["name"] == plan.name
    with pytest.raises(Refused):
        actions.publish_plan(plan=plan, actor=drafts.coordination, at=at)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_public_plan_is_corrected_with_a_reason(world: SimpleNamespace, at: datetime) -> None:
    values = {"forum": "Secretariado Técnico Local"}
    by = {"revision": world.plan.revision, "actor": world.coordination, "at": at}
    with pytest.raises(Refused) as refused:
        actions.change_plan(plan=world.plan, values=values, **by)
    assert refused.value.field == "reason"

    actions.change_plan(plan=world.plan, values=values, reason="Cambió de nombre.", **by)

    assert [made.kind for made in world.plan.publications.all()] == ["corrected", "published"]
    assert world.plan.publications.all()[0].reason == "Cambió de nombre."
    assert record.entries_of(world.plan.urn)[0].type == events.PlanCorrected.name


def test_withdrawing_needs_a_reason_and_so_does_coming_back(world: SimpleNamespace, at: datetime) -> None:
    by = {"actor": world.coordination, "at": at}
    with pytest.raises(Refused):
        actions.withdraw_plan(plan=world.plan, reason=" ", **by)

    plan = actions.withdraw_plan(plan=world.plan, reason="Se publicó por error.", **by)
    assert plan.state == State.WITHDRAWN
    with pytest.raises(Refused):
        actions.withdraw_plan(plan=plan, reason="Otra vez.", **by)
    with pytest.raises(Refused):
        actions.publish_plan(plan=plan, **by)

    assert actions.publish_plan(plan=plan, reason="Ya está revisado.", **by).is_published


@pytest.mark.slow
@pytest.mark.postgres
def test_a_plan_takes_its_ready_commitments_with_it_and_says_what_the_others_lack(
    drafts: SimpleNamespace, client: Client, at: datetime
) -> None:
    form = Template.objects.get(code="form-21")
    actions.draft_commitment(plan=drafts.plan, template=form, title="Apenas empieza", actor=drafts.liaison, at=at)
    client.force_login(drafts.coordination.user)
    url = reverse("plans:publish_plan", args=["nl", drafts.plan.public_id])
    page = client.get(url)
    assert [one.commitment.title for one in page.context["lacking"]] == ["Apenas empieza"]
    assert client.post(url, {"commitments": [drafts.lab.public_id]}).status_code == 302
    states = dict(Commitment.objects.values_list("title", "state"))
    assert states == {drafts.lab.title: "published", drafts.sheet.title: "draft", "Apenas empieza": "draft"}


def test_a_plan_without_commitments_is_asked_about(drafts: SimpleNamespace, client: Client, at: datetime) -> None:
    empty = worlds.plan(drafts, at, name="Otro plan")
    client.force_login(drafts.coordination.user)
    page = client.get(reverse("plans:publish_plan", args=["nl", empty.public_id])).content.decode()
    assert "Este plan todavía no tiene compromisos" in page


def test_two_windows_on_one_plan_are_told_of_each_other_and_the_second_may_save_then(
    drafts: SimpleNamespace, client: Client
) -> None:
    client.force_login(drafts.coordination.user)
    url = reverse("plans:edit_plan", args=["nl", drafts.plan.public_id])
    sent = {"name": "Plan", "start": "2022", "end": "2024", "version": "final", "revision": "0"}
    assert client.post(url, sent).status_code == 302
    refused = client.post(url, sent | {"name": "Otro nombre"})
    form = refused.context["form"]
    assert form.errors
    again = sent | {"name": form["name"].value(), "revision": form["revision"].value()}
    assert client.post(url, again).status_code == 302
    assert ActionPlan.objects.get(pk=drafts.plan.pk).name == "Otro nombre"
