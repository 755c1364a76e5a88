"""The layer of another's server is copied whole and where it belongs, or not at all."""

from __future__ import annotations

import gzip
import json
from io import BytesIO
from unittest.mock import patch

import pytest
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from tequio.files.screening.finding import Screened
from tequio.kit import reach
from tequio.kit.reach import is_public
from tequio.lab.maps import vocab
from tequio.lab.maps.imports.asking import Visit, read_document
from tequio.lab.maps.imports.gml import read_members
from tequio.lab.maps.imports.servers import read_server
from tequio.lab.maps.models import Reading
from tequio.lab.maps.vocab import Unread
from tequio.lab.tests.worlds_maps import make_square
from tequio.lab.tests.worlds_servers import WELLS, collect, serve_maps
from tests.chance import tries

pytestmark = pytest.mark.django_db
BOX, URN = (-100.4, 25.6, -100.36, 25.62), "urn:ogc:def:crs:EPSG::4326"
GML = '<FeatureCollection xmlns:g="http://www.opengis.net/gml/3.2" numberMatched="{}">{}</FeatureCollection>'


@pytest.fixture
def server():
    with serve_maps() as made:
        yield made


def read(server, path, name="", box=None):
    return read_server(Visit(server.url + path, name, box))


def features(*asked):
    return json.loads(read(*asked).body)["features"]


def link(rel, href, kind="application/json"):
    return [{"rel": rel, "href": "/pagina", "type": "text/html"}, {"rel": rel, "href": href, "type": kind}]


def test_a_file_is_read_packed_in_latin_1_with_its_axes_turned_and_its_cells_mixed(server) -> None:
    told = [{"zona": "Peña\x00", "n": "1.5", "más": {"a": 1}}, {"zona": 7, "n": float("nan")}]
    turned = [{"properties": one, "geometry": {"type": "Point", "coordinates": [25.6, -100.3]}} for one in told]
    server.pages["/a"] = gzip.compress(json.dumps(collect(turned), ensure_ascii=False).encode("latin-1"))

    first, second = features(server, "/a")

    assert first["geometry"]["coordinates"] == [-100.3, 25.6]
    assert first["properties"] == {"zona": "Peña", "n": 1.5, "más": '{"a": 1}'}
    assert second["properties"] == {"zona": "7", "n": None, "más": None}


def test_ogc_api_is_followed_from_its_first_page_to_the_last_of_a_collection(server) -> None:
    def items(asked):
        first = int(asked.get("desde", 0))
        return collect(WELLS[first : first + 2], numberMatched=5, links=link("next", f"?desde={first + 2}"))

    listed = [{"id": one, "title": one.title(), "links": link("items", f"collections/{one}/items")} for one in "ab"]
    server.pages = {"/": {"links": link("data", "collections")}, "/collections": {"collections": listed}}
    server.pages["/collections/b/items"] = items

    assert read(server, "/?f=html").values["choices"] == [["a", "A"], ["b", "B"]]
    assert "choices" in read(server, "/", "vanished").values
    assert features(server, "/", "b") == WELLS
    assert features(server, "/collections/b/items?offset=3&crs=otro", "", BOX) == WELLS[:2]
    assert server.asked[-4] == {"limit": "1000", "bbox": "-100.400000,25.600000,-100.360000,25.620000"}


def test_arcgis_is_paged_past_an_empty_page_and_its_dates_are_days(server) -> None:
    root, pages = "/arcgis/rest/services/Agua/MapServer", {"0": WELLS[:2], "2": [], "4": WELLS[2:4], "6": WELLS[4:]}
    fields = [{"name": "id", "type": "esriFieldTypeOID"}, {"name": "alta", "type": "esriFieldTypeDate"}]
    layer = {"supportedQueryFormats": "JSON, geoJSON", "maxRecordCount": 2, "fields": fields}
    server.pages = {
        root: {"layers": [{"id": 0, "name": "Grupo", "subLayerIds": [3]}, {"id": 3, "name": "Pozos"}]},
        f"{root}/3": layer | {"advancedQueryCapabilities": {"supportsPagination": True}},
        f"{root}/3/query": lambda asked: collect(
            [one | {"properties": {"alta": 1693526400000}} for one in pages[asked.get("resultOffset", "0")]],
            properties={"exceededTransferLimit": asked.get("resultOffset") != "6"},
        ),
    }

    assert features(server, root) == [one | {"properties": {"alta": "2023-09-01"}} for one in WELLS]
    assert (server.asked[-1]["outSR"], server.asked[-1]["orderByFields"]) == ("4326", "id")
    server.pages[f"{root}/3"] = layer
    with pytest.raises(Unread, match="partial"):
        read(server, f"{root}/3/query?f=html")


