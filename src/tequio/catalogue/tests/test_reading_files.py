"""The files of a version: their bytes, their headers, what describes them, and how a machine makes them again."""

from __future__ import annotations

import csv
import fcntl
import hashlib
import io
import json
import os
import re
import shutil
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import openpyxl
import pytest
from django.db import connection
from django.test import Client

from tequio.catalogue.actions.versions import describe_columns, withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Version
from tequio.catalogue.queries import copies
from tequio.catalogue.reading import vocab
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_reading import ODD
from tequio.catalogue.views import sending
from tequio.files import disk
from tequio.kit.table import MARK
from tequio.people.tests import worlds as places
from tequio.tables.store import files as store
from tequio.web import turns

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
NAMES = next(csv.reader(io.StringIO(ODD)))
ROWS = ("csv", "xlsx", "json", "parquet", "excel.csv", "rows.parquet", "cells.parquet")
DESCRIBING = ("diccionario.csv", "schema.json", "datapackage.json", "datos.csv-metadata.json", "croissant.json")
pytestmark = pytest.mark.django_db


@pytest.fixture
def world(settings: Any, tmp_path: Path) -> SimpleNamespace:
    settings.COPIES_ROOT, settings.FILES_ROOT = tmp_path / "copies", tmp_path / "files"
    return places.nuevo_leon(AT)


@pytest.fixture
def version(world: SimpleNamespace) -> Version:
    return worlds.publish(world, worlds.draft(world, AT), AT, ODD)


def get(version: Version, name: str, **headers: str) -> Any:
    return Client().get(version.get_absolute_url() + name, headers=headers)


def read(version: Version, name: str) -> bytes:
    answer = get(version, name)
    assert answer.status_code == 200
    return b"".join(answer)


@pytest.mark.slow
@pytest.mark.postgres
def test_each_file_has_its_length_its_tag_and_no_life_in_a_cache(version: Version) -> None:
    stored = dict(version.distributions.values_list("shape", "sha256"))
    for ending in ROWS:
        answer = get(version, f"datos.{ending}", accept_encoding="gzip")
        body, head = b"".join(answer), Client().head(f"{version.get_absolute_url()}datos.{ending}")

        assert int(answer["Content-Length"]) == int(head["Content-Length"]) == len(body)
        assert hashlib.sha256(body).hexdigest() == stored.get(ending) or ending not in stored
        assert (answer["Cache-Control"], answer["Access-Control-Allow-Origin"]) == ("public, no-cache", "*")
        assert answer["Content-Disposition"] == f'attachment; filename="solicitudes-de-informacion-v1.{ending}"'
        assert answer["ETag"][0] == '"'
        assert get(version, f"datos.{ending}", if_none_match=answer["ETag"]).status_code == 304


@pytest.mark.slow
def test_a_spreadsheet_gets_text_as_text_and_a_program_the_very_cells(version: Version) -> None:
    sheet = openpyxl.load_workbook(io.BytesIO(read(version, "datos.csv?formato=xlsx"))).worksheets[0]
    marked = read(version, "datos.excel.csv").decode()

    assert [one.value for one in sheet[4]] == [
        "=1+1",
        "01001",
        2023,
        1234.5,
        datetime.fromisoformat("2023-01-16"),
        datetime.fromisoformat("2023-01-16T10:30"),
        True,
        "12345678901234567",
    ]
    assert {one.data_type for one in (sheet["A4"], sheet["H1"])} == {"s"}
    assert marked.startswith(f"{MARK}Nota <b>x</b>,Clave municipio,Año,")
    assert [one[0] for one in csv.reader(io.StringIO(marked))][3] == "'=1+1"
    first = json.loads(read(version, "datos.json"), parse_float=Decimal)[2]
    cells = ["=1+1", "01001", 2023, Decimal("1234.5"), "2023-01-16", "2023-01-16T10:30:00", True, "12345678901234567"]
    assert first == dict(zip(NAMES, cells, strict=True))


