"""A certificate is valid by what was signed, and by nothing that the database says."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pikepdf
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from hypothesis import given
from hypothesis import strategies as st

from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import actions as door
from tequio.gatherings.registration.actions import take_notes
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock, ids
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Denied, Refused
from tequio.record import guard, keeper
from tequio.record.queries import feed
from tequio.tlog import merkle
from tequio.training.certificates import actions, queries
from tequio.training.certificates.models import Certificate, CertificateList
from tequio.training.certificates.queries.verifying import make_code, read_code, seal_name, verify_code
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import HOLDER, classroom, read_letters
from tests.dumping import dump_database

VALID = "Esta constancia es válida"


@pytest.fixture
def world(db: None, at: datetime, tmp_path: Path, settings: Any) -> Iterator[Any]:
    settings.LOG_ROOT, settings.KEYS_ROOT, settings.LOG_ORIGIN = tmp_path / "log", tmp_path / "keys", "log.example/nl"
    world = classroom(at)
    world.own, world.other, *_rest = actions.issue_certificates(workshop=world.classroom, **world.by)
    world.url = world.own.get_absolute_url()
    keeper.settle(at=at)
    with clock.frozen(at):
        yield world


def judge(world: Any, code: str = "") -> str:
    return verify_code(code or world.own.code, world.jurisdiction).validity


def test_it_comes_by_a_private_link_and_anybody_verifies_it(world: Any, client: Client) -> None:
    own, other = read_letters("Tu constancia")
    (link,) = re.findall(r"/nl/constancias/mia/\S+", own.body)
    sheet = client.get(f"{link}constancia.pdf")

    assert (own.to, other.to) == (["vecina0@nl.example"], ["vecina1@nl.example"])
    assert world.own.spoken_code in client.get(link).text
    assert sheet["Cache-Control"] == "private, no-store"
    with pikepdf.open(BytesIO(sheet.content)) as pdf:
        assert pdf.open_metadata()["dc:title"].endswith(HOLDER)
        assert str(pdf.pages[0].Annots[0].A.URI).endswith(world.url)
    assert client.get(link.replace(world.own.public_id, world.other.public_id)).status_code == 404
    shown = client.post("/nl/constancias/", {"code": f" {world.own.spoken_code} "}, follow=True).text
    assert VALID in shown
    assert "Fulana Núñez &lt;b&gt;" in shown
    assert client.post("/nl/constancias/", {"code": make_code()}, follow=True).status_code == 404
    assert "cuatro grupos" in client.post("/nl/constancias/", {"code": "ABC"}).text


@pytest.mark.postgres
def test_a_stranger_checks_it_with_hashes_alone_and_counts_nobody(world: Any, client: Client) -> None:
    cited = json.loads(bytes(feed().get(type="training.certificates-issued").entry))["data"]["text"]
    listed, code = client.get(f"/nl/constancias/{cited}.json").content, world.own.code.encode()
    seals = json.loads(listed)["seals"]

    assert sha256(listed).hexdigest() == cited
    assert seals[sha256(code).hexdigest()] == sha256(code + b" fulana nunez <b>").hexdigest()
    assert (Certificate.objects.count(), len(seals)) == (6, 50)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("is_alone", [True, False])
def test_the_paper_is_verified_after_its_name_was_erased(
    world: Any, client: Client, at: datetime, is_alone: bool
) -> None:
    if is_alone:
        door.cancel_registration(registration=world.pupils[0], has_link=True, actor=worlds.STRANGER, at=at)
    else:
        door.erase_names(seating=world.class_list, actor=world.coordination, at=at + timedelta(days=31))

    kept = str(dump_database()).lower()
    assert ("fulana n" in kept, world.own.code in kept, "mengano r" in kept) == (False, False, is_alone)
    assert queries.certificate_by_token(queries.write_holder_token(world.own), world.jurisdiction) is None
    assert "Ahora comprueba el nombre" in client.get(world.url).text
    assert VALID in client.post(world.url, {"name": " FULANA  nunez <b>"}).text
    assert "a otro nombre" in client.post(world.url, {"name": "Mengano Ruiz"}).text
    with pytest.raises(Denied):
        actions.correct_certificate(certificate=world.own, name="Otra", **world.by)
    actions.revoke_certificate(certificate=world.own, ground="asked", **world.by)
    assert judge(world) == "revoked"


@pytest.mark.slow
def test_a_corrected_name_holds_once_it_is_published(world: Any, at: datetime) -> None:
    url = f"{world.classroom.address('certificates')}{world.own.public_id}/corregir/"
    browser(world.coordination).post(url, {"name": "Fulana Muñoz"})
    assert judge(world) == "waiting"

    keeper.settle(at=at)

    verdict = verify_code(world.own.code, world.jurisdiction)
    assert (verdict.validity, verdict.holder, verdict.bears(HOLDER)) == ("valid", "Fulana Muñoz", False)
    assert sum("Corregimos" in one.body for one in read_letters("Tu constancia")) == 1


@pytest.mark.slow
@pytest.mark.postgres
def test_a_revoked_one_says_why_and_is_replaced_only_on_request(world: Any, client: Client) -> None:
    staff, url = browser(world.coordination), world.classroom.address("certificates")
    assert staff.post(f"{url}{world.own.public_id}/revocar/", {"ground": ""}).status_code == 422
    staff.post(f"{url}{world.own.public_id}/revocar/", {"ground": "absent"})

    shown = client.get(world.url).text
    assert ("La persona no asistió" in shown, "Fulana" in shown) == (True, False)
    assert "La persona no asistió" in read_letters("Se revocó")[0].body
    assert staff.get(f"{url}{world.own.public_id}.pdf").status_code == 404
    assert len(set(ZipFile(BytesIO(staff.get(f"{url[:-1]}.zip").content)).namelist())) == 5
    with pytest.raises(Refused):
        actions.issue_certificates(workshop=world.classroom, **world.by)
    for _twice in range(2):
        staff.post(url, {"again": world.own.public_id})
    assert [judge(world, one.code) for one in world.pupils[0].certificates.all()] == ["revoked", "waiting"]
    assert judge(world, world.other.code) == "valid"


@pytest.mark.postgres
def test_changed_columns_change_no_verdict(world: Any, client: Client) -> None:
    actions.revoke_certificate(certificate=world.other, ground="absent", **world.by)
    Certificate.objects.update(name="Perengana", revoked_for="")
    Gathering.objects.update(title="Doctorado")

    shown = client.get(world.url).text

    assert [one for one in (VALID, "Perengana", "Doctorado") if one in shown] == []
    assert judge(world, world.other.code) == "revoked"


@pytest.mark.postgres
def test_an_invented_one_is_not_valid_however_many_rows_agree(world: Any) -> None:
    code, listed = make_code(), world.own.issued_in
    Certificate.objects.create(workshop=world.classroom, issued_in=listed, key=hash_text(code), code=code, name="Yo")
    assert judge(world, code) == "unbacked"

    forged = listed.document.replace('"seals":{', f'"seals":{{"{hash_text(code)}":"{seal_name(code, "Yo")}",')
    CertificateList.objects.update(document=forged)
    assert judge(world, code) == "unbacked"

    entry = feed().filter(type="training.certificates-issued")
    written = bytes(entry.get().entry).replace(listed.sha256.encode(), hash_text(forged).encode())
    connection.check_constraints()
    guard.lift(connection)
    entry.update(entry=written, leaf_hash=merkle.leaf_hash(written))
    assert judge(world, code) == "unbacked"
    for idx in (None, 9999):
        entry.update(idx=idx)
        assert judge(world, code) == "waiting"


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("is_published", "validity"), [(True, "revoked"), (False, "unbacked")])
def test_deleting_a_revocation_brings_nothing_back(world: Any, at: datetime, is_published: bool, validity: str) -> None:
    actions.revoke_certificate(certificate=world.own, ground="absent", **world.by)
    if is_published:
        keeper.settle(at=at)
    connection.check_constraints()
    guard.lift(connection)
    feed().filter(type="training.certificate-revoked").delete()

    assert judge(world) == validity


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_comes_late_gets_one_and_many_cost_no_more_queries(world: Any, at: datetime) -> None:
    staff, url = browser(world.coordination), world.classroom.address("certificates")
    with CaptureQueriesContext(connection) as few:
        staff.get(url)
    count = len(few)
    Registration.objects.bulk_create(
        Registration(seating=world.class_list, name=f"Vecino {n}", has_arrived=True) for n in range(490)
    )

    assert len(actions.issue_certificates(workshop=world.classroom, **world.by)) == 490
    with CaptureQueriesContext(connection) as many:
        assert staff.get(url, {"page": 10}).text.count("/revocar/") == 46
    assert len(many) <= count
    assert staff.get(url, {"q": "NUÑEZ ful"}).text.count("/revocar/") == 1
    with pytest.raises(Denied):
        actions.issue_certificates(workshop=worlds.announced(world, at, 3), **world.by)


@pytest.mark.slow
@given(st.text(ids.CROCKFORD, min_size=16, max_size=16), st.randoms(), st.text())
def test_a_code_is_read_however_it_is_typed(code: str, chance: Any, anything: str) -> None:
    alike = {"0": "0oO", "1": "1iIlL"}
    typed = "".join(
        chance.choice(alike.get(one, one + one.upper())) + chance.choice(["", *" -–.\u00a0\u200b"]) for one in code
    )

    assert read_code(typed) == read_code(f"https://nl.example/nl/constancias/{code}/") == code
    assert read_code(typed[1:]) == read_code(typed + "7") == ""
    assert len(read_code(anything)) in (0, 16)


@pytest.mark.slow
@pytest.mark.postgres
def test_an_arrival_that_is_sent_after_the_report_still_earns_one(world: Any, at: datetime) -> None:
    worlds.report(world, world.classroom, at)
    take_notes(
        seating=world.class_list, notes=[{"key": "a", "code": world.absent.code, "is_undone": False}], **world.by
    )
    (made,) = actions.issue_certificates(workshop=world.classroom, **world.by)
    assert made.registration == world.absent