def write_well(well):
    cells = "".join(f"<{name}>{cell}</{name}>" for name, cell in well["properties"].items())
    x, y = well["geometry"]["coordinates"]
    return f'<member><p>{cells}<en><g:Point srsName="{URN}"><g:pos>{y} {x}</g:pos></g:Point></en></p></member>'


@pytest.mark.slow
@pytest.mark.parametrize(("shape", "total"), [("text/xml", "unknown"), ("text/xml", 2), ("application/json", 5)])
def test_a_wfs_is_found_and_paged_in_gml_or_in_geojson(server, shape, total) -> None:
    def answer(asked):
        if asked.get("REQUEST") == "GetCapabilities":
            offer = f'<Operation name="GetFeature"><Value>{shape}</Value></Operation>'
            types = "".join(f"<FeatureType><Name>agua:{one}</Name></FeatureType>" for one in ("pozos", "presas"))
            return f'<WFS_Capabilities xmlns="http://www.opengis.net/wfs/2.0">{offer}{types}</WFS_Capabilities>'
        if (asked.get("TYPENAMES"), asked["map"]) != ("agua:pozos", "a"):
            return 400
        some = WELLS[int(asked.get("STARTINDEX", 0)) :][:2]
        return collect(some) if "OUTPUTFORMAT" in asked else GML.format(total, "".join(map(write_well, some)))

    server.pages["/ows"] = answer

    assert features(server, "/ows?map=a&typeName=pozos&maxFeatures=1") == WELLS
    assert features(server, "/ows?map=a", "agua:pozos", BOX) == WELLS[:2]
    assert server.asked[-1]["BBOX"] == f"25.600000,-100.400000,25.620000,-100.360000,{URN}"


@pytest.mark.parametrize(
    ("version", "word", "system", "corner"),
    [
        ("1.3.0", "CRS", "EPSG:4326", "25.6"),
        ("1.3.0", "CRS", "CRS:84", "-100.38"),
        ("1.1.1", "SRS", "EPSG:4326", "-100.38"),
    ],
)
def test_a_wms_is_asked_in_the_order_of_its_version_and_only_pixels_are_kept(server, version, word, system, corner):
    Image.new("RGB", (8, 8), "red").save(picture := BytesIO(), "PNG")
    told = f"""<!DOCTYPE a [<!ELEMENT b EMPTY>]><WMS_Capabilities version="{version}"><Layer><{word}>{system}</{word}>
        <LatLonBoundingBox minx="-100.38" miny="20" maxx="-90" maxy="30"/><Layer><Name>relieve</Name></Layer>
        </Layer></WMS_Capabilities>"""
    server.pages["/wms"] = lambda asked: picture.getvalue() + b"<script>" if "BBOX" in asked else told

    copied = read(server, "/wms", "", BOX)

    assert (server.asked[-1][word], server.asked[-1]["STYLES"]) == (system, "")
    assert server.asked[-1]["BBOX"].startswith(corner)
    assert copied.values["extent"] == (-100.38, *BOX[1:])
    assert Image.open(BytesIO(copied.body)).convert("RGBA").getpixel((0, 0)) == (255, 0, 0, 255)
    assert b"script" not in copied.body


