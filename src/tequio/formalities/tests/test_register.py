"""Who reads a letter, on whose desk it stands, and what is kept and stated of each change."""

from __future__ import annotations

from datetime import time
from functools import partial

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.files.models import File
from tequio.formalities.correspondence import actions, forms, lists, papers, policies, queries, slots
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.views import reading
from tequio.formalities.tests import desks, worlds_letters
from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    deny_all,
    each,
    holds,
    in_silence,
    offered,
    rows_of,
    saved,
    shown,
    stated,
    traced,
    unless,
)
from tequio.formalities.tests.worlds_letters import registered
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.policy import Refused
from tequio.people.queries import Bequest
from tequio.people.tests.rows import DAY, HOUR, clone, put, reread
from tests.refusals import denied, refused

w = desks.office
MAIL = "una@example.org"


def turn(w, corrects=None, **values):
    return actions.route_letter(
        values={"office": w.other_liaison.office, "on": TODAY} | values, corrects=corrects, **w.by
    )


def test_a_letter_is_read_by_its_institution_the_filing_office_and_whom_it_was_rightly_turned_to(w):
    def who(ask):
        actors = (SYSTEM, w.coordination, w.liaison, w.other_liaison, w.monitoring, w.far.coordination, w.citizen)
        return "".join("x" if ask(one) else "." for one in actors)

    routing = turn(w, turn(w, office=w.monitoring.office), reason="Era de otra.")
    file = actions.attach_file(upload=SimpleUploadedFile("a.txt", b"Uno"), title="Anexo", **w.by)
    assert who(lambda one: policies.can_keep_templates(one, w.place)) == "xx....."
    assert who(lambda one: policies.can_register_letters(one, w.place)) == "xxxxx.."
    assert (
        who(lambda one: policies.can_keep_letter(one, w.letter))
        == who(partial(queries.files_kept, [file.pk]))
        == "xxx...."
    )
    assert (
        who(lambda one: queries.letters_for(one, w.place))
        == who(partial(queries.files_visible, [file.pk]))
        == "xxxx..."
    )
    put(w.letter, is_public=True)
    for ask in (
        lambda one: queries.letters_in_hand(one, w.place),
        partial(queries.files_in_hand, [file.pk]),
        lambda one: queries.letters_for(one, w.place).get().is_in_hand,
        lambda one: policies.can_route_letter(one, w.letter),
        lambda one: policies.can_settle_routing(one, routing),
    ):
        assert who(ask) == "xxxx..."
    assert not policies.can_route_letter(w.other_liaison, clone(w.letter))
    with denied("holds this letter"):
        actions.route_letter(values={}, corrects=routing, **w.by | {"actor": w.other_liaison})
    assert queries.letters_of_files([file.pk])[file.pk].title == "SC/1"
    things = {
        "jurisdiction": w.place,
        "unit": w.unit,
        "institution": w.unit.institution,
        "routing": routing,
        "note": routing,
        "file": file,
    }
    for letter in (put(w.letter, is_public=False), clone(w.letter, unit=w.unit, state="draft")):
        things["bequest"] = Bequest(w.institutions.culture, w.institutions.participation, "", TODAY)
        deny_all(actions, w.far.coordination, letter=letter, template=queries.list_templates(w.place)[0], **things)


def test_each_state_of_a_letter_allows_its_own_steps(w):
    for may, states in (
        (policies.can_note_letter, "filed"),
        (policies.can_change_letter, "draft filed"),
        (actions.WORKFLOW.can_delete, "draft"),
        (actions.WORKFLOW.can_publish, "filed voided"),
        (policies.can_issue_letter, "draft filed"),
        (policies.can_request_signature, "filed"),
    ):
        letters = [Letter(jurisdiction=w.place, unit=w.unit, state=one) for one in ("draft", "filed", "voided")]
        assert [one.state for one in letters if may(w.coordination, one)] == states.split()
    assert not policies.can_issue_letter(w.coordination, w.letter)
    issued = Letter(jurisdiction=w.place, folio_id=1)
    assert [bool(policies.can_attach_file(w.coordination, issued, is_scan=one)) for one in (True, False)] == [
        True,
        False,
    ]
    gone = put(w.institutions.culture, ended_on=TODAY)
    put(w.letter, state="draft", unit=put(w.unit, institution=gone))
    for row, change in ((gone, {"ended_on": None}), (w.letter, {"state": "filed"})):
        unless(partial(actions.WORKFLOW.can_delete, w.coordination, w.letter), row, **change)


