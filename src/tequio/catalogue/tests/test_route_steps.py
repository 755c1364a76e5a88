"""A dataset goes along its route by what is really there, and nothing is published before the steps that bind."""

from __future__ import annotations

import csv
import io
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import translation

from tequio.catalogue.actions.versions import publish_version
from tequio.catalogue.models import Column, Dataset, Version
from tequio.catalogue.route import actions
from tequio.catalogue.route.queries.progress import Route
from tequio.catalogue.route.queries.routes import find_route, steps_of
from tequio.catalogue.route.slots import list_steps_owed
from tequio.catalogue.route.vocab import MOST_OWN_STEPS, Pace
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, send_file, write_people
from tequio.catalogue.tests.worlds_route import add_step
from tequio.catalogue.uploads import actions as uploads
from tequio.catalogue.uploads.models import Upload
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as places
from tests.refusals import assert_barred

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
MORE = worlds.REQUESTS + "A-007,2023-06-01,Salud,Mujer,3\n"
BOARD = "/nl/datos/ruta/"
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> Any:
    with clock.frozen(AT):
        yield places.nuevo_leon(AT)


def browser(who: Any = None) -> Client:
    client = Client()
    if who:
        client.force_login(who.user)
    return client


def route_of(dataset: Dataset, today: date = AT.date()) -> Route:  # noqa: B008
    return find_route(dataset, today)


def paces(dataset: Dataset) -> dict[str, str]:
    return {one.step.code: one.said.pace for one in route_of(dataset).stations}


def upload_at(dataset: Dataset, stage: str, **more: Any) -> Upload:
    return Upload.objects.create(dataset=dataset, name="a.csv", size=1, stage=stage, created_at=AT, **more)


def publish(world: SimpleNamespace, version: Version) -> Version:
    return publish_version(version=version, actor=world.liaison, at=AT)


@pytest.mark.postgres
def test_each_step_is_seen_and_the_two_that_bind_hold_the_version_back(world: SimpleNamespace) -> None:
    dataset = worlds.draft(world, AT, description="", by_sex="")
    same = Dataset.objects.filter(pk=dataset.pk)
    assert route_of(dataset).position == "described"
    version = worlds.keep(world, dataset, AT)

    with pytest.raises(Denied, match="descripción"):
        publish(world, version)
    same.update(description="Las solicitudes.")
    assert route_of(dataset).position == "sex"
    with pytest.raises(Denied, match="mujeres y hombres"):
        publish(world, version)
    same.update(by_sex="yes")
    assert route_of(dataset).position == "dictionary"
    assert (route := route_of(dataset)).pressing is route.stations[-1], "the dictionary may wait"
    version.columns.update(description="Lo que dice.")
    assert route_of(dataset).position == "published"
    publish(world, version)

    assert (route_of(dataset).position, set(paces(dataset).values())) == ("open", {Pace.DONE})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stage", "position", "pace"),
    [
        ("checking", "screened", Pace.RUNNING),
        ("refused", "file", Pace.STOPPED),
        ("undecided", "screened", Pace.STOPPED),
        ("expired", "file", Pace.LACKING),
    ],
)
def test_the_newest_file_says_where_a_dataset_stands(
    world: SimpleNamespace, stage: str, position: str, pace: str
) -> None:
    dataset = worlds.draft(world, AT)
    upload = upload_at(dataset, stage)

    route = route_of(dataset)
    page = browser(world.liaison).get(route.url).text

    assert (route.position, paces(dataset)[position], paces(dataset)["published"]) == (position, pace, Pace.LATER)
    assert (f'href="{upload.get_absolute_url()}"' in page) == (stage != "expired")


@pytest.mark.slow
@pytest.mark.postgres
def test_personal_data_stop_a_dataset_until_they_are_taken_out(world: SimpleNamespace) -> None:
    dataset = worlds.draft(world, AT, by_sex="no", sex_plan="Se preguntará.")
    upload = check_here(send_file(world, dataset, AT, write_people()), AT)
    by: dict[str, Any] = {"upload": upload, "actor": world.liaison, "at": AT}

    assert (route_of(dataset).position, paces(dataset)["screened"]) == ("screened", Pace.STOPPED)
    assert "Detenido" in browser(world.liaison).get(BOARD).text
    with pytest.raises(Denied):
        uploads.publish_upload(**by)
    assert not dataset.versions.exists()

    uploads.decide_upload(decisions=[{"column": "curp", "do": "drop"}], **by)
    check_here(Upload.objects.get(pk=upload.pk), AT)
    assert (route_of(dataset).position, paces(dataset)["screened"]) == ("dictionary", Pace.DONE)
    uploads.publish_upload(**by)
    assert route_of(dataset).position == "open"


