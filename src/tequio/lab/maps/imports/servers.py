"""Finding out what kind of server stands at an address that somebody pasted."""

from __future__ import annotations

import re
import zlib
from typing import Any
from urllib.parse import urlsplit

from tequio.catalogue.machines.vocab import Outcome
from tequio.lab.maps import vocab
from tequio.lab.maps.imports import capabilities, features
from tequio.lab.maps.imports.asking import Visit, set_parameters
from tequio.lab.maps.imports.tidying import Copied, copy_layer
from tequio.lab.maps.vocab import Brought, Trouble, Unread
from tequio.paper.package import local_name

_READERS = {
    "WFS_Capabilities": capabilities.read_wfs,
    "WMS_Capabilities": capabilities.read_wms,
    "WMT_MS_Capabilities": capabilities.read_wms,
}
# What a document of another shape than its standard's makes a reader raise.
_MISSHAPEN = (LookupError, TypeError, ValueError, AttributeError, ArithmeticError, RecursionError, zlib.error)


def read_server(visit: Visit) -> Copied:
    """Return the layers that an address offers, or the copy of one. Raises Unread."""
    try:
        return copy_layer(_bring_layer(visit), visit.box)
    except _MISSHAPEN as error:
        raise Unread(Trouble.STRANGE) from error


def _bring_layer(visit: Visit) -> Brought:
    path = urlsplit(visit.url).path
    url = set_parameters(visit.url, f=None) if "html" in visit.given.get("f", "") else visit.url
    if found := features.ARCGIS_PATH.fullmatch(path):
        return features.read_arcgis(visit, found[1], found[2])
    if re.search("/collections/[^/]+/items/?$", path):
        return features.read_items(visit, url)
    page = _find_document(visit, url)
    if not isinstance(page, dict):
        return _READERS[local_name(page)](visit, page)
    if {"features", "geometry", "coordinates", "geometries"} & page.keys():
        return Brought(vocab.GEOJSON, page.get("name", ""), features=features.follow_pages(visit, page, url))
    return features.read_collections(visit, page, url)


def _find_document(visit: Visit, url: str) -> Any:
    """Ask for the service that an address names; if it names none, ask it as it is, then as a WFS and as a WMS."""
    named = re.search(r"(?i)\b(wfs|wms)(server)?/?$", visit.given.get("service") or urlsplit(url).path)
    services = [named[1].upper()] if named else ["", "WFS", "WMS"]
    first = None
    for service in services:
        try:
            page = visit.read(capabilities.write_request(visit, service, "GetCapabilities") if service else url)
        except Unread as why:
            if why.trouble not in (Trouble.STRANGE, Trouble.REFUSED, Outcome.MISSING):
                raise
            first = first or why
        else:
            if isinstance(page, dict) or local_name(page) in _READERS:
                return page
    raise first or Unread(Trouble.STRANGE)
