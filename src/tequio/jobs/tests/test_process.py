"""Workers as real processes, stopped politely, killed, and side by side."""

from __future__ import annotations

import os
import signal
import subprocess
from pathlib import Path

import pytest
from django.utils.translation import get_language

from tequio.jobs.actions import give_way, job
from tests.installation import Installation
from tests.waiting import HANG, until

pytestmark = pytest.mark.slow

WORK = "from tequio.jobs import worker; print('ready', flush=True); worker.run()"
LATER = """
from datetime import timedelta
from tequio.jobs import queries, worker
from tequio.jobs.vocab import SILENCE
from tequio.kit import clock
with clock.frozen(clock.now() + SILENCE + timedelta(seconds=1)):
    worker.upkeep()
    worker.drain()
print(queries.state().running + queries.state().waiting)
"""


@job()
def take_long(diary: str, gate: str) -> None:
    write(diary, "began")
    until(Path(gate).exists)
    write(diary, "ended")


@job(queue="heavy")
def never_end(diary: str) -> None:
    write(diary, "began")
    until(give_way)


@job()
def take_turn(diary: str, turn: int) -> None:
    write(diary, str(turn))


@job()
def pass_on(diary: str, queues: list[str]) -> None:
    write(diary, "passed")
    if queues:
        pass_on.using(queue_name=queues[0]).enqueue(diary=diary, queues=queues[1:])


@job()
def note_language(diary: str) -> None:
    write(diary, get_language())


def write(diary: str, word: str) -> None:
    with open(diary, "a") as page:
        page.write(word + "\n")


def words(diary: Path) -> list[str]:
    return diary.read_text().split() if diary.exists() else []


def enqueue(installation: Installation, call: str) -> None:
    installation.ask(f"from tequio.jobs.tests.test_process import *\n{call}")


@pytest.mark.one_database
def test_a_polite_stop_lets_the_task_at_hand_finish(installation: Installation, tmp_path: Path) -> None:
    diary, gate = tmp_path / "diary", tmp_path / "gate"
    enqueue(installation, f"take_long.enqueue(diary={str(diary)!r}, gate={str(gate)!r})")
    with installation.start(WORK) as worker:
        until(lambda: words(diary) == ["began"])

        worker.send_signal(signal.SIGTERM)
        gate.touch()

        assert worker.wait(HANG) == 0
    assert words(diary) == ["began", "ended"]
    state = (
        "from tequio.jobs.queries import *; s = state(); print('[%d, %d]' % (s.running, s.last_beat_at is not None))"
    )
    assert installation.ask(state) == [0, 1]


@pytest.mark.one_database
def test_jobs_speak_the_sites_language_whatever_the_terminals(installation: Installation, tmp_path: Path) -> None:
    diary = tmp_path / "diary"
    enqueue(installation, f"note_language.enqueue(diary={str(diary)!r})")
    with installation.start(f"from django.utils import translation; translation.activate('en'); {WORK}") as worker:
        spoken = until(lambda: words(diary))
        worker.send_signal(signal.SIGTERM)

    assert spoken == ["es-mx"]


def test_no_queue_waits_for_another_and_a_stop_puts_a_long_job_back(installation: Installation, tmp_path: Path) -> None:
    diary, gate = tmp_path / "diary", tmp_path / "gate"
    code = f"""
from tequio.jobs import queries, worker
from tequio.jobs.tests.test_process import *
for _twice in range(2):
    never_end.enqueue(diary={str(diary)!r})
for queue in ("default", "mail", "checks", "reports"):
    take_long.using(queue_name=queue).enqueue(diary={str(diary)!r}, gate={str(gate)!r})
worker.run(grace=0)
print(list(queries.Row.objects.exclude(status="SUCCESSFUL").values_list("queue_name", "status", "worker_ids")))
"""
    with installation.start(code) as worker:
        until(lambda: len(words(diary)) >= 5)

        worker.send_signal(signal.SIGTERM)
        gate.touch()

        assert (worker.communicate(timeout=HANG)[0].strip(), worker.returncode) == (
            str([("heavy", "READY", [])] * 2),
            0,
        )
    assert words(diary) == ["began"] * 5 + ["ended"] * 4


@pytest.mark.one_database
def test_what_follows_from_a_job_waits_for_no_look_at_the_queues(installation: Installation, tmp_path: Path) -> None:
    diary = tmp_path / "diary"
    enqueue(installation, f"pass_on.enqueue(diary={str(diary)!r}, queues=['checks', 'default', 'mail'])")
    with installation.start("from tequio.jobs import worker; worker.ROUND = 3600; worker.run()") as worker:
        until(lambda: len(words(diary)) == 4)
        worker.kill()

    assert words(diary) == ["passed"] * 4


def test_a_kill_in_the_middle_of_a_task_loses_nothing(installation: Installation, tmp_path: Path) -> None:
    diary, gate = tmp_path / "diary", tmp_path / "gate"
    enqueue(installation, f"take_long.enqueue(diary={str(diary)!r}, gate={str(gate)!r})")
    with installation.start(WORK) as worker:
        until(lambda: words(diary) == ["began"])
        worker.kill()
    gate.touch()

    assert installation.ask(LATER) == 0

    assert words(diary) == ["began", "began", "ended"]


def test_workers_side_by_side_do_each_task_once(installation: Installation, tmp_path: Path) -> None:
    diary = tmp_path / "diary"
    enqueue(installation, f"for turn in range(40): take_turn.enqueue(diary={str(diary)!r}, turn=turn)")
    with installation.start(WORK) as one, installation.start(WORK) as other:
        until(lambda: len(words(diary)) >= 40)
        # One may do them all before the other has begun: a worker that beats knows what a signal means.
        until(lambda: installation.ask("from tequio.jobs.models import Pulse; print(Pulse.objects.count())") == 2)
        for worker in (one, other):
            worker.send_signal(signal.SIGTERM)
            assert worker.wait(HANG) == 0

    assert sorted(map(int, words(diary))) == list(range(40))


@pytest.mark.one_database
@pytest.mark.soak
def test_a_worker_leaves_when_its_parent_is_gone(installation: Installation, tmp_path: Path) -> None:
    diary = tmp_path / "diary"
    enqueue(installation, f"for turn in range(2): take_turn.enqueue(diary={str(diary)!r}, turn=turn)")
    child = "from tequio.jobs import worker; print('ready', flush=True); worker.run(with_parent=True)"
    parent = f"""
import subprocess, sys
child = subprocess.Popen([sys.executable, "-c", "import django; django.setup(); " + {child!r}])
print(child.pid, flush=True)
child.wait()
"""
    with installation.start(parent) as process:
        assert process.stdout is not None
        pid = int(process.stdout.readline())
        assert process.stdout.readline() == "ready\n"
        until(lambda: words(diary) == ["0", "1"])  # after the first it looked for its parent, and stayed
        assert alive(pid)

        process.kill()

        until(lambda: not alive(pid))


def alive(pid: int) -> bool:
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True, check=False).stdout
    return bool(state.strip()) and not state.startswith("Z") and os.path.exists(f"/proc/{pid}")
