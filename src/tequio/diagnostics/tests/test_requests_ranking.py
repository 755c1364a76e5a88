"""Requests for information are counted by topic, institution and period."""

from __future__ import annotations

import json
from collections import Counter
from datetime import date, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from lxml import html

from tequio.diagnostics.requests import actions, demo, vocab
from tequio.diagnostics.requests.models import InformationRequest
from tequio.diagnostics.requests.queries import counting, rank_topics
from tequio.diagnostics.tests.worlds_requests import (
    CULTURE,
    bring,
    draft,
    invent_rows,
    make_rows,
    name_topic,
    published,
)
from tequio.kit.policy import Refused
from tequio.people import actions as people
from tequio.plans.tests import worlds as plans
from tequio.tracking.tests import worlds as tracking
from tests.chance import IS_SOAK, dice

pytestmark = pytest.mark.postgres


@pytest.mark.slow
def test_ranks_by_institution_and_period_as_a_plain_count_does(
    world: SimpleNamespace, at: datetime, monkeypatch: Any
) -> None:
    many, steps = 200_000 if IS_SOAK else 4000, list[int]()
    rows = list(invent_rows(many, [CULTURE, world.institutions.participation.name], dice(161)))
    topics = {"Pagos": ["sueldo", "salario", "nómina", "factura"], "Compras": ["factura", "contrato"], "Aves": ["ave"]}
    for name, words in topics.items():
        name_topic(world, at, name, *words)
    bring(world, at, rows, tell=steps.append)
    tallies = draft(world, at, date(2022, 3, 1)).tallies.all()

    assert (steps, len(tallies)) == (list(range(2000, many + 1, 2000)), 3)
    for tally in tallies:
        own = Counter(
            row[-1]
            for row in rows
            if int(row[1].split("/")[1]) >= 3 and (not tally.institution or row[2] == tally.institution.name)
        )
        told = dict(tally.ranking)
        assert tally.received == own.total()
        assert list(told.values()) == sorted(told.values(), reverse=True)
        for name, words in topics.items():
            exact = sum(own[word] for word in words)
            assert abs(told[name] - exact) < 5 if name in told else exact <= 5
    monkeypatch.setattr(vocab, "SAMPLE", 1000)
    sample = counting.survey_topics(counting.find_rules(world.jurisdiction))
    assert sample.is_sample
    assert 700 < sample.read < 1300


@pytest.mark.slow
@pytest.mark.skipif(connection.vendor != "postgresql", reason="SQLite plans without statistics")
def test_no_request_is_compared_with_all_others_while_statistics_are_old(world: SimpleNamespace, at: datetime) -> None:
    bring(world, at, make_rows(300, "beca"))
    InformationRequest.objects.all().delete()
    with connection.cursor() as cursor:
        cursor.execute("SET LOCAL join_collapse_limit = 8; ANALYZE diagnostics_informationrequest")
    rows = list(invent_rows(1000, [CULTURE], dice(161)))
    bring(world, at, rows)
    bring(world, at, rows)

    standing = counting.standing_requests(world.jurisdiction)
    steps = [json.loads(standing.explain(analyze=True, format="json"))[0]["Plan"]]

    assert standing.count() == 1000
    for step in steps:
        steps += step.get("Plans", [])
        assert (step["Actual Rows"] + step.get("Rows Removed by Filter", 0)) * step["Actual Loops"] < 20 * 1000, step


def test_the_machine_suggests_and_people_decide(world: SimpleNamespace, at: datetime, client: Client) -> None:
    place, rows = (
        world.jurisdiction,
        [
            *make_rows(3, "Sueldos y nóminas"),
            *make_rows(2, "El sueldo"),
            *make_rows(1, "Museos"),
            *make_rows(4, "El metro"),
        ],
    )
    bring(world, at, rows + make_rows(7, "Mi sueldo", kind="ARCO"))
    client.force_login(world.coordination.user)

    def look() -> counting.Overview:
        return counting.survey_topics(counting.find_rules(place))

    assert [(one.count, one.found) for one in look().suggestions] == [
        (5, [("sueldo", 5), ("nómina", 3)]),
        (1, [("museo", 1)]),
    ]
    for button, left in (("dismiss", 1), ("back", 2)):
        client.post("/nl/solicitudes/sugerencias/", {button: "Cultura"})
        assert len(look().suggestions) == left
    pay = name_topic(world, at, "Sueldos")
    with pytest.raises(Refused):
        name_topic(world, at, "SUELDOS")
    actions.remove_topic(topic=name_topic(world, at, "Otro", "nómina", "metro"), into=pay, **world.by)
    assert (look().topics, look().without_topic) == ([(pay, 5)], 5)
    assert "archivo: metro." in client.get("/nl/solicitudes/preparar/").text
    bring(world, at, rows)
    assert (look().topics, look().without_topic) == ([(pay, 9)], 1)
    assert "archivo: metro." not in client.get("/nl/solicitudes/preparar/").text