@pytest.mark.slow
@pytest.mark.postgres
def test_the_route_starts_again_with_the_next_file_or_when_it_is_overdue(world: SimpleNamespace) -> None:
    once = add_step(world, AT, title="Convenio", is_binding=True)
    each = add_step(world, AT, is_binding=True, is_repeated=True)
    dataset = worlds.draft(world, AT)
    by: dict[str, Any] = {"dataset": dataset, "actor": world.liaison, "at": AT}
    for step in (once, each):
        actions.tick_step(code=step.code, **by)
    actions.assign_step(code=each.code, responsible="Jurídico", due_on=AT.date(), **by)
    worlds.publish(world, dataset, AT)
    Dataset.objects.filter(pk=dataset.pk).update(due_on=date(2024, 7, 1))
    assert (route_of(dataset).number, route_of(dataset).position) == (1, "open")
    assert route_of(dataset, date(2024, 7, 2)).position == "file"

    second = worlds.keep(world, dataset, AT, MORE)
    again = next(one for one in route_of(dataset).stations if one.step == each)

    assert (again.route.number, again.is_done, again.responsible, again.due_on) == (2, False, "Jurídico", None)
    assert paces(dataset)[once.code] == Pace.DONE
    with pytest.raises(Denied, match="Revisión jurídica"):
        publish(world, second)
    actions.tick_step(code=each.code, **by)
    assert publish(world, second).number == 2


@pytest.mark.slow
def test_a_place_makes_cleaning_bind(world: SimpleNamespace) -> None:
    rows = "".join(f"A-{one},2023-01-{one % 28 + 1:02},{one}\n" for one in range(60))
    version = worlds.keep(world, worlds.draft(world, AT), AT, f"folio,fecha,dias\n{rows}A-99,2023-02-31,4\n")
    assert route_of(version.dataset).position == "cleaned"
    by: dict[str, Any] = {"jurisdiction": world.jurisdiction, "code": "cleaned", "actor": world.coordination, "at": AT}

    actions.save_step(values={"is_binding": True}, **by)
    with pytest.raises(Denied, match="error"):
        publish(world, version)
    actions.remove_step(**by)

    assert publish(world, version).number == 1


def test_a_place_rewords_steps_but_cannot_let_personal_data_pass(world: SimpleNamespace) -> None:
    client, steps = browser(world.coordination), f"{BOARD}pasos/"

    client.post(f"{steps}screened/cambiar/", {"title": "Testar <b>datos</b>", "is_binding": ""})
    client.post(f"{steps}sex/cambiar/", {"title": "Decir si distingue por sexo", "responsible": "Unidad de Género"})

    found = {one.code: one for one in steps_of(world.jurisdiction)}
    assert (found["screened"].is_binding, found["sex"].is_binding) == (True, False)
    assert "Testar &lt;b&gt;datos&lt;/b&gt;" in browser().get(steps).text
    with translation.override("en"):
        assert str(found["sex"]) == "Answer about sex"
    assert client.post(f"{steps}nuevo/", {"title": "PUBLICAR"}).status_code == 422
    for number in range(MOST_OWN_STEPS):
        add_step(world, AT, title=f"Paso {number}")
    with pytest.raises(Refused):
        add_step(world, AT)
    assert_barred(world.coordination, f"{steps}nuevo/", "remove one first")


@pytest.mark.postgres
def test_a_reserved_step_waits_on_the_desk_of_the_coordination(world: SimpleNamespace) -> None:
    step = add_step(world, AT, is_binding=True, is_reserved=True)
    dataset = worlds.draft(world, AT)
    here, client = f"{route_of(dataset).url}{step.code}/", browser(world.coordination)
    assert list_steps_owed(world.coordination, AT) == []
    worlds.keep(world, dataset, AT)

    assert [(one.what, one.is_awaited) for one in list_steps_owed(world.coordination, AT)] == [(step.title, True)]
    assert browser(world.liaison).post(f"{here}hecho/").status_code == 403
    assert client.post(f"{route_of(dataset).url}screened/hecho/").status_code == 403
    assert "Oficio 12" in client.post(f"{here}hecho/", {"note": "Oficio 12"}, follow=True).text
    assert list_steps_owed(world.coordination, AT) == []
    client.post(f"{here}deshacer/")
    assert paces(dataset)[step.code] == Pace.LACKING


