"""A file is checked by a child of the worker; whatever becomes of either, its sender gets a clear answer."""

from __future__ import annotations

import errno
import json
import os
import signal
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from django.core import mail
from django.utils import translation

from tequio.catalogue.models import Version
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_checking import check_here, send_file, write_people
from tequio.catalogue.uploads import actions, tasks
from tequio.catalogue.uploads.models import Upload
from tequio.catalogue.uploads.slots import upload_duties
from tequio.catalogue.uploads.tasks import check_upload
from tequio.catalogue.uploads.vocab import KEPT_DAYS, Origin, Stage
from tequio.files import queries as files
from tequio.files import storage
from tequio.files.models import Blob
from tequio.jobs import worker
from tequio.jobs.actions import queue_letter
from tequio.jobs.vocab import SILENCE
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people.tests import worlds as places
from tequio.tables.store import apart
from tequio.web.letters import Letter
from tests.waiting import until

AT = datetime(2024, 6, 24, 18, 0, tzinfo=UTC)
# A child that says a step and then never ends.
STUCK = "import os, sys; open('pid', 'w').write(str(os.getpid())); os.write(1, b'writing\\n'); sys.stdin.read()"
pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def world() -> Any:
    with clock.frozen(AT):
        made = places.nuevo_leon(AT)
        made.dataset = worlds.draft(made, AT)
        yield made


def refetch(upload: Upload) -> Upload:
    return Upload.objects.get(pk=upload.pk)


def list_folders() -> list[Path]:
    return list(files.incoming_folder().glob("check-*"))


@pytest.mark.postgres
def test_the_worker_checks_what_was_handed_in_and_nothing_is_public_yet(world: Any) -> None:
    upload = send_file(world, world.dataset, AT)

    worker.drain()

    upload = refetch(upload)
    assert (upload.stage, upload.version.rows, upload.version.number, upload.is_clean) == (Stage.READY, 6, None, True)
    assert dict(upload.version.columns.exclude(role="").values_list("name", "role")) == {"folio": "key", "sexo": "sex"}
    assert [one.url for one in upload_duties(world.liaison, AT)] == [upload.get_absolute_url()]
    assert (list_folders(), mail.outbox) == ([], [])


