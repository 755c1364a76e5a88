"""Questions to a table, from 8 clients, beside datasette with the same table and an index on the filtered column.

1. JSON beside JSON, the same rows and counts: a group-by at least 15 times as many answers each second (beyond: 25), a
   first page and a filter at least as many (beyond: 1.3). None comes from a kept result: our first page has its columns
   in another order each time, the others one more filter, always another, that lets every row through. The peer keeps
   no result and is asked plainly. Both know the number of all rows beforehand.
2. The group-by, repeated: at least 5 times its first run. The others are told too.
3. The web process's memory after 1,000 further distinct questions: at most 1.1 times that before them.

The pages for people are told, and bound by nothing: ours count their facets, which the peer's are spared.
"""

from __future__ import annotations

import csv
import json
import math
import sqlite3
import statistics
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, closing
from dataclasses import dataclass
from http.client import HTTPConnection
from itertools import count, cycle, islice, permutations, repeat
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from benchmarks import load
from benchmarks.served_catalogue import Server, Site, run_server
from benchmarks.table_files import LONG
from benchmarks.tables import install_peer

DATASETTE = "datasette==0.65.7"
CLIENTS, TURNS, SECONDS = 8, 3, 2.0
REPEATED, DISTINCT, FLAT = 5.0, 1_000, 1.1
ROWS = 100  # of a page: the peer's default
_TYPES = {"integer": "INTEGER", "number": "REAL", "boolean": "INTEGER"}
_GROUPED = "SELECT dependencia, count(*), avg(dias) FROM data GROUP BY 1 ORDER BY 3 DESC"
_BEYOND_ALL = map("folio.hasta={}".format, count(10**9))
_ORDERS = map("columnas={}".format, map(",".join, permutations(LONG.header)))  # the first is the table's own


@dataclass(frozen=True)
class Case:
    """One question, as each side is asked; how many times the peer's answers we must give, and hope to."""

    ours: dict[str, Any]
    where: str
    theirs: dict[str, Any]
    least: float
    beyond: float
    variations: Iterator[str] = _BEYOND_ALL

    def ask_us(self, site: Site, page: str, **more: Any) -> str:
        """Return our address."""
        return f"{site.version}{page}?{urlencode(self.ours | more)}"

    def ask_anew(self, site: Site, page: str) -> Iterator[str]:
        """Return addresses of the same answer that nobody has asked."""
        return map(f"{self.ask_us(site, page)}&{{}}".format, self.variations)

    def ask_peer(self, ending: str) -> str:
        """Return the peer's address."""
        return f"{self.where}{ending}?{urlencode(self.theirs)}"


CASES = {
    "group-by": Case({"agrupar": "dependencia", "medir": "dias.promedio"}, "/peer", {"sql": _GROUPED}, 15, 25),
    "first page": Case({"filas": ROWS}, "/peer/data", {"_size": ROWS}, 1, 1.3, _ORDERS),
    "filter": Case({"filas": ROWS, "municipio.es": "León"}, "/peer/data", {"_size": ROWS, "municipio": "León"}, 1, 1.3),
}


@dataclass(frozen=True, order=True)
class Pace:
    """Answers each second, and the milliseconds that the server worked for each."""

    rate: float
    work: float

    def __str__(self) -> str:
        return f"{self.rate:7.1f}/s {self.work:6.1f} ms"


def measure(site: Site) -> list[str]:
    """Measure, and return the bounds that are broken."""
    python = install_peer(site.folder / "datasette", DATASETTE)
    if python is None:
        return [f"{DATASETTE} could not be installed: NOT MEASURED"]
    print(f"questions, {CLIENTS} clients: answers each second, and the server's processor time for each")
    with serve_peer(site, python) as peer:
        broken = [one for name, case in CASES.items() for one in _compare_sides(site, peer, name, case)]
        for name, case in CASES.items():
            ours, theirs = _press(site, case.ask_anew(site, "tabla/")), _press(peer, repeat(case.ask_peer("")))
            again = _press(site, repeat(case.ask_us(site, "tabla/")))
            print(f"  {name + ', HTML':<17} datasette {theirs}, tequio {ours}, repeated {again}", flush=True)
    return broken + _weigh_memory(site)


def serve_peer(site: Site, python: str, *options: str) -> AbstractContextManager[Server]:
    """Run datasette with the rows of our version."""
    command = [python, "-m", "datasette", "--immutable", str(_load_peer(site))]
    command += ["--setting", "suggest_facets", "off", "--setting", "sql_time_limit_ms", "60000"]
    return run_server([*command, *options], "/", is_quiet=True)