@pytest.mark.slow
def test_a_step_with_a_day_is_owed_until_it_is_done(world: SimpleNamespace) -> None:
    dataset, day = worlds.draft(world, AT), AT.date() - timedelta(days=1)

    said = {"responsible": "Sistemas", "due_on": day.isoformat()}
    page = browser(world.liaison).post(f"{route_of(dataset).url}file/asignar/", said, follow=True).text

    assert "Sistemas" in page
    assert [one.due for one in duties_of(world.liaison, AT) if "#paso-file" in one.url] == [day]
    assert list_steps_owed(world.other_liaison, AT) == []
    upload_at(dataset, "waiting")
    assert list_steps_owed(world.liaison, AT) == []


def test_the_board_counts_filters_and_keeps_to_whoever_works_on_each(world: SimpleNamespace) -> None:
    worlds.draft(world, AT, title="Agenda")
    upload_at(worlds.draft(world, AT, title="=Becas", description=""), "undecided")
    client = browser(world.liaison)

    assert [count for *_step, count in client.get(BOARD).context["counts"]] == [0, 0, 1, 1, 0, 0, 0, 0]
    assert [one["title"] for one in client.get(BOARD).context["lines"]] == [["=Becas"], ["Agenda"]]
    assert "Agenda" not in client.get(f"{BOARD}?step=screened").text
    assert "Agenda" in browser(world.coordination).get(f"{BOARD}?text=cultura").text
    assert "Agenda" not in browser(world.other_liaison).get(BOARD).text
    file = client.get("/nl/datos/ruta.csv?step=screened")
    assert [(one["dataset"], one["is_stopped"]) for one in csv.DictReader(io.StringIO(file.text))] == [
        ("'=Becas", "true")
    ]
    assert "no-store" in file["Cache-Control"]


def fill_catalogue(world: SimpleNamespace, count: int) -> None:
    """Add published datasets, each with a column and a file on its way."""
    bodies = [world.institutions.culture, world.institutions.participation]
    said = {"jurisdiction": world.jurisdiction, "state": "published", "by_sex": "no", "created_at": AT}
    made = Dataset.objects.bulk_create(Dataset(title=f"D{n}", institution=bodies[n % 2], **said) for n in range(count))
    versions = Version.objects.bulk_create(Version(dataset=one, rows=1, created_at=AT) for one in made)
    Column.objects.bulk_create(Column(version=one, position=0, name="a") for one in versions)
    Upload.objects.bulk_create(
        Upload(dataset=one.dataset, version=one, size=1, stage="ready", created_at=AT) for one in versions
    )


@pytest.mark.slow
@pytest.mark.postgres
def test_a_thousand_datasets_cost_as_many_queries_as_two(world: SimpleNamespace) -> None:
    client = browser(world.coordination)

    def count_queries() -> list[int]:
        counts = []
        for address in (BOARD, "/nl/datos/ruta.csv", "/nl/datos/inclusion/"):
            client.get(address)
            with CaptureQueriesContext(connection) as asked:
                assert client.get(address).status_code == 200
            counts.append(len(asked))
        return counts

    fill_catalogue(world, 2)
    few = count_queries()
    fill_catalogue(world, 998)

    assert count_queries() == few
    assert client.get(f"{BOARD}?page=20").context["page_obj"].end_index() == 1000


@pytest.mark.slow
@pytest.mark.postgres
def test_the_inclusion_report_counts_what_is_public_and_doubts_a_yes_without_its_column(world: SimpleNamespace) -> None:
    worlds.published(world, AT)
    doubted = worlds.published(world, AT, "sexenio,total\n2018,4\n2024,5\n", title="Apoyos")
    worlds.published(world, AT, title="Becas", by_sex="no", sex_plan="Se preguntará desde enero.")
    worlds.draft(world, AT, title="Secreto", by_sex="no")

    answer = browser().get(reverse("catalogue:inclusion", args=["nl"]))

    assert "<strong>2 de 3</strong>" in answer.text
    assert {one.title for one in answer.context["lacking"]} == {"Apoyos", "Becas"}
    assert "Se preguntará desde enero." in answer.text
    assert "ninguna columna" in browser(world.liaison).get(route_of(doubted).url).text
    (row,) = csv.DictReader(io.StringIO(browser().get("/nl/datos/inclusion.csv").text))
    assert (row["institution"], row["of_people"], row["disaggregated"]) == ("Secretaría de Cultura", "3", "2")
    assert doubted.current
    doubted.current.columns.filter(name="total").update(role="sex")
    assert not any(one.said.warning for one in route_of(doubted).stations)
