"""A document is frozen, signed in three ways, closed for good, and checked by anybody."""

from __future__ import annotations

import base64
import hashlib
import json
import logging
import re
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from allauth.account.internal.flows.login import get_authentication_records, record_authentication
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal import auth as totp
from django.apps import apps
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.formalities.signing import actions, queries, signer, slots
from tequio.formalities.signing.models import Instrument, Signatory
from tequio.formalities.tests import worlds_signing as worlds
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.models import Tenure
from tequio.people.queries import Officer
from tequio.people.tests import worlds as people
from tequio.record import queries as record
from tequio.sendings.models import Sending
from tequio.sendings.sealing import open_content, read_signed
from tests.races import do_together

AT = datetime(2024, 6, 24, 18, tzinfo=UTC)
AS_BROWSER = {"Sec-Fetch-Mode": "navigate", "Origin": "http://testserver"}
pytestmark = [pytest.mark.postgres, pytest.mark.django_db]


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> Iterator[SimpleNamespace]:
    monkeypatch.setattr(totp, "yield_hotp_counters_from_time", lambda: [1])  # no code ends while a test runs
    world = people.nuevo_leon(AT)
    world.instrument = worlds.freeze(world, AT)
    world.lines, world.by = list(world.instrument.signatories.all()), {"actor": world.coordination, "at": AT}
    with clock.frozen(AT):
        yield world


def enter(officer: Any = None) -> Client:
    client = Client(headers={"Accept-Language": "en"})
    client.cookies["django_language"] = "en"
    if officer:
        client.force_login(officer.user)
    return client


def states(world: Any) -> list[str]:
    return list(Signatory.objects.filter(instrument=world.instrument).values_list("state", flat=True))


def read_facts(instrument: Instrument) -> list[dict[str, Any]]:
    return [json.loads(bytes(one.entry)) for one in record.feed().filter(subject=instrument.urn).order_by("seq")]


def fresh(world: Any) -> Instrument:
    return Instrument.objects.get(pk=world.instrument.pk)


def send_code(client: Client, instrument: Instrument, code: str = "", **more: Any) -> Any:
    code = code or totp.format_hotp_value(totp.hotp_value(people.SECRET, 1))
    return client.post(instrument.address("sign", 1), {"sha256": instrument.sha256, "one_time_password": code} | more)


def compare(instrument: Instrument, data: bytes) -> str:
    return enter().post(instrument.address("instrument_check"), {"upload": SimpleUploadedFile("a.pdf", data)}).text


@pytest.mark.slow
def test_three_ways_of_signing_end_in_a_sheet_that_nobody_voids(world: Any) -> None:
    assert send_code(enter(world.coordination), world.instrument).status_code == 302
    worlds.sign_by_key(world.lines[1], world.liaison, AT)
    assert fresh(world).completed_at is None
    sent = {"upload": SimpleUploadedFile("f.pdf", worlds.make_pdf("Firmas"))}
    keeper = enter(world.coordination)
    asked = keeper.post(world.instrument.address("instrument_scan"), sent).url
    said = {"seen": fresh(world).draft_scan.public_id, "numbers": 3, "signed_on": "2024-06-24"}
    keeper.post(asked, said | {"shows_personal_data": "no"})

    instrument, stranger = fresh(world), enter()
    assert (states(world), instrument.completed_at) == (["platform", "pades", "scan"], AT)
    shown = stranger.get(instrument.get_absolute_url()).text
    for words in ("3 of 3 signatures", "PERSONA UNO", "did not verify its issuer", "Attested by", instrument.sha256):
        assert words in shown
    assert worlds.CURP not in shown
    assert stranger.get(instrument.address("instrument_pdf")).content == worlds.make_pdf()
    assert (
        hashlib.sha256(stranger.get(instrument.address("instrument_signed")).content).hexdigest()
        == instrument.signed_id
    )
    assert stranger.head(instrument.signatories.get(order=3).scan.get_absolute_url()).status_code == 200
    with pytest.raises(Denied):
        actions.void_instrument(instrument=world.instrument, reason="Tarde.", **world.by)

    told, facts = stranger.get(instrument.address("instrument_text")).content, read_facts(instrument)
    assert [one["data"].get("how") for one in facts] == [None, "platform", "pades", "scan"]
    assert {one["data"]["sha256"] for one in facts} == {hashlib.sha256(worlds.make_pdf()).hexdigest()}
    assert facts[-1]["data"]["text"] == hashlib.sha256(told).hexdigest()
    assert "persona" not in (told.decode() + json.dumps(facts)).lower()


