"""From answers to results: needs, quotations, and what is frozen when they are published."""

from __future__ import annotations

import json
import re
from datetime import timedelta

import pytest

from tequio.consultations import actions, checks, queries
from tequio.consultations.tests import worlds
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Refused
from tequio.questionnaires.keeping import actions as keeping
from tequio.questionnaires.models import Answer
from tequio.questionnaires.results.queries import results_of

pytestmark = pytest.mark.postgres


@pytest.fixture
def call(world, at):
    return worlds.asking(world, at)


@pytest.fixture
def by(world, call, at):
    return {"consultation": call, "actor": world.coordination, "at": at}


def count_exactly(world, call):
    return {need.title: count for need, count in queries.count_mentions(call, world.coordination)}


def code_all(by, *titles):
    keys = queries.open_answers(by["consultation"]).values_list("pk", flat=True)
    actions.code_answers(found=dict.fromkeys(keys, titles), **by)


def test_a_mention_is_a_person_and_a_merged_duplicate_is_none(world, call, at, by):
    kept, twice = (worlds.answer(world, call, at, text="Sin agua", also="Nada de agua") for _time in range(2))
    worlds.answer(world, call, at, topic="cultura", text="Pipas")
    code_all(by, "Más agua", " MAS  agua ")
    actions.count_options(question="tema", **by)
    assert actions.count_options(question="tema", **by) == []
    assert count_exactly(world, call) == {"Más agua": 3, "Agua": 2, "Cultura": 1, "Transporte": 0}

    keeping.merge_responses(kept=kept, others=[twice], actor=world.coordination, at=at)

    assert count_exactly(world, call) == {"Más agua": 2, "Agua": 1, "Cultura": 1, "Transporte": 0}


def test_the_thousandth_answer_is_sorted_like_the_first(world, call, at, client_of, that_day):
    worlds.answer(world, call, at, text="Agua")
    Answer.objects.filter(pk=queries.open_answers(call).get().pk).update(id=1_234_567)
    client, url = client_of(world.coordination), call.address("code")

    shown = re.findall(r'name="answer" value="([^"]*)"', client.get(url).text)
    client.post(url, {"answer": shown, "new-1234567": "Agua"})

    assert count_exactly(world, call) == {"Agua": 1}


@pytest.mark.slow
def test_two_who_sort_the_same_page_undo_nothing_of_each_other(world, call, at, by, client_of, that_day):
    worlds.answer(world, call, at, text="Agua y <b>luz</b>")
    key, client, url = queries.open_answers(call).get().pk, client_of(world.coordination), call.address("code")
    assert "Agua y &lt;b&gt;luz" in client.get(url).text

    for title in ("Agua", "Luz"):
        client.post(url, {"answer": [key, "x", 10**9], f"new-{key}": title})
    assert count_exactly(world, call) == {"Agua": 1, "Luz": 1}
    assert "Agua y &lt;b&gt;luz" not in client.get(url).text

    water, light = call.needs.all()
    assert "Agua y &lt;b&gt;luz" in client.get(url, {"show": light.public_id, "text": "LUZ"}).text
    client.post(
        url, {"answer": key, f"was-{key}": f"{water.public_id} {light.public_id}", f"needs-{key}": water.public_id}
    )
    assert count_exactly(world, call) == {"Agua": 1, "Luz": 0}
    actions.remove_need(need=water, into=light, actor=world.coordination, at=at)
    assert count_exactly(world, call) == {"Luz": 1}


