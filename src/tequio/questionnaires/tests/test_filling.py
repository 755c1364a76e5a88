"""A person answers: page by page, in their language, with what applies to them, and under no name unless asked."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.contrib.sessions.models import Session
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.tests.worlds import STRANGER
from tequio.questionnaires import actions, queries
from tequio.questionnaires.models import Questionnaire, Response
from tequio.questionnaires.tests.worlds_answering import (
    SHORT,
    address_of,
    begin,
    give,
    open_survey,
    read_kept,
    type_sheet,
    write_long,
)
from tequio.record import queries as record
from tests.chance import dice

pytestmark = pytest.mark.usefixtures("that_day")
ClientOf = Callable[[Any], Client]


def list_asked(page: Any) -> list[str]:
    return re.findall(r'class="asked" data-code="([^"]+)"', page.content.decode())


def read_hidden(page: Any, name: str) -> str:
    return str(re.findall(rf'name="{name}" value="([^"]*)"', page.content.decode())[0])


@pytest.mark.slow
def test_a_long_form_goes_page_by_page_skips_what_does_not_apply_and_resumes(
    world: SimpleNamespace, at: datetime, client: Client
) -> None:
    link = begin(client, open_survey(world, at, write_long()))
    assert list_asked(client.get(link)) == [f"q{n}" for n in range(1, 21)]

    assert client.post(f"{link}?pagina=1", {"q1": "no", "step.go": "next"})["Location"] == f"{link}?pagina=3"
    assert client.post(f"{link}?pagina=3", {"q41": "Agua", "step.go": "back"})["Location"] == f"{link}?pagina=1"
    assert list_asked(Client().get(link))[0] == "q41"
    assert client.post(f"{link}?pagina=1", {"q1": "Si", "step.go": "next"})["Location"] == f"{link}?pagina=2"

    assert read_kept(Response.objects.get()) == {"q1": "Si", "q41": "Agua"}
    assert len(list_asked(client.get(f"{link}?pagina=todo"))) == 200
    assert [list_asked(client.get(f"{link}?pagina={one}"))[0] for one in ("0", "99", "²")] == ["q1", "q181", "q41"]


@pytest.mark.slow
@pytest.mark.postgres
def test_sending_leads_to_what_lacks_on_another_page(world: SimpleNamespace, at: datetime, client: Client) -> None:
    sections = write_long(80)
    for section in sections[1:3]:
        section["questions"][0]["is_required"] = True
    link = begin(client, open_survey(world, at, sections))

    page = client.post(f"{link}?pagina=4", {"q61": "Luz", "send": "1"}, follow=True)

    assert [one.url for one in page.context["lacking"]] == [f"{link}?pagina=3&faltan=1#id_q41"]
    assert list_asked(page)[0] == "q41"
    client.post(f"{link}?pagina=3", {"q41": "Agua", "send": "1"})
    assert read_kept(Response.objects.only_submitted().get()) == {"q41": "Agua", "q61": "Luz"}


@pytest.mark.slow
@pytest.mark.postgres
def test_no_page_has_more_fields_than_a_request_carries(
    world: SimpleNamespace, at: datetime, client_of: ClientOf
) -> None:
    options = [{"code": f"o{n}", "label": f"Opción {n}"} for n in range(60)]
    asked = [{"code": f"q{n}", "kind": "multiple", "text": "¿Cuáles?", "options": options} for n in range(90)]
    asked[-1]["is_required"] = True
    version, client = open_survey(world, at, [{"title": "Todo", "questions": asked}]), client_of(world.coordination)

    link = client.post(address_of(version, "paper"))["Location"]
    codes = list_asked(client.get(f"{link}?pagina=todo"))
    client.post(f"{link}?pagina=1", {code: [one["code"] for one in options] for code in codes})
    client.post(f"{link}?pagina=15", {"send": "1"})

    sheet = Response.objects.only_submitted().get()
    assert (len(codes), sheet.answers.count(), sheet.is_on_paper) == (6, 6, True)


@pytest.mark.slow
@pytest.mark.postgres
def test_the_script_saves_only_what_it_names_at_one_cost(world: SimpleNamespace, at: datetime, client: Client) -> None:
    link = begin(client, open_survey(world, at, write_long()))
    client.post(link, {"q1": "Uno", "q2": "Dos", "q3": "Tres"})

    typed = {"q1": "Otro", "q3": "dos\nlíneas", "step.only": "q1 q2 q3 nothing", "step.quietly": "1"}
    told = client.post(link, typed).json()

    assert told == {
        "wrong": {"q3": "Escríbelo en un renglón."},
        "read": {"q1": {"kind": "short", "values": ["Otro"]}},
    }
    assert read_kept(Response.objects.get()) == {"q1": "Otro", "q3": "Tres"}
    costs = []
    for codes in (["q4"], [f"q{n}" for n in range(41, 61)]):
        with CaptureQueriesContext(connection) as asked:
            client.post(link, dict.fromkeys(codes, "Algo") | {"step.only": " ".join(codes), "step.quietly": "1"})
        costs.append(len(asked))
    assert costs[0] == costs[1]
    assert Response.objects.get().answers.count() == 23


def test_a_hidden_answer_is_kept_in_the_draft_and_neither_required_nor_sent(
    world: SimpleNamespace, at: datetime, client: Client
) -> None:
    link = begin(client, open_survey(world, at))
    assert client.post(link, {"park": "yes", "send": "1"}).status_code == 422

    client.post(link, {"park": "no", "often": "daily"})
    assert read_kept(Response.objects.get()) == {"park": False, "often": "daily"}
    client.post(link, {"park": "no", "often": "daily", "send": "1"})

    assert read_kept(Response.objects.only_submitted().get()) == {"park": False}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_no_order_of_answering_loses_an_answer(world: SimpleNamespace, at: datetime, seed: int) -> None:
    chance = dice(seed)
    parents = {f"q{n}": f"q{chance.randrange(n)}" for n in range(1, 8)}
    asked: list[dict[str, Any]] = [{"code": "q0", "kind": "yes-no", "text": "¿Sí?"}]
    for code, parent in parents.items():
        asked.append(asked[0] | {"code": code, "shown_if": {"code": parent, "op": "is", "value": "yes"}})
    version = open_survey(world, at, [{"title": "Todo", "questions": asked}])
    response, token = actions.start_response(version=version, actor=STRANGER, at=at)
    by: dict[str, Any] = {"response": response, "token": token, "actor": STRANGER, "at": at}

    last = {}
    for code in [*chance.choices([*parents, "q0"], k=20), "q0"]:
        last[code] = chance.random() < 0.7
        actions.save_answers(given=give(**{code: "yes" if last[code] else "no"}), **by)
    assert read_kept(response) == last
    actions.submit_response(**by)

    def applies(code: str) -> bool:
        return code == "q0" or (applies(parents[code]) and last.get(parents[code], False))

    assert read_kept(response) == {code: said for code, said in last.items() if applies(code)}


def test_changing_the_language_loses_nothing(world: SimpleNamespace, at: datetime, client: Client) -> None:
    asked = {"code": "wish", "kind": "short", "text": "¿Qué falta?", "translations": {"en": {"text": "What lacks?"}}}
    spoken = [{"code": "es", "name": "Español"}, {"code": "en", "name": "English"}]
    link = begin(client, open_survey(world, at, [{"title": "Todo", "questions": [asked]}], spoken), language="en")
    english = client.get(link).text
    assert ("What lacks?" in english, "Save and send" in english, "Guardar y enviar" in english) == (True, True, False)

    text = client.post(link, {"wish": "Árboles", "step.language": "es"}, follow=True).content.decode()

    assert ("¿Qué falta?" in text, 'value="Árboles"' in text, Response.objects.get().language) == (True, True, "es")
    assert "Guardar y enviar" in text
    assert "Se borran 2 años después" in text


@pytest.mark.slow
@pytest.mark.postgres
def test_an_officer_who_answers_as_a_person_is_named_nowhere(
    world: SimpleNamespace, at: datetime, client_of: ClientOf
) -> None:
    version, client = open_survey(world, at, is_public=True), client_of(world.liaison)
    trail = record.trail_of(version.questionnaire.urn)
    before = set(trail.values_list("pk", flat=True))

    def press(address: str, seen_at: str, **typed: str) -> str:
        typed["sent_once"] = read_hidden(client.get(seen_at), "sent_once")
        return client.post(address, typed, headers={"Sec-Fetch-Mode": "navigate"})["Location"]

    link = press(address_of(version, "start"), address_of(version, "questionnaire"))
    remembered = str([one.get_decoded() for one in Session.objects.all()])
    press(link, link, park="no", send="1", **{"about.you-name": "Enlace", "about.you-sex": "women"})

    sent = Response.objects.only_submitted().get()
    assert (sent.office, sent.institution, sent.entered_by, sent.name, sent.sex) == (None, None, None, "", "")
    actors = list(trail.exclude(pk__in=before).values_list("actor", flat=True))
    assert len(set(actors)) == 3
    assert all(":visitor:" in one for one in actors)
    assert "last_form" not in remembered + str([one.get_decoded() for one in Session.objects.all()])
    client.post(address_of(version, "start"), {"whose": "institution"})
    assert Response.objects.filter(institution=world.institutions.culture).count() == 1


def test_a_named_survey_asks_for_the_name_and_what_people_choose_to_say(
    world: SimpleNamespace, at: datetime, client_of: ClientOf, client: Client
) -> None:
    link = begin(client, open_survey(world, at, naming="named", asks_profile=True))
    typed = {"park": "no", "about.you-sex": "women", "send": "1"}

    page = client.post(link, typed, follow=True)
    assert "Escribe tu nombre" in page.content.decode()
    assert '<option value="women" selected>' in page.content.decode()
    assert client.post(link, typed | {"about.you-name": "x" * 121}).status_code == 422
    client.post(link, typed | {"about.you-name": " Vecina  de prueba "})

    sent = Response.objects.only_submitted().get()
    assert (sent.name, sent.sex, sent.sector) == ("Vecina de prueba", "women", "")
    address = f"/nl/cuestionarios/respuestas/{sent.public_id}/"
    assert "Vecina de prueba" in client_of(world.coordination).get(address).content.decode()
    assert client_of(world.liaison).get(address).status_code == 404


@pytest.mark.postgres
def test_what_people_were_promised_stays(world: SimpleNamespace, at: datetime, client_of: ClientOf) -> None:
    version, client = open_survey(world, at), client_of(world.coordination)
    settings = address_of(version, "settings")
    chosen = {"naming": "optional", "shows_results": "on", "retention_days": "90"}
    assert client.post(settings, chosen).status_code == 302
    begin(Client(), version)

    broken = ({"naming": "named"}, {"retention_days": "91"}, {"retention_days": ""}, {"retention_days": "2"})
    assert [client.post(settings, chosen | one).status_code for one in broken] == [422] * 4
    asked = client.post(settings, chosen | {"retention_days": "60"})
    [box] = re.findall(r'name="(sure_\w+)"', asked.text)
    client.post(settings, chosen | {"retention_days": "60", box: "on"})

    held = Questionnaire.objects.get()
    assert (held.naming, held.shows_results, held.retention_days) == ("optional", True, 60)
    assert "60 días" in Client().get(held.get_absolute_url()).content.decode()


def test_the_days_of_its_owner_bind_all_but_paper(
    world: SimpleNamespace, at: datetime, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    version = open_survey(world, at)
    owner = queries.Owner("La consulta", "/nl/", opens_on=date(2030, 3, 1), closes_on=date(2030, 3, 31))
    monkeypatch.setattr(queries.owners, "_fillers", [lambda _asked: owner])
    assert client.post(address_of(version, "start")).status_code == 403
    midnight = datetime(2030, 4, 1, 6, tzinfo=UTC)  # in Monterrey

    with clock.frozen(midnight - timedelta(minutes=1)):
        link = begin(client, version)
        assert client.post(link, {"park": "no"}).status_code == 302
    with clock.frozen(midnight):
        assert client.post(link, {"park": "no", "send": "1"}).status_code == 403
        assert "La consulta" in client.get(link).content.decode()
    with pytest.raises(Denied):
        actions.enter_response(version=version, given=give(park="no"), actor=STRANGER, at=midnight)

    assert type_sheet(version, world, midnight, park="no").is_submitted


@pytest.mark.slow
def test_sheets_are_typed_in_one_after_another_and_marked(
    world: SimpleNamespace, at: datetime, client_of: ClientOf
) -> None:
    version, client = open_survey(world, at, naming="named", asks_profile=True), client_of(world.coordination)
    paper, sheet = address_of(version, "paper"), {"park": "yes", "years": "12", "about.you-sex": "men"}

    refused = client.post(paper, sheet | {"years": "muchos"})
    assert (refused.status_code, 'value="muchos"' in refused.content.decode()) == (422, True)
    assert client.post(paper, {}).status_code == 422
    assert not Response.objects.exists()
    for _ in range(2):  # the same words, and blank where the sheet should not be
        hidden = {name: read_hidden(client.get(paper), name) for name in ("sent_once", "step.sheet")}
        assert client.post(paper, sheet | hidden, headers={"Sec-Fetch-Mode": "navigate"})["Location"] == paper

    typed = Response.objects.only_submitted()
    assert [(one.entered_by, one.sex, one.fingerprint) for one in typed] == [(world.coordination.office, "men", "")] * 2
    assert "En papel" in client.get(f"/nl/cuestionarios/respuestas/{typed[0].public_id}/").content.decode()
    assert client_of(world.liaison).post(paper, sheet).status_code == 403


@pytest.mark.postgres
def test_a_sheet_of_an_institution_names_it(world: SimpleNamespace, at: datetime, client_of: ClientOf) -> None:
    paper, client = (
        address_of(open_survey(world, at, SHORT, audience="offices"), "paper"),
        client_of(world.coordination),
    )
    assert client.post(paper, {"park": "no"}).status_code == 422

    for said in ("no", "yes"):
        client.post(paper, {"park": said, "about.you-institution": world.institutions.culture.public_id})

    first, second = Response.objects.filter(institution=world.institutions.culture)
    assert first.fingerprint == second.fingerprint != ""


def test_whoever_typed_a_sheet_wrongly_takes_it_back_soon(world: SimpleNamespace, at: datetime) -> None:
    sheet = type_sheet(open_survey(world, at), world, at, park="no")
    for actor, when in ((world.liaison, at), (world.coordination, at + timedelta(minutes=16))):
        with pytest.raises(Denied):
            actions.take_back_sheet(response=sheet, actor=actor, at=when)

    actions.take_back_sheet(response=sheet, actor=world.coordination, at=at + timedelta(minutes=15))

    assert not Response.objects.exists()


@pytest.mark.postgres
def test_a_whole_response_that_lacks_something_leaves_nothing(world: SimpleNamespace, at: datetime) -> None:
    with pytest.raises(Refused) as refused:
        actions.enter_response(version=open_survey(world, at), given=give(park="yes"), actor=STRANGER, at=at)

    assert (refused.value.field, Response.objects.count()) == ("often", 0)


@pytest.mark.parametrize("people", [0, 5])
def test_closing_a_survey_states_the_released_fact_unless_it_would_count_a_few(
    world: SimpleNamespace, at: datetime, people: int
) -> None:
    version = open_survey(world, at)
    for _person in range(people):
        type_sheet(version, world, at, park="no")

    actions.close_questionnaire(questionnaire=version.questionnaire, actor=world.coordination, at=at)

    assert record.entries_of(version.questionnaire.urn)[0].type == "questionnaires.questionnaire-closed"


def test_closing_a_survey_does_not_tell_how_few_answered(world: SimpleNamespace, at: datetime) -> None:
    version = open_survey(world, at)
    type_sheet(version, world, at, park="no")

    actions.close_questionnaire(questionnaire=version.questionnaire, actor=world.coordination, at=at)

    entry = record.entries_of(version.questionnaire.urn)[0]
    assert (entry.type, b'"data":{}' in bytes(entry.entry)) == ("questionnaires.survey-closed", True)
    with pytest.raises(Denied):
        type_sheet(version, world, at, park="no")
