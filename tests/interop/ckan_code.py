"""CKAN's own code, from its makers' packages, in an environment of its own that is made when a test first needs it."""

from __future__ import annotations

import json
import shutil
import sys
from functools import cache
from pathlib import Path
from typing import Any

from tests.programs import alone, need, run

_PINS = Path(__file__).parents[2] / "requirements" / "ckan.txt"
_HOME = Path(sys.prefix, "ckan")


@cache
def provide_python() -> Path:
    """Return the Python that has CKAN, ckanext-harvest and ckanext-dcat as they are pinned."""
    need("libmagic1")
    python, installed = _HOME / "bin" / "python", _HOME / _PINS.name
    with alone("ckan"):
        if not installed.exists() or installed.read_bytes() != _PINS.read_bytes():
            uv = (sys.executable, "-m", "uv", "--quiet", "--no-python-downloads")
            shutil.rmtree(_HOME, ignore_errors=True)
            run(*uv, "venv", "--python", sys.executable, _HOME)
            run(*uv, "pip", "install", "--python", python, "--require-hashes", "--no-deps", "-r", _PINS)
            shutil.copyfile(_PINS, installed)  # last: what was interrupted is made again
    return python


def harvest(*sources: dict[str, Any]) -> list[dict[str, Any]]:
    """Let CKAN harvest some sources; ckan_harvesting.py says what is given and what comes back."""
    script = Path(__file__).with_name("ckan_harvesting.py")
    return list(json.loads(run(provide_python(), "-P", script, json.dumps(sources))))
