"""The term and the words of a call…"""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from types import SimpleNamespace

import pytest
from django.utils import translation
from icalendar import Calendar

from tequio.kit import clock
from tequio.kit.canonical import encode_document
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, SECOND, elsewhere, pick, read_fields, supposing, varying
from tequio.practices import actions, checks, events, exports, forms, policies, queries, slots
from tequio.practices.models import Call
from tequio.practices.tests import worlds
from tequio.practices.tests.letters import hear
from tequio.record.queries import entries_of, trail_of
from tests.refusals import denied, refused


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    made = worlds.open_call(at)
    made.by = {"actor": made.coordination, "at": at}
    translation.activate("en")
    return made


def test_take_in_its_first_and_its_last_second(world: SimpleNamespace, at: datetime) -> None:
    call, place, end = world.call, world.jurisdiction, world.call.closes_at
    for when, phase in ((at - SECOND, "coming"), (at, "open"), (end + SECOND / 2, "open"), (end + SECOND, "closed")):
        with clock.frozen(when):
            assert (call.phase_at(when), bool(policies.is_receiving(call, when))) == (phase, phase == "open")
            assert [one.closes_on for one in queries.invite_to_calls(place, None)] == [end.date()] * (phase == "open")
    with clock.frozen(at):
        for ask in (partial(queries.invite_to_calls, place, None), slots.find_unclosed(place, at.date()).count):
            assert not any(varying(call, ask, "state", "draft", "cancelled"))
            assert not supposing(call, ask, jurisdiction=elsewhere())
    dawn = at.replace(hour=6)
    assert varying(call, slots.find_unclosed(place, at.date()).count, "closes_at", dawn - SECOND, dawn) == [0, 1]
    assert pick(slots.describe_call(call), "on institution") == (at.date(), call.convener_id)


def test_may_fall_on_one_day_but_not_out_of_order(world: SimpleNamespace, at: datetime) -> None:
    day = at.date()
    fit = {"closes_at": at + 14 * 3600 * SECOND} | dict.fromkeys(
        ("results_by", "jury_by", "began_from", "began_until"), day
    )
    draft = worlds.draft(world, at, **fit)
    wrong = {"closes_at": at + SECOND / 2, "results_by": day - DAY, "jury_by": day + DAY, "began_until": day - DAY}
    for field, value in (wrong | {"title": " ", "objective": "", "bases": [], "contact": ""}).items():
        with refused("", field):
            worlds.draft(world, at, **fit | {field: value})
    with refused("closing date has passed"):
        actions.WORKFLOW.publish(item=draft, actor=world.coordination, at=draft.closes_at)


