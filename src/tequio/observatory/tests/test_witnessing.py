"""This site, and a neighbour that does as each test says. Two real ones: tests/cli/test_partners.py."""

from __future__ import annotations

import threading
from dataclasses import replace
from datetime import timedelta

import pytest
from django.urls import reverse

from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Denied, Refused
from tequio.observatory.witnessing import actions, cli, imports, tasks
from tequio.observatory.witnessing.document import Card
from tequio.observatory.witnessing.models import Partnership, name_witness_at
from tequio.observatory.witnessing.views import machines
from tequio.observatory.witnessing.vocab import DOOR, KEY_REST, LASTS, MOST_BYTES, MOST_PARTNERS
from tequio.people.tests import worlds
from tequio.record import custody, keeper, publisher
from tequio.record import queries as record
from tequio.record.tests.bells import ring
from tequio.tlog import contradiction
from tequio.tlog.note import COSIGNATURE, Malformed, Note, SigningKey
from tequio.tlog.submission import Submission
from tequio.tlog.tests.loopback import answering, saying
from tequio.tlog.tests.witnessed import Log, asks
from tests.waiting import HANG, until

HERE, CODE = "https://aqui.example", "c0" * 16


class Neighbour:
    """Shows a card and a log, and cosigns anything unless it is given a `reply`."""

    def __init__(self, folder):
        self.folder, self.stage, self.partner, self.reply = folder, "accepted", HERE, None
        self.awake = threading.Event()
        self.awake.set()
        self.show(Log().grow(5))

    def show(self, log):
        self.log = log
        log.publish(self.folder)
        (self.folder / "policy.txt").write_text(f"log {log.vkey}\nquorum none\n")

    def rekey(self):
        self.key = SigningKey.make(name_witness_at(self.url), COSIGNATURE)

    def card(self):
        return Card(self.partner, self.stage, str(self.key.verifier), 1, [str(self.log.vkey)])

    def __call__(self, line, request):
        self.awake.wait(HANG)
        path = request.split()[1].decode()
        if self.reply:
            return self.reply(line, request)
        if path.endswith("add-checkpoint"):
            note = Note.parse(Submission.parse(request.partition(b"\r\n\r\n")[2]).checkpoint)
            body = self.key.sign(note.text, int(now().timestamp())).line.encode()
        elif path.startswith(DOOR):
            body = self.card().sign(self.key, 1)
        else:
            body = (self.folder / path.removeprefix("/bitacora/")).read_bytes()
        return saying("200 OK", body)(line, request)


@pytest.fixture
def world(db, at, settings, tmp_path):
    made = worlds.nuevo_leon(at)
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    settings.BASE_URL, settings.LOG_ORIGIN = HERE, "aqui.example/bitacora"
    keeper.settle()
    return made


@pytest.fixture
def other(world, tmp_path):
    made = Neighbour(tmp_path / "other")
    with answering(made) as made.server:
        made.url = made.server.url
        made.rekey()
        yield made
        made.awake.set()


@pytest.fixture
def invited(other):
    return tasks.offer_partnership(address=f"{other.url}/nl/", is_private=True, actor=SYSTEM, at=now())


@pytest.fixture
def row(invited):
    return look(invited)


def look(row, later=timedelta()):
    row.refresh_from_db()
    tasks.look_at_partner(row, at=now() + later)
    row.refresh_from_db()
    return row


def submit(client, row, submission):
    body = submission if isinstance(submission, bytes) else submission.encode()
    return client.post(f"{DOOR}{row.code}/add-checkpoint", body, content_type="text/plain")


def read_page(client):
    return client.get("/registro/testigos/").content.decode()


def stated():
    types = (one.type for one in record.entries_of(record.urn("log", "1")))
    return sorted(one.removeprefix("record.partner-") for one in types if "partner" in one)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_handshake_may_be_cut_and_repeated(other, client):
    other.stage = "invited"
    for _again in range(2):
        assert str(other.log.vkey) in cli.accept_link(f"{other.url}{DOOR}{CODE}", is_private=True)
    tasks.visit_partner.call(CODE, 1)
    row = Partnership.objects.get()
    assert "/look" in other.server.lines[-1]
    other.reply = saying("503 Away")
    assert (look(row).stage, stated()) == ("accepted", [])
    assert str(row) not in read_page(client)

    other.reply, other.stage = None, "active"
    assert (look(look(row)).stage, stated(), row.memory.size) == ("active", ["named"], 5)
    assert str(row) in read_page(client)
    assert reverse("observatory:partners") in client.get(reverse("record:log")).content.decode()


