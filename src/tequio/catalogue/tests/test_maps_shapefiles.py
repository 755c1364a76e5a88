"""The Shapefile of a version holds what the format can, and says what it could not."""

from __future__ import annotations

import csv
import io
import json
import re
import shutil
from datetime import date, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from zipfile import ZipFile

import pytest
import shapefile
import shapely
from django.test import Client
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st
from pyogrio import raw

from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.maps.queries import shapefiles
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import copies_folder
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart
from tequio.people.models import Jurisdiction
from tests.chance import tries

SHELL, HOLE = [[0, 0], [9, 0], [9, 9], [0, 9], [0, 0]], [[2, 2], [2, 4], [4, 4], [4, 2], [2, 2]]
ISLAND, LINE = [[20, 0], [20, 5], [25, 5], [25, 0]], [[0, 0, 540], [1, 1, 560]]  # clockwise and open; with heights


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path, at: datetime) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, at)


def publish(world: SimpleNamespace, rows: list[list[Any]]) -> Version:
    csv.writer(text := io.StringIO()).writerows(rows)
    return worlds.published(world, world.by["at"], text.getvalue(), title="Niñez").current


def get(version: Version) -> Any:
    return Client().get(reverse("catalogue:shapefile", args=version.address), headers={"Accept-Language": "en"})


def unpack(version: Version, folder: Path) -> Path:
    ZipFile(io.BytesIO(get(version).getvalue())).extractall(folder / "zip")
    return folder / "zip"


def shape(kind: str, coordinates: Any) -> dict[str, Any]:
    return {"type": kind, "coordinates": coordinates}


@pytest.mark.slow
def test_each_kind_of_geometry_has_its_file_and_every_row_is_in_one(world: SimpleNamespace, tmp_path: Path) -> None:
    mixed = {"type": "GeometryCollection", "geometries": [shape("Point", [3, 4]), shape("LineString", LINE)]}
    areas = [shape("Polygon", [SHELL, HOLE]), shape("MultiPolygon", [[SHELL[::-1], HOLE[::-1]], [ISLAND]])]
    others = [mixed, shape("Point", [0, 125]), shape("MultiPoint", [[1, 2], [5, 6]])]

    folder = unpack(publish(world, [["geometria"], *([json.dumps(one)] for one in areas + others)]), tmp_path)

    found = {}
    for path in folder.glob("*.shp"):
        told, _ids, shapes, (numbers,) = raw.read(path)
        assert told["crs"] == "EPSG:4326"
        found[path.stem] = dict(zip(numbers.tolist(), shapely.from_wkb(shapes), strict=True))
    holed = shapely.Polygon(SHELL[::-1], [HOLE[::-1]])
    assert found == {
        "ninez_v1_puntos": {3: shapely.MultiPoint([(3, 4)]), 4: None, 5: shapely.MultiPoint([(1, 2), (5, 6)])},
        "ninez_v1_lineas": {3: shapely.LineString([(0, 0), (1, 1)])},
        "ninez_v1_poligonos": {1: holed, 2: shapely.MultiPolygon([holed, shapely.Polygon(ISLAND)])},
    }
    assert "sin geometría: 1." in (folder / "LEEME.txt").read_text(encoding="utf-8")


@pytest.mark.slow
def test_cells_keep_their_values_or_it_is_said(world: SimpleNamespace, tmp_path: Path) -> None:
    header = ["=Descripción larga", "descripcion_corta", "fila", "monto", "exacto", "día", "hora", "vale", "lat", "lon"]
    first = ["ñ" * 200, "01001", -7, "1234.50", "12345678901234.5678", "1899-12-31", "2023-01-16 10:30:00", "true"]
    second = ["Peñón", "19039", 0, "-0.25", "0.1", "2024-02-29", "2024-02-29 23:59:59", "false"]
    version = publish(world, [header, *([*one, 25.68, -100.32] for one in (first, second, [""] * 8))])

    folder = unpack(version, tmp_path)

    with shapefile.Reader(folder / "ninez_v1.shp") as read:
        assert [list(one) for one in read.records()] == [
            [1, "ñ" * 125 + "…", "01001", -7, 1234.5, first[4], date(1899, 12, 31), "2023-01-16T10:30:00", True],
            [2, "Peñón", "19039", 0, -0.25, "0.1000", date(2024, 2, 29), "2024-02-29T23:59:59", False],
            [3, "", "", None, None, "", None, "", None],
        ]
    with (folder / "columnas.csv").open(encoding="utf-8-sig", newline="") as file:
        assert [(one["campo"], one["columna"], one["nota"]) for one in csv.DictReader(file)][:6] == [
            ("fila_2", "", ""),
            ("descripcio", "'=Descripción larga", "Textos recortados: 1."),
            ("descripc_2", "descripcion_corta", ""),
            ("fila", "fila", ""),
            ("monto", "monto", ""),
            ("exacto", "exacto", "Va como texto, para no perder ningún dígito."),
        ]


def test_past_a_limit_columns_are_named_or_the_file_is_refused(
    world: SimpleNamespace, tmp_path: Path, monkeypatch: Any
) -> None:
    version = worlds.published(world, world.by["at"], worlds.PARKS).current
    with monkeypatch.context() as full:
        full.setattr(shutil, "disk_usage", lambda _folder: SimpleNamespace(free=40_000_000))
        assert get(version).status_code == 503
    monkeypatch.setattr(shapefiles, "MOST_FIELDS", 2)

    folder = unpack(version, tmp_path)

    assert ",arboles,,No cupo." in (folder / "columnas.csv").read_text(encoding="utf-8")
    assert "quedaron fuera: 1." in (folder / "LEEME.txt").read_text(encoding="utf-8")
    shutil.rmtree(copies_folder(version))
    monkeypatch.setattr(shapefiles, "LARGEST", 100)
    assert ((refused := get(version)).status_code, "2 GB" in refused.json()["detail"]) == (422, True)


@pytest.mark.slow
def test_only_a_map_that_stands_offers_one(world: SimpleNamespace, at: datetime) -> None:
    parks, plain = (worlds.published(world, at, one).current for one in (worlds.PARKS, worlds.REQUESTS))
    offered = [
        [name in Client().get(one.get_absolute_url()).text for name in ("datos.shp.zip", "datos.geojson")]
        for one in (parks, plain)
    ]
    assert (offered, get(parks).status_code, get(plain).status_code) == ([[True] * 2, [False] * 2], 200, 404)
    Jurisdiction.objects.update(unused_parts=["catalogue"])
    assert get(parks).status_code == 200
    Jurisdiction.objects.update(unused_parts=[])

    erase_version(version=parks, reason="Tenía datos personales.", **world.by)

    assert get(parks).status_code == 410


@pytest.mark.slow
@tries(200)
@given(st.lists(st.text("aA1_ ñ€", max_size=13) | st.text() | st.sampled_from(["a", "a_2", "c"]), max_size=30))
def test_any_names_become_different_names_of_dbase(names: list[str]) -> None:
    short = shapefiles.shorten_names(names)

    assert len({one.lower() for one in short}) == len(names)
    assert all(re.fullmatch(r"[A-Za-z][A-Za-z0-9_]{0,9}", one) for one in short)
    assert shapefiles.shorten_names(short) == short