def test_only_the_office_of_a_line_signs_it_after_its_own_fresh_second_step(world: Any) -> None:
    with pytest.raises(Denied):
        worlds.sign(world.lines[1], world.coordination, AT)
    with pytest.raises(Denied):
        worlds.sign_by_key(world.lines[2], world.coordination, AT)
    stale = worlds.pass_second_step(world.coordination, AT - timedelta(minutes=3))
    for factor in (stale, worlds.pass_second_step(world.liaison, AT)):
        with pytest.raises(Refused):
            actions.sign_in_platform(
                signatory=world.lines[0], sha256=world.instrument.sha256, factor=factor, **world.by
            )

    assert "not the document" in send_code(enter(world.coordination), world.instrument, sha256="0" * 64).text
    assert states(world) == ["waiting"] * 3


def test_a_code_signs_once(world: Any) -> None:
    client, other = enter(world.coordination), worlds.freeze(world, AT)

    assert [send_code(client, one).status_code for one in (world.instrument, other)] == [302, 422]
    assert not other.signatories.get(order=1).is_signed


@pytest.mark.slow
def test_wrong_codes_are_counted(world: Any) -> None:
    client = enter(world.coordination)
    for _try in range(5):
        assert "Incorrect code" in send_code(client, world.instrument, "000000").text

    assert "too many tries" in send_code(client, world.instrument).text
    assert states(world)[0] == "waiting"


def test_a_security_key_signs_if_it_was_just_asked_again(world: Any) -> None:
    key = Authenticator.objects.create(user=world.coordination.user, type="webauthn", data={}, last_used_at=AT)
    client, answers = enter(world.coordination), []
    for ago, is_again in ((10, False), (600, True), (10, True)):
        session, told = client.session, {"type": "webauthn", "id": key.pk, "reauthenticated": is_again}
        request = SimpleNamespace(session=session)
        record_authentication(request, key.user, "mfa", **told)
        get_authentication_records(request, key.user)[-1]["at"] = AT.timestamp() - ago
        session.save()
        answers.append(client.post(world.instrument.address("sign", 1), {"sha256": world.instrument.sha256}))

    assert [one.status_code for one in answers] == [422, 422, 302]
    assert "Confirm with my security key" in answers[0].text


def test_whoever_has_no_second_step_is_told_how_to_get_one(world: Any) -> None:
    client, url = enter(world.liaison), world.instrument.address("sign", 2)

    assert "Set up two-step verification" in client.get(url).text
    assert client.post(url, {"sha256": world.instrument.sha256, "one_time_password": "123456"}).status_code == 422


@pytest.mark.slow
def test_a_key_and_its_password_are_kept_nowhere(world: Any, caplog: Any, settings: Any) -> None:
    caplog.set_level(logging.DEBUG)
    client, url, key, seen = enter(world.liaison), world.instrument.address("sign_key", 2), worlds.lock_key(), []
    forms = [client.get(url).text for _each in range(3)]
    assert "RFC, CURP" in forms[0]
    assert re.search(r'<form method="post" data-forget.*type="password"', forms[0], re.DOTALL)

    # Refused, sent after the session ended, and signed.
    for form, sender, whose in zip(
        forms, (client, enter(), client), ("OTRA", "PERSONA UNO", "PERSONA UNO"), strict=True
    ):
        name = re.findall(r'name="sent_once" value="([^"]+)"', form)[0]
        sent = {"sent_once": name, "sha256": world.instrument.sha256, "password": worlds.PASSWORD, "knows": "on"}
        sent["certificate"] = SimpleUploadedFile("a.cer", worlds.make_certificate(whose))
        answer = sender.post(url, sent | {"key": SimpleUploadedFile("a.key", key)}, headers=AS_BROWSER)
        seen.append(sender.get(answer["Location"]).content)
        seen += [repr(open_content(read_signed(name).name, one.sealed)).encode() for one in Sending.objects.all()]

    assert states(world)[1] == "pades"
    assert b"does not belong to this key" in seen[0]
    assert not any(one.is_waiting(AT) for one in Sending.objects.all())
    seen += [repr(list(model._base_manager.values_list())).encode() for model in apps.get_models()]
    seen += [one.read_bytes() for one in Path(settings.FILES_ROOT).rglob("*") if one.is_file()]
    seen += [caplog.text.encode(), repr(dict(client.session)).encode()]
    opened = worlds.make_key("PERSONA UNO").private_numbers().p.to_bytes(128)
    traces = [form(one[48:96]) for one in (key, opened) for form in (bytes, base64.b64encode, base64.b16encode)]
    for trace in (worlds.PASSWORD.encode(), hashlib.sha256(key).hexdigest().encode(), *traces):
        assert not any(trace in one for one in seen)
    assert worlds.CURP not in caplog.text


