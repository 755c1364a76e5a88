"""Each reader gets the questionnaires, answers and files that are meant for them, and no others."""

from __future__ import annotations

import json
from datetime import date, datetime
from functools import partial
from io import BytesIO
from typing import Any
from unittest.mock import Mock

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import put
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires import actions, exports, policies, queries, slots
from tequio.questionnaires.checks import Given
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.lists import QUESTIONNAIRES, _tell_received
from tequio.questionnaires.models import Question, Response
from tequio.questionnaires.results.views import taking
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_kinds import options
from tequio.questionnaires.tests.worlds_results import QUESTIONS, crowd, survey
from tests.refusals import denied

PROOF = {"code": "proof", "kind": "evidence", "text": "Prueba", "is_required": True}


def test_an_answer_and_its_file_are_public_only_once_an_institution_sent_them_openly(here: Any, at: datetime) -> None:
    version, culture = survey(here, at, [PROOF]), here.institutions.culture
    own, staff, *_others = actors = [
        here.liaison,
        here.coordination,
        here.other_liaison,
        here.far.coordination,
        STRANGER,
    ]
    one = worlds.save(
        worlds.begin(version, own, at), own, at, proof=Given(upload=SimpleUploadedFile("acta.txt", b"Acta\n"))
    )
    answer, asked = worlds.save(one, own, at, proof="").answers.get(), one.version.questionnaire
    assert AnswerForm({"send": "1"}, sections=version.sections.all(), answers=[answer]).is_valid()
    assert (
        exports.records([one], exports.columns([answer.question]))[0]["proof"]
        == f"sha256:{answer.file.original.sha256}"
    )

    def find(ask: Any) -> list[Any]:
        return [actor for actor in actors if ask([answer.file_id], actor)]

    for state, is_public, whose, readers in (
        ("draft", True, culture, [own]),
        ("submitted", False, culture, [own, staff]),
        ("submitted", True, None, [staff]),
        ("submitted", True, culture, actors),
    ):
        put(asked, is_public=is_public)
        put(one, state=state, institution=whose)
        assert [actor for actor in actors if policies.can_view_response(actor, one)] == readers
        assert [actor for actor in actors if queries.responses_of(asked, actor).exists()] == readers * one.is_submitted
        assert [actor for actor in find(queries.files_visible) if one.is_submitted or actor != staff] == readers
        assert (find(queries.files_judged), Response.objects.open_to_all().count()) == (
            ([staff], 1) if readers == actors else ([], 0)
        )
    assert find(queries.originals_visible) == [own, staff]
    assert not any(ask([0], staff) for ask in (queries.files_visible, queries.originals_visible, queries.files_judged))
    assert Client().get(reverse("questionnaires:answer", args=["mexico", one.public_id])).status_code == 404


def test_an_institution_has_its_newest_response_and_those_of_what_was_merged_into_it(here: Any, at: datetime) -> None:
    version, other = (survey(here, at, QUESTIONS[:1]) for _each in range(2))
    asked, culture = version.questionnaire, here.institutions.culture
    _old, new = crowd(version, at, [{"need": "bus"}] * 2, institution=culture)
    crowd(other, at, [{}], institution=culture)
    assert [queries.response_of(asked, one) for one in (here.liaison, here.other_liaison)] == [new, None]

    put(culture, merged_into=here.institutions.participation)

    assert (
        queries.response_of(asked, here.other_liaison),
        queries.responses_of(asked, here.other_liaison).count(),
    ) == (new, 2)
    assert policies.can_view_response(here.other_liaison, new)
    assert list(queries.answers_by_response([new.pk])) == [(new.pk, "need")]


def test_no_draft_is_listed_named_or_found(here: Any, at: datetime) -> None:
    first, far = survey(here, at, QUESTIONS[:1], purpose="Oír"), survey(here.far, at, QUESTIONS[:1]).questionnaire
    asked, draft = (
        first.questionnaire,
        worlds.questionnaire(here, at, sections=[], audience="anybody", shows_results=True),
    )
    actions.draft_version(questionnaire=asked, **here.by).questions.update(text="Segunda")
    second = worlds.publish(asked, here, at)
    actions.draft_version(questionnaire=asked, **here.by).questions.update(text="Tercera")
    source, both = slots.findable_questionnaires(), [asked.urn, draft.urn]

    assert (
        list(queries.questionnaires_of(here.jurisdiction, here.far.coordination))
        == list(QUESTIONNAIRES.find(here.jurisdiction))
        == [asked]
    )
    assert (list(queries.resolve_urns(both)), list(source.every())) == ([asked.urn], [asked.urn, far.urn])
    assert [one.text for one in source.read(both)] == ["Oír\nTu colonia\nSegunda"]
    assert list(QUESTIONNAIRES.row_of(asked.public_id).versions.all()) == [second, first]
    assert [one.text for one in taking.queries.published_questions(asked)] == ["Segunda", QUESTIONS[0]["text"]]
    assert slots.describe_questionnaire(asked).read() == ["Oír", json.loads(second.document)["sections"]]
    assert (draft.has_public_results, bool(policies.can_view_questionnaire(STRANGER, asked))) == (False, True)
    asked.title = "Otro"
    assert queries.version_text(first) == json.loads(first.document)
    assert list(slots.OUTLET.rows(here.jurisdiction, at.date())) == [asked]
    put(asked, audience="offices")
    assert not slots.OUTLET.rows(here.jurisdiction, at.date())


