"""The package for the national platform holds the version as it was published, and leaves with it."""

from __future__ import annotations

import csv
import hashlib
import io
import tracemalloc
import zipfile
from datetime import UTC, date, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.test import Client
from django.urls import reverse

from tequio.catalogue.actions.versions import withdraw_version
from tequio.catalogue.maps.queries import shapefiles
from tequio.catalogue.tests import worlds
from tequio.files import actions as files
from tequio.files import disk
from tequio.files.queries import incoming_folder
from tequio.kit.table import MARK
from tequio.people.tests import worlds as places

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> SimpleNamespace:
    return places.nuevo_leon(AT)


@pytest.mark.postgres
def test_it_holds_the_rows_the_dictionary_and_the_metadata_under_ascii_names(world: SimpleNamespace) -> None:
    said = {"title": '=Niñez "año"/2024', "frequency": "quarterly", "covers_from": date(2022, 1, 1)}
    version = worlds.publish(world, worlds.draft(world, AT, **said), AT)
    version.columns.filter(name="dias").update(description="Días hábiles")
    client = Client(HTTP_ACCEPT_LANGUAGE="en")

    answer = client.get(reverse("catalogue:package_zip", args=version.address))

    with zipfile.ZipFile(io.BytesIO(b"".join(answer))) as package:
        assert package.testzip() is None
        held = {name.removeprefix("ninez_ano2024_v1"): package.read(name) for name in package.namelist()}
    assert set(held) == {".csv", "_diccionario.csv", "_metadatos.csv"}
    assert held[".csv"] == b"".join(client.get(reverse("catalogue:download", args=[*version.address, "csv"])))
    assert (
        held["_diccionario.csv"]
        == Client().get(reverse("catalogue:dictionary_file", args=[*version.address, "csv"])).content
    )
    assert "Días hábiles" in held["_diccionario.csv"].decode()
    sheet = dict(list(csv.reader(io.StringIO(held["_metadatos.csv"].decode("utf-8-sig")))))
    assert sheet["ds:title"] == "'" + str(said["title"])
    assert (sheet["ds:accrualPeriodicity"], sheet["ds:temporal"]) == ("R/P3M", "2022-01-01/..")
    assert sheet["ds:modified"] == "2024-06-24T12:00:00-06:00"
    assert sheet["spdx:checksum"] == f"sha256:{hashlib.sha256(held['.csv']).hexdigest()}"
    assert "4 columnas no tienen descripción" in Client().get(reverse("catalogue:package", args=version.address)).text


@pytest.mark.slow
def test_a_map_comes_with_its_shapefile_and_a_sheet_that_excel_opens(world: SimpleNamespace, monkeypatch: Any) -> None:
    version, other = (worlds.published(world, AT, worlds.PARKS, title=one).current for one in ("Árboles", "Otro"))

    package = zipfile.ZipFile(io.BytesIO(Client().get(f"{version.get_absolute_url()}paquete.zip").getvalue()))

    shapes, text = package.read("arboles_v1.shp.zip"), package.read("arboles_v1_shp_metadatos.csv").decode()
    sheet = dict(list(csv.reader(io.StringIO(text))))
    assert (text[0], sheet["ds:title"], int(sheet["rs:byteSize"])) == (MARK, "Árboles", len(shapes))
    assert Client().get(urlsplit(sheet["rs:downloadURL"]).path).getvalue() == shapes
    assert sheet["rs:description"].endswith("/v1/diccionario.csv")
    shown = Client().get(reverse("catalogue:package", args=version.address)).context["members"]
    assert sorted(name for _words, name in shown) == sorted(package.namelist())
    monkeypatch.setattr(shapefiles, "LARGEST", 100)
    without = zipfile.ZipFile(io.BytesIO(Client().get(f"{other.get_absolute_url()}paquete.zip").getvalue()))
    assert (len(without.namelist()), "2 GB" in without.read("LEEME.txt").decode()) == (4, True)


def test_it_is_gone_with_its_version(world: SimpleNamespace) -> None:
    version = worlds.publish(world, worlds.draft(world, AT), AT)

    withdraw_version(version=version, reason="Tenía errores.", actor=world.coordination, at=AT)

    for name in ("catalogue:package", "catalogue:package_zip"):
        assert Client().get(reverse(name, args=version.address)).status_code == 410


@pytest.mark.slow
@pytest.mark.postgres
def test_a_large_file_passes_through_little_memory(world: SimpleNamespace) -> None:
    version = worlds.publish(world, worlds.draft(world, AT), AT)
    rows = b"".join(hashlib.sha256(b"%d" % one).hexdigest().encode() + b"\n" for one in range(2000)) * 150
    (path := Path(incoming_folder(), "large.csv")).write_bytes(rows)
    sha256 = hashlib.sha256(rows).hexdigest()
    blob = files.keep_bytes(path=path, sha256=sha256, media_type="text/csv", actor=world.liaison, at=AT)
    version.distributions.filter(shape="csv").update(blob=blob, size=blob.size)
    client, address = Client(), reverse("catalogue:package_zip", args=version.address)
    client.head(address)

    tracemalloc.start()
    size = sum(len(piece) for piece in client.get(address))
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()

    assert size > 9_000_000
    assert peak < 3_000_000


@pytest.mark.slow
@pytest.mark.parametrize("left", [None, b"folio\n"], ids=["missing", "cut"])
def test_none_is_made_of_a_damaged_file(
    world: SimpleNamespace, settings: Any, tmp_path: Path, left: bytes | None
) -> None:
    settings.FILES_ROOT, settings.FILE_UPLOAD_TEMP_DIR = tmp_path, tmp_path / "tmp"
    version = worlds.publish(world, worlds.draft(world, AT), AT)
    (path := disk.path_of(sha256 := version.distributions.get(shape="csv").sha256)).unlink()
    if left:
        path.write_bytes(left)

    answer = Client().get(reverse("catalogue:package_zip", args=version.address))

    assert answer.status_code == 503
    assert sha256 in answer.text