def test_nobody_publishes_a_certificate_unawares(world: Any) -> None:
    sent = {"sha256": world.instrument.sha256, "password": worlds.PASSWORD}
    sent["key"], sent["certificate"] = (
        SimpleUploadedFile("a", one) for one in (worlds.lock_key(), worlds.make_certificate())
    )

    assert list(enter(world.liaison).post(world.instrument.address("sign_key", 2), sent).context["form"].errors) == [
        "knows"
    ]
    assert fresh(world).signed is None


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_those_who_sign_at_once_all_stand_in_the_pdf(world: Any) -> None:
    worlds.make_certificate("PERSONA UNO"), worlds.make_certificate("OTRA")

    def sign(line: Signatory, officer: Any, whose: str) -> bool:
        try:
            worlds.sign_by_key(line, officer, AT, whose)
        except Denied:
            return False
        return True

    signed = do_together(
        partial(sign, world.lines[0], world.coordination, "PERSONA UNO"),
        *[partial(sign, world.lines[1], world.liaison, "OTRA")] * 2,
    )

    assert sorted(signed) == [False, True, True]
    assert worlds.verify_all(queries.read_pdf(fresh(world).signed)) == [True, True]


@pytest.mark.slow
def test_a_pdf_signed_elsewhere_must_follow_the_last_signature(world: Any) -> None:
    key = signer.Credential(worlds.make_certificate("OTRA"), worlds.make_key("OTRA"))

    def bring(pdf: bytes) -> Any:
        upload = SimpleUploadedFile("a.pdf", signer.add_signature(pdf, key, number=9, title="Suplente"))
        url = world.instrument.address("sign_elsewhere", 3)
        return enter(world.coordination).post(url, {"upload": upload, "knows": "on"})

    worlds.sign_by_key(world.lines[1], world.liaison, AT)
    earlier = queries.read_pdf(fresh(world).signed)
    assert "Somebody else signed" in bring(worlds.make_pdf()).text
    assert bring(earlier).status_code == 302
    assert world.instrument.signatories.get(order=3).noted_by == world.coordination.office

    frozen, signed = worlds.make_pdf(), queries.read_pdf(fresh(world).signed)
    assert "exact copy of the document that was sent for signature" in compare(world.instrument, frozen)
    assert "with all the signatures" in compare(world.instrument, signed)
    assert "lacks later signatures" in compare(world.instrument, earlier)
    assert "Do not rely on it" in compare(world.instrument, signed[:-1] + b"x")
    assert "at least one detail" in compare(world.instrument, signed[:99] + bytes([signed[99] ^ 1]) + signed[100:])


def test_a_line_may_stay_unsigned_but_a_sheet_without_signatures_is_never_complete(world: Any) -> None:
    with pytest.raises(Refused):
        actions.note_unsigned(signatory=world.lines[1], reason=" ", actor=world.liaison, at=AT)
    with pytest.raises(Denied):
        actions.note_unsigned(signatory=world.lines[2], reason="No vino.", actor=world.liaison, at=AT)
    for line, who in zip(world.lines, (world.coordination, world.liaison, world.coordination), strict=True):
        assert enter(who).post(world.instrument.address("sign_not", line.order), {"reason": "<b>No"}).status_code == 302

    assert (states(world), fresh(world).completed_at) == (["declined", "declined", "unsigned"], None)
    worlds.sign(world.lines[1], world.liaison, AT)
    assert fresh(world).completed_at == AT
    assert enter().get(world.instrument.get_absolute_url()).text.count("&lt;b&gt;No") == 2
    with pytest.raises(Denied):
        worlds.sign(world.lines[0], world.coordination, AT)


@pytest.mark.parametrize(
    ("told", "field"),
    [
        ({"numbers": [1, 2]}, "numbers"),
        ({"numbers": [2, 9]}, "numbers"),
        ({"signed_on": date(2024, 6, 25)}, "signed_on"),
        ({"signed_on": date(2024, 6, 23)}, "signed_on"),
        ({"upload": SimpleUploadedFile("a.txt", b"Firmado")}, "upload"),
    ],
)
def test_a_scan_that_cannot_be_is_refused_whole(world: Any, told: Any, field: str) -> None:
    worlds.sign(world.lines[0], world.coordination, AT)
    sent = {"upload": SimpleUploadedFile("a.pdf", worlds.make_pdf()), "numbers": [2]} | told

    with pytest.raises(Refused) as found:
        actions.add_scan(instrument=world.instrument, **sent, **world.by)
    assert (found.value.field, states(world)) == (field, ["platform", "waiting", "waiting"])


