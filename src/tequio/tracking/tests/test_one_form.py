"""A report with its evidence is one form, and…"""

from __future__ import annotations

from datetime import date, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from lxml import html

from tequio.evidence.checks import guess_kind
from tequio.files import queries as files
from tequio.files.models import File
from tequio.files.tests import makers
from tequio.plans.models import Means
from tequio.record import queries as record
from tequio.tracking.models import Evidence
from tequio.tracking.tests import worlds
from tequio.tracking.tests.test_archives import read_reference

NOTE = "Se firmó con las dos aliadas."


@pytest.fixture
def world(db: None, that_day: datetime, client_of: Any) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.leaf, made.client = worlds.milestone(made.lab, "Convenios"), client_of(made.liaison)  # announces an agreement
    made.url = made.leaf.get_absolute_url()
    return made


def make_photos(count: int) -> list[Any]:
    return [makers.upload(f"IMG_{n}.jpg", makers.picture(size=(40 + n, 30))) for n in range(count)]


def make_text(name: str) -> Any:
    return makers.upload(name, f"Se acordó lo que dice {name}.\n".encode())


def read_form(answer: Any) -> Any:
    return html.fromstring(answer.text).get_element_by_id("hand-in")


def send(world: Any, after: Any = None, **typed: Any) -> Any:
    """Send the form as the page shows it, or as it came back, with some fields changed."""
    form = read_form(after or world.client.get(world.url))
    sent = dict(form.form_values()) | {f"report-{name}": value for name, value in typed.items()}
    del sent["sent_once"]
    return world.client.post(form.action, sent, HTTP_ACCEPT_LANGUAGE="en")


def list_errors(answer: Any) -> list[str]:
    return [one.text_content() for one in read_form(answer).xpath(".//*[@id='errors']//li")]


def list_kinds(world: Any) -> list[str]:
    return list(world.leaf.evidence.values_list("kind", flat=True))


@pytest.mark.postgres
def test_it_finishes_a_milestone_with_defaults_for_all_the_rest(world: Any) -> None:
    sent = [make_text("firmado.txt"), *make_photos(2), make_text("Oficio 12.txt")]

    answer = send(world, status="finished", note=NOTE, happened_on="2023-06-10", upload=sent, consent="nobody")

    assert answer["Location"] == world.url
    standing, pieces = worlds.standing(world.leaf), list(world.leaf.evidence.all())
    assert (standing.status, standing.is_claim, standing.note) == ("finished", True, NOTE)
    assert [(one.kind, one.title, one.file.is_private) for one in pieces] == [
        ("agreement", "Convenio: Convenios con aliadas", False),
        ("photograph", "Fotografía: Convenios con aliadas (1/2)", True),
        ("photograph", "Fotografía: Convenios con aliadas (2/2)", True),
        ("official-letter", "Oficio: Convenios con aliadas", False),
    ]
    shared = {(one.dated_on, one.licence, one.credit) for one in pieces}
    assert shared == {(date(2023, 6, 10), "cc-by-4.0", str(world.liaison.office.institution))}


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("Lista_de_asistencia.pdf", "attendance-list"),
        ("acta y ListaAsistencia.jpg", "attendance-list"),
        ("ACTA-03.PDF", "act"),
        ("oficio123.docx", "official-letter"),
        ("Informe del acta.pdf", "report"),
        ("IMG_4821.HEIC", "photograph"),
        ("contactar.pdf", ""),
    ],
)
def test_the_name_of_a_file_tells_its_kind(name: str, kind: str) -> None:
    assert guess_kind(name) == kind


@pytest.mark.slow
def test_an_attendance_list_stays_private_and_never_stands_for_another_kind(world: Any) -> None:
    refused = send(world, status="finished", upload=[make_text("asistencia.txt")], title="Taller")
    assert "announced and is missing: Agreement" in list_errors(refused)[0]

    send(world, refused, status="in-progress")

    piece = world.leaf.evidence.get()
    assert (piece.kind, piece.file.is_private, piece.file.screening.cause) == ("attendance-list", True, "people")


