"""Two machines on one database: one has the log's key, the other serves the same files."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from django.db import connection

from tequio.kit.ids import made_at
from tequio.record import bundles, cli, keeper
from tequio.record.guard import suspend
from tequio.record.models import Entry, Log
from tequio.record.tests.bells import CHAPEL, ring
from tequio.tlog.folder import Folder

pytestmark = pytest.mark.django_db
Machine = Callable[[str], Folder]


@pytest.fixture
def machine(log: Folder, tmp_path: Path, settings: Any) -> Machine:
    """Go to a machine by its name; the first is where the log was opened."""

    def go_to(name: str) -> Folder:
        settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / name / "log", tmp_path / name / "keys"
        return Folder(settings.LOG_ROOT)

    return go_to


def files_of(store: Folder) -> dict[str, bytes]:
    return {str(path.relative_to(store.root)): path.read_bytes() for path in store.root.rglob("*") if path.is_file()}


def publish(machine: Machine, at: datetime) -> dict[str, bytes]:
    """Publish on the first machine, and return its files."""
    store = machine("first")
    keeper.settle(at=at)
    return files_of(store)


def follow(machine: Machine, name: str = "second") -> dict[str, bytes]:
    """Let another machine look once, and return its files."""
    store = machine(name)
    keeper.Keeper().round()
    return files_of(store)


@pytest.mark.slow
def test_a_machine_without_the_key_serves_the_same_files(machine: Machine, at: datetime) -> None:
    ring(at)
    assert publish(machine, at) == follow(machine)  # whoever comes first opens the log and has its key
    assert cli.find_missing_key() == "", "nobody misses it here"
    machine("never started")
    assert cli.find_missing_key() == "log.example/bitacora"

    for day in range(1, 4):
        for _each in range(150):  # past the edge of a tile
            ring(at + timedelta(days=day), subject=CHAPEL)
        published = publish(machine, at + timedelta(days=day))
        assert follow(machine) == published
    assert len([name for name in published if name.startswith("snapshot/")]) == 4
    assert published.items() >= follow(machine, "third").items()  # which has no use for what was partial before
    assert bundles.tree_of(Entry.objects.get(idx=300)) is not None
    assert Log.objects.get().trouble == ""


@pytest.mark.postgres
def test_it_says_after_a_minute_that_nobody_publishes(machine: Machine, at: datetime, monkeypatch: Any) -> None:
    ring(at)
    published = publish(machine, at)
    waiting = ring(at)
    made = made_at(waiting.event_id)

    monkeypatch.setattr(keeper, "now", lambda: made + timedelta(seconds=50))
    assert follow(machine) == published
    assert Log.objects.get().trouble == ""

    Log.objects.update(trouble="the disk is full")  # whoever has the key knows better
    monkeypatch.setattr(keeper, "now", lambda: made + timedelta(seconds=70))
    follow(machine)
    assert Log.objects.get().trouble == "the disk is full"
    Log.objects.update(trouble="")
    assert follow(machine) == published
    assert "is not in" in Log.objects.get().trouble

    publish(machine, at)
    keeper.Keeper().round()
    assert Log.objects.get().trouble == ""


def test_an_altered_database_is_not_published_by_whoever_follows(machine: Machine, at: datetime) -> None:
    ring(at)
    publish(machine, at)
    before = follow(machine)
    published = ring(at)
    publish(machine, at)
    with suspend(connection):
        Entry.objects.filter(pk=published.pk).update(entry=bytes(published.entry).replace(b"soft", b"loud"))

    assert follow(machine) == before
    assert "differ" in Log.objects.get().trouble


def test_a_damaged_copy_is_made_anew(machine: Machine, at: datetime) -> None:
    ring(at)
    publish(machine, at)
    follow(machine)
    (machine("second").root / "tile/0/000.p/2").write_bytes(b"?")
    ring(at)

    assert publish(machine, at) == {name: data for name, data in follow(machine).items() if data != b"?"}


def test_two_machines_that_both_have_the_key_tell_one_history(machine: Machine, at: datetime, tmp_path: Path) -> None:
    ring(at)
    publish(machine, at)
    shutil.copytree(tmp_path / "first", tmp_path / "second")
    for turn in range(4):
        ring(at)
        store = machine("first" if turn % 2 else "second")
        keeper.settle(at=at)
    both = [machine(name) for name in ("first", "second")]
    for name in ("second", "first"):
        machine(name)
        keeper.Keeper().round()

    assert both[0].read("checkpoint") == both[1].read("checkpoint") == store.read("checkpoint")
    assert Log.objects.get().trouble == ""
