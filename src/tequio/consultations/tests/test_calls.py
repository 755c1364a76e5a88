"""A call: its days, what everybody reads of it, how many took part and what waits for an answer."""

from __future__ import annotations

import csv
import io
from datetime import UTC, date, datetime, timedelta
from hashlib import sha256

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from tequio.consultations import actions, queries
from tequio.consultations.proposals import actions as proposals
from tequio.consultations.tests import worlds
from tequio.contributions import actions as contributions
from tequio.kit import clock
from tequio.kit.days import write_day
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import duties_of
from tequio.questionnaires.tests import worlds as surveys


@pytest.fixture
def by(world, at):
    return {"actor": world.coordination, "at": at}


def read_rows(client, url):
    return list(csv.DictReader(io.StringIO(client.get(url).text)))


def test_its_days_bind_its_questionnaire_in_the_time_of_the_place(world, at):
    call = worlds.asking(world, at, opens_on=date(2030, 8, 7), closes_on=date(2030, 9, 8))
    first, after_last = datetime(2030, 8, 7, 6, tzinfo=UTC), datetime(2030, 9, 9, 6, tzinfo=UTC)
    second = timedelta(seconds=1)

    for instant in (first, after_last - second):
        assert worlds.answer(world, call, instant).is_submitted
    for instant in (first - second, after_last):
        with pytest.raises(Denied):
            worlds.answer(world, call, instant)
    assert worlds.answer(world, call, after_last, channel="paper").is_submitted


@pytest.mark.slow
@pytest.mark.postgres
def test_an_extension_is_a_public_fact_and_opens_it_again(world, at, client):
    call = worlds.asking(world, at)
    last, late = call.closes_on, at + timedelta(days=35)
    extend = {"consultation": call, "actor": world.coordination, "at": late}
    for day, reason in ((last + timedelta(days=1), "Ya pasó."), (last + timedelta(days=9), " ")):
        with pytest.raises(Refused):
            actions.extend_consultation(closes_on=day, reason=reason, **extend)

    call = actions.extend_consultation(closes_on=last + timedelta(days=9), reason="Faltan hojas.", **extend)

    assert worlds.answer(world, call, late).is_submitted
    (said,) = worlds.read_facts("call-extended")
    assert (said["closed_on"], said["closes_on"]) == (last.isoformat(), call.closes_on.isoformat())
    assert said["text"] == sha256(client.get(call.get_absolute_url()[:-1] + ".json").content).hexdigest()
    with clock.frozen(late):
        shown = client.get(call.get_absolute_url()).text
    assert all(one in shown for one in ("Faltan hojas.", write_day(last), "faltan 4 días", "/responder/"))


def test_a_public_call_keeps_its_dates_and_is_corrected_with_a_reason(world, at, by):
    call = worlds.published(world, at)
    for values, more in (
        ({"closes_on": call.closes_on + timedelta(days=1)}, {"reason": "Sin avisar."}),
        ({"title": "Otra"}, {}),
        ({"title": "Otra"}, {"reason": "Tarde.", "revision": 7}),
        ({"directions": ""}, {"reason": "Nadie podría participar."}),
    ):
        with pytest.raises(Refused):
            actions.WORKFLOW.change(item=call, values=values, **more, **by)

    call = actions.WORKFLOW.change(item=call, values={"title": "Otra"}, reason="Errata.", **by)

    assert (call.title, call.reason) == ("Otra", "Errata.")


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"title": " "}, "title"),
        ({"channels": []}, "channels"),
        ({"channels": ["pigeon"]}, "channels"),
        ({"closes_on": date(2001, 1, 1)}, "closes_on"),
        ({"closes_on": date(2203, 1, 1)}, "closes_on"),
        ({"opens_on": date(2001, 1, 1), "closes_on": date(2001, 1, 2)}, "closes_on"),
        ({"invited": 0}, "invited"),
        ({"directions": ""}, "directions"),
    ],
)
def test_what_nobody_could_answer_is_not_published(world, at, values, field):
    with pytest.raises(Refused) as refusal:
        worlds.published(world, at, **values)

    assert refusal.value.field == field


def test_a_questionnaire_serves_one_call_and_is_open_to_anybody(world, at):
    for survey in (worlds.asking(world, at).questionnaire, surveys.questionnaire(world, at, audience="offices")):
        with pytest.raises(Refused, match="cuestionario"):
            worlds.draft(world, at, questionnaire=survey)


