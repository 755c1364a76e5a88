"""The ark of a place with one plan and with ten: written beside `wget`, verified beside `bagit`.

A plan has one commitment of 20 milestones. Times are seconds of processor, start included; wget's include its server's.
wget is given the addresses of the smaller ark, since a mirror would follow filters without end.
Bounds: writing takes at most twice wget's time; for each address, the larger at most 1.5 times the smaller's.
"""

from __future__ import annotations

import csv
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from benchmarks import SETTINGS, load
from benchmarks.__main__ import ROOT, SLOWER

BESIDE_WGET = 2.0
TEQUIO = "tequio.config.cli"


def main() -> int:
    """Measure both places; return 1 if a bound is broken."""
    if not shutil.which("wget"):
        print("NOT RUN: wget is missing")
        return 1
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as name:
        folder = Path(name)
        kept = {word: said for word, said in os.environ.items() if not word.startswith(("TEQUIO_", "DATABASE_URL"))}
        small = kept | SETTINGS | {"TEQUIO_HOME": str(folder / "small"), "TEQUIO_LOG_ORIGIN": "log.example/bitacora"}
        _time_module(small, TEQUIO, "migrate")
        large = small | {"TEQUIO_HOME": str(shutil.copytree(small["TEQUIO_HOME"], folder / "large"))}
        ours, few = _measure_ark(small, 1, folder / "one")
        theirs = _time_wget(small, few, folder)
        print(f"wget: {theirs:.1f} s; the ark takes {ours / theirs:.2f} times that", flush=True)
        grown, many = _measure_ark(large, 10, folder / "ten")
    each = (grown / len(many)) / (ours / len(few))
    print(f"ten times the plans: {grown / ours:.1f} times the time, {each:.2f} times for each address")
    return int(ours > BESIDE_WGET * theirs or each > SLOWER)


def _measure_ark(environment: dict[str, str], plans: int, ark: Path) -> tuple[float, list[str]]:
    """Return the time of writing, and the addresses that were taken."""
    seeding = f"import django; django.setup(); from benchmarks.seed import fill; fill({plans}, each=1)"
    subprocess.run([sys.executable, "-c", seeding], cwd=ROOT, env=environment, check=True)
    written = _time_module(environment, TEQUIO, "ark", "write", "nl", ark)
    verified = _time_module(environment, TEQUIO, "ark", "verify", ark)
    validated = _time_module(environment, "bagit", "--quiet", "--validate", ark)
    addresses = [row["address"] for row in csv.DictReader((ark / "data/direcciones.csv").read_text().splitlines())]
    print(f"{len(addresses)} addresses: written in {written:.1f} s, verified in {verified:.2f}; bagit {validated:.2f}")
    return written, addresses


def _time_wget(environment: dict[str, str], addresses: list[str], folder: Path) -> float:
    began, listed = _spent_by_children(), folder / "addresses.txt"
    with load.served("tequio.config.wsgi:application", environment) as port:
        listed.write_text("".join(f"http://127.0.0.1:{port}{one}\n" for one in addresses))
        subprocess.run(["wget", "-qxkE", "--no-proxy", "--no-cookies", "-i", listed, "-P", folder], check=True)
    return _spent_by_children() - began


def _time_module(environment: dict[str, str], *words: str | Path) -> float:
    began = _spent_by_children()
    subprocess.run([sys.executable, "-m", *words], cwd=ROOT, env=environment, check=True, stdout=subprocess.DEVNULL)
    return _spent_by_children() - began


def _spent_by_children() -> float:
    spent = os.times()
    return spent.children_user + spent.children_system


if __name__ == "__main__":
    sys.exit(main())
