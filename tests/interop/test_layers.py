"""OGC API Features, as the standard's schemas, GDAL, OWSLib and QGIS read it: each must get the rows of the CSV."""

from __future__ import annotations

import json
import math
import re
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing
from functools import cache
from pathlib import Path
from typing import Any

import pyogrio
import pytest
import schemathesis
import shapely
import yaml
from hypothesis import HealthCheck, given
from jsonschema import Draft202012Validator
from openapi_spec_validator import OpenAPIV30SpecValidator
from owslib.ogcapi.features import Features
from referencing import Registry
from referencing.jsonschema import DRAFT202012
from schemathesis.specs.openapi.checks import negative_data_rejection, positive_data_acceptance
from shapely.geometry import shape

from tests.chance import tries
from tests.interop.served import Demo, Published, fetch
from tests.programs import find_reference, need, run, run_qgis

pytestmark = pytest.mark.slow

KINDS = ("Point", "LineString", "Polygon")
BOX = (-101.69, 21.11, -101.66, 21.14)  # it holds a part of each of the demo's layers
Rows = dict[int, tuple[Any, dict[str, Any]]]  # by id: the geometry, and the other cells
_READERS: dict[str, Callable[[Any], Any]] = {
    "string": lambda cell: cell,
    "integer": int,
    "number": float,
    "boolean": lambda cell: cell in ("true", True),
    "date": lambda cell: str(cell)[:10],
}


@pytest.fixture(autouse=True)
def no_proxy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("no_proxy", "*")


@pytest.fixture(scope="module")
def layers(demo: Demo) -> dict[str, Published]:
    """A layer of each kind, of the town in which BOX lies."""
    placed = ((read_truth(one)[1][0], one) for one in demo.tables if one.has_map)
    return {first.geom_type: one for first, one in placed if first.distance(shapely.box(*BOX)) < 1}


def read_truth(layer: Published) -> Rows:
    """Return the rows of the signed CSV."""
    where = {one["role"]: one["name"] for one in layer.columns}
    rows = {}
    for number, row in enumerate(layer.read_csv(), start=1):
        if "geometry" in where:
            place = shapely.from_geojson(row[where["geometry"]])
        else:
            degrees = row[where["longitude"]], row[where["latitude"]]
            place = shapely.Point(*map(float, degrees)) if all(degrees) else None
        rows[number] = place, type_cells(layer, row)
    return rows


def type_cells(layer: Published, row: Any) -> dict[str, Any]:
    """Return the cells that are no place, alike whoever read them. Text must have stayed text."""
    told = (one for one in layer.columns if one["role"] not in ("geometry", "latitude", "longitude"))
    return {one["name"]: _READERS[one["kind"]](row[one["name"]]) for one in told}


def keep_in_box(rows: Rows) -> Rows:
    kept = {number: row for number, row in rows.items() if row[0] and row[0].intersects(shapely.box(*BOX))}
    assert 0 < len(kept) < len(rows)
    return kept


def locate(demo: Demo, layer: Published) -> str:
    return f"{demo.url}/{layer.place}/capas/collections/{layer.public_id}"


def follow(address: str | None) -> Iterator[dict[str, Any]]:
    while address:
        yield (page := json.loads(fetch(address)))
        address = next((one["href"] for one in page["links"] if one["rel"] == "next"), None)


def read_features(layer: Published, features: list[dict[str, Any]]) -> Rows:
    return {
        one["id"]: (one["geometry"] and shape(one["geometry"]), type_cells(layer, one["properties"]))
        for one in features
    }


@cache
def load_schema(name: str) -> Any:
    text = find_reference("schemas", "oapif", "core", "openapi", "schemas", name).read_text()
    # They write the type "null" without its quotation marks, which YAML takes for no value.
    return DRAFT202012.create_resource(yaml.safe_load(re.sub(r"(?m)(type: |- )null *$", r'\1"null"', text)))


def find_faults(name: str, document: Any) -> list[str]:
    schema, registry = load_schema(f"{name}.yaml").contents, Registry(retrieve=load_schema)
    checker = Draft202012Validator(schema, registry=registry, format_checker=Draft202012Validator.FORMAT_CHECKER)
    return [one.message[:200] for one in checker.iter_errors(document)]


def test_every_answer_is_valid_by_the_schemas_of_the_standard(demo, layers) -> None:
    root = f"{demo.url}/datos/capas/"
    asked = [("landingPage", root), ("confClasses", f"{root}conformance")]
    for here in (locate(demo, layers[kind]) for kind in KINDS):
        asked += [("collection", here), ("featureCollectionGeoJSON", f"{here}/items?limit=10")]
        asked += [("featureGeoJSON", f"{here}/items/1")]
    asked += [("featureGeoJSON", f"{locate(demo, layers['Point'])}/items/400"), ("collections", f"{root}collections")]

    assert {address: found for name, address in asked if (found := find_faults(name, json.loads(fetch(address))))} == {}


