"""What people ask for in several places is crossed, and…"""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.catalogue.inventory import actions as inventory
from tequio.contributions.actions import hide_contribution
from tequio.diagnostics.actions import BRIEF_WORKFLOW
from tequio.diagnostics.needs import actions, demo, queries
from tequio.diagnostics.needs.models import Candidate
from tequio.diagnostics.needs.verdict import Signal, cross_signals
from tequio.diagnostics.needs.vocab import DEFAULT_WEIGHTS
from tequio.diagnostics.tests import worlds, worlds_briefs, worlds_requests
from tequio.kit.listening import HeardTopic, heard_topics
from tequio.kit.policy import Refused
from tests.chance import dice

BOARD, JUDGE = "/nl/practicas-candidatas/tablero/", "/nl/practicas-candidatas/decidir/"


@pytest.fixture
def desk(world, client):
    client.force_login(world.coordination.user)
    return client


def diagnose(world, at, *answers):
    area = worlds.asking(world, at)
    for recipient, topics in zip(area.recipients.all(), answers, strict=False):
        worlds.answer(recipient, at, topics)
    return area.diagnosis


def want(world, at, title, supports):
    made, _secret = inventory.want_data(jurisdiction=world.jurisdiction, title=title, actor=world.citizen, at=at)
    for number in range(supports):
        inventory.support_want(want=made, supporter=[str(number)], actor=world.citizen, at=at)
    return made


@pytest.mark.slow
def test_five_kinds_of_sources_make_one_need_with_its_arithmetic(world, at, desk, monkeypatch):
    worlds_requests.published(world, at, {"Sueldos": 30, "Becas": 60})
    worlds.publish(world, diagnose(world, at, "Sueldos; Obras", "Obras", "Obras"), at)
    worlds_briefs.consult(world, at, {"El sueldo de cada cargo": 40, "Agua": 20})
    want(world, at, "Sueldos de policías", 6)
    monkeypatch.setattr(
        heard_topics, "_fillers", [lambda _place: [HeardTopic("SUELDOS", 10, "/nl/"), HeardTopic("Baches", 40, "/nl/")]]
    )

    page = desk.get(BOARD)

    first, *others = page.context["groups"]
    assert (len(first.terms), first.matched) == (5, ["sueldo"])
    assert [one.title for one in others] == ["Becas", "Obras", "Agua", "Baches"]
    for words in (
        "30 × 30 ÷ 60 = 15.0",
        "Conteo real: 26 a 34",
        "20 × 1 ÷ 3 = 6.7",
        "30.0 + 15.0 + 10.0 + 6.7 + 2.5 = <strong>64.2",
    ):
        assert words in " ".join(page.text.split())


@pytest.mark.slow
def test_nothing_private_small_or_erasable_leaves_through_it(world, at, desk):
    diagnose(world, at, "Agua sin publicar")
    worlds_briefs.consult(world, at, {"Agua sin publicar": 50}, is_told=False)
    worlds_briefs.consult(world, at, {"Agua": 3, "Luz": 43})
    asked = [want(world, at, f"Agua de Fulanita {number}", 2) for number in range(2)]

    assert "Agua sin publicar" not in desk.get(BOARD).text
    assert {one.count for one in queries.read_signals(world.jurisdiction).values()} in ({None, 40}, {None, 45})
    need = BRIEF_WORKFLOW.publish(item=worlds_briefs.candidate(world, at, "agua"), **world.by)
    assert (need.weight, need.matched, [one["count"] for one in need.sources]) == (0, ["agua"], [None] * 3)
    assert "fulanita" not in str(list(Candidate.objects.values())).lower()
    for one in asked:
        hide_contribution(contribution=one.contribution, reason="spam", **world.by)
    assert desk.get(BOARD).context["stale"] == [need]
    assert "Fulanita" not in desk.get(need.change_url).text


@pytest.mark.postgres
def test_a_candidate_keeps_its_figures_until_it_is_weighed_anew(world, at):
    want(world, at, "Baches", 5)
    need = BRIEF_WORKFLOW.publish(item=worlds_briefs.candidate(world, at, "baches"), **world.by)
    want(world, at, "Museos", 10)
    actions.choose_weights(jurisdiction=world.jurisdiction, values={"data": 50}, **world.by)

    actions.judge_need(brief=need, values={"title": "Mapa de baches"}, reason="Más claro", **world.by)
    assert "Apoyos a datos que faltan: 10 × 5 ÷ 5 = 10.0" in Client().get("/nl/practicas-candidatas.csv").text
    actions.judge_need(brief=need, values={"is_weighed_anew": True}, reason="Otro año", **world.by)
    assert "50 × 5 ÷ 10 = 25.0" in Client().get("/nl/practicas-candidatas.csv").text


