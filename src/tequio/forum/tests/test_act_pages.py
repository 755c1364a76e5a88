"""An act as people write, read and take it home."""

from __future__ import annotations

import hashlib
import json
import zipfile
from datetime import UTC, datetime
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import page
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from lxml import html

from tequio.files.models import File
from tequio.files.tests import scans
from tequio.formalities.correspondence import actions as letters
from tequio.formalities.signing import actions as signing
from tequio.formalities.signing import signer
from tequio.formalities.tests import worlds_letters, worlds_signing
from tequio.forum.acts import actions, queries
from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions as sessions
from tequio.forum.tests import worlds, worlds_acts, worlds_floor
from tequio.forum.tests.worlds_acts import CORRECTION, upload
from tequio.forum.tests.worlds_floor import noting
from tequio.kit.policy import Denied
from tequio.paper.pdf import read_pages
from tequio.record import keeper as log
from tequio.tlog import verify
from tests.archival import find_faults

AT = datetime(2024, 6, 24, 16, 0, tzinfo=UTC)
HOSTILE = '<script>alert(1)</script> #pagebreak() _no_ $x$ {page} %(a)s 🙂 "fin"'
pytestmark = pytest.mark.django_db


@pytest.fixture
def board() -> SimpleNamespace:
    return worlds.governed(AT)


