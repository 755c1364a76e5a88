"""Conditions: what they hide, that they lose no answer, how they are written, and how a pen follows them."""

from __future__ import annotations

import html
import re
from collections.abc import Callable
from copy import deepcopy
from datetime import datetime
from decimal import Decimal
from random import Random
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest
from django.http import QueryDict
from django.test import Client
from django.urls import reverse
from django.utils.html import strip_tags
from django.utils.http import urlencode

from tequio.kit.policy import Refused
from tequio.questionnaires import actions, conditions, queries
from tequio.questionnaires.forms import AnswerForm
from tequio.questionnaires.models import Question, Version
from tequio.questionnaires.tests import worlds, worlds_kinds
from tequio.questionnaires.tests.worlds_kinds import options, rule
from tests.chance import dice

# Of each kind: what a question needs; what a browser may send, after its code, with the value that this is; and rules,
# each with what it means.
_AB = options(a="A", b="B")
KINDS: dict[str, tuple[dict[str, Any], list[Any], list[Any]]] = {
    "yes-no": ({}, [({"": "yes"}, True), ({"": "no"}, False)], [("is", "no", lambda v: v is False)]),
    "single": ({"options": _AB}, [({"": "a"}, "a"), ({"": "b"}, "b")], [("is-not", "a", lambda v: v != "a")]),
    "multiple": (
        {"options": _AB},
        [({"": ["a", "b"]}, ["a", "b"]), ({"": ["b"]}, ["b"])],
        [("has", "a", lambda v: v == ["a", "b"])],
    ),
    "number": ({}, [({"": "0"}, 0), ({"": "10"}, 10)], [("lt", 9, lambda v: v == 0), ("ge", 10, lambda v: v == 10)]),
    "scale": ({}, [({"": "1"}, 1), ({"": "4"}, 4)], [("gt", 1, lambda v: v == 4), ("le", 1, lambda v: v == 1)]),
    "short": ({}, [({"": "León"}, "León"), ({"": "x"}, "x")], [("is", "LEON", lambda v: v == "León")]),
    "date": (
        {},
        [({"": "02/01/2024"}, "2024-01-02"), ({"": "01/02/2024"}, "2024-02-01")],
        [("lt", "2024-01-15", lambda v: v == "2024-01-02")],
    ),
    "ranking": (
        {"options": _AB},
        [({".a": "2", ".b": "1"}, ["b", "a"]), ({".a": "1"}, ["a"])],
        [("has", "b", lambda v: v == ["b", "a"])],
    ),
    "matrix": (
        {"options": _AB, "rows": options(r="R", s="S")},
        [({".r": "a", ".s": "b"}, ["r:a", "s:b"]), ({".s": "a"}, ["s:a"])],
        [("has", "s:a", lambda v: v == ["s:a"])],
    ),
    "location": ({}, [({"": "25.5, -100"}, "25.50000 -100.00000"), ({"": "Aquí"}, "Aquí")], []),
}
Meaning = Callable[[dict[str, Any]], bool]


def draw_condition(chance: Random, earlier: dict[str, str], depth: int = 2) -> tuple[dict[str, Any], Meaning]:
    """Return a condition, and what it means without asking the code under test."""
    shape = chance.choice(["leaf", "leaf", "not", "all", "any"]) if depth else "leaf"
    if shape == "leaf":
        code = chance.choice(list(earlier))
        op, value, means = chance.choice([*KINDS[earlier[code]][2], ("answered", None, lambda v: v is not None)])
        return rule(code, op, value), lambda said: means(said.get(code))
    inner = [draw_condition(chance, earlier, depth - 1) for _one in range(2)]
    if shape == "not":
        return {"not": inner[0][0]}, lambda said: not inner[0][1](said)
    joined = all if shape == "all" else any
    return {shape: [tree for tree, _means in inner]}, lambda said: joined(means(said) for _tree, means in inner)


