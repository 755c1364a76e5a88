"""One crowd has one figure on every page that tells it, and the figure is true."""

from __future__ import annotations

import re

import pytest
from lxml import html

from tequio.consultations import lists, queries
from tequio.consultations.tests import worlds
from tequio.consultations.tests.test_calls import read_rows
from tequio.people.tests.rows import put
from tequio.questionnaires.models import Rules
from tequio.questionnaires.queries import bound_received
from tequio.questionnaires.tests.worlds_results import crowd

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.mark.parametrize(("state", "figure"), [("open", "15 a 24"), ("closed", "22")])
def test_the_people_of_a_call_read_alike_on_its_four_pages(world, at, client, state, figure):
    call = worlds.asking(world, at)
    survey = put(call.questionnaire, state=state, shows_results=True)
    crowd(survey.versions.get(), at, [{}] * 22)
    results = f"/nl/cuestionarios/{survey.public_id}/resultados/"

    for address in (call.get_absolute_url(), results, "/nl/tasas-de-respuesta/", "/nl/cuestionarios/"):
        page = html.fromstring(client.get(address).text)
        assert figure in [one.text_content().strip() for one in page.xpath("//td | //p[contains(@class, 'value')]")]
        assert not re.search("≈|Más de", page.text_content())
    (row,) = read_rows(client, "/nl/tasas-de-respuesta.csv")
    assert " a ".join(dict.fromkeys([row["responses_low"], row["responses_high"]])) == figure
    assert ("los resultados son de las primeras 15" in client.get(results).text) == (state == "open")


@pytest.mark.parametrize("channels", [("paper",), ("web",), ("paper", "web", "web")])
def test_the_ranges_of_a_call_hold_after_each_answer_open_or_closed(here, at, channels):
    call, sent = worlds.asking(here, at), []
    for number in range(24):
        sent.append(channels[number % len(channels)])
        crowd(call.questionnaire.versions.get(), at, [{}], channel=sent[-1])
        for call.questionnaire.state in ("closed", "open"):
            (told,) = queries.count_turnouts([call])
            assert told.people == bound_received(call.questionnaire, len(sent), 5)
            for ends, true in (
                (told.people, len(sent)),
                (told.paper_people, sent.count("paper")),
                (told.site_people, sent.count("web")),
            ):
                assert ends.low <= true <= ends.high


def test_published_mentions_keep_their_step_when_the_place_lowers_its_own(here, at):
    Rules.objects.create(jurisdiction=here.jurisdiction, least=10)
    results = queries.write_results(worlds.asking(here, at)) | {"needs": [{"mentions": 20, "mechanism": "stated"}]}

    assert [(one.low, one.high) for _need, one in queries.bound_mentions(results, 5)] == [(11, 29)]


def test_programs_read_who_was_heard_as_the_page_tells_it(world, at, client):
    call = worlds.asking(world, at)
    survey = put(call.questionnaire, asks_profile=True, shows_results=True)
    address = f"/api/v1/consultations/{call.public_id}/heard"
    crowd(survey.versions.get(), at, [{}] * 3, sex="men")
    assert client.get(address).json() == {"crowds": []}
    crowd(survey.versions.get(), at, [{}] * 19, sex="women")

    (told,) = client.get(address).json()["crowds"]

    assert (told["counted"], told["people_low"], told["people_high"]) == (15, 15, 24)
    counts = {one["code"]: one["count"] for one in told["sides"][0]["shares"]}
    assert counts in [{"women": one, "men": None, "other": None} for one in (10, 15)]
    assert client.get(f"/api/v1/questionnaires/{survey.public_id}/heard").json()["crowds"] == [told]
    assert "Personas que participaron: 15 a 24." in client.get(call.get_absolute_url()).text


def test_a_place_whose_calls_ask_nothing_has_no_zero_of_answers(here, at):
    worlds.published(here, at)

    assert lists.TURNOUT.figures(here.jurisdiction) == [(1, "Consultas que aún no cierran")]
