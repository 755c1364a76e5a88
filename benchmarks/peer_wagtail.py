"""A new Wagtail project with one account, as a peer: its front page and its dashboard."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

REQUIREMENTS = ("wagtail~=7.0", "django~=5.2")
USER = "peer@example.org"


def prepare_wagtail(folder: Path) -> tuple[Path, dict[str, str]]:
    """Make the project in a folder, unless it is there; return its Python and its environment."""
    python, project = folder / "venv/bin/python", folder / "project"
    environment = os.environ | {"PYTHONPATH": str(project), "DJANGO_SETTINGS_MODULE": "measured"}

    def run(*words: object) -> None:
        subprocess.run([*map(str, words)], env=environment, check=True, stdout=subprocess.DEVNULL)

    if not (folder / "ready").exists():
        shutil.rmtree(folder, ignore_errors=True)
        project.mkdir(parents=True)
        run(sys.executable, "-m", "uv", "venv", "-q", "--python", sys.executable, folder / "venv")
        run(sys.executable, "-m", "uv", "pip", "install", "-q", "--python", python, *REQUIREMENTS)
        run("env", "-u", "DJANGO_SETTINGS_MODULE", python.with_name("wagtail"), "start", "peer", project)
        (project / "measured.py").write_text("from peer.settings.dev import *\nDEBUG = False\n")
        run(python, "-m", "django", "migrate")
        run(python, "-m", "django", "createsuperuser", "--no-input", "--username", "peer", "--email", USER)
        (folder / "ready").touch()
    return python, environment