@pytest.fixture
def keeper(board: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(board.keeper.user)
    return client


def read_page(answer: Any) -> str:
    return " ".join(html.fromstring(answer.content.decode()).text_content().split())


@pytest.mark.slow
@pytest.mark.postgres
def test_from_the_draft_to_its_addendum_by_the_pages(board: Any, keeper: Client, client: Client) -> None:
    session = worlds_floor.opened(board, AT, is_retold=True)
    worlds_floor.agreed(board, session, AT)
    write, act = session.address("write_act"), session.address("act")
    assert keeper.post(write, {"revision": 0, "opening": HOSTILE}).status_code == 302
    second = keeper.post(write, {"revision": 0, "opening": "Lo de otra persona."})
    assert second.status_code == 422
    assert HOSTILE in read_page(second)
    assert "Lo de otra persona." in read_page(second)
    assert second.context["form"]["revision"].value() == 1
    assert HOSTILE in read_page(keeper.get(session.address("act_reading")))
    assert "Borrador. No es el acta" in next(read_pages(BytesIO(keeper.get(session.address("act_pdf")).content)))
    assert {client.get(session.address(name)).status_code for name in ("act", "act_pdf", "act_reading")} == {404}
    worlds_acts.close(board, session, AT)
    assert act in keeper.get("/escritorio/").content.decode()

    seen = keeper.get(session.address("freeze_act")).context["form"]["seen"].value()
    assert keeper.post(session.address("freeze_act"), {"seen": seen}).status_code == 302

    assert hashlib.sha256(client.get(session.address("act_text")).content).hexdigest() == seen
    assert act in client.get(session.get_absolute_url()).content.decode()
    assert act in client.get("/nl/actas/", {"text": "FORMATO de seguimiento"}).content.decode()
    assert act not in client.get("/nl/actas/", {"text": "presupuesto"}).content.decode()
    correct = session.address("add_addendum")
    assert "Debe decir la ficha de" in read_page(keeper.post(correct, CORRECTION | {"number": 1}))
    assert not queries.find_act(session).addenda.exists()
    keeper.post(correct, CORRECTION | {"number": 1, "publish": "1"})
    shown = client.get(act, headers={"Accept-Language": "en"})
    assert HOSTILE in read_page(shown)
    assert "Primero. Se aprueba el formato de seguimiento." in read_page(shown)
    root = html.fromstring(shown.content)
    assert {"#acuerdo-1", "#adenda-1"} <= set(root.xpath("//@href"))
    assert {one[1:] for one in root.xpath("//main//@href") if one.startswith("#")} <= set(root.xpath("//@id"))
    with pytest.raises(Denied):
        signing.void_instrument(
            instrument=queries.find_act(session).instrument, reason="Ya no.", actor=board.keeper, at=AT
        )


def sign_with_annexes(board: Any) -> tuple[Any, list[Any]]:
    """Freeze, sign and correct an act that annexes a public file, a private one and a letter."""
    session, who = worlds_floor.opened(board, AT), {"actor": board.keeper, "at": AT}
    by, letter = noting(board, session, AT), worlds_letters.registered(board.world, AT)
    papers = [
        sessions.add_paper(title="../Informe anual", upload=upload("Lo que se hizo."), **by),
        sessions.add_paper(title="Padrón", upload=upload("Quiénes reciben el apoyo."), **by),
        sessions.add_paper(title="Carta", letter=letter, **by),
    ]
    File.objects.filter(pk=papers[1].file_id).update(is_private=True)
    floor.take_agreement(values={"text": HOSTILE}, papers=papers, **by)
    act = actions.freeze_act(**noting(board, worlds_acts.close(board, session, AT), AT))
    key = signer.open_credential(
        worlds_signing.make_certificate(), worlds_signing.lock_key(), worlds_signing.PASSWORD, at=AT
    )
    signing.sign_with_key(
        signatory=act.instrument.signatories.first(), sha256=act.instrument.sha256, credential=key, **who
    )
    worlds_signing.scan(act.instrument, **who)
    actions.add_addendum(act=act, values=CORRECTION | {"says": ""}, **who)
    return act, papers


@pytest.mark.slow
@pytest.mark.postgres
def test_the_package_holds_what_is_public_and_proves_it(
    board: Any, client: Client, settings: Any, tmp_path: Path
) -> None:
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.LOG_ORIGIN = tmp_path / "log", tmp_path / "keys", "log.example/b"
    act, papers = sign_with_annexes(board)
    log.settle()

    def unpack(folder: Path) -> dict[str, bytes]:
        zipfile.ZipFile(BytesIO(client.get(act.address("act_package")).getvalue())).extractall(folder)
        return {one.relative_to(folder).as_posix(): one.read_bytes() for one in folder.rglob("*") if one.is_file()}

    held = unpack(tmp_path / "first")
    stems = ("acta", "adendas/adenda-1")
    named = {f"{stem}{end}" for stem in stems for end in (".pdf", ".json", ".html", "-firmas.json")}
    named |= {"LEEME.txt", "SHA256SUMS", "acta-firmada.pdf", "acta-escaneo-1.pdf", "anexos/01-informe-anual.txt"}
    named |= {"anexos/03-carta.json", "anexos/03-carta.txt"}
    assert {one for one in held if not one.startswith("prueba/")} == named
    sums = dict(line.split("  ")[::-1] for line in held["SHA256SUMS"].decode().splitlines())
    assert sums == {name: hashlib.sha256(data).hexdigest() for name, data in held.items() if name != "SHA256SUMS"}
    assert verify.verify_path(tmp_path / "first" / "prueba").exit_code == 0
    entries = b"".join(data for name, data in held.items() if name.startswith("prueba/entries/")).decode()
    assert all(sums[f"{stem}{end}"] in entries for stem in stems for end in (".pdf", ".json"))
    annexes = json.loads(held["acta.json"])["annexes"]
    assert annexes[0]["sha256"] == sums["anexos/01-informe-anual.txt"]
    assert annexes[2]["sha256"] == sums["anexos/03-carta.json"]
    assert json.loads(held["anexos/03-carta.json"])["text"] in held["anexos/03-carta.txt"].decode()
    assert papers[1].file.original_id in held["LEEME.txt"].decode()
    assert papers[1].file.original_id in held["acta.html"].decode()
    assert b"<script" not in held["acta.html"]
    assert client.get(papers[2].letter.get_absolute_url()).status_code == 200
    for name in ("acta.pdf", "adendas/adenda-1.pdf"):
        for profile in (page.ValidationProfile.PDF_UA_1, page.ValidationProfile.PDF_A_2A):
            assert find_faults(held[name], profile) == []

    File.objects.filter(pk=papers[0].file_id).update(is_private=True)
    assert "anexos/01-informe-anual.txt" not in unpack(tmp_path / "second")
    changed = next((tmp_path / "second" / "prueba" / "entries").glob("*.json"))
    changed.write_bytes(changed.read_bytes().replace(b"2024", b"2025"))
    assert verify.verify_path(tmp_path / "second" / "prueba").exit_code != 0


def test_an_act_that_was_signed_on_paper_is_kept_as_it_is(board: Any, keeper: Client, client: Client) -> None:
    session = worlds_floor.held(board, AT)
    assert keeper.post(session.address("paper_act"), {"upload": upload("", "acta.pdf")}).status_code == 422

    keeper.post(session.address("paper_act"), {"upload": SimpleUploadedFile("acta.pdf", worlds_signing.make_pdf())})

    session.refresh_from_db()
    assert session.sealed_at
    assert "Esta página es un extracto" in read_page(client.get(session.address("act")))
    assert client.get(session.address("act_pdf"), follow=True).getvalue().startswith(b"%PDF")
    names = zipfile.ZipFile(BytesIO(client.get(session.address("act_package")).getvalue())).namelist()
    assert names == ["LEEME.txt", "acta-firmada.pdf", "acta.json", "acta.html", "SHA256SUMS"]
    made = actions.add_addendum(act=queries.find_act(session), values=CORRECTION, actor=board.keeper, at=AT)
    assert made.instrument.signatories.first().office == board.keeper.office


@pytest.mark.slow
@pytest.mark.parametrize("answer", ["", "yes", "no"])
def test_a_scanned_act_waits_for_its_keeper_to_see_it(board: Any, keeper: Client, client: Client, answer: str) -> None:
    session = worlds_floor.held(board, AT)
    asked = keeper.post(session.address("paper_act"), {"upload": SimpleUploadedFile("a.pdf", scans.draw("PDF"))}).url

    keeper.post(asked, {"shows_personal_data": answer})

    names = zipfile.ZipFile(BytesIO(client.get(session.address("act_package")).getvalue())).namelist()
    is_served = client.get(session.address("act_pdf"), follow=True).getvalue().startswith(b"%PDF")
    assert is_served == ("acta-firmada.pdf" in names) == (answer == "no")


@pytest.mark.slow
@pytest.mark.postgres
def test_the_list_does_not_call_an_act_signed_that_somebody_did_not_sign(board: Any, client: Client) -> None:
    sheet = worlds_acts.frozen(board, AT).instrument
    *signers, last = sheet.signatories.all()
    worlds_signing.scan(sheet, board.keeper, AT, [one.order for one in signers])
    assert "Faltan firmas" in read_page(client.get("/nl/actas/"))

    signing.note_unsigned(signatory=last, reason="Dejó el cargo.", actor=board.keeper, at=AT)

    assert "Cerrada sin todas las firmas" in read_page(client.get("/nl/actas/"))


def test_a_scanned_annex_is_asked_about_before_the_act_is_published(board: Any, keeper: Client) -> None:
    session = worlds_floor.opened(board, AT)
    by = noting(board, session, AT)
    paper = sessions.add_paper(title="Plano", upload=SimpleUploadedFile("plano.pdf", scans.draw("PDF")), **by)
    floor.take_agreement(values={"text": "Se aprueba el plano."}, papers=[paper], **by)
    worlds_acts.close(board, session, AT)
    act, question = queries.find_act(session).get_absolute_url(), paper.file.screening.get_absolute_url()

    assert "porque puede contener datos personales" in read_page(keeper.get(act))
    assert question in keeper.get(f"{act}publicar/").text
    keeper.post(question, {"shows_personal_data": "no"})
    assert "datos personales" not in keeper.get(f"{act}publicar/").text.partition("<main")[2]


@pytest.mark.slow
@pytest.mark.parametrize("has_scan", [False, True])
def test_a_withdrawn_letter_stays_withdrawn_when_the_act_that_annexes_it_is_frozen(board: Any, has_scan: bool) -> None:
    session, who = worlds_floor.opened(board, AT), {"actor": board.world.coordination, "at": AT}
    by, letter = noting(board, session, AT), worlds_letters.registered(board.world, AT, text="Vive en Olmo 12.")
    if has_scan:
        letter.scan = letters.attach_file(letter=letter, upload=upload("Vive en Olmo 12."), is_scan=True, **who)
    letters.WORKFLOW.publish(item=letter, **who)
    floor.take_agreement(values={"text": "Sea."}, papers=[sessions.add_paper(title="Carta", letter=letter, **by)], **by)
    letters.WORKFLOW.withdraw(item=letter, reason="Traía un domicilio.", **who)
    session = worlds_acts.close(board, session, AT)
    keeper = Client()
    keeper.force_login(board.keeper.user)
    asked = keeper.get(session.address("freeze_act")).text

    act, street = actions.freeze_act(**noting(board, session, AT)), Client()

    assert street.get(letter.get_absolute_url()).status_code == 410
    assert not letter.scan or street.get(letter.scan.get_absolute_url()).status_code == 404
    assert "Este oficio se retiró. El acta lo menciona, pero no lo vuelve a publicar: Carta" in asked
    assert "No se publica: el oficio se retiró." in street.get(act.get_absolute_url()).text
    package = zipfile.ZipFile(BytesIO(street.get(act.address("act_package")).getvalue()))
    assert not [one for one in package.namelist() if one.startswith("anexos/")]
    assert "Olmo" not in " ".join(read_pages(BytesIO(street.get(act.address("act_bound")).getvalue())))
