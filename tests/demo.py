"""The demo, which takes minutes to tell: it is set up once in a run, and whoever needs it takes a copy."""

from __future__ import annotations

import json
import shutil
import signal
from dataclasses import dataclass
from pathlib import Path

import pytest
import requests

from tests.cli.installation import Installation
from tests.ports import free_port
from tests.programs import build_once
from tests.waiting import until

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
        if datasets == DATASETS:  # so every test of the demo also holds that an interrupted one is finished
            _look_and_interrupt(real, told)
        said = real.run(*told.command(datasets))
        assert not real.home.exists()
        (folder / "said.json").write_text(json.dumps([told.port, said]))

    folder = build_once(folders, f"demo-{datasets}", build)
    return Told(folder / "home", *json.loads((folder / "said.json").read_text()))


def _look_and_interrupt(shell: Installation, told: Told) -> None:
    """Read the plans while the rest is being built, and press Ctrl-C."""
    url = f"http://127.0.0.1:{told.port}"
    with shell.start("demo", "--port", str(told.port), "--home", str(told.home)) as demo, requests.Session() as web:
        try:
            assert demo.stdout
            assert f"{url}/ejemplo/" in demo.stdout.readline()
            until(lambda: ": 0 %" not in web.get(f"{url}/nl/").text)
            page = web.get(f"{url}/nl/")
            assert 'id="demo-progress"' in page.text
            assert "/nl/planes/" in page.text
            assert "no-store" in page.headers["Cache-Control"]
            assert web.get(f"{url}/inicio/recorrido/").status_code == 200
            door = web.get(f"{url}/cuenta/login/")
            refused = web.post(door.url, {"csrfmiddlewaretoken": web.cookies["csrftoken"]})
            assert (refused.status_code, "todavía se está armando" in refused.text) == (403, True)
        finally:
            demo.send_signal(signal.SIGINT)
            print(complained := demo.communicate()[1])  # noqa: T201
    assert (demo.returncode, "The same command finishes it" in complained) == (130, True)
    assert not (told.home / "preview").exists()


def _copy(told: Told, home: Path) -> Told:
    return Told(shutil.copytree(told.home, home, symlinks=True), told.port, told.said)
