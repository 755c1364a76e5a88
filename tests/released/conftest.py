"""What a release left behind, opened by the code at hand: on the kind of database that the tests run on."""

from __future__ import annotations

import json
import shutil
import tarfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import pytest

import tequio
from tests import warm
from tests.cli.installation import POSTGRES, Installation, installation

HERE = Path(__file__).parent
RELEASES = sorted((folder.name for folder in HERE.glob("v*")), key=lambda name: int(name[1:]))


def pytest_report_header() -> str:
    """Say which release is held against what was promised."""
    return f"released: {Path(tequio.__file__).parent}"


def since(first: str, until: str = RELEASES[-1]) -> pytest.MarkDecorator:
    """Mark a test of something that only some releases had."""
    return pytest.mark.releases(*RELEASES[RELEASES.index(first) : RELEASES.index(until) + 1])


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Drop the cases of the other releases. A shorter list of parameters would set each site up several times."""
    for item in list(items):
        if (mark := item.get_closest_marker("releases")) and item.callspec.params["release"] not in mark.args:
            items.remove(item)


@pytest.fixture(scope="session", params=RELEASES)
def release(request: pytest.FixtureRequest) -> str:
    """The name of a release's folder."""
    return request.param


@pytest.fixture(scope="session")
def offered(release: str) -> dict[str, Any]:
    """What a release offered, by name."""
    return json.loads((HERE / release / "offered.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="session")
def samples(release: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of what a release wrote."""
    folder = tmp_path_factory.mktemp(release)
    shutil.unpack_archive(HERE / release / "samples.tar.xz", folder)
    return folder


@pytest.fixture(scope="session")
def manifest(samples: Path) -> dict[str, Any]:
    """What the backup of a release says of itself."""
    with tarfile.open(samples / "backup.tar") as backup:
        return json.load(backup.extractfile("manifest.json"))  # type: ignore[arg-type]


@pytest.fixture(scope="session")
def original(samples: Path, the_database: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    """The installation as a release left it; only to be read."""
    with installation(tmp_path_factory.mktemp("original"), "original") as made:
        shutil.copytree(samples / "home", made.home)
        if POSTGRES:
            (made.home / "tequio.sqlite3").unlink()
            with psycopg.connect(made.database_url) as server:
                server.execute((samples / "postgresql.sql").read_bytes())
        yield made


@pytest.fixture(scope="session")
def upgraded(original: Installation, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    """That installation, brought up to this version; only to be read."""
    with installation(tmp_path_factory.mktemp("upgraded"), "upgraded", like=original) as made:
        made.run("migrate")
        yield made


@pytest.fixture(scope="session")
def site(upgraded: Installation, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    """A copy of it, to be used: a visit writes rows too."""
    with installation(tmp_path_factory.mktemp("site"), "site", like=upgraded) as made:
        yield made


@pytest.fixture(scope="session")
def restored(
    samples: Path, site: Installation, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[tuple[Installation, dict[str, Any]]]:
    """An installation restored from the backup of a release, with what the command said."""
    with installation(tmp_path_factory.mktemp("restored"), "restored") as made:
        shutil.copytree(site.home / "static", made.home / "static")  # collected once is enough
        yield made, made.answer("restore", str(samples / "backup.tar"))


@pytest.fixture(scope="session")
def frozen(samples: Path) -> dict[str, Any]:
    """What the site answered to a visitor when it was released."""
    return json.loads((samples / "answers.json").read_text(encoding="utf-8"))


def ask(program: str, place: Installation, told: Any) -> Any:
    """Hand something to one of the programs beside this file, inside an installation; return its answer."""
    script = f"import runpy, sys; sys.path[0] = {str(HERE)!r}; runpy.run_module({program[:-3]!r}, run_name='__main__')"
    code, said, complained = warm.run(["-c", script], place.environment, json.dumps(told))
    assert code == 0, complained
    return json.loads(said)