@pytest.mark.postgres
@pytest.mark.parametrize(("stage", "partner"), [("active", HERE), ("ended", HERE), ("invited", "https://otro.example")])
def test_an_invitation_is_for_one_site_once(other, stage, partner):
    other.stage, other.partner = stage, partner
    with pytest.raises(Refused):
        cli.accept_link(f"{other.url}{DOOR}{CODE}", is_private=True)
    assert not Partnership.objects.exists()


def test_a_person_who_opens_an_invitation_finds_it_in_the_form_at_home(world, invited, client):
    led = client.get(f"{DOOR}{invited.code}", headers={"Accept": "text/html"})["Location"]
    assert led.startswith(f"{invited.address}/registro/")
    client.force_login(world.coordination.user)
    assert f'value="{invited.link}"' in client.get(led.removeprefix(invited.address)).content.decode()


def test_an_invitation_expires(invited):
    assert (look(invited, LASTS).stage, stated()) == ("ended", [])


@pytest.mark.postgres
def test_an_invitation_is_taken_back(invited, other, client):
    cli.drop_site(other.url)
    assert (look(invited).stage, stated()) == ("ended", [])
    assert Card.parse(client.get(f"{DOOR}{invited.code}").content, HERE).stage == "ended"


def test_a_card_names_only_a_key_of_its_own(other):
    university = SigningKey.make("universidad.example", COSIGNATURE)
    borrowed = replace(university.verifier, name=other.key.name)
    for data in (
        replace(other.card(), witness_key=str(university.verifier)).sign(university, 1),
        replace(other.card(), witness_key=str(borrowed)).sign(other.key, 1),
        replace(other.card(), log_keys=[]).sign(other.key, 1),
        replace(other.card(), log_number=None).sign(other.key, 1),
        b"<html>",
    ):
        with pytest.raises(Malformed):
            Card.parse(data, other.url)


@pytest.mark.slow
def test_only_the_first_coordination_invites_and_only_so_many(world, at):
    def invite(actor, number=0, is_private=False):
        address, keys = f"https://s{number}.example", [str(Log().vkey)]
        actions.invite_partner(address=address, keys=keys, is_private=is_private, actor=actor, at=at)

    for actor, is_private in (
        (worlds.mexico(at).coordination, False),
        (world.liaison, False),
        (world.coordination, True),
    ):
        with pytest.raises(Denied):
            invite(actor, is_private=is_private)
    for number in (0, *range(MOST_PARTNERS)):
        invite(world.coordination, number)
    with pytest.raises(Refused):
        invite(world.coordination, MOST_PARTNERS)


@pytest.mark.postgres
def test_the_browser_invites_and_ends(world, client, monkeypatch):
    monkeypatch.setattr(imports._Files, "read", lambda *_: f"log {Log().vkey}\nquorum none\n".encode())
    client.force_login(world.coordination.user)
    shown = client.post(reverse("observatory:invite_partner"), {"address": "Otro.example/nl/"}, follow=True)
    row = Partnership.objects.get(address="https://otro.example", is_private=False)
    assert row.link in shown.content.decode()
    client.post(reverse("observatory:end_partnership", args=[row.code]))
    assert row.link not in read_page(client)


@pytest.mark.slow
@pytest.mark.postgres
def test_no_private_address_is_reached_without_leave(world, other, row, client):
    before, address = other.server.connections, other.url.replace("http", "https")
    client.force_login(world.coordination.user)
    for name in ("invite_partner", "accept_partner"):
        typed = {"address": address, "link": f"{address}{DOOR}{CODE}", "is_private": "1"}
        assert "red privada" in client.post(reverse(f"observatory:{name}"), typed, follow=True).content.decode()
    Partnership.objects.update(is_private=False)
    record.partners().update(is_private=False)
    keeping = keeper.Keeper()
    until(lambda: not keeping.round() and record.partners().get().error)
    assert (look(row).conduct, other.server.connections) == ("unread", before)


