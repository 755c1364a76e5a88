"""A piece of evidence is refused beside its field…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.evidence import checks
from tequio.evidence.tests.exhibits import Exhibit, hand_in
from tequio.kit.policy import Refused
from tequio.people.tests import worlds


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(at)


def file(words: str = "Se acordó publicar.\n") -> SimpleUploadedFile:
    return SimpleUploadedFile("minuta.txt", words.encode(), content_type="text/plain")


@pytest.mark.parametrize(
    ("field", "wrong"),
    [
        ("kind", {"kind": "selfie"}),
        ("title", {"title": " \x07 "}),
        ("title", {"title": "x" * 301}),
        ("credit", {"credit": ""}),
        ("credit", {"credit": "x" * 201}),
        ("licence", {"licence": "mine"}),
        ("dated_on", {"dated_on": date(2023, 6, 13)}),
        ("url", {"url": "javascript:alert(1)"}),
        ("url", {"url": "ftp://datos.example/"}),
        ("url", {"url": "datos.example"}),
        ("url", {"url": "https://datos.example/" + "x" * 479}),
        ("upload", {"url": " "}),
        ("upload", {"upload": file()}),
    ],
)
def test_when_it_is_not_what_every_piece_is(
    world: SimpleNamespace, at: datetime, field: str, wrong: dict[str, Any]
) -> None:
    with pytest.raises(Refused) as no:
        hand_in(world.jurisdiction, world.liaison, at, **{"url": "https://datos.example/"} | wrong)

    assert no.value.field == field


@pytest.mark.postgres
def test_when_the_same_stands_already_as_the_same_kind(world: SimpleNamespace, at: datetime) -> None:
    here, by = world.jurisdiction, world.liaison
    for way, field in (({"url": "https://datos.example/"}, "url"), ({"upload": file()}, "upload")):
        first = hand_in(here, by, at, **way)
        hand_in(here, by, at, kind="minutes", **way)
        with pytest.raises(Refused) as no:
            hand_in(here, world.other_liaison, at, **way)
        assert no.value.field == field

        Exhibit.objects.filter(pk=first.pk).update(state="returned")
        assert hand_in(here, by, at, **way).is_standing


def test_and_otherwise_is_signed_with_its_office_and_the_day_of_its_place(world: SimpleNamespace) -> None:
    late = datetime.fromisoformat("2023-06-13T04:30:00+00:00")  # still the twelfth in Monterrey

    piece = hand_in(world.jurisdiction, world.liaison, late, upload=file(), dated_on=date(2023, 6, 12))

    assert (piece.office, piece.submitted_by, piece.submitted_at) == (world.liaison.office, world.liaison.user, late)
    assert piece.submitted_on == date(2023, 6, 12)
    assert piece.proof == piece.file.ref
    assert piece.address == piece.file.get_absolute_url()


def test_and_so_is_a_review_that_is_none_or_returns_without_a_reason() -> None:
    assert checks.ruling("accepted", " ") == (True, "")
    assert checks.ruling("returned", " Falta la firma.\r\n") == (False, "Falta la firma.")
    for decision, reason, field in (("maybe", "", "decision"), ("returned", " ", "reason")):
        with pytest.raises(Refused) as no:
            checks.ruling(decision, reason)
        assert no.value.field == field
