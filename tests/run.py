# ruff: noqa: T201 — a command prints
"""Run a tier of the tests: the quick one (`make test`), the check or the soak. `pytest --markers` explains the marks.

It starts pytest once for each pass, with a private PostgreSQL where one is needed, and installs nothing.
Every argument that is not ours goes to pytest and narrows the tier: `make test ARGS="-k evidence"`.
"""

from __future__ import annotations

import argparse
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext
from dataclasses import dataclass, field
from glob import glob
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from tests import changed, postgres  # noqa: E402
from tests.programs import IS_CI  # noqa: E402

NOTHING_COLLECTED = 5
PROCESSORS = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
HALF = max(PROCESSORS // 2, 1)
IN_MEMORY, SPARE = Path("/dev/shm"), 8 * 1024**3
# A part of the soak is one of these groups on one database.
GROUPS = {
    "apps-a-l": "src/tequio/[a-l]*/",
    "apps-m-p": "src/tequio/[m-o]*/ src/tequio/p[!r]*/",
    "practices": "src/tequio/pr*/",
    "apps-q-z": "src/tequio/[q-su-z]*/ src/tequio/t[!a]*/",
    "tables": "src/tequio/tables/[a-jl-qu-z]*/ src/tequio/tables/r[!u]*/",
    "tables-kinds": "src/tequio/tables/k*/ src/tequio/tables/ru*/",
    "tables-store": "src/tequio/tables/s*/",
    "tables-text": "src/tequio/tables/t*/",
    "contracts": "tests/contracts tests/figures tests/house tests/security",
    "cache": "tests/cache",
    "scenarios-a-r": "tests/scenarios/test_[a-r]*.py",
    "scenarios-s-z": "tests/scenarios/test_[!a-r]*.py",
    "commands": "tests/cli/test_[!o]*.py tests/cli/test_o[!p]*.py",
    "debian": "tests/cli/test_op*.py",
    "releases": "tests/released",
    "clients": "tests/interop",
}


class Pass(NamedTuple):
    """One run of pytest."""

    name: str
    database: str
    marks: str = ""
    paths: tuple[str, ...] = ()
    workers: int = PROCESSORS + 1  # one always waits for a browser, a server or a command


QUICK = Pass("quick", "sqlite", "quick", workers=PROCESSORS)
# They run side by side, in few processes: each process collects all tests and builds all worlds for itself.
CHECK = [
    Pass("check", "sqlite", "not soak", workers=PROCESSORS),
    Pass("check", "postgres", "postgres and database and not (soak or browser or one_database)", workers=HALF),
]
SOAK = {"sqlite": "", "postgres": "database and not browser"}
RUN_ONCE = {group for group in GROUPS if group.startswith(("tables", "debian"))}  # none of their tests uses PostgreSQL
PARTS = {f"{group}-{on}": (group, on) for group in GROUPS for on in SOAK if on == "sqlite" or group not in RUN_ONCE}


@dataclass
class Tally:
    """What the runs of pytest gave, together."""

    counts: Counter[str] = field(default_factory=Counter)
    codes: list[int] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)

    def exit_code(self) -> int:
        """Return pytest's kind of exit code: 0 only if something ran and nothing failed."""
        bad = [code for code in self.codes if code not in (0, NOTHING_COLLECTED)]
        if bad:
            return bad[0]
        if IS_CI and self.skipped:
            return 1
        return 0 if 0 in self.codes else NOTHING_COLLECTED


def main(argv: list[str]) -> int:
    """Run each pass and sum up."""
    asked, passed_on = _parser().parse_known_args(argv)
    if asked.since is not None:
        passed_on += _reached(asked.since)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's job in the background would not hear it
    if asked.soak:
        os.environ["TEQUIO_SOAK"] = "1"
    else:
        _stay_in_memory()
    # Hundreds of processes start: each would read every source again where the shell forbids keeping what it read.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    tally, started = Tally(), time.monotonic()
    passes = list_passes(asked, passed_on)
    for together in [passes] if asked.check and not asked.soak else [[one] for one in passes]:
        with ExitStack() as running:
            for one in reversed(together):  # the first is waited for first, and prints as it goes
                try:
                    url = running.enter_context(_open_database(one))
                    running.enter_context(_pytest(one, url, passed_on, tally, is_live=one is together[0]))
                except postgres.NoPostgres as no:
                    remedy = "apt-get install postgresql, or set TEQUIO_TEST_DATABASE_URL"
                    tally.skipped.append(f"PostgreSQL ({no}: {remedy})")
    return _sum_up(tally, time.monotonic() - started)


def list_passes(asked: argparse.Namespace, passed_on: list[str]) -> list[Pass]:
    """Return the passes of a tier, narrowed as the command line says."""
    if asked.soak:
        has_paths = any(os.path.exists(ROOT / word.partition("::")[0]) for word in passed_on if "/" in word)
        parts = [("soak", on) for on in SOAK] if has_paths else [PARTS[name] for name in asked.parts or PARTS]
        passes = [Pass(group, on, SOAK[on], () if has_paths else list_paths(group)) for group, on in parts]
    else:
        passes = CHECK if asked.check else [QUICK._replace(database=on) for on in asked.databases or ["sqlite"]]
    if asked.marks:
        passes = [one._replace(marks=f"{one.marks} and ({asked.marks})".removeprefix(" and ")) for one in passes]
    if asked.workers is not None:
        passes = [one._replace(workers=asked.workers) for one in passes]
    return [one for one in passes if not asked.databases or one.database in asked.databases]