def test_a_routing_waits_until_it_is_seen_to_answered_or_corrected(w):
    said = {"instruction": "Contestar", "due_on": TODAY + DAY, "time": time(9, 5, 30)}
    routing, desk = turn(w, **said), partial(slots.list_turned_letters, w.other_liaison, AT)
    traced(w.letter, "letter-kept", data={"what": "routed"})
    saved(turn(w, **said), pk=routing.pk, time=time(9, 5), post=w.other_liaison.office.full_title)
    holds(*desk(), due=TODAY + DAY, about="Contestar", kind="Letter referred to you")
    unless(desk, w.letter, state="voided")
    unless(desk, clone(w.letter, answers=w.letter, state="draft"), state="filed")
    assert list(lists.REGISTER.find(w.place, reader=w.coordination, waiting="yes")) == [w.letter]
    assert not lists.REGISTER.find(w.place, reader=w.monitoring)
    for outcome in ("Hecho.", "Otra vez."):
        saved(actions.settle_routing(routing=routing, outcome=outcome, **w.who), outcome="Hecho.", seen_on=TODAY)
    assert desk() == []
    again = turn(w, **said)
    assert again != routing
    with refused("Write something", "reason"):
        turn(w, again)
    saved(turn(w, again, office=None, post="Jurídico", reason="Otra."), corrects=again, reason="Otra.")
    assert desk() == []
    assert turn(w, **said) != again


def test_what_waited_for_an_institution_that_ended_is_turned_again_with_its_last_day(w):
    old, gone = turn(w, on=TODAY - DAY, due_on=TODAY - DAY), w.other_liaison.office.institution
    again = partial(turn, w, old, office=w.liaison.office, due_on=old.due_on, reason="Terminó.")
    with refused("deadline cannot be before", "due_on"):
        again()
    unless(partial(slots.list_turned_letters, w.coordination, AT), put(gone, ended_on=TODAY), ended_on=None)
    assert not any(slots.list_turned_letters(one, AT) for one in (w.liaison, w.far.coordination))
    unless(lambda: old.is_stranded, old, seen_on=TODAY)
    with refused("no longer exists", "office"):
        turn(w)
    with refused("deadline cannot be before", "due_on"):
        again(due_on=TODAY - 2 * DAY)
    form = forms.RoutingForm(letter=w.letter, corrects=old, initial={"on": TODAY})
    holds(form.initial, office=None, post="", on=TODAY, due_on=old.due_on)
    assert len(offered(form, "office")) == 4
    saved(again(), due_on=TODAY - DAY)


def test_the_first_stamp_that_stands_dates_its_receipt(w):
    def stamp(days, **more):
        said = {"office": "Ventanilla", "on": TODAY - days * DAY, "annexes": MAIL, "reason": "Errata."}
        return actions.stamp_letter(values=said, **w.by | more)

    put(w.letter, is_public=True, answers=w.far.letter)
    with refused("has not come", "on"):
        stamp(-1, at=AT + 14 * HOUR)
    with refused("the date cannot be earlier", "on"):
        stamp(6)
    wrong = stamp(5)
    stamp(0)
    stamp(3, corrects=wrong)
    stated(w.letter, "letter-amended", what="stamped", text=queries.write_text(w.letter)[1])
    with refused("corrected this already"):
        stamp(0, corrects=wrong)
    turn(w, on=TODAY - 3 * DAY, post="Jurídico")
    holds(*rows_of(lists.LETTERS, w.place), received_on=TODAY - 3 * DAY, answers=w.far.letter.urn)
    told = queries.tell_letter(w.letter)
    assert each(told["stamps"], "state") == ["corrected", "standing", "standing"]
    holds(told["stamps"][2], office="Ventanilla", annexes="[…]", reason="Errata.", on="2023-06-09")
    holds(*told["routings"], post="Jurídico")
    holds(told, answers=w.far.letter.urn, dated_on="2023-06-07", direction="in", state="filed")
    assert [len(lines) for lines, *_rest in queries.describe_notes(w.letter)] == [5, 4, 5, 3]
    assert [MAIL in str(papers.build_stamped_copy(w.letter, is_whole=one)) for one in (True, False)] == [True, False]
    assert MAIL not in str(papers.print_letter({"public_id": w.letter.public_id}))
    assert MAIL not in str(shown(reading.show_letter, w.citizen, w.place, w.letter.public_id).notes)
    assert stamp(5) != wrong


