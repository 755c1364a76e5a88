"""A piece of evidence is refused beside its field…"""

from __future__ import annotations

import hashlib
from datetime import date, datetime
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.evidence import checks, queries, slots
from tequio.evidence.tests.exhibits import Exhibit, hand_in
from tequio.files import queries as files
from tequio.files.tests import makers
from tequio.kit.policy import Refused
from tequio.people.tests import worlds


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return worlds.nuevo_leon(at)


def file(words: str = "Se acordó publicar.\n") -> SimpleUploadedFile:
    return SimpleUploadedFile("minuta.txt", words.encode(), content_type="text/plain")


def test_when_it_is_not_what_every_piece_is(world: SimpleNamespace, at: datetime) -> None:
    for field, wrong in (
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
    ):
        with pytest.raises(Refused) as no:
            hand_in(world.jurisdiction, world.liaison, at, **{"url": "https://datos.example/"} | wrong)
        assert no.value.field == field, wrong
    longest = {"title": "x" * 300, "credit": "x" * 200, "url": "http://datos.example/".ljust(500, "x")}
    piece = hand_in(world.jurisdiction, world.liaison, at, **{name: f" {text} " for name, text in longest.items()})
    assert longest.items() <= vars(piece).items()


@pytest.mark.postgres
def test_when_the_same_stands_already_as_the_same_kind(world: SimpleNamespace, at: datetime) -> None:
    here, by = world.jurisdiction, world.liaison
    for way, field in (({"url": "https://datos.example/"}, "url"), ({"upload": file()}, "upload")):
        first = hand_in(here, by, at, **way)
        hand_in(here, by, at, kind="minutes", **way)
        hand_in(here, by, at, **{field: "https://otro.example/" if field == "url" else file("Otra cosa.")})
        Exhibit.objects.filter(pk=first.pk).update(state="accepted" if field == "url" else "submitted")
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
    assert all(getattr(piece.file, name) == getattr(piece, name) for name in ("title", "credit", "licence", "dated_on"))
    assert piece.proofs == (piece.proof,)
    assert piece.address == piece.file.get_absolute_url()


def test_and_so_is_a_review_that_is_none_or_returns_without_a_reason() -> None:
    assert checks.ruling("accepted", " ") == (True, "")
    assert checks.ruling("returned", " Falta la firma.\r\n") == (False, "Falta la firma.")
    for decision, reason, field in (("maybe", "", "decision"), ("returned", " ", "reason")):
        with pytest.raises(Refused) as no:
            checks.ruling(decision, reason)
        assert no.value.field == field


def test_a_piece_knows_its_state_its_address_and_whether_it_lists_people() -> None:
    pieces = [Exhibit(state=one) for one in ("submitted", "accepted", "returned", "withdrawn")]
    assert [(one.is_standing, one.is_accepted) for one in pieces] == [(1, 0), (1, 1), (0, 0), (0, 0)]
    (proof,) = Exhibit(url="https://a.example/ñ").proofs
    assert (proof.sha256, proof.size) == (hashlib.sha256("https://a.example/ñ".encode()).hexdigest(), 20)
    titles = ("PADRÓN", "Directorio", "Minuta y lista de asistencia", "Relación de vecinas", "Lista de datos")
    assert [Exhibit(title=one).lists_people for one in titles] == [True] * 4 + [False]


def test_a_list_of_people_or_a_picture_is_private_until_somebody_decides(world, at, monkeypatch) -> None:
    here, judge = world.jurisdiction, world.coordination
    photograph = Exhibit(kind="photograph", title="Mesa", credit="Cultura", licence="cc-by-4.0")
    with pytest.raises(Refused) as no:
        checks.take(
            photograph, file(), beside=Exhibit.objects.all(), place=here, actor=world.liaison, at=at, consent=""
        )
    assert no.value.field == "consent"
    people = hand_in(here, world.liaison, at, upload=file(), kind="directory", title="Aliadas")
    picture = hand_in(here, world.liaison, at, upload=makers.upload("mesa.jpg", makers.picture()))
    assert queries.people_lists(Exhibit.objects.all(), [people.file_id, picture.file_id]) == {people.file_id}
    assert queries.people_lists(Exhibit.objects.all(), []) == set()
    monkeypatch.setattr(files.judges, "_fillers", [lambda keys, _actor: set(keys)])
    for waiting, asked in (([], [people, picture]), ([people, picture], [people])):
        queue = [queries.Waiting(one, "", "", "/", here) for one in waiting]
        monkeypatch.setattr(queries.queues, "_fillers", [lambda _actor, queue=queue: queue])
        assert [one.url for one in slots.sharing_duties(judge, at)] == [
            one.file.screening.get_absolute_url() for one in asked
        ]
    checks.review_file(picture, False, tenant=here.urn, actor=judge, at=at)
    assert not picture.file.is_private
    assert picture.proofs == (picture.file.ref, picture.file.public_ref)
    checks.review_file(picture, True, tenant=here.urn, actor=judge, at=at)
    assert picture.file.is_private
