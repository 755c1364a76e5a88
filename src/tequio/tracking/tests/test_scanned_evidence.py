"""A scan or photo is public only once its reviewer has seen it and said that it shows no personal data."""

from __future__ import annotations

import os
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from lxml import html
from PIL import Image

from tequio.evidence.slots import sharing_duties
from tequio.files import actions, queries, tasks
from tequio.files.models import File, Screening
from tequio.files.tests import makers, scans
from tequio.tracking.actions import undo_review
from tequio.tracking.formats.actions import undo_indicator_review
from tequio.tracking.models import Evidence
from tequio.tracking.tests import both, worlds

pytestmark = pytest.mark.slow


@pytest.fixture
def world(db: None, that_day: datetime, client_of: Any, request: Any) -> Any:
    made = worlds.nuevo_leon(that_day)
    made.kind, made.client = (
        both.of(getattr(request, "param", "milestone"), made, that_day),
        client_of(made.coordination),
    )
    return made


def submit(world: Any, name: str = "scan.pdf", content: bytes = b"", **more: Any) -> Any:
    upload = makers.upload(name, content or (scans.SCANS | scans.TYPED)[name]())
    return world.kind.hand_in(world.liaison, upload=upload, **more)


def review(world: Any, piece: Any, answer: str = "", decision: str = "accepted") -> str:
    sent = {"decision": decision, "reason": "Visto."} | ({"shows_personal_data": answer} if answer else {})
    world.client.post(world.kind.url(piece), {f"{piece.public_id}-{name}": value for name, value in sent.items()})
    piece.refresh_from_db()
    return piece.state


def is_public(piece: Any) -> bool:
    return Client().head(piece.address).status_code == 200


def find_picture(world: Any) -> str:
    page = html.fromstring(world.client.get(world.kind.thing.get_absolute_url()).text)
    assert [one.checked for one in page.xpath("//input[contains(@name, 'shows_personal_data')]")] == [False, False]
    (address,) = page.xpath("//*[contains(@class, 'scans')]//img/@src")
    return address


def store_as_before() -> None:
    File.objects.update(is_private=False)
    Screening.objects.update(rules=3, scans=None)


@pytest.mark.parametrize("name", scans.SCANS)
def test_its_reviewer_sees_it_and_one_click_does_not_accept_it(world: Any, name: str) -> None:
    piece = submit(world, name)

    shades = Image.open(BytesIO(world.client.get(find_picture(world)).content)).convert("L").histogram()

    assert 0.03 < sum(shades[:30]) / sum(shades) < 0.6
    assert (review(world, piece), is_public(piece)) == ("submitted", False)


def test_the_reference_scan_stays_private(world: Any) -> None:
    path = Path(os.environ.get("TEQUIO_REFERENCE", ""), "inputs/evidence/scan0001.pdf")
    if not path.exists():
        pytest.skip("TEQUIO_REFERENCE does not hold the scan")
    piece = submit(world, path.name, path.read_bytes())

    assert world.client.get(find_picture(world))["Content-Type"] == "image/jpeg"
    assert (review(world, piece), review(world, piece, "yes"), is_public(piece)) == ("submitted", "accepted", False)


@pytest.mark.parametrize("name", scans.TYPED)
def test_a_typed_document_needs_no_answer(world: Any, name: str) -> None:
    piece = submit(world, name)

    assert (review(world, piece), is_public(piece)) == ("accepted", True)


@pytest.mark.parametrize("world", both.KINDS, indirect=True)
@pytest.mark.parametrize("answer", ["yes", "no"])
def test_the_answer_decides_and_outlasts_the_jobs(world: Any, answer: str, at: datetime, client_of: Any) -> None:
    piece = submit(world)
    picture = find_picture(world)
    assert not sharing_duties(world.coordination, at)

    assert review(world, piece, answer) == "accepted"
    tasks.screen_stored_file(piece.file, at)
    tasks.renew_stored_copy(piece.file, at)

    assert is_public(piece) == bool(queries.public_copies([piece.file.public_copy_id])) == (answer == "no")
    assert [one.get(picture).status_code for one in (Client(), client_of(world.other_liaison))] == [404, 404]
    assert not sharing_duties(world.coordination, at)


@pytest.mark.parametrize("answer", ["yes", "no"])
def test_the_page_follows_the_answer(world: Any, answer: str) -> None:
    piece = submit(world, "photo.jpg")
    review(world, piece, answer)

    assert (f'src="{piece.address}"' in Client().get(piece.get_absolute_url()).text) == (answer == "no")


def test_it_is_returned_without_an_answer(world: Any) -> None:
    assert review(world, submit(world), decision="returned") == "returned"