def test_those_schemas_refuse_what_is_wrong(demo, layers) -> None:
    here = locate(demo, layers["Polygon"])
    collection, page = json.loads(fetch(here)), json.loads(fetch(f"{here}/items?limit=1"))
    collection["extent"]["spatial"]["bbox"][0].pop()
    del page["links"][0]["href"], page["features"][0]["geometry"]["coordinates"][0][2:]

    assert len(find_faults("collection", collection)) == 1
    assert len(find_faults("featureCollectionGeoJSON", page)) == 2


def test_each_service_offers_the_datasets_with_a_map_and_no_other(demo) -> None:
    mapped = [one for one in demo.datasets if one.has_map]
    for place in ("datos", *{one.place for one in demo.datasets}):
        offered = [one for page in follow(f"{demo.url}/{place}/capas/collections") for one in page["collections"]]

        expected = [(one.public_id, one.title) for one in mapped if place in ("datos", one.place)]
        assert [(one["id"], one["title"]) for one in offered] == sorted(expected)


def test_every_link_of_a_collection_to_this_site_opens(demo, layers) -> None:
    links = json.loads(fetch(locate(demo, layers["Point"])))["links"]

    ours = [one for one in links if one["rel"] != "license"]
    assert {one["href"].startswith(f"{demo.url}/") for one in ours} == {True}
    assert all(fetch(one["href"]) for one in ours)


def test_its_document_is_openapi_3_0(demo) -> None:
    document = json.loads(fetch(f"{demo.url}/{demo.place}/capas/api"))

    assert list(OpenAPIV30SpecValidator(document).iter_errors()) == []
    assert list(OpenAPIV30SpecValidator(document | {"openapi": "3.1.0"}).iter_errors())


def excuse_checks(query: dict[str, Any]) -> list[Any]:
    """Return the checks that the standard itself overrules for a request; the room's tests hold these answers."""
    excused = []
    # Its schemas for the two take any text and any numbers, of which most must be refused.
    if "datetime" in query or "bbox" in query:
        excused.append(positive_data_acceptance)
    if re.fullmatch("[0-9]+", limit := str(query.get("limit"))) and int(limit) > 10_000:
        excused.append(negative_data_rejection)  # /req/core/fc-limit-response-1: it is no error
    return excused


@pytest.mark.parametrize("mode", list(schemathesis.GenerationMode), ids=lambda mode: mode.value)
def test_no_request_gets_an_answer_that_its_document_does_not_declare(demo, layers, mode) -> None:
    schema = schemathesis.openapi.from_url(f"{demo.url}/datos/capas/api")
    ids, statuses = [one.public_id for one in layers.values()], set()

    def hammer(operation: Any) -> None:
        @given(case=operation.as_strategy(generation_mode=mode))
        @tries(6, soak=150, allow=HealthCheck)
        def ask(case: Any) -> None:
            named = case.path_parameters or {}
            if re.fullmatch("[0-9a-hjkmnp-tv-z]{10}", str(named.get("collectionId"))):  # chance finds no layer
                named["collectionId"] = ids[ord(str(named["collectionId"])[-1]) % len(ids)]
            answer = case.call()
            statuses.add(answer.status_code)
            case.validate_response(answer, excluded_checks=excuse_checks(case.query or {}))

        ask()

    for operation in schema.get_all_operations():
        hammer(operation.ok())
    assert (200 if mode.is_positive else 400) in statuses


@pytest.mark.parametrize("kind", KINDS)
def test_ogr2ogr_copies_a_layer_to_a_geopackage(demo, layers, kind, tmp_path: Path) -> None:
    need("gdal-bin")
    layer, file = layers[kind], tmp_path / "capa.gpkg"
    copy = ("ogr2ogr", "-preserve_fid", "-oo", "PAGE_SIZE=300", file, f"OAPIF:{locate(demo, layer)}")
    run(*copy, "-nln", "toda")
    run(*copy, "-nln", "parte", "-update", "-spat", *map(str, BOX))

    assert read_with_gdal(layer, file, layer="toda") == (truth := read_truth(layer))
    assert {id: row for id, row in read_with_gdal(layer, file, layer="parte").items() if row[0]} == keep_in_box(truth)
    with closing(sqlite3.connect(file)) as package:
        types = dict(package.execute("SELECT name, type FROM pragma_table_info('toda')"))
    expected = {"string": "TEXT", "integer": "MEDIUMINT", "number": "REAL", "boolean": "BOOLEAN", "date": "DATE"}
    assert all(types[one["name"]] == expected[one["kind"]] for one in layer.columns if one["name"] in truth[1][1])


def read_with_gdal(published: Published, source: Any, **how: Any) -> Rows:
    told, ids, places, columns = pyogrio.raw.read(source, return_fids=True, **how)
    rows = (dict(zip(told["fields"], cells, strict=True)) for cells in zip(*columns, strict=True))
    return {
        int(number): (shapely.from_wkb(place), type_cells(published, row))
        for number, place, row in zip(ids, places, rows, strict=True)
    }


