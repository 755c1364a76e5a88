"""Coordination writes a questionnaire part by part, within its limits, and each step is stated."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any

import pytest
from django.urls import reverse

from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import read_columns
from tequio.questionnaires import actions, languages, queries
from tequio.questionnaires.actions import _laying, _wording
from tequio.questionnaires.forms.editing import QuestionForm
from tequio.questionnaires.forms.translating import LanguageForm
from tequio.questionnaires.models import Question, Questionnaire, Section, Version
from tequio.questionnaires.tests import worlds, worlds_kinds
from tequio.questionnaires.tests.worlds_answering import (
    open_survey,
)
from tequio.questionnaires.tests.worlds_kinds import LANGUAGES, options, rule
from tequio.questionnaires.tests.worlds_results import NEEDS, QUESTIONS, crowd, survey
from tequio.record import queries as record
from tests.refusals import assert_barred, denied, refused


def fill(**values: Any) -> Question:
    _laying.fill_question(question := Question(version=Version(), code="q", text="¿?"), values)
    return question


def test_a_question_reaches_its_limits_and_keeps_only_what_its_kind_uses() -> None:
    many = [{"code": str(n), "label": str(n)} for n in range(60)]
    assert not fill(kind="matrix", options=many, rows=many[:40], has_other=True).has_other
    assert (
        fill(kind="single", options=many[:1], has_other=True, rows=many).rows
        == fill(kind="short", options=many).options
        == []
    )
    assert (fill(kind="scale", maximum=2).points, fill(kind="ranking", options=NEEDS, maximum=3).places) == (
        range(1, 3),
        3,
    )
    for field, wrong in (
        ("rows", {"kind": "matrix", "options": NEEDS, "rows": many[:41]}),
        ("options", {"kind": "single", "options": options(a="A", other="B")}),
        ("options", {"kind": "ranking", "options": options(**{"a": "A", "b:c": "B"})}),
        ("maximum", {"kind": "ranking", "options": NEEDS, "maximum": 0}),
        *(("maximum", {"kind": "scale", "maximum": most}) for most in (1, 12, "4.5")),
    ):
        with refused("", field):
            fill(**wrong)
    assert len(_wording.tidy_languages([{"code": f"qa{one}", "name": one * 60} for one in "abcdefghijkl"])) == 12
    assert _wording.tidy_words("a" * 4000, None)


def test_an_option_keeps_its_code_when_its_case_is_mended() -> None:
    form = QuestionForm(
        {"text": "¿?", "kind": "single", "options": "Parques\n\nAGUA\nOther", "decimals": "2"},
        question=fill(kind="single", options=NEEDS),
    )
    assert form.is_valid()
    assert ([one["code"] for one in form.cleaned_data["options"]], form.cleaned_data["decimals"]) == (
        ["parks", "water", "other-2"],
        2,
    )


def test_no_step_leaves_a_condition_without_what_it_needs(here: Any, at: datetime) -> None:
    version = worlds_kinds.draft(here, at)
    (use, water), asked = version.sections.all(), {one.code: one for one in version.questions.all()}
    keys = [here.jurisdiction.slug, version.questionnaire.public_id, "pregunta", asked["ease"].pk]
    assert_barred(here.coordination, reverse("questionnaires:remove", args=keys), "needs the question")
    save, ahead = partial(actions.save_question, section=use), {"shown_if": rule("where", "answered")}
    for act, words, field in (
        (partial(actions.remove_question, question=asked["ease"]), "needs the question", None),
        (partial(actions.remove_section, section=use), "needs the question", None),
        (partial(actions.move_question, question=asked["why"], place=2), "before it", None),
        (partial(actions.move_section, section=use, place=2), "before it", None),
        (partial(actions.save_section, version=version, section=use, values=ahead), "before it", None),
        (partial(save, values={"text": "¿?", "kind": "short"} | ahead), "before it", None),
        (partial(save, question=asked["used"], values={"kind": "location"}), "another kind", "kind"),
        (partial(save, question=asked["topics"], values={"options": NEEDS[1:]}), "“Agua”", "options"),
    ):
        with denied("Only the coordination"):
            act(actor=here.far.coordination, at=at)
        with refused(words, field):
            act(**here.by)
    with refused("there is none"):
        worlds.questionnaire(here, at, sections=[{"title": "Sola"} | ahead])

    actions.remove_section(section=water, **here.by)
    actions.move_question(question=asked["topics"], place=2, **here.by)
    actions.save_section(version=version, section=use, values={"title": "Uso"}, **here.by)
    assert [one.code for one in queries.questions_of(version)] == ["used", "topics", "ease", "why"]
    assert read_columns(use, "code title") == ("use", "Uso")
    assert save(values={"text": "Why", "kind": "short"}, **here.by).code.startswith("why-")


def test_each_step_is_stated_and_the_newest_published_version_is_in_force(
    here: Any, at: datetime, client_of: Any
) -> None:
    first, staff = open_survey(here, at), client_of(here.coordination)
    asked = first.questionnaire
    assert last_fact(asked) == ("version-published", {"number": 1, "text": first.sha256, "questions": 4})
    crowd(first, at, [{}] * 2, institution=here.institutions.culture)
    crowd(first, at, [{}], state="draft")
    crowd(survey(here, at, QUESTIONS[:1]), at, [{}])

    def step(to: str) -> tuple[str, Any]:
        staff.post(reverse("questionnaires:change_state", args=["nl", asked.public_id, to]))
        return read_columns(asked, "state"), last_fact(asked)[1]

    step("nueva-version")
    assert step("cerrar") == ("closed", {"responses": 2})
    actions.reopen_questionnaire(questionnaire=asked, **here.by)
    assert (read_columns(asked, "state"), last_fact(asked)) == ("open", ("questionnaire-reopened", {"number": 1}))
    step("publicar")
    third = actions.draft_version(questionnaire=asked, **here.by)
    assert (queries.version_in_force(asked).number, queries.version_in_draft(asked)) == (2, third)
    assert [one.number for one in queries.versions_of(asked)] == [3, 2, 1]
    for act in (
        actions.close_questionnaire,
        actions.reopen_questionnaire,
        actions.draft_version,
        partial(actions.change_questionnaire, values={}),
    ):
        with denied("Only the coordination"):
            act(questionnaire=asked, actor=here.liaison, at=at)
    for act in (
        actions.publish_version,
        actions.delete_version,
        partial(actions.remove_language, code="en"),
        partial(actions.add_language, code="en", name="English"),
    ):
        with denied("is published"):
            act(version=first, **here.by)
    with denied("It cannot be deleted: it has been public"):
        actions.delete_questionnaire(questionnaire=asked, **here.by)


def test_a_draft_is_deleted_whole(here: Any, at: datetime) -> None:
    draft = worlds.questionnaire(here, at, sections=[{"title": "Una"}])
    actions.delete_questionnaire(questionnaire=draft, **here.by)
    assert (Questionnaire.objects.count(), Section.objects.count(), last_trace(draft)[0]) == (
        0,
        0,
        "questionnaire-deleted",
    )


def test_only_its_own_people_bind_it_to_what_they_were_promised(here: Any, at: datetime) -> None:
    version = open_survey(here, at)
    change = partial(actions.change_questionnaire, questionnaire=version.questionnaire, **here.by)
    crowd(survey(here, at, QUESTIONS[:1]), at, [{}])
    change(values={"is_public": True})
    crowd(version, at, [{}], institution=here.institutions.culture)
    change(values={"naming": "named", "retention_days": 3650})
    crowd(version, at, [{}])

    asked = change(values={"purpose": " Oír "})

    trace = record.trail_of(asked.urn)[0]
    assert read_columns(asked, "is_public naming retention_days purpose") == (True, "named", 3650, "Oír")
    assert (trace.before["purpose"], trace.after["purpose"]) == ("", "Oír")
    population = here.jurisdiction.populations.create(name="Todos", total=9)
    assert read_columns(change(values={"population": population}), "population") == population.pk


def test_a_language_is_translated_piece_by_piece_and_goes_with_its_words(here: Any, at: datetime) -> None:
    version = worlds.questionnaire(
        here, at, sections=[{"title": "Una", "questions": QUESTIONS[2:3]}], purpose="Oír"
    ).versions.get()
    by = here.by | {"version": version}
    form = LanguageForm({"first": "nah", "known": "yua", "code": "en", "name": "Inglés"}, version=version)
    assert form.is_valid()
    actions.add_language(**form.arguments, **by)
    texts = {"purpose": "Hear", "section.una.title": "One", "question.asked.text": "Did you?"}
    actions.translate_version(code="en", texts=texts, **by)
    version = actions.translate_version(code="en", texts={"question.asked.text": ""}, **by)

    assert read_columns(version, "languages") == [
        {"code": "nah", "name": "Náhuatl"},
        {"code": "en", "name": "Inglés", "purpose": "Hear"},
    ]
    assert (Section.objects.get().translations, Question.objects.get().translations) == ({"en": {"title": "One"}}, {})
    assert languages.count_lacking(version, queries.sections_of(version), "en") == 2
    actions.remove_language(code="en", **by)
    assert (read_columns(version, "languages"), Section.objects.get().translations) == ([], {})
    assert actions.add_language(code="en", name="English", **by).languages == LANGUAGES
    assert languages.choose_language(Version(languages=[{"code": "es"}, {"code": "es-MX"}]), "es-mx") == "es-MX"


@pytest.mark.slow
def test_the_editor_offers_a_step_or_says_why_not(here: Any, at: datetime, client_of: Any) -> None:
    version, browser = worlds_kinds.draft(here, at), client_of(here.coordination)
    editor, keys = browser.get(version.get_absolute_url()).text, [here.jurisdiction.slug, version.public_id]
    barred = []
    for kind, parts in (("seccion", version.sections), ("pregunta", version.questions)):
        for part in parts.all():
            for step, why in (("remove", "Cambia primero"), ("condition", "ninguna pregunta")):
                url = reverse(f"questionnaires:{step}", args=[*keys, kind, part.pk])
                assert (url in editor) != (why in browser.get(url).text), url
                barred += [] if url in editor else [(step, kind)]

    assert len(set(barred)) == 4
    assert "No se puede quitar. La condición de" in editor


def test_a_new_title_does_not_change_who_is_asked(here: Any, at: datetime, client_of: Any) -> None:
    asked = worlds.questionnaire(here, at, audience="asked")

    client_of(here.coordination).post(asked.versions.get().get_absolute_url(), {"title": "Otro"})

    assert read_columns(asked, "title audience") == ("Otro", "asked")
