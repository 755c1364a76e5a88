"""A wrong scan, or a wrong tick on a signature sheet…"""

from __future__ import annotations

import json

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.models import File
from tequio.formalities.signing import actions, queries
from tequio.formalities.tests import desks
from tequio.formalities.tests import worlds_signing as worlds
from tequio.formalities.tests.checks import AT, TODAY, each, holds, saved, stated
from tequio.formalities.tests.test_signing import compare, enter
from tequio.people.tests.rows import DAY, reread
from tests.refusals import denied, refused

office = desks.office
pytestmark = pytest.mark.postgres


@pytest.fixture
def w(office):
    """A closed sheet: one signature by account, and two on one scan."""
    paper = worlds.freeze(office, AT)
    worlds.sign(paper.signatories.first(), office.coordination, AT)
    office.paper = worlds.scan(paper, office.coordination, AT)
    office.scan, office.by = paper.signatories.last().scan, office.who | {"instrument": paper}
    return office


def read_states(w):
    return each(w.paper.signatories.all(), "state")


def bring(w, words="Otra hoja.", **more):
    upload = SimpleUploadedFile("otra.pdf", worlds.make_pdf(words))
    return actions.draft_scan(upload=upload, **more, **w.by).draft_scan


def test_is_unticked_and_the_sheet_opens_again_and_keeps_what_it_said(w):
    actions.correct_sheet(numbers=[3], reason="No firmó.", **w.by)
    stated(w.paper, "sheet-corrected", lines=[3], text=queries.write_text(reread(w.paper))[1])
    saved(w.paper, state="open", completed_at=None)
    assert (read_states(w), reread(w.scan)) == (["platform", "scan", "waiting"], w.scan)
    (told,) = json.loads(queries.write_text(reread(w.paper))[0])["corrections"]
    holds(told, reason="No firmó.", removed=[], at="2023-06-12T15:00:00Z")
    holds(told["lines"][0], number=3, state="scan", signed_on="2023-06-12")
    actions.note_unsigned(signatory=w.paper.signatories.last(), reason="Se fue.", **w.who)
    actions.correct_sheet(numbers=[2, 3], reason="Tampoco.", **w.by)
    assert (read_states(w), reread(w.scan)) == (["platform", "waiting", "waiting"], None)


def test_comes_off_only_by_its_keeper_with_a_reason_and_never_a_signature_that_proves_itself(w):
    for said, words, field in (
        ({"numbers": [1]}, "Only a signature on paper", "numbers"),
        ({"numbers": [9]}, "Tick a line", "numbers"),
        ({"numbers": [2], "reason": ""}, "", "reason"),
    ):
        with refused(words, field):
            actions.correct_sheet(**{"reason": "Error."} | said, **w.by)
    with denied("Only whoever keeps"):
        actions.correct_sheet(numbers=[2], reason="Error.", **w.by | {"actor": w.liaison})
    with denied("no scan and no note"):
        actions.correct_sheet(numbers=[2], reason="Error.", **w.by | {"instrument": worlds.freeze(w, AT)})
    with denied("Signing has ended"):
        bring(w)
    saved(w.paper, state="complete", corrections=[])


@pytest.mark.slow
def test_is_replaced_in_one_change_by_the_scan_that_was_looked_at(w, monkeypatch):
    monkeypatch.setattr(queries.undoers, "ask", lambda *_said: pytest.fail("no signature was lost"))
    first, second = bring(w, "Tampoco.", replaces=w.scan), bring(w, replaces=w.scan)
    said = {"numbers": [2, 3], "signed_on": TODAY, "shows_personal_data": False, "replaces": w.scan, "reason": "Otra."}
    assert (reread(first), enter().head(second.get_absolute_url()).status_code) == (None, 404)
    with refused("Another scan"):
        actions.take_scan(seen=first.public_id, **said, **w.by)
    actions.take_scan(seen=second.public_id, **said, **w.by | {"at": AT + DAY})
    stated(w.paper, "scan-removed", lines=[], text=queries.write_text(reread(w.paper))[1])
    saved(w.paper, state="complete", completed_at=AT, draft_scan=None)
    assert [enter().head(one.get_absolute_url()).status_code for one in (w.scan, second)] == [404, 200]


@pytest.mark.slow
def test_is_taken_down_from_the_sheets_page_and_only_its_hash_and_the_reason_stay(w):
    keeper, address = enter(w.coordination), w.paper.address("instrument_correct")
    assert address in keeper.get(w.paper.get_absolute_url()).text
    assert address not in enter(w.liaison).get(w.paper.get_absolute_url()).text
    assert f"?reemplaza={w.scan.public_id}" in keeper.get(address).text
    keeper.post(address, {"scans": w.scan.public_id, "reason": "Era una credencial."})
    assert [keeper.head(one).status_code for one in (w.scan.get_absolute_url(), w.scan.original_url)] == [404, 404]
    shown = enter().get(w.paper.get_absolute_url()).text
    assert all(one in shown for one in ("1 of 3", "Era una credencial.", w.scan.original_id, "<s>Signed by hand"))
    assert "taken down" in compare(w.paper, worlds.make_pdf("Hoja de firmas."))
    bring(w)
    keeper.post(w.paper.address("instrument_discard"))
    assert not File.objects.filter(title__contains=w.paper.title).exists()


def test_is_not_unticked_twice(w):
    actions.correct_sheet(numbers=[3], reason="No firmó.", **w.by)
    with refused("Only a signature on paper", "numbers"):
        actions.correct_sheet(numbers=[3], reason="Otra razón.", **w.by)
