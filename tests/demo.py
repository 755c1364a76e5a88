"""The demo, which takes minutes to tell: it is set up once in a run, and whoever needs it takes a copy."""

from __future__ import annotations

import json
import os
import shutil
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.cli.installation import Installation
from tests.ports import free_port
from tests.programs import alone

DATASETS = 12


@dataclass(frozen=True)
class Told:
    """A demo, the port that it was set up for, and what the command said."""

    home: Path
    port: int
    said: str = ""

    def command(self, datasets: int = DATASETS) -> tuple[str, ...]:
        """Return the words that set it up."""
        return ("demo", "--no-serve", "--datasets", str(datasets), "--port", str(self.port), "--home", str(self.home))


def copy_demo(folders: pytest.TempPathFactory, datasets: int = DATASETS) -> Told:
    """Return a demo of one's own, with so many invented datasets."""
    own = folders.getbasetemp()
    with alone("demo"):
        told = _tell_once(own.parent if "PYTEST_XDIST_WORKER" in os.environ else own, datasets)
    return _copy(told, folders.mktemp("demo") / "home")


def _tell_once(shared: Path, datasets: int) -> Told:
    """Set it up from a shell that is set to a real installation, which it must leave alone."""
    home, note = shared / f"demo-{datasets}", shared / f"demo-{datasets}.json"
    if not note.exists():
        # Its witness answers while it is set up: not at the port of a demo that somebody has open here.
        told = Told(home, free_port()) if datasets == DATASETS else _copy(_tell_once(shared, DATASETS), home)
        real = Installation(shared / "real", "postgres://nobody/real")
        said = real.run(*told.command(datasets))
        assert not real.home.exists()
        note.write_text(json.dumps([told.port, said]))
    return Told(home, *json.loads(note.read_text()))


def _copy(told: Told, home: Path) -> Told:
    return Told(shutil.copytree(told.home, home, symlinks=True), told.port, told.said)
