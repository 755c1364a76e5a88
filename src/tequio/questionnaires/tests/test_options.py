"""An option is the same one in other words if its editor says so, and the results say how it read before."""

from __future__ import annotations

from functools import partial

import pytest
from django.urls import reverse
from lxml import html

from tequio.questionnaires import actions, queries
from tequio.questionnaires.forms import QuestionForm
from tequio.questionnaires.forms.options import NEW
from tequio.questionnaires.models import Question
from tequio.questionnaires.results.exports import list_results
from tequio.questionnaires.results.queries import results_of
from tequio.questionnaires.tests.worlds_results import crowd, list_options, survey
from tests.refusals import denied, refused

pytestmark = pytest.mark.postgres
SLIPPED = list_options(agua="Agua", trasnporte="Trasnporte")
NEED = {"code": "need", "kind": "single", "text": "¿Qué falta?", "options": SLIPPED}


def begin_version(here, version, at):
    made = actions.draft_version(questionnaire=version.questionnaire, actor=here.coordination, at=at)
    return made.questions.get(code="need")


def save(here, question, at, **typed):
    """Send the form as it stands, but for what is typed and for `answer` to all that it asks; then publish."""
    published, answer = queries.list_published(question), typed.pop("answer")
    blank = QuestionForm(question=question, published=published)
    data = {name: said for name, said in blank.initial.items() if said is not None} | typed
    asked = QuestionForm(data, question=question, published=published).fields.keys() - QuestionForm.base_fields
    form = QuestionForm(data | dict.fromkeys(asked, answer), question=question, published=published)
    assert form.is_valid(), form.errors
    by = {"actor": here.coordination, "at": at}
    actions.save_question(section=question.section, question=question, **form.arguments, **by)
    return actions.publish_version(version=question.version, **by)


def read_cells(here, version):
    tables = results_of(version.questionnaire, here.coordination).tables
    return [[(one.label, one.count, *one.former_labels) for one in table.cells] for table in tables]


@pytest.mark.slow
def test_a_mended_word_is_asked_about_and_stays_one_row(here, at, client_of):
    why = {"code": "why", "kind": "short", "text": "¿Cuál?"}
    rule = {"code": "need", "op": "is", "value": "trasnporte"}
    first = survey(here, at, [NEED, why | {"shown_if": rule}])
    crowd(first, at, [{"need": "trasnporte"}] * 10)
    question, client, asked = begin_version(here, first, at), client_of(here.coordination), first.questionnaire
    url = reverse("questionnaires:edit_question", args=[here.jurisdiction.slug, asked.public_id, question.pk])

    def send(page, **typed):
        return client.post(url, dict(html.fromstring(page.text).xpath("//main//form")[0].form_values()) | typed)

    page = send(client.get(url), options="Agua\nTransporte")
    assert ("¿Qué es «Transporte»?" in page.text, Question.objects.get(pk=question.pk).options) == (True, SLIPPED)
    assert send(page).status_code == 302
    second = actions.publish_version(version=question.version, actor=here.coordination, at=at)
    crowd(second, at, [{"need": "trasnporte"}] * 10)

    assert read_cells(here, second)[0] == [("Agua", 0), ("Transporte", 20, "Trasnporte")]
    assert second.questions.get(code="why").shown_if == first.questions.get(code="why").shown_if
    assert "Antes decía: «Trasnporte»" in client_of(None).get(f"{asked.get_absolute_url()}resultados/").text
    assert [row["former_answer"] for row in list_results(results_of(asked, None))] == ["", "Trasnporte", None]
    told = client.get(f"/api/v1/questionnaires/{asked.public_id}/results").json()
    assert told["tables"][0]["cells"][1]["former_labels"] == ["Trasnporte"]


@pytest.mark.slow
def test_a_typo_is_mended_on_the_third_page_and_stays_one_row(here, at, client_of):
    first = survey(here, at, [NEED])
    crowd(first, at, [{"need": "trasnporte"}] * 10)
    client, url = client_of(here.coordination), first.questionnaire.get_absolute_url()
    for link in ("Editar", "¿Qué falta?"):
        [url] = html.fromstring(client.get(url).text).xpath("//main//a[normalize-space()=$said]/@href", said=link)
    typed = dict(html.fromstring(client.get(url).text).xpath("//main//form")[0].form_values())

    for _twice in range(2):
        assert client.post(url, typed | {"options:trasnporte": "Transporte"}).status_code == 302

    second = queries.version_in_force(first.questionnaire)
    crowd(second, at, [{"need": "trasnporte"}] * 10)
    assert (second.number, first.questions.get().options) == (2, SLIPPED)
    assert read_cells(here, second)[0] == [("Agua", 0), ("Transporte", 20, "Trasnporte")]
    late = client.post(url, typed | {"options:agua": "Agua potable"}).text
    assert ("Alguien más guardó" in late, 'value="Agua potable"' in late) == (True, True)