def test_what_cannot_be_copied_says_what_to_do(server, monkeypatch) -> None:
    monkeypatch.setattr(vocab, "MOST_BYTES", 5_000)
    monkeypatch.setattr(vocab, "MOST_PLACES", 9)
    cases = {
        "missing": [404],
        "closed": [401, {"error": {"code": 499}}],
        "refused": [500, "<ServiceExceptionReport>No</ServiceExceptionReport>"],
        "strange": ["", "<html><p>Visor", "[" * 1_500, {"features": 1}, '<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>'],
        "large": [collect(WELLS * 2), collect(numberMatched=10), " " * 6_000, gzip.compress(b" " * 6_000)],
        "partial": [collect(numberMatched=6), collect(links=link("next", "/a"))],
        "empty": [collect([]), collect([{"geometry": None}])],
        "system": [collect(crs={"properties": {"name": "EPSG:6372"}}), {"type": "Point", "coordinates": [4e5, 3e6]}],
    }
    for trouble, pages in cases.items():
        assert Reading(trouble=trouble).advice
        for server.pages["/a"] in pages:
            with pytest.raises(Unread, match=trouble):
                read(server, "/a")


def test_a_private_network_is_never_asked(server) -> None:
    with patch.object(reach, "is_public", is_public), pytest.raises(Unread, match="private"):
        read(server, "/a")
    assert server.asked == []


def test_areas_lose_their_personal_columns_and_points_of_people_are_refused(server) -> None:
    people = [one | {"properties": {"lote": n, "correo": f"vecina{n}@correo.example"}} for n, one in enumerate(WELLS)]
    server.pages = {"/a": collect(people), "/b": collect([one | {"geometry": make_square(0)} for one in people])}

    copied = read(server, "/b")

    assert (copied.values["left_out"], copied.values["columns"]) == (["correo"], [["lote", "BIGINT"]])
    assert b"vecina" not in copied.body
    with pytest.raises(Unread, match="personal"):
        read(server, "/a")


CORNER = st.tuples(st.floats(-180, 180), st.floats(-90, 90)).map(list)
AREAS = st.lists(st.lists(st.lists(CORNER, min_size=4, max_size=5), min_size=1, max_size=2), min_size=2, max_size=3)


@tries(25)
@given(AREAS, st.sampled_from([(URN, -1), ("EPSG:4326", 1), ("urn:ogc:def:crs:OGC:1.3:CRS84", 1)]), st.integers(2, 3))
def test_gml_gives_back_every_corner_with_its_longitude_first(areas, order, size) -> None:
    def write_ring(ring):
        numbers = " ".join(str(one) for corner in ring for one in [*corner[:: order[1]], 9][:size])
        return f"<g:LinearRing><g:posList>{numbers}</g:posList></g:LinearRing>"

    parts = "".join(f"<g:Polygon>{''.join(map(write_ring, rings))}</g:Polygon>" for rings in areas)
    shape = f'<g:MultiSurface srsName="{order[0]}" srsDimension="{size}">{parts}</g:MultiSurface>'

    (found,) = read_members(read_document(GML.format(1, f"<member><p><en>{shape}</en></p></member>").encode()), URN)

    assert found["geometry"] == {"type": "MultiPolygon", "coordinates": areas}


WORDS = st.text(st.characters(), max_size=4)
CELL = st.recursive(st.none() | st.booleans() | st.integers() | st.floats() | WORDS, st.lists, max_leaves=3)


@pytest.mark.slow
@tries(40)
@given(st.lists(st.dictionaries(WORDS, CELL, max_size=3), max_size=3), CELL)
def test_whatever_features_hold_their_copy_is_json_with_one_type_a_column(rows, corners) -> None:
    odd = [{"properties": one, "geometry": {"type": "Point", "coordinates": corners}} for one in rows]
    with (
        patch.object(Visit, "fetch", return_value=json.dumps(collect([WELLS[0], *odd])).encode()),
        patch("tequio.files.queries.screen_table", return_value=Screened()),
    ):
        copied = read_server(Visit("https://mapas.example/a"))

    found = json.loads(copied.body.decode(), parse_constant=pytest.fail)["features"]
    assert len(found) == len(rows) + 1
    for name, kind in copied.values["columns"]:
        wanted = {"VARCHAR": str, "BOOLEAN": bool}.get(kind, int | float)
        assert all(isinstance(one["properties"][name], wanted | None) for one in found)