@pytest.mark.slow
def test_a_corrected_title_reaches_the_workbook_and_every_description(world: SimpleNamespace, version: Version) -> None:
    before = get(version, "datos.xlsx")["ETag"]
    words = {"fecha": {"title": "Día de ingreso", "description": "Cuando llegó", "unit": "días"}}

    describe_columns(version=version, words=words, reason="Faltaba.", actor=world.liaison, at=AT)

    assert get(version, "datos.xlsx", if_none_match=before).status_code == 200
    assert openpyxl.load_workbook(io.BytesIO(read(version, "datos.xlsx"))).worksheets[0]["E1"].value == "Día de ingreso"
    for name in DESCRIBING:
        assert all(one in read(version, name).decode() for one in words["fecha"].values()), name


@pytest.mark.slow
def test_what_is_too_large_for_a_workbook_leads_to_the_csv_for_excel(version: Version, monkeypatch: Any) -> None:
    monkeypatch.setattr(vocab, "MOST_WORKBOOK_CELLS", 31)

    for name in ("datos.xlsx", "datos.csv?formato=xlsx", "datos.excel.csv?formato=xlsx"):
        assert get(version, name)["Location"] == f"{version.get_absolute_url()}datos.excel.csv"
    assert "datos.xlsx" not in get(version, "").text


def test_the_standards_tell_the_csv_that_is_served(version: Version, settings: Any) -> None:
    served = read(version, "datos.csv")
    header, *rows = csv.reader(io.StringIO(served.decode(), newline=""))
    schema, package, csvw, croissant = (json.loads(read(version, name)) for name in DESCRIBING[1:])
    (resource,), (file,), columns = package["resources"], croissant["distribution"], csvw["tableSchema"]["columns"]
    forms = {"integer": r"-?\d+", "number": r"-?\d+\.\d+", "date": r"\d{4}-\d\d-\d\d", "boolean": "true|false"}
    forms |= {"datetime": forms["date"] + r"T\d\d:\d\d:\d\d", "string": "(?s).+"}

    assert {one["type"] for one in schema["fields"]} == set(forms)
    for at, field in enumerate(schema["fields"]):
        assert all(re.fullmatch(forms[field["type"]], row[at]) for row in rows if row[at]), field
    assert header == NAMES == [one["name"] for one in schema["fields"]] == [one["titles"] for one in columns]
    assert header == [one["source"]["extract"]["column"] for one in croissant["recordSet"][0]["field"]]
    assert all(re.fullmatch(r"(?!_)(\w|%[0-9A-F]{2})+", one["name"], re.ASCII) for one in columns)
    assert not any(row[0].startswith(csvw["dialect"]["commentPrefix"]) for row in rows)
    assert (resource["schema"], resource["bytes"]) == (schema, len(served))
    assert resource["hash"] == f"sha256:{file['sha256']}" == f"sha256:{hashlib.sha256(served).hexdigest()}"
    assert {resource["path"], csvw["url"], file["contentUrl"]} == {
        f"{settings.BASE_URL}{version.get_absolute_url()}datos.csv"
    }


@pytest.mark.slow
def test_dcat_leads_to_the_dataset_and_to_files_that_are_there(world: SimpleNamespace, settings: Any) -> None:
    dataset, draft = worlds.published(world, AT, covers_from=date(2022, 1, 1)), worlds.draft(world, AT)

    told = Client().get(f"/nl/datos/{dataset.public_id}/dcat.jsonld").json()

    assert Client().get(told["@id"].removeprefix(settings.BASE_URL))["Location"] == dataset.get_absolute_url()
    assert told["dct:temporal"]["dcat:startDate"]["@value"] == "2022-01-01"
    assert len(told["dcat:distribution"]) == 5
    for one in told["dcat:distribution"]:
        answer = Client().get(one["dcat:downloadURL"]["@id"].removeprefix(settings.BASE_URL))
        assert one["dcat:mediaType"]["@id"].endswith(answer["Content-Type"].partition(";")[0])
    assert Client().get(f"/nl/datos/{draft.public_id}/dcat.jsonld").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("take_back", [withdraw_version, erase_version])
