"""What the demo lacks: dirty tables, a large one, and a line that counts and slows what passes through it."""

from __future__ import annotations

import csv
import hashlib
import io
import json
import socket
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from urllib.parse import urlsplit

from tests.cli.installation import Installation
from tests.waiting import moment

_AREA = {"type": "Polygon", "coordinates": [[[-100.4, 25.6], [-100.3, 25.6], [-100.3, 25.7], [-100.4, 25.6]]]}
_NOON = datetime.fromisoformat("2023-01-16T12:30:00")
# By column, as a client should read them: a version is sorted by its dates.
DIRTY = {
    'nota <b>"x"</b>': ['Peñón, "alto"\ny más', "#3; =1+1", None, "C:\\ruta\\"],
    "clave_municipio": ["01001", "19039", None, "00007"],
    "_año": [2023, 0, -4, None],
    "monto, en $": [Decimal("1234.50"), Decimal("-0.25"), None, Decimal("0.00")],
    "fecha.alta": [date(1899, 12, 31), date(2023, 1, 16), date(2024, 2, 29), None],
    "{hora}": [_NOON, None, _NOON.replace(second=59), _NOON.replace(hour=0)],
    "¿vigente?": [True, False, None, True],
    "100%": ["123456789012345678901", None, "5", "6"],
    "geometria": [json.dumps(_AREA), None, json.dumps(_AREA), json.dumps(_AREA)],
}
_PUBLISH = """
from pathlib import Path
from tequio.catalogue.tests import worlds
from tequio.people.tests.worlds import mexico
world = mexico(at)
for path in map(Path, {paths!r}):
    dataset = worlds.published(world, at, path.read_text(encoding="utf-8"), title=path.stem)
    print(path.stem, dataset.current.get_absolute_url())
"""


def publish_tables(site: Installation, folder: Path, rows: int) -> dict[str, str]:
    """Publish `dirty`, and `large` with some 100 bytes of Parquet to a row; return the address of each version."""
    csv.writer(dirty := io.StringIO()).writerows([DIRTY, *zip(*DIRTY.values(), strict=True)])
    (folder / "dirty.csv").write_text(dirty.getvalue(), encoding="utf-8")
    with (folder / "large.csv").open("w") as large:
        large.write("numero,a,b,c,d,e,f\n")
        large.writelines(f"{one},{','.join(write_cells(one))}\n" for one in range(rows))
    said = site.tell(_PUBLISH.format(paths=[str(folder / f"{name}.csv") for name in ("dirty", "large")]))
    return dict(line.split() for line in said.splitlines())


def write_cells(number: int) -> list[str]:
    """Return the cells of a row of `large`: letters that hardly compress, and are nobody's data."""
    letters = hashlib.shake_128(b"%d" % number).hexdigest(96).translate(_LETTERS)
    return [letters[at : at + 32] for at in range(0, 192, 32)]


_LETTERS = str.maketrans("0123456789", "ghijklmnop")


@dataclass
class Line:
    """Where a site is reached through a relay, and the bytes that it has answered there."""

    url: str
    carried: int = 0


@contextmanager
def relay(site: str, *, speed: float = 0) -> Iterator[Line]:
    """Stand between clients and a site of the tests; with `speed`, each connection gets so many bytes a second."""
    counting, to = threading.Lock(), urlsplit(site)

    def carry(source: socket.socket, sink: socket.socket, *, is_answer: bool) -> None:
        with suppress(OSError):
            while piece := source.recv(65536):
                with counting:
                    line.carried += len(piece) * is_answer
                sink.sendall(piece)
                moment(len(piece) / speed if speed and is_answer else 0)
        with suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)

    def accept() -> None:
        with suppress(OSError):
            while near := stack.enter_context(server.accept()[0]):
                far = stack.enter_context(connect_narrowly(to.port or 80))
                for ends in ((near, far), (far, near)):
                    threading.Thread(target=carry, args=ends, kwargs={"is_answer": ends[0] is far}, daemon=True).start()

    with socket.create_server(("127.0.0.1", 0)) as server, ExitStack() as stack:
        line = Line(f"http://127.0.0.1:{server.getsockname()[1]}")
        (accepting := threading.Thread(target=accept, daemon=True)).start()
        try:
            yield line
        finally:
            server.shutdown(socket.SHUT_RDWR)
            accepting.join()


def connect_narrowly(port: int) -> socket.socket:
    """Connect to a port of this machine, and take little more than is read: as a distant client does."""
    end = socket.socket()
    end.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 65536)
    end.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
    end.connect(("127.0.0.1", port))
    return end
