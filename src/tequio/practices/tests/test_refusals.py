"""In a call for practices, and in their bank…"""

from __future__ import annotations

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse

from tequio.people.tests import worlds as people
from tequio.plans.tests import worlds as plans
from tequio.practices.applications import actions as applying
from tequio.practices.bank.forms import SheetForm
from tequio.practices.bank.models import PracticeSheet
from tequio.practices.bank.vocab import PracticeKind
from tequio.practices.forms import CallForm
from tequio.practices.juries import actions as seating
from tequio.practices.juries.actions import forming
from tequio.practices.juries.vocab import BEST_MARK
from tequio.practices.rulings import actions as rulings
from tequio.practices.rulings.queries import read_final
from tequio.practices.scoring import actions as scoring
from tequio.practices.tests import worlds, worlds_bank, worlds_rulings
from tequio.practices.tests import worlds_scoring as juries
from tequio.web.templatetags.tequio import is_optional
from tests.refusals import denied, refused

pytestmark = pytest.mark.django_db
DAY = timedelta(days=1)


def test_no_institution_of_another_place_convenes_applies_judges_or_has_a_sheet(at) -> None:
    world, foreign = worlds.open_call(at), people.mexico(at).institutions.culture
    by = {"actor": world.coordination, "at": at}
    jury = seating.set_jury_rules(call=world.call, values={"scores_due": at.date() + 31 * DAY}, **by)
    with refused("from this government's directory", "convener"):
        worlds.draft(world, at, convener=foreign)
    with refused("from this government's directory", "institution"):
        worlds.drafted(world.call, world.citizen, at, institution=foreign)
    with refused("from the directory", "institution"):
        seating.add_seat(jury=jury, institution=foreign, email="jurado@example.org", **by)
    with refused("from this government's directory", "institution"):
        worlds_bank.draft(world, at, institution=foreign)


def test_a_guide_needs_its_address_and_the_ceremony_follows_the_closing(at) -> None:
    world = people.nuevo_leon(at)
    with refused("where it can be seen", "guide_url"):
        worlds.draft(world, at, guide_title="Guía")
    with refused("ceremony must be after the closing", "ceremony_on"):
        worlds.draft(world, at, ceremony_on=at.date() + 29 * DAY)
    worlds.draft(world, at, ceremony_on=at.date() + 30 * DAY)


def test_evidence_needs_a_kind_a_title_consent_and_room_and_a_link_is_no_file(at, monkeypatch) -> None:
    monkeypatch.setattr(applying, "MOST_ATTACHMENTS", 2)
    world = worlds.open_call(at)
    draft = worlds.drafted(world.call, world.citizen, at)
    attach = partial(applying.attach_evidence, application=draft, **worlds.LINK, actor=world.citizen, at=at)
    for field, value, words in (
        ("kind", "rumour", "what kind of evidence"),
        ("title", " ", "in one sentence"),
        ("title", "a" * (applying.LONGEST_LINE + 1), "in one sentence"),
        ("has_consent", False, "Before you hand in the evidence, get permission from anyone who appears in it"),
    ):
        with refused(words, field):
            attach(**{field: value})
    address = reverse("practices:attachment", args=["nl", draft.public_id, attach().public_id])
    with refused("up to 2 items"):
        attach()
    assert worlds.browse(world.citizen).get(address).status_code == 404


def test_an_application_needs_a_title_and_is_admitted_once_sent_with_a_reason(at) -> None:
    world = worlds.open_call(at)
    with refused("Write something", "title"):
        worlds.drafted(world.call, world.citizen, at, title=" ")
    draft = worlds.drafted(world.call, world.citizen, at)
    admit = partial(applying.decide_admission, application=draft, is_admitted=True, actor=world.coordination, at=at)
    with denied("has not been sent"):
        admit(reason="Cumple.")
    applying.submit_application(application=draft, actor=world.citizen, at=at)
    with refused("Give the reason", "reason"):
        admit(reason=" ")


def test_a_sheet_replicates_only_a_national_commitment_and_a_proactive_one_needs_an_institution(at) -> None:
    world = plans.nuevo_leon(at)
    with refused("of a national plan", "commitment"):
        worlds_bank.draft(world, at, scope="state", relation="replicates", commitment=world.lab)
    with refused("from this government's directory", "institution"):
        worlds_bank.draft(world, at, **worlds_bank.PROACTIVE, institution=None, author="Casa del Teatro")


def test_a_jury_is_formed_for_a_public_call_and_scores_after_its_closing(at) -> None:
    world = worlds.open_call(at)
    form = partial(seating.set_jury_rules, values={"scores_due": at.date() + 30 * DAY}, actor=world.coordination, at=at)
    with denied("Publish the call before"):
        form(call=worlds.draft(world, at))
    with refused("after the call closes", "scores_due"):
        form(call=world.call)


