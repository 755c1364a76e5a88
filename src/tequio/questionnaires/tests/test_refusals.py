"""Whoever writes, brings or takes away a questionnaire is told why something is refused."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation

from tequio.people.models import Population
from tequio.questionnaires import actions, queries
from tequio.questionnaires.exchange.exports import write_xlsform
from tequio.questionnaires.exchange.imports import read_xlsform
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_answering import address_of, open_survey
from tequio.questionnaires.tests.worlds_results import NEEDS, crowd, survey
from tequio.questionnaires.tests.worlds_xlsform import workbook
from tests.refusals import refused

QUESTION = {"code": "age", "kind": "number", "text": "¿Qué edad tienes?"}
SHEET = "type|name|label\ntext|wish|¿Qué falta?"


def test_its_settings_are_among_those_offered(world: Any, at: datetime) -> None:
    foreign = Population(jurisdiction_id=world.jurisdiction.pk + 1)
    for field, wrong, words in (
        ("title", " ", "Give it a title"),
        ("audience", "friends", "who can answer it"),
        ("naming", "nickname", "one of the options"),
        ("population", foreign, "one of the options"),
        ("retention_days", 29, "from 30 to 3650 days"),
        ("retention_days", 3651, "from 30 to 3650 days"),
    ):
        with refused(words, field):
            worlds.questionnaire(world, at, **{field: wrong})


def test_a_question_can_be_answered(world: Any, at: datetime) -> None:
    many = [{"code": str(n), "label": str(n)} for n in range(61)]
    wrongs: list[tuple[dict[str, Any], str, str]] = [
        ({"text": " "}, "text", "Write the question"),
        ({"kind": "drawing"}, "kind", "Choose the type of answer"),
        ({"minimum": 2, "maximum": 1}, "maximum", "less than the minimum"),
        ({"decimals": 5}, "decimals", "At most 4 decimals"),
        ({"kind": "short", "max_length": 0}, "max_length", "At least one character"),
        ({"kind": "single", "options": many}, "options", "At most 60 options"),
        ({"kind": "matrix", "options": NEEDS, "rows": [{"code": "a:b", "label": "A"}]}, "rows", "“a:b” cannot be"),
        ({"shown_if": {"code": "age", "op": "is", "value": [1]}}, "shown_if", "cannot be read"),
    ]
    for wrong, field, words in wrongs:
        with refused(words, field):
            survey(world, at, [QUESTION | wrong])
    with refused("“age” is used twice"):
        survey(world, at, [QUESTION, QUESTION])
    survey(world, at, [QUESTION | {"minimum": 1, "maximum": 1, "decimals": 4}])


def test_a_section_has_a_title_and_a_place_among_the_others(world: Any, at: datetime) -> None:
    version, by = worlds.questionnaire(world, at).versions.get(), {"actor": world.coordination, "at": at}
    with refused("Give the section a title", "title"):
        actions.save_section(version=version, values={"title": " "}, **by)
    for place in (0, 4):
        with refused("between 1 and 3", "place"):
            actions.move_section(section=version.sections.get(order=1), place=place, **by)


def test_its_languages_are_few_and_have_names(world: Any, at: datetime) -> None:
    with refused("At most 12 languages"):
        open_survey(world, at, languages=[{"code": f"qa{one}", "name": one} for one in "abcdefghijklm"])
    for name in (" ", "a" * 61):
        with refused("at most 60 letters", "name"):
            open_survey(world, at, languages=[{"code": "es", "name": name}])


def test_a_draft_is_not_closed_or_reopened_nor_deleted_while_it_is_needed(world: Any, at: datetime) -> None:
    made = worlds.questionnaire(world, at)
    by = {"questionnaire": made, "actor": world.coordination, "at": at}
    with refused("is not open"):
        actions.close_questionnaire(**by)
    with refused("is not closed"):
        actions.reopen_questionnaire(**by)
    crowd(made.versions.get(), at, [{}])  # in place of an indicator format, which is of a higher layer
    with refused("needs these questions"):
        actions.delete_questionnaire(**by)
    address = reverse("questionnaires:delete", args=[world.jurisdiction.slug, made.public_id])
    browser = Client()
    browser.force_login(world.coordination.user)
    editor = browser.get(made.versions.get().get_absolute_url()).text
    assert (address in editor, "necesita estas preguntas" in editor) == (False, True)
    assert "necesita estas preguntas" in browser.post(address, follow=True).text


def test_the_rules_of_a_place_let_people_answer_and_hide_small_groups(world: Any, at: datetime) -> None:
    rule = partial(actions.set_rules, jurisdiction=world.jurisdiction, actor=world.coordination, at=at)
    with refused("1 or more", "most_per_hour"):
        rule(most_per_hour=0)
    with refused("5 or more", "least"):
        rule(most_per_hour=1, least=4)
    rule(most_per_hour=1, least=5)


def test_there_is_no_page_for_a_version_or_a_way_to_answer_that_it_lacks(
    world: Any, at: datetime, client_of: Any
) -> None:
    made, staff = worlds.questionnaire(world, at, audience="asked"), client_of(world.coordination)
    address = partial(address_of, made.versions.get())
    assert staff.post(address("start")).status_code == 404
    assert staff.get(address("blank")).status_code == 404
    worlds.publish(made, world, at)
    assert staff.get(address("paper")).status_code == 404
    assert staff.get(address("xlsform") + "?borrador").status_code == 404


def test_a_text_that_no_cell_holds_is_not_cut_in_silence(world: Any, at: datetime) -> None:
    version = survey(world, at, [QUESTION | {"help": "a" * 32_768}])
    with refused("characters that a cell holds"):
        write_xlsform(version, queries.sections_of(version))


def test_a_workbook_has_few_sheets_and_languages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tequio.questionnaires.exchange.imports.sheets._MOST_SHEETS", 1)
    with refused("more than 1 sheets", "upload"):
        read_xlsform(workbook(one="a", two="b", survey=SHEET), "Encuesta")
    labels = "|".join(f"label::Lengua {n}" for n in range(13))
    with refused("At most 12 languages", "upload"):
        read_xlsform(workbook(survey=SHEET.replace("label", labels)), "Encuesta")


def test_a_condition_on_some_rows_of_a_table_is_listed_as_lost() -> None:
    rows = """
        type|name|label|appearance|relevant
        begin_group|state|¿Cómo están?|table-list
        select_one how|a|Agua
        select_one how|b|Calles
        select_one how|c|Parques
        end_group
        text|all|¿Por qué?||concat(${a}, ${b}, ${c}) != ''
        text|some|¿Desde cuándo?||concat(${a}, ${b}) != ''
    """
    with translation.override("en"):
        brought = read_xlsform(workbook(survey=rows, choices="list_name|name|label\nhow|good|Bien\nhow|bad|Mal"), "Uno")
    assert [one.name for one in brought.losses if "cannot be expressed here" in one.text] == ["some"]