def test_it_answers_as_the_protocol_says_and_a_stranger_accuses_nobody(row, other, client, monkeypatch):
    log = other.log.grow(4)
    wrong = (b"?", asks(Log().grow(9), 5, 9), asks(log, 0, 3), b"x" * (MOST_BYTES + 1), Submission(5, (), log.note()))
    assert [submit(client, row, one).status_code for one in wrong] == [400, 403, 409, 413, 422]
    signed = log.note() + submit(client, row, asks(log, 5, 9)).content
    assert Note.parse(signed).signed_by(row.signer.verifier)
    assert client.get(f"{DOOR}{row.code}/{row.watched.id}/checkpoint").content == signed
    assert look(row).conduct == "sound"
    monkeypatch.setattr(machines, "MOST_PER_MINUTE", 0)
    assert submit(client, row, asks(log, 9, 9)).status_code == 429


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("more", [2, 6])
def test_a_rewrite_is_refused_and_proven_for_good(row, other, client, more):
    true = other.log
    other.show(true.split(3, more))
    assert submit(client, row, asks(other.log, 5, 3 + more)).status_code == 422
    look(row)
    other.show(true)
    assert submit(client, look(row), asks(true, 5, 5)).status_code == 422
    other.stage = "ended"
    assert (look(row).stage, stated(), record.policy().witnesses) == ("ended", ["named", "retired"], {})
    assert "Firmó dos historias distintas" in read_page(client)
    proof = contradiction.Contradiction.parse(client.get(f"{DOOR}{row.code}/prueba.txt").content)
    assert contradiction.judge(proof, [true.vkey]).code == "two-histories"


def test_a_rollback_is_told_until_it_is_mended(row, other, client):
    true = other.log
    other.show(true.split(3, 0))
    assert look(row).conduct == "sound"
    assert other.log.note().decode() in look(row, timedelta(hours=1)).proof
    other.reply = saying("503 Away")
    look(row)
    assert "Muestra menos" in read_page(client)
    other.reply = None
    other.show(true)
    assert (look(row).conduct, row.proof) == ("sound", "")


def test_new_keys_of_a_log_are_followed_and_wash_nothing(row, other):
    other.show(Log(other.log.entries).grow(1))
    assert (look(row).log_keys, row.memory.size) == ([str(other.log.vkey)], 6)
    other.show(Log(key=SigningKey.make("otra.example/bitacora")).grow(9))
    assert look(row).conduct == "replaced"
    other.show(Log().grow(9, "else"))
    assert (look(row).conduct, row.memory.size) == ("rewrote", 6)


@pytest.mark.slow
@pytest.mark.postgres
def test_new_keys_of_a_witness_are_named_and_flood_nothing(row, other):
    for _again in range(3):
        other.rekey()
        look(row)
    assert stated() == ["named"] * 2
    look(row, KEY_REST)
    assert record.partners().get().key == str(other.key.verifier)


def test_an_older_database_cosigns_no_fork(row, other, client):
    assert submit(client, row, asks(other.log.grow(2), 5, 7)).status_code == 200
    row.save()
    assert submit(client, row, asks(other.log.split(5, 4), 5, 9)).content == b"7\n"
    assert Partnership.objects.get().signer != row.signer


def test_a_machine_with_an_empty_disk_cosigns_no_fork(row, other, client, settings, tmp_path):
    settings.KEYS_ROOT = tmp_path / "second"
    assert submit(client, row, asks(other.log.split(2, 7), 0, 9)).content == b"5\n"


@pytest.mark.slow
@pytest.mark.postgres
def test_a_partner_cosigns_and_stands_in_for_nobody(row, other):
    keeping = keeper.Keeper()
    until(lambda: not keeping.round() and record.partners().get().size)
    assert Note.parse(record.head().checkpoint.note.encode()).signed_by(other.key.verifier)
    assert record.head().seen == record.standing_at(0).seen == 0
    with pytest.raises(Refused):
        custody.set_rules(quorum=1, at=now())

    needed = str(SigningKey.make("universidad.example", COSIGNATURE).verifier)
    custody.add_witness(key=needed, name="", url="", at=now())
    custody.set_rules(quorum=1, is_strict=True, at=now())
    assert [record.policy().is_met([key]) for key in (row.witness_key, needed)] == [False, True]
    with pytest.raises(publisher.Unwitnessed):
        keeper.settle()


@pytest.mark.slow
def test_the_log_goes_on_while_a_partner_hangs_and_after_it_refuses(row, other):
    other.awake.clear()
    other.reply, keeping = saying("422 No", b"\x00\x1b"), keeper.Keeper()
    for _again in range(2):
        ring(now())
        keeping.publish_at = 0
        keeping.round()
        assert keeper.is_published(record.present_log())
    other.awake.set()
    until(lambda: not keeping.round() and record.partners().get().error)
    assert record.present_log().trouble == ""
