"""Which vote approves an act, who signs it, and what is stated, listed and packed once it is frozen."""

from __future__ import annotations

from contextlib import ExitStack
from functools import partial
from io import BytesIO
from unittest.mock import patch

import pytest

from tequio.files.actions import keep_file
from tequio.files.vocab import Licence
from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    each,
    holds,
    in_silence,
    rows_of,
    saved,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.formalities.tests.worlds_signing import make_pdf
from tequio.forum.acts import actions, forms, lists, queries, slots
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import binding, package, printing, sheet
from tequio.forum.floor.queries import read_floor
from tequio.forum.followup.queries import find_addenda
from tequio.forum.tests import halls, worlds_acts
from tequio.forum.tests.worlds_acts import read_draft, read_words, upload
from tequio.forum.tests.worlds_bodies import letter
from tequio.kit.canonical import encode_document
from tequio.kit.policy import Refused
from tequio.people.tests.rows import DAY, SECOND, clone, put, reread
from tests.refusals import refused

hall = halls.ended


@pytest.fixture
def w(hall, monkeypatch):
    hall.printed = []
    Act.objects.create(pk=10**6, session=hall.far.session, public_id=hall.far.session.public_id)
    monkeypatch.setattr(printing, "write_pdf", lambda told, **_more: hall.printed.append(told) or b"%PDF-1.7\n")
    hall.voting = hall.session.log.get(kind="voting", vote__purpose="act")
    return hall


def standing(w):
    return queries.find_approval(queries.find_act(w.session)).standing


@pytest.mark.slow
def test_whatever_of_substance_follows_the_vote_undoes_it(w):
    ask, vote = partial(standing, w), w.voting.vote
    later = clone(w.voting, number=90, key="a", kind="departure", vote=None)
    for kind in ("recusal", "intervention", "result", "agreement", "accreditation", "correction"):
        assert what_if(ask, later, kind=kind) == "changed"
    assert what_if(ask, later, kind="strike", strikes=w.session.log.first()) == "changed"
    assert what_if(ask, later, kind="strike", strikes=w.session.log.get(kind="closing")) == "approved"
    assert what_if(ask, later, kind="agreement", is_struck=True) == "approved"
    assert what_if(ask, later, kind="agreement", session=w.far.session) == "approved"
    assert what_if(ask, later, kind="agreement", agreement=put(w.agreement, vote=vote)) == "approved"
    assert [what_if(ask, vote, result=one) for one in ("rejected", "")] == ["rejected", "unvoted"]
    assert what_if(ask, vote, is_struck=True) == "unvoted"
    change = w.session.amendments.create(sequence=1, change="added", at=AT + SECOND)
    unless(lambda: ask() == "changed", change, at=AT, change="paper-added", session=w.far.session)
    assert {what_if(ask, change, change=one) for one in ("reworded", "withdrawn")} == {"changed"}


def test_words_that_were_written_after_the_vote_are_not_approved(w):
    act = Act.objects.create(
        session=w.session, public_id=w.session.public_id, written_at=AT, written_after=w.voting.pk - 1
    )
    unless(lambda: standing(w) == "approved", act, written_at=AT + SECOND, written_after=w.voting.pk)
    put(act, written_at=AT + SECOND)
    assert what_if(partial(standing, w), w.session, is_retold=True) == "approved"


def test_a_draft_is_written_place_by_place_and_restored(w):
    write = partial(actions.write_act, knows_approval=True, **w.by)
    with refused("no approved text"):
        actions.restore_act(**w.by)
    write(words={"opening": "Uno.", "closing": "Dos."})
    with in_silence():
        write(words={"opening": "Uno."}, revision=0)
    with refused("Somebody else"):
        write(words={"opening": ""}, revision=0)
    act = write(words={"opening": ""}, revision=1)
    saved(act, words={"closing": "Dos."}, revision=2, written_at=AT, written_after=w.session.log.last().pk)
    traced(act, "act-written", before={"opening": "Uno."}, after={"opening": ""})
    assert (
        form := forms.WordsForm({"revision": 1, "closing": "Otro."}, act=act, items=[], is_approved=False)
    ).is_valid()
    assert form.arguments == {"words": {"closing": "Otro."}, "revision": 1, "knows_approval": False}
    form.show_other_words(act)
    assert (list(form.errors), form.data["revision"]) == (["closing"], 2)
    saved(actions.restore_act(**w.by), words={}, revision=3)


