"""Whoever reviews a scan blacks out what is personal (here: red), sees the result, and only then is it public."""

from __future__ import annotations

import os
import re
import subprocess
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from tequio.evidence.slots import sharing_duties
from tequio.files import tasks
from tequio.files.models import File, Screening
from tequio.files.tests import scans
from tequio.record import queries as record
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_scanned_evidence import is_public, review, store_as_before, submit
from tequio.tracking.tests.test_scanned_evidence import world as world
from tests import programs

pytestmark = pytest.mark.slow

LIST = scans.encode(scans.write(*scans.LISTED))
OVER_RED = {"first_row": 7, "last_row": 11, "first_column": 7}


def locate(piece: Any, name: str = "blackout", *more: int) -> str:
    return reverse(f"files:{name}", args=[piece.file.public_id, *more])


def read_form(client: Client, address: str) -> dict[str, list[str]]:
    sent: dict[str, list[str]] = {}
    for name, value in html.fromstring(client.get(address).text).xpath("//main//form")[0].form_values():
        sent.setdefault(name, []).append(value)
    return sent


def draw(client: Client, piece: Any, **typed: Any) -> Any:
    return client.post(locate(piece, "boxes", 1), read_form(client, locate(piece, "boxes", 1)) | typed)


def approve(client: Client, piece: Any, **typed: Any) -> Any:
    return client.post(locate(piece), read_form(client, locate(piece)) | {"is_checked": "on"} | typed)


def download(piece: Any) -> bytes:
    answer = Client().get(piece.address)
    assert answer.status_code == 200
    return b"".join(answer.streaming_content)


def find_warnings(world: Any) -> list[Any]:
    page = html.fromstring(world.client.get(world.kind.thing.get_absolute_url()).text)
    return page.xpath("//*[contains(@class, 'messages')]//p[contains(., 'sigue siendo privado')]")


def read_by_tesseract(content: bytes) -> str:
    command = [programs.need("tesseract-ocr"), "-", "-", "-l", "spa", "--psm", "6"]
    picture = scans.encode(scans.list_pictures(content)[-1], "PNG")
    return subprocess.run(
        command, input=picture, capture_output=True, check=True, env={"OMP_THREAD_LIMIT": "1"}
    ).stdout.decode()


def test_the_reference_scan_is_hinted_held_and_published_without_its_data(world: Any) -> None:
    programs.need("tesseract-ocr-spa")
    path = Path(os.environ.get("TEQUIO_REFERENCE", ""), "inputs/evidence/scan0001.pdf")
    if not path.exists():
        pytest.skip("TEQUIO_REFERENCE does not hold the scan")
    piece = submit(world, path.name, path.read_bytes())
    tasks.read_scans.call()
    assert sorted(one["kind"] for one in Screening.objects.get().hints["1"]) == ["curp"] * 3 + ["telephone"] * 3
    assert (review(world, piece, "no"), is_public(piece)) == ("accepted", False)
    assert "Sus imágenes parecen" in find_warnings(world)[0].text_content()

    draw(world.client, piece)
    approve(world.client, piece)

    before, after = read_by_tesseract(path.read_bytes()), read_by_tesseract(download(piece))
    assert [len(re.findall("DF|010[123]$", text, re.MULTILINE)) for text in (before, after)] == [6, 0]
    assert ("LISTA DE ASISTENCIA" in after, len(scans.list_pictures(download(piece)))) == (True, 2)
    assert "800101" not in str(
        [*Screening.objects.values(), *record.trail_of(record.urn("file", piece.file.public_id)).values()]
    )


