"""Whoever prepares or reports a workshop is told why something is refused."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from functools import partial
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import translation

from tequio.gatherings.tests.worlds_forum import browser, forum
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.actions import create_jurisdiction
from tequio.people.tests import worlds as people
from tequio.tracking.tests import worlds as tracking
from tequio.training import actions
from tequio.training.invitations.actions import set_profiles
from tequio.training.invitations.forms import MappingForm
from tequio.training.library import actions as library
from tequio.training.reporting.forms import ProofForm
from tequio.training.reporting.models import Report
from tequio.training.tests import worlds
from tests.refusals import refused


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = people.nuevo_leon(at)
    world.by = {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


@pytest.fixture
def elsewhere(world: Any, at: datetime) -> SimpleNamespace:
    place = create_jurisdiction(
        name="Otro", slug="otro", level="state", time_zone="America/Merida", actor=SYSTEM, at=at
    )
    return SimpleNamespace(jurisdiction=place, coordination=SYSTEM)


def test_a_cycle_has_a_title_and_different_stages_and_overwrites_nobody(world: Any, at: datetime) -> None:
    with refused("Write a title", "title"):
        worlds.cycle(world, at, title=" ")
    for stages in ("", "Uso\nUSO", "a" * 251, "\n".join(f"Etapa {n}" for n in range(21))):
        with refused("from 1 to 20 different stages", "stages"):
            worlds.cycle(world, at, stages=stages)
    made = worlds.cycle(world, at)
    with refused("Somebody else saved"):
        actions.save_cycle(
            jurisdiction=world.jurisdiction,
            cycle=made,
            values={"title": "Otro", "year": 2025, "stages": "Una", "revision": 7},
            **world.by,
        )


def test_a_workshop_says_what_it_is_for_whom_and_in_which_parts(world: Any, elsewhere: Any, at: datetime) -> None:
    for field, wrong, words in (
        ("activity", "party", "what it is"),
        ("audience", " ", "Write something"),
        ("stage", worlds.cycle(elsewhere, at).stages.first(), "this government's cycles"),
    ):
        with refused(words, field):
            worlds.draft(world, at, **{field: wrong})
    made = worlds.draft(world, at)
    with refused("Write a title"):
        actions.save_programme(workshop=made, rows=[{"minutes": 10}], revision=0, **world.by)


def test_a_material_is_described_is_of_this_place_and_overwrites_nobody(
    world: Any, elsewhere: Any, at: datetime
) -> None:
    for field, words in (("title", "Write a title"), ("kind", "what it is")):
        with refused(words, field):
            worlds.material(world, at, None, **{field: " "})
    ours, theirs = worlds.material(world, at), worlds.material(elsewhere, at)
    with refused("Somebody else saved"):
        library.save_material(
            jurisdiction=world.jurisdiction, material=ours, values={"title": "Otro", "revision": 7}, **world.by
        )
    with refused("of this government", "materials"):
        library.choose_materials(workshop=worlds.draft(world, at), materials=[ours, theirs], **world.by)


def test_the_text_of_a_withdrawn_material_is_gone(world: Any, at: datetime, client: Client) -> None:
    made = worlds.material(world, at)
    address = reverse("training:text_of_material", args=["nl", made.public_id])
    assert client.get(address).status_code == 200
    library.WORKFLOW.withdraw(item=made, reason="No era nuestro.", **world.by)
    assert client.get(address).status_code == 404


def test_there_is_no_page_for_a_workshop_a_list_or_a_person_that_is_not_there(world: Any, at: datetime) -> None:
    made, staff = worlds.announced(world, at), browser(world.coordination)
    nobody = reverse("training:move_person", args=["nl", made.public_id, made.public_id])
    for address in (forum(world, at).address("training:edit"), made.address("invitees_csv"), nobody):
        assert staff.get(address).status_code == 404, address


def test_the_profiles_to_invite_are_few_and_have_short_names(world: Any) -> None:
    keep = partial(set_profiles, jurisdiction=world.jurisdiction, **world.by)
    for names in ([""], ["a" * 81], [f"Perfil {n}" for n in range(21)]):
        with refused("up to 20 profiles", "profiles"):
            keep(profiles={name: ["datos"] for name in names})
    keep(profiles={"a" * 80: ["datos"]})


def test_a_list_to_invite_is_light_and_has_one_person_on_each_line(world: Any, at: datetime) -> None:
    form = partial(MappingForm, place=world.jurisdiction, actor=world.coordination, on=at.date())
    heavy = SimpleUploadedFile("lista.csv", b"a" * 2_000_001)
    with translation.override("en"):
        assert "up to 2 MB" in form({}, {"upload": heavy}).errors["upload"][0]
        assert "No email address was found" in form({"pasted": "Fulana"}, None).non_field_errors()[0]
        assert "Line 1: It is too long" in form({"pasted": "a" * 121 + ", a@example.org"}, None).errors["pasted"][0]
    assert form({"pasted": "a" * 120 + ", a@example.org"}, None).is_valid()


def test_a_report_has_its_credit_and_its_licence(world: Any, at: datetime) -> None:
    made = worlds.draft(world, at)
    for field, words in (("credit", "whose work it is"), ("licence", "Choose the licence")):
        with refused(words, field):
            worlds.report(world, made, at, **{field: " "})


def test_only_whoever_reports_on_a_milestone_hands_in_a_report_for_it(db: None, at: datetime) -> None:
    world = tracking.nuevo_leon(at)
    facilitator = people.officer(world.institutions.monitoring, "facilitation", "facilita@example.org", at)
    report = Report(workshop=worlds.draft(world, at, commitment=world.lab))
    form = partial(ProofForm, {"milestone": world.lab.milestones.first().public_id}, report=report)
    with translation.override("en"):
        assert "responsible for this milestone" in form(actor=facilitator).errors["milestone"][0]
    assert form(actor=world.coordination).is_valid()
