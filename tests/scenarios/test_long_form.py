"""A form of 200 questions on an old telephone: it saves as it goes, follows its conditions, and outlives its line."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs

import pytest
from django.conf import settings
from playwright.sync_api import Page, expect

from tequio.people.tests import worlds as people
from tequio.questionnaires import queries
from tequio.questionnaires.models import Response
from tequio.questionnaires.tests import worlds_answering as surveys
from tests.browser import NARROW, Look, Visit, axe, overflow
from tests.waiting import HANG

pytestmark = pytest.mark.slow

AT = datetime(2023, 8, 14, 15, 0, tzinfo=UTC)
_TWO = [{"code": "a", "label": "Agua"}, {"code": "b", "label": "Luz"}]
# A question of each kind that a condition can look at: what it takes besides, what is typed, and conditions on it.
JUDGED: dict[str, tuple[dict[str, Any], str, list[tuple[str, str]]]] = {
    "number": ({}, "1,250", [("gt", "999"), ("le", "999"), ("is", "1250.0")]),
    "date": ({}, "5/2/2024", [("lt", "2024-10-01"), ("ge", "2024-10-01")]),
    "month": ({}, "02/2024", [("is", "2024-02"), ("is-not", "2024-02")]),
    "short": ({}, " ÁRBOL ", [("is", "arbol"), ("is-not", "arbol")]),
    "multiple": ({"options": _TWO}, "[name=multiple][value=b]", [("has", "b"), ("has", "a")]),
    "matrix": ({"options": _TWO, "rows": _TWO}, "[name='matrix.a'][value=b]", [("has", "a:b"), ("has", "b:a")]),
    "scale": ({}, "[name=scale][value='4']", [("ge", "4"), ("lt", "4")]),
    "ranking": ({"options": _TWO}, "", [("has", "b"), ("has", "a")]),
}
VISIBLE = "[...document.querySelectorAll('.asked')].filter(one => one.offsetParent).map(one => one.dataset.code)"


def write_sections() -> list[dict[str, Any]]:
    """Return 200 questions; from the third page on, some of every kind with those that depend on them."""
    sections, asked = surveys.write_long(), []
    for kind, (more, _typed, rules) in JUDGED.items():
        asked.append({"code": kind, "kind": kind, "text": f"De tipo {kind}"} | more)
        for n, (op, value) in enumerate(rules):
            tree = {"code": kind, "op": op, "value": value}
            asked.append({"code": f"{kind}{n}", "kind": "short", "text": "¿Por qué?", "shown_if": tree})
    nested = {"all": [{"code": "q1", "op": "is", "value": "no"}, {"not": {"code": "number1", "op": "answered"}}]}
    asked.append({"code": "nested", "kind": "short", "text": "¿Y entonces?", "shown_if": nested})
    asked += (sections[2]["questions"] + sections[3]["questions"])[len(asked) :]
    sections[2]["questions"], sections[3]["questions"] = asked[:20], asked[20:]
    return sections


def wait_for(page: Page, state: str) -> None:
    expect(page.locator("[data-sign]")).to_have_attribute("data-state", state, timeout=HANG * 1000)


def answer_every_kind(page: Page) -> None:
    for kind, (_more, typed, _rules) in JUDGED.items():
        if typed.startswith("["):
            page.check(typed)
        elif typed:
            page.fill(f"[name={kind}]", typed)
    page.select_option("[name='ranking.b']", "1")


def mend_a_mistake(page: Page) -> None:
    """What the site cannot take is marked, and stays in its box."""
    page.fill("[name=date]", "31/02/2024")
    page.focus("[name=q199]")
    wait_for(page, "wrong")
    expect(page.locator("[data-code=date] .not-saved")).to_be_visible()
    page.fill("[name=date]", "28/02/2024")


def test_its_script_is_written_as_old_telephones_read_it() -> None:
    script = (Path(settings.PACKAGE) / "web" / "css" / "answering.js").read_text()
    newer = r"=>|`|\.\.\.|\?\.|\?\?|\b(?:let|const|class|async|await|of|fetch|Promise|Map|Set|dataset)\b"

    assert re.findall(newer, re.sub(r"// .*", "", script)) == []


@pytest.mark.browser
def test_two_hundred_questions_are_saved_as_they_go_and_outlive_the_line(visit: Visit, live_server: Any) -> None:
    version = surveys.open_survey(people.nuevo_leon(AT), AT, write_sections(), asks_profile=True)
    page = visit(surveys.address_of(version, "questionnaire"), look=Look(NARROW))
    page.route("**/tequio.js", lambda route: route.fulfill(body="", content_type="text/javascript"))  # too new for it
    saves: list[str] = []
    page.on("request", lambda asked: saves.append(asked.post_data or "") if asked.resource_type == "xhr" else None)
    page.click("main form button")
    response = Response.objects.get()

    page.fill("[name=q1]", "sí")
    wait_for(page, "saved")
    page.fill("[name=q2]", "Agua & luz = 100 % 🌳")
    wait_for(page, "saved")
    assert set(parse_qs(saves[-1])) == {"csrfmiddlewaretoken", "step.only", "step.quietly", "q2"}
    assert (axe(page), overflow(page)) == ([], 0)

    # The line drops: the next page waits for it, and comes by itself.
    page.context.set_offline(True)
    page.fill("[name=q1]", "no")
    page.click("text=Página siguiente")
    wait_for(page, "going")
    assert surveys.read_kept(response)["q1"] == "sí"
    page.context.set_offline(False)
    page.wait_for_url("**/?pagina=3")
    page.click("text=Ver todo en una página")
    page.wait_for_url("**/?pagina=todo")

    # It drops unnoticed by the browser. Conditions are followed all the same, and the tab is closed.
    page.route("**/enlace/*/", lambda route: route.abort())
    page.fill("[name=number]", "3")
    page.fill("[name=number1]", "Se ocultará")
    answer_every_kind(page)
    page.fill("[name=q200]", "La última")
    page.select_option("[name='about.you-sex']", "women")
    wait_for(page, "waiting")
    followed, address, context = page.evaluate(VISIBLE), page.url, page.context
    assert set(surveys.read_kept(response)) == {"q1", "q2"}
    page.close()

    page = context.new_page()
    page.goto(address)
    wait_for(page, "saved")
    assert page.input_value("[name=q200]") == "La última"
    assert set(followed) == queries.codes_asked(queries.sections_of(version), queries.answers_of(response))
    assert {"nested", "number0", "ranking0"} <= set(followed)
    assert surveys.read_kept(response)["number1"] == "Se ocultará"

    mend_a_mistake(page)
    page.click("text=Guardar y enviar")
    page.wait_for_selector("[data-answered]")

    sent = Response.objects.only_submitted().get()
    assert set(surveys.read_kept(sent)) == {"q1", "q2", "q200", *JUDGED}
    assert (surveys.read_kept(sent)["q2"], sent.sex) == ("Agua & luz = 100 % 🌳", "women")
    assert page.evaluate("Object.keys(localStorage)") == []