@pytest.mark.slow
def test_a_group_of_three_is_in_no_page_file_or_fact(world, call, at, by, client, that_day):
    for number in range(21):
        worlds.answer(world, call, at, *(("cultura", "Un teatro") if number < 3 else ("agua",)))
    code_all(by, "Teatro")
    actions.count_options(question="tema", **by)
    actions.save_need(title="Foro", mechanism="gathering", stated=3, **by)
    with pytest.raises(Denied):
        actions.publish_results(conclusions="Pronto.", decision="Pronto.", **by)
    assert client.get(call.address("report") + "?borrador").status_code == 404

    call = worlds.conclude(world, call, at)

    told = {
        one["title"]: one["mentions"]
        for one in client.get("/api/v1/consultations").json()["items"][0]["results"]["needs"]
    }
    water = results_of(call.questionnaire, None).tables[0].cells[0].count
    assert water in (15, 20)
    assert list(told.items()) == [
        ("Agua", water),
        *((one, None) for one in ("Cultura", "Foro", "Teatro", "Transporte")),
    ]
    assert [line.split(",")[2] for line in client.get(call.address("needs_csv")).text.splitlines()[2:]] == [""] * 4
    assert client.get(call.address("report")).text.count('class="withheld"') == 4
    with pytest.raises(Denied):
        worlds.answer(world, call, at, channel="paper")


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("Soy María López García y no hay agua", "Soy […] y no hay agua"),
        ("Mi vecino Juan Pérez no tiene luz", "Mi vecino […] no tiene luz"),
        ("Llamen al 8112345678 o a nadie@correo.example", "Llamen al […] o a […]"),
        ("Vivo en calle Hidalgo 123 desde 2019", "Vivo en […] desde 2019"),
        ("Aquí xóchitl, sin agua", "Aquí […], sin agua"),
        ("En la colonia Benito Juárez pagamos 1500 pesos", None),
        ("La ruta 220 no llega a San Pedro Garza García ni a Santa Catarina", None),
    ],
)
def test_what_tells_who_somebody_is_is_cut_out(text, left):
    assert checks.cut_personal(text, "Xóchitl de la Prueba") == (left or text)


def test_a_quotation_is_faithful_and_private_until_it_is_published(world, call, at, by, client, that_day):
    worlds.answer(world, call, at, text="Soy Juan Pérez. No hay agua por las tardes, nunca.")
    said = queries.open_answers(call).get()
    for text in (said.text, "Hay mucha agua", "Agua no hay", "[Todo bien]", "[Juan Pérez:] no hay agua"):
        with pytest.raises(Refused):
            actions.quote_answer(answer=said, text=text, **by)
    call = worlds.conclude(world, call, at)

    quotation = actions.quote_answer(answer=said, text="No hay agua [en casa] por las tardes", **by)

    def is_read():
        return ["las tardes" in client.get(call.address(name)).text for name in ("report", "quotations_csv")]

    assert is_read() == [False, False]
    actions.publish_results(reason="Faltaba una cita.", **by)
    assert is_read() == [True, True]
    kept = [worlds.read_facts(), queries.write_text(call)]
    assert "las tardes" not in json.dumps(kept, default=str)
    actions.remove_quotation(quotation=quotation, actor=world.coordination, at=at)
    assert is_read() == [False, False]


def test_results_stay_as_published_until_they_are_corrected_with_a_reason(world, call, at, by, client, that_day):
    call = worlds.conclude(world, call, at)
    facts = worlds.read_facts()
    actions.publish_results(reason="Nada cambia.", **by)
    actions.write_conclusions(conclusions="Falta agua.", decision="Mejor el transporte.", **by)
    assert worlds.read_facts() == facts
    assert "Mejor el transporte." not in client.get(call.get_absolute_url()).text
    for more in ({}, {"decision": " ", "reason": "Sin decisión."}):
        with pytest.raises(Refused):
            actions.publish_results(**more, **by)

    actions.publish_results(reason="Cambió el tema.", **by)

    shown = client.get(call.address("report")).text
    assert "Mejor el transporte." in shown
    assert "Cambió el tema." in shown


@pytest.mark.slow
def test_a_purge_takes_the_quotations_and_leaves_the_mentions(world, call, at, by, client):
    for number in range(10):
        worlds.answer(world, call, at, text=f"Faltan pipas {number}")
    code_all(by, "Reparto")
    actions.quote_answer(answer=queries.open_answers(call).first(), text="Faltan pipas", **by)
    before, late = worlds.conclude(world, call, at).results, at + timedelta(days=800)

    keeping.announce_purge(questionnaire=call.questionnaire, actor=SYSTEM, at=late - timedelta(days=60))
    assert keeping.erase_responses(questionnaire=call.questionnaire, actor=SYSTEM, at=late) == 10
    after = actions.publish_results(decision="Otra.", reason="Errata.", **by | {"at": late}).results

    assert before["needs"][0]["mentions"] == 10
    assert after == before | {"decision": "Otra.", "reason": "Errata."}
    with clock.frozen(late):
        assert "Faltan pipas" not in client.get(call.address("report")).text
    assert not call.quotations.exists()