@pytest.mark.slow
@pytest.mark.postgres
def test_bad_files_are_all_named_nothing_is_kept_and_nothing_is_asked_twice(world: Any) -> None:
    bad = [makers.upload("roto.pdf", b"no es un PDF"), makers.upload("vacio.txt", b"")]
    facts = record.entries_of(world.lab.urn).count()

    first = send(world, status="finished", note=NOTE, upload=[*make_photos(2), bad[0]], consent="given", title="Firma")
    second = send(world, first, upload=[bad[1]])

    assert (first.status_code, ["«roto.pdf»" in one for one in list_errors(first)]) == (422, [True])
    assert ["«vacio.txt»: The file is empty" in one for one in list_errors(second)] == [True]
    assert (Evidence.objects.count(), File.objects.count(), record.entries_of(world.lab.urn).count()) == (0, 0, facts)
    assert send(world, second, upload=[make_text("convenio.txt")]).status_code == 302
    assert list(world.leaf.evidence.values_list("kind", "title", "file__consent")) == [
        ("photograph", "Firma (1/2)", "given"),
        ("photograph", "Firma (2/2)", "given"),
        ("agreement", "Firma (convenio.txt)", ""),
    ]
    assert worlds.standing(world.leaf).note == NOTE


@pytest.mark.slow
def test_a_status_that_does_not_hold_keeps_no_file_and_a_held_one_can_be_left_out(world: Any) -> None:
    refused = send(world, status="stuck", upload=[make_text("a.txt"), make_text("b.txt")])
    assert (len(list_errors(refused)), list_kinds(world)) == (1, [])

    send(world, refused, note="Falta una firma.", **{"held-0": "", "held-1-kind": "act"})

    assert list(world.leaf.evidence.values_list("kind", "file__name")) == [("act", "b.txt")]


@pytest.mark.slow
def test_photos_wait_for_one_word_on_consent(world: Any) -> None:
    refused = send(world, status="finished", upload_agreement=make_photos(3))
    assert ["people in the picture agreed" in one for one in list_errors(refused)] == [True]

    assert send(world, refused, consent="nobody").status_code == 302
    assert list_kinds(world) == ["agreement"] * 3


@pytest.mark.slow
def test_a_photo_is_a_photograph_unless_it_is_put_in_the_place_of_what_is_missing(world: Any) -> None:
    places = read_form(world.client.get(world.url)).xpath(".//input[@type='file']/@name")
    assert places == ["report-upload_agreement", "report-upload"]
    *photos, page = make_photos(3)

    refused = send(world, status="finished", upload=photos, consent="nobody")
    assert ("is missing: Agreement" in list_errors(refused)[0], list_kinds(world)) == (True, [])
    send(world, refused, upload_agreement=[page])

    assert list_kinds(world) == ["photograph", "photograph", "agreement"]


@pytest.mark.slow
def test_only_its_office_sees_a_waiting_photo_and_its_name(world: Any, client: Any, client_of: Any) -> None:
    send(world, upload=make_photos(1), consent="nobody")

    own = html.fromstring(world.client.get(world.url).text).get_element_by_id("evidence")
    assert ("IMG_0.jpg" in own.text_content(), "No se muestra" in own.text_content()) == (True, False)
    assert world.client.get(own.xpath(".//img/@src")[0])["Content-Type"] == "image/jpeg"
    for other in (client, client_of(world.other_liaison)):
        assert not any(one in other.get(world.url).text for one in ("IMG_0", "/imagenes/"))


@pytest.mark.slow
def test_a_telephones_photo_and_a_zip_come_together_and_a_scan_stays_private(world: Any) -> None:
    sent = [makers.upload(name, read_reference(name)) for name in ("IMG_4821.HEIC", "evidencias.zip", "scan0001.pdf")]

    answer = send(world, status="in-progress", upload=sent[:2], consent="nobody")

    assert answer.status_code == 302
    photo, *members = (one.file for one in world.leaf.evidence.all())
    assert (photo.name, photo.public_copy.media_type, photo.is_private) == ("IMG_4821.jpg", "image/jpeg", True)
    assert [hasattr(one, "screening") for one in members] == [True, True]
    send(world, upload=sent[2:], kind="report")
    assert world.leaf.evidence.get(kind="report", file__name="scan0001.pdf").file.is_private


