"""The wheel built from this tree installs, and brings everything that a site needs."""

from __future__ import annotations

import os
import subprocess
import zipfile
from pathlib import Path

import pytest

from tests.cli.installation import Installation
from tests.cli.test_commands import OPTIONS

pytestmark = pytest.mark.slow


def test_it_holds_templates_styles_catalogue_and_demo_and_no_tests(wheel: Path) -> None:
    names = set(zipfile.ZipFile(wheel).namelist())

    tree = wheel.parent.parent
    here = {path.relative_to(tree / "src").as_posix() for path in (tree / "src").rglob("*.html")}
    told = {f"tequio/demo/{path.relative_to(tree / 'demo').as_posix()}" for path in (tree / "demo").rglob("*.json")}
    assert {name for name in here if "/tests/" not in name} | told <= names
    assert "tequio/web/css/tequio.css" in names
    assert [name for name in names if name.endswith(".mo")] == ["tequio/locale/es/LC_MESSAGES/django.mo"]
    assert told
    assert any(name.endswith("licenses/LICENSE") for name in names)
    assert [name for name in names if "/tests/" in name or name.endswith((".po", ".pyc"))] == []


def test_it_installs_into_a_fresh_environment_and_founds_a_site(program: Path, tmp_path: Path) -> None:
    environment = {**Installation(tmp_path / "home").environment, "PYTHONPATH": ""}

    def run(*words: str) -> str:
        command = [str(program), *words]
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr
        return done.stdout

    from tequio import __version__

    assert run("version") == f"tequio {__version__}+unknown\n"  # built from a copy without git
    (tmp_path / "places.csv").write_text("code,name\n01001,Aguascalientes\n19039,Monterrey\n")
    assert "2 rows" in run("data", "check", "places.csv")
    assert '"site": "nl"' in run("init", *OPTIONS, "--json")
    where = run("manage", "shell", "--no-imports", "-c", "import tequio; print(tequio.__file__)")
    assert Path(where.strip()).is_relative_to(program.parents[1])
    assert os.listdir(tmp_path / "home" / "static")
