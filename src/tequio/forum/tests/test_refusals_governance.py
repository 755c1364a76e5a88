"""What rules, reforms, turns and calls to join refuse."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.tests.people import pdf
from tequio.formalities.tests import worlds_letters
from tequio.forum.actions import WORKFLOW
from tequio.forum.charter import actions as charters
from tequio.forum.charter.vocab import LONGEST_RULES, LONGEST_TOPIC, MOST_TOPICS
from tequio.forum.joining import actions as joining
from tequio.forum.rotation.actions import hand_over
from tequio.forum.tests.worlds_bodies import draft_body, seated
from tequio.forum.tests.worlds_calling import convened
from tequio.forum.tests.worlds_governance import begin_reform, draft_rules, name_contact, propose_rules, rotate
from tequio.people.tests import worlds as people
from tests.refusals import assert_barred, denied, refused

APPEAL = {"title": "Súmate", "text": "Buscamos grupos."}


@pytest.fixture
def world(db, at):
    return seated(at)


def test_a_body_in_draft_publishes_nothing_and_one_without_seats_neither_signs_nor_rotates(world, at):
    world.body = draft_body(world, at, name="Mesa")
    rules, reform = draft_rules(world, at), begin_reform(world, at)
    with refused("Publish the body first"):
        charters.CHARTER_WORKFLOW.publish(item=rules, **world.who)
    with refused("Publish the body first"):
        charters.REFORM_WORKFLOW.publish(item=reform, **world.who)
    with refused("Publish the body first"):
        rotate(world, at)
    with denied("Publish the body first"):
        convened(world, at)
    WORKFLOW.publish(item=world.body, **world.who)
    charters.CHARTER_WORKFLOW.publish(item=rules, **world.who)
    with refused("no seat has a titular"):
        charters.ask_signatures(charter=rules, **world.who)
    assert_barred(world.coordination, rules.address("ask_signatures"), "no seat has a titular")
    with refused("seats that this body has", "seats"):
        rotate(world, at)


def test_rules_need_a_title_and_clauses_and_cite_only_a_public_reform(world, at):
    for field, value, words in (
        ("title", " ", "Write a title"),
        ("clauses", " ", "Write the clauses"),
        ("clauses", "a" * (LONGEST_RULES + 1), "too long"),
        ("reform", begin_reform(world, at), "a public reform"),
    ):
        with refused(words, field):
            draft_rules(world, at, **{field: value})


@pytest.mark.slow
def test_rules_whose_file_holds_personal_data_are_not_proposed(world, at):
    upload = SimpleUploadedFile("reglas.pdf", pdf("Firma quien tiene la CURP XEXX010101HNEXXXA4."))
    with refused("may hold personal data"):
        propose_rules(world, at, upload=upload)


def test_a_reform_needs_a_title_a_known_state_and_topics_that_fit(world, at):
    for field, value, words in (
        ("title", " ", "Write a title"),
        ("state", "unknown", "how it stands"),
        ("topics", "a" * (LONGEST_TOPIC + 1), f"up to {LONGEST_TOPIC} characters"),
        ("topics", "\n".join(f"Tema {n}" for n in range(MOST_TOPICS + 1)), f"At most {MOST_TOPICS} topics"),
    ):
        with refused(words, field):
            begin_reform(world, at, **{field: value})


def test_a_reform_that_was_published_is_neither_overwritten_nor_deleted(world, at):
    reform = begin_reform(world, at)
    topic = {"text": "Crear mesas.", "proposal": "", "state": "open", "revision": reform.revision}
    with refused("how it stands", "state"):
        charters.change_topic(reform=reform, number=1, values=topic | {"state": "unknown"}, **world.who)
    charters.REFORM_WORKFLOW.publish(item=reform, **world.who)
    with refused("Somebody else saved"):
        charters.change_topic(reform=reform, number=1, values=topic, **world.who)
    with denied("it has been public"):
        charters.REFORM_WORKFLOW.delete(item=reform, **world.who)


def test_the_last_turn_is_handed_to_nobody(world, at):
    rotate(world, at, ends_on=date(2023, 6, 30))
    with refused("no turn to hand over"):
        hand_over(body=world.body, on=at.date(), reason="Lo pidió.", **world.who)


def test_a_contact_point_says_who_is_reached_and_how(world):
    for field, words in (("role", "Write something"), ("value", "Write something"), ("channel", "Choose a kind")):
        with refused(words, field):
            name_contact(world.seats[0], **world.who, **{field: " "})


def test_a_call_to_join_is_not_emptied_overwritten_or_deleted_once_public(world):
    appeal = joining.draft_appeal(body=world.body, values=APPEAL, **world.who)
    change = partial(joining.WORKFLOW.change, item=appeal, revision=appeal.revision, **world.who)
    for field in APPEAL:
        with refused("cannot be blank", field):
            change(values={field: " "})
    change(values={"title": "Participa"})
    with refused("Somebody else saved"):
        change(values={"title": "Únete"})
    joining.WORKFLOW.publish(item=appeal, **world.who)
    with denied("cannot be deleted: it has been public"):
        joining.WORKFLOW.delete(item=appeal, **world.who)


def test_a_group_is_listed_by_a_name_without_its_mail_and_answered_once(world, at):
    appeal = joining.draft_appeal(body=world.body, values=APPEAL, **world.who)
    joining.WORKFLOW.publish(item=appeal, **world.who)
    said = {"applicant": "Colectivo del Río", "signatories": 12, "email": "rio@example.org"}
    interest = joining.express_interest(appeal=appeal, values=said, actor=people.STRANGER, at=at)
    for name, words in ((" ", "Write something"), ("Colectivo rio@example.org", "take out the email address")):
        with refused(words, "applicant"):
            joining.list_interest(interest=interest, values=said | {"applicant": name}, **world.who)
    answer = {"interest": interest, "unit": worlds_letters.unit(world, at), "values": worlds_letters.SAID}
    joining.draft_answer(**answer, **world.who)
    with refused("written already"):
        joining.draft_answer(**answer, **world.who)
