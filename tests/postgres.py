"""A PostgreSQL of one's own: started from the installed binaries, thrown away at the end."""

from __future__ import annotations

import os
import pwd
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

# Quick and forgetful: whatever a crash takes with it was only for tests.
_SETTINGS = (
    "fsync=off",
    "synchronous_commit=off",
    "full_page_writes=off",
    "jit=off",
    "listen_addresses=",
    "max_connections=100",
    "log_min_messages=fatal",
)


class NoPostgres(Exception):
    """There is no PostgreSQL here that this user could start."""


def binaries() -> Path | None:
    """Return the folder of the newest PostgreSQL installed, if there is one."""
    versions = [path.parent for path in Path("/usr/lib/postgresql").glob("*/bin/initdb")]
    if versions:
        return max(versions, key=lambda path: float(path.parent.name))
    found = shutil.which("initdb")
    return Path(found).resolve().parent if found else None


@dataclass(frozen=True)
class Server:
    """A PostgreSQL that its test may stop and start again."""

    home: Path
    control: tuple[str, ...]
    settings: tuple[str, ...] = ()

    @property
    def url(self) -> str:
        """Where its database is, for whoever may do everything there."""
        return self.url_for("tequio")

    def url_for(self, user: str, database: str = "tequio") -> str:
        """Where a database is, for a user (or user:password)."""
        return f"postgres://{user}@{quote(str(self.home), safe='')}/{database}"

    def start(self) -> None:
        """Start it, and wait until it answers."""
        settings = (*_SETTINGS, *self.settings, f"unix_socket_directories={self.home}")
        options = " ".join(f"-c {setting}" for setting in settings)
        _call([*self.control, "-l", str(self.home / "log"), "-o", options, "start"], self.home)

    def stop(self) -> None:
        """Stop it as a failing machine does."""
        _call([*self.control, "-m", "immediate", "stop"], self.home)

    def signal(self, number: int) -> None:
        """Send a signal to each of its processes."""
        first = int((self.home / "data" / "postmaster.pid").read_text().split()[0])
        for pid in [first, *map(int, Path(f"/proc/{first}/task/{first}/children").read_text().split())]:
            os.kill(pid, number)


@contextmanager
def cluster(*settings: str) -> Iterator[str]:
    """Run a private cluster on a Unix socket and give its database URL; stop and remove it at the end.

    Raises NoPostgres if nothing is installed, or if root finds no account to run it as (the server refuses root).
    """
    with server(*settings) as made:
        yield made.url


@contextmanager
def server(*settings: str) -> Iterator[Server]:
    """Run a private server with one database, as `cluster` does, and give it whole."""
    programs = binaries()
    if programs is None:
        raise NoPostgres("no PostgreSQL is installed")
    home = Path(tempfile.mkdtemp(prefix="tequio-pg-"))
    data = home / "data"
    try:
        as_whom = _not_root(home)
        run = [*as_whom, str(programs / "initdb"), "-D", str(data), "-U", "tequio", "-A", "trust", "-N"]
        _call([*run, "-E", "UTF8", "--locale=C.UTF-8"], home)
        made = Server(home, (*as_whom, str(programs / "pg_ctl"), "-D", str(data), "-w", "-s"), settings)
        made.start()
        try:
            _call([str(programs / "createdb"), "-h", str(home), "-U", "tequio", "tequio"], home)
            yield made
        finally:
            if (data / "postmaster.pid").exists():
                made.stop()
    finally:
        shutil.rmtree(home, ignore_errors=True)


def _not_root(home: Path) -> list[str]:
    """Return what to write before a command so that it does not run as root, and hand that user the folder."""
    if os.geteuid() != 0:
        return []
    try:
        pwd.getpwnam("postgres")
    except KeyError:
        raise NoPostgres("the server refuses to run as root and there is no account 'postgres'") from None
    if shutil.which("runuser") is None:
        raise NoPostgres("the server refuses to run as root and there is no runuser")
    shutil.chown(home, "postgres")
    return ["runuser", "-u", "postgres", "--"]


def _call(command: list[str], cwd: Path) -> None:
    # A session of its own: Ctrl-C at the terminal must reach the tests, not the server under them.
    done = subprocess.run(
        command, cwd=cwd, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
        start_new_session=True,
    )  # fmt: skip
    if done.returncode:
        raise NoPostgres(f"{Path(command[0]).name}: {done.stderr.strip()[-500:]}")