@pytest.mark.postgres
@pytest.mark.parametrize("name", ["lista.pdf", "lista.png"])
def test_by_the_grid_with_no_tesseract_and_no_job_undoes_it(
    world: Any, name: str, at: datetime, monkeypatch: Any
) -> None:
    monkeypatch.setattr(tasks, "find_tesseract", lambda: None)
    content = scans.encode(scans.write(*scans.LISTED), name[-3:].upper())
    piece = submit(world, name, content)
    tasks.read_scans.call()
    assert locate(piece) in world.client.get(world.kind.thing.get_absolute_url()).text
    assert "no lee imágenes" in world.client.get(locate(piece, "boxes", 1)).text

    draw(world.client, piece, **OVER_RED)
    assert (review(world, piece, "no"), is_public(piece), len(sharing_duties(world.coordination, at))) == (
        "accepted",
        False,
        1,
    )
    shown, whole = (world.client.get(locate(piece, "boxed_page", 1) + more).content for more in ("", "?entera"))
    draft = world.client.get(locate(piece, "blackout_copy")).content
    approve(world.client, piece)
    tasks.screen_stored_file(File.objects.get(), at)
    tasks.renew_stored_copy(File.objects.get(), at)

    assert [scans.has_red(one) for one in (whole, shown, draft)] == [True, False, False]
    assert (download(piece), sharing_duties(world.coordination, at)) == (draft, [])
    assert "se tacharon" in Client().get(piece.get_absolute_url()).text
    assert b"".join(world.client.get(piece.file.original_url).streaming_content) == content
    assert (tasks.files_to_read(has_tesseract=False).count(), tasks.files_to_read(has_tesseract=True).count()) == (0, 1)


@pytest.mark.parametrize("is_accepted", [False, True])
def test_the_approval_says_whether_the_copy_is_public(world: Any, is_accepted: bool) -> None:
    piece = submit(world, "lista.pdf", LIST)
    draw(world.client, piece, **OVER_RED)
    if is_accepted:
        review(world, piece, "no")

    page = world.client.get(approve(world.client, piece).url).text

    assert (is_public(piece), "Ya la puede leer cualquiera" in page) == (is_accepted, is_accepted)
    assert ("también hay que aceptarla" in page) is not is_accepted


def test_an_approved_copy_is_warned_of_no_more_until_a_box_changes(world: Any) -> None:
    piece, address = submit(world, "lista.pdf", LIST), world.kind.thing.get_absolute_url()
    Screening.objects.update(cause="pictured")
    draw(world.client, piece, **OVER_RED)
    approve(world.client, piece)

    page = world.client.get(address).text
    assert [page.count(one) for one in ("puede tener datos", "Versión pública:", "está aprobada")] == [0, 1, 1]
    assert locate(piece, "sharing") in page

    draw(world.client, piece, first_row=1, last_row=2, first_column=1)
    assert "Este archivo puede tener datos personales" in world.client.get(address).text


@pytest.mark.parametrize("world", ["milestone", "indicator"], indirect=True)
@pytest.mark.parametrize(("cause", "answer", "is_told"), [("pictured", "no", 1), ("pictured", "yes", 0), ("", "no", 0)])
def test_a_no_that_leaves_it_private_says_where_to_go_on(world: Any, cause: str, answer: str, is_told: int) -> None:
    piece = submit(world)
    Screening.objects.update(cause=cause)

    assert review(world, piece, answer) == "accepted"

    links = [one.find("a").get("href") for one in find_warnings(world)]
    assert links == [locate(piece, "sharing")] * is_told


def test_a_box_in_one_row_or_column_is_named_in_the_singular(world: Any) -> None:
    piece = submit(world)
    draw(world.client, piece, box=["0,125,1000,150", "50,0,100,50"])

    shown = world.client.get(locate(piece, "boxes", 1)).text

    assert ("Fila 6, columnas 1–20" in shown, "Filas 1–2, columna 2" in shown) == (True, True)


def test_it_can_be_redone_hidden_and_shown_whole(world: Any) -> None:
    piece = submit(world, content=LIST)
    review(world, piece, "yes")
    draw(world.client, piece, **OVER_RED)
    approve(world.client, piece)
    draw(world.client, piece)
    assert not scans.has_red(download(piece))

    draw(world.client, piece, box=[], first_row=1)
    assert not is_public(piece)
    approve(world.client, piece)
    assert scans.has_red(download(piece))

    sharing = piece.file.screening.get_absolute_url()
    world.client.post(sharing, {"sharing": "none"})
    assert Client().get(piece.address).status_code == 403
    world.client.post(sharing, {"sharing": "whole", "reason": "Son datos inventados."})
    assert (File.objects.get().boxes, File.objects.get().public_copy_id) == ({}, piece.file.public_copy_id)


