"""What it costs to start, beside 0.2.0: `serve`, `doctor`, a command without an installation, and `make demo`.

1. `tequio serve` on a site just founded: at most 400 MB in all its processes (PSS), 500 after four visitors at once
   have read what its pages link to; its first page in a quarter of 0.2.0's time.
2. `tequio doctor` in half of 0.2.0's time; where there is no installation, in a sixth.
3. `make demo` in a new clone of the last commit, with the packages in uv's cache: the first page in a quarter of
   0.2.0's time, the whole demo served in half, and no package that only the tests need.

Times are those of the processor, in all processes. The sides take turns and the median counts; each demo is made once.
"""

from __future__ import annotations

import os
import re
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from benchmarks.baseline import COMMIT, ROOT, check_out, prepare_baseline

MOST = {"serve, MB at the start": 400, "serve, MB after use": 500, "make demo, packages of the tests": 0}
PARTS = {
    "serve, s to the first page": 1 / 4,
    "doctor, s": 1 / 2,
    "no installation, s": 1 / 6,
    "make demo, s to the first page": 1 / 4,
    "make demo, s to all of it": 1 / 2,
}
ROUNDS, PATIENCE = 3, 1800
_INIT = "init --site valle --name Valle --slug va --level state --institution Contraloría --email ana@valle.example"
Figures = dict[str, float]


def main() -> int:
    """Measure and judge."""
    baseline = prepare_baseline()
    with tempfile.TemporaryDirectory(prefix="tequio-bench-") as place:
        folder = Path(place)
        print(f"{'':<34}{COMMIT:>10}{'now':>9}{'ratio':>8}{'at most':>9}", flush=True)
        broken = judge(*measure_commands(baseline, folder))
        head = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=ROOT, text=True).strip()
        broken += judge(*(measure_demo(one, folder / one) for one in (COMMIT, head)))
    print("\n".join(f"BROKEN: {one}" for one in broken))
    return int(bool(broken))


def judge(before: Figures, now: Figures) -> list[str]:
    """Print each row, and name those that miss their goal."""
    for name, figure in now.items():
        goal = f"{PARTS[name]:.3f}" if name in PARTS else MOST.get(name, "")
        print(f"{name:<34}{before[name]:>10.1f}{figure:>9.1f}{figure / before[name]:>8.3f}{goal:>9}", flush=True)
    most = MOST | {name: part * before[name] for name, part in PARTS.items() if name in before}
    return [name for name, figure in now.items() if figure > most.get(name, figure)]


def measure_commands(baseline: Path, folder: Path) -> list[Figures]:
    """Return the figures of 0.2.0's commands, and of today's."""
    sides = {
        str(baseline / ".venv" / "bin" / "tequio"): folder / "before",
        str(Path(sys.executable).with_name("tequio")): folder / "now",
    }
    # Both as pip leaves them: what was edited since `make venv` is compiled.
    subprocess.run([sys.executable, "-m", "compileall", "-q", "-x", "/tests/", ROOT / "src"], check=True)
    for tequio, home in sides.items():
        _time_command([tequio, *_INIT.split()], home, code=0)
    turns = [[_measure_site(tequio, home) for tequio, home in sides.items()] for _turn in range(ROUNDS)]
    return [
        {name: statistics.median(one[name] for one in side) for name in side[0]} for side in zip(*turns, strict=True)
    ]


def _measure_site(tequio: str, home: Path) -> Figures:
    port = _find_port()
    with _start_server([tequio, "serve", "--port", str(port)], home, port) as server:
        found = {"serve, s to the first page": server.time_page("/va/")}
        time.sleep(5)  # for the worker and the keeper
        found["serve, MB at the start"] = server.weigh()
        pages = {"/", "/va/", "/api/v1/openapi.json", "/buscar/?q=agua"}
        with ThreadPoolExecutor(4) as visitors:
            for _depth in range(3):
                pages |= set(re.findall(r'href="(/[\w.-][\w./-]*)"', "".join(visitors.map(server.read, pages)), re.A))
        found["serve, MB after use"] = server.weigh()
    found["doctor, s"] = _time_command([tequio, "doctor"], home, code=1)
    found["no installation, s"] = _time_command([tequio, "doctor"], home / "nothing", code=3)
    return found


