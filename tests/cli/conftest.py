"""What `tequio migrate` makes takes a while: it is made once for each process of tests, and copied."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.installation import POSTGRES, WORLD, Installation, installation
from tests.cli.wheel import build_wheel, install_wheel
from tests.programs import build_once


@pytest.fixture(scope="session")
def blank(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    """A machine with tables and no site. Not for use as it is: `installation(…, like=blank)` copies it."""
    with installation(tmp_path_factory.mktemp("blank"), "blank") as made:
        made.run("migrate")
        yield made


@pytest.fixture(scope="session")
def peopled(tmp_path_factory: pytest.TempPathFactory, blank: Installation) -> Iterator[Installation]:
    """A site with a plan, people and files, in no log yet. To copy, too: `like=peopled`."""
    with installation(tmp_path_factory.mktemp("peopled"), "peopled", like=blank) as made:
        made.tell(WORLD)
        yield made


@pytest.fixture(scope="session")
def logged(tmp_path_factory: pytest.TempPathFactory, peopled: Installation) -> Iterator[Installation]:
    """The same with its log published. To copy, too: `like=logged`."""
    with installation(tmp_path_factory.mktemp("logged"), "logged", like=peopled) as made:
        made.run("record", "sequence", "--once")
        yield made


@pytest.fixture(scope="session")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The wheel built from this tree."""
    (built,) = build_once(tmp_path_factory, "wheel", build_wheel).glob("dist/*.whl")
    return built


@pytest.fixture(scope="session")
def program(tmp_path_factory: pytest.TempPathFactory, wheel: Path) -> Path:
    """The command `tequio`, in an environment that holds only the wheel and what it declares for this database."""
    extra = "postgres" if POSTGRES else ""
    return build_once(tmp_path_factory, "installed", lambda venv: install_wheel(wheel, venv, extra)) / "bin" / "tequio"
