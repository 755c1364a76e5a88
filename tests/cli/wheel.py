"""The wheel of this tree, and an environment where nothing but it is ours."""

from __future__ import annotations

import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

from tests.cli.installation import ROOT


def build_wheel(folder: Path) -> Path:
    """Build it in a copy: other tests read the catalogues that a build writes."""
    for name in ("src", "demo"):
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__", "*.mo", "*.egg-info"))
    for name in ("pyproject.toml", "README.md", "LICENSE", "build_catalogue.py", "build_look.py", "build_version.py"):
        shutil.copy(ROOT / name, folder / name)
    build = [sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", str(folder / "dist")]
    subprocess.run(build, cwd=folder, check=True, capture_output=True)
    (built,) = (folder / "dist").glob("*.whl")
    return built


def install_wheel(wheel: Path, fresh: Path) -> Path:
    """Install it into a new environment; return the command `tequio` there."""
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", str(fresh)], check=True)
    uv = [str(Path(sysconfig.get_path("scripts")) / "uv"), "pip", "install", "--offline", "--no-deps", "-q"]
    subprocess.run([*uv, "--python", str(fresh / "bin" / "python"), str(wheel)], check=True)
    # Its dependencies are those of this run; the package itself can only come from the wheel.
    (packages,) = fresh.glob("lib/*/site-packages")
    (packages / "dependencies.pth").write_text(sysconfig.get_path("purelib"))
    return fresh / "bin" / "tequio"