def test_boxes_that_changed_since_she_looked_are_not_published(world: Any) -> None:
    piece = submit(world, content=LIST)
    review(world, piece, "yes")
    draw(world.client, piece, **OVER_RED)
    seen = read_form(world.client, locate(piece))
    draw(world.client, piece, box=["0,0,9,9"])

    answer = world.client.post(locate(piece), seen | {"is_checked": "on"})
    approve(world.client, piece, is_checked="")

    assert ("cambiaron mientras tanto" in answer.text, is_public(piece)) == (True, False)


@pytest.mark.parametrize(
    "typed",
    [{"box": "1,2,3"}, {"box": "5,5,5,9"}, {"box": "0,0,9,1001"}, {"first_row": 41}, {"first_column": 2},
     {"box": [f"0,0,9,{n}" for n in range(1, 402)]}],
)  # fmt: skip
def test_a_box_that_cannot_be_is_refused(world: Any, typed: dict[str, Any]) -> None:
    piece = submit(world)

    assert "error-summary" in draw(world.client, piece, **typed).text
    assert Screening.objects.get().boxes == {}


def test_a_slip_keeps_what_was_drawn(world: Any) -> None:
    answer = draw(world.client, submit(world), box="10,20,30,40", first_row=99)

    assert html.fromstring(answer.text).xpath("//main//input[@checked]/@value") == ["10,20,30,40"]


def test_only_its_reviewer_sees_or_draws(world: Any, client_of: Any) -> None:
    piece = submit(world)
    draw(world.client, piece, **OVER_RED)
    addresses = [
        locate(piece),
        locate(piece, "blackout_copy"),
        locate(piece, "boxes", 1),
        locate(piece, "boxed_page", 1),
    ]

    for client, status in ((Client(), 404), (client_of(world.other_liaison), 404), (client_of(world.liaison), 403)):
        assert {client.get(one).status_code for one in addresses} == {status}
        assert client.post(addresses[2], {"first_row": 1}).status_code == status
    assert world.client.get(locate(piece, "boxes", 2)).status_code == 404


def test_one_that_was_public_is_read_once_and_what_stays_in_sight_needs_a_reason(world: Any, at: datetime) -> None:
    programs.need("tesseract-ocr-spa")
    piece = submit(world, content=LIST)
    world.kind.review(piece, "accepted", world.coordination)
    store_as_before()

    for job in (tasks.screen_stored, tasks.read_scans):
        job.call()
    tasks.screen_stored_file(File.objects.get(), at)

    assert (is_public(piece), len(sharing_duties(world.coordination, at))) == (False, 1)
    assert not tasks.files_to_read(has_tesseract=True).exists()
    draw(world.client, piece, box=[], first_row=1)
    assert ("CURP (2)" in approve(world.client, piece).text, is_public(piece)) == (True, False)
    approve(world.client, piece, reason="Son datos inventados.")
    assert is_public(piece)


def test_the_same_scan_under_another_milestone_is_blacked_out_too(world: Any, at: datetime) -> None:
    piece = submit(world, content=LIST)
    upload = scans.makers.upload("otra.pdf", LIST)
    twin = worlds.hand_in(worlds.milestone(world.lab, "Reglas"), world.liaison, at, upload=upload)
    for one in (piece, twin):
        world.kind.review(one, "accepted", world.coordination)
        world.client.post(one.file.screening.get_absolute_url(), {"shows_personal_data": "no"})
    assert scans.has_red(download(twin))

    draw(world.client, piece, **OVER_RED)
    approve(world.client, piece)

    assert not scans.has_red(download(twin))
