"""Servers that tell their capabilities in XML: WFS 1.0 to 2.0, and WMS 1.1 and 1.3.

Both are asked at the address that was pasted: the one that they tell of themselves is often that behind their proxy.
"""

from __future__ import annotations

from io import BytesIO
from typing import Any

from PIL import Image

from tequio.catalogue.maps.queries import Box
from tequio.lab.maps import vocab
from tequio.lab.maps.imports.asking import Visit, read_document, set_parameters, write_box
from tequio.lab.maps.imports.features import add_page, count_matched, list_features
from tequio.lab.maps.imports.gml import read_members
from tequio.lab.maps.vocab import PICTURE_SIDE, Brought, Trouble, Unread

_URN = "urn:ogc:def:crs:EPSG::4326"  # latitude first, by every server
_JSON = ("application/geo+json", "application/vnd.geo+json", "application/json", "geojson")
_OF_A_REQUEST = (
    "version",
    "acceptversions",
    "typename",
    "typenames",
    "outputformat",
    "srsname",
    "count",
    "maxfeatures",
    "startindex",
    "resulttype",
    "bbox",
    "layers",
    "crs",
    "srs",
    "format",
    "width",
    "height",
)
_SIDES = ("westBoundLongitude", "southBoundLatitude", "eastBoundLongitude", "northBoundLatitude")
_WORLD = (-180.0, -85.0, 180.0, 85.0)


def write_request(visit: Visit, service: str, request: str, **more: Any) -> str:
    """Return the address of a request. Without a version, a server answers in its newest."""
    return set_parameters(visit.url, without=_OF_A_REQUEST, SERVICE=service, REQUEST=request, **more)


def _name_layers(root: Any, tag: str) -> tuple[dict[str, Any], dict[str, str]]:
    layers = {name: one for one in root.iter(tag) if (name := one.findtext("{*}Name", "").strip())}
    return layers, {name: one.findtext("{*}Title") or name for name, one in layers.items()}


def read_wfs(visit: Visit, root: Any) -> Brought:
    """Read a type of features: in GeoJSON where it is offered, else in GML."""
    _layers, titles = _name_layers(root, "{*}FeatureType")
    if not (name := visit.choose(titles, visit.given.get("typenames") or visit.given.get("typename", ""))):
        return Brought(vocab.WFS, choices=titles)
    version = root.get("version", "2.0.0")
    offered = [one.text or "" for one in root.iterfind(".//{*}Operation[@name='GetFeature']//{*}Value")]
    shape = next((one for one in offered if one.lower().partition(";")[0] in _JSON), None)
    system = "EPSG:4326" if shape or version == "1.0.0" else _URN
    asked = {"VERSION": version, "TYPENAMES" if version >= "2" else "TYPENAME": name, "SRSNAME": system}
    if visit.box and version != "1.0.0" and not {"filter", "cql_filter"} & visit.given.keys():  # one or the other
        asked["BBOX"] = f"{write_box(visit.box, is_north_first=True)},{_URN}"
    url = write_request(visit, "WFS", "GetFeature", **asked)
    total = 0 if version == "1.0.0" else _count_hits(visit, url)
    found = _page_wfs(
        visit,
        set_parameters(url, OUTPUTFORMAT=shape),
        system,
        total,
        limit="COUNT" if version >= "2" else "MAXFEATURES",
    )
    return Brought(vocab.WFS, titles[name], features=found)


def _count_hits(visit: Visit, url: str) -> int:
    try:
        hits = visit.read(set_parameters(url, RESULTTYPE="hits"))
    except Unread:  # asking for the features tells what is wrong, if anything is
        return 0
    return count_matched(hits) or int(hits.get("numberOfFeatures", 0))