def test_a_version_that_was_taken_back_gives_its_reason_and_hash_even_to_whoever_holds_its_tag(
    world: SimpleNamespace, version: Version, take_back: Any
) -> None:
    names = [*(f"datos.{one}" for one in ROWS), *DESCRIBING, "diccionario/"]
    tags = {name: get(version, name).get("ETag", "") for name in names}

    take_back(version=version, reason="Se equivocó el área.", actor=world.liaison, at=AT)

    for name, tag in tags.items():
        answer = get(version, name, if_none_match=tag)
        assert answer.status_code == 410, name
        assert "Se equivocó el área." in answer.text
        assert version.sha256 in answer.text


def test_slow_clients_leave_a_thread_to_the_pages(version: Version, monkeypatch: Any, settings: Any) -> None:
    settings.WEB_THREADS = 3
    monkeypatch.setattr(sending, "SHORT", 10)
    monkeypatch.setattr(turns, "QUICK", 0)
    first, second = get(version, "datos.csv"), get(version, "datos.parquet")

    third = get(version, "datos.csv")

    assert (third.status_code, third["Retry-After"], third["Cache-Control"]) == (503, "10", "no-store")
    assert "espera su turno" in third.text
    assert get(version, "datos.csv", if_none_match=first["ETag"]).status_code == 304
    assert b"".join(first) == read(version, "datos.csv")
    assert b"".join(second).startswith(b"PAR1")


def test_one_file_is_made_at_a_time_and_only_once(version: Version, settings: Any) -> None:
    made = read(version, "datos.json")
    maker = os.open(settings.COPIES_ROOT, os.O_RDONLY)
    fcntl.flock(maker, fcntl.LOCK_EX)

    waiting, again = get(version, "datos.xlsx", accept="*/*"), read(version, "datos.json")
    os.close(maker)

    assert (waiting.status_code, waiting["Refresh"], waiting.json()["status"]) == (503, "5", 503)
    assert again == made
    assert read(version, "datos.xlsx").startswith(b"PK")


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_many_threads_find_one_database_made_of_the_stored_files(version: Version, monkeypatch: Any) -> None:
    shutil.rmtree(copies.copies_folder(version))
    (copies.copies_folder(version) / ".making-database").mkdir(parents=True)  # of a maker who was killed
    made, make = [], store.provide_database
    monkeypatch.setattr(store, "provide_database", lambda path: made.append(path) or make(path))

    def provide(_number: int) -> Path:
        try:
            return copies.provide_database(version)
        finally:
            connection.close()

    with ThreadPoolExecutor(4) as pool:
        found = set(pool.map(provide, range(4)))

    assert len(made) == 1
    assert found == set(copies.copies_folder(version).iterdir())
    assert "Peñón" in get(version, "").text


@pytest.mark.slow
@pytest.mark.parametrize("lost", [None, 0, 1], ids=["missing", "of its size", "cut"])
def test_stored_bytes_that_are_lost_or_damaged_are_named_and_nothing_is_made_of_them(
    version: Version, lost: int | None
) -> None:
    shutil.rmtree(copies.copies_folder(version))
    size = (path := disk.path_of(version.sha256)).stat().st_size
    path.unlink()
    if lost is not None:
        path.write_bytes(bytes(size - lost))

    answers = [get(version, name) for name in ("datos.json", "datos.xlsx" if lost == 0 else "datos.parquet")]

    assert [(one.status_code, version.sha256 in one.text) for one in answers] == [(503, True)] * 2
    assert "Las filas no se pueden leer" in get(version, "").text
    assert list(copies.copies_folder(version).iterdir()) == []
    assert read(version, "datos.csv")
