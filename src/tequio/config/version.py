"""The exact version: the number and, after a plus sign, the commit (a local version of PEP 440).

    0.3.0+g5a5be554c0de                        a release
    0.3.0.dev202612310726+g5a5be554c0de        between two releases, with the time of the commit: later ones sort later
    0.3.0.dev202612310726+g5a5be554c0de.dirty  with changes that were not committed
    0.3.0.dev0+unknown                         git could not be asked

`build_version.py` runs this file before anything is installed, so it imports only the standard library.
"""

from __future__ import annotations

import re
import subprocess
from datetime import UTC, datetime
from email import message_from_bytes
from importlib.metadata import distributions
from pathlib import Path

_PACKAGE = Path(__file__).absolute().parents[1]
# What a wheel is made of. A backup or a venv in the clone changes no build.
_SOURCES = ("src", "demo", "pyproject.toml", ":(glob)build_*.py")


def read_version(package: Path = _PACKAGE) -> str:
    """Return the exact version of an installed wheel, a checkout or an unpacked sdist."""
    number = re.findall(r'__version__ = "(.+)"', (package / "__init__.py").read_text(encoding="utf-8"))[0]
    root, unknown = package.parent.parent, f"{number}+unknown"
    if package.parent.name != "src":
        return next((one.version for one in distributions(name="tequio", path=[str(package.parent)])), unknown)
    if (root / "PKG-INFO").is_file():
        return message_from_bytes((root / "PKG-INFO").read_bytes()).get("Version", unknown)
    if not (root / ".git").exists():  # git would answer for a repository around this folder
        return unknown
    try:
        seconds, commit = _run_git(root, "rev-list", "--timestamp", "--max-count=1", "HEAD", "--").split()
        changes = _run_git(root, "status", "--porcelain", "--untracked-files=normal", "--", *_SOURCES)
    except OSError, subprocess.SubprocessError:
        return unknown
    if number.endswith(".dev0"):
        number = f"{number[:-1]}{datetime.fromtimestamp(int(seconds), UTC):%Y%m%d%H%M}"
    return f"{number}+g{commit[:12]}{'.dirty' if changes else ''}"


def parse_version(version: str) -> dict[str, str | bool | None]:
    """Return a version with its commit and whether the tree had changes; None where that is not known."""
    found = re.search(r"\+g([0-9a-f]+)(\.dirty)?$", version)
    return {"tequio": version, "commit": found[1] if found else None, "dirty": bool(found[2]) if found else None}


def _run_git(root: Path, *words: str) -> str:
    # Inside a hook of git, these name another repository.
    unset = ["env", "-u", "GIT_DIR", "-u", "GIT_WORK_TREE", "-u", "GIT_INDEX_FILE"]
    command = [*unset, "git", "--no-optional-locks", "-C", str(root), *words]
    done = subprocess.run(command, capture_output=True, check=True, timeout=60)  # noqa: S603 — no input
    return done.stdout.decode(errors="replace")