@pytest.mark.slow
def test_of_a_zip_with_a_bad_file_the_others_wait(world: Any) -> None:
    packed = makers.zipped({"acta.txt": "Se acordó.\n", "roto.pdf": "no es un PDF", "vacio.txt": ""})

    refused = send(world, upload=[makers.upload("todo.zip", packed)])
    again = send(world, refused)

    assert ("«vacio.txt»" in list_errors(refused)[0], "«roto.pdf»" in list_errors(again)[0]) == (True, True)
    assert list_kinds(world) == []
    send(world, again)
    assert list_kinds(world) == ["act"]


@pytest.mark.slow
def test_too_much_is_refused_before_anything_is_examined(world: Any, settings: Any, monkeypatch: Any) -> None:
    settings.FILES_LIMIT = 2**20
    monkeypatch.delattr("tequio.files.examination.examine_upload")
    many = [make_text(f"{number}.txt") for number in range(22)]

    refused = send(world, note=NOTE, status="in-progress", upload=[makers.upload("x.pdf", bytes(2**20 + 1)), *many])

    large, count = list_errors(refused)
    assert ("«x.pdf»: The file is larger than 1 MB" in large, "«20.txt» and those after it" in count) == (True, True)
    form = read_form(refused)
    assert (form.fields["report-note"].strip(), len(form.xpath(".//input[@data-size]"))) == (NOTE, 20)


@pytest.mark.slow
def test_evidence_alone_reports_nothing_even_if_the_status_changed_meanwhile(world: Any, at: datetime) -> None:
    send(world, upload=[make_text("a.txt")])
    assert not worlds.standing(world.leaf).is_confirmed
    worlds.report(world.leaf, "in-progress", world.liaison, at)
    opened = world.client.get(world.url)
    worlds.report(world.leaf, "stuck", world.coordination, at, "Falta una firma.")

    send(world, opened, upload=[make_text("b.txt")])

    assert (worlds.standing(world.leaf).status, len(list_kinds(world))) == ("stuck", 2)


@pytest.mark.slow
def test_each_of_several_announced_kinds_has_its_place(world: Any) -> None:
    Means.objects.create(commitment=world.lab, milestone=world.leaf, text="Acta", kind="act", order=9)
    places = read_form(world.client.get(world.url)).xpath(".//input[@type='file']/@name")
    assert places == ["report-upload_agreement", "report-upload_act", "report-upload"]

    send(world, status="finished", upload_act=[make_text("a.txt")], url="https://datos.example/convenio")

    assert (list_kinds(world), worlds.standing(world.leaf).is_claim) == (["act", "agreement"], True)


@pytest.mark.slow
def test_a_file_mends_the_piece_that_was_returned(world: Any, at: datetime) -> None:
    worlds.hand_in(world.leaf, world.liaison, at, kind="agreement")
    returned = worlds.hand_in(world.leaf, world.liaison, at, kind="minutes")
    worlds.give_back(returned, world.coordination, at)

    send(world, upload=[make_text("a.txt"), make_text("b.txt")])

    assert [one.file.name for one in returned.successors.all()] == ["a.txt"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("host", "is_drive"),
    [("drive.google.com", True), ("nl-my.sharepoint.com", True), ("1drv.ms", True), ("sandbox.com", False)],
)
def test_a_shared_drive_gets_a_word_on_permissions(world: Any, client_of: Any, host: str, is_drive: bool) -> None:
    send(world, url=f"https://{host}/carpeta")

    told = html.fromstring(world.client.get(world.url).text).find_class("messages")[0].text_content()
    assert ("anyone with the link can view it" in told) == is_drive
    assert ("si pide permiso" in client_of(world.coordination).get(world.url).text) == is_drive


@pytest.mark.slow
def test_a_file_that_went_ahead_is_only_for_its_office(world: Any, client_of: Any) -> None:
    ticket = world.client.post(f"{world.url}archivos/", {"upload": make_text("a.txt")}).json()["ticket"]
    other = client_of(world.other_liaison)

    assert other.post(f"{world.url}archivos/", {"upload": make_text("b.txt")}).status_code == 403
    assert other.post(f"{world.url}estatus/", {"report-upload": make_text("b.txt")}).status_code == 403
    assert files.find_held_upload(ticket, world.coordination) is None
    assert "has been erased" in list_errors(send(world, **{"upload-ahead": ticket + "x"}))[0]
    send(world, **{"upload-ahead": ticket})
    assert world.leaf.evidence.get().file.name == "a.txt"
