"""A site with one published dataset, served as an operator serves it: `tequio serve`, with its default options.

python -m benchmarks.served_catalogue table.csv      fills the installation that the environment names
"""

from __future__ import annotations

import os
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path

import django

from benchmarks import SETTINGS
from benchmarks.table_files import LONG

ROOT = Path(__file__).resolve().parent.parent


@dataclass(frozen=True)
class Server:
    """A server at work; `pid` is the process that answers."""

    port: int
    pid: int

    def megabytes_held(self) -> float:
        """Return how much memory it holds now."""
        return int(Path(f"/proc/{self.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6

    def cpu_seconds(self) -> float:
        """Return how long all its threads have worked."""
        told = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(told[11]) + int(told[12])) / os.sysconf("SC_CLK_TCK")


@dataclass(frozen=True)
class Site(Server):
    """The site. `version` is the address of its one version, which was made of `source`."""

    version: str
    source: Path
    rows: int
    folder: Path
    environment: dict[str, str]


@contextmanager
def serve_catalogue(megabytes: int = 100, write: Callable[[Path], int] | None = None) -> Iterator[Site]:
    """Publish a table of so many megabytes in a new installation, or the one that `write` makes, and serve it."""
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        folder, source = Path(place), Path(place, "solicitudes.csv")
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
        environment = {**kept, "TEQUIO_HOME": str(folder / "home"), "TEQUIO_LOG": "WARNING", **SETTINGS}
        (folder / "home").mkdir()
        rows = write(source) if write else LONG.write(source, megabytes=megabytes)
        filling = [sys.executable, "-m", __spec__.name, str(source)]
        version = subprocess.check_output(filling, cwd=ROOT, env=environment, text=True).split()[-1]
        with run_server([sys.executable, "-m", "tequio.config.cli", "serve"], version, environment) as server:
            yield Site(server.port, _find_web(server.pid), version, source, rows, folder, environment)


@contextmanager
def run_server(
    command: Sequence[str], address: str, environment: dict[str, str] | None = None, *, is_quiet: bool = False
) -> Iterator[Server]:
    """Run a command that takes `--port`, from when an address of it answers."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = int(probe.getsockname()[1])
    errors = subprocess.DEVNULL if is_quiet else None
    process = subprocess.Popen(
        [*command, "--port", str(port)], env=environment, stdout=subprocess.DEVNULL, stderr=errors
    )
    try:
        while not _is_answering(port, address):
            if process.poll() is not None:
                raise RuntimeError(f"{' '.join(command)} ended with {process.returncode}")
            time.sleep(0.1)
        yield Server(port, process.pid)
    finally:
        process.terminate()
        process.wait()


def _is_answering(port: int, address: str) -> bool:
    try:
        with closing(HTTPConnection("127.0.0.1", port)) as web:
            web.request("GET", address)
            web.getresponse().read()
    except OSError, HTTPException:
        return False
    return True


def _find_web(pid: int) -> int:
    """Return the web process of `tequio serve`: the largest child of its web server."""
    (server,) = [one for one in list_children(pid) if Path(f"/proc/{one}/comm").read_text() == "tequio-web\n"]
    return max(list_children(server), key=lambda one: Server(0, one).megabytes_held())


def list_children(pid: int) -> list[int]:
    """Return the processes that one has started."""
    found = []
    for told in Path("/proc").glob("[0-9]*/stat"):
        try:
            parent = int(told.read_text().rpartition(")")[2].split()[1])
        except OSError:  # it has ended
            continue
        found += [int(told.parent.name)] * (parent == pid)
    return found


def fill_site(source: Path) -> str:
    """Found a site and publish a table in it; return the address of that version."""
    django.setup()
    from benchmarks.decided import publish_table
    from tequio.catalogue.tests import worlds
    from tequio.config.ops.migrating import migrate
    from tequio.kit.clock import now
    from tequio.people.tests.worlds import nuevo_leon

    migrate()
    world = nuevo_leon(now())
    version = publish_table(world.liaison, worlds.draft(world, now()), source.read_text(encoding="utf-8"))
    return str(version.get_absolute_url())


if __name__ == "__main__":
    print(fill_site(Path(sys.argv[1])))