def test_ogrinfo_finds_a_layer_from_the_landing_page_with_its_count_and_extent(demo, layers) -> None:
    need("gdal-bin")
    layer = layers["Point"]

    told = run("ogrinfo", "-so", f"OAPIF:{demo.url}/{layer.place}/capas/", layer.public_id)

    bounds = shapely.total_bounds([place for place, _cells in read_truth(layer).values()])
    assert "Extent: ({:.6f}, {:.6f}) - ({:.6f}, {:.6f})".format(*bounds) in told
    assert f"Feature Count: {layer.rows}\n" in told
    assert f"TITLE={layer.title}\n" in told


@pytest.mark.parametrize("kind", KINDS)
def test_pyogrio_reads_a_layer_and_a_part_of_it(demo, layers, kind) -> None:
    layer = layers[kind]
    source, truth = f"OAPIF:{locate(demo, layer)}", read_truth(layer)

    assert read_with_gdal(layer, source) == truth
    assert read_with_gdal(layer, source, bbox=BOX) == keep_in_box(truth)


def test_gdal_asks_for_some_days(demo, layers) -> None:
    layer = layers["Point"]
    where = "instalada >= '2020-03-01' AND instalada <= '2020-03-31'"

    found = read_with_gdal(layer, f"OAPIF:{locate(demo, layer)}", where=where)

    assert found
    assert found == {id: row for id, row in read_truth(layer).items() if row[1]["instalada"].startswith("2020-03")}


@pytest.mark.parametrize("kind", KINDS)
def test_owslib_reads_a_box_and_one_feature(demo, layers, kind) -> None:
    layer = layers[kind]
    service, truth = Features(f"{demo.url}/{layer.place}/capas/"), read_truth(layer)

    found = service.collection_items(layer.public_id, bbox=list(BOX), limit=10_000)

    assert layer.public_id in service.feature_collections()
    assert service.api()["openapi"].startswith("3.0.")
    unplaced = {number: row for number, row in truth.items() if row[0] is None}
    assert read_features(layer, found["features"]) == keep_in_box(truth) | unplaced
    assert read_features(layer, [service.collection_item(layer.public_id, "7")]) == {7: truth[7]}


_IN_QGIS = """
import json
from qgis.PyQt.QtCore import QSize, Qt

def open_layer(name):
    source = f"url='{ROOT}' typename='{name}' pagingEnabled='true' restrictToRequestBBOX='1'"
    return QgsVectorLayer(source, name, "OAPIF")

def read(features):
    plain = lambda cell: cell.toString(Qt.ISODate) if hasattr(cell, "toString") else cell
    return [
        [one.geometry().asWkt(9), {field.name(): plain(one[field.name()]) for field in one.fields()}]
        for one in features
    ]

def count_painted(layer):
    drawing = QgsMapSettings()
    drawing.setLayers([layer])
    drawing.setDestinationCrs(layer.crs())
    drawing.setExtent(layer.extent())
    drawing.setOutputSize(QSize(200, 200))
    job = QgsMapRendererSequentialJob(drawing)
    job.start()
    job.waitForFinished()
    picture = job.renderedImage()
    return sum(picture.pixel(x, y) != 0xFFFFFFFF for x in range(200) for y in range(200))

told = {}
for name in NAMES:
    whole, part = open_layer(name), open_layer(name)
    box = QgsFeatureRequest().setFilterRect(QgsRectangle(*BOX)).setFlags(QgsFeatureRequest.ExactIntersect)
    told[name] = {
        "title": whole.metadata().title(), "licences": whole.metadata().licenses(), "count": whole.featureCount(),
        "extent": whole.extent().toRectF().getCoords(), "whole": read(whole.getFeatures()),
        "part": read(part.getFeatures(box)), "painted": count_painted(whole),
    }
print(json.dumps(told))
"""


@pytest.mark.soak
def test_qgis_pages_through_each_layer_asks_for_a_box_and_draws_it(demo, layers, tmp_path: Path) -> None:
    root, names = f"{demo.url}/datos/capas/", [layers[kind].public_id for kind in KINDS]

    printed = run_qgis(f"ROOT, NAMES, BOX = {root!r}, {names!r}, {BOX!r}\n{_IN_QGIS}", tmp_path)

    assert layers["Point"].rows > 1000  # a page of QGIS
    for layer in (layers[kind] for kind in KINDS):
        told, truth = json.loads(printed.splitlines()[-1])[layer.public_id], read_truth(layer)
        whole, part = (
            [(shapely.from_wkt(place or None), type_cells(layer, cells)) for place, cells in told[which]]
            for which in ("whole", "part")
        )
        assert sorted(whole, key=repr) == sorted(truth.values(), key=repr)
        assert sorted(part, key=repr) == sorted(keep_in_box(truth).values(), key=repr)
        assert (told["title"], told["count"], len(told["licences"])) == (layer.title, layer.rows, 1)
        bounds = shapely.total_bounds([place for place, _cells in truth.values()])
        assert all(map(math.isclose, told["extent"], bounds, strict=False))
        assert 200 < told["painted"] < 200 * 200
