"""The wheel of this tree, and an environment where nothing but it is ours."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

from tests.cli.installation import ROOT


def build_wheel(folder: Path) -> None:
    """Build it in a copy, into `dist/` there: other tests read the catalogues that a build writes."""
    for name in ("src", "demo"):
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__", "*.mo", "*.egg-info"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "build_catalogue.py", "build_look.py", "build_version.py"):
        shutil.copy(ROOT / name, folder / name)
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder / "dist")]
    subprocess.run(build, cwd=folder, check=True, capture_output=True)


def commit_tree(folder: Path) -> Path:
    """Make a clone whose last commit holds the tracked files as they are now."""
    subprocess.run(["git", "clone", "-q", "--no-hardlinks", ROOT, folder], check=True)
    git = ["git", "-C", folder, "-c", "user.name=Test", "-c", "user.email=test@example.org"]
    if changes := subprocess.check_output(["git", "diff-index", "--binary", "HEAD"], cwd=ROOT):
        subprocess.run([*git, "apply", "--index"], input=changes, check=True)
        subprocess.run([*git, "commit", "-q", "--no-gpg-sign", "-m", "Work in progress"], check=True)
    return folder


def read_pins(text: str) -> set[str]:
    """Return each `name==version` of a list of requirements, with its name normalised."""
    found = re.findall(r"(?m)^([\w.-]+)(==\S+)", text)
    return {re.sub(r"[_.]", "-", name.lower()) + version for name, version in found}


def install_wheel(wheel: Path, fresh: Path, extra: str = "") -> Path:
    """Install it into an empty environment with only what it declares, as pinned; return the command `tequio` there."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(fresh)], check=True)
    uv = [Path(sysconfig.get_path("scripts")) / "uv", "pip", "install", "-q", "--python", fresh / "bin" / "python"]
    wanted = f"{wheel}[{extra}]" if extra else wheel
    subprocess.run([*uv, "-c", "requirements/base.txt", wanted], cwd=ROOT, check=True)
    return fresh / "bin" / "tequio"
