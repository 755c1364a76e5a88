"""Files come in whole or by pieces; whatever goes wrong on the way is said, and nothing is lost."""

from __future__ import annotations

import base64
import errno
import hashlib
import io
import shutil
import tracemalloc
from datetime import timedelta
from itertools import pairwise
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.catalogue.models import Rules
from tequio.catalogue.tests.worlds_machines import TUS, make_program, ready_to_send, sign_in
from tequio.catalogue.uploads import intake, tasks
from tequio.catalogue.uploads.models import Transfer, Upload
from tequio.catalogue.uploads.queries.receiving import MB, MOST_UNFINISHED, MOST_WAITING, transfers
from tequio.catalogue.uploads.views.pieces import PIECE, read_metadata
from tequio.files import queries as files
from tequio.files import storage
from tequio.kit import clock
from tequio.kit.policy import Refused
from tests.chance import dice, tries

FILE = b"folio,tema\n" + b"".join(b"A-%03d,Salud\n" % n for n in range(40))
SIZE = len(FILE)


@pytest.fixture
def world(db: None, settings: Any, tmp_path: Path) -> SimpleNamespace:
    made = ready_to_send(settings, tmp_path)
    made.program = make_program(made)
    return made


def announce(world: SimpleNamespace, size: Any = SIZE, **more: str) -> Any:
    return world.program.post(f"{world.at}envios/", headers={**TUS, "Upload-Length": str(size), **more})


def patch(client: Client, url: str, offset: int, body: bytes, **more: Any) -> Any:
    return client.patch(url, body, content_type=PIECE, headers={**TUS, "Upload-Offset": str(offset)}, **more)


def offset_of(world: SimpleNamespace, url: str) -> int:
    return int(world.program.head(url, headers=TUS)["Upload-Offset"])


def kept(upload: Upload) -> bytes:
    with files.open(upload.blob) as file:
        return file.read()


def refusal(answer: Any) -> int:
    assert answer["Content-Type"] == "application/problem+json"
    assert answer.json()["detail"]
    return int(answer.status_code)


class Line(io.BytesIO):
    """A body that does something when it has given all that it has, as a line that drops."""

    def __init__(self, body: bytes, then: Any) -> None:
        super().__init__(body)
        self.then = then

    def read(self, size: Any = -1) -> bytes:
        return super().read(size) or self.then() or b""


def drop() -> None:
    raise ConnectionResetError


@pytest.mark.postgres
def test_pieces_become_the_file_and_leave_nothing_behind(world, django_capture_on_commit_callbacks) -> None:
    named = "filename " + base64.b64encode("../año\0.csv".encode()).decode() + ",secret"
    begun = announce(world, **{"Upload-Metadata": named})
    url, cuts = begun["Location"], [0, *sorted(dice(3).sample(range(1, len(FILE)), 6)), len(FILE)]

    with django_capture_on_commit_callbacks(execute=True):
        for start, end in pairwise(cuts):
            assert not Upload.objects.exists()
            answer = patch(world.program, url, start, FILE[start:end])
            assert (answer.status_code, answer["Upload-Offset"], answer["Tus-Resumable"]) == (204, str(end), "1.0.0")

    upload, head, state = Upload.objects.get(), world.program.head(url, headers=TUS), world.program.get(url).json()
    assert (begun.status_code, kept(upload), upload.name, upload.origin) == (201, FILE, "año.csv", "token")
    assert (head["Upload-Metadata"], head["Upload-Length"], head["Cache-Control"]) == (named, "491", "no-store")
    assert (state["stage"], state["sha256"]) == ("waiting", hashlib.sha256(FILE).hexdigest())
    assert list(storage.stored_hashes()) == [upload.sha256]
    assert list(files.incoming_folder().iterdir()) == []


def test_it_speaks_tus(world) -> None:
    url, offered = announce(world)["Location"], world.program.options(f"{world.at}envios/")

    assert (offered["Tus-Extension"], offered["Tus-Max-Size"]) == ("creation,expiration,termination", str(500 * MB))
    old = world.program.head(url, headers={"Tus-Resumable": "0.2.2"})
    assert (old.status_code, old["Tus-Version"]) == (412, "1.0.0")
    assert refusal(world.program.patch(url, FILE, headers={**TUS, "Upload-Offset": "0"})) == 415
    assert [refusal(announce(world, size)) for size in ("", "-1", "1e3", "²", 0)] == [400] * 5
    assert refusal(world.program.put(url)) == 405
    assert world.program.post(url, headers={**TUS, "X-HTTP-Method-Override": "DELETE"}).status_code == 204
    assert refusal(patch(world.program, url, 0, FILE)) == 404


