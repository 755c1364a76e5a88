"""What a server gave, as the copy that may be kept: on the Earth, with one type a column, and without people."""

from __future__ import annotations

import csv
import json
import math
import re
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from tequio.catalogue.maps.queries import Box, Place, meets_box, read_shape
from tequio.files import queries as files
from tequio.files.vocab import Cause
from tequio.kit.text import visible
from tequio.lab.maps import vocab
from tequio.lab.maps.vocab import LONGEST_NAME, Brought, Trouble, Unread
from tequio.tables.kinds.words import is_missing
from tequio.tables.reading.geojson import doubt_of

_NUMBER = re.compile(r"-?(0|[1-9][0-9]{0,14})(\.[0-9]{1,20})?")  # a zero in front makes a code


@dataclass(frozen=True)
class Copied:
    """What is kept of a reading: the values of its row, and the bytes of its file, if it has one."""

    values: dict[str, Any]
    body: bytes = field(default=b"", repr=False)


def tidy_line(said: Any, most: int = LONGEST_NAME) -> str:
    """Return what a server said as a line that any table and page can hold."""
    return " ".join(_tidy_words(str(said or "")).split())[:most]


def _tidy_words(text: str) -> str:
    return visible(text.encode(errors="replace").decode())


def copy_layer(brought: Brought, box: Box | None) -> Copied:
    """Return the copy. Raises Unread."""
    told: dict[str, Any] = {"protocol": brought.protocol, "title": tidy_line(brought.title)}
    if brought.choices:
        offered = islice(brought.choices.items(), vocab.MOST_CHOICES)
        choices = [[tidy_line(name, vocab.LONGEST_ADDRESS), tidy_line(title)] for name, title in offered]
        return Copied(told | {"choices": choices, "places": len(brought.choices)})
    if brought.picture:
        return Copied(told | {"extent": brought.box}, brought.picture)
    placed = zip(_place_features(brought.features), brought.features, strict=True)
    rows = [(place, one) for place, one in placed if not (box and place) or meets_box(place.geometry, box)]
    places = [place for place, _one in rows]
    if not any(places):
        raise Unread(Trouble.EMPTY)
    columns = _gather_columns([one.get("properties") or {} for _place, one in rows])
    left_out = _screen_columns(columns, places)
    typed = {name: _type_cells(name, cells) for name, cells in columns.items() if name not in left_out}
    told |= {"places": len(rows), "left_out": left_out, "columns": [[name, one[0]] for name, one in typed.items()]}
    return Copied(told, _write_collection(places, {name: one[1] for name, one in typed.items()}))


def _write_collection(places: list[Place | None], columns: dict[str, list[Any]]) -> bytes:
    features = [
        {"type": "Feature", "geometry": place and place.geometry, "properties": dict(zip(columns, row, strict=True))}
        for place, *row in zip(places, *columns.values(), strict=True)
    ]
    body = bytearray()
    for one in features:  # each has every column, so the copy may be far larger than what came
        body += json.dumps(one, ensure_ascii=False, separators=(",", ":")).encode() + b",\n"
        if len(body) > vocab.MOST_BYTES:
            raise Unread(Trouble.LARGE)
    return b'{"type":"FeatureCollection","features":[\n' + body[:-2] + b"\n]}\n"


def _place_features(features: list[dict[str, Any]]) -> list[Place | None]:
    """Some servers write GeoJSON in EPSG's order: it is turned where every place of the layer shows that."""
    shapes = [one.get("geometry") for one in features]
    doubts = set(map(doubt_of, shapes)) - {"broken-geometry"}
    if doubts == {"position-outside"}:
        raise Unread(Trouble.SYSTEM)
    return [read_shape(json.dumps(_turn_axes(one) if doubts == {"position-swapped"} else one)) for one in shapes]


def _turn_axes(part: Any) -> Any:
    if isinstance(part, dict):
        return {name: _turn_axes(one) for name, one in part.items()}
    if not isinstance(part, list):
        return part
    return [*part[1::-1], *part[2:]] if part and isinstance(part[0], int | float) else list(map(_turn_axes, part))


def _gather_columns(rows: list[dict[str, Any]]) -> dict[str, list[Any]]:
    names = dict.fromkeys(name for row in rows for name in row)
    if len(names) > vocab.MOST_COLUMNS:
        raise Unread(Trouble.LARGE)
    columns: dict[str, list[Any]] = {}
    for name in names:
        called = tidy_line(name) or "_"
        while called.lower() in map(str.lower, columns):
            called += "_"
        columns[called] = [_flatten_cell(row.get(name)) for row in rows]
    return columns


def _flatten_cell(cell: Any) -> Any:
    if isinstance(cell, float):
        return cell if math.isfinite(cell) else None
    if cell is None or isinstance(cell, bool):
        return cell
    return _tidy_words(cell if isinstance(cell, str) else json.dumps(cell, ensure_ascii=False)).strip() or None


def _type_cells(name: str, cells: list[Any]) -> tuple[str, list[Any]]:
    """Return the type of a column, as the catalogue calls it, and its cells. In GML numbers too are text."""
    is_key = name.lower().startswith("cve")  # INEGI's: CVEGEO, CVE_MUN
    known = [None if isinstance(one, str) and is_missing(one) else one for one in cells]  # the census has * and N/D
    filled = [] if is_key else [one for one in known if one is not None]
    if filled and all(isinstance(one, bool) for one in filled):
        return "BOOLEAN", known
    if filled and all(isinstance(one, float) or _NUMBER.fullmatch(str(one)) for one in filled):
        numbers = [json.loads(one) if isinstance(one, str) else one for one in known]
        return "DOUBLE" if any(isinstance(one, float) for one in numbers) else "BIGINT", numbers
    return "VARCHAR", [None if one is None else str(one) for one in cells]


def _screen_columns(columns: dict[str, list[Any]], places: list[Place | None]) -> list[str]:
    """Return the columns that hold personal data. Points are refused whole: without a name, each is still a home."""
    if not any(any(cells) for cells in columns.values()):
        return []
    with TemporaryDirectory(dir=files.incoming_folder()) as folder:
        with (path := Path(folder, "capa.csv")).open("w", encoding="utf-8", newline="") as file:
            csv.writer(file, quoting=csv.QUOTE_ALL).writerows([list(columns), *zip(*columns.values(), strict=True)])
        found = files.screen_table(path)
    if found.cause and found.cause != Cause.PERSONAL:
        raise Unread(Trouble.UNSCREENED)
    private = [name for names in found.left_out.values() for name in names]
    has_points = any(stroke.kind == "point" for place in places if place for stroke in place.strokes)
    if found.cause or (private and has_points) or not set(private) <= columns.keys():
        raise Unread(Trouble.PERSONAL, ", ".join(one for one in private if one in columns))
    return private