def measure_demo(commit: str, clone: Path) -> Figures:
    """Return the figures of `make demo` in a new clone."""
    check_out(commit, clone)
    port = _find_port()
    with _start_server(["make", "demo", f"ARGS=--port {port}"], clone, port) as server:
        first, whole = server.time_page("/nl/"), server.time_page("/nl/", after=f"Serving at http://127.0.0.1:{port}")
    pins = "".join((ROOT / "requirements" / f"{one}.txt").read_text() for one in ("base", "build", "uv"))
    needed = {"tequio", *re.findall(r"^(\w+)==", pins.replace("-", "_"), re.M)}
    installed = {one.name.split("-")[0].lower().replace(".", "_") for one in clone.glob(".venv/lib/*/*/*.dist-info")}
    return {
        "make demo, s to the first page": first,
        "make demo, s to all of it": whole,
        "make demo, MB installed": sum(one.lstat().st_size for one in (clone / ".venv").rglob("*")) / 1e6,
        "make demo, packages of the tests": len(installed - needed),
    }


@dataclass(frozen=True)
class Server:
    """A command that serves, with all the processes below it."""

    process: subprocess.Popen[bytes]
    port: int
    log: Path

    def read(self, address: str) -> str:
        """Return a page, or nothing if there is none."""
        with suppress(OSError, HTTPException), closing(HTTPConnection("127.0.0.1", self.port, timeout=120)) as web:
            web.request("GET", address)
            if (answer := web.getresponse()).status == 200:
                return answer.read().decode(errors="replace")
        return ""

    def time_page(self, address: str, after: str = "") -> float:
        """Wait for a page, `after` the command has printed some words; return the seconds since the start."""
        end = time.monotonic() + PATIENCE
        while after not in self.log.read_text() or not self.read(address):
            if self.process.poll() is not None or time.monotonic() > end:
                raise SystemExit(f"{address} was not served:\n{self.log.read_text()}")
            time.sleep(0.05)
        return sum(self.list_processes().values())

    def list_processes(self) -> dict[int, float]:
        """Return the seconds of each process, with those of its children that have ended."""
        stats = {}
        for name in filter(str.isdecimal, os.listdir("/proc")):
            with suppress(OSError):
                stats[int(name)] = Path(f"/proc/{name}/stat").read_text().rpartition(")")[2].split()
        ours = [self.process.pid]
        for parent in ours:
            ours.extend(pid for pid, stat in stats.items() if int(stat[1]) == parent)
        return {pid: sum(map(int, stats[pid][11:15])) / os.sysconf("SC_CLK_TCK") for pid in ours}

    def weigh(self) -> float:
        """Return the summed PSS, in millions of bytes."""
        said = ""
        for pid in self.list_processes():
            with suppress(FileNotFoundError, ProcessLookupError):
                said += Path(f"/proc/{pid}/smaps_rollup").read_text()
        assert said, "this system does not tell PSS"
        return sum(map(int, re.findall(r"^Pss: +(\d+)", said, re.M))) * 1024 / 1e6


@contextmanager
def _start_server(command: Sequence[str], home: Path, port: int) -> Iterator[Server]:
    log = home.with_suffix(".log")
    with log.open("w") as said:
        process = subprocess.Popen(
            command, cwd=home, env=_list_settings(home), stdout=said, stderr=said, start_new_session=True
        )
    try:
        yield Server(process, port, log)
    finally:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGINT)
        process.wait()


def _time_command(command: Sequence[str], home: Path, *, code: int) -> float:
    before = sum(os.times()[2:4])
    done = subprocess.run(command, env=_list_settings(home), capture_output=True, text=True)
    assert done.returncode == code, done.stdout + done.stderr
    return sum(os.times()[2:4]) - before


def _list_settings(home: Path) -> dict[str, str]:
    apart = ("TEQUIO_", "DATABASE_URL", "DJANGO_", "MAKE", "PYTHONPATH")
    kept = {name: value for name, value in os.environ.items() if not name.startswith(apart)}
    return {**kept, "TEQUIO_HOME": str(home), "TEQUIO_COPY_LINKS": "0", "LC_ALL": "C.UTF-8"}


def _find_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


if __name__ == "__main__":
    sys.exit(main())
