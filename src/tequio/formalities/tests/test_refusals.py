"""Whoever keeps letters or gathers signatures is told that…"""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.tests.conftest import folder
from tequio.formalities.correspondence import actions
from tequio.formalities.correspondence.actions import filing, stationery
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing import forms, signer
from tequio.formalities.tests import worlds_letters as letters
from tequio.formalities.tests import worlds_signing as sheets
from tequio.people.tests import worlds as people
from tests.refusals import denied, refused

__all__ = ["folder"]

DAY = timedelta(days=1)


@pytest.fixture
def world(db, at):
    made = people.nuevo_leon(at)
    made.by = {"actor": made.coordination, "at": at}
    return made


def test_a_letter_is_not_corrected_wrongly_over_anothers_work_or_once_voided(world, at) -> None:
    letter = letters.registered(world, at)
    change = partial(actions.change_letter, letter=letter, **world.by)
    for field, value, words in (
        ("subject", " ", "Write something"),
        ("answers", letter, "another letter"),
        ("direction", "sideways", "came in or went out"),
        ("dated_on", at.date() + DAY, "in the future"),
    ):
        with refused(words, field):
            change(values={field: value})
    change(values={"subject": "Primero"}, revision=letter.revision)
    with refused("saved this meanwhile"):
        change(values={"subject": "Segundo"}, revision=letter.revision)
    actions.void_letter(letter=letter, reason="Se registró dos veces.", **world.by)
    with denied("was voided"):
        change(values={"subject": "Tercero"})


def test_a_letter_takes_one_scan_and_a_few_annexes_each_once(world, at, monkeypatch) -> None:
    monkeypatch.setattr(filing, "MOST_ANNEXES", 2)
    letter = letters.registered(world, at)

    def attach(text: bytes, **more: bool) -> None:
        actions.attach_file(letter=letter, upload=SimpleUploadedFile("a.txt", text), title="Anexo", **more, **world.by)

    attach(b"Uno.")
    with refused("an annex already", "upload"):
        attach(b"Uno.")
    attach(b"Dos.")
    with refused("at most 2 annexes", "upload"):
        attach(b"Tres.")
    attach(b"Oficio.", is_scan=True)
    with refused("a scan already", "upload"):
        attach(b"Otro.", is_scan=True)


def test_a_letter_is_turned_to_somebody_of_its_place_with_time_to_answer(world, at) -> None:
    route = partial(actions.route_letter, letter=letters.registered(world, at), **world.by)
    said = {"office": world.liaison.office, "on": at.date(), "due_on": at.date()}
    for field, value, words in (
        ("office", people.mexico(at).liaison.office, "a role in this government"),
        ("office", None, "or write the post"),
        ("due_on", at.date() - DAY, "The deadline cannot be before"),
    ):
        with refused(words, field):
            route(values=said | {field: value})
    assert route(values=said).due_on == at.date()


def test_a_unit_has_folios_that_never_repeat_and_signers_of_its_own(world, at) -> None:
    letter = letters.issued(world, at, letters.unit(world, at))
    for pattern, words in (("SGA/J/{folio}", "numbers would repeat"), ("sga-p-{folio}-{año}", "like this already")):
        with refused(words, "pattern"):
            letters.unit(world, at, name="Jurídico", pattern=pattern)
    with refused("the institution that issues it", "office"):
        actions.request_signature(letter=letter, office=world.liaison.office, **world.by)


def test_a_template_has_a_name_of_its_own_and_few_placeholders(world, monkeypatch) -> None:
    monkeypatch.setattr(stationery, "MOST_PLACEHOLDERS", 1)
    save = partial(actions.save_template, jurisdiction=world.jurisdiction, **world.by)
    said = {"name": "Aviso", "subject": "Aviso", "text": "Le aviso de {tema}."}
    template = save(values=said)
    with refused("Another template", "name"):
        save(values=said | {"name": "AVISO"})
    with refused("at most 1 placeholders", "text"):
        save(template=template, values=said | {"subject": "Aviso de {mes}"})


def test_a_stamp_a_file_or_a_template_that_is_not_there_has_no_page(world, at, client) -> None:
    letter = letters.registered(world, at)
    client.force_login(world.coordination.user)
    erasing = f"{letter.get_absolute_url()}quitar/{letter.public_id}/"
    for address in (letter.address("stamped_copy"), erasing, "/nl/oficios/plantillas/ninguna/redactar/"):
        answer = client.get(address)
        assert (answer.status_code, answer.resolver_match.app_name) == (404, "formalities")


@pytest.mark.slow
def test_a_sheet_needs_a_pdf_and_posts_and_says_once_why_a_line_is_unsigned(world, at) -> None:
    for wrong, words in (
        ({"pdf": b"Acta"}, "Only a PDF"),
        ({"signatories": []}, "has from 1 to"),
        ({"signatories": [{"title": "Vocal"}] * (signing.sheets.MOST_LINES + 1)}, "has from 1 to"),
        ({"signatories": [{"title": " "}]}, "names a post"),
    ):
        with refused(words):
            sheets.freeze(world, at, **wrong)
    line = sheets.freeze(world, at).signatories.get(order=3)
    signing.note_unsigned(signatory=line, reason="No asistió.", **world.by)
    with refused("says already why"):
        signing.note_unsigned(signatory=line, reason="Se retiró.", **world.by)


@pytest.mark.slow
def test_no_huge_key_is_opened_nor_key_after_key(world, at, client, monkeypatch) -> None:
    monkeypatch.setattr(forms, "MOST_TRIES", 1)
    sheet = sheets.freeze(world, at)
    client.force_login(world.coordination.user)

    def send(size: int) -> dict[str, list[str]]:
        said = {"sha256": sheet.sha256, "knows": "on", "key": SimpleUploadedFile("a.key", b"k" * size)}
        return client.post(sheet.address("sign_key", 1), said).context["form"].errors

    assert "demasiado grande" in send(forms.MOST_KEY_BYTES + 1)["key"][0]
    assert list(send(10)) == ["key"]
    assert "poco tiempo" in send(10)["__all__"][0]


def test_a_short_key_signs_nothing(at) -> None:
    key = sheets.make_key("PERSONA UNO", 1024).private_bytes(Encoding.DER, PrivateFormat.PKCS8, NoEncryption())
    certificate = sheets._issue(sheets._name("PERSONA UNO"), sheets.make_key("PERSONA UNO", 1024), (2020, 2080))
    with refused("2048 bits or more", "certificate"):
        signer.open_credential(certificate, key, "", at=at)