def test_a_version_in_the_writing_stays_private_and_loses_the_typo_too(here, at):
    first, by = survey(here, at, [NEED]), {"actor": here.coordination, "at": at}
    begun = begin_version(here, first, at)
    actions.save_question(section=begun.section, question=begun, values={"text": "¿Qué urge?"}, **by)

    values = {"text": "¿Qué hace falta?", "options:trasnporte": "Transporte"}
    actions.reword_question(question=first.questions.get(), values=values, **by)

    later = queries.versions_of(first.questionnaire)[:2]
    assert [(one.number, one.is_published, *queries.list_words(one.questions.get()).values()) for one in later] == [
        (3, False, "¿Qué urge?", "", "Agua", "Transporte"),
        (2, True, "¿Qué hace falta?", "", "Agua", "Transporte"),
    ]


def test_rewording_swaps_no_options_and_reopens_nothing(here, at):
    first, by = survey(here, at, [NEED]), {"actor": here.coordination, "at": at}
    reword = partial(actions.reword_question, question=first.questions.get(), **by)
    with refused("already has these words", "options:agua"):
        reword(values={"options:agua": "Trasnporte", "options:trasnporte": "Agua"})
    with refused("left empty", "options:agua"):
        reword(values={"options:agua": " "})
    with refused("No word changed"):
        reword(values={"options:agua": "Agua"})
    with denied("Only the coordination"):
        reword(values={"text": "¿Qué?"}, actor=here.liaison)
    actions.close_questionnaire(questionnaire=first.questionnaire, **by)
    with denied("is not open"):
        reword(values={"text": "¿Qué?"})


@pytest.mark.parametrize("kind", ["single", "multiple", "ranking"])
def test_two_rows_that_were_published_apart_are_joined_and_parted_by_later_versions(here, at, kind):
    def answer(version, code, people):
        crowd(version, at, [{"need": {"single": code, "multiple": [code], "ranking": [code, "agua"]}[kind]}] * people)

    first = survey(here, at, [NEED | {"kind": kind}])
    answer(first, "trasnporte", 2)
    second = save(here, begin_version(here, first, at), at, options="Agua\nTransporte", answer=NEW)
    answer(second, "transporte", 3)
    apart = read_cells(here, second)
    assert {("Transporte", 3), ("Trasnporte", 2)} < {cell for table in apart for cell in table}

    third = save(here, begin_version(here, second, at), at, answer="transporte")

    assert [sorted(table) for table in read_cells(here, third)] == [[("Agua", 0), ("Transporte", 5, "Trasnporte")]]
    cells = results_of(third.questionnaire, here.coordination).tables[0].cells
    assert [(one.code, *one.former_codes) for one in cells if one.count] == [("transporte", "trasnporte")]
    assert read_cells(here, save(here, begin_version(here, third, at), at, answer="")) == apart


def test_a_row_of_a_matrix_is_mended_and_joined_alike(here, at):
    first = survey(here, at, [NEED | {"kind": "matrix", "rows": SLIPPED, "options": list_options(a="Bien", b="Mal")}])
    crowd(first, at, [{"need": ["trasnporte:b"]}] * 2)
    second = save(here, begin_version(here, first, at), at, rows="Agua\nCamiones", answer=NEW)
    crowd(second, at, [{"need": ["camiones:b"]}])
    third = save(here, begin_version(here, second, at), at, answer="camiones")

    _water, bus = results_of(third.questionnaire, here.coordination).tables
    assert (bus.row, bus.former_rows, bus.answered, bus.cells[1].count) == ("Camiones", ("Trasnporte",), 3, 3)


def test_a_draft_guesses_and_no_code_is_given_twice():
    draft = Question(kind="single", options=SLIPPED)
    typed = {"text": "¿?", "kind": "single", "options": "Transporte\nParques"}
    form = QuestionForm(typed, question=draft)
    assert form.is_valid()
    assert [one["code"] for one in form.cleaned_data["options"]] == ["trasnporte", "parques"]

    typed["options"] = "¡Agua!\nParques"
    asked = QuestionForm(typed, question=draft, published=[draft]).fields.keys() - QuestionForm.base_fields
    new, same = (
        QuestionForm(typed | dict.fromkeys(asked, one), question=draft, published=[draft]) for one in (NEW, "agua")
    )
    assert (new.is_valid(), list(same.errors)) == (True, ["options"])
    assert [one["code"] for one in new.cleaned_data["options"]] == ["agua-2", "parques"]