def list_paths(group: str) -> tuple[str, ...]:
    """Return the folders and files of a group."""
    return tuple(path for pattern in GROUPS[group].split() for path in sorted(glob(pattern, root_dir=ROOT)))


def _stay_in_memory() -> None:
    """Keep the files of the tests in memory, where there is plenty of it and programs may be started from there."""
    if not IN_MEMORY.is_dir():
        return
    place = os.statvfs(IN_MEMORY)
    if place.f_bavail * place.f_frsize > SPARE and not place.f_flag & os.ST_NOEXEC:
        os.environ.setdefault("TMPDIR", str(IN_MEMORY))


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--check", action="store_true", help="run all tests that are not marked soak")
    parser.add_argument("--soak", action="store_true", help="run everything on each database, nothing shortened")
    parser.add_argument("--part", dest="parts", action="append", choices=PARTS, help="run only this part of the soak")
    parser.add_argument(
        "--changed",
        dest="since",
        nargs="?",
        const="",
        metavar="REVISION",
        help="run what your changes can reach, committed or not, since this revision or the upstream branch",
    )
    parser.add_argument("--on", dest="databases", type=_databases, help="sqlite,postgres")
    parser.add_argument("-n", dest="workers", type=int, help="processes that share the tests (0: none)")
    parser.add_argument("-m", dest="marks", default="", help="which marks to run, as for pytest")
    return parser


def _reached(revision: str) -> list[str]:
    files = changed.since(revision)
    tests = changed.reached(files)
    print(f"{len(files)} changed files reach {len(tests)} files of tests.", flush=True)
    if not tests:
        sys.exit(0)
    return [str(one.relative_to(ROOT)) for one in tests]


def _databases(text: str) -> list[str]:
    named = text.split(",")
    if unknown := set(named) - {"sqlite", "postgres"}:
        # Run nothing and seem to have run: the one thing that this must never do.
        raise argparse.ArgumentTypeError(f"{', '.join(sorted(unknown))}: choose sqlite, postgres or both")
    return named


def _open_database(one: Pass) -> AbstractContextManager[str]:
    """Give the URL of a pass's database: empty for SQLite."""
    if one.database == "sqlite":
        return nullcontext("")
    if url := os.environ.get("TEQUIO_TEST_DATABASE_URL"):
        return nullcontext(url)
    # Each process has sites of its own there. One site on a small server: tests/cli/test_few_locks.py.
    locks = f"max_locks_per_transaction={64 * max(one.workers, 3)}"
    # With so few rows, choosing the order of the joins takes longer than any order. The soak plans as a site does.
    return postgres.cluster(locks, *["join_collapse_limit=1"] * (one.name == "check"))


@contextmanager
def _pytest(one: Pass, url: str, passed_on: list[str], tally: Tally, *, is_live: bool) -> Iterator[None]:
    """Start pytest in a temporary folder; on leaving, wait for it and count. Unless live, it prints only then."""
    title = f"{one.name} on {one.database}"
    with tempfile.TemporaryDirectory(prefix="tequio-test-") as folder, Path(folder, "output").open("w+") as held:
        print(f"\n{f' {title} ':=^80}", file=None if is_live else held, flush=True)
        report, started = Path(folder, "report.xml"), time.time()
        command = [sys.executable, "-m", "pytest", "-q", "-p", "tests.slowest", "-m", one.marks, f"--junitxml={report}"]
        command += [f"--basetemp={folder}/files", f"-n{one.workers}", "--dist=worksteal", "-rfEs", *one.paths]
        command += passed_on
        environment = os.environ | {"TEQUIO_TEST_DATABASE_URL": url}
        tests = subprocess.Popen(command, cwd=ROOT, env=environment, stdout=None if is_live else held)
        try:
            yield
            tally.codes.append(tests.wait())
        except BaseException:  # pytest hears Ctrl-C too, and ends by itself
            tests.send_signal(signal.SIGINT)
            tests.wait(60)
            raise
        finally:
            held.seek(0)
            print(held.read(), end="", flush=True)
        counts = _counted(report)
        seconds = (report.stat().st_mtime if report.exists() else time.time()) - started
    tally.counts += counts
    tally.lines.append(f"{title}: {counts.total()} tests, {counts['failed']} failed, {seconds:.0f} s")


def _counted(report: Path) -> Counter[str]:
    if not report.exists():  # pytest ended before it could count: a failure that no test stands for
        return Counter(failed=1)
    total: Counter[str] = Counter()
    for suite in ElementTree.parse(report).iter("testsuite"):
        tests, skipped = int(suite.get("tests", 0)), int(suite.get("skipped", 0))
        failed = int(suite.get("failures", 0)) + int(suite.get("errors", 0))
        total.update(passed=tests - skipped - failed, failed=failed, skipped=skipped)
    return total


def _sum_up(tally: Tally, seconds: float) -> int:
    code = tally.exit_code()
    if len(tally.lines) > 1:
        print("", *tally.lines, sep="\n")
    for what in tally.skipped:
        print(f"{'FAILED, because it was' if IS_CI else 'WARNING:'} NOT RUN: {what}")
    if code == NOTHING_COLLECTED:
        print("No test was chosen: see that the path exists. Plain pytest also runs those that are slow.")
    counts = tally.counts
    failed = counts["failed"] or int(code != 0)
    skipped = f", {counts['skipped']} skipped" if counts["skipped"] else ""
    print(f"{counts['passed']} passed, {failed} failed{skipped} in {seconds:.2f}s", flush=True)
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
