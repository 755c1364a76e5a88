"""Vector tiles as their users open them: with a decoder, with GDAL and in QGIS, all from what the TileJSON says."""

from __future__ import annotations

import json
import math
import re
from collections import defaultdict
from pathlib import Path
from typing import Any

import mapbox_vector_tile
import numpy
import pytest
import shapely
from shapely.geometry import shape

from tests.interop.served import Demo, Published, fetch
from tests.programs import need, run, run_qgis

pytestmark = pytest.mark.slow

HALF = math.pi * 6378137  # metres from the middle of Web Mercator to its edge
QGIS = """
import json
from qgis.PyQt.QtCore import QSize
from qgis.PyQt.QtGui import QColor

found = []
for template, deepest, box, spots in json.load(open("asked.json")):
    source = QgsDataSourceUri()
    for name, value in (("type", "xyz"), ("url", template), ("zmin", "0"), ("zmax", str(deepest))):
        source.setParam(name, value)
    layer = QgsVectorTileLayer(bytes(source.encodedUri()).decode(), "datos")
    assert layer.isValid()
    styles = []
    for kind in (QgsWkbTypes.PolygonGeometry, QgsWkbTypes.LineGeometry, QgsWkbTypes.PointGeometry):
        symbol = QgsSymbol.defaultSymbol(kind)
        symbol.setColor(QColor("red"))
        styles.append(QgsVectorTileBasicRendererStyle(str(kind), "datos", kind))
        styles[-1].setSymbol(symbol)
    settings = QgsMapSettings()
    settings.setLayers([layer])
    settings.setDestinationCrs(layer.crs())
    settings.setOutputSize(QSize(600, 600))
    settings.setExtent(QgsRectangle(*box).buffered((box[2] - box[0]) / 10))

    def paint(expression, spots):
        renderer = QgsVectorTileBasicRenderer()
        for style in styles:
            style.setFilterExpression(expression)
        renderer.setStyles(styles)
        layer.setRenderer(renderer)
        job = QgsMapRendererSequentialJob(settings)
        job.start()
        job.waitForFinished()
        image, pixels = job.renderedImage(), [settings.mapToPixel().transform(x, y) for x, y, _rule in spots]
        return [image.pixelColor(int(one.x()), int(one.y())).name() != "#ffffff" for one in pixels]

    own = [paint(one[2], [one]) + paint(f"({one[2]}) IS NULL", [one]) for one in spots[:3]]
    outside = [box[0] - (box[2] - box[0]) / 12, box[1], ""]
    found.append({"all": paint("", spots), "own": own, "outside": paint("", [outside])})
print(json.dumps(found))
"""


@pytest.fixture(scope="module")
def layers(demo: Demo) -> list[tuple[Published, dict[str, Any]]]:
    """Each different table with places, and its TileJSON."""
    found = [(one, json.loads(fetch(f"{one.url}teselas.json"))) for one in demo.tables if one.has_map]
    assert found
    return found


def to_metres(longitude: float, latitude: float) -> tuple[float, float]:
    return longitude / 180 * HALF, math.log(math.tan(math.pi / 4 + math.radians(latitude) / 2)) / math.pi * HALF


def read_truth(table: Published) -> dict[int, tuple[Any, dict[str, Any]]]:
    """Return the place in metres and the typed cells of each row of the signed CSV, by its number."""
    where = {one["role"]: one["name"] for one in table.columns if one["role"] in ("geometry", "latitude", "longitude")}
    types = {"integer": int, "number": float, "boolean": "true".__eq__, "datetime": lambda cell: cell.replace(" ", "T")}
    told = {one["name"]: types.get(one["kind"], str) for one in table.columns if one["name"] not in where.values()}
    truth = {}
    for number, row in enumerate(table.read_csv(), start=1):
        if all(cells := [row[where[role]] for role in ("geometry", "longitude", "latitude") if role in where]):
            place = shapely.from_geojson(cells[0]) if "geometry" in where else shapely.Point(*map(float, cells))
            metres = shapely.transform(place, lambda positions: numpy.array([to_metres(*one) for one in positions]))
            truth[number] = metres, {name: read(row[name]) for name, read in told.items() if row[name]}
    return truth


def list_tiles(told: dict[str, Any]) -> list[tuple[int, int, int]]:
    """Return the tiles of the bounds, two zooms below that which shows them whole: their edges cut places."""
    zoom = told["center"][2] + 2
    (west, south), (east, north) = to_metres(*told["bounds"][:2]), to_metres(*told["bounds"][2:])
    left, right, top, bottom = (int((one / HALF + 1) / 2 * 2**zoom) for one in (west, east, -north, -south))
    return [(zoom, x, y) for x in range(left, right + 1) for y in range(top, bottom + 1)]