def test_a_report_tells_no_small_count_and_changes_only_with_a_reason(
    world: SimpleNamespace, at: datetime, client: Client
) -> None:
    report, place = published(world, at, {"Tortura": 4, "Becas": 10, "Sueldos": 30, "Acoso": 1}), world.jurisdiction
    bring(world, at, make_rows(25, "Becas", to=world.institutions.participation.name))
    assert [(one.name, one.count) for one in rank_topics(place)] == [
        ("Sueldos", 30),
        ("Becas", 10),
        ("Acoso", None),
        ("Tortura", None),
    ]
    client.force_login(world.coordination.user)
    url, form = f"/nl/solicitudes/{report.public_id}/", {"title": "Año", "starts_on": "2023", "ends_on": "2023"}

    for wrong in ({}, {"starts_on": "2024", "reason": "Sin días."}):
        assert client.post(f"{url}corregir/", form | wrong).status_code == 422
    page = client.post(f"{url}corregir/", form | {"reason": "Faltaba un archivo."})["Location"]

    assert (
        Client().get(f"{url}temas.csv").text.splitlines()[1].endswith("2023-12-31,Todas las instituciones,1,Becas,35")
    )
    own = html.fromstring(Client().get(page, {"institucion": world.institutions.participation.public_id}).text)
    assert own.xpath("string(//*[@class='bars']//td)") == "21 a 25"
    actions.WORKFLOW.withdraw(item=report, reason="Se repite.", **world.by)
    assert rank_topics(place) == []


def test_load_is_a_dash_without_staff(world: SimpleNamespace, at: datetime, client: Client) -> None:
    bring(world, at, make_rows(7, "Becas") + make_rows(3, "Mi beca", kind="Datos personales"))
    report = draft(world, at)
    client.force_login(world.coordination.user)
    for typed, cells in (("0", ["10", "0", "–"]), ("", ["10", "–", "–"]), ("1,5", ["10", "1.5", "6.7"])):
        page = client.post(
            f"/nl/solicitudes/{report.public_id}/personal/", {f"s{world.institutions.culture.pk}": typed}, follow=True
        )
        assert html.fromstring(page.text).xpath("//td[@data-l]/text()") == cells
    counted = counting.count_period(world.jurisdiction, report.starts_on, report.ends_on)
    actions.save_report(jurisdiction=world.jurisdiction, report=report, title="Otra vez", counted=counted, **world.by)
    assert report.tallies.last().staff_words == "1.5"


def test_an_axis_counts_since_its_own_start(db: None, at: datetime, django_assert_num_queries: Any) -> None:
    world = tracking.nuevo_leon(at)
    by, axis, span = {"actor": world.coordination, "at": at}, world.lab, (date(2023, 4, 1), date(2023, 4, 30))
    axis.start = date(2023, 3, 15)
    with django_assert_num_queries(1):
        assert counting.count_for_axis(axis, *span) == []
    for name in ("Becas", "Museos"):
        name_topic(world, at, name, axes=[axis])
    assert "Aún no" in counting.count_for_axis(axis, *span)[0].says[0]
    old = people.add_institution(jurisdiction=world.jurisdiction, name="Consejo Viejo", sector="government", **by)
    days = ("14/03/2023", "15/03/2023", "30/04/2023", "01/05/2023")
    bring(
        world, at, [make_rows(1, "Becas de museos", day=day, to=old.name)[0] for day in days] + make_rows(1, "Becario")
    )
    people.merge_institutions(kept=world.institutions.culture, merged=old, **by)

    assert counting.count_for_axis(axis, *span)[0].says[:2] == [
        "Desde que empezó, el 15 de marzo de 2023: 2.",
        "Del 1 de abril de 2023 al 30 de abril de 2023: 1.",
    ]
    assert list(draft(world, at).tallies.values_list("institution__name", "received")) == [(None, 5), (CULTURE, 5)]


@pytest.mark.slow
def test_the_demo_says_that_its_requests_are_invented(world: SimpleNamespace, at: datetime) -> None:
    told = json.loads((Path(__file__).parents[4] / "demo/requests/nuevo-leon.json").read_text("utf-8"))[0][-1]
    for name in told["staff"]:
        people.add_institution(jurisdiction=world.jurisdiction, name=name, sector="government", **world.by)

    demo.tell_requests(plans.plan(world, at), told, world.by | {"at": at.replace(month=7)})

    first = rank_topics(world.jurisdiction)[0]
    assert first.name == "Contratos y compras"
    assert "son inventadas" in Client().get(first.url).text