def test_an_act_waits_for_a_later_session_of_its_body_whose_newest_vote_counts(w):
    waits, act = partial(slots.list_unapproved, w.body, AT + SECOND), queries.find_act(w.session)
    assert waits() == []
    put(w.voting.vote, result="rejected")
    unless(waits, w.session, state="not-held", sealed_at=AT, starts_at=AT + SECOND)
    older = clone(w.session, starts_at=AT - DAY)
    assert each(waits(), "urn") == [queries.find_act(older).urn, act.urn]
    later = clone(w.session, number=2, starts_at=AT + DAY)
    item = clone(w.points["specific"], session=later, matter=act.urn)
    clone(w.voting, session=later, vote=clone(w.voting.vote, session=later, item=item, result="approved"))
    unless(lambda: standing(w) == "approved", later, body=w.far.body)
    unless(lambda: standing(w) == "approved", item, matter="")
    assert queries.find_approval(queries.find_act(later)).standing == "unvoted"
    said = read_words(read_draft(w.session))
    assert ("unanimously in the II ordinary session" in said, "These minutes were read" in said) == (True, False)


def test_a_session_without_its_act_stands_on_the_desks_of_its_keepers(w):
    assert [len(queries.list_duties(one, AT)) for one in (w.keeper, w.liaison, w.other_liaison)] == [1, 1, 0]
    unless(partial(queries.list_duties, w.keeper, AT), w.session, sealed_at=AT, state="open")
    unless(partial(slots.show_act, w.session, w.citizen, AT), w.session, closed_at=None, state="cancelled")


def test_who_spoke_for_a_seat_signs_unless_the_keeper_says_otherwise(w):
    def signs():
        return "a" in sheet.find_usual_signers(read_floor(w.session))

    titular, named = w.came[1].steps.get(), clone(w.holder, capacity="substitute")
    came = clone(w.came[1], key="a", holder=named, capacity="substitute", title="Suplente")
    arrival = clone(titular, number=90, key="a", attendee=came)
    assert not signs()
    assert what_if(signs, arrival, frozen={"by": {w.ids[1]: "a"}})
    put(titular, is_struck=True)
    unless(signs, arrival, is_accredited=False)
    put(arrival, is_accredited=False)
    clone(arrival, number=91, key="b", kind="accreditation", holder=named)
    clone(arrival, number=0, key="g", attendee=clone(came, key="g", holder=None, seat="", title="Testigo"))
    for signers in ([], ["a", "nadie"]):
        with refused("those who came", "signers"):
            actions.adjust_sheet(signers=signers, **w.by)
    act = reread(actions.adjust_sheet(signers=["g", "a", w.came[2].key], **w.by))
    traced(act, "sheet-adjusted", after={"g": True, w.came[0].key: False})
    assert each(sheet.list_lines(act, read_floor(w.session)), "title") == ["Suplente", "Titular 3", "Testigo"]


def test_an_act_that_changes_while_it_is_typeset_is_judged_again(w, monkeypatch):
    def change(_document, **_more):
        actions.write_act(words={"opening": "Otra cosa."}, knows_approval=True, **w.by)

    monkeypatch.setattr(actions.printing, "write_pdf", change)
    with pytest.raises(Refused):
        actions.freeze_act(**w.by)
    assert reread(w.session).sealed_at is None


def test_freezing_and_correcting_are_stated_and_listed(w):
    act = actions.freeze_act(seen=encode_document(read_draft(w.session))[1], **w.by)
    paper, source = act.instrument, queries.findable_acts()
    stated(act, "act-frozen", session=w.session.urn, vote=w.voting.vote.urn, text=act.sha256, pdf=paper.sha256)
    saved(paper, about=act.urn, is_final=True, is_public=True)
    assert [queries.keeps_sheet(one, paper) for one in (w.liaison, w.other_liaison)] == [True, False]
    assert w.agreement.text in next(source.read([act.urn])).text
    for ask in (
        partial(queries.resolve_urns, [act.urn]),
        lambda: list(source.every()),
        partial(rows_of, lists.ACTS, w.place),
    ):
        unless(ask, act, frozen_at=None)
    for number, says in enumerate(("", "la  ficha de"), 1):
        made = actions.add_addendum(act=act, values=worlds_acts.CORRECTION | {"says": says}, **w.who)
        stated(act, "addendum-frozen", number=number, text=made.sha256)
        holds(made.document, number=number, act={"id": act.urn, "sha256": act.sha256}, dated="2023-06-12")
    assert (len(find_addenda(reread(w.agreement))), slots.list_addenda(put(w.far.session, sealed_at=AT))) == (2, [])
    holds(*rows_of(lists.ACTS, w.place), held_on=TODAY, is_signed=False, addenda=2, paper=paper.sha256, frozen_at=AT)
    put(paper, completed_at=AT).signatories.update(state="scan")
    holds(*rows_of(lists.ACTS, w.place), is_signed=True)
    unless(lambda: not queries.listed_acts().get().lacks_signature, paper.signatories.last(), state="declined")


