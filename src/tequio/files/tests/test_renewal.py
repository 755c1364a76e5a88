"""Copies that an older cleaner made are made again, by themselves; what cannot be cleaned is not shown any more."""

from __future__ import annotations

from datetime import datetime

import pikepdf
import pytest

from tequio.files import actions, disk, publiccopy, queries, storage, tasks
from tequio.files.forms import SharingForm
from tequio.files.models import Blob, File
from tequio.files.tests import makers
from tequio.files.tests.test_keep import Office
from tequio.files.tests.test_pdf_copies import a85, public, saved
from tequio.files.vocab import Sharing
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Denied, Refused
from tequio.record import queries as record

pytestmark = pytest.mark.postgres


@pytest.fixture(autouse=True)
def shows_all(site: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let a room show every file to everybody, and one office decide."""
    monkeypatch.setattr(queries.visibility, "_fillers", [lambda pks, _actor: pks])
    monkeypatch.setattr(queries.judges, "_fillers", [lambda pks, actor: pks if actor.handle == Office.handle else ()])


def store_as_before(at: datetime, content: bytes, name: str = "acta.pdf") -> File:
    """Store a file whose public copy still tells all that the original does."""
    with storage.incoming() as received:
        received.write(content)
        received.place()
    blob = Blob.objects.create(sha256=received.sha256, size=received.size, media_type="application/pdf")
    said = {"title": "Acta", "credit": "Cultura", "licence": "cc0-1.0", "uploaded_at": at}
    return File.objects.create(original=blob, public_copy=blob, name=name, office=Office.handle, **said)


def uncleanable() -> bytes:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    drawn = b"BI /W 40 /H 30 /BPC 8 /CS /RGB /F [/A85 /DCT] ID " + a85(makers.picture()) + b"\nEI"
    pdf.pages[0].Contents = pikepdf.Stream(pdf, drawn)
    return saved(pdf)


def read_copy(file: File) -> bytes:
    with queries.open(file.public_copy) as copy:
        return copy.read()


def test_old_copies_are_made_again_once(at: datetime) -> None:
    file = store_as_before(at, makers.pdf())
    assert makers.PERSON.encode() in makers.laid_open(read_copy(file))

    tasks.renew_copies.call()
    file.refresh_from_db()

    assert makers.PERSON.encode() not in makers.laid_open(read_copy(file))
    assert file.cleaner == publiccopy.CLEANER
    assert file.cleaned_at is not None
    assert queries.is_public(file)
    assert list(tasks.files_to_renew()) == []
    assert record.trail_of(record.urn("file", file.public_id)).count() == 1


def test_a_copy_that_was_clean_keeps_its_bytes_and_its_day(at: datetime) -> None:
    file = store_as_before(at, public(makers.pdf()))
    was = file.public_copy_id

    tasks.renew_copies.call()
    file.refresh_from_db()

    assert (file.public_copy_id, file.cleaned_at, file.cleaner) == (was, None, publiccopy.CLEANER)


def test_what_cannot_be_cleaned_is_withheld_and_waits_on_a_desk_that_cannot_show_it(at: datetime) -> None:
    file = store_as_before(at, uncleanable())

    tasks.renew_copies.call()
    tasks.screen_stored.call()
    file.refresh_from_db()

    assert file.is_unclean
    assert not queries.is_public(file)
    assert queries.public_copies([file.public_copy_id]) == {}
    reviewer: Actor = Office()
    assert queries.undecided(reviewer) == [file]
    said = {"reason": "Hace falta.", "actor": reviewer, "at": at}
    with pytest.raises(Refused):
        actions.decide_sharing(file=file, sharing=Sharing.WHOLE, **said)
    actions.decide_sharing(file=file, sharing=Sharing.NONE, **said)
    assert queries.undecided(reviewer) == []


def test_what_cannot_be_cleaned_is_not_offered_to_be_shown() -> None:
    offered = [one for one in Sharing.values if f'value="{one}"' in str(SharingForm(has_part=True, is_unclean=True))]

    assert offered == [Sharing.NONE]


def test_bytes_that_cannot_be_read_today_hide_nothing(at: datetime, monkeypatch: pytest.MonkeyPatch) -> None:
    file = store_as_before(at, makers.pdf())

    def full(*_args: object) -> bytes:
        raise Refused("upload", "x") from OSError(28, "No space left on device")

    with monkeypatch.context() as patched:
        patched.setattr(publiccopy, "make", full)
        tasks.renew_copies.call()
    disk.path_of(file.original_id).unlink()
    tasks.renew_copies.call()
    file.refresh_from_db()

    assert queries.is_public(file)
    assert list(tasks.files_to_renew()) == [file]


def test_only_the_installation_makes_copies_again(at: datetime) -> None:
    file = store_as_before(at, makers.pdf())

    with pytest.raises(Denied):
        actions.renew_copy(file=file, copy=b"x", actor=Office(), at=at)


def test_a_decision_that_came_meanwhile_stands(at: datetime) -> None:
    file = store_as_before(at, makers.pdf())
    File.objects.update(left_out={"Hoja": ["Nombre"]})

    actions.renew_copy(file=file, copy=b"x", actor=SYSTEM, at=at)

    assert list(tasks.files_to_renew()) == [file]
