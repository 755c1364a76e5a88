"""The release that today's code is measured beside: 0.2.0, in a checkout with its own environment."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
COMMIT = "5a5be554"


def prepare_baseline() -> Path:
    """Return a checkout of 5a5be554 that has its `.venv`. It is kept in var/, or where TEQUIO_BASELINE says."""
    folder = Path(os.environ.get("TEQUIO_BASELINE") or ROOT / "var" / f"baseline-{COMMIT}").resolve()
    if not (folder / "Makefile").exists():
        if folder.exists() and any(folder.iterdir()):
            raise SystemExit(f"{folder} is neither empty nor a checkout of {COMMIT}.")
        print(f"checking out {COMMIT} in {folder}…", flush=True)
        unfinished = folder.with_name(f"{folder.name}.unfinished")
        shutil.rmtree(unfinished, ignore_errors=True)
        check_out(COMMIT, unfinished)
        unfinished.replace(folder)
    if not (folder / ".venv" / ".ready").exists():
        subprocess.run(["make", "--no-print-directory", "venv"], cwd=folder, check=True)
    return folder


def check_out(commit: str, folder: Path) -> None:
    """Clone this repository into a new folder, at a commit."""
    found = subprocess.run(["git", "cat-file", "-e", f"{commit}^{{commit}}"], cwd=ROOT, check=False)
    if found.returncode:
        raise SystemExit(f"This clone lacks {commit}. Fetch its history: git fetch --unshallow")
    subprocess.run(["git", "clone", "--quiet", "--no-checkout", str(ROOT), str(folder)], check=True)
    subprocess.run(["git", "checkout", "--quiet", "--detach", commit], cwd=folder, check=True)
