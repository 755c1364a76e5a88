"""A response is of whoever gives it, keeps what it was asked with, and resembles only its probable duplicates."""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from typing import Any
from unittest.mock import patch

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.canonical import encode_document
from tequio.kit.policy import Denied
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires import actions, policies, queries
from tequio.questionnaires.actions._likeness import take_fingerprint
from tequio.questionnaires.checks import Given
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.models import Answer, Question, Questionnaire, Response, Version
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_answering import (
    give,
    open_survey,
    type_sheet,
)
from tequio.questionnaires.tests.worlds_kinds import LANGUAGES
from tequio.questionnaires.tests.worlds_results import QUESTIONS, crowd, survey
from tequio.record import queries as record
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)


def test_an_institution_is_asked_in_its_own_words_and_the_record_cites_them(here: Any, at: datetime) -> None:
    version, culture = survey(here, at, QUESTIONS[:3], audience="asked", is_public=True), here.institutions.culture
    words = {"bindings": {"year": "2023"}, "wording": {"need": "{institution}, {year}, {more}"}}
    begun, token = actions.start_response(version=version, institution=culture, **words, **here.by)
    worlds.save(begun, here.liaison, at, need=Given(other="Luz"), asked="no")
    worlds.save(begun, here.liaison, at + DAY, need=Given(other="Gas"), asked="")

    sent = actions.submit_response(response=begun, actor=here.liaison, at=at + 2 * DAY)

    text, question = queries.response_texts([sent.pk])[sent.pk], f"{culture.name}, 2023, {{more}}"
    assert read_columns(sent, "office saved_at submitted_at fingerprint") == (
        here.liaison.office.pk,
        at + DAY,
        at + 2 * DAY,
        "",
    )
    assert text["answers"] == [{"code": "need", "question": question, "value": "other", "other": "Gas"}]
    assert (token, text["text"], text["institution"], text["version"]) == ("", version.sha256, culture.urn, 1)
    said = {
        "response": sent.urn,
        "institution": culture.urn,
        "number": 1,
        "answers": 1,
        "text": encode_document(text)[1],
    }
    assert last_fact(version.questionnaire) == ("response-submitted", said)
    for source in ({"response": sent}, {"wording": sent.wording, "bindings": sent.bindings}):
        assert AnswerForm(sections=version.sections.all(), **source).fields["need"].label == question
    assert type_sheet(version, here, at, name="Cabildo", asked="no").name == "Cabildo"
    with patch.object(queries, "owner_of", return_value=queries.Owner("Diagnóstico", "")):
        assert take_fingerprint(sent, [], "")


def test_an_officer_who_answers_as_a_person_leaves_only_what_is_asked(here: Any, at: datetime) -> None:
    version = open_survey(here, at, languages=LANGUAGES, is_public=True)
    asked, by, about = (
        version.questionnaire,
        {"actor": here.liaison, "at": at},
        {"name": "Ana", "profile": {"sex": "women"}},
    )
    begun, token = actions.start_response(version=version, as_person=True, **by)
    actions.save_answers(response=begun, token=token, given=give(park="no"), **about, **by)
    sent = actions.submit_response(response=begun, token=token, origin="one", **by)

    assert read_columns(sent, "office institution name sex") == (None, None, "", "")
    assert all(":visitor:" in one.actor for one in record.trail_of(asked.urn)[:3])
    assert last_trace(asked) == ("response-received", {"response": sent.urn, "answers": 1})
    assert (sent.kept_until, begun.kept_until, queries.response_by_token("otro")) == (at + 730 * DAY, None, None)
    assert Client().get(reverse("questionnaires:answer_by_link", args=["mexico", token])).status_code == 404
    enter = partial(actions.enter_response, version=version, given=give(park="no"), **about, **by)
    assert enter(origin="one").fingerprint == sent.fingerprint != ""
    put(asked, naming="optional", asks_profile=True)
    assert read_columns(enter(language="en"), "institution name sex language saved_at") == (
        None,
        "Ana",
        "women",
        "en",
        at,
    )
    with denied("Only the coordination"):
        enter(institution=here.institutions.culture)
    put(asked, audience="offices", is_public=False, naming="named")
    assert (read_columns(enter(), "office name sex"), last_fact(asked)[0]) == (
        (here.liaison.office.pk, "", ""),
        "version-published",
    )
    assert actions.start_response(version=version, as_person=True, actor=here.other_liaison, at=at)[1] == ""