def test_the_list_counts_what_stands_by_the_rule_of_each_place(here: Any, at: datetime) -> None:
    version, far = (survey(one, at, QUESTIONS[:1]) for one in (here, here.far))
    kept, *_rest = crowd(version, at, [{}] * 6) + crowd(far, at, [{}] * 6)
    crowd(version, at, [{}], state="draft")
    crowd(version, at, [{}] * 2, merged_into=kept)
    decide = partial(actions.set_rules, jurisdiction=here.jurisdiction, most_per_hour=9, **here.by)
    decide(least=7)
    decide(most_per_hour=8)
    with denied("Only the coordination"):
        decide(actor=here.far.coordination)

    rows = list(QUESTIONNAIRES.rows().order_by("pk"))
    assert [(one.received, one.merged, queries.count_merged(one), _tell_received(one)) for one in rows] == [
        (6, 2, 2, None),
        (6, 0, 0, 6),
    ]
    assert [queries.rules_of(one.jurisdiction).most_per_hour for one in rows] == [8, 300]
    assert _tell_received(put(rows[0], audience="offices")) == 6
    actions.close_questionnaire(questionnaire=rows[0], **here.by)
    assert last_fact(rows[0]) == ("survey-closed", {})


def test_the_files_and_the_api_tell_each_answer_and_a_name_only_to_coordination(
    here: Any, at: datetime, monkeypatch: Any
) -> None:
    monkeypatch.setattr(exports, "BATCH", 1)
    version, culture = (
        survey(here, at, [QUESTIONS[n] for n in (0, 5, 6)], is_public=True, naming="optional"),
        here.institutions.culture,
    )
    [sent] = crowd(
        version,
        at,
        [{"need": "other", "state": ["bus:bad"], "age": 0}],
        institution=culture,
        language="es",
        sha256="ab",
    )
    sent.answers.filter(question__code="need").update(text="Luz")
    crowd(version, at, [{"age": 9}], name="Ana", channel="paper")

    def take(actor: Any, may_manage: bool) -> Any:
        request = Mock(jurisdiction=here.jurisdiction, actor=actor)
        taking._read_wish(request, version.questionnaire.public_id, "json", may_manage=may_manage).write(
            file := BytesIO()
        )
        return json.loads(file.getvalue())["records"]

    row = {
        "response": sent.urn,
        "version": 1,
        "institution": culture.name,
        "institution_urn": culture.urn,
        "sha256": "ab",
    }
    row |= {"submitted_at": at.isoformat(), "response.channel": "web", "response.language": "es"}
    assert take(STRANGER, False) == [
        row | {"need": "other", "need.other": "Luz", "state.water": None, "state.bus": "bad", "age": "0"}
    ]
    assert [(one["response.name"], one["response.channel"]) for one in take(here.coordination, True)] == [
        ("Ana", "paper"),
        (None, "web"),
    ]
    told = [(one["code"], one["answer"], one["other"]) for one in exports.read_answers(here.jurisdiction, at)]
    assert told == [("need", "other", "Luz"), ("state", ["bus:bad"], ""), ("age", 0, "")]
    listed = [
        Client().get("/api/v1/responses", {"institution": one.public_id}).text
        for one in (culture, here.institutions.monitoring)
    ]
    assert [sent.urn in one for one in listed] == [True, False]


def test_the_dictionary_says_the_type_and_the_options_of_each_column() -> None:
    asked = [Question(**QUESTIONS[n]) for n in (0, 3, 5, 6, 7)] + [
        Question(code="need", kind="single", options=options(bus="Camión", gas="Gas"))
    ]
    named = exports.columns(asked)
    assert [one.type for one in named[6:-2]] == ["code", "text", "number", "code", "code", "number", "date"]
    assert (named[9].options, named[11].meaning) == ("good: Bien; bad: Mal", "¿Qué edad tienes? (años)")
    codes = {one.name: dict(one.codes) for one in exports.describe_fields(named, asked)}
    assert (codes["need"], codes["trust"], codes["state.bus"]) == (
        asked[0].labels | {"gas": "Gas"},
        {},
        asked[2].labels,
    )
    assert [exports._workbook_value(one, "date") for one in ("2020-01-31", "Ayer", 0)] == [date(2020, 1, 31), "Ayer", 0]
