"""What machines ask a site, and what it writes about itself: health, numbers, and one line for each event."""

from __future__ import annotations

import logging
import os
import socket
import subprocess
import sys
import time
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.db import connection, transaction
from django.urls import resolve

from tequio.config.given import logs
from tequio.config.ops.checks.database import check_database
from tequio.config.ops.finding import Level
from tequio.config.probes import health
from tequio.config.probes.answering import may_read_metrics
from tequio.config.probes.counts import Counts
from tests.cli.installation import Installation
from tests.waiting import HANG

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("the_database"), pytest.mark.one_database]

ASKED = """
import time
from tequio.config.probes import health
began = time.monotonic()
print(*health.find_troubles(), time.monotonic() - began < 2)
"""


def test_a_database_that_is_away_or_hangs_is_told_within_two_seconds(tmp_path: Path) -> None:
    away = Installation(tmp_path / "away", f"sqlite:///{tmp_path}/no/folder.sqlite3")
    assert away.tell(ASKED) == "database True\n"

    with socket.socket() as hanging:
        hanging.bind(("127.0.0.1", 0))
        hanging.listen()
        url = f"postgres://tequio@127.0.0.1:{hanging.getsockname()[1]}/tequio"
        assert Installation(tmp_path / "hangs", url).tell(ASKED) == "database True\n"


@pytest.mark.django_db(transaction=True)
def test_a_full_disk_is_told(monkeypatch: pytest.MonkeyPatch) -> None:
    assert list(health.find_troubles()) == []

    monkeypatch.setattr(health, "ROOM", 1 << 62)

    assert list(health.find_troubles()) == ["disk"]


@pytest.mark.django_db(transaction=True)
def test_a_database_that_only_reads_is_told(monkeypatch: pytest.MonkeyPatch) -> None:
    only_read = {
        "sqlite": ("init_command", "PRAGMA query_only=ON"),
        "postgresql": ("options", "-c default_transaction_read_only=on"),
    }
    monkeypatch.setitem(connection.settings_dict["OPTIONS"], *only_read[connection.vendor])

    assert list(health.find_troubles()) == ["database"]
    monkeypatch.setattr(health, "PATIENCE", HANG)
    assert health.ask_in_time(lambda: next(check_database())).level is Level.FAULT


def test_a_file_that_takes_no_more_bytes_is_told(tmp_path: Path) -> None:
    limited = """
import resource
from django.db import connection
from tequio.config.probes import health
connection.cursor().execute("CREATE TABLE django_migrations (id INTEGER)")
health.PATIENCE, health._PAUSE = 300, 0
print(list(health.find_troubles()))
resource.setrlimit(resource.RLIMIT_FSIZE, (4096, 4096))
print(list(health.find_troubles()))
"""
    site = Installation(tmp_path / "limited", f"sqlite:///{tmp_path}/limited.sqlite3")

    assert site.tell(limited) == "[]\n['database']\n"


@pytest.mark.django_db(transaction=True)
def test_a_writer_is_told_only_once_it_is_stuck(monkeypatch: pytest.MonkeyPatch) -> None:
    if connection.vendor != "sqlite":
        pytest.skip("only SQLite has one lock for all writers")
    monkeypatch.setattr(health, "PATIENCE", HANG)
    journal = f"{connection.settings_dict['NAME']}-wal"

    with transaction.atomic():
        os.utime(journal)
        assert list(health.find_troubles()) == []
        os.utime(journal, (time.time(), time.time() - 21))
        assert list(health.find_troubles()) == ["database"]

    assert list(health.find_troubles()) == []


