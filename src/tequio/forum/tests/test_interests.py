"""What is kept, listed, owed and erased of a call to civil society and of those who answer it."""

from __future__ import annotations

import json
from functools import partial
from types import SimpleNamespace

import pytest

from tequio.formalities.correspondence import actions as letters
from tequio.formalities.tests import worlds_letters
from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    each,
    holds,
    in_silence,
    rows_of,
    saved,
    shown,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.forum.joining import actions, lists, policies, queries, reactions, slots, views
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_bodies import letter
from tequio.kit.policy import Refused
from tequio.people.tests.rows import DAY, HOUR, clone, put, reread
from tequio.record import queries as record
from tests.refusals import denied

hall = halls.ended


@pytest.fixture
def w(hall):
    hall.appeal = clone(hall.far.appeal, body=hall.body, closes_on=TODAY)
    hall.interest = clone(hall.far.interest, appeal=hall.appeal, contact="Persona Uno", message="Hola")
    return hall


def read(w):
    return queries.interests().get(pk=w.interest.pk)


def test_a_call_is_private_until_published_and_then_corrected_with_a_reason(w):
    said = halls.CALL | {"legal_basis": "artículo 3", "closes_on": TODAY}
    appeal = actions.draft_appeal(body=w.body, values=said, **w.who)
    by = w.who | {"item": appeal}
    saved(actions.WORKFLOW.change(values={"text": "Ven."}, reason="Nada.", **by), **said | {"text": "Ven."}, reason="")
    traced(appeal, "appeal-kept", data={"what": "drafted"})
    assert (record.entries_of(appeal.urn).count(), queries.resolve_urns([appeal.urn, w.interest.urn])) == (0, {})
    assert not policies.can_list_interest(w.keeper, appeal)
    unless(partial(policies.can_publish_appeal, w.keeper, appeal), w.body, is_public=False)
    digest = queries.write_appeal(actions.WORKFLOW.publish(**by))[1]
    stated(appeal, "appeal-published", text=digest)
    with in_silence():
        actions.WORKFLOW.publish(**by)
        actions.WORKFLOW.change(values={}, **by)
    with pytest.raises(Refused):
        actions.WORKFLOW.change(values={"closes_on": None}, **by)
    saved(actions.WORKFLOW.change(values={"closes_on": None}, reason="Sigue.", **by), reason="Sigue.", revision=2)
    stated(appeal, "appeal-corrected", text=queries.write_appeal(reread(appeal))[1])
    actions.WORKFLOW.delete(item=put(appeal, is_public=False), **w.who)
    assert list(w.body.appeals.all()) == [w.appeal]


def test_a_call_is_withdrawn_only_while_nobody_has_answered_and_then_takes_nothing(w):
    withdraw = partial(actions.WORKFLOW.withdraw, item=w.appeal, reason="Se repetía.", **w.who)
    with denied("Somebody has answered it"):
        withdraw()
    actions.remove_interest(interest=w.interest, **w.who)
    gone = withdraw()
    assert gone not in queries.public_appeals()
    assert not slots.show_appeals(w.body, w.citizen, AT)
    assert not policies.can_express_interest(gone, AT)
    assert not policies.can_list_interest(w.keeper, gone)
    assert list(queries.resolve_urns([gone.urn])) == [gone.urn]


def test_a_call_is_open_through_its_last_day_while_its_body_lasts(w):
    for ask in (partial(slots.list_open_appeals, w.place, TODAY), partial(policies.can_express_interest, w.appeal, AT)):
        unless(ask, w.appeal, closes_on=TODAY - DAY, is_withdrawn=True)
        unless(ask, w.appeal, is_public=False)
        unless(ask, w.body, dissolved_on=TODAY)
    unless(partial(slots.show_appeals, w.body, w.citizen, AT), w.appeal, is_public=False)
    said = halls.GROUP | {"contact": "Persona Dos", "message": "Vamos", "legal_basis": "artículo 8"}
    send = partial(actions.express_interest, appeal=w.appeal, values=said, language="en", actor=w.citizen)
    saved(first := send(at=AT + 14 * HOUR), **said, language="en", dated_on=TODAY, is_listed=False)
    assert send(at=AT) == first
    with denied("not open"):
        send(at=AT + 15 * HOUR)
    assert [len(shown(views.show_appeal, one, w.place, w.appeal.public_id).lines) for one in (w.citizen, w.keeper)] == [
        0,
        2,
    ]


