# ruff: noqa: T201 — a command prints
"""What `make test` runs: the suite on SQLite, then its statements on PostgreSQL (`tests/second.py`).

Tests marked `long` run only where some are chosen: by a path, `-k`, `-m long`, or `--changed` (what a change can
reach). `make soak` runs everything on both databases, and shortens nothing.
Installs Chromium, PostgreSQL, Go and vnu's Java if they are missing and it may. What cannot run is said aloud;
with CI=true it is a failure. Every argument that is not ours goes to pytest: `make test ARGS="-k evidence"`.
"""

from __future__ import annotations

import argparse
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from tests import allocator, changed, golang, postgres, vnu  # noqa: E402
from tests.debian import BROWSERS, browser, install  # noqa: E402

IS_CI = os.environ.get("CI", "").lower() in ("1", "true")
NOTHING_COLLECTED = 5
# One more than there are processors: somebody always waits for a browser, a server or a command.
WORKERS = str((os.cpu_count() or 1) + 1)
# What tests call and the smallest Debian lacks, each with its package.
TOOLS = {"git": "git", "ps": "procps", "curl": "curl", "openssl": "openssl"}
IN_MEMORY, SPARE = Path("/dev/shm"), 8 * 1024**3


@dataclass
class Tally:
    """What the runs of pytest gave, together."""

    counts: Counter[str] = field(default_factory=Counter)
    codes: list[int] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)

    def exit_code(self) -> int:
        """Return pytest's kind of exit code: 0 only if something ran and nothing failed."""
        bad = [code for code in self.codes if code not in (0, NOTHING_COLLECTED)]
        if bad:
            return bad[0]
        if IS_CI and self.skipped:
            return 1
        return 0 if 0 in self.codes else NOTHING_COLLECTED


def main(argv: list[str]) -> int:
    """Run the suite on each database and sum up."""
    asked, passed_on = _parser().parse_known_args(argv)
    if asked.since is not None:
        passed_on += _reached(asked.since)
    if not (asked.soak or asked.marks or any(map(_is_choice, passed_on))):
        print('Without the long tests: make test ARGS="-m long" runs them, as make soak does.', flush=True)
        asked.marks = "not long"
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell's job in the background would not hear it
    if not asked.soak:
        _stay_in_memory()
    if missing := [package for program, package in TOOLS.items() if not shutil.which(program)]:
        install(*missing)
    tally = Tally()
    started = time.monotonic()
    with ExitStack() as at_the_end:
        is_brief = len(asked.databases) > 1 and not asked.soak
        heard = at_the_end.enter_context(tempfile.TemporaryDirectory(prefix="tequio-heard-")) if is_brief else ""
        os.environ["TEQUIO_TEST_STATEMENTS"] = heard
        if "sqlite" in asked.databases:
            _sqlite(asked, passed_on, tally)
        if "postgres" in asked.databases:
            _postgres(asked, passed_on, tally, at_the_end)
    return _sum_up(tally, time.monotonic() - started)


def _is_choice(word: str) -> bool:
    return word.startswith("-k") or os.path.exists(ROOT / word.partition("::")[0])


def _stay_in_memory() -> None:
    """Keep the files of the tests in memory, where there is plenty of it and programs may be started from there."""
    if not IN_MEMORY.is_dir():
        return
    place = os.statvfs(IN_MEMORY)
    if place.f_bavail * place.f_frsize > SPARE and not place.f_flag & os.ST_NOEXEC:
        os.environ.setdefault("TMPDIR", str(IN_MEMORY))


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--soak", action="store_true", help="run everything on each database, the long tests whole")
    parser.add_argument(
        "--changed", dest="since", nargs="?", const="", metavar="REVISION", help="run what a change can reach"
    )
    parser.add_argument("--on", dest="databases", default="sqlite,postgres", type=_databases, help="sqlite,postgres")
    parser.add_argument("-n", dest="workers", default=WORKERS, help="processes that share the tests (0: none)")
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