def test_a_scan_with_personal_data_is_shown_only_to_whoever_keeps_it(world: Any) -> None:
    upload = SimpleUploadedFile("a.pdf", worlds.make_pdf("CURP: BOXW310820HNERXN09"))
    actions.add_scan(instrument=world.instrument, upload=upload, numbers=[3], **world.by)

    url = world.instrument.signatories.get(order=3).scan.get_absolute_url()
    assert [enter(who).head(url).status_code for who in (None, world.coordination)] == [403, 200]
    assert "Say who may read the scan" in enter(world.coordination).get(world.instrument.get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "status", "state"), [("", 404, "waiting"), ("yes", 403, "scan"), ("no", 200, "scan")]
)
def test_a_scan_is_private_until_its_keeper_has_seen_it(world: Any, answer: str, status: int, state: str) -> None:
    keeper, upload = enter(world.coordination), SimpleUploadedFile("a.pdf", worlds.make_pdf())
    asked = keeper.post(world.instrument.address("instrument_scan"), {"upload": upload}).url
    scan = fresh(world).draft_scan
    assert (enter().head(scan.get_absolute_url()).status_code, len(read_facts(world.instrument))) == (404, 1)
    assert f'<img src="/archivos/{scan.public_id}/imagenes/1"' in keeper.get(asked).text

    keeper.post(asked, {"seen": scan.public_id, "numbers": [3], "signed_on": AT.date(), "shows_personal_data": answer})

    assert (enter().head(scan.get_absolute_url()).status_code, states(world)[2]) == (status, state)


def test_a_void_document_says_why_and_its_files_are_gone(world: Any) -> None:
    worlds.sign_by_key(world.lines[1], world.liaison, AT)
    worlds.scan(world.instrument, world.coordination, AT, [3])
    url = world.instrument.address("instrument_void")
    assert enter(world.liaison).post(url, {"reason": "Falta un acuerdo."}).status_code == 403
    assert enter(world.coordination).post(url, {"reason": "Falta un acuerdo."}).status_code == 302

    shown = enter().get(world.instrument.get_absolute_url()).text
    assert "Falta un acuerdo." in shown
    assert "PERSONA UNO" not in shown
    urls = [world.instrument.address(one) for one in ("instrument_pdf", "instrument_signed")]
    urls.append(world.instrument.signatories.get(order=3).scan.get_absolute_url())
    assert [enter().get(one).status_code for one in urls] == [404] * 3
    assert "was voided" in compare(world.instrument, worlds.make_pdf())
    assert slots.list_duties(world.coordination, AT) == []
    with pytest.raises(Denied):
        worlds.sign(world.lines[0], world.coordination, AT)


def test_a_private_document_leaves_no_fact(world: Any) -> None:
    instrument = worlds.freeze(world, AT, is_public=False, actor=world.other_liaison)
    worlds.sign(instrument.signatories.get(order=2), world.liaison, AT)
    readers, url = (None, world.monitoring, world.liaison, world.other_liaison), instrument.address("instrument_pdf")

    assert [enter(who).get(url).status_code for who in readers] == [404, 404, 200, 200]
    assert read_facts(instrument) == []


@pytest.mark.slow
def test_a_line_that_waits_stands_on_its_desk_and_is_mailed(world: Any) -> None:
    worlds.sign(world.lines[0], world.coordination, AT)
    drain()

    (sent,) = (one for one in mail.outbox if world.instrument.sha256 in one.body)
    url = world.instrument.address("sign", 2)
    assert sent.to == [world.liaison.user.email]
    assert url in sent.body
    assert url in enter(world.liaison).get("/escritorio/").text
    assert slots.list_duties(world.coordination, AT) == []


def test_a_successor_does_not_sign_over_the_name_of_whoever_came_before(world: Any) -> None:
    office, tomorrow = world.liaison.office, AT + timedelta(days=1)
    lines = [{"title": "Representante", "name": name, "office": office} for name in ("Persona de Prueba", "")]
    named, nameless = worlds.freeze(world, AT, signatories=lines).signatories.all()
    successor = Officer(world.other_liaison.user, office)
    Tenure.objects.create(office=office, user=successor.user, starts_on=tomorrow.date())

    with pytest.raises(Refused, match="Persona de Prueba"):
        worlds.sign(named, successor, tomorrow)

    assert worlds.sign(nameless, successor, tomorrow).is_signed
    assert worlds.sign(named, world.liaison, tomorrow).is_signed
