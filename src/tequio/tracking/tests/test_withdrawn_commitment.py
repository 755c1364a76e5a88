"""The address of a withdrawn commitment says when and why it went, and nothing that it said."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from django.utils.translation import gettext

from tequio.plans import actions
from tequio.plans.models import Milestone
from tequio.plans.tests import worlds
from tequio.record import queries as record
from tequio.tracking.tests import worlds as followed


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    actions.withdraw_commitment(commitment=made.lab, reason="Se capturó dos veces.", **made.by)
    return made


@pytest.mark.postgres
def test_it_is_gone_with_its_day_its_reason_and_its_entry(world: SimpleNamespace, client: Client) -> None:
    entry = record.feed().get(type="plans.commitment-withdrawn")
    entry_url = reverse("record:entry", args=[entry.event_id])

    gone = client.get(world.lab.get_absolute_url())

    assert (gone.status_code, client.get(entry_url).status_code) == (410, 200)
    assert all(one in gone.text for one in ("12 de junio de 2023", "Se capturó dos veces.", entry_url))
    assert [one for one in (world.lab.title, world.lab.problem) if one in gone.text] == []
    client.force_login(world.coordination.user)
    assert client.get(world.lab.get_absolute_url()).status_code == 200


@pytest.mark.postgres
def test_its_inner_pages_give_the_same_notice(world: SimpleNamespace, client: Client) -> None:
    leaf, dropped = worlds.milestone(world.lab, "Convenios"), worlds.milestone(world.lab, "Informe")
    Milestone.objects.filter(pk=dropped.pk).update(is_dropped=True)
    tails = ("evidencia/", "avance/", "hitos.csv", "ficha/", "versiones/", "versiones/1/", "modificaciones/")
    inner = [world.lab.get_absolute_url() + tail for tail in tails]

    for url in (*inner, leaf.get_absolute_url(), f"{leaf.get_absolute_url()}fechas/", dropped.get_absolute_url()):
        gone = client.get(url)
        assert (gone.status_code, "Se capturó dos veces." in gone.text) == (410, True), url
        assert [one for one in (world.lab.title, leaf.title) if one in gone.text] == []


def test_nothing_is_said_of_a_draft_or_while_its_plan_is_not_public(world: SimpleNamespace, client: Client) -> None:
    draft = worlds.lab(world, world.plan, world.by["at"], title="Un borrador")
    for url in (draft.get_absolute_url(), worlds.milestone(draft, "Informe").get_absolute_url()):
        assert client.get(url).status_code == 404

    actions.withdraw_plan(plan=world.plan, reason="Se rehace.", **world.by)

    assert client.get(world.lab.get_absolute_url()).status_code == 404


@pytest.mark.postgres
def test_its_tree_says_why_a_row_cannot_be_removed(db: None, at: datetime, client: Client) -> None:
    world = followed.nuevo_leon(at)
    reported, silent = worlds.milestone(world.lab, "Convenios"), worlds.milestone(world.lab, "Informe")
    followed.report(reported, "in-progress", world.liaison, at)
    actions.withdraw_commitment(commitment=world.lab, reason="Se rehace.", actor=world.coordination, at=at)
    client.force_login(world.coordination.user)

    shown = client.get(reverse("plans:tree", args=["nl", world.lab.public_id])).text

    tails = (f"hito/{silent.pk}", f"hito/{reported.pk}", f"objetivo/{silent.objective_id or silent.group.objective_id}")
    assert [f"{tail}/quitar/" in shown for tail in tails] == [True, False, False]
    assert gettext("Move or remove its milestones first.") in shown
    assert gettext("It cannot be removed because something was reported about it. Correct its text instead.") in shown
