"""The minute of a meeting, the rapporteur's report of a dialogue, and a way in for whoever is not in the room."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime
from io import BytesIO
from typing import Any

import pytest
from django.test import Client

from tequio.contributions import actions as contributions
from tequio.contributions.models import Point
from tequio.gatherings import actions, queries
from tequio.gatherings.models import Gathering
from tequio.gatherings.slots import duties
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.kit.text import split_points
from tequio.paper.pdf import read_pages

AT = datetime(2024, 1, 15, 18, 0, tzinfo=UTC)
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> Any:
    return worlds.nuevo_leon(AT)


def send_report(world: Any, met: Gathering, **said: Any) -> Any:
    sent = {"revision": met.revision, "personas-0-sector": "government", "personas-0-women": "6"}
    for table, rows in {"personas": 1, "momentos": 0, "lecciones": 0, "tareas": 2}.items():
        sent |= {f"{table}-TOTAL_FORMS": rows, f"{table}-INITIAL_FORMS": 0}
    with clock.frozen(AT):
        return browser(world.coordination).post(met.address("report"), sent | said)


def read_pdf(met: Gathering) -> str:
    return " ".join(" ".join(read_pages(BytesIO(Client().get(met.address("report_pdf")).content))).split())


@pytest.mark.slow
@pytest.mark.postgres
def test_a_minute_says_who_met_where_what_was_decided_and_who_does_what(world: Any, client: Client) -> None:
    met = worlds.session(world, AT, kind="meeting", region="Noreste")
    culture = world.institutions.culture
    task = {"tareas-0-text": "Enviar el borrador", "tareas-0-owner": culture.pk, "tareas-0-due_on": "2024-02-20"}
    assert client.get(met.address("report_pdf")).status_code == 404

    said = {"parties": "- Comité Coordinador\r\n\r\n- Núcleo", "decisions": "1. Abrir <b>los datos\n2) #Sumar estados"}
    assert send_report(world, met, **said, **task).status_code == 302

    page, paper = client.get(met.get_absolute_url()).content.decode(), read_pdf(met)
    assert "<li>Abrir &lt;b&gt;los datos</li><li>#Sumar estados</li>" in page
    assert "Abrir <b>los datos" in paper
    for words in ("Minuta", "Noreste", "Comité Coordinador", "#Sumar estados", "Enviar el borrador", "20/02/2024"):
        assert (words in page, words in paper) == (True, True), words
    assert culture.name in paper
    assert [(one.kind, one.due) for one in duties(world.liaison, AT)] == [("Tarea", date(2024, 2, 20))]
    assert met.title in client.get("/nl/encuentros/?q=nucleo").content.decode()
    english = Client(headers={"accept-language": "en"}).get(met.address("report_pdf"))
    assert "Minuta" not in " ".join(read_pages(BytesIO(english.content)))


def test_a_task_without_an_owner_saves_nothing_and_keeps_what_was_typed(world: Any) -> None:
    met = worlds.session(world, AT, kind="meeting")

    page = send_report(world, met, decisions="Abrir los datos", **{"tareas-0-text": "Enviar el borrador"})

    assert page.status_code == 422
    assert all(words in page.content.decode() for words in ("Abrir los datos", "Enviar el borrador"))
    met.refresh_from_db()
    assert (met.state, met.decisions, met.lessons.count()) == ("draft", "", 0)


def test_a_dialogue_has_its_rapporteurs_report_and_the_practices_that_were_shared(world: Any, client: Client) -> None:
    met = worlds.session(world, AT, kind="dialogue")

    send_report(world, met, summary="Hablaron doce estados.", practices="Contratos abiertos, de Jalisco")

    for text in (client.get(met.get_absolute_url()).content.decode(), read_pdf(met)):
        assert all(words in text for words in ("Relatoría", "doce estados", "Contratos abiertos, de Jalisco"))
    met.refresh_from_db()
    with pytest.raises(Refused):
        worlds.report(met, world, AT, minute={"practices": "Otra"})
    worlds.report(met, world, AT, reason="Faltaban los momentos.")
    met.refresh_from_db()
    assert json.loads(queries.write_text(met)[0])["practices"] == ["Contratos abiertos, de Jalisco"]


def test_a_text_says_nothing_of_what_its_gathering_does_not_use(world: Any) -> None:
    new = {"presence", "region", "on_implementation", "parties", "decisions", "practices"}
    plain = worlds.report(worlds.session(world, AT), world, AT)
    marked = worlds.session(world, AT, on_implementation=True, presence="remote", region="Sur")

    assert not new & set(queries.gathering_document(plain))
    assert new & set(queries.gathering_document(marked)) == {"presence", "region", "on_implementation"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("said", "words"),
    [
        ({}, "En persona"),
        ({"url": "https://sala.example/1"}, "En persona y a distancia"),
        ({"url": "https://sala.example/1", "venue": ""}, "A distancia"),
        ({"url": "https://sala.example/1", "venue": "Videollamada", "presence": "remote"}, "A distancia"),
    ],
)
def test_the_page_says_how_people_take_part(world: Any, client: Client, said: dict[str, str], words: str) -> None:
    met = actions.WORKFLOW.publish(item=worlds.session(world, AT, **said), actor=world.coordination, at=AT)

    assert f"<dd>{words}</dd>" in client.get(met.get_absolute_url()).content.decode()


def test_nothing_is_announced_as_remote_without_its_address(world: Any) -> None:
    with pytest.raises(Refused) as refusal:
        actions.WORKFLOW.publish(item=worlds.session(world, AT, presence="both"), actor=world.coordination, at=AT)

    assert refusal.value.field == "url"


@pytest.mark.postgres
def test_whoever_cannot_come_comments_before_and_after_and_whoever_calls_answers(world: Any, client: Client) -> None:
    draft = worlds.session(world, AT, convener=world.institutions.culture)
    met = actions.WORKFLOW.publish(item=draft, actor=world.coordination, at=AT)
    thread = f"/nl/preguntas/sobre/gathering/{met.public_id}/"
    assert thread in client.get(met.get_absolute_url()).content.decode()

    client.post(thread, {"kind": "comment", "text": "Hablen del transporte."})
    contributions.answer_point(point=Point.objects.get(), ruling="viable", text="Sí.", actor=world.liaison, at=AT)
    worlds.report(met, world, AT)
    client.post(thread, {"kind": "comment", "text": "Faltó el agua."})

    page = client.get(met.get_absolute_url()).content.decode()
    assert "¿No pudiste asistir?" in page
    assert "Llegaron 2 comentarios; sin respuesta: 1." in page


def test_pasted_points_lose_their_bullets_and_keep_their_numbers() -> None:
    pasted = "• Uno\n\n 2.- Dos\r\n3.5 millones\n-5 grados\n2024. El año\n-"

    assert split_points(pasted) == ["Uno", "Dos", "3.5 millones", "-5 grados", "2024. El año"]