def test_are_the_conveners_and_the_coordinations_while_it_is_a_draft(world: SimpleNamespace, at: datetime) -> None:
    draft = worlds.draft(world, at, convener=world.institutions.culture)
    readers = (world.coordination, world.liaison, world.other_liaison, world.citizen)
    assert [queries.calls_for(one, world.jurisdiction).count() for one in readers] == [2, 2, 1, 1]
    assert not queries.calls_for(world.coordination, elsewhere())
    both, source = [draft.urn, world.call.urn], queries.findable_calls()
    assert [*queries.resolve_urns(both)] == [*source.every()] == [one.urn for one in source.read(both)] == both[1:]
    assert exports.print_call({"public_id": draft.public_id}) is None
    steps = [partial(one, item=draft) for one in (actions.WORKFLOW.publish, actions.WORKFLOW.delete)]
    for act in (*steps, partial(actions.change_call, call=draft, values={})):
        with denied("Only the convener"):
            act(actor=world.other_liaison, at=at)
    change = partial(actions.change_call, call=draft, actor=world.liaison, at=at + DAY)
    for act in (change, partial(actions.WORKFLOW.draft, jurisdiction=world.jurisdiction, actor=world.liaison, at=at)):
        with denied("Only the coordination"):
            act(values={"convener": world.institutions.participation})
    for _twice in range(2):
        change(values={"winners": 1}, revision=0)
    assert read_fields(draft, "winners revision changed_at changes") == (1, 1, at + DAY, [])
    assert (trail_of(draft.urn).count(), entries_of(draft.urn).count()) == (2, 0)
    with denied("delete it"):
        actions.cancel_call(call=draft, reason="Sobra.", **world.by)
    with denied("cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=world.call, **world.by)
    actions.WORKFLOW.delete(item=draft, **world.by)
    assert (Call.objects.get(), trail_of(draft.urn).count()) == (world.call, 3)


def test_change_in_public_with_their_reasons(world: SimpleNamespace, at: datetime) -> None:
    call = worlds.published(world, at, is_extensible=True)
    end, by = call.closes_at, world.by | {"call": call, "reason": "Apagón."}
    assert last_fact(call)[1]["rules"] == encode_document(queries.write_rules(call))[1]
    assert ["closes_at" in queries.write_rules(one) for one in (world.call, call)] == [True, False]
    assert [bool(policies.can_extend_call(world.coordination, call, one)) for one in (at - DAY, end, end + SECOND)] == [
        True,
        True,
        False,
    ]
    assert not any(may(world.liaison, call, at) for may in (policies.can_extend_call, policies.can_cancel_call))
    for field, closes_at in (("closes_at", end), ("results_by", end + 31 * DAY)):
        with refused("", field):
            actions.extend_call(closes_at=closes_at, **by)
    form = forms.ExtensionForm(
        {"closes_at": "2023-07-13", "closes_time": "09:00", "results_by": "2023-09-01", "reason": "Apagón."}, call=call
    )
    assert form.is_valid()
    actions.extend_call(**by | form.arguments)
    assert read_fields(call, "closes_at results_by") == (end + DAY, date(2023, 9, 1))
    assert queries.find_phase(read_fields(call), end + DAY) == "open"
    actions.change_call(values={"title": "Otro"}, **by)
    actions.cancel_call(**by)
    assert last_fact(call) == ("call-cancelled", {"text": queries.write_text(read_fields(call))[1]})
    assert exports.list_changes(read_fields(call)) == [
        "Extended on 12 June 2023; it was to close on 12 July 2023 at 09:00, Central Mexico time: Apagón.",
        "Corrected on 12 June 2023: Apagón.",
        "Cancelled on 12 June 2023: Apagón.",
    ]
    assert [one["status"] for one in Calendar.from_ical(exports.write_calendar(read_fields(call))).walk("VEVENT")] == [
        "CANCELLED"
    ]
    assert not policies.can_change_call(world.coordination, read_fields(call))
    for account in (world.citizen.user, world.citizen.user, None):
        call.applications.create(account=account)
    for event in (events.CallCorrected, events.CallExtended, events.CallCancelled):
        assert [(to, told["change"]["kind"]) for to, told in hear(event, call)] == [
            (world.citizen.user.email, "cancelled")
        ]


def test_count_for_nothing_unless_they_were_signed(world: SimpleNamespace, at: datetime) -> None:
    asked, draft = {"public_id": world.call.public_id}, worlds.draft(world, at)
    assert exports.print_call(asked).title == world.call.title
    Call.objects.update(winners=9, state="published")
    assert (exports.print_call(asked), queries.find_phase(read_fields(draft), at)) == (None, "cancelled")
    with denied("not match the public record"):
        queries.lock_call(world.call)


def test_are_told_each_under_its_own_heading(world: SimpleNamespace) -> None:
    call = world.call
    call.jury_by, call.ceremony_on, call.ceremony, call.mentions = date(2023, 7, 1), date(2023, 9, 1), "Teatro", 0
    assert [said.partition(" 2023")[0] for _what, said in exports.list_dates(call)] == [
        "12 June",
        "12 July",
        "1 July",
        "11 August",
        "1 September",
    ]
    closing, *days = (one.decoded("dtstart") for one in Calendar.from_ical(exports.write_calendar(call)).walk("VEVENT"))
    assert (call.closes_at - closing, days[1:]) == (3599 * SECOND, [call.jury_by, call.results_by, call.ceremony_on])
    assert [one.points for one in exports.list_sections(call)[2:]] == [["Winning practices: 3"], call.bases]
    assert list(checks.state_requirements(Call(components=[], needs_partners=False))) == ["sector", "stage", "evidence"]
    assert list(checks.state_requirements(Call(needs_evidence=False))) == ["sector", "stage", "components", "partners"]
    for said, words in (
        ({"began_from": call.jury_by}, "1 July 2023 or later"),
        ({"began_until": call.jury_by}, "1 July 2023 or earlier"),
        ({"sectors": ["media"]}, "These sectors"),
    ):
        assert words in str(checks.state_requirements(Call(**said)))
    assert (checks.take_words("a", "b\nc"), checks.take_words("a", "b\nc", 3)) == ("b c", "b\nc")
