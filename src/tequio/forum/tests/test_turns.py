"""Turns and contact points hold from their first day to their last."""

from __future__ import annotations

from datetime import date
from functools import partial

import pytest

from tequio.formalities.tests.checks import (
    AT,
    TODAY,
    each,
    holds,
    in_silence,
    offered,
    saved,
    shown,
    stated,
    traced,
    unless,
    what_if,
)
from tequio.forum.queries import keeps
from tequio.forum.rotation import actions, exports, forms, queries, slots, views
from tequio.forum.rotation.actions import _cut_turns
from tequio.forum.tests import halls
from tequio.forum.tests.worlds_governance import rotate
from tequio.kit.canonical import encode_document
from tequio.people.tests.rows import DAY, clone, put, reread
from tests.refusals import refused

w = halls.idle


def test_turns_are_counted_from_the_very_first_day():
    def cut(last):
        return [f"{one:%d/%m}-{other:%d/%m}" for one, other in _cut_turns(date(2023, 1, 31), last, 1)]

    assert cut(date(2023, 3, 30)) == ["31/01-27/02", "28/02-30/03"]
    assert cut(date(2023, 3, 31)) == ["31/01-27/02", "28/02-30/03", "31/03-31/03"]


@pytest.mark.slow
def test_a_plan_has_its_limits_and_cuts_the_earlier_one_on_the_eve(w):
    for wrong, words, field in (
        ({"months": 49}, "between 1 and 48", "months"),
        ({"seats": w.seats[:1]}, "at least two", "seats"),
        ({"seats": w.seats * 2}, "each once", "seats"),
        ({"months": 1, "ends_on": date(2028, 2, 1)}, "at most 60", "ends_on"),
    ):
        with refused(words, field):
            rotate(w, AT, **wrong)
    rotation, last = rotate(w, AT, months=1, ends_on=date(2027, 12, 31)), date(2023, 1, 31)
    again = partial(rotate, w, AT + DAY, seats=w.seats, months=48, starts_on=last, ends_on=last, reason="Cambió.")
    with refused("Somebody else"):
        again(revision=0)
    saved(again(revision=1), revision=2, changed_at=AT + DAY)
    told = queries.rotation_document(reread(rotation))
    holds(told, months=48, duties=["Convocar", "Comunicar"], reason="Cambió.")
    assert [tuple(one.values()) for one in told["turns"]] == [
        (w.seat.urn, "2023-01-01", "2023-01-30"),
        (w.seats[0].urn, "2023-01-31", "2023-01-31"),
    ]
    stated(rotation, "rotation-planned", body=w.body.urn, text=encode_document(told)[1])
    assert each(again(starts_on=TODAY, ends_on=TODAY).turns.all(), "ends_on") == [last - DAY, last, TODAY]


def test_a_turn_is_handed_to_the_very_next_after_its_first_day(w):
    rotation, hand = (
        rotate(w, AT),
        partial(actions.hand_over, body=w.body, on=date(2023, 6, 30), reason="Veda.", **w.who),
    )
    first, second, third = rotation.turns.all()
    helms = [queries.find_helm(rotation, day) for day in (first.ends_on, second.starts_on)]
    assert helms == [queries.Helm(first, second), queries.Helm(second, third)]
    with refused("after its first", "on"):
        hand(on=first.starts_on)
    with refused("none after it"):
        what_if(hand, w.seats[2], ends_on=first.ends_on)
    hand()
    stated(rotation, "coordination-handed-over", on="2023-06-30")
    put(w.seat, starts_on=TODAY, ends_on=TODAY)
    unless(partial(keeps, w.other_liaison, w.body), w.seat, starts_on=TODAY + DAY, ends_on=TODAY - DAY)
    unless(lambda: queries.find_helm(rotation, TODAY).now, w.seat, ends_on=TODAY - DAY)


def test_the_form_begins_with_the_chosen_seat_and_goes_on_from_the_next_turn(w):
    form = partial(forms.RotationForm, body=w.body, rotation=None, today=TODAY)
    sent = {
        "seats": each(w.seats, "pk"),
        "first": w.seat.pk,
        "starts_on": TODAY,
        "ends_on": TODAY,
        "months": "3",
        "revision": 0,
    }
    assert (good := form(sent)).is_valid()
    holds(good.arguments, seats=[*w.seats[1:], w.seats[0]], months=3)
    assert list(form(sent | {"seats": sent["seats"][::2]}).errors) == ["first"]
    holds(
        form(rotation=rotate(w, AT)).initial, first=w.seats[2].pk, starts_on=date(2023, 7, 1), ends_on=date(2024, 6, 30)
    )
    unless(lambda: w.seat in offered(form(), "seats"), put(w.seat, ends_on=TODAY), ends_on=TODAY - DAY)


def test_a_desk_hears_of_a_turn_thirty_days_ahead_and_of_a_missing_contact(w):
    owed = partial(slots.list_duties, w.other_liaison, AT)
    unless(owed, w.body, kind="secretariat", is_public=False)
    unless(owed, put(w.seat, starts_on=TODAY, ends_on=TODAY), starts_on=TODAY + DAY, ends_on=TODAY - DAY)
    put(w.seat, starts_on=None, ends_on=None)
    put(w.body, kind="secretariat")
    rotate(w, AT)
    dues = [each(slots.list_duties(w.other_liaison, AT + n * DAY), "due") for n in (-13, -12, 18, 19)]
    assert dues == [[], [date(2023, 6, 30)], [date(2023, 6, 30)], []]
    for day, ends, starts in (
        (date(2024, 1, 1), date(2024, 6, 30), None),
        (date(2023, 12, 31), None, date(2024, 1, 1)),
    ):
        holds(
            *queries.seats_owing(w.seat.institution_id, day), turn_ends=ends, turn_starts=starts, is_followed=not ends
        )


def test_a_contact_point_is_for_members_unless_it_is_public_and_serves(w):
    def seen(actor):
        page = shown(views.show_contacts, actor, w.place, w.body.public_id)
        return list(exports.list_contacts(member for member, _may in page.members))

    said = {"role": "Enlace", "channel": "phone", "value": "000 0000", "starts_on": TODAY, "ends_on": TODAY}
    save = partial(actions.save_contact_point, seat=clone(w.seat, label="Otro"), **w.who)
    with refused("seven digits", "value"):
        save(values=said | {"value": "000 000"})
    point = save(values=said)
    assert seen(w.keeper) == seen(w.civil_society) == [said | {"institution": w.seat.label}]
    assert each(queries.list_members(w.body, TODAY), "is_lacking") == [True, False, True]
    with in_silence():
        save(point=point, values=said)
    point = save(point=point, values=said | {"is_public": True})
    traced(w.body, "contact-point-saved", after={"seat": point.seat.urn, "is_public": True})
    unless(partial(seen, w.monitoring), point, is_public=False, starts_on=TODAY + DAY, ends_on=TODAY - DAY)
    actions.erase_contact_point(point=point, **w.who)
    assert seen(w.keeper) == []
