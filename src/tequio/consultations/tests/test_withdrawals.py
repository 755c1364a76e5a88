"""A call, a survey or a programme that was published by mistake…"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

import pytest
from django.test import Client

from tequio.consultations import actions, queries
from tequio.consultations.clarity import actions as clarity
from tequio.consultations.deliveries import actions as deliveries
from tequio.consultations.tests import worlds, worlds_sums
from tequio.contributions.actions import submit_contribution
from tequio.kit import clock
from tequio.people.tests.worlds import STRANGER
from tequio.record import queries as record
from tests.refusals import denied

pytestmark = [pytest.mark.django_db, pytest.mark.postgres]


def test_leaves_every_list_and_takes_nothing_more(here: Any, at: datetime) -> None:
    call, place = worlds.asking(here, at, takes_proposals=True), here.jurisdiction

    actions.WORKFLOW.withdraw(item=call, reason="Se repetía.", **here.by)

    with clock.frozen(at):
        shown = Client().get(call.get_absolute_url()).text
        listed = "".join(Client().get(url).text for url in (f"/{place.slug}/consultas/", "/api/v1/consultations"))
    assert "Se repetía." in shown
    assert call.questionnaire.get_absolute_url() not in shown
    assert call.public_id not in listed
    assert list(queries.findable_consultations().read([call.urn])) == list(queries.find_open_surveys(place)) == []
    assert queries.list_unanswered(place, at + timedelta(days=60)) == []
    assert not record.resolve([call.urn])[call.urn].is_open
    with denied("has closed"):
        worlds.answer(here, call, at)


def test_stays_once_somebody_took_part(here: Any, at: datetime) -> None:
    answered, asked, counted = worlds.asking(here, at), worlds.published(here, at), worlds.published(here, at)
    worlds.answer(here, answered, at)
    said = {"thing": asked.urn, "kind": "question", "text": "¿Dónde?"}
    submit_contribution(jurisdiction=here.jurisdiction, **said, actor=STRANGER, at=at)
    actions.save_need(consultation=counted, title="Luz", mechanism="gathering", stated=20, **here.by)

    for call in (answered, asked, counted, worlds.conclude(here, worlds.published(here, at), at)):
        with denied("People have taken part"):
            actions.WORKFLOW.withdraw(item=call, reason="Se repetía.", **here.by)


def test_returns_as_it_was_even_if_it_is_over(here: Any, at: datetime) -> None:
    call = actions.close_consultation(consultation=worlds.published(here, at), reason="Llovió.", **here.by)
    before = queries.write_text(call)
    actions.WORKFLOW.withdraw(item=call, reason="Se repetía.", **here.by)

    call = actions.WORKFLOW.restore(item=call, reason="No.", actor=here.coordination, at=at + timedelta(days=9))

    assert (call.state, queries.write_text(call)) == ("closed", before)


def test_is_withdrawn_only_while_it_has_no_results_or_deliveries(here: Any, at: datetime) -> None:
    for flow, used in (
        (clarity.WORKFLOW, worlds_sums.rated_survey(here, at)),
        (deliveries.WORKFLOW, worlds_sums.confirmed_programme(here, at, answers=())),
    ):
        with denied("so it stays"):
            flow.withdraw(item=used, reason="Se repetía.", **here.by)
    survey, programme = worlds_sums.rated_survey(here, at, 0), worlds_sums.confirmed_programme(here, at, 0, ())

    clarity.WORKFLOW.withdraw(item=survey, reason="Se repetía.", **here.by)
    deliveries.WORKFLOW.withdraw(item=programme, reason="Se repetía.", **here.by)

    assert survey.public_id not in Client().get("/api/v1/ratings").text
    assert programme.public_id not in Client().get("/api/v1/programmes").text
    with denied("closed"):
        clarity.rate_clarity(survey=survey, ratings=worlds_sums.YES, actor=STRANGER, at=at)
    with denied("was withdrawn"):
        clarity.publish_survey(survey=survey, institution=survey.institution, title="Otra", **here.by)
    with denied("was withdrawn"):
        deliveries.state_deliveries(programme=programme, folios=["F-1"], **here.by)
