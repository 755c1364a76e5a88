"""What a release left behind, opened by the code at hand: on the kind of database that the tests run on."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import pytest

import tequio
from tests.cli.installation import POSTGRES, ROOT, Installation, installation

HERE = Path(__file__).parent
FORMATS = sorted(HERE.glob("v*"))


def pytest_report_header() -> str:
    """Say which release is held against what was promised."""
    return f"released: {Path(tequio.__file__).parent}"


@pytest.fixture(scope="session", params=FORMATS, ids=lambda folder: folder.name)
def offered(request: pytest.FixtureRequest) -> dict[str, Any]:
    """What a release offered, by name."""
    return json.loads((request.param / "offered.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="session", params=FORMATS[:1], ids=lambda folder: folder.name)
def samples(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The folder of what a release wrote."""
    folder = tmp_path_factory.mktemp(request.param.name)
    shutil.unpack_archive(request.param / "samples.tar.xz", folder)
    return folder


@pytest.fixture(scope="session")
def site(samples: Path, the_database: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    """The installation that a release made, brought up to this version."""
    with installation(tmp_path_factory.mktemp("site"), "site") as made:
        shutil.copytree(samples / "home", made.home)
        if POSTGRES:
            (made.home / "tequio.sqlite3").unlink()
            with psycopg.connect(made.database_url) as server:
                server.execute((samples / "postgresql.sql").read_bytes())
        made.run("migrate")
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
    done = subprocess.run(
        [sys.executable, str(HERE / program)],
        cwd=ROOT,
        env=place.environment,
        input=json.dumps(told),
        capture_output=True,
        text=True,
    )
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)