def test_it_is_listed_waits_for_notice_and_then_for_its_answer(w):
    def desk(who=w.keeper):
        return [one.uid.rpartition(":")[2] for one in slots.list_owed_interests(who, AT)]

    waits = partial(slots.list_waiting_interests, w.body, AT)
    assert (desk(), desk(w.liaison), desk(w.monitoring), waits()) == (["list"], ["list"], [], [])
    assert slots.list_owed_interests(w.keeper, AT)[0].what == "Somebody asks to take part"
    unless(desk, w.body, secretary=w.monitoring.office)
    put(w.far.interest, is_listed=True)
    line = {"applicant": "Río", "signatories": 3, "legal_basis": "artículo 8"}
    text, digest = queries.write_interest(actions.list_interest(interest=w.interest, values=line, **w.who))
    holds(json.loads(text), **line, dated_on="2023-06-12")
    stated(w.interest, "interest-listed", text=digest)
    saved(actions.list_interest(interest=w.interest, values=halls.GROUP, **w.who), **line)
    older = clone(w.interest, dated_on=TODAY - DAY, is_listed=True)
    assert (desk(), each(waits(), "urn"), waits()[0].under) == ([], [older.urn, w.interest.urn], "general")
    put(w.agreement.item, matter=w.interest.urn)
    assert (desk(), each(waits(), "urn")) == (["answer"], [older.urn])
    assert each(rows_of(lists.INTERESTS, w.place), "is_noticed") == [True, False]
    unless(desk, w.agreement, is_struck=True)
    unless(desk, w.session, body=w.far.body)
    unless(desk, w.interest, answer=w.far.nominee.letter)


def test_an_answer_is_mailed_once_it_is_issued_and_only_once(w, monkeypatch):
    sent, asked = halls.catch_mail(monkeypatch, "joining.actions"), letter(w, AT, "1")
    by = w.who | {"interest": put(w.interest, letter=asked)}
    write = partial(actions.draft_answer, unit=worlds_letters.unit(w, AT), values=worlds_letters.SAID, **by)
    put(write(), state="voided")
    answer = write()
    hear = partial(reactions.mail_issued_answer, SimpleNamespace(subject=answer.urn))
    hear()
    assert (answer.answers, read(w).answered) == (asked, None)
    answer = letters.issue_letter(letter=answer, **w.who)
    what_if(hear, answer, state="voided")
    what_if(hear, w.interest, email="")
    assert sent == []
    hear()
    hear()
    assert (each(sent, "to"), read(w).answered) == (["rio@example.org"], answer.pk)


def test_one_that_came_by_letter_has_its_day_its_first_stamp_and_notice_as_an_annex(w):
    asked = worlds_letters.published(w, AT, dated_on=TODAY - 9 * DAY)
    w.interest = actions.register_interest(
        appeal=w.appeal, letter=asked, values=halls.GROUP | {"legal_basis": "8"}, **w.who
    )
    wrong = asked.stamps.create(on=TODAY - 5 * DAY, noted_at=AT)
    clone(wrong, on=TODAY)
    clone(wrong, on=TODAY - DAY, corrects=wrong)
    holds(read(w), dated_on=asked.dated_on, legal_basis="8", stamped_on=TODAY - DAY, noticed=None, is_listed=True)
    unless(lambda: read(w).stamped_on, asked, is_public=False)
    w.agreement.papers.add(w.session.papers.create(title="Oficio", letter=asked))
    assert read(w).noticed == w.agreement.pk


def test_a_contact_is_erased_whole_and_only_a_listed_line_leaves_in_public(w):
    actions.erase_contact(interest=w.interest, **w.who)
    saved(w.interest, contact="", email="", message="")
    unless(lambda: w.interest in queries.find_expired(AT + 181 * DAY), w.interest, is_listed=True)
    listed = clone(w.interest, is_listed=True)
    for one in (w.interest, listed):
        actions.remove_interest(interest=one, **w.who)
    stated(listed, "interest-removed")
    traced(w.interest, "appeal-kept", data={"what": "erased"})
    assert not w.appeal.interests.exists()
