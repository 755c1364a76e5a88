"""Files in a bucket that several machines share, on a real S3-compatible server."""

from __future__ import annotations

import hashlib
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from time import monotonic
from typing import Any

import pytest
from django.conf import settings
from django.db import connection, transaction
from django.test import Client

from tequio.files import actions, bucket, queries, storage
from tequio.files.models import Blob, File
from tequio.files.tasks import ORPHAN_AFTER, remove_leftovers, screen_stored_file
from tequio.files.tests import makers
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tests.ports import free_port
from tests.s3 import BUCKET, serve_bucket

pytestmark = [pytest.mark.slow, pytest.mark.postgres]


@pytest.fixture(scope="module")
def server() -> Iterator[dict[str, str]]:
    with serve_bucket(free_port()) as environment:
        yield environment


@pytest.fixture
def shared(server: dict[str, str], settings: Any, monkeypatch: pytest.MonkeyPatch, request: Any) -> Iterator[None]:
    """Keep the files of a test in the bucket, below a prefix of its own."""
    for name, value in server.items():
        monkeypatch.setenv(name, value)
    settings.FILES_BUCKET = {"bucket": BUCKET, "prefix": request.node.name.replace("[", "-").strip("]")}
    bucket._open_store.cache_clear()
    yield
    bucket._open_store.cache_clear()


def keep(content: bytes = b"Acta de la sesion", name: str = "acta.txt") -> File:
    upload = makers.upload(name, content)
    return actions.keep_file(
        upload=upload, title="Acta", credit="C", licence="cc0-1.0", dated_on=None, actor=SYSTEM, at=now()
    )


def test_a_file_goes_to_the_bucket_and_nothing_of_it_stays_here(site: str, shared: None, folder: Path) -> None:
    file = keep()

    with queries.open(file.original) as kept:
        assert kept.read() == b"Acta de la sesion"
    assert set(storage.stored_hashes()) == {file.original_id, file.public_copy_id}
    assert [path for path in folder.rglob("*") if path.is_file() and path.name != ".lock"] == []


def test_what_was_sent_ahead_is_sent_again_only_if_it_has_gone(site: str, shared: None, monkeypatch: Any) -> None:
    monkeypatch.setattr(bucket, "stops_writers", lambda: True)
    monkeypatch.setattr(bucket, "_SENT", {})
    queries.examine_ahead(makers.upload("acta.txt", b"Antes"))
    with monkeypatch.context() as patched:
        patched.delattr(bucket, "_hold_name")  # which every sending takes
        sha256 = keep(b"Antes").original_id

    assert storage.remove([sha256], placed_before=now() + ORPHAN_AFTER) == 1
    assert storage.holds(keep(b"Antes").original_id)


def test_a_large_file_is_read_in_parts_from_any_place(site: str, shared: None, tmp_path: Path) -> None:
    content = os.urandom(7_000_000)  # more than goes up in one part, or comes down in one
    with storage.incoming() as received:
        received.write(content)
        received.place()

    with storage.open(received.sha256) as kept:
        kept.seek(3_000_000)
        assert kept.read(2_500_000) == content[3_000_000:5_500_000]
        assert kept.seek(-10, os.SEEK_END) == 6_999_990
        assert kept.read() == content[-10:]
        assert kept.read() == b""
    with storage.hold_path(received.sha256) as path:
        assert path.read_bytes() == content
    assert not path.exists()


def test_what_needs_a_file_gets_one(site: str, shared: None) -> None:
    file = keep(b"correo\nana@example.org\n", "lista.csv")

    screen_stored_file(file, now())

    file.refresh_from_db()
    assert file.left_out


def test_a_file_that_is_not_there_is_told_from_a_store_that_is_away(site: str, shared: None, settings: Any) -> None:
    assert not storage.holds("0" * 64)
    with pytest.raises(FileNotFoundError):
        storage.open("0" * 64)

    settings.FILES_BUCKET = {"bucket": "another", "prefix": ""}

    with pytest.raises(bucket.Away, match="s3://another"):
        keep()


def test_while_the_store_is_away_nothing_is_half_kept(
    site: str, shared: None, monkeypatch: pytest.MonkeyPatch, client: Client
) -> None:
    there = keep()
    before = File.objects.count(), Blob.objects.count()
    monkeypatch.setattr(queries, "is_public", lambda _file: True)
    monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{free_port()}")
    bucket._open_store.cache_clear()
    began = monotonic()

    with pytest.raises(bucket.Away):
        keep(b"too late")

    client.raise_request_exception = False
    assert client.get(there.get_absolute_url()).status_code == 503
    assert monotonic() - began < 10
    assert (File.objects.count(), Blob.objects.count()) == before


def test_the_sweep_takes_what_nothing_names_after_a_day(site: str, shared: None) -> None:
    file = keep()
    with transaction.atomic():
        keep(b"lost")
        transaction.set_rollback(True)

    assert remove_leftovers(now() + ORPHAN_AFTER - timedelta(minutes=1)) == 0
    assert remove_leftovers(now() + ORPHAN_AFTER + timedelta(minutes=1)) == 1

    assert set(storage.stored_hashes()) == {file.original_id, file.public_copy_id}


@pytest.mark.django_db(transaction=True)
def test_a_sweep_leaves_what_another_machine_is_placing(
    site: str, shared: None, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if connection.vendor != "postgresql":
        pytest.skip("SQLite is on one machine")
    (tmp_path / "bytes").write_bytes(b"lost and found")
    orphan = hashlib.sha256(b"lost and found").hexdigest()
    bucket.place(tmp_path / "bytes", orphan)
    late = now() + timedelta(days=2)  # to this sweep, whatever is placed today is old
    asking, is_sending, may_send = bucket._asking, threading.Event(), threading.Event()

    @contextmanager
    def slow(seconds: int = 5) -> Iterator[Any]:
        with asking(seconds) as store:
            if threading.current_thread() is other:
                is_sending.set()
                assert may_send.wait(30)
            yield store

    def hand_in_again() -> None:
        bucket.place(tmp_path / "bytes", orphan)
        connection.close()

    monkeypatch.setattr(bucket, "_asking", slow)
    other = threading.Thread(target=hand_in_again)
    other.start()
    assert is_sending.wait(30)

    assert storage.remove([orphan], placed_before=late) == 0

    may_send.set()
    other.join()
    assert storage.holds(orphan)
    assert storage.remove([orphan], placed_before=late) == 1


def test_whoever_looks_after_the_site_can_try_the_bucket(site: str, shared: None, settings: Any) -> None:
    storage.try_place()
    assert list(storage.stored_hashes()) == []

    settings.FILES_BUCKET |= {"bucket": "another"}

    assert storage.describe_place().startswith("s3://another/")
    with pytest.raises(OSError, match="no such bucket"):
        storage.try_place()


def test_a_store_that_refuses_the_keys_says_so(site: str, shared: None, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "another")
    bucket._open_store.cache_clear()

    with pytest.raises(bucket.Away, match="refuses these keys"):
        storage.try_place()


def test_a_copy_of_the_site_removes_nothing_of_the_original(
    site: str, shared: None, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, later = keep(), now() + timedelta(days=30)
    monkeypatch.setattr(bucket, "_identify_database", lambda: "a copy from before that file came")
    File.objects.all().delete()
    Blob.objects.all().delete()

    assert storage.belongs_to_another()
    assert remove_leftovers(later) == 0
    assert storage.holds(file.original_id)

    bucket._open_store(5, **settings.FILES_BUCKET).delete("owner")  # the original is gone for good

    assert remove_leftovers(later) > 0
    assert not storage.holds(file.original_id)
