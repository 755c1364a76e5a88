"""Whoever attended is asked five questions, and nobody learns who said what."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import datetime, timedelta
from io import BytesIO
from typing import Any

import pytest
from django.test import Client

from tequio.catalogue.tests import worlds as catalogue
from tequio.consultations.queries import find_open_surveys
from tequio.files.models import File
from tequio.gatherings.registration.actions import check_in
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.paper.pdf import read_pages
from tequio.people.tests.worlds import officer
from tequio.questionnaires.actions import enter_response
from tequio.questionnaires.checks import Given
from tequio.training.demo import TELLERS
from tequio.training.seating.actions import arrange_tables
from tequio.training.surveys import actions, queries, slots, tasks
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import classroom, read_letters
from tests.changed import ROOT

pytestmark = pytest.mark.postgres


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = classroom(at)
    world.survey = actions.offer_survey(
        workshop=world.classroom, closes_on=at.date(), questions={"p2": "¿Se oía bien?"}, **world.by
    )
    with clock.frozen(at):
        yield world


def answer(world: Any, at: datetime, mark: str) -> None:
    given = {"p1": Given(text=mark, choices=[mark]), "p5": Given(text="Más café")}
    enter_response(version=world.survey.questionnaire.versions.get(), given=given, actor=worlds.STRANGER, at=at)


def test_facilitation_opens_the_next_with_the_questions_of_the_last(world: Any, at: datetime) -> None:
    by = world.by | {
        "actor": officer(world.institutions.culture, "facilitation", "f@nl.example", at, world.coordination)
    }
    second = actions.offer_survey(workshop=worlds.announced(world, at), closes_on=at.date(), **by).questionnaire
    asked = [one.text for one in second.versions.get().questions.all()]

    assert (len(asked), asked[1], second.naming, second.asks_profile) == (5, "¿Se oía bien?", "anonymous", False)


@pytest.mark.slow
def test_whoever_attended_gets_the_same_link_once(world: Any) -> None:
    actions.mail_survey(workshop=world.classroom, **world.by)
    first, second = read_letters("¿Cómo estuvo")
    assert first.body == second.body
    assert world.survey.get_absolute_url() in first.body
    with pytest.raises(Refused):
        actions.mail_survey(workshop=world.classroom, **world.by)

    check_in(registration=world.absent, table=None, **world.by)
    actions.mail_survey(workshop=world.classroom, **world.by)

    assert [one.to for one in read_letters("¿Cómo estuvo")] == [[world.absent.email]]


def test_it_closes_by_itself_hides_the_few_and_can_open_again(world: Any, at: datetime, client: Client) -> None:
    later = at + timedelta(days=1)
    for mark in "5" * 10 + "1":
        answer(world, at, mark)
    with pytest.raises(Denied):
        answer(world, later, "5")
    with clock.frozen(later):
        tasks.close_surveys.call()

    for reader in (client, browser(world.coordination)):
        shown = reader.get(world.survey.get_absolute_url())
        assert [one.count for one in shown.context["results"].tables[0].cells] == [None, None, None, None, 10]
        assert "Más café" not in shown.text
    said = ("11 respuestas anónimas", "Al menos 6 de 11 personas dieron la calificación más alta.")
    assert [one for one in said if one not in str(slots.report_survey(world.classroom))] == []
    again: dict[str, Any] = {"workshop": world.classroom, "actor": world.coordination, "at": later}
    with pytest.raises(Refused):
        actions.offer_survey(closes_on=at.date(), **again)
    assert queries.takes_answers(actions.offer_survey(closes_on=later.date(), **again), later)


@pytest.mark.slow
def test_the_demo_tells_it_and_a_certificate_that_visitors_can_try(db: None, at: datetime, client: Client) -> None:
    world = classroom(at)
    arrange_tables(workshop=world.classroom, **world.by)
    table = catalogue.REQUESTS.replace("fecha", "fecha_recepcion").replace("sexo", "municipio")
    catalogue.published(world, at, table, title="Solicitudes de información, 2021 a 2023 (cifras inventadas)")

    for _day, _who, what, told in json.loads((ROOT / "demo/classroom/nuevo-leon.json").read_bytes()):
        TELLERS[what](world, told, world.by)

    assert "Ilustración de torres" in client.get(world.classroom.get_absolute_url()).text
    assert client.get(world.classroom.address("survey")).context["results"].counted == 30
    sample = client.get(File.objects.get(name="constancia.pdf").get_absolute_url()).getvalue()
    assert world.pupils[0].certificates.get().spoken_code in "".join(read_pages(BytesIO(sample)))


def test_only_whoever_attended_is_invited_to_answer(world: Any) -> None:
    asked = world.survey.questionnaire
    assert asked.is_open
    assert asked not in find_open_surveys(None)
