"""What a signature sheet keeps and states of each line, whom it asks, and what a copy is to it."""

from __future__ import annotations

import json
from functools import partial
from hashlib import sha256
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.models import File
from tequio.formalities.signing import actions, forms, lists, policies, queries, reactions, signer, slots, views
from tequio.formalities.signing.signer import keys
from tequio.formalities.tests import desks, worlds_signing
from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    deny_all,
    each,
    holds,
    in_silence,
    request_of,
    rows_of,
    saved,
    shown,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.formalities.tests.worlds_signing import make_pdf
from tequio.kit.actor import SYSTEM
from tequio.people.models import Tenure
from tequio.people.tests.rows import DAY, SECOND, clone, put, reread
from tequio.record import queries as record
from tests.refusals import denied, refused

office = desks.office


@pytest.fixture
def w(office):
    office.paper = worlds_signing.freeze(office, AT, actor=office.other_liaison)
    office.lines, office.by = list(office.paper.signatories.all()), office.who | {"instrument": office.paper}
    return office


def test_a_sheet_is_frozen_with_its_lines_and_only_its_keepers_keep_it(w, monkeypatch):
    stated(
        w.paper,
        "instrument-frozen",
        lines=3,
        sha256=sha256(make_pdf()).hexdigest(),
        text=queries.write_text(w.paper)[1],
    )
    holds(w.lines[2], order=3, title="Suplente", institution="Vecinas por los Datos", name="Persona de Prueba")
    actors = (SYSTEM, w.coordination, w.other_liaison, w.liaison, w.far.coordination, w.citizen)
    assert [queries.keeps(one, w.paper) for one in actors] == [True] * 3 + [False] * 3
    assert what_if(partial(queries.keeps, w.liaison, w.paper), w.paper, about=w.letter.urn)
    deny_all(actions, w.far.coordination, jurisdiction=w.place, instrument=w.paper, signatory=w.lines[0])
    monkeypatch.setattr(actions.sheets, "MOST_LINES", 3)
    for wrong, words in (
        ({"pdf": b"Acta"}, "Only a PDF"),
        ({"signatories": []}, "from 1 to 3"),
        ({"signatories": [{"title": "Vocal"}] * 4}, "from 1 to 3"),
        ({"signatories": [{}]}, "names a post"),
    ):
        with refused(words):
            worlds_signing.freeze(w, AT, **wrong)
    final = worlds_signing.freeze(w, AT, is_final=True, is_public=False)
    traced(final, "instrument-prepared")
    with denied("by an addendum"):
        actions.void_instrument(instrument=final, reason="No.", **w.who)


def test_publishing_and_voiding_are_stated_once(w):
    for ask in (partial(queries.resolve_urns, [w.paper.urn]), partial(rows_of, lists.INSTRUMENTS, w.place)):
        unless(ask, w.paper, is_public=False)
    page = partial(shown, views.download_text, w.citizen, w.place, w.paper.public_id)
    unless(page, w.paper, is_public=False, jurisdiction=w.far.place)
    unless(partial(policies.can_keep_sheet, w.coordination, w.paper), w.paper, state="complete")
    unless(lambda: queries.read_sheet(w.paper, w.coordination).may_keep, w.paper, state="void")
    unless(lambda: queries.read_sheet(w.paper, w.coordination).mine, w.paper, state="complete")
    put(w.paper, is_public=False)
    for action, fact in (
        (actions.publish_instrument, "published"),
        (partial(actions.void_instrument, reason="No."), "voided"),
    ):
        stated(action(**w.by), f"instrument-{fact}")
        with in_silence():
            action(**w.by)
    saved(w.paper, is_public=True, voided_at=AT)
    holds(json.loads(queries.write_text(reread(w.paper))[0]), state="void", reason="No.", about=w.place.urn)