@pytest.mark.postgres
def test_an_open_survey_without_a_call_is_listed_and_a_draft_is_not(world, at, that_day, client):
    alone = surveys.questionnaire(world, at, audience="anybody", title="Encuesta suelta")
    surveys.publish(alone, world, at)
    worlds.draft(world, at, title="Todavía secreta", questionnaire=alone)
    called = worlds.asking(world, at)

    shown = client.get("/nl/consultas/").text

    assert alone.get_absolute_url() in shown
    assert called.get_absolute_url() in shown
    assert called.questionnaire.get_absolute_url() not in shown
    assert "Todavía secreta" not in shown + client.get(alone.get_absolute_url()).text


@pytest.mark.slow
def test_the_rate_moves_by_steps_and_tells_of_no_small_channel(world, at, by, that_day, client):
    call, seen = worlds.asking(world, at, invited=40), []
    for number in range(17):
        worlds.answer(world, call, at, **({"channel": "paper"} if number < 3 else {}))
        seen.append(queries.count_turnouts([call])[0].responses)
    assert seen == [None] * 9 + [5] * 5 + [10] * 3

    worlds.conclude(world, call, at)

    (row,) = read_rows(client, "/nl/tasas-de-respuesta.csv")
    assert [row[name] for name in ("invited", "responses", "rate", "on_site", "on_paper")] == [
        "40",
        "17",
        "43",
        "15",
        "",
    ]
    assert "43\N{NO-BREAK SPACE}%" in client.get(call.get_absolute_url()).text


@pytest.mark.slow
def test_what_waits_is_public_and_on_the_desk_until_it_is_answered(world, at, client):
    call, late = worlds.published(world, at, takes_proposals=True), at + timedelta(days=31)
    proposals.submit_proposal(
        consultation=call, title="Más bebederos", text="En las plazas.", actor=world.citizen, at=at
    )
    contributions.submit_contribution(
        jurisdiction=world.jurisdiction, thing=call.urn, kind="question", text="¿Y luego?", actor=world.citizen, at=at
    )
    assert not [one for one in duties_of(world.coordination, at) if one.uid.endswith(":conclude")]

    with clock.frozen(late):
        rows, shown = read_rows(client, "/nl/sin-respuesta.csv"), client.get(call.get_absolute_url()).text

    kinds = ["Propuesta sin respuesta", "Comentarios sin respuesta", "Cerrada, sin resultados"]
    assert [(one["what"], one["count"]) for one in rows] == [(kind, "1") for kind in kinds]
    assert all(kind in shown for kind in kinds)
    assert call.address("workbench") in [one.url for one in duties_of(world.coordination, late)]
    assert call.address("workbench") not in [one.url for one in duties_of(world.liaison, late)]
    worlds.conclude(world, call, late)
    assert len(queries.list_unanswered(world.jurisdiction, late)) == 2
    assert call.address("workbench") not in [one.url for one in duties_of(world.coordination, late)]


@pytest.mark.slow
def test_the_lists_cost_the_same_however_many_calls(world, at, client):
    def count_queries():
        with clock.frozen(at + timedelta(days=40)), CaptureQueriesContext(connection) as asked:
            for route in ("consultas", "tasas-de-respuesta", "sin-respuesta"):
                assert client.get(f"/nl/{route}/").status_code == 200
        return len(asked)

    worlds.asking(world, at)
    count_queries()
    few = count_queries()
    for _call in range(4):
        worlds.answer(world, worlds.asking(world, at), at)

    assert count_queries() == few


@pytest.mark.slow
def test_the_front_page_invites_to_a_call_only_on_its_days(world, at, client):
    call = worlds.published(world, at, opens_on=world.jurisdiction.day_of(at) + timedelta(days=1))
    worlds.draft(world, at, title="Todavía privada")
    for days, is_open in ((0, False), (1, True), (30, True), (31, False)):
        with clock.frozen(at + timedelta(days=days)):
            page = client.get(f"/{world.jurisdiction.slug}/").text
        assert (call.get_absolute_url() in page, "Participa hoy" in page) == (is_open, is_open)
        assert "Todavía privada" not in page
