"""The Nu Html Checker, which the W3C's validator runs: what it says of pages.

    vnu.check({"home": html, …})      its errors and warnings; without it no test (a failure where CI=true)

Its makers publish it in npm. Debian packages Java and npm; where they are not installed and may be, they are installed.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path

import pytest

from tests.debian import install

PACKAGES = {"java": "default-jre-headless", "npm": "npm"}
VERSION = "26.9.27"
SHA256 = "5970d3ffca91a627cf0965e5d91bb2e4242307c29292998de0b419d6a901b2b7"
_JAR = Path(sys.prefix) / f"vnu-{VERSION}.jar"


def ready() -> bool:
    """Bring Java and the checker if they are missing and that is ours to do; tell whether they are there now."""
    needed = ["java"] if _JAR.exists() else ["java", "npm"]
    if missing := [PACKAGES[program] for program in needed if not shutil.which(program)]:
        install(*missing)
    if not _JAR.exists() and shutil.which("npm"):
        _fetch_checker()
    return _JAR.exists() and shutil.which("java") is not None


def _fetch_checker() -> None:
    """Take the one file out of the package; none of its scripts runs."""
    with tempfile.TemporaryDirectory(dir=sys.prefix) as folder:
        subprocess.run(["npm", "pack", "--silent", f"vnu-jar@{VERSION}"], cwd=folder, stdout=subprocess.DEVNULL)
        for package in Path(folder).glob("*.tgz"):
            assert sha256(package.read_bytes()).hexdigest() == SHA256, "this is not the package that was pinned"
            with tarfile.open(package) as opened:
                jar = package.with_suffix(".jar")
                jar.write_bytes(opened.extractfile("package/build/dist/vnu.jar").read())  # type: ignore[union-attr]
            jar.replace(_JAR)


def check(pages: Mapping[str, str]) -> list[str]:
    """Return each error and warning about some pages, by their names. Java starts once for all."""
    if not ready():
        missing = f"NOT RUN: the Nu Html Checker is missing (apt-get install {' '.join(PACKAGES.values())})"
        (pytest.fail if os.environ.get("CI", "").lower() in ("1", "true") else pytest.skip)(missing)
    names = list(pages)
    with tempfile.TemporaryDirectory(prefix="tequio-vnu-") as folder:
        for number, html in enumerate(pages.values()):
            Path(folder, f"{number}.html").write_text(html, encoding="utf-8")
        java = ["java", "-Xss4m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-jar", str(_JAR)]
        # It guesses a page's language from its words, and those of the tests are a few of each.
        how = ["--format", "json", "--stdout", "--exit-zero-always", "--no-langdetect"]
        done = subprocess.run([*java, *how, folder], capture_output=True, check=True)
    return [
        f"{names[int(Path(one['url']).stem)]}: {one['message']} {' '.join(one.get('extract', '').split())}"
        for one in json.loads(done.stdout)["messages"]
        if one["type"] != "info" or one.get("subType") == "warning"
    ]