@pytest.mark.postgres
def test_people_join_part_dismiss_and_undo(world, at, desk):
    worlds_briefs.consult(world, at, {"Camiones": 40, "Metro": 20})
    bus, train = (one.keys for one in desk.get(BOARD).context["groups"])
    said = {"title": "Transporte", "verdict": "dismissed", "action": "Ya se publica."}
    assert desk.get(JUDGE)["Location"] == BOARD

    desk.post(f"{JUDGE}?temas={bus}", said | {"topics": [bus]})
    need = Candidate.objects.get()
    desk.post(f"{JUDGE}?temas={train}&con={need.public_id}", said | {"topics": [bus, train], "revision": 1})
    assert (len(desk.get(BOARD).context["groups"]), Candidate.objects.get().weight) == (0, 30)
    with pytest.raises(Refused, match="Transporte"):
        worlds_briefs.candidate(world, at, "metro")
    desk.post(need.change_url, said | {"topics": [train], "revision": 2})
    assert ([one.title for one in desk.get(BOARD).context["groups"]], Candidate.objects.get().weight) == (
        ["Camiones"],
        15,
    )
    BRIEF_WORKFLOW.delete(item=need, **world.by)
    assert len(desk.get(BOARD).context["groups"]) == 2
    assert len(desk.get(BOARD, {"text": "METRO"}).context["groups"]) == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_a_diagnosis_shows_only_what_is_confirmed_and_public(world, at):
    study = worlds.publish(world, diagnose(world, at, "Contratos; Obra pública; Permisos; Presupuesto; Sueldos"), at)
    worlds_briefs.consult(world, at, {"Agua": 40})
    for *_line, told in json.loads((Path(__file__).parents[4] / "demo/needs/nuevo-leon.json").read_bytes()):
        demo.tell_candidate(world, told, world.by)
    worlds_briefs.candidate(world, at, "presupuesto", diagnosis=study)

    shown = Client().get(study.get_absolute_url()).context["candidates"]

    assert [one.sources[0]["label"] for one in shown] == ["Agua", "Contratos", "Obra pública", "Permisos"]
    assert len(Client().get("/api/v1/candidates").json()["items"]) == 5


@pytest.mark.postgres
def test_what_cannot_be_is_refused(world, at):
    worlds_briefs.consult(world, at, {"Agua": 40})

    for name, value in {"diagnosis": worlds.draft(world, at), "pledged": "x", "topics": ["x"], "action": " "}.items():
        with pytest.raises(Refused) as refusal:
            worlds_briefs.candidate(world, at, "agua", **{name: value})
        assert refusal.value.field == name
    with pytest.raises(Refused):
        actions.choose_weights(jurisdiction=world.jurisdiction, values=dict.fromkeys(DEFAULT_WEIGHTS, 0), **world.by)


@pytest.mark.slow
def test_the_board_asks_as_often_for_many_as_for_one(world, at, desk):
    counts = []
    for word in ("agua", "luz", "gas"):
        worlds_briefs.consult(world, at, {word: 40, "Metro": 20})
        want(world, at, word, 0)
        worlds_briefs.candidate(world, at, word)
        with CaptureQueriesContext(connection) as asked:
            desk.get(BOARD)
        counts.append(len(asked))

    assert counts[1] == counts[2]


def test_a_common_word_or_a_chain_joins_nothing():
    labels = ("Obra pública", "Seguridad pública", "Obras y contratos", "Contratos")
    signals = [Signal(one, "consultation", one, 9 - n, "", one, 9) for n, one in enumerate(labels)]

    assert [one.keys for one in cross_signals(signals, DEFAULT_WEIGHTS)] == [
        "Obra pública,Obras y contratos",
        "Seguridad pública",
        "Contratos",
    ]


@pytest.mark.slow
def test_each_of_2000_topics_stands_in_one_need_whatever_their_order():
    chance = dice(158)
    words = ["".join(chance.choices("bcdfglmp", k=5)) for _ in range(300)]
    signals = [
        Signal(
            str(n),
            chance.choice([*DEFAULT_WEIGHTS]),
            " ".join(chance.sample(words, 3)),
            chance.choice([None, 5, 35, 90]),
            "",
            str(n % 9),
            90,
        )
        for n in range(2000)
    ]

    groups = cross_signals(signals, DEFAULT_WEIGHTS)

    assert sorted(int(term.signal.key) for one in groups for term in one.terms) == list(range(2000))
    assert all(0 <= one.total <= 100 for one in groups)
    assert cross_signals(reversed(signals), DEFAULT_WEIGHTS) == groups
