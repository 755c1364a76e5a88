"""A shared list of sites: a table with a column of addresses, or one address on each line."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import NamedTuple

from tequio.kit.address import find_site, is_lasting
from tequio.kit.text import fold
from tequio.observatory.vocab import SiteStanding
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
    start, column, headings = _find_addresses(rows)
    others = {text: at for text, at in headings.items() if at != column}
    name, state = (next((others[one] for one in words if one in others), -1) for words in (_NAME, _STATE))
    sites: dict[str, Named] = {}
    skipped = []
    for number, cells in rows.items():
        if number < start or "".join(cells.values()).strip()[:1] in ("", "#"):
            continue
        if cells.get(headings.get("standing", -1)) == SiteStanding.RETIRED:  # in the list of another observatory
            continue
        if address := find_public_site(cells.get(column, "")):
            within = cells.get(state, "").strip().zfill(2)
            key = within if within in BY_KEY else find_state_key(within)
            sites.setdefault(address, Named(address, take_text(cells.get(name), 200), key))
        else:
            skipped.append(number)
    return list(sites.values()), skipped


def _find_addresses(rows: dict[int, dict[int, str]]) -> tuple[int, int, dict[str, int]]:
    """Return the row and the column at which addresses begin, and the headings above them."""
    above: dict[str, int] = {}
    found, start = [], 0
    for number, cells in rows.items():
        columns = [at for at, text in cells.items() if find_public_site(text)]
        headed = [above[one] for one in _ADDRESS if above.get(one) in columns]
        if headed:
            return start, headed[0], above
        found += [(number, at, above) for at in columns]
        words = {fold(text).strip(): at for at, text in cells.items()}
        if not words.keys().isdisjoint((*_ADDRESS, *_NAME)):
            above, start = words, number + 1
    return found[0] if found else (0, -1, {})
