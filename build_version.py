"""The version of what is built. With the commit: pip, given a newer wheel with the same number, installs nothing."""

import runpy
from pathlib import Path

HERE = Path(__file__).resolve().parent


def find_version() -> str:
    """Return what `tequio version` says of this tree."""
    return runpy.run_path(str(HERE / "src" / "tequio" / "config" / "version.py"))["read_version"]()
