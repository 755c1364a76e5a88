"""The demo as its clients see it, and the truth to hold them against: its own lists and its signed CSV."""

from __future__ import annotations

import csv
import io
import json
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.request import ProxyHandler, build_opener

from tests.chance import IS_SOAK

_WHERE = ({"latitude", "longitude"}, {"geometry"})


@dataclass(frozen=True)
class Published:
    """The version in force of a dataset. `url` ends in a slash; `columns` have name, kind, title, role…"""

    place: str
    public_id: str
    title: str
    url: str
    rows: int
    columns: list[dict[str, str]]

    @property
    def has_map(self) -> bool:
        return any(needed <= {one["role"] for one in self.columns} for needed in _WHERE)

    def read_csv(self) -> list[dict[str, str]]:
        """Return its rows as the record cites them."""
        return list(csv.DictReader(io.StringIO(fetch(f"{self.url}datos.csv").decode(), newline="")))


@dataclass(frozen=True)
class Demo:
    """A demo that is served. `url` ends in no slash; `place` has the most datasets."""

    url: str
    place: str = "nl"
    is_whole: bool = IS_SOAK

    @cached_property
    def datasets(self) -> list[Published]:
        """Every public dataset that has a version in force, of all places."""
        versions = {one["csv_url"]: one for one in self._list("dataset-versions")}
        return [_tell(one, versions[one["csv_url"]]) for one in self._list("datasets") if one["csv_url"]]

    @cached_property
    def tables(self) -> list[Published]:
        """One dataset for each different table: the invented ones share a few."""
        return list({(json.dumps(one.columns), one.rows): one for one in self.datasets}.values())

    def _list(self, name: str) -> list[dict[str, Any]]:
        found, address = [], f"{self.url}/api/v1/{name}?limit=100"
        while address:
            page = json.loads(fetch(address))
            found, address = found + page["items"], page["next"]
        return found


def fetch(address: str) -> bytes:
    """Return what an address of the demo answers."""
    with build_opener(ProxyHandler({})).open(address, timeout=120) as answer:
        return answer.read()


def _tell(dataset: dict[str, Any], version: dict[str, Any]) -> Published:
    url = dataset["csv_url"].removesuffix("datos.csv")
    place, _datos, public_id = url.split("/")[3:6]
    return Published(place, public_id, dataset["title"], url, version["rows"], version["columns"])
