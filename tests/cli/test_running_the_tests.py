"""`make test` itself: what it counts, what it says, and what it leaves behind."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import psycopg
import pytest

from tests import debian, postgres, run
from tests.programs import need

ROOT = Path(__file__).resolve().parents[2]


@pytest.mark.slow
def test_a_private_cluster_answers_and_leaves_nothing_behind() -> None:
    need("postgresql")
    with postgres.cluster() as url:
        home = Path(url.split("@")[1].split("/")[0].replace("%2F", "/"))
        with psycopg.connect(url) as connection:
            assert connection.execute("SELECT 6 * 7").fetchone() == (42,)

    assert not home.exists()


def test_what_pytest_reports_is_added_up(tmp_path: Path) -> None:
    report = tmp_path / "report.xml"
    report.write_text('<testsuites><testsuite tests="9" failures="1" errors="2" skipped="3"/></testsuites>')

    assert run._counted(report) == Counter(passed=3, failed=3, skipped=3)


def test_a_run_that_ended_before_it_could_count_is_a_failure(tmp_path: Path) -> None:
    assert run._counted(tmp_path / "never-written.xml") == Counter(failed=1)


@pytest.mark.parametrize(
    ("codes", "skipped", "is_ci", "expected"),
    [
        ([0, 0], [], True, 0),
        ([0, 1], [], False, 1),
        ([1, 0], [], False, 1),
        ([0, 5], [], True, 0),
        ([5, 5], [], False, 5),
        ([0], ["PostgreSQL"], False, 0),
        ([0], ["PostgreSQL"], True, 1),
        ([2], ["PostgreSQL"], True, 2),
    ],
)
def test_the_exit_code_is_zero_only_if_something_ran_and_nothing_failed_or_was_left_out(
    monkeypatch: pytest.MonkeyPatch, codes: list[int], skipped: list[str], is_ci: bool, expected: int
) -> None:
    monkeypatch.setattr(run, "IS_CI", is_ci)

    assert run.Tally(codes=codes, skipped=skipped).exit_code() == expected


@pytest.mark.parametrize(
    ("words", "passes"),
    [
        ("", ["quick sqlite"]),
        ("--on postgres src/tequio/plans", ["quick postgres"]),
        ("--check -k evidence", ["check sqlite", "check postgres"]),
        ("--check --on postgres", ["check postgres"]),
        ("--soak --part releases-postgres", ["releases postgres"]),
        ("--soak --on sqlite tests/cli/test_serve.py::test_one", ["soak sqlite"]),
    ],
)
def test_the_command_line_chooses_the_passes(words: str, passes: list[str]) -> None:
    chosen = run.list_passes(*run._parser().parse_known_args(words.split()))

    assert [f"{one.name} {one.database}" for one in chosen] == passes


def test_each_file_of_tests_is_in_one_part_of_the_soak() -> None:
    paths = [ROOT / path for group in run.GROUPS for path in run.list_paths(group)]
    held = [file for path in paths for file in (path.rglob("test_*.py") if path.is_dir() else [path])]

    assert sorted(held) == sorted(file for top in ("src", "tests") for file in (ROOT / top).rglob("test_*.py"))


@pytest.mark.parametrize(("is_ci", "outcome"), [(False, pytest.skip), (True, pytest.fail)])
def test_a_missing_package_is_named_and_fails_in_ci(monkeypatch, is_ci: bool, outcome) -> None:
    monkeypatch.setitem(debian.SOAK, "some-package", "no-such-command")
    monkeypatch.setattr("tests.programs.IS_CI", is_ci)

    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="apt-get install some-package") as raised:
        need("some-package")

    assert raised.type is outcome.Exception


SMALL_SITE = """
from tequio.config.settings import DATABASES
INSTALLED_APPS = ["django.contrib.auth", "django.contrib.contenttypes"]
"""
MARKED = """
import pytest
from django.contrib.auth.models import Group
from django.db import transaction

def test_plain(): pass
def test_reads(db): pass
def test_commits(transactional_db): pass
@pytest.mark.slow
def test_command(the_database): pass
@pytest.mark.browser
def test_browser(transactional_db): pass
@pytest.mark.one_database
def test_dear(the_database): pass
@pytest.mark.soak
def test_long(the_database): pass
@pytest.mark.postgres
def test_lock(db):
    with transaction.atomic():
        assert not Group.objects.filter(user=None).select_for_update()
"""


@pytest.mark.slow
def test_the_check_runs_each_test_once_and_catches_what_only_postgresql_refuses(tmp_path: Path) -> None:
    need("postgresql")
    (tmp_path / "test_one.py").write_text(MARKED)
    (tmp_path / "test_two.py").write_text("import pytest\npytestmark = pytest.mark.slow\ndef test_file(): pass")
    (tmp_path / "small.py").write_text(SMALL_SITE)
    (tmp_path / "pytest.ini").write_text("[pytest]\npythonpath = .\naddopts = -p tests.tiers")
    command = [sys.executable, "tests/run.py", "--check", "-n", "0", "-rpfE", "--ds=small", str(tmp_path)]
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "PYTEST_"))}

    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True)

    passes = done.stdout.split("= check on ")[1:]
    assert [set(re.findall(r"(?m)^PASSED \S*::test_(\w+)", one)) for one in passes] == [
        {"plain", "reads", "commits", "dear", "lock", "command", "browser", "file"},
        {"commits", "command"},
    ], done.stdout
    assert re.search(r"(?m)^FAILED \S*::test_lock", passes[-1])
    assert done.stdout.splitlines()[-1].startswith("10 passed, 1 failed in "), done.stdout
    assert done.returncode == 1