def hold_against_truth(table: Published, zoom: int, found: list[tuple[int, Any, dict[str, Any]]]) -> None:
    """The pieces of each row are its place, give or take a pixel, and have its cells."""
    truth, pieces, pixel = read_truth(table), defaultdict(list), 2 * HALF / 2**zoom / 256
    for number, place, cells in found:
        assert cells == truth[number][1]
        pieces[number].append(place)
    assert pieces.keys() == truth.keys()
    for number, (place, _cells) in truth.items():
        whole = shapely.union_all(pieces[number])
        assert whole.buffer(pixel).covers(place)
        assert place.buffer(pixel).covers(whole)


def test_tilejson_keeps_the_rules_of_its_specification(layers) -> None:
    for table, told in layers:
        (template,), (layer,) = told["tiles"], told["vector_layers"]
        (west, south, east, north), (longitude, latitude, zoom) = told["bounds"], told["center"]

        assert (told["tilejson"], told["scheme"], told["name"]) == ("3.0.0", "xyz", table.title)
        assert re.fullmatch(r"\d+\.\d+\.\d+", told["version"])
        assert template == f"{table.url}teselas/{{z}}/{{x}}/{{y}}.mvt"
        assert -180 <= west <= longitude <= east <= 180
        assert -90 <= south <= latitude <= north <= 90
        zooms = [0, told["minzoom"], layer["minzoom"], zoom, layer["maxzoom"], told["maxzoom"], 30]
        assert zooms == sorted(map(int, zooms))
        assert all(isinstance(one, str) for one in (layer["id"], told["attribution"], *layer["fields"].values()))
        places, cells = zip(*read_truth(table).values(), strict=True)
        assert layer["fields"].keys() == {name for one in cells for name in one}
        assert [*to_metres(west, south), *to_metres(east, north)] == pytest.approx(shapely.total_bounds(places))


def test_a_decoder_finds_every_place_with_its_cells(layers) -> None:
    for table, told in layers:
        found = []
        for zoom, x, y in list_tiles(told):
            side = 2 * HALF / 2**zoom
            tile = mapbox_vector_tile.decode(fetch(told["tiles"][0].format(z=zoom, x=x, y=y)))
            for one in tile[told["vector_layers"][0]["id"]]["features"] if tile else ():
                move = [side / 4096, 0, 0, side / 4096, x * side - HALF, HALF - (y + 1) * side]
                place = shapely.affinity.affine_transform(shape(one["geometry"]), move)
                found.append((one["id"], place, one["properties"]))

        hold_against_truth(table, zoom, found)


def test_gdal_reads_a_zoom_of_the_tiles_as_one_layer(layers) -> None:
    need("gdal-bin")
    for table, told in layers:
        zoom = list_tiles(told)[0][0]
        whole = shapely.box(*to_metres(*told["bounds"][:2]), *to_metres(*told["bounds"][2:]))
        box = map(str, whole.buffer(HALF / 2**zoom / 100).bounds)
        options = ["-oo", "TILE_EXTENSION=mvt", "-oo", f"METADATA_FILE={table.url}teselas.json", "-spat", *box]

        written = run("ogr2ogr", "-f", "GeoJSON", "/vsistdout/", f"MVT:{table.url}teselas/{zoom}", "datos", *options)

        found = []
        for one in json.loads(written)["features"]:
            cells = {name: cell for name, cell in one["properties"].items() if cell is not None}
            found.append((cells.pop("mvt_id"), shape(one["geometry"]), cells))
        hold_against_truth(table, zoom, found)


@pytest.mark.soak
def test_qgis_paints_each_place_where_it_is_and_chooses_it_by_its_cells(layers, tmp_path: Path) -> None:
    asked = []
    for table, told in layers:
        truth = list(read_truth(table).values())
        spots = [(*place.representative_point().coords[0], write_rule(cells)) for place, cells in truth]
        asked.append((told["tiles"][0], told["maxzoom"], list(shapely.total_bounds([one[0] for one in truth])), spots))
    (tmp_path / "asked.json").write_text(json.dumps(asked))

    found = json.loads(run_qgis(QGIS, tmp_path))

    assert found == [{"all": [True] * len(one[3]), "own": [[True, False]] * 3, "outside": [False]} for one in asked]


def write_rule(cells: dict[str, Any]) -> str:
    """Return the expression of QGIS that holds for these cells."""
    values = {
        name: "'{}'".format(one.replace("'", "''")) if isinstance(one, str) else one for name, one in cells.items()
    }
    return " AND ".join(f'"{name}" = {value}' for name, value in values.items())
