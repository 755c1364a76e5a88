"""Debian's packages, which the tests install where something is missing and that is theirs to do; which browser."""

from __future__ import annotations

import os
import shutil
import subprocess

# The first does what the others do without a window, with a third less work; Playwright's own choice, too.
BROWSERS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")


def browser() -> str | None:
    """Return the browser that tests drive."""
    return os.environ.get("TEQUIO_CHROMIUM") or next(filter(None, map(shutil.which, BROWSERS)), None)


def install(*packages: str) -> None:
    """Install packages as root where there is apt; otherwise leave things as they are."""
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        return
    print(f"Installing {' '.join(packages)}…", flush=True)  # noqa: T201 — it takes a while
    quiet = {"env": {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}, "stdout": subprocess.DEVNULL}
    get = ["apt-get", "-qq", "-y", "-o", "DPkg::Lock::Timeout=600"]  # another test may be installing
    wanted = [*get, "install", "--no-install-recommends", *packages]
    if subprocess.run(wanted, **quiet, stderr=subprocess.DEVNULL).returncode:  # perhaps the lists are old
        subprocess.run([*get, "update"], **quiet)
        subprocess.run(wanted, **quiet)