def test_a_piece_twice_out_of_order_or_past_the_end_changes_nothing(world) -> None:
    url = announce(world)["Location"]
    patch(world.program, url, 0, FILE[:100])

    assert refusal(patch(world.program, url, 0, FILE[:100])) == 409
    assert refusal(patch(world.program, url, 200, FILE[200:])) == 409
    assert refusal(patch(world.program, url, 100, FILE[100:] + b"more")) == 413
    assert offset_of(world, url) == 100
    assert patch(world.program, url, 100, FILE[100:]).status_code == 204
    assert refusal(patch(world.program, url, 100, FILE[100:])) == 409
    assert kept(Upload.objects.get()) == FILE


@pytest.mark.slow
@pytest.mark.parametrize("end", [200, len(FILE)])
def test_of_two_requests_at_one_offset_only_the_first_to_end_counts(world, end: int) -> None:
    url, depth = announce(world)["Location"], len(connection.atomic_blocks)
    patch(world.program, url, 0, FILE[:100])

    class Overtaken(io.BytesIO):
        def read(self, size: Any = -1) -> bytes:
            assert len(connection.atomic_blocks) == depth, "no transaction is open while bytes arrive"
            patch(world.program, url, 100, FILE[100:end])
            return super().read(size)

    with pytest.raises(Refused, match=str(end)):
        intake.take_piece(world.liaison, transfers().get(), Overtaken(b"x" * (end - 100)), offset=100, size=end - 100)

    patch(world.program, url, end, FILE[end:])
    assert kept(Upload.objects.get()) == FILE


@pytest.mark.slow
def test_two_files_for_one_dataset_at_once_stay_apart(world) -> None:
    sent = {announce(world)["Location"]: one for one in (FILE, FILE.upper())}

    for start in range(0, len(FILE), 200):
        for url, body in sent.items():
            patch(world.program, url, start, body[start : start + 200])

    assert {kept(one) for one in Upload.objects.all()} == set(sent.values())


def test_ten_gigabytes_are_refused_unread(world) -> None:
    url, huge = announce(world)["Location"], {"CONTENT_LENGTH": str(10 << 30), "wsgi.input": Line(b"", pytest.fail)}

    assert refusal(announce(world, 10 << 30)) == 413
    assert refusal(patch(world.program, url, 0, b"x", **huge)) == 413
    assert refusal(world.program.put(f"{world.at}archivo/a.csv", b"x", **huge)) == 413
    Rules.objects.create(jurisdiction=world.jurisdiction, most_mb=1)
    assert "1 MB" in announce(world, MB + 1).json()["detail"]
    assert announce(world, MB).status_code == 201


@pytest.mark.parametrize("then", [drop, bytes])
def test_of_a_cut_piece_what_came_is_kept_and_of_a_cut_file_nothing(world, then: Any) -> None:
    url = announce(world)["Location"]

    patch(world.program, url, 0, FILE, **{"wsgi.input": Line(FILE[:70], then)})
    whole = world.program.put(f"{world.at}archivo/a.csv", FILE, **{"wsgi.input": Line(FILE[:70], then)})

    assert (refusal(whole), Upload.objects.count(), offset_of(world, url)) == (400, 0, 70)
    patch(world.program, url, 70, FILE[70:])
    assert kept(Upload.objects.get()) == FILE


def test_a_whole_file_is_held_to_its_digest_and_needs_a_length(world) -> None:
    url = f"{world.at}archivo/a.csv"
    digest = {"Content-Digest": f"sha-256=:{base64.b64encode(hashlib.sha256(FILE).digest()).decode()}:"}

    assert refusal(world.program.put(url, FILE, headers=digest, CONTENT_LENGTH="100")) == 400
    assert refusal(world.program.put(url, FILE, headers={"Content-Digest": "md5=:AA==:"})) == 400
    assert refusal(world.program.put(url, FILE, headers={"Transfer-Encoding": "chunked"})) == 411
    answer = world.program.put(url, FILE, headers=digest)
    assert (answer.status_code, kept(Upload.objects.get())) == (201, FILE)
    assert world.program.get(answer["Location"]).json()["page"].endswith(Upload.objects.get().get_absolute_url())


@pytest.mark.parametrize(("end", "number", "status"), [(200, errno.ENOSPC, 507), (None, errno.EREMOTEIO, 503)])
def test_a_store_that_is_full_or_away_loses_nothing(world, monkeypatch, end: Any, number: int, status: int) -> None:
    def refuse(*_given: Any) -> None:
        raise OSError(number, "no")

    url = announce(world)["Location"]
    patch(world.program, url, 0, FILE[:100])

    with monkeypatch.context() as broken:
        broken.setattr(storage, "place", refuse)
        answer = patch(world.program, url, 100, FILE[100:end])

    assert (refusal(answer), answer["Retry-After"], offset_of(world, url)) == (status, "60", 100)
    patch(world.program, url, 100, FILE[100:])
    assert kept(Upload.objects.get()) == FILE