def draw_form(chance: Random) -> tuple[list[dict[str, Any]], dict[str, str], dict[str, list[Meaning]]]:
    """Return sections, the kind of each question, and all that must hold for each to be asked."""
    sections, kinds, needs = [], dict[str, str](), {}

    def draw_part() -> tuple[dict[str, Any], Meaning]:
        return draw_condition(chance, kinds) if kinds and chance.random() < 0.6 else ({}, lambda _said: True)

    for title in "ABC":
        (tree, around), questions = draw_part(), []
        for _one in range(3):
            (own, means), code = draw_part(), f"q{len(kinds)}"
            kinds[code], needs[code] = chance.choice(list(KINDS)), [around, means]
            questions.append({"code": code, "kind": kinds[code], "text": code, "shown_if": own} | KINDS[kinds[code]][0])
        sections.append({"title": title, "shown_if": tree, "questions": questions})
    return sections, kinds, needs


def keep_what_applies(needs: dict[str, list[Meaning]], values: dict[str, Any]) -> dict[str, Any]:
    said: dict[str, Any] = {}
    for code, meanings in needs.items():
        if all(one(said) for one in meanings):
            said[code] = values.get(code)
    return said


def send_again(form: AnswerForm, but: str) -> dict[str, Any]:
    """Return what a browser sends of a form as it was shown, without one question."""
    sent: dict[str, Any] = {}
    for _section, asked in form.sections_with_fields():
        for one in (one for one in asked if one.question.code != but):
            if one.question.kind in ("ranking", "matrix"):
                sent |= {line.name: [c.value for c in line.choices if c.is_chosen] for line in one.lines}
            else:
                marked = [choice.value for choice in one.choices if choice.is_chosen]
                sent[one.question.code] = marked if one.choices else one.fields[0].value() or ""
    return sent


@pytest.mark.slow
def test_no_order_of_conditions_or_of_changing_ones_mind_loses_an_answer(world: SimpleNamespace, at: datetime) -> None:
    chance, by, came_back = dice(20), {"actor": world.liaison, "at": at}, 0
    for _form in range(16):
        drawn, kinds, needs = draw_form(chance)
        version = worlds.publish(worlds_kinds.draft(world, at, drawn).questionnaire, world, at)
        response, sections = worlds.begin(version, world.liaison, at), queries.sections_of(version)
        meant: dict[str, Any] = {}
        kept, shown = queries.answers_of(response), set(kinds)
        for code in [*chance.choices(list(kinds), k=20), "q0"]:
            typed, value = chance.choice(KINDS[kinds[code]][1] * 2 + ([] if code == "q0" else [({}, None)]))
            meant = {one: said for one, said in (meant | {code: value}).items() if said is not None}
            # A page without a script sends all that it shows; a script, only what changed.
            only = chance.choice([None, [code]])
            sent = {} if only else send_again(AnswerForm(sections=sections, answers=kept), but=code)
            data = QueryDict(urlencode(sent | {code + end: one for end, one in typed.items()}, doseq=True))
            form = AnswerForm(data, sections=sections, answers=kept, only=only)
            actions.save_answers(response=response, given=form.valid_answers(), **by)
            kept = queries.answers_of(response)

            assert {one.question.code: one.answer_value for one in kept} == meant
            assert form.shown == set(keep_what_applies(needs, meant))
            came_back += len((form.shown - shown) & set(meant))
            shown = form.shown
        actions.submit_response(response=response, **by)

        applies = {code: value for code, value in keep_what_applies(needs, meant).items() if value is not None}
        assert {one.question.code: one.answer_value for one in queries.answers_of(response)} == applies
    assert came_back > 10


