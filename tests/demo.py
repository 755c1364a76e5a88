"""The demo, which takes minutes to tell: it is set up once in a run, and whoever needs it takes a copy."""

from __future__ import annotations

import json
import shutil
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.cli.installation import Installation
from tests.ports import free_port
from tests.programs import build_once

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
    return _copy(_build_demo(folders, datasets), folders.mktemp("demo") / "home")


def _build_demo(folders: pytest.TempPathFactory, datasets: int) -> Told:
    """Set it up from a shell that is set to a real installation, which it must leave alone."""

    def build(folder: Path) -> None:
        # Its witness answers while it is set up: not at the port of a demo that somebody has open here.
        home, real = folder / "home", Installation(folder / "real", "postgres://nobody/real")
        told = Told(home, free_port()) if datasets == DATASETS else _copy(_build_demo(folders, DATASETS), home)
        said = real.run(*told.command(datasets))
        assert not real.home.exists()
        (folder / "said.json").write_text(json.dumps([told.port, said]))

    folder = build_once(folders, f"demo-{datasets}", build)
    return Told(folder / "home", *json.loads((folder / "said.json").read_text()))


def _copy(told: Told, home: Path) -> Told:
    return Told(shutil.copytree(told.home, home, symlinks=True), told.port, told.said)
