"""Cards say what a dataset says, and pictures stay as long as their consent."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from io import BytesIO
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from PIL import Image

from tequio.catalogue.actions import withdraw_version
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.tests import worlds as catalogue
from tequio.files import queries as files
from tequio.files.actions import publish_blackout
from tequio.files.models import File
from tequio.files.tests import makers, scans
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests.rows import alter
from tequio.record.queries import feed
from tequio.record.queries.beside import returned
from tequio.training.cards import actions, queries
from tequio.training.cards.models import DataCard
from tequio.training.seating.actions import arrange_tables
from tequio.training.tests.worlds_classroom import CAPTION, classroom, make_card, show_picture, take_photograph


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = classroom(at)
    with clock.frozen(at):
        yield world


@pytest.fixture
def version(world: Any, at: datetime) -> Any:
    return catalogue.published(world, at).current


@pytest.mark.slow
def test_a_card_counts_or_adds_the_rows_of_its_version(world: Any, version: Any, at: datetime) -> None:
    cards = [make_card(world, version, at, **how) for how in ({"size": 2}, {"adds": "dias"}, {"by": "fecha"})]
    catalogue.publish(world, version.dataset, at, catalogue.REQUESTS + "A-007,2024-01-01,Salud,Mujer,90\n")

    counted, added, yearly = map(queries.read_face, cards)

    assert (counted.rows, counted.total) == ((("Salud", "3"), ("Obra pública", "2")), 3)
    assert added.rows == (("Obra pública", "29"), ("Salud", "16"), ("Educación", "7"))
    assert yearly.rows == (("2022", "1"), ("2023", "5"))
    for wrong in ({"adds": "tema"}, {"size": 13}, {"question": " "}, {"grouped": 99}):
        with pytest.raises(Refused):
            make_card(world, version, at, **wrong)


@pytest.mark.postgres
def test_a_card_is_private_until_published_and_again_once_changed(
    world: Any, version: Any, at: datetime, client: Client
) -> None:
    card = make_card(world, version, at, size=2, question="¿Cuál <b>gana?")
    staff, url = browser(world.coordination), world.classroom.address("cards")
    assert "gana?" not in client.get(url).text

    for state, is_offered in (("draft", False), ("announced", True)):
        alter(world.classroom.gathering, state=state)
        assert (f"{url}publicar/" in staff.get(url).text) is is_offered

    staff.post(f"{url}publicar/")

    assert "será un borrador" in staff.get(f"{url}{card.public_id}/editar/").text
    shown = client.get(url).text
    for one in ("&lt;b&gt;gana?", "Los 2 valores más altos de 3", "versión 1", "CC BY 4.0", version.get_absolute_url()):
        assert one in shown
    assert url in client.get(version.dataset.get_absolute_url()).text
    same = {"topic": card.topic, "question": card.question, "grouped": card.grouped.position}
    for size, is_public in ((2, True), (3, False)):
        assert staff.post(f"{url}{card.public_id}/editar/", same | {"size": size}).status_code == 302
        assert ("gana?" in client.get(url).text) is is_public
    staff.post(f"{url}{card.public_id}/eliminar/", {"sure": ""})
    assert not DataCard.objects.exists()


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("take_back", "left"), [(withdraw_version, 1), (erase_version, 0)])
def test_a_card_goes_with_its_version(world: Any, version: Any, at: datetime, take_back: Any, left: int) -> None:
    card, staff = make_card(world, version, at), browser(world.coordination)
    arrange_tables(workshop=world.classroom, **world.by)
    team = world.classroom.teams.first()
    actions.hand_out_cards(workshop=world.classroom, dealt={team.public_id: card.public_id}, **world.by)
    actions.publish_cards(workshop=world.classroom, **world.by)
    show_picture(world, at, team=team)
    pages = [world.classroom.address("cards") + "?equipos", world.classroom.address("gallery")]
    assert all(card.question in staff.get(one).text for one in pages)

    take_back(version=version, reason="Había una fuga.", **world.by)

    assert not any(card.question in staff.get(one).text for one in pages)
    assert DataCard.objects.count() == left
    with pytest.raises(Refused):
        actions.hand_out_cards(workshop=world.classroom, dealt={team.public_id: card.public_id}, **world.by)


def test_no_picture_is_taken_without_words_credit_and_consent(world: Any, at: datetime) -> None:
    show_picture(world, at)
    uploads = [SimpleUploadedFile(name, b"Hola") for name in ("a.txt", "a.png")] + [take_photograph()]

    for field, value in [("alt", " "), ("credit", ""), ("consent", ""), *(("upload", one) for one in uploads)]:
        with pytest.raises(Refused) as refusal:
            show_picture(world, at, **{field: value})
        assert refusal.value.field == field

    assert File.objects.count() == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_a_picture_is_cleaned_and_erased_when_consent_is_withdrawn(
    world: Any, at: datetime, client: Client, django_capture_on_commit_callbacks: Any
) -> None:
    picture = show_picture(world, at, upload=take_photograph(1800))
    urls = [one.get_absolute_url() for one in (picture.file, picture.preview)]
    blobs = [blob for one in (picture.file, picture.preview) for blob in (one.original, one.public_copy)]
    copies = [client.get(one).getvalue() for one in urls]
    assert [Image.open(BytesIO(one)).width for one in copies] == [1800, 900]
    assert b"Zutana" not in b"".join(copies) + client.get(world.classroom.get_absolute_url()).content

    with django_capture_on_commit_callbacks(execute=True):
        browser(world.coordination).post(
            f"{world.classroom.address('gallery')}{picture.public_id}/retirar/", {"sure": ""}
        )

    assert [client.get(one).status_code for one in urls] == [404, 404]
    assert not any(map(files.holds, blobs))
    assert picture.alt not in client.get(world.classroom.get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "statuses"), [("", [403, 404]), ("yes", [403, 404]), ("no", [200, 200])])
def test_a_picture_and_its_small_copy_wait_for_the_answer(
    world: Any, at: datetime, client: Client, answer: str, statuses: list[int]
) -> None:
    picture = show_picture(world, at, upload=take_photograph(1800), shows_personal_data=None)

    browser(world.coordination).post(picture.file.screening.get_absolute_url(), {"shows_personal_data": answer})

    assert [client.head(one.get_absolute_url()).status_code for one in (picture.file, picture.preview)] == statuses
    assert (picture.alt in client.get(world.classroom.address("gallery")).text) == (answer == "no")
    assert picture.alt in browser(world.coordination).get(world.classroom.address("gallery")).text


@pytest.mark.slow
def test_the_small_copy_of_a_blacked_out_picture_is_erased(world: Any, at: datetime, client: Client) -> None:
    picture = show_picture(world, at, upload=makers.upload("foto.png", scans.encode(scans.write(*scans.LISTED), "PNG")))
    old = picture.preview

    publish_blackout(file=picture.file, boxes={"1": [[300, 150, 1000, 275]]}, reason="", **world.by)

    picture.refresh_from_db()
    assert not scans.has_red(b"".join(client.get(picture.preview.get_absolute_url()).streaming_content))
    assert client.get(old.get_absolute_url()).status_code == 404
    assert not files.named_bytes([old.original_id, old.public_copy_id])


@pytest.mark.postgres
def test_its_words_are_corrected_and_a_restore_does_not_bring_it_back(world: Any, at: datetime, client: Client) -> None:
    picture = show_picture(world, at)
    for _twice in range(2):
        actions.describe_picture(picture=picture, values=CAPTION | {"alt": 'Dos "torres"'}, **world.by)
    assert 'alt="Dos &quot;torres&quot;"' in client.get(world.classroom.get_absolute_url()).text
    assert feed().filter(type="training.picture-published").count() == 2

    returned.ask("training.picture-erased", {"data": {"picture": picture.public_id}, "at": at.isoformat()})

    assert not File.objects.exists()