def _page_wfs(visit: Visit, url: str, system: str, total: int, *, limit: str) -> list[dict[str, Any]]:
    """Ask for all, and go on from where the server stopped. MapServer counts no further than its own limit."""
    found: list[dict[str, Any]] = []

    def read_on(most: int | None = None) -> list[dict[str, Any]]:
        asked: dict[str, Any] = {"STARTINDEX": len(found) or None, limit: most}
        page = visit.read(set_parameters(url, **asked))
        return list_features(page) if isinstance(page, dict) else read_members(page, system)

    def has_more() -> bool:
        try:
            return read_on(1)[:1] not in ([], found[:1])
        except Unread as why:
            if why.trouble != Trouble.REFUSED or len(found) != total:
                raise
            return False  # it cannot page, and gave what it counted

    add_page(found, [], total)
    while more := read_on():
        add_page(found, more)
        if len(found) >= total and not has_more():
            break
    if len(found) < total:
        raise Unread(Trouble.PARTIAL)
    return found


def read_wms(visit: Visit, root: Any) -> Brought:
    """Read one picture of a layer, in degrees. In 1.3.0, and only there, EPSG:4326 has its latitude first."""
    layers, titles = _name_layers(root, "{*}Layer")
    if not (name := visit.choose(titles, visit.given.get("layers", ""))):
        return Brought(vocab.WMS, choices=titles)
    lineage, version = [layers[name], *layers[name].iterancestors("{*}Layer")], root.get("version", "1.3.0")
    word = "CRS" if version >= "1.3" else "SRS"
    systems = " ".join(one.text or "" for layer in lineage for one in layer.iterfind("{*}" + word)).upper().split()
    if not (system := next((one for one in ("CRS:84", "EPSG:4326") if one in systems), "")):
        raise Unread(Trouble.SYSTEM, " ".join(systems))
    west, south, east, north = box = _cut_extent(lineage, visit.box or _WORLD)
    side = min(
        PICTURE_SIDE,
        *(int(root.findtext(f"{{*}}Service/{{*}}Max{one}") or PICTURE_SIDE) for one in ("Width", "Height")),
    )
    width, height = (
        max(1, round(side * one / max(east - west, north - south))) for one in (east - west, north - south)
    )
    has_png = any(one.text == "image/png" for one in root.iterfind(".//{*}GetMap/{*}Format"))
    asked = {
        word: system,
        "BBOX": write_box(box, is_north_first=(word, system) == ("CRS", "EPSG:4326")),
        "STYLES": visit.given.get("styles", ""),
        "FORMAT": "image/png" if has_png else "image/jpeg",
        "TRANSPARENT": str(has_png).upper(),
    }
    url = write_request(visit, "WMS", "GetMap", VERSION=version, LAYERS=name, WIDTH=width, HEIGHT=height, **asked)
    return Brought(vocab.WMS, titles[name], picture=_copy_pixels(visit.fetch(url)), box=box)


def _cut_extent(lineage: list[Any], box: Box) -> Box:
    """Return the part of a box that a layer covers; it inherits its extent, as it does its systems."""
    ends: list[float] = list(_WORLD)
    for layer in reversed(lineage):
        if (told := layer.find("{*}EX_GeographicBoundingBox")) is not None:
            ends = [float(told.findtext("{*}" + side)) for side in _SIDES]
        elif (told := layer.find("{*}LatLonBoundingBox")) is not None:
            ends = [float(told.get(side)) for side in ("minx", "miny", "maxx", "maxy")]
    west, south, east, north = *map(max, box[:2], ends[:2], strict=False), *map(min, box[2:], ends[2:], strict=False)
    if west >= east or south >= north:
        raise Unread(Trouble.EMPTY)
    return west, south, east, north


def _copy_pixels(body: bytes) -> bytes:
    """Return a PNG of a picture's pixels and nothing else, in 256 colours: pages carry it."""
    if not body.startswith((b"\x89PNG", b"\xff\xd8")):
        read_document(body)  # it may say why
    try:
        with Image.open(BytesIO(body), formats=["PNG", "JPEG"]) as come:
            if max(come.size) > PICTURE_SIDE:
                raise Unread(Trouble.REFUSED)
            pixels = Image.frombytes("RGBA", come.size, come.convert("RGBA").tobytes())
    except OSError, SyntaxError, Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise Unread(Trouble.REFUSED) from None
    if not pixels.getbbox():
        raise Unread(Trouble.EMPTY)
    pixels.quantize().save(made := BytesIO(), format="PNG")
    return made.getvalue()
