"""Personal data in an open answer are pointed out, and never kept, though a questionnaire saves as it goes."""

from __future__ import annotations

import pytest

from tequio.people.tests import worlds as people
from tequio.questionnaires.models import Response
from tequio.questionnaires.tests.worlds_answering import IF_PARK, SHORT, begin, open_survey, read_kept
from tests.browser import NARROW, Look, axe, overflow

pytestmark = pytest.mark.usefixtures("that_day")
TYPED = "Soy QEZE850314MNLWRN09; el módulo no contesta el 81 2020 1234"


def test_an_answer_that_saves_itself_is_masked_and_is_not_sent_unasked(world, at, client):
    link = begin(client, open_survey(world, at))

    client.post(link, {"wish": TYPED, "step.only": "wish", "step.quietly": "1"})
    assert read_kept(Response.objects.get()) == {"wish": "Soy [•••]; el módulo no contesta el [•••]"}

    page = client.post(link, {"park": "no", "wish": TYPED, "send": "1"})
    assert (page.status_code, TYPED in page.text, "CURP QEZE850314MNLWRN09" in page.text) == (422, True, True)


def test_a_line_that_asks_for_a_contact_takes_it_and_a_hidden_question_stops_nobody(world, at, client):
    more = [
        {"code": "mail", "kind": "short", "text": "¿A qué correo te escribimos?"},
        {"code": "why", "kind": "long", "text": "¿Por qué?", "shown_if": IF_PARK},
    ]
    link = begin(client, open_survey(world, at, [SHORT[0] | {"questions": [*SHORT[0]["questions"], *more]}]))

    sent = client.post(link, {"park": "no", "mail": "zenaida@correo.example", "why": TYPED})

    kept = read_kept(Response.objects.get())
    assert (sent.status_code, kept["mail"], "QEZE" in kept["why"]) == (302, "zenaida@correo.example", False)


@pytest.mark.browser
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("javascript", [True, False])
def test_in_a_browser_the_telephone_of_an_office_stays(transactional_db, at, visit, client, javascript):
    link = begin(client, open_survey(people.nuevo_leon(at), at))
    page = visit(link, look=Look(NARROW), javascript=javascript)
    page.check("[name=park][value=no]")
    page.fill("[name=wish]", TYPED)
    with page.expect_navigation():
        page.click("button[name=send]")

    assert page.input_value("[name=wish]") == TYPED
    assert not javascript or (axe(page), overflow(page)) == ([], 0)
    page.get_by_label("No tapar 81 2020 1234").check()
    with page.expect_navigation():
        page.click("button[name=send]")

    assert read_kept(Response.objects.get())["wish"] == "Soy [•••]; el módulo no contesta el 81 2020 1234"
    assert "Tus respuestas se enviaron" in page.content()
