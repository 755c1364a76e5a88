"""An observatory's round over 20 and 200 simulated sites (2,500 places), beside `tequio record monitor` on one.

Each place has two commitments of eight steps. `tequio observatory read` runs three times at its usual pace: the first
reading, the daily whole one, and the hourly one. The job begins ten looks once a minute, so a look holds its turn for
whole minutes: "by the job" is what the round takes then. The hourly round fits in an hour, no site gets two requests
within half a second, and the command has at most 1.25 times the memory at ten times the sites. About an hour.
"""

from __future__ import annotations

import json
import math
import os
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from itertools import pairwise
from pathlib import Path
from typing import Any

from benchmarks import SETTINGS

SIZES, FLAT = (20, 200), 1.25
COMMAND = (sys.executable, "-m", "tequio.config.cli")
_FOUND = """
import sys, django; django.setup()
from tequio.kit.clock import now
from tequio.observatory.cli import observe_site
from tequio.people.tests import worlds
worlds.nuevo_leon(now())
for address in sys.argv[1:]: observe_site("nl", address, "", is_private=True)
"""


def main() -> int:
    """Measure and judge."""
    peaks, is_broken = [], False
    print("round     sites  seconds  CPU s  by the job  requests  least gap   MB")
    for size in SIZES:
        with ExitStack() as stack:
            home, sites = stack.enter_context(tempfile.TemporaryDirectory()), _simulate_sites(size, stack)
            kept = {name: one for name, one in os.environ.items() if not name.startswith(("TEQUIO_", "DATABASE_URL"))}
            env = {**kept, **SETTINGS, "TEQUIO_HOME": home}
            subprocess.run([*COMMAND, "migrate"], env=env, check=True, capture_output=True)
            subprocess.run([sys.executable, "-c", _FOUND, *(one.url for one in sites)], env=env, check=True)
            rounds = [_measure_round(name, sites, env) for name in ("first", "daily", "hourly")]
            peaks.append(max(peak for peak, _holds in rounds))
            is_broken |= not all(holds for _peak, holds in rounds)
            if size == SIZES[0]:
                _compare_monitor(sites[0], home, env)
    print(f"memory at ten times the sites: {peaks[1] / peaks[0]:.2f} times")
    return int(is_broken or peaks[1] > FLAT * peaks[0])


def _simulate_sites(size: int, stack: ExitStack) -> list[Any]:
    from tequio.observatory.tests.simulated import simulate

    sites = [stack.enter_context(simulate(f"sitio{number}", poll=0.5)) for number in range(size)]
    for number in range(size * 25 // 2):
        site = sites[number % size]
        here = site.add_place(f"Municipio {number}")
        for year in (2023, 2099):
            site.promise(*here, f"Compromiso {number} de {year}", f"{year}-01-31", steps=8)
    for site in sites:
        site.sign()
    return sites


def _measure_round(name: str, sites: list[Any], env: dict[str, str]) -> tuple[float, bool]:
    """Return the peak memory of the command in MB, and whether the round kept its bounds."""
    for site in sites:
        site.asked.clear()
    began, before, peak = time.monotonic(), os.times(), 0.0
    with tempfile.TemporaryFile() as said:
        process = subprocess.Popen([*COMMAND, "observatory", "read", "--json"], env=env, stdout=said)
        while process.poll() is None:
            status = Path(f"/proc/{process.pid}/status").read_text().partition("VmHWM:")[2]
            peak = int(status.split()[0]) / 1000 if status else peak
            time.sleep(0.2)
        said.seek(0)
        standings = Counter("missed" if one["misses"] else one["standing"] for one in json.load(said))
    seconds, cpu = time.monotonic() - began, sum(os.times()[2:4]) - sum(before[2:4])
    minutes = sum(math.ceil((one.asked[-1][1] - one.asked[0][0] + 10) / 60) for one in sites) / 10  # 10 s to start
    gap = min(after[0] - first[1] for one in sites for first, after in pairwise(one.asked))
    requests = sum(len(one.asked) for one in sites) / len(sites)
    figures = f"{seconds:>9.0f}{cpu:>7.0f}{minutes:>8.0f} min{requests:>10.0f}{gap:>11.2f}{peak:>5.0f}"
    print(f"{name:<9}{len(sites):>6}{figures}  {dict(standings)}", flush=True)
    return peak, standings == {"sound": len(sites)} and gap >= 0.5 and minutes <= 60


def _compare_monitor(site: Any, home: str, env: dict[str, str]) -> None:
    ours = len(site.asked)
    for _look in range(2):
        site.asked.clear()
        subprocess.run(
            [*COMMAND, "record", "monitor", site.url, "--state", f"{home}/m"], env=env, check=True, capture_output=True
        )
    print(f"an hourly look asks {ours / len(site.asked):.2f} of the {len(site.asked)} requests of the monitor's second")


if __name__ == "__main__":
    sys.exit(main())