@pytest.mark.slow
@pytest.mark.postgres
def test_no_move_changes_what_is_asked_and_no_pen_skips_what_applies(world: SimpleNamespace, at: datetime) -> None:
    chance, by, refused, skipped = dice(21), {"actor": world.coordination, "at": at}, 0, 0
    for _form in range(10):
        drawn, kinds, needs = draw_form(chance)
        version = worlds_kinds.draft(world, at, drawn)
        for part in chance.choices(conditions.list_parts(queries.sections_of(version)), k=8):
            try:
                if isinstance(part, Question):
                    actions.move_question(question=part, place=chance.randint(1, 3), **by)
                else:
                    actions.move_section(section=part, place=chance.randint(1, 3), **by)
            except Refused:
                refused += 1
        sections = queries.sections_of(version)
        gates = conditions.list_gates(sections)
        route = conditions.Route(gates)
        for _answers in range(30):
            values = {code: chance.choice([*KINDS[kind][1], ({}, None)])[1] for code, kind in kinds.items()}
            applies = keep_what_applies(needs, values)
            assert conditions.shown_codes(sections, values) == set(applies)
            for place, (code, tree) in enumerate(gates):
                if code not in applies:
                    passed = gates[place : route.find_next(place, {}, tree)]
                elif kinds[code] in ("single", "yes-no"):
                    passed = gates[place + 1 : route.find_next(place + 1, {code: applies[code]})]
                else:
                    continue
                skipped += len(passed)
                assert not set(dict(passed)) & set(applies)
    assert refused > 5
    assert skipped > 100


@pytest.mark.parametrize("looks_at", [lambda number: number - 1, lambda _number: 0], ids=["the last", "the first"])
def test_a_pen_judges_each_gate_of_a_long_chain_a_few_times(
    monkeypatch: pytest.MonkeyPatch, looks_at: Callable[[int], int]
) -> None:
    gates = [(f"q{n}", rule(f"q{looks_at(n)}", "is", "yes") if n else {}) for n in range(500)]
    route, places = conditions.Route([*gates, ("last", {})]), Mock(wraps=conditions._list_needs)
    monkeypatch.setattr(conditions, "_list_needs", places)
    assert {route.find_next(n, {}, gates[n][1]) for n in range(1, 500)} == {500}
    assert [route.find_next(n + 1, {f"q{n}": "yes"}) for n in range(500)] == list(range(1, 501))
    assert route.find_next(1, {"q0": "no"}) == 500
    assert places.call_count < 5 * 500


@pytest.mark.parametrize(
    ("tree", "value", "is_met"),
    [
        (rule("q", "is", "3.50"), Decimal("3.5000"), True),
        (rule("q", "answered"), Decimal(0), True),
        (rule("q", "answered"), False, True),
        (rule("q", "lt", "3"), None, False),
        (rule("q", "is-not", "a"), None, True),
        (rule("q", "is", "A"), "a", False),
        ({"code": "q", "is": "a"}, "b", True),
    ],
)
def test_the_edges_of_a_rule(tree: dict[str, Any], value: Any, is_met: bool) -> None:
    assert conditions.holds(tree, {"q": value}) is is_met


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("tree", "cause"),
    [
        (rule("topics", "answered"), "antes"),
        (rule("why", "answered"), "antes"),
        (rule("nothing", "answered"), "no existe"),
        (rule("used", "gt", "1"), "otro tipo"),
        (rule("used", "is", "maybe"), "«maybe»"),
        (rule("ease", "is", "9"), "«9»"),
        (rule("ease", "is", "NaN"), "«NaN»"),
        (rule("ease", "near", "1"), "no se puede leer"),
        ({"all": []}, "no se puede leer"),
        ({"any": [rule("ease", "is", "1")] * 41}, "no se puede leer"),
        ("used", "no se puede leer"),
    ],
)
def test_an_unsound_condition_is_refused_and_nothing_is_kept(
    world: SimpleNamespace, at: datetime, tree: Any, cause: str
) -> None:
    sections = deepcopy(worlds_kinds.SECTIONS)
    sections[0]["questions"][2]["shown_if"] = tree

    with pytest.raises(Refused, match=f"«¿Qué falló\\?».*{cause}"):
        worlds_kinds.draft(world, at, sections)

    assert not Version.objects.exists()


def read_page(page: Any) -> str:
    return " ".join(html.unescape(strip_tags(page.content.decode())).split())


