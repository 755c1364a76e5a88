"""The simple features of GML 2 and 3 as those of GeoJSON: GML is all that a WFS must offer."""

from __future__ import annotations

from typing import Any

from tequio.lab.maps.imports.features import DEGREES
from tequio.lab.maps.vocab import Trouble, Unread
from tequio.paper.package import local_name

_GML = "{http://www.opengis.net/gml"
_NORTH_FIRST = ("urn:", "http://www.opengis.net/def/")  # names that keep EPSG's order; "EPSG:4326" does not
_CURVED = ("{*}Arc", "{*}ArcString", "{*}Circle", "{*}CircleByCenterPoint", "{*}ArcByCenterPoint")


def read_members(root: Any, system: str) -> list[dict[str, Any]]:
    """Return the features of a collection that was asked for in a system."""
    if local_name(root) != "FeatureCollection":
        raise Unread(Trouble.STRANGE)
    members = root.iterchildren("{*}member", "{*}featureMember", "{*}featureMembers")
    return [_read_member(one, system) for member in members for one in member]


def _read_member(feature: Any, system: str) -> dict[str, Any]:
    parts = [one for one in feature if local_name(one) != "boundedBy"]
    shape = next((one[0] for one in parts if len(one) and one[0].tag.startswith(_GML)), None)
    cells = {local_name(one): one.text for one in parts if not len(one)}
    return {"properties": cells, "geometry": None if shape is None else _read_gml_shape(shape, system)}


def _read_gml_shape(shape: Any, asked: str) -> dict[str, Any] | None:
    system = next((one.get("srsName") for one in shape.iter() if one.get("srsName")), asked)
    if not DEGREES.fullmatch(system):
        raise Unread(Trouble.SYSTEM, system)
    if list(shape.iter(*_CURVED)):
        return None
    step = -1 if system.startswith(_NORTH_FIRST) and "EPSG" in system.upper() else 1
    areas = shape.iter("{*}Polygon", "{*}PolygonPatch")
    lines = (one for one in shape.iter("{*}LineString", "{*}Curve") if not list(one.iterancestors("{*}Ring")))
    kinds: dict[str, list[Any]] = {
        "Polygon": [[_read_corners(ring, step) for ring in one.iter("{*}LinearRing", "{*}Ring")] for one in areas],
        "LineString": [_read_corners(one, step) for one in lines],
        "Point": [corner for one in shape.iter("{*}Point") for corner in _read_corners(one, step)],
    }
    found = [
        {"type": f"Multi{kind}", "coordinates": parts} if parts[1:] else {"type": kind, "coordinates": parts[0]}
        for kind, parts in kinds.items()
        if parts
    ]
    return found[0] if len(found) == 1 else {"type": "GeometryCollection", "geometries": found}


def _read_corners(part: Any, step: int) -> list[list[float]]:
    corners = []
    for one in part.iter("{*}posList", "{*}pos", "{*}coordinates"):
        words = (one.text or "").split()
        if local_name(one) == "coordinates":
            corners += [word.split(",") for word in words]
        elif local_name(one) == "pos":
            corners.append(words)
        else:
            size = int(next(filter(None, (above.get("srsDimension") for above in (one, *one.iterancestors()))), 2))
            corners += [words[first : first + size] for first in range(0, len(words), size)]
    return [[float(number) for number in corner[:2]][::step] for corner in corners]
