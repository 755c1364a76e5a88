"""The public log…"""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from uuid import UUID

import pytest
from django.db import connection, transaction

from tequio.record import actions, cli, copying, custody, guard, keeper, publisher, queries, sequencer, snapshot
from tequio.record.models import Checkpoint, Entry, Log
from tequio.record.tests.bells import DEED, ring
from tequio.tlog import tiles
from tequio.tlog.folder import Folder
from tequio.tlog.note import COSIGNATURE, Malformed, SigningKey
from tequio.tlog.tests import witnessed
from tests.refusals import refused


@contextmanager
def forgotten() -> Iterator[None]:
    """Leave the files that are written meanwhile, and no row: as when an older database is restored."""
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
    queries.forget_site()


def alter(row: Entry, entry: bytes) -> None:
    with guard.suspend(connection):
        Entry.objects.filter(pk=row.pk).update(entry=entry)


def make_key(name: str) -> str:
    return str(SigningKey.make(name, COSIGNATURE).verifier)


def test_says_what_it_waits_for_before_it_opens(log, settings) -> None:
    settings.LOG_ORIGIN = ""
    for ask in (cli.settle, cli.state, actions.hold_log):
        with refused("opens once that is set: TEQUIO_BASE_URL"):
            ask()


def test_is_not_followed_by_another_if_nothing_of_it_was_published(log, at, settings) -> None:
    sequencer.sequence(at=at)
    shutil.rmtree(settings.KEYS_ROOT)
    with refused("was ever published"):
        custody.reopen(at=at)


def test_has_few_partners_each_with_its_own_key_and_name(log, at, monkeypatch) -> None:
    keeper.settle(at=at)
    name, key = partial(actions.name_partner, site="Vecino", is_private=False, at=at), make_key("uno.example")
    name(key=key, url="https://uno.example")
    with refused("drop-partner", "key"):
        custody.retire_witness(key=key, at=at)
    with refused("here already"):
        name(key=key, url="https://dos.example")
    with refused("cannot stand beside the others"):
        name(key=make_key("uno.example"), url="https://dos.example")
    monkeypatch.setattr(actions, "MOST_WITNESSES", 1)
    with refused("at most 1 witnesses"):
        name(key=make_key("dos.example"), url="https://dos.example")
    name(key=make_key("uno.example"), url="https://uno.example")  # a new key takes no more room


def test_takes_nothing_from_a_damaged_backup(log) -> None:
    witnessed.Log().grow(2).publish(log.root)
    for name in ("notas.txt", "tile/../../fuera"):
        for put in (copying.put_back, copying.put_keys_back):
            with refused(f"damaged at {name}", "file"):
                put({name: b""})
    with refused("checkpoint of the log is damaged", "file"):
        copying.put_back({"checkpoint": b"roto"})


def test_says_whether_it_or_its_backup_lacks_a_file(log) -> None:
    history = witnessed.Log().grow(2)
    history.publish(log.root)
    backup = dict(copying.files(copying.take_checkpoints()))
    with refused("The backup is damaged", "file"):
        copying.put_back({"checkpoint": history.grow(1).note()})
    shutil.rmtree(log.root / "tile")
    with refused(f"is damaged here. Move {log.root} away", "file"):
        copying.put_back(backup)
    shutil.rmtree(log.root)
    copying.put_back(backup)
    assert tiles.audit(log, 2) == history.root(2)


def test_publishes_no_second_tree_of_one_size(log, at) -> None:
    sequencer.sequence(at=at)
    head = Log.objects.get()
    Checkpoint.objects.create(log=head, size=head.size, ends=head.size, root=bytes(32), note="", signed_at=at)
    with pytest.raises(publisher.Diverged, match="was signed before"):
        publisher.publish(at=at)
    assert not (log.root / "checkpoint").exists()


def test_fills_no_older_database_that_differs_nor_from_altered_files(log, at) -> None:
    keeper.settle(at=at)
    with forgotten():
        waiting = ring(at)
        with forgotten():
            ring(at, loudness="loud")
            size = keeper.settle(at=at).size
        alter(waiting, b"{}")
        with refused("has other bytes for entry"):
            cli.rebuild()
    with forgotten():
        ring(at, times=2)
        sequencer.sequence(at=at)
        with refused("differ from entry"):
            cli.rebuild()
    name = tiles.path(tiles.ENTRIES, 0, size)
    whole = log.read(name)
    log.write(name, whole.replace(b'"loud"', b'"soft"'))
    with refused("do not give the root"):
        cli.rebuild()
    log.write(name, whole)
    assert cli.rebuild() == 2


def test_lists_no_entry_that_was_altered_before_it_was_published(log, at) -> None:
    row = ring(at)
    sequencer.sequence(at=at)
    alter(row, b"{}")
    with pytest.raises(sequencer.Damaged, match="was altered in the database"):
        snapshot.take(at=at)


def test_proves_no_unknown_entry_and_none_once_its_key_is_damaged(log, at, client) -> None:
    address = f"/registro/{ring(at).event_id}/paquete.zip"
    keeper.settle(at=at)
    assert client.get(address).getvalue().startswith(b"PK")
    assert client.get(f"/registro/{UUID(int=1)}/paquete.zip").status_code == 404
    alter(Entry.objects.get(idx=0), b"{}")
    assert client.get(address).status_code == 404


def test_is_inherited_only_whole_and_in_an_empty_home(db, at, settings, tmp_path) -> None:
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    settings.LOG_ORIGIN = "log.example/bitacora"
    with forgotten():
        actions.found_installation(site="nl", at=at)
        opened = sequencer.open_log(at=at)
        (key,), first = publisher.signer_of(opened).private_keys(), bytes(Entry.objects.get(idx=0).entry)
        one, two = bytes(ring(at).entry), bytes(ring(at).entry)
    second = first.replace(b":log:1", b":log:2").replace(json.loads(first)["id"].encode(), str(UUID(int=1)).encode())

    def inherit(*logs: list[bytes]) -> None:
        sources = [Folder(tmp_path / str(number)) for number in range(len(logs))]
        for entries, source in zip(logs, sources, strict=True):
            witnessed.Log(entries, key).publish(source.root)
        with cli.take_over(site="nl", logs=sources, signed={}, line="uni.example/bitacora", cites=DEED, at=at):
            pass

    for logs, words in (
        ([[first, b"{}"]], "entry 1 cannot be read"),
        ([[first, one.replace(b":nl:", b":mx:")]], "entry 1 .* is not of this site"),
        ([[first, two]], "entry 1 does not continue"),
        ([[one, two]], "not those of its checkpoint"),
        ([[first, second]], "still to begin"),
        ([[first], [second]], "does not go on from the log before"),
    ):
        with pytest.raises(Malformed, match=words):
            inherit(*logs)
    inherit([first, one, two])
    with refused("holds another public log"):
        inherit([first, one])
