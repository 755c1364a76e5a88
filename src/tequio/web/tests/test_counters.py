"""Counters that guard doors: they last, they count right whoever else counts, and a database that fails is told."""

from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
from django.core.cache import cache
from django.test import RequestFactory

from tequio.web import counters, rate
from tests.installation import Installation

pytestmark = pytest.mark.postgres

# Each of two processes tries as often as this says, once both are ready.
TRY = """
import json
from pathlib import Path
from allauth.core.internal import ratelimit
from django.test import RequestFactory
from tequio.web import rate
from tests.waiting import until
request = RequestFactory().post("/")
print("ready", flush=True)
until(Path({gate!r}).exists)
print(json.dumps(sum(bool({attempt}) for _ in range({times}))))
"""
OURS = "not rate.is_spent(request, 'x', most=200)"
ALLAUTHS = "ratelimit.consume(request, app='allauth.account', action='login')"
# A database whose disk is full, and one that somebody else holds for longer than anybody waits.
FULL = """
from django.db import OperationalError
from tequio.web import counters
connection.cursor().execute("PRAGMA max_page_count = 1")
try:
    for number in range(1_000_000):
        counters.count_try("x" * 200 + str(number), seconds=60)
except OperationalError:
    pass
"""
LOCKED = """
from threading import Event, Thread
held, done = Event(), Event()
def hold():
    with transaction.atomic(), connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute("LOCK TABLE tequio_cache")
        held.set()
        done.wait()
Thread(target=hold, daemon=True).start()
held.wait()
wait = "SET lock_timeout = 50" if connection.vendor == "postgresql" else "PRAGMA busy_timeout = 50"
connection.cursor().execute(wait)
"""
ENTER = """
import json
from django.conf import settings
from django.db import connection, transaction
from django.test import Client
settings.STORAGES["staticfiles"]["BACKEND"] = "django.contrib.staticfiles.storage.StaticFilesStorage"
{trouble}
client = Client(raise_request_exception=False, SERVER_NAME="localhost")
answer = client.post("/cuenta/login/", {{"login": "a@b.example", "password": "x"}})
print(json.dumps([answer.status_code, answer.headers.get("Retry-After"), answer.content.decode()]))
"""


@pytest.mark.slow
def test_counters_outlive_hundreds_of_others(db: None, rf: RequestFactory) -> None:
    def are_spent(prefix: str, people: int) -> set[bool]:
        return {rate.is_spent(rf.post("/"), "x", most=1, who=f"{prefix}{one}") for one in range(people)}

    assert are_spent("a", 20) == {False}
    assert are_spent("b", 700) == {False}
    assert are_spent("a", 20) == {True}


def test_a_count_begins_anew_when_its_time_is_over(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    start = time.time()
    seen = []
    for passed in (0, 59, 61, 62):
        monkeypatch.setattr(time, "time", lambda moment=start + passed: moment)
        seen.append(counters.count_try("x", seconds=60))
    assert seen == [1, 2, 1, 2]


@pytest.mark.parametrize(
    ("attempt", "times", "most"), [(OURS, 150, 200), (ALLAUTHS, 25, 30)], ids=["ours", "allauth's"]
)
@pytest.mark.soak
def test_two_processes_count_as_one(
    installation: Installation, tmp_path: Path, attempt: str, times: int, most: int
) -> None:
    script = TRY.format(gate=str(tmp_path / "gate"), attempt=attempt, times=times)
    with installation.start(script) as one, installation.start(script) as other:
        outs = [process.stdout for process in (one, other) if process.stdout]
        assert [out.readline() for out in outs] == ["ready\n"] * 2
        (tmp_path / "gate").touch()
        assert sum(json.loads(out.readline()) for out in outs) == most


@pytest.mark.slow
@pytest.mark.parametrize("trouble", [FULL, LOCKED], ids=["full disk", "locked"])
def test_a_database_that_cannot_save_is_told_and_opens_nothing(installation: Installation, trouble: str) -> None:
    if trouble is FULL and "postgres" in installation.env["DATABASE_URL"]:
        pytest.skip("only a file can be told to be full")
    status, wait, text = installation.ask(ENTER.format(trouble=trouble))
    assert (status, wait) == (503, "30")
    assert "guardar" in text


def test_an_entry_is_added_once_and_lasts_its_time(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    start = time.time()
    assert cache.add("code", "y", timeout=30)
    assert not cache.add("code", "y", timeout=30)
    assert cache.get("code") == "y"
    monkeypatch.setattr(time, "time", lambda: start + 31)
    assert cache.get("code", "gone") == "gone"
    assert cache.add("code", ["z"], timeout=None)
    assert cache.touch("code", 5)
    monkeypatch.setattr(time, "time", lambda: start + 40)
    assert not cache.touch("code", 5)
    assert counters.sweep_counters() == 1
    assert cache.add("code", "y")
    assert cache.delete("code")
    assert not cache.delete("code")
