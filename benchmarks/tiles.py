"""A vector tile of 10,000 points with four cells each, beside mapbox-vector-tile; and tiles of a much larger layer.

    python -m benchmarks.tiles --crowd 1000000

Nothing of ours is kept between two rounds: the site makes each tile from the index of its layer. The bounds, each at
least 10 times as fast: our encoder as the peer with its default options, both given units of the tile; and our whole
request over HTTP as the peer given points in Mercator, as our index has them. The peer's other ways are told too.
"""

from __future__ import annotations

import argparse
import csv
import math
import os
import statistics
import sys
import time
from collections.abc import Callable
from contextlib import closing
from functools import partial
from http.client import HTTPConnection
from pathlib import Path
from random import Random
from typing import Any

import django
import mapbox_vector_tile
import shapely

from benchmarks import SETTINGS
from benchmarks.served_catalogue import Site, serve_catalogue

os.environ |= SETTINGS
django.setup()  # the encoder's package imports models

from tequio.catalogue.maps.queries.tiles import mvt  # noqa: E402
from tequio.catalogue.maps.queries.tiles.clipping import WORLD, Tile, project, unproject  # noqa: E402

POINTS, FASTER, ROUNDS = 10_000, 10, 9
TILE = Tile(10, 226, 436)  # Monterrey
NAMES = ("plantel", "clave", "alumnos", "monto")
ENCODER, REQUEST, PACKED = "our encoder", "our request", "our request, gzip"
DEFAULT, PROJECTED = "peer, units, default options", "peer, Mercator, quantize_bounds"
Row = tuple[Any, ...]


def invent_rows(count: int) -> list[Row]:
    """Return schools all over the tile: their cells, a latitude and a longitude."""
    chance, side, rows = Random(18), WORLD >> TILE.zoom, []
    for n in range(count):
        longitude, latitude = unproject(*(one * side + chance.randrange(99, side - 99) for one in (TILE.x, TILE.y)))
        cells = (
            f"Escuela pública {n}",
            f"{chance.randrange(51):03}",
            chance.randrange(900),
            chance.randrange(10**7) / 100,
        )
        rows.append((*cells, round(latitude, 6), round(longitude, 6)))
    return rows


def write_rows(rows: list[Row], to: Path) -> int:
    """Write them as a publisher would."""
    with to.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([(*NAMES, "latitud", "longitud"), *rows])
    return len(rows)


def list_encoders(rows: list[Row]) -> dict[str, Callable[[], bytes]]:
    """Return each way to make the tile. Each gets the points as it likes them best, made before the clock runs."""
    ids, cells = range(1, len(rows) + 1), dict(zip(NAMES, zip(*rows, strict=True), strict=False))
    across, down = TILE.place(*zip(*(project(row[-1], row[-2]) for row in rows), strict=True))
    told = [{"id": n, "properties": dict(zip(NAMES, row, strict=False))} for n, row in zip(ids, rows, strict=True)]
    units = [(x, mvt.EXTENT - y) for x, y in zip(across, down, strict=True)]
    side = 2**-TILE.zoom
    bounds = (TILE.x * side, -(TILE.y + 1) * side, (TILE.x + 1) * side, -TILE.y * side)

    def to_mercator(longitude: float, latitude: float) -> tuple[float, float]:
        return longitude / 360 + 0.5, math.asinh(math.tan(math.radians(latitude))) / math.tau - 0.5

    def ask_peer(shapes: list[Any], **options: Any) -> Callable[[], bytes]:
        features = [one | {"geometry": shape} for one, shape in zip(told, shapes, strict=True)]
        return partial(mapbox_vector_tile.encode, [{"name": "datos", "features": features}], default_options=options)

    points = list(shapely.points(units))
    projected = list(shapely.points([to_mercator(row[-1], row[-2]) for row in rows]))
    return {
        ENCODER: lambda: mvt.write_points("datos", ids, across, down, cells),
        DEFAULT: ask_peer(points),
        "peer, units, no winding check": ask_peer(points, check_winding_order=False),
        "peer, units, as WKB": ask_peer([one.wkb for one in points]),
        PROJECTED: ask_peer(projected, quantize_bounds=bounds),
    }