def _load_peer(site: Site) -> Path:
    """Write the rows of our version into SQLite, typed, in their order."""
    path = site.folder / "peer.db"
    columns = ", ".join(f"{one['name']} {_TYPES.get(one['type'], 'TEXT')}" for one in LONG.fields)
    with closing(sqlite3.connect(path)) as database, closing(HTTPConnection("127.0.0.1", site.port)) as web:
        web.request("GET", f"{site.version}datos.csv")
        rows = islice(csv.reader(line.decode() for line in web.getresponse()), 1, None)
        database.execute(f"CREATE TABLE data ({columns})")
        truths = {"true": 1, "false": 0}
        inserting = f"INSERT INTO data VALUES ({', '.join('?' * len(LONG.fields))})"
        database.executemany(inserting, ([truths.get(one, one) for one in row] for row in rows))
        database.executescript("CREATE INDEX by_place ON data (municipio); ANALYZE")
    return path


def _compare_sides(site: Site, peer: Server, name: str, case: Case) -> list[str]:
    ours, theirs = _fetch_json(site, next(case.ask_anew(site, "tabla.json"))), _fetch_json(peer, case.ask_peer(".json"))
    first = theirs["columns"][0] == "rowid"
    is_alike = _round_cells(ours["rows"]) == _round_cells([row[first:] for row in theirs["rows"]])
    if not (ours["rows"] and is_alike and ours["total"] == theirs.get("filtered_table_rows_count", site.rows)):
        return [f"{name}: the two answers differ"]
    sides: list[Callable[[], Pace]] = [
        lambda: _press(peer, repeat(case.ask_peer(".json"))),
        lambda: _press(site, case.ask_anew(site, "tabla.json")),
        lambda: _press(site, repeat(case.ask_us(site, "tabla.json"))),
    ]
    turns = [[press() for press in sides] for _turn in range(TURNS)]
    other, anew, again = (statistics.median_low(one) for one in zip(*turns, strict=True))
    times, kept, is_bound = anew.rate / other.rate, again.rate / anew.rate, name == "group-by"
    print(f"  {name:<17} datasette {other}, tequio {anew} {times:5.1f} × (at least {case.least}, beyond {case.beyond})")
    print(
        f"  {'  repeated':<54} {again} {kept:5.1f} × its first run" + f" (at least {REPEATED:g})" * is_bound, flush=True
    )
    broken = [f"{name}: only {times:.2f} × datasette"] * (times < case.least)
    return broken + [f"{name}, repeated: only {kept:.1f} × its first run"] * (is_bound and kept < REPEATED)


def _fetch_json(server: Server, address: str) -> Any:
    with closing(HTTPConnection("127.0.0.1", server.port)) as web:
        web.request("GET", address)
        return json.load(web.getresponse())


def _round_cells(rows: list[list[Any]]) -> list[list[Any]]:
    return [[round(one, 9) if isinstance(one, float) else one for one in row] for row in rows]


def _press(server: Server, addresses: Iterator[str], seconds: float = SECONDS) -> Pace:
    """Let all the clients ask, until the time or the addresses end."""
    began, worked = time.monotonic(), server.cpu_seconds()
    with ThreadPoolExecutor(CLIENTS) as clients:
        asking = [clients.submit(load.ask_until, server.port, addresses, began + seconds) for _one in range(CLIENTS)]
        answers = sum(one.result() for one in asking)
    return Pace(answers / (time.monotonic() - began), 1000 * (server.cpu_seconds() - worked) / answers)


def _weigh_memory(site: Site) -> list[str]:
    """Ask two thousand more, and judge the worse of them."""
    held = [site.megabytes_held()]
    for _thousand in range(2):
        asked = cycle([case.ask_anew(site, "tabla.json") for case in CASES.values()])
        _press(site, iter([next(one) for one in islice(asked, DISTINCT)]), math.inf)
        held.append(site.megabytes_held())
    grown = max(held[1] / held[0], held[2] / held[1])
    print(f"  memory, each {DISTINCT:,} distinct questions: " + " → ".join(f"{one:.0f}" for one in held), end="")
    print(f" MB {grown:5.2f} × (at most {FLAT})", flush=True)
    return [f"memory grows {grown:.2f} × under {DISTINCT:,} distinct questions"] * (grown > FLAT)
