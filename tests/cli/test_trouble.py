"""Whatever is wrong around an installation, each command says it in one sentence, at once, and leaves nothing behind.

In `make soak` each command meets each trouble; else each trouble meets two commands, and each command one trouble.
"""

from __future__ import annotations

import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from tests import postgres, warm
from tests.chance import IS_SOAK
from tests.cli.installation import COMMAND, POSTGRES, Installation, installation
from tests.cli.test_commands import OPTIONS
from tests.ports import free_port

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database")]

AT_ONCE = 5.0
REFUSED, WRONG_USAGE, NOT_READY = 1, 2, 3
BEGINNING = {
    "init": ("init", *OPTIONS),
    "migrate": ("migrate",),
    "restore": ("restore", "copy.tar"),
}
WORKING = {
    "serve": ("serve", "--port", str(free_port())),
    "backup": ("backup", "copy.tar"),
    "doctor": ("doctor",),
    "export": ("export", "data"),
    "import": ("import", "plan.docx"),
    "search": ("search", "rebuild"),
    "record state": ("record", "state"),
    "record check": ("record", "check"),
    "record sequence": ("record", "sequence", "--once"),
    "record rebuild": ("record", "rebuild"),
    "record rules": ("record", "rules"),
    "record new-key": ("record", "new-key"),
    "manage": ("manage", "showmigrations"),
}
COMMANDS = BEGINNING | WORKING


def list_files(folder: Path) -> dict[str, bytes]:
    """Return what stands in a folder, with its bytes."""
    return {str(one): one.read_bytes() if one.is_file() else b"" for one in folder.rglob("*")}


def assert_told(place: Installation, command: str, says: str, code: int = REFUSED, **more: str) -> None:
    """Run a command that cannot work here: see its one sentence, its time and its code, and that it left nothing."""
    folder = place.home.parent
    words = [str(folder / word) if "." in word or word == "data" else word for word in COMMANDS[command]]
    before, took = list_files(folder), AT_ONCE

    for _try in range(3):  # the machine may have been busy with others
        began = time.monotonic()
        ended, said, complained = warm.run([*COMMAND, *words], place.environment | more)
        if (took := time.monotonic() - began) < AT_ONCE:
            break

    told = said + complained
    assert "Traceback" not in told, told
    assert "secreto" not in told, "a password is nobody's to read"
    if command == "doctor" and "FAULT" in said:
        assert (says in said, ended) == (True, 2), told
    else:
        sentences = [line for line in complained.splitlines() if line.startswith("tequio: ")]
        assert len(sentences) == 1, told
        assert says in sentences[0]
        assert ended == code, told
    assert took < AT_ONCE, told
    assert list_files(folder) == before


def each(commands: dict[str, tuple[str, ...]], *some: str) -> pytest.MarkDecorator:
    """Run a test with each command, or with some that stand for them."""
    return pytest.mark.parametrize("command", list(commands) if IS_SOAK else some)


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory, blank: Installation) -> Iterator[Path]:
    """The home of an installation that worked yesterday."""
    with installation(tmp_path_factory.mktemp("yesterday"), "yesterday", like=blank) as made:
        yield made.home


@pytest.fixture
def place(tmp_path: Path, home: Path) -> Installation:
    """That installation, and the address of its database is still to be told."""
    shutil.copytree(home, tmp_path / "home")
    return Installation(tmp_path / "home")


# What is wrong with the address of a database, and what is said. Nothing answers there.
ADDRESSES = {
    "postgress://tequio:secreto@127.0.0.1/tequio": ("DATABASE_URL begins with neither", WRONG_USAGE),
    "tequio:secreto@127.0.0.1/tequio": ("DATABASE_URL begins with neither", WRONG_USAGE),
    "postgres://tequio:secr@eto@127.0.0.1/tequio": ("such as %40 for @", WRONG_USAGE),
    "postgres://tequio:secr/eto@127.0.0.1/tequio": ("such as %40 for @", WRONG_USAGE),
    "postgres://tequio:secr%eto@127.0.0.1/tequio": ("such as %40 for @", WRONG_USAGE),
    "postgres://tequio:secreto@127.0.0.1/tequio?sslmod=verify-full": ("an option sslmod", WRONG_USAGE),
    "postgres://tequio:secreto@127.0.0.1": ("DATABASE_URL names no database", WRONG_USAGE),
    "sqlite://srv/tequio.sqlite3": ("sqlite:///", WRONG_USAGE),
    "postgres://tequio:secreto@127.0.0.1:{closed}/tequio": ("No database listens at 127.0.0.1:{closed}", REFUSED),
    "postgres://tequio:secreto@%2Fnowhere/tequio": ("No database listens at /nowhere", REFUSED),
    "postgres://tequio:secreto@127.0.0.1:{silent}/tequio": ("at 127.0.0.1:{silent} does not answer", REFUSED),
}


@pytest.fixture(scope="module")
def ports() -> Iterator[dict[str, int]]:
    """A port where nobody listens, and one where nobody ever answers."""
    with socket.create_server(("127.0.0.1", 0)) as silent:
        yield {"closed": free_port(), "silent": silent.getsockname()[1]}


@pytest.mark.one_database
@each(COMMANDS, "migrate", "doctor")
@pytest.mark.parametrize("address", ADDRESSES)
def test_a_database_that_cannot_be_reached(
    place: Installation, ports: dict[str, int], command: str, address: str
) -> None:
    says, code = ADDRESSES[address]
    there = Installation(place.home, address.format(**ports))

    assert_told(there, command, says.format(**ports), code)


