"""Run the monitor of a release against a running site, as a witness who has not upgraded does:

    .venv/bin/python -m tests.released.monitor v2 http://127.0.0.1:8000 [options of `tequio record monitor`]

Its source comes from the history of this clone, and runs with the libraries installed here. It remembers nothing
unless it is given --state.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
COMMITS = {"v1": "0192129", "v2": "5a5be554"}
_PROGRAM = """
import os, runpy, sys
from contextlib import nullcontext
from datetime import datetime
from functools import partial
from tequio.kit import clock
from tequio.replay import monitor
assert clock.__file__.startswith(os.environ["PYTHONPATH"]), "not the source of the release"
if at := sys.argv.pop(1):
    monitor.Asked = partial(monitor.Asked, per_minute=100_000)
with clock.frozen(datetime.fromisoformat(at)) if at else nullcontext():
    runpy.run_module("tequio.config.cli", run_name="__main__")
"""


def has_source(release: str) -> bool:
    """Tell whether the commit of a release is here: a shallow clone or an sdist lacks it."""
    return not subprocess.run(["git", "cat-file", "-e", COMMITS[release]], cwd=ROOT, capture_output=True).returncode


def run_monitor(release: str, words: list[str], at: str = "", **options: Any) -> subprocess.CompletedProcess[Any]:
    """Run it; given `at`, with its clock stopped there and without pauses. `options` go to `subprocess.run`."""
    with tempfile.TemporaryDirectory(prefix="tequio-release-") as folder:
        subprocess.run(["git", "archive", "-o", f"{folder}/src.tar", COMMITS[release], "src"], cwd=ROOT, check=True)
        shutil.unpack_archive(f"{folder}/src.tar", folder)
        command = [sys.executable, "-c", _PROGRAM, at, "record", "monitor", "--state", f"{folder}/state", *words]
        own = {"PYTHONPATH": f"{folder}/src", "TEQUIO_HOME": f"{folder}/none", "LC_ALL": "C.UTF-8"}
        return subprocess.run(command, env=os.environ | own, **options)


if __name__ == "__main__":
    if len(sys.argv) < 3 or sys.argv[1] not in COMMITS:
        raise SystemExit(__doc__)
    if not has_source(sys.argv[1]):
        raise SystemExit("This clone lacks the commit of that release: git fetch --unshallow")
    raise SystemExit(run_monitor(sys.argv[1], sys.argv[2:]).returncode)
