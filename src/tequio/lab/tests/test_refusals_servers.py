"""The layer of another's server is not copied…"""

from __future__ import annotations

from dataclasses import replace
from io import BytesIO

import pytest
from PIL import Image

from tequio.files import queries as files
from tequio.lab.maps import vocab
from tequio.lab.maps.imports.asking import Visit
from tequio.lab.maps.imports.servers import read_server
from tequio.lab.maps.vocab import Trouble, Unread
from tequio.lab.tests.worlds_maps import make_square
from tequio.lab.tests.worlds_servers import WELLS, collect, serve_maps

AREA = collect([{"geometry": make_square(0)}])
WFS = "<WFS_Capabilities><FeatureType><Name>pozos</Name></FeatureType></WFS_Capabilities>"
WMS = """<WMS_Capabilities><Layer><Name>relieve</Name><CRS>CRS:84</CRS>
    <LatLonBoundingBox minx="-101" miny="25" maxx="-100" maxy="26"/></Layer></WMS_Capabilities>"""
IN_METRES = """<FeatureCollection xmlns:g="http://www.opengis.net/gml/3.2">
    <member><p><en><g:Point srsName="EPSG:6372"><g:pos>1 2</g:pos></g:Point></en></p></member></FeatureCollection>"""


def find_trouble(path, *answers, box=None):
    """Read a server that gives these answers in turn, and then the last again; say what kept it from being copied."""
    with serve_maps() as server:
        server.pages[path] = lambda _asked: answers[: len(server.asked)][-1]
        try:
            read_server(Visit(server.url + path, box=box))
        except Unread as why:
            return why.__cause__ or why.trouble  # a crash of a reader is called strange too
    return None


def draw(width=8, colour="red") -> bytes:
    Image.new("RGBA", (width, 1), colour).save(made := BytesIO(), "PNG")
    return made.getvalue()


def test_if_the_server_offers_none_or_is_too_old() -> None:
    for page in ([], {"title": "Visor"}, {"collections": []}):
        assert find_trouble("/a", page) == Trouble.STRANGE
    assert find_trouble("/rest/services/Agua/MapServer/3", {"supportedQueryFormats": "JSON"}) == Trouble.OLD


def test_if_a_wfs_gives_less_than_it_counted_or_something_else() -> None:
    for count, pages, trouble in (
        (1, [AREA, 400], None),  # it cannot page, but gave all
        (0, [AREA, 400], Trouble.REFUSED),
        (1, [AREA, 401], Trouble.CLOSED),
        (2, [AREA, collect([])], Trouble.PARTIAL),
        (1, ["<html/>"], Trouble.STRANGE),
        (1, [IN_METRES], Trouble.SYSTEM),
    ):
        assert find_trouble("/wfs", WFS, {"numberMatched": count}, *pages) == trouble


def test_if_a_wms_has_no_sound_picture_of_the_place_in_degrees() -> None:
    assert find_trouble("/wms", WMS, draw(vocab.PICTURE_SIDE)) is None
    assert find_trouble("/wms", WMS, draw(vocab.PICTURE_SIDE + 1)) == Trouble.REFUSED
    assert find_trouble("/wms", WMS, draw()[:20]) == Trouble.REFUSED
    assert find_trouble("/wms", WMS, draw(colour=0)) == Trouble.EMPTY
    assert find_trouble("/wms", WMS, draw(), box=(-90, 20, -89, 21)) == Trouble.EMPTY
    assert find_trouble("/wms", WMS.replace("CRS:84", "EPSG:6372"), draw()) == Trouble.SYSTEM


@pytest.mark.parametrize(("limit", "most"), [("MOST_REQUESTS", 0), ("MOST_COLUMNS", 1), ("MOST_BYTES", 500)])
def test_if_it_takes_too_many_requests_or_its_copy_would_be_too_large(monkeypatch, limit, most) -> None:
    sparse = collect([WELLS[0] | {"properties": {"pozo": None, "litros": None}}, *[{}] * 20])  # some 270 bytes
    assert find_trouble("/a", sparse) is None
    monkeypatch.setattr(vocab, limit, most)
    assert find_trouble("/a", sparse) == Trouble.LARGE


def test_if_it_cannot_be_searched_whole_for_personal_data(monkeypatch) -> None:
    monkeypatch.setattr(files, "WHOLE", replace(files.WHOLE, rows=1, bytes=1))
    assert find_trouble("/a", collect()) == Trouble.UNSCREENED