def test_each_line_says_how_when_and_by_whom_it_was_settled(w):
    decline = partial(actions.note_unsigned, signatory=w.lines[1], reason="No.", actor=w.liaison, at=AT)
    decline()
    holds(queries.describe_lines(w.paper)[1], state="declined", reason="No.", noted_by="", at="2023-06-12T15:00:00Z")
    with refused("says already why"):
        decline()
    holds(queries.read_sheet(w.paper, w.liaison), mine=[w.lines[1]], may_keep=False, signed=0)
    factor = worlds_signing.pass_second_step(w.liaison, AT - 120 * SECOND)
    sign = partial(
        actions.sign_in_platform, signatory=w.lines[1], sha256=w.paper.sha256, factor=factor, actor=w.liaison
    )
    with refused("Do the two-step verification again"):
        sign(at=AT + SECOND)
    saved(sign(at=AT), reason="")
    stated(w.paper, "lines-settled", lines=[2], how="platform", is_complete=False)
    assert record.entries_of(w.paper.urn).first().actor == w.liaison.handle
    with denied("signed already"):
        sign(at=AT)
    holds(queries.read_sheet(w.paper, w.liaison), mine=[], signed=1)
    holds(*rows_of(lists.INSTRUMENTS, w.place), signatures=1, signatories=3, frozen_on=TODAY, state="open")
    assert list(dict(forms.ReviewForm(None, w.paper, File(), None).fields["numbers"].choices)) == [1, 3]
    data, later = make_pdf("Hoja de firmas."), w.by | {"at": AT + DAY}
    actions.add_scan(
        upload=SimpleUploadedFile("a.pdf", data), numbers=[1, 3], signed_on=TODAY, shows_personal_data=False, **later
    )
    stated(w.paper, "lines-settled", lines=[1, 3], how="scan", is_complete=True)
    told, own = queries.describe_lines(w.paper)[0], w.coordination.office.urn
    holds(told, office=own, noted_by=own, signed_on="2023-06-12", file_sha256=sha256(data).hexdigest())
    (scan,) = queries.read_sheet(w.paper, w.citizen).scans
    assert (queries.match_file(w.paper, data), scan.is_private) == ("scan", False)
    assert [queries.scans_kept([scan.pk], one) for one in (w.coordination, w.liaison)] == [{scan.pk}, set()]


def test_each_signature_by_certificate_follows_the_last(w, monkeypatch):
    checked, frozen = signer.Checked("PERSONA UNO", "AC", "1", "ab", False), make_pdf()
    monkeypatch.setattr(signer, "add_signature", lambda pdf, *_key, **_line: pdf + b"2")
    monkeypatch.setattr(signer, "check_signature", lambda *_pdfs, at: checked)
    actions.take_signed_pdf(signatory=w.lines[2], pdf=frozen + b"1", **w.who)
    told = queries.describe_lines(w.paper)[2]
    holds(told, state="pades", noted_by=w.coordination.office.urn, certificate_sha256="ab", issuer="unchecked")
    assert told["file_sha256"] == json.loads(queries.write_text(reread(w.paper))[0])["signed_sha256"] != ""
    with refused("Somebody else signed", "upload"):
        actions.take_signed_pdf(signatory=w.lines[1], pdf=frozen + b"2", **w.who)
    sign = partial(actions.sign_with_key, signatory=w.lines[0], credential=None, **w.who)
    with refused("not the document"):
        sign(sha256="0")
    saved(sign(sha256=w.paper.sha256), state="pades", noted_by=None)
    copies = (frozen, frozen + b"1", frozen + b"12", frozen + b"3", b"x" + frozen)
    assert [queries.match_file(reread(w.paper), one) for one in copies] == [
        "frozen",
        "earlier",
        "signed",
        "extended",
        "other",
    ]
    fetch = partial(views.download_pdf, request_of(w.citizen, w.place), w.paper.public_id)
    assert (fetch().content, fetch(is_signed=True).content) == (frozen, frozen + b"12")


def test_a_line_waits_on_its_desk_and_on_the_keepers_once_its_institution_ended(w, monkeypatch):
    def orders():
        desks = (w.coordination, w.liaison, w.other_liaison, w.monitoring, w.far.coordination)
        return [each(queries.lines_on_desk(one), "order") for one in desks]

    assert orders() == [[1], [2], [], [], []]
    assert what_if(orders, w.institutions.culture, ended_on=TODAY) == [[1, 2], [2], [2], [], []]
    holds(*slots.list_duties(w.liaison, AT), url=w.paper.address("sign", 2))
    clone(w.lines[0], instrument=clone(w.paper))
    put(w.lines[0], state="declined")
    put(w.lines[2], account=w.citizen.user)
    Tenure.objects.create(office=w.liaison.office, user=w.monitoring.user, starts_on=TODAY + DAY)
    monkeypatch.setattr(reactions, "queue_letter", (sent := []).append)
    reactions.ask_for_signatures(SimpleNamespace(subject=w.paper.urn))
    assert each(sent, "to") == [w.liaison.user.email, w.citizen.user.email]
    assert [w.paper.address("sign", 3) in str(one) for one in sent] == [False, True]
    assert (len(reactions.REACTIONS), queries.took_over(w.citizen, w.lines[2])) == (2, False)


def test_a_certificate_signs_from_its_first_instant_to_its_last():
    (certificate,) = keys.read_certificates(worlds_signing.make_certificate())
    for at, beyond, words in (
        (certificate.not_valid_before, -SECOND, "not valid before"),
        (certificate.not_valid_after, SECOND, "expired"),
    ):
        keys.check_certificate(certificate, "key", at=at)
        with refused(words, "key"):
            keys.check_certificate(certificate, "key", at=at + beyond)