def test_only_this_machine_or_the_token_reads_the_numbers(settings: object) -> None:
    here = {"REMOTE_ADDR": "127.0.0.1"}
    assert may_read_metrics(here)
    assert may_read_metrics({"REMOTE_ADDR": "::1"})
    assert not may_read_metrics({"REMOTE_ADDR": "203.0.113.7"})
    assert not may_read_metrics({**here, "HTTP_X_FORWARDED_FOR": "127.0.0.1"})
    assert not may_read_metrics({**here, "HTTP_X_FORWARDED_FOR": "", "HTTP_AUTHORIZATION": "Bearer "})

    settings.METRICS_TOKEN = "secreto"  # type: ignore[attr-defined]

    assert may_read_metrics({"REMOTE_ADDR": "203.0.113.7", "HTTP_AUTHORIZATION": "Bearer secreto"})
    assert not may_read_metrics({"REMOTE_ADDR": "203.0.113.7", "HTTP_AUTHORIZATION": "Bearer otro"})


def test_the_counts_of_all_processes_are_one_sum_that_never_falls(tmp_path: Path) -> None:
    add = (
        "import sys, pathlib; from tequio.config.probes.counts import Counts\n"
        "counts = Counts(pathlib.Path(sys.argv[1]))\n"
        "for _ in range(1000): counts.add(200, 0.004)\n"
        "print(flush=True); sys.stdin.read()"
    )
    command = [sys.executable, "-c", add, str(tmp_path)]
    ends: dict[str, int] = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    both = [subprocess.Popen(command, **ends) for _ in range(2)]  # type: ignore[call-overload]
    for one in both:
        one.stdout.readline()
    assert Counts(tmp_path).read().statuses == {200: 2000}
    for one in both:
        one.communicate()

    later = Counts(tmp_path)
    later.add(503, 40)

    assert later.read().statuses == {200: 2000, 503: 1}
    assert later.read().seconds == pytest.approx(48)
    assert dict(later.read().up_to())[0.005] == 2000
    assert dict(later.read().up_to())[30.0] == 2000
    assert len(list(tmp_path.iterdir())) == 2


def test_an_event_is_one_line_and_names_nobody(capsys: pytest.CaptureFixture[str]) -> None:
    formatter = logs.LineFormatter()
    told = "SMTP: ana.ruiz@salud.example refused\r\n/avisos/8f3k2m9x1a:AbCdEfGh1234567890kljhgf/ \x1b[31m"
    try:
        raise ValueError("postgres://tequio:secreto@db.example/tequio")
    except ValueError:
        event = logging.LogRecord("tequio.jobs", logging.ERROR, "", 0, told, None, sys.exc_info())

    line = formatter.format(event)

    assert "\n" not in line
    assert "\x1b" not in line
    assert "ERROR tequio.jobs SMTP: …@salud.example refused\\r\\n/avisos/…/ \\x1b" in line
    assert "\\nTraceback (most recent call last):\\n" in line
    assert line.endswith("\\nValueError: postgres://tequio:…@db.example/tequio")
    assert time.strptime(line.split()[0].partition(".")[0], "%Y-%m-%dT%H:%M:%S")


def test_an_address_is_named_without_its_pattern() -> None:
    path = "/nl/datos/4rxt2e3zzy/v1/datos.csv"
    event = logging.LogRecord("django.request", logging.ERROR, "", 0, f"Service Unavailable: {path}", None, None)
    event.request = SimpleNamespace(path=path, resolver_match=resolve(path))

    assert logs.LineFormatter().format(event).endswith(" /<jurisdiction>/datos/<public_id>/v<number>/datos.<ending>")


def test_what_ends_a_process_is_one_line_too() -> None:
    crash = (
        "import logging.config as c; from tequio.config.given import logs\nc.dictConfig(logs.configure_logging('?'))\n"
    )

    done = subprocess.run(
        [sys.executable, "-c", f"{crash}logs.log_crashes()\n1 / 0"], capture_output=True, text=True, check=False
    )

    assert done.returncode == 1
    assert len(done.stderr.splitlines()) == 1
    assert "CRITICAL tequio this process ends: division by zero\\nTraceback" in done.stderr
