"""The Nu Html Checker, which the W3C's validator runs: what it says of pages.

    vnu.check({"home": html, …})      its errors and warnings; without it no test (a failure where CI=true)

Its makers publish it in npm. The first test that needs it fetches it into the virtual environment.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Mapping
from hashlib import sha256
from pathlib import Path

from tests.programs import miss, need

VERSION = "26.9.27"
SHA256 = "5970d3ffca91a627cf0965e5d91bb2e4242307c29292998de0b419d6a901b2b7"
_JAR = Path(sys.prefix) / f"vnu-{VERSION}.jar"


def _fetch_checker() -> None:
    """Take the one file out of the package; none of its scripts runs."""
    with tempfile.TemporaryDirectory(dir=sys.prefix) as folder:
        subprocess.run([need("npm"), "pack", "--silent", f"vnu-jar@{VERSION}"], cwd=folder, stdout=subprocess.DEVNULL)
        for package in Path(folder).glob("*.tgz"):
            assert sha256(package.read_bytes()).hexdigest() == SHA256, "this is not the package that was pinned"
            with tarfile.open(package) as opened:
                jar = package.with_suffix(".jar")
                jar.write_bytes(opened.extractfile("package/build/dist/vnu.jar").read())  # type: ignore[union-attr]
            jar.replace(_JAR)


def check(pages: Mapping[str, str]) -> list[str]:
    """Return each error and warning about some pages, by their names. Java starts once for all."""
    need("default-jre-headless")
    if not _JAR.exists():
        _fetch_checker()
    if not _JAR.exists():
        miss("npm did not deliver the Nu Html Checker")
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
