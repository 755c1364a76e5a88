"""What a diagnosis counts, what of it is public and when, and its corrections."""

from __future__ import annotations

import csv
import json
import re
from datetime import datetime
from hashlib import sha256
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import pikepdf
import pytest
from django.test import Client
from django.urls import reverse

from tequio.diagnostics import actions, queries
from tequio.diagnostics.forms import TopicsForm
from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.tests import worlds
from tequio.kit.policy import Denied, Refused
from tequio.questionnaires.models import Questionnaire, Response
from tequio.record import queries as record

pytestmark = pytest.mark.postgres

PERSON = "María Guadalupe Hernández López"


@pytest.fixture
def answered(world: SimpleNamespace, at: datetime) -> Diagnosis:
    """Three of four have answered."""
    area = worlds.asking(world, at)
    first, second, third, _silent = area.recipients.all()
    worlds.answer(first, at, f"Sueldos\nNómina\n{PERSON}", ["desconocimiento", "recursos", "carga", "datos"])
    worlds.answer(second, at, f"sueldo; Contratos; {PERSON}", ["desconocimiento", "recursos", "carga"])
    worlds.answer(third, at, "nomina", ["desconocimiento"])
    return area.diagnosis


def list_facts() -> list[Any]:
    return [json.loads(bytes(one.entry)) for one in record.feed().order_by("pk")]


def read_everything(diagnosis: Diagnosis) -> str:
    """Return all that a stranger reads of a diagnosis and of its form, and the record."""
    here, form = ["nl", diagnosis.public_id], diagnosis.questionnaire
    urls = [
        diagnosis.get_absolute_url(),
        reverse("diagnostics:text", args=[*here, diagnosis.slug]),
        *(reverse(f"diagnostics:{name}", args=[*here, "csv"]) for name in ("figures", "participation")),
        "/nl/recomendaciones/",
        "/api/v1/diagnoses",
        reverse("questionnaires:responses", args=["nl", form.public_id, "csv"]),
    ]
    return "".join(Client().get(url).getvalue().decode() for url in urls) + str(list_facts())


def name_as(world: SimpleNamespace, diagnosis: Diagnosis, reason: str = "", **names: str) -> None:
    given = {one.key: names.get(one.spellings[0], "") for one in queries.list_wordings(diagnosis)}
    actions.name_topics(diagnosis=diagnosis, names=given, reason=reason, **world.by)


def test_while_it_asks_only_who_answered_is_public(world: SimpleNamespace, answered: Diagnosis) -> None:
    actions.save_note(diagnosis=answered, values={"kind": "finding", "title": "Aún es secreto"}, **world.by)
    actions.save_recommendation(diagnosis=answered, values=worlds.ADVICE, **world.by)
    name_as(world, answered, Sueldos="Sueldos")

    told, page = read_everything(answered), Client().get(answered.get_absolute_url()).text

    assert "75\xa0%" in page
    assert "Secretaría de Participación" in page.partition("<details")[2]
    private = (
        "Aún es secreto",
        "Capacitar",
        "Marco jurídico",
        "Sueldos",
        "Falta de recursos",
        "@nl.example",
        "enlace/",
    )
    assert [one for one in private if one in told] == []


def test_topics_are_counted_by_their_names_and_reasons_tie(world: SimpleNamespace, answered: Diagnosis) -> None:
    proposed = TopicsForm(diagnosis=answered, wordings=queries.list_wordings(answered)).fields.values()
    assert [one.initial for one in proposed] == ["", "Nómina", "Sueldos", ""]
    with pytest.raises(Refused, match="agrúpalos"):
        actions.publish_diagnosis(diagnosis=answered, **world.by)
    with pytest.raises(Refused):
        name_as(world, answered, Sueldos="Sueldo de alguien@correo.example")
    name_as(world, answered, Sueldos="Salarios", Nómina="salarios", Contratos="=Contratos")

    published = actions.publish_diagnosis(diagnosis=answered, **world.by)

    figures = Client().get(reverse("diagnostics:figures", args=["nl", published.public_id, "csv"]))
    rows = list(csv.DictReader(figures.content.decode("utf-8-sig").splitlines()))
    topics = [(one["label"].lower(), one["count"], one["rank"]) for one in rows if one["table"] == "topics"]
    assert topics == [("salarios", "3", "1"), ("'=contratos", "1", "2"), ("otros temas", "2", "")]
    reasons = [(one["count"], one["rank"]) for one in rows if one["table"] == "reasons"]
    assert reasons[:5] == [("3", "1"), ("2", "2"), ("2", "2"), ("1", "4"), ("0", "")]
    assert Client().get(published.get_absolute_url()).text.count("<li value=") == 3
    assert "Guadalupe" not in read_everything(published)
    assert set(Recipient.objects.values_list("email", flat=True)) == {""}
    with pytest.raises(Denied):
        worlds.answer(Recipient.objects.all()[3], world.by["at"])


