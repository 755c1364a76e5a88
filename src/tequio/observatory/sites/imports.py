"""A shared list of sites: a table with a column of addresses, or one address on each line."""

from __future__ import annotations

import re
import tempfile
from pathlib import Path
from typing import NamedTuple

from tequio.kit.address import find_site, is_lasting
from tequio.kit.text import fold
from tequio.replay.abstract import take_text
from tequio.tables.limits import Limits
from tequio.tables.mexico.areas import find_state_key
from tequio.tables.mexico.inegi import BY_KEY
from tequio.tables.reading.raw import read_cells

_ADDRESS = ("address", "url", "direccion", "direccion web", "direccion del sitio", "sitio web", "liga", "enlace")
_NAME = ("name", "nombre", "nombre del sitio", "sitio", "lugar")
_STATE = ("state", "estado", "entidad", "entidad federativa")
_MOST_ROWS = 5000
_LIMITS = Limits(most_bytes=10_000_000, most_unpacked=10_000_000, most_cells=100_000)


class Named(NamedTuple):
    """A site, as a list or a person names it."""

    address: str
    name: str = ""
    state_key: str = ""


def find_public_site(text: str) -> str:
    """Return the site of an address if the world knows its name; else nothing."""
    found = find_site(text) if len(text) < 2000 else ""
    return found if len(found) <= 200 and is_lasting(found.partition("://")[2]) else ""


def read_shared_list(data: bytes) -> tuple[list[Named], list[int]]:
    """Return the sites of a list, each once, and the numbers of its rows that name none. Raises Unreadable."""
    with tempfile.TemporaryDirectory(prefix="tequio-") as folder:
        path = Path(folder) / "list"
        path.write_bytes(data)
        for _tab, grid in read_cells(path, scratch=Path(folder), limits=_LIMITS):
            rows = {number: cells for (number, cells), _count in zip(grid, range(_MOST_ROWS), strict=False)}
            sites, skipped = _read_sites(rows)
            if sites:
                return sites, skipped
    return [], []


def _read_sites(rows: dict[int, dict[int, str]]) -> tuple[list[Named], list[int]]:
    rows = {
        n: cells for n, cells in rows.items() if not re.match(r"\s*(#.|$)", "".join(cells.values())) or len(cells) > 1
    }
    found = {n: {at: find_public_site(text) for at, text in cells.items()} for n, cells in rows.items()}
    first = next((n for n in rows if any(found[n].values())), None)
    if first is None:
        return [], []
    above = {fold(text).strip(): (n, at) for n in rows if n < first for at, text in rows[n].items()}
    guessed = first - 1, next(at for at, site in found[first].items() if site)
    header, column = next((above[one] for one in _ADDRESS if one in above), guessed)
    name, state = (
        next((above[one][1] for one in words if one in above and above[one][1] != column), -1)
        for words in (_NAME, _STATE)
    )
    sites: dict[str, Named] = {}
    for number, cells in rows.items():
        if address := found[number].get(column):
            within = cells.get(state, "").strip().zfill(2)
            key = within if within in BY_KEY else find_state_key(within)
            sites.setdefault(address, Named(address, take_text(cells.get(name), 200), key))
    return list(sites.values()), [n for n in rows if n > header and not found[n].get(column)]
