"""What this room says of its things to whoever asks about them: what is public, who answers, how much was asked."""

from __future__ import annotations

from datetime import datetime

import pytest
from django.test import Client

from tequio.contributions import actions, policies
from tequio.contributions.queries import answerable_by
from tequio.plans import actions as plans
from tequio.plans.models import Party, Share
from tequio.record import queries as record
from tequio.tracking import queries, slots
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.django_db


def ask(world, thing, at: datetime, **more: str):
    said = {"kind": "question", "text": "¿Quién lo revisa?"} | more
    place = world.jurisdiction
    made, _token = actions.submit_contribution(
        thing=thing.urn, jurisdiction=place, **said, actor=worlds.STRANGER, at=at
    )
    return made


def test_evidence_takes_questions_once_it_is_accepted_and_its_commitment_tells_them(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    leaf = worlds.milestone(world.lab, "Reglas")
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    assert record.resolve([piece.urn]) == {}

    worlds.accept(piece, world.coordination, at)

    told = record.resolve([piece.urn])[piece.urn]
    assert (told.tenant, told.subject, told.is_open) == (world.jurisdiction.urn, world.lab.urn, True)
    made = ask(world, piece, at, kind="dispute")
    assert made.thread.subject == world.lab.urn

    plans.withdraw_commitment(commitment=world.lab, reason="Se repite.", actor=world.coordination, at=at)
    assert record.resolve([piece.urn, leaf.urn]) == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("role", "may"), [("liaison", True), ("civil_society", False), ("coordination", True), ("other_liaison", False)]
)
def test_whoever_answers_for_a_milestone_answers_for_its_evidence_too(at: datetime, role: str, may: bool) -> None:
    world = worlds.nuevo_leon(at)
    leaf = worlds.milestone(world.lab, "Reglas")
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    worlds.accept(piece, world.coordination, at)

    for thing in (world.lab, leaf, piece):
        assert bool(policies.can_answer(getattr(world, role), ask(world, thing, at))) is may


@pytest.mark.slow
@pytest.mark.parametrize(("role", "may"), [("party", True), ("ally", False)])
def test_a_party_of_a_transversal_commitment_is_asked_about_its_own_steps(at: datetime, role: str, may: bool) -> None:
    world = worlds.nuevo_leon(at)
    leaf, body = worlds.milestone(world.lab, "Reglas"), world.institutions.participation
    piece = worlds.hand_in(leaf, world.liaison, at, kind="agreement")
    worlds.accept(piece, world.coordination, at)
    Share.objects.create(commitment=world.lab, role=role, name=body.name, institution=body).milestones.add(leaf)

    own = {ask(world, thing, at) for thing in (leaf, piece)}
    others = {ask(world, thing, at) for thing in (world.lab, worlds.milestone(world.lab, "Convenios"))}

    assert set(answerable_by(world.other_liaison)) == (own if may else set())
    assert {one for one in own | others if policies.can_answer(world.other_liaison, one)} == (own if may else set())
    assert set(answerable_by(world.liaison)) == own | others


def test_a_party_cannot_turn_down_a_disagreement_with_its_own_step(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    leaf, body = worlds.milestone(world.lab, "Reglas"), world.coordination.office.institution
    dispute = ask(world, leaf, at, kind="dispute")
    assert policies.can_turn_down(world.coordination, dispute)

    Share.objects.create(commitment=world.lab, name=body.name, institution=body).milestones.add(leaf)

    assert not policies.can_turn_down(world.coordination, dispute)


def test_where_nobody_answers_for_the_whole_those_of_its_steps_are_asked_about_it(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    leaf, body = worlds.milestone(world.lab, "Reglas"), world.institutions.participation
    Party.objects.filter(commitment=world.lab).delete()
    Share.objects.create(commitment=world.lab, name=body.name, institution=body).milestones.add(leaf)

    about_all = ask(world, world.lab, at)
    ask(world, worlds.milestone(world.lab, "Convenios"), at)

    assert [one.text for one in queries.verdicts_of([world.lab], at=at)[world.lab.pk].answerers] == [body.name]
    assert list(answerable_by(world.other_liaison)) == [about_all]


@pytest.mark.postgres
def test_who_answers_costs_the_same_for_one_and_for_many(at: datetime, django_assert_num_queries) -> None:
    world = worlds.nuevo_leon(at)
    leaves = [leaf.urn for leaf in world.lab.milestones.all()]
    activities = [leaf.urn for leaf in world.sheet.milestones.all()]

    with django_assert_num_queries(3):
        slots.responsible_institutions(leaves[:1])
    with django_assert_num_queries(3):
        found = slots.responsible_institutions([*leaves, *activities, world.lab.urn, world.sheet.urn])

    assert len(found) == 23
    assert world.institutions.culture.pk in found[leaves[0]]
    assert world.institutions.participation.pk in found[activities[0]]


def test_the_milestones_page_shows_the_newest_question_and_where_to_ask(at: datetime) -> None:
    world = worlds.nuevo_leon(at)
    leaf = worlds.milestone(world.lab, "Reglas")
    ask(world, leaf, at, text="¿Dónde se reúne la mesa?")

    said = Client().get(leaf.get_absolute_url()).content.decode()

    assert "¿Dónde se reúne la mesa?" in said
    assert f"/nl/preguntas/sobre/milestone/{leaf.public_id}/#write" in said
    card = queries.questions_aspect(world.lab, worlds.STRANGER, at)
    assert card is not None
    assert "1" in str(card.sentence)
