"""Several languages: translated side by side; what lacks falls back, says so, and is marked with its own language."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.kit.policy import Denied, Refused
from tequio.questionnaires import actions, languages, queries
from tequio.questionnaires.models import Question, Version
from tequio.questionnaires.tests import worlds, worlds_kinds


@pytest.fixture
def version(world: SimpleNamespace, that_day: datetime) -> Version:
    return worlds_kinds.draft(world, that_day)


@pytest.fixture
def browser(world: SimpleNamespace, client_of: Callable[[Any], Client]) -> Client:
    return client_of(world.coordination)


def address(version: Version, name: str, *more: str) -> str:
    return reverse(f"questionnaires:{name}", args=["nl", version.questionnaire.public_id, *more])


def find_languages(page: Any) -> dict[str, str]:
    return {text: lang for lang, text in re.findall(r'<span lang="([-\w]+)">([^<]+)', page.content.decode())}


def test_what_lacks_falls_back_is_shown_as_lacking_and_keeps_its_own_lang(version: Version, browser: Client) -> None:
    page = browser.get(address(version, "preview"), {"idioma": "en-US"})

    said = find_languages(page)
    assert [said[one] for one in ("Have you used open data?", "Yes", "Water", "Salud", "El agua")] == [
        *["en"] * 3,
        *["es"] * 2,
    ]
    # Both sections, and every question but the first.
    assert page.content.decode().count("Sin traducir") == 7
    first = browser.get(address(version, "preview"), {"idioma": "xx"})
    assert set(find_languages(first).values()) == {"es"}
    assert "Sin traducir" not in first.content.decode()


@pytest.mark.postgres
def test_a_language_is_added_translated_and_removed_without_javascript(version: Version, browser: Client) -> None:
    url = browser.post(address(version, "add_language"), {"known": "nah"})["Location"]
    every = browser.get(url).context["lacking"]

    browser.post(url, {"question.used.options.yes": "Quema", "question.service.rows.bills": "=A1", "title": "Tlatolli"})

    assert len(browser.get(f"{url}?faltan").context["form"].fields) == every - 3
    assert browser.get(address(version, "edit")).context["later_languages"][1][1] == every - 3
    said = find_languages(browser.get(address(version, "preview"), {"idioma": "nah"}))
    assert [said[one] for one in ("Quema", "=A1", "Tlatolli", "No")] == ["nah", "nah", "nah", "es"]
    browser.post(address(version, "remove_language", "nah"))
    assert {code for one in Question.objects.all() for code in one.translations} == {"en"}
    assert (Version.objects.get().languages, browser.get(url).status_code) == (worlds_kinds.LANGUAGES, 404)


def test_two_translate_at_once_and_neither_undoes_the_other(version: Version, browser: Client) -> None:
    url, why, ease = address(version, "translate", "en"), "question.why.text", "question.ease.text"
    opened = {why: "", f"was.{why}": "", ease: "", f"was.{ease}": ""}

    browser.post(url, opened | {why: "What failed?"})
    browser.post(url, opened | {ease: "How easy was it?"})

    said = find_languages(browser.get(address(version, "preview"), {"idioma": "en"}))
    assert said["What failed?"] == said["How easy was it?"] == "en"


def test_a_translation_that_is_refused_comes_back_whole(
    world: SimpleNamespace, that_day: datetime, browser: Client
) -> None:
    asked = [{"code": "done", "kind": "short", "text": "¿Qué hizo {institution}?"}]
    url = address(worlds_kinds.draft(world, that_day, [{"title": "Uno", "questions": asked}]), "translate", "en")

    for wrong in ("What did they do?", "{institution}" * 400):
        page = browser.post(url, {"question.done.text": wrong, "section.uno.title": "One"})

        assert (page.status_code, list(page.context["form"].errors)) == (422, ["question.done.text"])
        assert wrong in page.content.decode()
        assert 'value="One"' in page.content.decode()


@pytest.mark.postgres
def test_the_translation_of_an_option_goes_with_it(version: Version, world: SimpleNamespace, at: datetime) -> None:
    by = {"actor": world.coordination, "at": at}
    texts = {"question.topics.options.roads": "Roads"}
    actions.translate_version(version=version, code="en", texts=texts, **by)
    topics, left = Question.objects.get(code="topics"), worlds_kinds.options(water="Agua", light="Luz")

    saved = actions.save_question(section=topics.section, question=topics, values={"options": left}, **by)

    assert saved.translations == {"en": {"text": "Rank the topics", "options": {"water": "Water"}}}


def test_a_language_is_a_real_tag_once_and_only_in_a_draft(
    version: Version, world: SimpleNamespace, at: datetime
) -> None:
    by = {"version": version, "actor": world.coordination, "at": at}
    for code in ("EN", "náhuatl", '"><', ""):
        with pytest.raises(Refused):
            actions.add_language(code=code, name="Otra", **by)
    with pytest.raises(Refused, match="agrega primero"):
        worlds_kinds.draft(world, at, languages=[])
    with pytest.raises(Refused):
        actions.remove_language(code="es", **by)
    more = actions.add_language(code="NHE_mx", name="Náhuatl de la Huasteca", **by)
    assert languages.choose_language(more, "nhe") == "nhe-MX"
    worlds.publish(version.questionnaire, world, at)
    with pytest.raises(Denied):
        actions.translate_version(code="en", texts={"title": "Late"}, **by)


@pytest.mark.slow
@pytest.mark.postgres
def test_pages_and_saving_ask_as_often_however_long_the_form(
    version: Version, world: SimpleNamespace, that_day: datetime, browser: Client
) -> None:
    asked = [{"code": "q0", "kind": "yes-no", "text": "Una"}]
    asked += [asked[0] | {"code": f"q{n + 1}", "shown_if": worlds_kinds.rule(f"q{n}", "is", "yes")} for n in range(120)]
    long = worlds_kinds.draft(world, that_day, [{"title": "Todo", "questions": asked}])

    def count_queries(one: Version) -> int:
        url = address(one, "translate", "en")
        texts = {piece.key: "x" for piece in languages.list_pieces(queries.sections_of(one), "en")[:50]}
        with CaptureQueriesContext(connection) as seen:
            browser.get(address(one, "preview"), {"idioma": "en"})
            browser.get(url)
            browser.post(url, texts, follow=True)
        return len(seen)

    browser.get(address(version, "edit"))
    assert count_queries(long) == count_queries(version)
    onward = browser.post(address(long, "translate", "en"), {"onward": "1"}, follow=True)
    assert len(onward.context["form"].fields) == 23