def test_a_number_is_found_however_it_is_spelled_and_a_letter_without_one_by_its_words(w):
    keys = [queries.normalise_number(one) for one in ("Oficio núm. SEA- CPC-/001/2020", "S/N", "A 00 no")]
    assert keys == ["seacpc/1//2020/", "", "a/0/no"]
    unless(lambda: list(queries.find_by_number(w.place, "sc-01")), w.letter, state="voided", number_key="")
    with refused("register already", "number"):
        registered(w, AT, number="sc-01")
    said = worlds_letters.SAID | {"number": "sc-01", "direction": "out", "cited_in": w.letter, "initials": "a" * 120}
    made = actions.register_letter(jurisdiction=w.place, values=said, is_other=True, **w.who)
    saved(made, **said, office=w.coordination.office)
    traced(made, "letter-filed")
    reply = clone(made, answers=w.letter, cited_in=None, number_key="")
    page = shown(reading.show_letter, w.coordination, w.place, w.letter.public_id)
    holds(page, cited=[made], replies=[reply], alike=[made], answered=None, citing=None)
    holds(shown(reading.show_letter, w.liaison, w.place, w.letter.public_id), cited=[], replies=[], alike=[])
    alike = partial(queries.find_duplicates, clone(reply), w.coordination)
    unless(alike, reply, subject="Otro", sender="Otra", dated_on=TODAY, state="voided")
    assert not queries.find_by_number(w.place, "s/n")
    put(w.letter, is_public=True, text=MAIL)
    asked = [
        {"text": "sc 001"},
        {"text": "suplente"},
        {"text": MAIL},
        {"text": "s/n zz"},
        {"year": "2023"},
        {"year": "2022"},
    ]
    assert [len(lists.LETTERS.find(w.place, **one)) for one in asked] == [1, 1, 0, 0, 1, 0]
    assert list(lists.REGISTER.find(w.place, reader=w.liaison, text=MAIL)) == [w.letter]


def test_a_public_letter_changes_with_a_reason_and_each_change_is_stated_once(w):
    publish, withdraw = (
        partial(actions.WORKFLOW.publish, item=w.letter, **w.who),
        partial(actions.WORKFLOW.withdraw, item=w.letter, reason="Datos.", **w.who),
    )
    stated(publish(), "letter-published", text=queries.write_text(w.letter)[1])
    with in_silence():
        publish()
        actions.change_letter(values={}, revision=9, **w.by)
    with pytest.raises(Refused):
        actions.change_letter(values={"text": MAIL}, **w.by)
    letter = actions.change_letter(values={"text": MAIL, "subject": MAIL, "number": "SC/2"}, reason="Errata.", **w.by)
    saved(letter, text=MAIL, number_key="sc/2/", reason="Errata.", revision=1, dated_on=TODAY - 5 * DAY)
    stated(letter, "letter-amended", what="corrected")
    source = queries.findable_letters()
    holds(*source.read([letter.urn]), title="SC/2: […]", text=f"{letter.sender}\n[…]")
    for ask in (
        partial(queries.resolve_urns, [letter.urn]),
        partial(papers.print_letter, {"public_id": letter.public_id}),
        lambda: letter.urn in source.every(),
        lambda: letter in queries.public_letters(),
    ):
        unless(ask, letter, is_public=False)
    saved(withdraw(), is_public=False, withdrawal="Datos.")
    stated(letter, "letter-withdrawn", why=hash_text("Datos."))
    with in_silence():
        withdraw()
    saved(publish(), withdrawal="")
    saved(actions.void_letter(reason="Doble.", **w.by), state="voided", reason="Doble.")
    stated(letter, "letter-amended", what="voided")


def test_a_file_is_told_by_its_hash_and_erased_with_a_reason_or_with_its_draft(w):
    def attach(data, **more):
        return actions.attach_file(upload=SimpleUploadedFile("a.txt", data), title=MAIL, **w.by | more)

    put(w.letter, is_public=True)
    scan, annex, other = attach(b"Uno", is_scan=True), attach(b"Dos"), attach(b"Tres")
    stated(w.letter, "letter-amended", what="file-added")
    holds(scan, dated_on=w.letter.dated_on, credit=w.letter.sender)
    assert [tuple(one.values()) for one in queries.tell_letter(reread(w.letter))["annexes"][:2]] == [
        ("scan", "[…]", scan.original_id),
        ("annex", "[…]", annex.original_id),
    ]
    assert "1. […]" in str(papers.build_letter(w.letter, is_whole=False))
    for file in (scan, annex):
        actions.remove_file(file=file, reason="Sobraba.", **w.by)
    saved(w.letter, scan=None, reason="Sobraba.", revision=5)
    stated(w.letter, "letter-amended", what="file-removed")
    with in_silence():
        actions.remove_file(file=other, **w.far.by)
    assert list(File.objects.all()) == [other]
    attach(b"Uno", is_scan=True)
    actions.WORKFLOW.delete(item=put(w.letter, state="draft"), **w.who)
    assert (File.objects.count(), w.place.letters.count()) == (0, 0)
    traced(w.letter, "letter-deleted")
