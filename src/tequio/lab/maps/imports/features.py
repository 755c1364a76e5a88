"""Servers that answer in JSON: a file of GeoJSON, OGC API Features, and ArcGIS REST."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from typing import Any
from urllib.parse import urljoin, urlsplit

from tequio.lab.maps import vocab
from tequio.lab.maps.imports.asking import Visit, set_parameters, write_box
from tequio.lab.maps.vocab import AT_ONCE, Brought, Trouble, Unread

ARCGIS_PATH = re.compile(r"(?i)(.*/rest/services/.+/(?:Feature|Map)Server)(?:/(\d+))?(?:/query)?/?")
# WGS 84, and the systems in degrees that lie within two metres of it: NAD83, and Mexico's ITRF92 and ITRF2008.
DEGREES = re.compile(r"(?i).*\b(crs:?84h?|4326|4979|4269|4483|6365)")
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def list_features(page: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the features of some GeoJSON; before RFC 7946 it could name another system."""
    system = ((page.get("crs") or {}).get("properties") or {}).get("name")
    if system and not DEGREES.fullmatch(system):
        raise Unread(Trouble.SYSTEM, system)
    if page["type"] == "FeatureCollection":
        return list(page["features"])
    return [page if page["type"] == "Feature" else {"geometry": page}]


def add_page(found: list[dict[str, Any]], more: list[dict[str, Any]], total: int = 0) -> None:
    """Add the features of a page; a server that cannot page gives the first again."""
    if more and more == found[: len(more)]:
        raise Unread(Trouble.PARTIAL)
    found += more
    if max(len(found), total) > vocab.MOST_PLACES:
        raise Unread(Trouble.LARGE)


def count_matched(page: Any) -> int:
    """Return how many features a page says that there are in all; 0 if it does not know."""
    told = str(page.get("numberMatched") or page.get("totalFeatures"))
    return int(told) if told.isdecimal() else 0


def _find_link(page: dict[str, Any], url: str, relation: str) -> str:
    """Return where a link leads, in GeoJSON if it can. A server behind a proxy may not know of its own https."""
    links = [one for one in page.get("links") or () if str(one.get("rel")).rpartition("/")[2] == relation]
    for wanted in ("application/geo+json", "application/json", ""):
        for one in links:
            if (one.get("type") or "").partition(";")[0] == wanted:
                to = urljoin(url, one["href"])
                return re.sub("(?i)^http:", "https:", to) if urlsplit(url).scheme == "https" else to
    return ""


def follow_pages(visit: Visit, page: dict[str, Any], url: str) -> list[dict[str, Any]]:
    """Return the features of a page and of each `next` one: OGC API Features has no other way to page."""
    found, total = list[dict[str, Any]](), count_matched(page)
    while more := list_features(page):
        add_page(found, more, total)
        if not (url := _find_link(page, url, "next")):
            break
        page = visit.read(url)
    if len(found) < total or _is_exceeded(page):
        raise Unread(Trouble.PARTIAL)
    return found


def read_items(visit: Visit, url: str, title: str = "") -> Brought:
    """Read a collection. Unless another system is asked for, it comes in CRS84: longitude first."""
    within = {"bbox": write_box(visit.box), "bbox-crs": None} if visit.box else {}
    url = set_parameters(url, without=("crs", "offset", "startindex"), limit=AT_ONCE, **within)
    return Brought(vocab.FEATURES, title, features=follow_pages(visit, visit.read(url), url))


def read_collections(visit: Visit, page: dict[str, Any], url: str) -> Brought:
    """Read from the first page of a service, from its list of collections, or from one of them."""
    if "collections" not in page:
        if items := _find_link(page, url, "items"):
            return read_items(visit, items, page.get("title", ""))
        if not (url := _find_link(page, url, "data")):
            raise Unread(Trouble.STRANGE)
        page = visit.read(url)
    listed = list(page["collections"])
    while following := _find_link(page, url, "next"):
        page, url = visit.read(following), following
        listed += page["collections"]
    offered = {str(one["id"]): one for one in listed if _find_link(one, url, "items")}
    titles = {name: one.get("title") or name for name, one in offered.items()}
    if not (name := visit.choose(titles)):
        return Brought(vocab.FEATURES, choices=titles)
    return read_items(visit, _find_link(offered[name], url, "items"), titles[name])


def read_arcgis(visit: Visit, path: str, number: str | None) -> Brought:
    """Read a layer of a FeatureServer or a MapServer."""
    service = urlsplit(visit.url)._replace(path=path, query="", fragment="").geturl()
    if not number:
        layers = visit.read(f"{service}?f=json")["layers"]
        titles = {str(int(one["id"])): one["name"] for one in layers if not one.get("subLayerIds")}
        if not (number := visit.choose(titles)):
            return Brought(vocab.ARCGIS, choices=titles)
    layer = visit.read(f"{service}/{number}?f=json")
    if "geojson" not in layer.get("supportedQueryFormats", "").lower():
        raise Unread(Trouble.OLD)
    types = {one["name"]: one["type"] for one in layer.get("fields") or ()}
    found = _query_arcgis(visit, f"{service}/{number}/query", layer, types)
    for cells in (one.get("properties") or {} for one in found):
        for name, cell in cells.items():
            if types.get(name) == "esriFieldTypeDate" and isinstance(cell, int):  # milliseconds
                cells[name] = (_EPOCH + timedelta(milliseconds=cell)).isoformat().removesuffix("T00:00:00+00:00")
    return Brought(vocab.ARCGIS, layer.get("name", ""), features=found)


def _query_arcgis(visit: Visit, url: str, layer: dict[str, Any], types: dict[str, str]) -> list[dict[str, Any]]:
    """A page may be short, or empty, and not the last: only `exceededTransferLimit` tells."""
    where, columns = visit.given.get("where", "1=1"), visit.given.get("outfields", "*")
    url = set_parameters(url, f="geojson", where=where, outFields=columns, outSR=4326, geometryPrecision=6)
    if visit.box:
        url = set_parameters(url, geometry=write_box(visit.box), geometryType="esriGeometryEnvelope", inSR=4326)
    if not layer.get("advancedQueryCapabilities", {}).get("supportsPagination"):
        return follow_pages(visit, visit.read(url), url)
    key = next((name for name, kind in types.items() if kind == "esriFieldTypeOID"), None)
    found, size, start = list[dict[str, Any]](), min(layer.get("maxRecordCount") or AT_ONCE, AT_ONCE), 0
    while True:
        page = visit.read(set_parameters(url, orderByFields=key, resultOffset=start, resultRecordCount=size))
        add_page(found, more := list_features(page))
        if not _is_exceeded(page) and len(more) < size:
            return found
        start += size


def _is_exceeded(page: dict[str, Any]) -> bool:
    return any(one.get("exceededTransferLimit") for one in (page, page.get("properties") or {}))