def fetch_tile(web: HTTPConnection, site: Site, tile: Tile, packing: str = "identity") -> bytes:
    """Return what the site answers for a tile."""
    address = f"{site.version}teselas/{tile.zoom}/{tile.x}/{tile.y}.mvt"
    web.request("GET", address, headers={"Accept-Encoding": packing})
    answer = web.getresponse()
    assert answer.status == 200, answer.status
    return answer.read()


def time_ways(ways: dict[str, Callable[[], bytes]]) -> dict[str, float]:
    """Return the median seconds of each; they take turns."""
    taken: dict[str, list[float]] = {name: [] for name in ways}
    for _round in range(ROUNDS):
        for name, way in ways.items():
            start = time.perf_counter()
            way()
            taken[name].append(time.perf_counter() - start)
    return {name: statistics.median(seconds) for name, seconds in taken.items()}


def require_same(ours: bytes, theirs: bytes) -> None:
    """Hold two tiles against each other: the same cells, and the same points but for the way they are rounded."""
    mine, other = (mapbox_vector_tile.decode(tile)["datos"]["features"] for tile in (ours, theirs))
    named = {one["properties"]["plantel"]: one for one in mine}  # publishing sorts the rows
    assert len(mine) == len(other) == POINTS
    for one, two in ((named[two["properties"]["plantel"]], two) for two in other):
        assert one["properties"] == two["properties"], (one, two)
        assert math.dist(one["geometry"]["coordinates"], two["geometry"]["coordinates"]) < 1.5, (one, two)


def compare_with_peer() -> list[str]:
    """Return the bounds that are broken."""
    rows = invent_rows(POINTS)
    with (
        serve_catalogue(write=partial(write_rows, rows)) as site,
        closing(HTTPConnection("127.0.0.1", site.port)) as web,
    ):
        ways = list_encoders(rows) | {REQUEST: partial(fetch_tile, web, site, TILE)}
        for name in ways.keys() - {DEFAULT}:
            require_same(ways[name](), ways[DEFAULT]())
        seconds = time_ways(ways | {PACKED: partial(fetch_tile, web, site, TILE, "gzip")})
    ours = (ENCODER, REQUEST, PACKED)
    print(f"{'times as long as':>44}" + "".join(f"{name:>20}" for name in ours))
    for name, taken in seconds.items():
        times = "" if name in ours else "".join(f"{taken / seconds[one]:>20.1f}" for one in ours)
        print(f"{name:<34}{taken * 1000:>7.1f} ms{times}")
    return [
        f"{one}: {seconds[peer] / seconds[one]:.1f} times as fast as the {peer}, less than {FASTER}"
        for one, peer in ((ENCODER, DEFAULT), (REQUEST, PROJECTED))
        if seconds[peer] < FASTER * seconds[one]
    ]


def walk_crowd(points: int) -> None:
    """Tell what the tiles of a large layer cost, from the whole world to a street."""
    rows = invent_rows(points)
    x, y = project(rows[0][-1], rows[0][-2])
    with (
        serve_catalogue(write=partial(write_rows, rows)) as site,
        closing(HTTPConnection("127.0.0.1", site.port)) as web,
    ):
        start = time.perf_counter()
        fetch_tile(web, site, Tile(0, 0, 0))
        print(
            f"\n{points:,} points: indexed in {time.perf_counter() - start:.1f} s, {site.megabytes_held():.0f} MB held"
        )
        for zoom in (0, 10, 12, 14, 18):
            ask = partial(fetch_tile, web, site, Tile(zoom, x * 2**zoom // WORLD, y * 2**zoom // WORLD))
            places, seconds = len(mapbox_vector_tile.decode(ask())["datos"]["features"]), time_ways({"": ask})[""]
            print(f"zoom {zoom:>2}{places:>8,} places{len(ask()) / 1000:>7.0f} kB{seconds * 1000:>7.1f} ms")


def main(crowd: int = 0) -> int:
    """Measure and judge."""
    broken = compare_with_peer()
    if crowd:
        walk_crowd(crowd)
    print("\n".join(f"BROKEN: {one}" for one in broken))
    return int(bool(broken))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--crowd", type=int, default=0, help="points of the larger layer")
    sys.exit(main(**vars(parser.parse_args())))