@pytest.mark.slow
def test_what_a_condition_needs_is_not_moved_changed_or_removed(
    world: SimpleNamespace, that_day: datetime, client_of: Callable[[Any], Client]
) -> None:
    version, browser = worlds_kinds.draft(world, that_day), client_of(world.coordination)
    keys = {one.code: one.pk for one in conditions.list_parts(queries.sections_of(version))}
    before = list(Question.objects.values())

    def send(name: str, *more: Any, **typed: str) -> str:
        url = reverse(f"questionnaires:{name}", args=["nl", version.questionnaire.public_id, *more])
        return read_page(browser.post(url, typed, follow=True))

    ranking = {"text": "Ordena los temas", "kind": "ranking"}
    assert "«¿Qué falló?» necesita la pregunta «¿Qué tan fácil fue?»" in send("remove", "pregunta", keys["ease"])
    assert "«El agua» necesita la pregunta «Ordena los temas»" in send("remove", "seccion", keys["use"])
    assert "«¿Qué tan fácil fue?» se pregunte antes" in send("move", "pregunta", keys["why"], place="2")
    assert "«Ordena los temas» se pregunte antes" in send("move", "seccion", keys["water"], place="1")
    assert "«Agua» sea una respuesta posible" in send("edit_question", keys["topics"], **ranking, options="Luz\nSalud")
    assert "otro tipo de respuesta" in send("edit_question", keys["used"], text="¿?", kind="location")
    assert list(Question.objects.values()) == before
    send("edit_question", keys["topics"], **ranking, options="Salud\nAGUA")
    assert Question.objects.get(code="topics").labels == {"health": "Salud", "water": "AGUA"}
    send("remove", "seccion", keys["water"])
    assert version.sections.count() == 1


def test_a_condition_is_written_rule_by_rule_in_plain_words(
    world: SimpleNamespace, that_day: datetime, client_of: Callable[[Any], Client]
) -> None:
    version, browser = worlds_kinds.draft(world, that_day), client_of(world.coordination)
    here, topics = ["nl", version.questionnaire.public_id], Question.objects.get(code="topics")
    url = reverse("questionnaires:condition", args=[*here, "pregunta", topics.pk])

    assert list(browser.get(url).context["earlier"].earlier) == ["used", "ease", "why"]
    assert browser.get(f"{url}?pregunta=where").context["form"] is None
    assert browser.post(f"{url}?pregunta=ease", {"test": "ge"}).status_code == 422
    browser.post(f"{url}?pregunta=ease", {"test": "ge", "value": "4"})
    browser.post(f"{url}?pregunta=why", {"test": "not-answered"})
    browser.post(url, {"join": "any"})

    assert (
        "Solo si la respuesta a «¿Qué tan fácil fue?» es 4 o más, o bien «¿Qué falló?» no tiene respuesta."
        in read_page(browser.get(reverse("questionnaires:edit", args=here)))
    )
    first = browser.get(url).context["rules"][0][0]
    for _twice in range(2):
        browser.post(url, {"remove": first})
    assert Question.objects.get(pk=topics.pk).shown_if == {"not": rule("why", "answered")}


def test_the_printed_form_says_where_to_go(world: SimpleNamespace, that_day: datetime, client: Client) -> None:
    made = worlds.publish(worlds_kinds.draft(world, that_day).questionnaire, world, that_day).questionnaire

    page = read_page(client.get(reverse("questionnaires:blank", args=["nl", made.public_id])))

    assert "Sí No Pasa a la pregunta 4" in page
    assert re.findall(r"Solo si .*?\. Si no, .*?\.", page) == [
        "Solo si la respuesta a la pregunta 1 es «Sí». Si no, pasa a la pregunta 4.",
        "Solo si la respuesta a la pregunta 2 es 2 o menos. Si no, pasa a la pregunta 4.",
        "Solo si la respuesta a la pregunta 4 incluye «Agua». Si no, pasa al final.",
        "Solo si en la pregunta 5, la respuesta para «La presión» es «Mal». Si no, pasa al final.",
    ]


def test_a_hidden_question_is_neither_needed_nor_wrong(world: SimpleNamespace, at: datetime) -> None:
    sections = queries.sections_of(worlds_kinds.draft(world, at))

    def find_errors(typed: str) -> set[str]:
        return set(AnswerForm(QueryDict(f"send=1&where=95,0&{typed}"), sections=sections).errors)

    assert find_errors("used=no") == set()
    assert find_errors("used=yes&topics.water=1&service.pressure=bad") == {"ease", "service", "where"}
