"""Other people's programs, as their users run them."""

from __future__ import annotations

import fcntl
import os
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

import pytest

from tests.debian import find_package

IS_CI = os.environ.get("CI", "").lower() in ("1", "true")
_BEGIN_QGIS = "from qgis.core import *\nqgis = QgsApplication([], False)\nqgis.initQgis()\n"
# QGIS may crash while Python takes it apart.
_END_QGIS = "\nimport os, sys\nsys.stdout.flush()\nos._exit(0)\n"
PATIENCE = 600  # seconds


@contextmanager
def alone(name: str) -> Iterator[None]:
    """Let the other processes of tests wait while one installs something."""
    with Path(sys.prefix, f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def build_once(folders: pytest.TempPathFactory, name: str, build: Callable[[Path], object]) -> Path:
    """Return a folder that the first process of a run fills, while the others that need it wait."""
    own = folders.getbasetemp()
    folder = (own.parent if "PYTEST_XDIST_WORKER" in os.environ else own) / name
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (done := folder.with_suffix(".done")).exists():
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir()
            build(folder)
            done.touch()
    return folder


def miss(what: str) -> NoReturn:
    """Say aloud that a test could not run: a failure where CI=true."""
    if IS_CI:
        pytest.fail(f"NOT RUN: {what}")
    pytest.skip(f"NOT RUN: {what}")


def need(package: str) -> str:
    """Return the command of a system package; without it the test does not run."""
    return find_package(package) or miss(f"apt-get install {package}")


def find_reference(*parts: str) -> Path:
    """Return a shape or a schema of a standard; they are not ours to keep in the repository."""
    if not (folder := os.environ.get("TEQUIO_REFERENCE")):
        pytest.skip("TEQUIO_REFERENCE is not set: the standards' own shapes and schemas are NOT tested here")
    return Path(folder, "interop", *parts)


def run(*command: str | Path, folder: Path | None = None, **settings: str) -> str:
    """Run a program to a good end, in a folder, and return what it prints."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    environment["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"  # as where the venv is activated
    environment |= {"no_proxy": "*", "LC_ALL": "C.UTF-8", **settings}
    done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=PATIENCE)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def run_qgis(script: str, folder: Path) -> str:
    """Run a script in QGIS without a window, with all of `qgis.core`; `folder` is its home."""
    need("python3-qgis")
    need("qgis-providers")
    home = {"HOME": str(folder), "XDG_RUNTIME_DIR": str(folder), "QT_QPA_PLATFORM": "offscreen"}
    return run("/usr/bin/python3", "-c", _BEGIN_QGIS + script + _END_QGIS, folder=folder, **home)