@pytest.mark.one_database
@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_tells_that_the_database_is_stopped(
    place: Installation, ports: dict[str, int], command: str
) -> None:
    there = Installation(place.home, f"postgres://tequio:secreto@127.0.0.1:{ports['closed']}/tequio")

    assert_told(there, command, "tart it, or correct DATABASE_URL")


@pytest.mark.one_database
@each(BEGINNING, "init", "restore")
def test_a_new_home_is_not_begun_while_the_database_is_stopped(
    tmp_path: Path, ports: dict[str, int], command: str
) -> None:
    there = Installation(tmp_path / "new", f"postgres://tequio:secreto@127.0.0.1:{ports['closed']}/tequio")

    assert_told(there, command, "No database listens")


@pytest.mark.one_database
@pytest.mark.parametrize("command", WORKING)
def test_a_folder_without_an_installation_stays_as_it_is(tmp_path: Path, command: str) -> None:
    (tmp_path / "typo").mkdir()
    for home in ("typo", "other"):
        assert_told(Installation(tmp_path / home), command, f"no installation in {tmp_path / home}", NOT_READY)


SETTINGS = {
    "TEQUIO_FILES_LIMIT_MB": "abc",
    "TEQUIO_PROXIES": "x",
}


@pytest.mark.one_database
@each(COMMANDS, "migrate", "manage")
@pytest.mark.parametrize("name", SETTINGS)
def test_a_setting_that_cannot_be_meant(place: Installation, command: str, name: str) -> None:
    assert_told(place, command, name, WRONG_USAGE, **{name: SETTINGS[name]})


@pytest.mark.one_database
def test_the_driver_of_the_database_is_missing(place: Installation) -> None:
    script = (
        "import sys; sys.modules['psycopg'] = None; sys.argv = ['tequio', 'migrate']\nimport tequio.config.cli as it"
    )
    there = Installation(place.home, "postgres://tequio@127.0.0.1/tequio")

    ended, _said, complained = warm.run(["-c", f"{script}; it.main()"], there.environment)

    assert (ended, complained.count("\n")) == (WRONG_USAGE, 1), complained
    assert "pip install '.[postgres]'" in complained


@pytest.mark.one_database
# A restore reads its own file first, and there is none.
@each({name: words for name, words in COMMANDS.items() if name != "restore"}, "migrate", "doctor", "manage")
def test_a_file_that_is_no_database(place: Installation, command: str) -> None:
    (place.home / "tequio.sqlite3").write_text("Esto es una carta, y bastante larga para que nadie la confunda. " * 99)

    assert_told(place, command, "tequio.sqlite3 is no database of SQLite")


@pytest.mark.one_database
@each(BEGINNING, "init", "migrate")
def test_a_home_where_no_folder_can_be_made(tmp_path: Path, command: str) -> None:
    (tmp_path / "letter").write_text("Esto es una carta.")

    assert_told(Installation(tmp_path / "letter" / "home"), command, f"{tmp_path / 'letter'} is no folder")


@pytest.fixture(scope="module")
def guarded() -> Iterator[postgres.Server]:
    """A server that asks one of its users for a password."""
    if not POSTGRES:
        pytest.skip("PostgreSQL has a turn of its own")
    with postgres.server() as made:
        rules = made.home / "data" / "pg_hba.conf"
        rules.write_text(f"local all enlace scram-sha-256\n{rules.read_text()}")
        with psycopg.connect(made.url, autocommit=True) as owner:
            owner.execute("CREATE ROLE enlace LOGIN PASSWORD 'abierto'")
            owner.execute("SELECT pg_reload_conf()")
        yield made


REFUSALS = {
    ("enlace:secreto", "tequio"): "does not accept the password of enlace",
    ("enlace", "tequio"): "asks enlace for a password",
    ("nadie", "tequio"): "does not let nadie in",
    ("tequio", "tequoi"): "has no database tequoi",
    ("enlace:abierto", "tequoi"): "has no database tequoi",
    ("enlace:abierto", "tequio"): "enlace may not",
}


@each(COMMANDS, "migrate", "doctor")
@pytest.mark.parametrize("who", REFUSALS)
def test_a_database_that_lets_nobody_in(
    guarded: postgres.Server, place: Installation, command: str, who: tuple[str, str]
) -> None:
    if who == ("enlace:abierto", "tequio") and command not in BEGINNING.keys() - {"restore"}:
        pytest.skip("who may make no table may ask for one")
    there = Installation(place.home, guarded.url_for(*who))

    assert_told(there, command, REFUSALS[who])


# A small disk that only these commands see: full, and then only to be read.
SMALL_DISK = """
mount -t tmpfs -o size=2m none "$0" && cd "$0"
dd if=/dev/zero of=filler bs=4k 2>/dev/null
"$@"; echo "code $?" >&2
rm filler; mount -o remount,ro "$0"
"$@"; echo "code $?" >&2
ls >&2
"""


@pytest.mark.one_database
@pytest.mark.soak
def test_a_disk_that_is_full_or_can_only_be_read(tmp_path: Path) -> None:
    command = ["unshare", "--map-root-user", "--mount", "sh", "-c", SMALL_DISK, str(tmp_path)]
    there = Installation(tmp_path / "home")

    done = subprocess.run(
        [*command, sys.executable, *COMMAND, "migrate"], env=there.environment, capture_output=True, text=True
    )

    said = done.stderr.splitlines()
    assert [line for line in said if line.startswith("code")] == ["code 1", "code 1"], done.stderr
    assert [line.partition(f"{there.home} ")[2] for line in said if line.startswith("tequio: ")] == [
        "is full: make room, and do it again.",
        "can only be read: have it mended or mounted for writing, and do it again.",
    ]
    assert said[-1].startswith("code"), "nothing is left on the disk"