@pytest.mark.parametrize("world", both.KINDS, indirect=True)
@pytest.mark.parametrize("stored", ["now", "before", "before-and-searched", "never-searched"])
def test_a_program_that_gives_no_answer_leaves_it_private_on_the_desk(world: Any, stored: str, at: datetime) -> None:
    piece = submit(world)
    if stored != "now":
        store_as_before()
    if stored == "before-and-searched":
        tasks.screen_stored_file(tasks.files_to_screen().get(), at)
        assert File.objects.get().is_private
    if stored == "never-searched":
        Screening.objects.all().delete()
    find_picture(world)

    world.kind.review(piece, "accepted", world.coordination)

    assert not is_public(piece)
    (duty,) = sharing_duties(world.coordination, at)
    world.client.post(duty.url, {"shows_personal_data": "no"})
    assert is_public(piece)


@pytest.mark.postgres
def test_one_that_was_public_before_goes_to_the_desk_and_can_be_hidden(world: Any, at: datetime) -> None:
    piece = submit(world)
    world.kind.review(piece, "accepted", world.coordination)
    store_as_before()

    tasks.screen_stored_file(tasks.files_to_screen().get(), at)

    assert is_public(piece)
    (duty,) = sharing_duties(world.coordination, at)
    world.client.post(duty.url, {"shows_personal_data": "yes"})
    assert not is_public(piece)


@pytest.mark.parametrize("answer", [None, False, True])
def test_a_long_one_waits_for_both_the_search_and_the_answer(world: Any, answer: bool | None, at: datetime) -> None:
    piece = submit(world, content=scans.add_cover(30))
    world.kind.review(piece, "accepted", world.coordination)
    actions.review_scans(file=piece.file, shows_personal_data=answer, actor=world.coordination, at=at)
    assert (piece.file.screening.scans, is_public(piece)) == (["31"], False)

    tasks.screen_stored_file(piece.file, at)

    assert is_public(piece) == (answer is False)


def test_a_no_does_not_publish_a_list_of_people(world: Any) -> None:
    piece = submit(world, title="Lista de asistencia")

    assert (review(world, piece, "no"), is_public(piece)) == ("accepted", False)


@pytest.mark.parametrize(("first", "second"), [("yes", "no"), ("no", "yes")])
def test_of_two_answers_the_yes_holds(world: Any, first: str, second: str) -> None:
    piece = submit(world)
    world.client.post(piece.file.screening.get_absolute_url(), {"shows_personal_data": first})

    assert (review(world, piece, second), is_public(piece)) == ("accepted", False)


def test_its_reviewer_can_hide_a_document_in_which_nothing_was_found(world: Any) -> None:
    piece = submit(world, "typed.pdf")
    review(world, piece)
    address = piece.file.screening.get_absolute_url()
    assert address in world.client.get(piece.get_absolute_url()).text
    assert address not in Client().get(piece.get_absolute_url()).text

    world.client.post(address, {"sharing": "none"})

    assert not is_public(piece)


def test_a_sharp_picture_is_asked_about_however_small_it_is_drawn(world: Any) -> None:
    piece = submit(world, "crop.pdf", scans.paste_in_pdf(198, 70))

    assert (review(world, piece), is_public(piece)) == ("submitted", False)


def undo(world: Any, piece: Any, at: datetime) -> None:
    said = {"reason": "Muestra CURP.", "actor": world.coordination, "at": at}
    if isinstance(piece, Evidence):
        undo_review(evidence=piece, **said)
    else:
        undo_indicator_review(piece=piece, **said)


@pytest.mark.parametrize("world", ["milestone", "indicator"], indirect=True)
def test_an_undone_review_asks_again_and_keeps_it_private_meanwhile(world: Any, at: datetime) -> None:
    piece = submit(world)
    assert (review(world, piece, "no"), is_public(piece)) == ("accepted", True)

    undo(world, piece, at)

    assert File.objects.get().is_private
    assert find_picture(world)
    assert review(world, piece) == "submitted"
    assert (review(world, piece, "yes"), is_public(piece)) == ("accepted", False)


@pytest.mark.parametrize(("sharing", "stays"), [("whole", ""), ("none", "none")])
def test_an_undone_review_takes_back_only_a_decision_to_show_it(
    world: Any, at: datetime, sharing: str, stays: str
) -> None:
    piece = submit(world)
    review(world, piece, "yes")
    actions.decide_sharing(file=piece.file, sharing=sharing, reason="Son cargos.", actor=world.coordination, at=at)

    undo(world, piece, at)

    assert (review(world, piece), is_public(piece), Screening.objects.get().sharing) == ("accepted", False, stays)
