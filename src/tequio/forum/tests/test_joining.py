"""A call to civil society: from the form or a letter, through a session, to the answer."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest
from django.test import Client

from tequio.formalities.correspondence import actions as letters
from tequio.formalities.tests import worlds_letters
from tequio.forum.joining import actions, queries, slots, tasks
from tequio.forum.joining.models import Interest
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests import worlds, worlds_floor
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.record import queries as record

SENT = {"applicant": "Colectivo del Río", "signatories": 12, "email": "rio@grupo.example", "message": "Queremos ir"}


@kept
def _build(at: datetime) -> SimpleNamespace:
    world = people.nuevo_leon(at)
    world.board, world.who = worlds.secretariat(world, at, seats=3), {"actor": world.coordination, "at": at}
    said = {"title": "Súmate", "text": "Buscamos grupos.", "closes_on": at.date()}
    draft = actions.draft_appeal(body=world.board.body, values=said, **world.who)
    world.appeal = actions.WORKFLOW.publish(item=draft, **world.who)
    world.form = f"{world.appeal.get_absolute_url()}participar/"
    return world


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[SimpleNamespace]:
    world = _build(at)
    with clock.frozen(at):
        yield world


@pytest.mark.slow
@pytest.mark.postgres
def test_a_group_asks_the_body_takes_notice_and_a_letter_answers(world, at, mailoutbox) -> None:
    street, body = Client(), world.board.body
    assert [street.post(world.form, SENT).status_code for _ in range(2)] == [302, 302]
    interest = Interest.objects.get()
    assert SENT["applicant"] not in street.get(world.appeal.get_absolute_url()).text
    assert (slots.list_waiting_interests(body, at), len(slots.list_owed_interests(world.coordination, at))) == ([], 1)

    actions.list_interest(interest=interest, values=SENT, **world.who)
    draft = sessions.draft_session(body=body, values={"starts_at": at + timedelta(days=20)}, **world.who)
    assert draft.items.get(matter=interest.urn).parent.kind == "general"
    session = worlds_floor.opened(world.board, at, number=7)
    said = {"text": "Solicitud", "matter": interest.urn}
    item = sessions.save_item(session=session, values=said, parent=session.items.get(kind="general"), **world.who)
    agreement = worlds_floor.agreed(world.board, session, at, item=item)
    assert (slots.list_waiting_interests(body, at), len(slots.list_owed_interests(world.coordination, at))) == ([], 1)

    answer = actions.draft_answer(
        interest=interest, unit=worlds_letters.unit(world, at), values=worlds_letters.SAID, **world.who
    )
    assert queries.interests().get().answered is None
    letters.issue_letter(letter=answer, **world.who)
    drain()
    actions.mail_answer(interest=interest, **world.who)
    drain()

    (mail,) = [one for one in mailoutbox if one.to == [SENT["email"]]]
    assert "SGA/P/001/2023" in mail.body
    assert slots.list_owed_interests(world.coordination, at) == []
    page = street.get(interest.get_absolute_url()).text
    assert str(agreement) in page
    public = page + street.get("/nl/manifestaciones.csv").text + street.get("/api/v1/interests").text
    kept = "".join(bytes(one.entry).decode() for one in record.feed())
    assert [one for one in (SENT["email"], SENT["message"]) if one in public + kept] == []


def test_one_that_came_by_a_letter_keeps_its_basis_and_is_answered_by_its_reply(world, at) -> None:
    letter, line = worlds_letters.registered(world, at), {"applicant": "Comité Ciudadano", "signatories": 5}
    interest = actions.register_interest(appeal=world.appeal, letter=letter, values=line, **world.who)
    with pytest.raises(Refused):
        actions.register_interest(appeal=world.appeal, letter=letter, values=line, **world.who)
    reply = worlds_letters.registered(world, at, direction="out", answers=letter)

    assert (interest.legal_basis, queries.interests().get().answered) == (letter.legal_basis, reply.pk)
    assert letter.number not in Client().get(interest.get_absolute_url()).text


@pytest.mark.postgres
def test_the_form_takes_nothing_from_a_program_or_after_its_last_day(world, at) -> None:
    assert Client().post(world.form, SENT | {"website": "x"}).status_code == 422
    with clock.frozen(at + timedelta(days=1)):
        late = Client().post(world.form, SENT)

    assert late.status_code == 422
    assert SENT["message"] in late.text
    assert not Interest.objects.exists()


@pytest.mark.postgres
def test_what_is_private_is_erased_in_time(world, at) -> None:
    sent = {"appeal": world.appeal, "actor": people.STRANGER, "at": at}
    actions.list_interest(interest=actions.express_interest(values=SENT, **sent), values=SENT, **world.who)
    actions.express_interest(values=SENT | {"applicant": "Otro"}, **sent)

    for days, left in ((180, [SENT["email"]] * 2), (181, [""])):
        with clock.frozen(at + timedelta(days=days)):
            tasks.erase_expired_contacts.call()
        assert [one.email for one in Interest.objects.all()] == left
    assert Interest.objects.get().message == ""


@pytest.mark.slow
def test_the_front_page_invites_to_the_calls_that_are_open_and_leads_to_the_bodies(world, at) -> None:
    said = {"title": "Siempre abierta", "text": "Sin fecha."}
    lasting = actions.draft_appeal(body=world.board.body, values=said, **world.who)

    def invited() -> list[bool]:
        return [one.get_absolute_url() in Client().get("/nl/").text for one in (world.appeal, lasting)]

    assert invited() == [True, False]
    actions.WORKFLOW.publish(item=lasting, **world.who)
    assert invited() == [True, True]
    with clock.frozen(at + timedelta(days=2)):
        assert invited() == [False, True]
    assert 'href="/nl/organos/"' in Client().get("/nl/quien-decide/").text


def test_a_call_says_who_calls_also_on_paper(world) -> None:
    page = Client().get(world.appeal.get_absolute_url()).text

    assert f"{world.board.body.name}\n</p>\n<h1>Súmate" in page