@pytest.mark.parametrize(
    ("content", "says"),
    [
        ('<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>', "XML"),
        ("\n\n", "está vacío"),
        ("folio,tema\n", "fila"),
    ],
)
def test_what_is_no_table_is_refused_in_a_sentence_and_forgotten(
    world: Any, content: str, says: str, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        upload = check_here(send_file(world, world.dataset, AT, content), AT)

    assert (upload.stage, upload.blob, Version.objects.count()) == (Stage.REFUSED, None, 0)
    assert says in upload.refusal
    assert not storage.holds(upload.sha256)
    with translation.override("en"):
        assert upload.refusal.startswith("Th")


@pytest.mark.postgres
def test_a_check_shows_its_step_lets_mail_pass_and_stops_when_it_is_cancelled(world: Any, monkeypatch: Any) -> None:
    monkeypatch.setattr(apart, "_COMMAND", (sys.executable, "-c", STUCK))
    upload, give_way, children = send_file(world, world.dataset, AT), tasks.give_way, []

    def meanwhile() -> None:
        if refetch(upload).step == "writing" and not children:
            children.append(int((list_folders()[0] / "pid").read_text()))
            queue_letter(Letter("alguien@example.org", "Hola", "Hola", "", {}, ""))
        elif mail.outbox:
            actions.cancel_upload(upload=upload, actor=world.liaison, at=AT)
        give_way()

    monkeypatch.setattr(tasks, "give_way", meanwhile)
    worker.drain()

    assert (refetch(upload).stage, Blob.objects.count(), list_folders()) == (Stage.CANCELLED, 0, [])
    with pytest.raises(ProcessLookupError):
        os.kill(children[0], 0)


@pytest.mark.parametrize(
    ("name", "value", "code"),
    [
        ("_COMMAND", (sys.executable, "-c", "import os; os.kill(os.getpid(), 9)"), "crashed"),
        ("SECONDS", 0.001, "too-slow"),
        ("MEMORY", 1_000_000, None),
    ],
)
def test_a_child_that_dies_or_passes_its_bounds_is_a_refusal_and_the_file_stays(
    world: Any, monkeypatch: Any, name: str, value: Any, code: str | None
) -> None:
    with monkeypatch.context() as patched:
        patched.setattr(apart, name, value)
        upload = check_upload(send_file(world, world.dataset, AT), at=AT)

    assert upload.stage == Stage.REFUSED
    assert upload.report["refusal"]["code"] in ([code] if code else ["no-memory", "crashed"])
    assert check_here(actions.recheck_upload(upload=upload, actor=world.liaison, at=AT), AT).stage == Stage.READY


def test_a_full_disk_is_said_and_leaves_no_half_version(world: Any, monkeypatch: Any) -> None:
    upload, place, placed = send_file(world, world.dataset, AT), storage.place, []

    def fill_up(source: Path, sha256: str) -> None:
        if placed:
            raise OSError(errno.ENOSPC, "No space left on device")
        placed.append(place(source, sha256))

    with monkeypatch.context() as patched:
        patched.setattr(storage, "place", fill_up)
        upload = check_here(upload, AT)

    assert (upload.stage, upload.report["refusal"]["code"], Version.objects.count()) == (Stage.REFUSED, "no-disk", 0)
    assert check_here(actions.recheck_upload(upload=upload, actor=world.liaison, at=AT), AT).stage == Stage.READY


class Killed(BaseException):
    """Nothing of a worker runs after this."""


def test_the_check_of_a_killed_worker_is_made_by_the_next_and_its_sender_gets_a_mail(
    world: Any, monkeypatch: Any
) -> None:
    upload = send_file(world, world.dataset, AT)

    def die(*_given: Any) -> None:
        raise Killed

    with monkeypatch.context() as patched, pytest.raises(Killed):  # noqa: PT012
        patched.setattr(apart, "_ask_child", die)
        worker.drain()
    (left := files.incoming_folder() / f"check-{upload.public_id}-dead").mkdir()
    assert refetch(upload).stage == Stage.CHECKING

    with clock.frozen(later := AT + 2 * SILENCE):
        worker.rescue(later)
        worker.drain()

    assert (refetch(upload).stage, Version.objects.count(), left.exists()) == (Stage.READY, 1, False)
    (letter,) = mail.outbox
    assert letter.to == [world.liaison.user.email]
    assert upload.get_absolute_url() in letter.body


@pytest.mark.postgres
def test_a_file_whose_checks_never_end_is_refused(world: Any) -> None:
    upload = send_file(world, world.dataset, AT)
    first = actions.begin_check(upload=upload, actor=SYSTEM, at=AT)
    actions.begin_check(upload=upload, actor=SYSTEM, at=AT)
    actions.keep_check(upload=first, outcome=apart.refuse_passing("no-disk"), actor=SYSTEM, at=AT)

    assert refetch(upload).stage == Stage.CHECKING
    assert check_upload(upload, at=AT).report["refusal"]["code"] == "crashed"


def test_a_child_ends_with_its_parent(tmp_path: Path) -> None:
    os.mkfifo(never := tmp_path / "never.csv")
    order = {"file": str(never), "before": None, "asked": {}, "seconds": 300, "memory": apart.MEMORY}
    (tmp_path / "order.json").write_text(json.dumps(order))

    with subprocess.Popen(apart._COMMAND, cwd=tmp_path, stdin=subprocess.PIPE, start_new_session=True) as child:
        child.stdin.close()
        assert until(child.poll) == -signal.SIGKILL


@pytest.mark.postgres
def test_a_machine_s_file_that_needs_a_decision_is_told_by_mail_without_a_value(world: Any) -> None:
    check_here(send_file(world, world.dataset, AT, write_people(), origin=Origin.TOKEN), AT)

    worker.drain()

    (letter,) = mail.outbox
    assert "datos personales" in letter.body
    assert "XAXX" not in letter.body


@pytest.mark.postgres
def test_files_that_nobody_comes_back_to_are_forgotten(world: Any) -> None:
    people = check_here(send_file(world, world.dataset, AT, write_people()), AT)
    clean = check_here(send_file(world, world.dataset, AT), AT)

    with clock.frozen(AT + timedelta(days=KEPT_DAYS, hours=-1)):
        tasks.forget_left.call()
    assert refetch(people).blob
    with clock.frozen(later := AT + timedelta(days=KEPT_DAYS, hours=1)):
        tasks.forget_left.call()

    assert (refetch(people).stage, refetch(people).report, refetch(clean).stage) == (Stage.EXPIRED, {}, Stage.READY)
    assert (refetch(clean).blob, Blob.objects.filter(pk=people.sha256).exists()) == (None, False)
    assert actions.publish_upload(upload=clean, actor=world.liaison, at=later).number == 1