@pytest.mark.slow
def test_a_correction_needs_its_reason_and_the_record_cites_the_new_text(
    world: SimpleNamespace, answered: Diagnosis, at: datetime
) -> None:
    published = worlds.publish(world, answered, at)
    change = {"diagnosis": published, "values": {"state": "fulfilled"}, **world.by}
    with pytest.raises(Refused):
        actions.save_recommendation(recommendation=published.recommendations.get(), **change)
    assert published.recommendations.get().state == "made"
    assert PERSON in read_everything(published)

    actions.save_recommendation(recommendation=published.recommendations.get(), reason="Ya se hizo.", **change)
    name_as(world, published, "Un tema nombraba a una persona.", Sueldos="Sueldos")

    text = Client().get(reverse("diagnostics:text", args=["nl", published.public_id, published.slug]))
    assert list_facts()[-1]["data"]["text"] == sha256(text.content).hexdigest()
    assert text.json()["recommendations"][0]["state"] == "fulfilled"
    assert PERSON not in read_everything(published)
    assert "Un tema nombraba a una persona." in Client().get(published.get_absolute_url()).text


def list_headings(outline: Any) -> list[Any]:
    return [(one.title, list_headings(one.children)) for one in outline]


def test_the_figures_outlive_the_answers_and_the_pdf_has_its_charts(
    world: SimpleNamespace, answered: Diagnosis, at: datetime
) -> None:
    name_as(world, answered, Sueldos="Sueldos <b> & 😀")
    published = actions.publish_diagnosis(diagnosis=answered, **world.by)
    before = queries.write_text(published)
    Response.objects.all().delete()

    assert queries.write_text(published) == before
    with pytest.raises(Refused):
        name_as(world, published, "Otra vez.")
    paper = Client().get(reverse("diagnostics:report", args=["nl", published.public_id]))
    with pikepdf.open(BytesIO(paper.content)) as pdf:
        charts = [str(one.Alt) for one in pdf.objects if isinstance(one, pikepdf.Dictionary) and "/Alt" in one]
        with pdf.open_outline() as outline:
            assert re.search("Anexo.*Quiénes no han respondido", str(list_headings(outline.root)))
    assert "Estado: 3" in charts
    assert any(one.startswith("Sueldos <b> & ") for one in charts)
    english = Client(headers={"accept-language": "en"}).get(published.get_absolute_url())
    assert "Institutions that answered, by jurisdiction" in english.text


def test_a_draft_says_what_it_lacks_and_goes_with_its_form(world: SimpleNamespace, at: datetime) -> None:
    values = {"title": "Vacío", "scope": "Nada.", **dict.fromkeys(("starts_on", "ends_on", "closes_on"), at.date())}
    blank = actions.draft_diagnosis(jurisdiction=world.jurisdiction, values=values, is_ready=False, **world.by)
    with pytest.raises(Refused, match="jurisdicción"):
        actions.WORKFLOW.publish(item=blank, **world.by)
    actions.save_area(diagnosis=blank, values={"name": "Estado", "comptroller": world.institutions.culture}, **world.by)
    with pytest.raises(Refused, match="pregunta"):
        actions.WORKFLOW.publish(item=blank, **world.by)
    actions.change_diagnosis(diagnosis=blank, values={"title": "Uno"}, revision=0, **world.by)
    with pytest.raises(Refused):
        actions.change_diagnosis(diagnosis=blank, values={"title": "Otro"}, revision=0, **world.by)

    actions.WORKFLOW.delete(item=blank, **world.by)

    assert (Diagnosis.objects.count(), Questionnaire.objects.count()) == (0, 0)