def _sqlite(asked: argparse.Namespace, passed_on: list[str], tally: Tally) -> None:
    marks = []
    if not _has_browser():
        tally.skipped.append(f"the browser's tests (no Chromium: apt-get install {BROWSERS[0]})")
        marks = ["not browser"]
    if not golang.ready():
        tally.skipped.append(f"Go's opinion of the public record (apt-get install {' '.join(golang.PACKAGES)})")
    if not vnu.ready():
        tally.skipped.append(f"the Nu Html Checker (apt-get install {' '.join(vnu.PACKAGES.values())})")
    environment = {**os.environ, "TEQUIO_TEST_DATABASE_URL": "", "DATABASE_URL": ""}
    _pytest("SQLite", environment, marks, asked, passed_on, tally)


def _postgres(asked: argparse.Namespace, passed_on: list[str], tally: Tally, at_the_end: ExitStack) -> None:
    url = os.environ.get("TEQUIO_TEST_DATABASE_URL", "")
    if not url:
        try:
            if postgres.binaries() is None:
                install("postgresql")
            # Each process has sites of its own there. One site on a small server: tests/cli/test_few_locks.py.
            url = at_the_end.enter_context(postgres.cluster(f"max_locks_per_transaction={64 * int(WORKERS)}"))
        except postgres.NoPostgres as no:
            tally.skipped.append(f"PostgreSQL ({no}: apt-get install postgresql, or set TEQUIO_TEST_DATABASE_URL)")
            return
    environment = {**os.environ, "TEQUIO_TEST_DATABASE_URL": url, "DATABASE_URL": url}
    if "sqlite" in asked.databases:
        environment["TEQUIO_TEST_SECOND"] = "1"
    _pytest("PostgreSQL", environment, ["not browser"], asked, passed_on, tally)


def _has_browser() -> bool:
    if not browser():
        install(BROWSERS[0])
    return bool(browser())


def _pytest(
    name: str,
    environment: dict[str, str],
    marks: list[str],
    asked: argparse.Namespace,
    passed_on: list[str],
    tally: Tally,
) -> None:
    """Run pytest once, in a home of its own, and count what it says."""
    if asked.soak:
        environment["TEQUIO_SOAK"] = "1"
    if asked.marks:
        marks = [*marks, f"({asked.marks})"]
    with tempfile.TemporaryDirectory(prefix="tequio-test-") as home:
        report = Path(home) / "report.xml"
        command = [sys.executable, "-m", "pytest", "-q", "-p", "tests.quick", "-p", "tests.slowest"]
        command += [f"--junitxml={report}", f"--basetemp={Path(home) / 'files'}", "-m", " and ".join(marks)]
        if asked.workers != "0":
            command += ["-n", asked.workers, "--dist", "worksteal"]
            environment |= {} if asked.soak else allocator.lend()
        print(f"\n{f' {name} ':=^80}", flush=True)
        environment["TEQUIO_HOME"] = str(Path(home) / "home")
        # Hundreds of processes start: each would read every source again where the shell forbids keeping what it read.
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        code = _wait(subprocess.Popen([*command, *passed_on], cwd=ROOT, env=environment))
        tally.codes.append(code)
        tally.counts += _counted(report)


def _wait(tests: subprocess.Popen[bytes]) -> int:
    """Wait for pytest, which hears Ctrl-C too and ends by itself."""
    try:
        return tests.wait()
    except BaseException:
        tests.send_signal(signal.SIGINT)
        tests.wait(60)
        raise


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
    print()
    for what in tally.skipped:
        print(f"{'FAILED, because it was' if IS_CI else 'WARNING:'} NOT RUN: {what}")
    counts = tally.counts
    failed = counts["failed"] or int(code != 0)
    skipped = f", {counts['skipped']} skipped" if counts["skipped"] else ""
    print(f"{counts['passed']} passed, {failed} failed{skipped} in {seconds:.2f}s", flush=True)
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