def test_a_jury_has_only_so_many_seats_and_nobody_takes_two(at, monkeypatch) -> None:
    world = juries.seated(at)
    fifth = {"institution": world.institutions.coordination, "email": "quinta@example.org", "reason": "Faltaba."}
    add = partial(seating.add_seat, jury=world.jury, **fifth, actor=world.coordination, at=at)
    monkeypatch.setattr(forming, "MOST_SEATS", 4)
    with refused("at most 4 members"):
        add()
    monkeypatch.setattr(forming, "MOST_SEATS", 5)
    with denied("Nobody can hold two seats"):
        juries.accept(add(), world.jurors[0], at)


def test_the_convener_removes_a_seat_with_a_public_reason_while_enough_remain(at) -> None:
    world = juries.seated(at)
    seats = list(juries.reread(world.jury).seats.all())
    remove = partial(seating.remove_seat, reason="Declinó.", actor=world.coordination, at=at)
    with denied("Only the convener"):
        remove(seat=seats[0], actor=world.jurors[1])
    remove(seat=seats[0])
    remove(seat=seats[1])
    with refused("at least 2 members"):
        remove(seat=seats[2])
    jury = juries.reread(world.jury)
    assert set(jury.seats.all()) == set(seats[2:])
    assert [(one["institution"], one["reason"]) for one in jury.amendments] == [
        (one.institution.urn, "Declinó.") for one in seats[:2]
    ]


def test_the_best_mark_of_a_rubric_has_its_bounds(at) -> None:
    world = juries.seated(at)
    for best in (0, BEST_MARK + 1):
        with refused("whole number from 1 to", "best_mark"):
            juries.prepare(world.jury, world.jurors, at, best_mark=best)


def test_each_criterion_gets_a_whole_mark_of_the_scale(at) -> None:
    world = juries.scoring(at)
    for marks in ([5], [5, 11], [-1, 5], [5, 5.5], [True, 5]):
        with refused("whole mark from 0 to 10"):
            scoring.save_scorecards(
                jury=world.jury, drafts={world.applications[1]: {"marks": marks}}, actor=world.jurors[0], at=at
            )


def test_an_application_that_awaits_admission_is_not_scored_and_holds_back_the_ballots(at) -> None:
    world = juries.scoring(at)
    waiting = worlds.submitted(world.call, world.citizen, at - 2 * DAY)
    by = {"jury": world.jury, "actor": world.jurors[0], "at": at}
    with denied("does not compete"):
        scoring.save_scorecards(drafts={waiting: {"marks": [5, 5]}}, **by)
    with denied("still await admission"):
        scoring.seal_ballot(**by)


def test_no_ballot_is_sealed_over_an_application_that_was_altered(at) -> None:
    world = juries.nearly_in(at)
    altered = world.applications[1]
    world.call.applications.filter(pk=altered.pk).update(results="Mil calles.")
    with refused(f"have to be restored: {altered.folio}."):
        scoring.seal_ballot(jury=world.jury, actor=world.jurors[0], at=at)


def test_a_jury_does_not_close_by_leaving_void_what_was_never_offered(at) -> None:
    world = juries.revealed(at)
    for void in ({"void_prizes": [world.call.winners + 1]}, {"void_mentions": world.call.mentions + 1}):
        with refused("that the call offers can be void"):
            juries.close(world.jury, world.jurors, at, **void)
    with denied("not reached its final order"):
        read_final(world.call)


@pytest.mark.slow
def test_a_ruling_rests_on_what_was_sent_and_comes_before_its_ceremony(at) -> None:
    world = worlds.open_call(at - 31 * DAY)
    sent = worlds.admitted(world, world.call, world.citizen, at - 31 * DAY)
    juries.judge(world, world.call, at)
    ruling = worlds_rulings.sign(worlds_rulings.frozen(world, world.call, at), at)
    by = {"ruling": ruling, "actor": world.coordination, "at": at}
    announce = partial(rulings.set_ceremony, ceremony="Entrega", venue="Teatro", **by)
    with denied("no diplomas to hand over"):
        announce(ceremony_on=at.date())
    world.call.applications.update(results="Mil calles.")
    with refused(f"must be restored first: {sent.folio}."):
        rulings.publish_ruling(**by)
    world.call.applications.update(results=sent.results)
    rulings.publish_ruling(**by)
    with refused("not before the ruling", "ceremony_on"):
        announce(ceremony_on=at.date() - DAY)
    assert announce(ceremony_on=at.date()).ceremony_on == at.date()


def test_what_may_be_demanded_is_not_called_optional(db, at) -> None:
    world = people.nuevo_leon(at)
    sheet = PracticeSheet(jurisdiction=world.jurisdiction, kind=PracticeKind.values[0])
    optional = {one.name for one in SheetForm(None, sheet=sheet, actor=world.coordination) if is_optional(one)}
    assert optional & {"tags", "author", "relation", "commitment", "commitment_name", "commitment_url"} == {"tags"}
    assert "guide_url" in CallForm.NEEDED
