"""A telephone's photo and a ZIP, handed in at a milestone's form."""

from __future__ import annotations

import io
import re
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from PIL import Image

from tequio.files import archives, screening, tasks
from tequio.files.models import File
from tequio.files.publiccopy import picture
from tequio.files.tests import makers, people
from tequio.files.tests.test_heic import TURNED
from tequio.record import queries as record
from tequio.tables.tests.brought import reference_table
from tequio.tracking import actions
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_personal_evidence import download
from tequio.tracking.tests.test_together import BULK, said

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, that_day: datetime, client_of: Any) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.leaf, made.client = worlds.milestone(made.lab, "Convenios"), client_of(made.liaison)
    return made


def read_reference(name: str) -> bytes:
    return (reference_table("").parent / "evidence" / name).read_bytes()


def send(world: Any, name: str, content: bytes, **more: str) -> str:
    given = {"kind": "report", "title": "Taller", "credit": "Cultura", "licence": "cc-by-4.0", **more}
    form = {f"evidence-{key}": value for key, value in (given | {"upload": makers.upload(name, content)}).items()}
    page = world.client.post(world.leaf.get_absolute_url() + "evidencia/", form, follow=True, HTTP_ACCEPT_LANGUAGE="en")
    return " ".join(re.sub(r"<[^>]+>", " ", page.text).split())


def list_pieces(world: Any) -> list[Evidence]:
    return list(Evidence.objects.filter(milestone=world.leaf).order_by("pk"))


def test_the_reference_photo_waits_for_a_look_and_is_shown_as_a_jpeg(world: Any, at: datetime) -> None:
    sent = read_reference("IMG_4821.HEIC")
    send(world, "IMG_4821.HEIC", sent)
    assert list_pieces(world) == []  # a picture needs a word on consent

    send(world, "IMG_4821.HEIC", sent, consent="nobody")

    (piece,) = list_pieces(world)
    assert (piece.file.is_private, piece.file.screening.scans, piece.file.name) == (True, ["1"], "IMG_4821.jpg")
    actions.review_evidence(
        evidence=piece, decision="accepted", shows_personal_data=False, actor=world.coordination, at=at
    )
    assert Client().head(piece.file.get_absolute_url())["Content-Type"] == "image/jpeg"
    with Image.open(io.BytesIO(download(piece.file.get_absolute_url()))) as shown:
        assert shown.format == "JPEG"
    original = world.client.head(piece.file.original_url)
    assert (original["Content-Type"], int(original["Content-Length"])) == ("image/heic", len(sent))
    assert "IMG_4821.heic" in original["Content-Disposition"]


def test_a_copy_that_is_made_again_is_still_a_jpeg(world: Any, at: datetime, monkeypatch: Any) -> None:
    send(world, "foto.heic", TURNED, consent="nobody")
    file = list_pieces(world)[0].file
    File.objects.filter(pk=file.pk).update(cleaner=0)
    monkeypatch.setitem(picture._SAVE, "jpg", {"format": "JPEG", "quality": 50})

    tasks.renew_stored_copy(File.objects.get(pk=file.pk), at)

    renewed = File.objects.get(pk=file.pk).public_copy
    assert (renewed.pk != file.public_copy_id, renewed.media_type) == (True, "image/jpeg")


def test_the_reference_zip_is_two_pieces_each_screened(world: Any) -> None:
    page = send(world, "evidencias.zip", read_reference("evidencias.zip"))

    assert "The ZIP became 2 pieces of evidence." in page
    assert [(one.title, one.file.screening.rules) for one in list_pieces(world)] == [
        ("Taller (oficio.pdf)", screening.RULES),
        ("Taller (lista.docx)", screening.RULES),
    ]


def test_each_file_is_judged_by_itself_and_what_a_computer_adds_is_passed_over(world: Any, at: datetime) -> None:
    returned = worlds.hand_in(world.leaf, world.liaison, at)
    worlds.give_back(returned, world.coordination, at)
    added = dict.fromkeys(["__MACOSX/a/._acta.docx", "a/.DS_Store", "a/Thumbs.db"], b"\0") | {"a/": b""}
    held = {"a/Xrea de diseYo.docx": makers.docx(), "../vecinos.csv": people.delimited(people.neighbours())}
    packed = makers.zipped(added | held).replace(b"Xrea de diseYo", "Área de diseño".encode("cp850"))

    page = send(world, "todo.ZIP", packed)

    first, second = list_pieces(world)[1:]
    assert (first.file.name, first.file.left_out, first.supersedes) == ("Área de diseño.docx", {}, returned)
    assert (second.file.name, second.file.columns_left_out, second.supersedes) == (
        "vecinos.csv",
        ["Nombre", "Teléfono"],
        None,
    )
    assert "There may be personal data in vecinos.csv." in page


def lock(packed: bytes) -> bytes:
    """Set the flag of a password on the last file (APPNOTE 4.3.12)."""
    at = packed.rindex(b"PK\x01\x02") + 8
    return packed[:at] + bytes([packed[at] | 1]) + packed[at + 1 :]


GOOD = {"acta.txt": "Acta de la sesión"}


@pytest.mark.parametrize(
    ("packed", "says"),
    [
        (
            makers.zipped(GOOD | {"más.zip": makers.zipped(GOOD), "a.exe": "MZ"}),
            "«más.zip»: Compressed .* «a.exe»",
        ),
        (lock(makers.zipped(GOOD | {"clave.txt": "x"})), "«clave.txt»: This file is protected by a password"),
        (makers.zipped(GOOD | {"copia.txt": GOOD["acta.txt"]}), "«copia.txt»: This file is already here"),
        (makers.zipped({f"{n}.txt": str(n) for n in range(archives.MOST_FILES + 1)}), "A ZIP may hold 20 files"),
        (makers.zipped(GOOD | {"bomba.txt": "a" * 5_000_000}), "A ZIP may hold 20 files"),
        (makers.zipped({"Thumbs.db": "x"}), "holds no files"),
        (makers.zipped(GOOD)[:-30], "damaged"),
        (makers.docx(), "an office document"),
    ],
    ids=["nested", "locked", "twice", "many", "bomb", "empty", "cut", "docx"],
)
def test_nothing_is_saved_of_a_zip_with_a_fault(world: Any, packed: bytes, says: str) -> None:
    before = (File.objects.count(), record.entries_of(world.lab.urn).count())

    assert re.search(says, send(world, "todo.zip", packed))

    assert (list_pieces(world), File.objects.count(), record.entries_of(world.lab.urn).count()) == ([], *before)


def test_a_document_is_not_split_and_a_visitors_zip_is_not_opened(world: Any, monkeypatch: Any) -> None:
    send(world, "acta.docx", makers.docx())
    monkeypatch.setattr(archives, "GuardedZip", None)
    world.client = Client()
    send(world, "todo.zip", makers.zipped(GOOD))

    assert [one.title for one in list_pieces(world)] == ["Taller"]


def test_a_zip_is_split_in_the_page_of_many_milestones_too(world: Any) -> None:
    (step,) = worlds.add_steps(world.lab, 1)
    packed = makers.upload("todo.zip", makers.zipped(GOOD | {"informe.txt": "Informe"}))
    row = {"status": "finished", "any-kind": "report", "any-upload": packed}
    shared = {"credit": "Cultura", "licence": "cc-by-4.0"}

    world.client.post(reverse(BULK), said([step], **{step.public_id: row}) | shared)

    assert sorted(one.file.name for one in Evidence.objects.filter(milestone=step)) == ["acta.txt", "informe.txt"]
