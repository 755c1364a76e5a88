"""`make test` itself: what it counts, what it says, and what it leaves behind."""

from __future__ import annotations

import os
import subprocess
import sys
from collections import Counter
from pathlib import Path

import psycopg
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests import postgres, run
from tests.statements import Heard, find_repeats

ROOT = Path(__file__).resolve().parents[2]


@pytest.mark.skipif(postgres.binaries() is None, reason="no PostgreSQL here")
def test_a_private_cluster_answers_and_leaves_nothing_behind() -> None:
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


@pytest.mark.long
def test_the_last_line_says_how_many_passed_and_failed(tmp_path: Path) -> None:
    one = tmp_path / "test_one.py"
    one.write_text("def test_right():\n    pass\n\n\ndef test_wrong():\n    assert False\n")
    command = [sys.executable, "tests/run.py", "--on", "sqlite", "-n", "0", str(one)]

    done = subprocess.run(command, cwd=ROOT, env={**os.environ, "CI": ""}, capture_output=True, text=True)

    assert done.returncode == 1
    assert done.stdout.splitlines()[-1].startswith("1 passed, 1 failed in ")


@pytest.mark.parametrize(
    ("words", "marks"),
    [
        ("", "not long"),
        ("-x --maxfail 3", "not long"),
        ("--soak", ""),
        ("-m long", "long"),
        ("-k evidence", ""),
        ("tests/cli", ""),
        ("tests/cli/test_serve.py::test_one", ""),
    ],
)
def test_the_long_tests_run_when_they_are_chosen_and_in_a_soak(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], words: str, marks: str
) -> None:
    passes = []
    monkeypatch.setattr(os, "environ", dict(os.environ))
    monkeypatch.setattr(run.signal, "signal", lambda *_: None)
    for database in ("_sqlite", "_postgres"):
        monkeypatch.setattr(run, database, lambda asked, *_: passes.append(asked.marks))

    run.main(words.split())

    assert passes == [marks, marks]
    assert ("Without the long tests" in capsys.readouterr().out) == (marks == "not long")


@given(
    st.dictionaries(st.text(), st.builds(Heard, st.sets(st.sampled_from("abcdef")), st.integers(0, 9), st.booleans()))
)
def test_the_second_database_hears_every_trait_and_every_singular_test(heard: dict[str, Heard]) -> None:
    repeats = find_repeats(heard)
    told = {trait for test in heard.keys() - repeats for trait in heard[test].traits}

    assert all(heard[test].traits <= told and not heard[test].is_singular for test in repeats)


SMALL_SITE = """
from tequio.config.settings import DATABASES
INSTALLED_APPS = ["django.contrib.auth", "django.contrib.contenttypes"]
"""
MISTAKES = """
import pytest
from django.db import DatabaseError, connection
from django.contrib.auth.models import Group

pytestmark = pytest.mark.django_db
groups = Group.objects.filter(user=None)

@pytest.mark.parametrize("name", ["a", "b", "c", "d", "nul\\0"])
def test_reading(name):
    assert not groups.filter(name=name)

def test_a_lock_over_an_outer_join():
    assert not groups.filter(name="a").select_for_update()

@pytest.mark.parametrize("length", [1, 2, 900])
def test_writing(length):
    assert not groups.update(name="n" * length)

def test_going_on_after_an_error():
    with pytest.raises(DatabaseError):
        connection.cursor().execute("SELECT nothing")
    assert not groups.filter(name="a")
"""


@pytest.mark.skipif(postgres.binaries() is None, reason="no PostgreSQL here")
def test_the_second_pass_leaves_out_repeats_and_catches_what_only_postgresql_refuses(tmp_path: Path) -> None:
    (one := tmp_path / "test_one.py").write_text(MISTAKES)
    (tmp_path / "small.py").write_text(SMALL_SITE)
    (tmp_path / "pytest.ini").write_text("[pytest]\npythonpath = .\naddopts = -p tests.statements -p tests.second")
    command = [sys.executable, "tests/run.py", "-n", "0", "--ds=small", str(one)]
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("TEQUIO_", "PYTEST_"))}

    said = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True).stdout

    assert "\n10 passed in " in said, said
    assert "\n4 failed, 1 passed, 5 deselected" in said, said