def test_paper_is_taken_late_and_as_it_was_filled_in_from_whom_the_owner_names(
    here: Any, at: datetime, monkeypatch: Any
) -> None:
    version = open_survey(here, at, naming="named", is_public=True)
    owner = queries.Owner("Consulta", "", TODAY, TODAY, may_type=lambda actor: actor == here.liaison)
    monkeypatch.setattr(queries.owners, "_fillers", [lambda _asked: owner])
    start, late = partial(actions.start_response, version=version), {"actor": here.liaison, "at": at + DAY}
    begun, token = start(actor=STRANGER, at=at)
    for act in (actions.submit_response, partial(actions.save_answers, given={})):
        with denied("took answers until"):
            act(response=begun, token=token, **late)
        with denied("Only whoever is answering"):
            act(response=begun, token="otro", **here.by)
    with denied("Only the coordination"):
        start(channel="paper", actor=here.other_liaison, at=at)
    assert start(channel="paper", institution=here.institutions.culture, **late)[1]

    sheet, token = start(channel="paper", **late)
    with refused("No question has been answered"):
        actions.submit_response(response=sheet, token=token, **late)
    actions.save_answers(response=sheet, token=token, given=give(years="3"), **late)
    sheet = actions.submit_response(response=sheet, token=token, **late)

    asked = sheet.version.questionnaire
    assert policies.can_take_back_sheet(response=sheet, **late)
    assert record.trail_of(asked.urn)[0].actor == here.liaison.handle
    for change in ((asked, "state", "closed"), (asked, "audience", "asked"), (sheet, "channel", "web")):
        with patch.object(*change):
            assert not policies.can_take_back_sheet(response=sheet, **late)


def test_it_is_begun_by_whom_it_is_meant_for(here: Any) -> None:
    actors = [here.coordination, here.liaison, here.far.coordination, STRANGER]
    for audience, institution, first in (
        ("anybody", None, 4),
        ("offices", None, 2),
        ("asked", None, 1),
        ("anybody", here.institutions.culture, 1),
    ):
        asked = Questionnaire(jurisdiction=here.jurisdiction, state="open", audience=audience)
        assert [one for one in actors if policies.can_start_response(one, asked, institution)] == actors[:first]


def test_a_successor_takes_over_only_what_an_institution_has_not_sent(here: Any, at: datetime) -> None:
    version, old, new = open_survey(here, at), here.institutions.culture, here.institutions.participation
    for state, whose, then in (("draft", old, new.pk), ("submitted", old, old.pk), ("draft", None, None)):
        [one] = crowd(version, at, [{}], state=state, institution=whose)
        actions.pass_on_response(response=one, successor=new, **here.by)
        assert read_columns(one, "institution") == then
    with pytest.raises(Denied):
        actions.pass_on_response(response=one, successor=new, actor=here.liaison, at=at)


def test_equal_answers_are_alike_only_with_a_name_a_sentence_or_one_origin() -> None:
    version, sentence = (
        Version(questionnaire=Questionnaire(audience="anybody")),
        "Falta más luz en la calle del mercado",
    )

    def mark(text: str, origin: str = "", kind: str = "long", **person: str) -> str:
        return take_fingerprint(
            Response(version=version, **person), [Answer(question=Question(kind=kind), text=text)], origin
        )

    assert mark(sentence.partition(" ")[2]) == mark(sentence, kind="location") == ""
    assert mark(sentence, "one") == mark(f" {sentence.upper()}.", "two") == mark(sentence)
    assert mark("Luz", name="Ána") == mark("Luz", name="ana") != mark("Gas", name="ana")
    others = [
        mark("Luz", "one", **{trait: said}) for trait in ("name", "sector", "sex", "municipality") for said in "ab"
    ]
    assert len({mark("Luz", "one"), mark("Luz", "two"), *others}) == 10
    version.questionnaire.audience = "asked"
    assert mark("Luz", name="Cabildo") == mark("Gas", name="cabildo") != mark("Luz", name="Archivo")
