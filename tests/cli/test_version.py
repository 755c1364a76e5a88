"""The version of a build…"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tequio.config.given import kept
from tequio.config.version import parse_version, read_version
from tests.cli.installation import ROOT, Installation

pytestmark = [pytest.mark.slow, pytest.mark.one_database]
PACKAGE = Path("src", "tequio")
PROJECT = """
[project]
name = "tequio"
dynamic = ["version"]
[tool.hatch.version]
source = "code"
path = "build_version.py"
expression = "find_version()"
"""


def git(folder: Path, *words: str) -> str:
    command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"]
    environment = os.environ | {"GIT_COMMITTER_DATE": "2027-01-02T21:04:05-06:00"}
    return subprocess.check_output([*command, *words], cwd=folder, env=environment, text=True).strip()


def build_and_unpack(source: Path, kind: str, into: Path) -> Path:
    command = [sys.executable, "-m", "hatchling", "build", "-t", kind, "-d", str(into)]
    subprocess.run(command, cwd=source, check=True, capture_output=True)
    (built,) = into.iterdir()
    shutil.unpack_archive(built, into / "unpacked", "zip" if kind == "wheel" else "gztar")
    return into / "unpacked"


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A repository with only the files that work the version out."""
    root = tmp_path / "clone"
    (root / PACKAGE / "config").mkdir(parents=True)
    for name in ("build_version.py", ".gitignore", PACKAGE / "config" / "version.py"):
        shutil.copy(ROOT / name, root / name)
    (root / PACKAGE / "__init__.py").write_text('__version__ = "1.4.0.dev0"\n')
    (root / "pyproject.toml").write_text(PROJECT)
    for words in (["init", "-q"], ["add", "."], ["commit", "-qm", "First"]):
        git(root, *words)
    return root


@pytest.fixture
def exact(clone: Path) -> str:
    return f"1.4.0.dev202701030304+g{git(clone, 'rev-parse', 'HEAD')[:12]}"


def test_follows_the_commits_of_a_checkout(clone: Path, exact: str) -> None:
    assert read_version(clone / PACKAGE) == exact

    (clone / PACKAGE / "__init__.py").write_text('__version__ = "1.4.0"\n')
    git(clone, "commit", "-qam", "Release")

    assert read_version(clone / PACKAGE) == f"1.4.0+g{git(clone, 'rev-parse', 'HEAD')[:12]}"


@pytest.mark.parametrize(
    ("name", "mark"), [("build_version.py", ".dirty"), ("src/tequio/new.py", ".dirty"), ("before.tar", "")]
)
def test_says_when_its_sources_were_changed(clone: Path, exact: str, name: str, mark: str) -> None:
    (clone / name).write_text("changed")

    assert read_version(clone / PACKAGE) == exact + mark


def test_passes_through_an_sdist_into_a_wheel(clone: Path, exact: str, tmp_path: Path) -> None:
    (source,) = build_and_unpack(clone, "sdist", tmp_path / "sdist").iterdir()
    installed = build_and_unpack(source, "wheel", tmp_path / "wheel")

    assert read_version(source / PACKAGE) == read_version(installed / "tequio") == exact


def test_stays_that_of_the_wheel_when_the_clone_around_it_moves_on(clone: Path, exact: str) -> None:
    installed = build_and_unpack(clone, "wheel", clone / ".venv")
    git(clone, "commit", "--allow-empty", "-qm", "Second")

    assert read_version(installed / "tequio") == exact


def test_is_never_that_of_another_repository(clone: Path, exact: str, monkeypatch: pytest.MonkeyPatch) -> None:
    shutil.copytree(clone / PACKAGE, clone / "vendor" / PACKAGE)
    monkeypatch.setenv("GIT_DIR", str(clone / "vendor"))

    assert read_version(clone / "vendor" / PACKAGE) == "1.4.0.dev0+unknown"
    assert read_version(clone / PACKAGE) == exact


def test_says_unknown_without_git(clone: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(clone))

    assert read_version(clone / PACKAGE) == "1.4.0.dev0+unknown"


@pytest.mark.parametrize(
    ("version", "commit", "dirty"),
    [("1.4.0+g0a1b", "0a1b", False), ("1.4.0.dev7+g0a1b.dirty", "0a1b", True), ("1.4.0+unknown", None, None)],
)
def test_is_given_to_programs_in_parts(version: str, commit: str | None, dirty: bool | None) -> None:
    assert parse_version(version) == {"tequio": version, "commit": commit, "dirty": dirty}


def test_is_named_by_the_doctor_even_without_tables(tmp_path: Path) -> None:
    machine = Installation(tmp_path / "home")
    kept.make_secret(machine.home)
    (machine.home / "tequio.sqlite3").touch()

    findings = machine.answer("doctor", code=2)

    assert [one["says"] for one in findings if one["check"] == "version"] == [f"tequio {read_version()}"]