def test_an_act_on_paper_has_none_of_the_words_of_the_draft(w):
    file = keep_text(w, "Acta")
    actions.write_act(words={"opening": "Bienvenida."}, knows_approval=True, **w.by)
    act = actions.keep_paper_act(file=file, legal_basis="artículo 9", **w.by)
    stated(act, "paper-act-kept", text=act.sha256, original=file.original_id)
    holds(act.document, kind="paper", legal_basis="artículo 9", original_sha256=file.original_id, approved_by=None)
    assert [one for one in ("Bienvenida", "Signature sheet") if one in act.text] == []
    assert [queries.keep_originals([file.pk], one) for one in (w.keeper, w.citizen)] == [[file.pk], []]
    assert actions.add_addendum(act=act, values=worlds_acts.CORRECTION | {"says": "Otra cosa"}, **w.who).number == 1
    unless(lambda: "acta-firmada.txt" in dict(package.lay_out_package(reread(act))), file, is_private=True)


def test_each_annexed_pdf_is_bound_while_its_bytes_and_pages_fit(w, monkeypatch):
    file = keep_text(w, "Uno")
    size = put(file.public_copy, media_type="application/pdf").size
    w.session.papers.create(title="Anexo", file=file)
    monkeypatch.setattr(binding.files, "open", lambda _copy: BytesIO(make_pdf()))

    def count(most_bytes, most_pages):
        with patch.multiple(binding, MOST_BYTES=most_bytes, MOST_PAGES=most_pages), ExitStack() as held:
            return len(list(binding._open_files([{"number": n, "file": file.public_id} for n in range(3)], held)))

    assert count(2 * size, 9) == count(9 * size, 2) == 2
    unless(partial(count, size, 1), file, is_private=True)


def keep_text(w, words):
    said = {"title": words, "credit": "Coalición", "licence": Licence.OFFICIAL_TEXT, "dated_on": None}
    return keep_file(upload=upload(words), tenant=w.place.urn, **said, **w.who)


def test_its_package_and_its_bound_copy_hold_the_annexes_that_are_public_now(w, monkeypatch):
    public, private, named = keep_text(w, "Uno"), put(keep_text(w, "Dos"), is_private=True), letter(w, AT, "SC/1")
    things = ({"file": public}, {"file": private}, {"letter": named}, {"letter": named}, {"url": "/nl/"})
    w.agreement.papers.set(w.session.papers.create(title="A", **one) for one in things)
    act = actions.freeze_act(**w.by)
    actions.add_addendum(act=act, values=worlds_acts.CORRECTION, **w.who)
    annexes, held = act.document["annexes"], dict(package.lay_out_package(act))
    assert each(annexes, "kind") == ["file", "file", "letter", "page"]
    assert act.document["agreements"][0]["annexes"] == [1, 2, 3, 3, 4]
    stems = {stem + end for stem in ("acta", "adendas/adenda-1") for end in (".pdf", ".json", ".html", "-firmas.json")}
    assert set(held) == stems | {"LEEME.txt", "SHA256SUMS", "anexos/01-a.txt", "anexos/03-a.json", "anexos/03-a.txt"}
    sums = dict(line.split("  ")[::-1] for line in held["SHA256SUMS"].decode().splitlines())
    assert each(annexes, "sha256") == [sums["anexos/01-a.txt"], None, sums["anexos/03-a.json"], None]
    assert all(private.original_id in one for one in (held["LEEME.txt"].decode(), read_words(act.document)))
    assert b"made after the minutes" not in held["LEEME.txt"]
    binding.bind_act(act)
    said = read_words(w.printed[-1])
    assert [said.count(one) for one in ("la ficha de", "Se designa", "cannot be printed", "Signature sheet")] == [
        1,
        1,
        3,
        1,
    ]
    put(named, is_public=False)
    put(act.instrument, signed=act.instrument.pdf)
    monkeypatch.setattr(package, "MOST_BYTES", 2 * act.instrument.pdf.size)
    left = [name for name, _data in package.lay_out_package(act) if name.endswith(".pdf") or "anexos" in name]
    assert left == ["acta.pdf", "acta-firmada.pdf"]