def test_what_would_fill_the_disk_is_refused_before_it_begins(world, monkeypatch) -> None:
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=300 * MB))

    assert (refusal(announce(world, 200 * MB)), announce(world, 100 * MB).status_code) == (507, 201)


@pytest.mark.postgres
def test_a_piece_that_the_store_lost_is_never_skipped(world) -> None:
    url = announce(world)["Location"]
    patch(world.program, url, 0, FILE[:100])
    storage.remove(list(storage.stored_hashes()), placed_before=clock.now() + timedelta(days=1))

    assert refusal(patch(world.program, url, 100, FILE[100:])) == 410
    assert (Upload.objects.count(), Transfer.objects.count()) == (0, 0)


@pytest.mark.postgres
def test_an_office_holds_few_unfinished_files_and_they_are_swept(world, django_capture_on_commit_callbacks) -> None:
    urls = [announce(world)["Location"] for _ in range(MOST_UNFINISHED)]
    patch(world.program, urls[0], 0, FILE[:100])
    first = Transfer.objects.first()

    assert refusal(announce(world)) == 429
    cancel = f"{world.at}subir/{first.public_id}/cancelar/"
    assert cancel in world.browser.get(f"{world.at}subir/").text
    assert sign_in(world.coordination).post(cancel).status_code == 403
    assert refusal(announce(world)) == 429
    world.browser.post(cancel)
    assert announce(world).status_code == 201
    with clock.frozen(clock.now() + timedelta(days=1)), django_capture_on_commit_callbacks(execute=True):
        assert refusal(patch(world.program, urls[0], 100, FILE[100:])) == 410
        tasks.sweep_transfers.call()
    assert (Transfer.objects.count(), list(storage.stored_hashes())) == (0, [])


@pytest.mark.slow
def test_a_program_in_a_loop_is_stopped(world) -> None:
    said = [world.program.put(f"{world.at}archivo/a.csv", b"a\n%d\n" % n) for n in range(MOST_WAITING + 1)]

    assert [one.status_code for one in said] == [201] * MOST_WAITING + [429]


def test_only_its_sender_goes_on_with_a_file(world) -> None:
    url, forged = announce(world)["Location"], sign_in(world.liaison, enforce_csrf_checks=True)

    others = (Client(), make_program(world), world.browser, sign_in(world.other_liaison), forged)

    assert [refusal(patch(one, url, 0, FILE)) for one in others] == [401, 404, 404, 404, 403]
    assert offset_of(world, url) == 0


@pytest.mark.slow
@pytest.mark.postgres
def test_memory_stays_flat(world) -> None:
    class Endless:
        def read(self, size: int) -> bytes:
            return b"x" * size

    announce(world, 32 * MB)
    tracemalloc.start()
    for offset in (0, 16 * MB):
        intake.take_piece(world.liaison, transfers().get(), Endless(), offset=offset, size=16 * MB)
    _now, most = tracemalloc.get_traced_memory()
    tracemalloc.stop()

    assert (Upload.objects.get().size, most < 8 * MB) == (32 * MB, True)


def test_the_plain_form_says_its_limit_and_keeps_to_it(world, settings) -> None:
    settings.FILES_LIMIT, settings.FILE_UPLOAD_MAX_MEMORY_SIZE, url = MB, 100, f"{world.at}subir/"

    assert "hasta 1 MB" in world.browser.get(url).text
    for body in (b"", b"x" * (2 * MB)):
        assert world.browser.post(url, {"file": SimpleUploadedFile("a.csv", body)}).status_code == 422
    answer = world.browser.post(url, {"file": SimpleUploadedFile("a.csv", FILE)})
    assert (answer["Location"], kept(Upload.objects.get())) == (Upload.objects.get().get_absolute_url(), FILE)


@pytest.mark.slow
@tries(60)
@given(st.dictionaries(st.from_regex("[a-z_-]{1,9}", fullmatch=True), st.text(max_size=30), max_size=5), st.text())
def test_metadata_are_read_back_and_nothing_else_breaks_their_reader(said: dict[str, str], noise: str) -> None:
    header = ",".join(f"{key} {base64.b64encode(value.encode()).decode()}".strip() for key, value in said.items())

    assert read_metadata(header) == said
    try:
        read_metadata(header + noise)
    except Refused:
        return
    assert noise.isascii()
    assert noise.isprintable()
