"""What is not public yet: who sees it, and that what was written of it is not lost on the way."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client

from tequio.catalogue import actions
from tequio.catalogue.inventory import actions as inventory
from tequio.catalogue.inventory.models import Holding
from tequio.catalogue.machines.models import Source
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.planning.actions import WORKFLOW
from tequio.catalogue.route.actions import assign_step
from tequio.catalogue.route.slots import list_steps_owed
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, send_file
from tequio.catalogue.tests.worlds_planning import add_line, draft_plan
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.catalogue.uploads import actions as uploads
from tequio.catalogue.usage.actions import propose_reuse
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as places

pytestmark = pytest.mark.slow

SAID = {"asistentes": {"description": "Quienes firmaron la lista.", "unit": "personas"}}


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


def read_words(version: Version | None) -> dict[str, dict[str, str]]:
    assert version
    return {"asistentes": dict(version.columns.values("description", "unit").get(name="asistentes"))}


@pytest.mark.postgres
@pytest.mark.parametrize("role", ["civil-society", "citizen", "facilitation"])
def test_a_seat_that_does_not_speak_for_an_institution_sees_none_of_its_drafts_and_owes_nothing(
    world: SimpleNamespace, at: datetime, role: str
) -> None:
    body, seated = world.institutions.culture, Client()
    seat = places.officer(body, role, "asiento@nl.example", at, world.coordination)
    seated.force_login(seat.user)
    dataset, plan = worlds.draft(world, at, title="Reservado"), draft_plan(world, at, at.year + 1)
    add_line(world, plan, at, title="Reservado")
    values = {"title": "Reservado", "institution": body}
    line = inventory.WORKFLOW.draft(kind=Holding, jurisdiction=world.jurisdiction, values=values, **world.by)
    assign_step(dataset=dataset, code="file", due_on=date(at.year, 12, 1), **world.by)
    Source.objects.create(dataset=dataset, url="https://datos.example/a.csv", failures=1, created_at=at)
    public = worlds.published(world, at, rows("Cine"), frequency="daily")
    propose_reuse(dataset=public, kind="story", title="Nota", url="https://diario.example/nota", **world.by)
    add_line(world, promised := draft_plan(world, at), at)
    WORKFLOW.publish(item=promised, **world.by)
    pages = ["/nl/datos/ruta/", "/nl/datos/ruta.csv", "/nl/inventario-de-datos/", line.get_absolute_url()]
    pages += [plan.get_absolute_url(), f"/nl/planes-de-publicacion/{plan.public_id}/conjuntos.csv"]
    forms = ["/nl/planes-de-publicacion/nuevo/", "/nl/datos/inventario/agregar/", "/nl/datos/inventario/traer/"]

    assert [one for one in pages if "Reservado" in world.browser.get(one).text] == pages
    assert [one for one in pages if "Reservado" in seated.get(one).text] == []
    assert [seated.get(one).status_code for one in forms] == [403] * 3
    later = at + timedelta(days=3)
    assert len(duties_of(world.liaison, later)) == 5
    assert [one.what for one in duties_of(seat, later)] == []


def test_a_desk_reads_only_the_datasets_that_may_ask_for_something(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, *_others = (worlds.draft(world, at) for _one in range(4))
    assign_step(dataset=first, code="file", due_on=date(at.year, 12, 1), **world.by)
    read, make = [], Dataset.from_db
    counted = classmethod(lambda _kind, *row, fetch_mode: read.append(row) or make(*row, fetch_mode=fetch_mode))
    monkeypatch.setattr(Dataset, "from_db", counted)

    assert (len(list_steps_owed(world.liaison, at)), len(read)) == (1, 1)


@pytest.mark.postgres
def test_the_dictionary_of_a_file_passes_to_the_file_that_corrects_it(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.draft(world, at)
    actions.describe_columns(version=worlds.keep(world, dataset, at, rows("Cine")), words=SAID, **world.by)

    assert read_words(worlds.keep(world, dataset, at, rows("Cine", "Danza"))) == SAID


def test_the_dictionary_of_a_withdrawn_version_passes_to_the_next(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.draft(world, at)
    first = worlds.publish(world, dataset, at, rows("Cine"))
    actions.describe_columns(version=first, words=SAID, reason="Faltaba.", **world.by)
    actions.withdraw_version(version=first, reason="Tenía un error.", **world.by)

    assert read_words(worlds.keep(world, dataset, at, rows("Danza"))) == SAID


def test_the_dictionary_outlasts_another_check_of_its_file(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.draft(world, at)
    upload = check_here(send_file(world, dataset, at, rows("Cine", "Danza")), at)
    assert upload.version
    actions.describe_columns(version=upload.version, words=SAID, **world.by)

    upload = uploads.decide_upload(upload=upload, decisions=[{"column": "taller", "do": "drop"}], **world.by)
    upload = check_here(upload, at)

    assert read_words(upload.version) == SAID
    assert [(one, one.columns.count()) for one in dataset.versions.all()] == [(upload.version, 1)]


def test_a_correction_is_not_undone_by_the_version_that_waited_meanwhile(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.draft(world, at)
    first, waiting = worlds.publish(world, dataset, at, rows("Cine")), worlds.keep(world, dataset, at, rows("Danza"))
    actions.describe_columns(version=waiting, words={"asistentes": {"unit": "familias"}}, **world.by)

    actions.describe_columns(version=first, words=SAID, reason="Faltaba.", **world.by)

    assert read_words(waiting) == {"asistentes": SAID["asistentes"] | {"unit": "familias"}}
    assert read_words(first) == SAID


@pytest.mark.postgres
def test_a_corrected_file_gets_the_map_that_the_faulty_one_could_not(world: SimpleNamespace, at: datetime) -> None:
    dataset = worlds.draft(world, at)
    faulty = worlds.publish(world, dataset, at, worlds.PARKS.replace("25.6", "norte "))
    assert faulty.columns.get(name="latitud").role == ""

    corrected = worlds.keep(world, dataset, at, worlds.PARKS)

    assert list(corrected.columns.values_list("role", flat=True))[2:] == ["latitude", "longitude"]
