"""The list at the door finds people, notes who arrives, counts them, and forgets who they were."""

from __future__ import annotations

import json
from datetime import datetime, timedelta
from functools import partial
from typing import Any
from unittest.mock import patch

import pytest
from django.test import Client
from django.urls import reverse

from tequio.gatherings.queries import least_counts, offer_counts
from tequio.gatherings.registration import actions, exports, forms, queries, tasks
from tequio.gatherings.registration.models import Seating
from tequio.gatherings.registration.views import door
from tequio.gatherings.tests.worlds_forum import browser, enlist, forum, offer, register, table, walk_in
from tequio.kit import clock
from tequio.people.tests.facts import last_trace
from tequio.people.tests.rows import DAY, put, read_columns
from tests.refusals import denied, refused

PERSONAL = "name plain_name email language needs code other_institution"


@pytest.fixture
def seating(world: Any, at: datetime) -> Seating:
    return offer(world, forum(world, at), at)


def test_a_visitor_is_listed_as_they_wrote_and_only_their_link_cancels(world: Any, at: datetime, seating: Any) -> None:
    met, culture = seating.gathering, world.institutions.culture
    water = table(world, met, at, "Agua")
    typed = {
        "name": " Ána  Uno",
        "email": "ana@example.org".upper(),
        "needs": "Rampa",
        "needs_consent": "on",
        "table": water.pk,
        "sex": "women",
    }
    address = reverse("gatherings:register_invited", args=["nl", met.public_id, "clave"])
    with patch.object(queries.newcomers, "ask") as welcome:
        link = Client().post(address, typed | {"institution": culture.public_id})["Location"]

    ana = seating.registrations.get()
    welcome.assert_called_once_with(ana, "clave", at)
    assert (ana.plain_name, ana.sex, ana.sector, ana.language[:2]) == ("ana uno", "women", "government", "es")
    said = {"name": "Ána Uno", "email": "ana@example.org", "standing": "placed", "needs": "Rampa", "table": "Agua"}
    assert list(exports.list_records([ana])) == [
        said | {"code": ana.spoken_code, "arrived": False, "institution": culture.name}
    ]
    assert queries.registration_by_token(link.split("/")[-2], world.far.jurisdiction) is None
    assert browser(world.liaison).get(met.address("door_csv")).status_code == 403
    put(ana, standing="waiting")
    behind = enlist(seating, 2, standing="waiting")
    assert Client().get(link).context["turn"] == 1
    Client().post(link)
    assert list(seating.registrations.all()) == behind


def test_a_typed_institution_is_taken_from_the_public_directory(world: Any, at: datetime, seating: Any) -> None:
    culture, hidden = world.institutions.culture, put(world.institutions.monitoring, is_listed=False)
    with patch.object(queries.newcomers, "ask") as welcome:
        walk_in(world, seating, at, 1, other_institution=culture.name.upper(), sector="media")
        walk_in(world, seating, at, 1, institution=hidden, other_institution="Café")
        actions.take_notes(
            seating=seating, notes=[{"key": "a", "code": "abc123", "is_undone": False, "name": "Ana"}], **world.by
        )

    rows = seating.registrations.filter(standing="walk-in").values_list("institution", "sector", "other_institution")
    assert (list(rows), welcome.call_count) == ([(culture.pk, "media", ""), (None, "", "Café"), (None, "", "")], 3)
    assert last_trace(seating.gathering) == ("notes-taken", {"people": 1})


def test_people_are_found_by_name_code_or_address_and_by_how_they_stand(seating: Seating) -> None:
    [zoe] = enlist(seating, plain_name="zoe uno", standing="waiting", code="01abcd")
    [eva] = enlist(seating, plain_name="eva uno", standing="waiting", email="eva@example.org")
    [luz] = enlist(seating, plain_name="luz", needs="Rampa")
    [ana] = enlist(seating, plain_name="ana", has_arrived=True)
    enlist(seating, 2, name="", standing="waiting", has_arrived=True)

    for typed in ("UNO zoé", "OLA-BCD", "https://example.org/?q=01abcd"):
        assert list(queries.search_list(seating, typed)) == [zoe]
    assert [list(queries.search_list(seating, typed)) for typed in (eva.email, "-")] == [[eva], []]
    narrowed = {"": [ana, eva, luz, zoe], "espera": [zoe, eva], "faltan": [luz], "llegaron": [ana], "apoyos": [luz]}
    assert {word: list(queries.search_list(seating, "", word)) for word in narrowed} == narrowed
    assert queries.count_list(seating) == {"placed": 2, "waiting": 2, "arrived": 3, "needing": 1, "listed": 6}


def test_an_arrival_is_noted_once_with_its_table_and_can_be_undone(world: Any, at: datetime, seating: Any) -> None:
    met, [ana] = seating.gathering, enlist(seating, standing="waiting", other_institution="Café")
    water = table(world, met, at, "Agua")
    arrive = partial(actions.check_in, registration=ana, **world.by)
    with refused("this event's tables", "table"):
        arrive(table=met.tables.create(number=2, theme="Reservada"))

    assert (arrive(table=water), arrive(table=None), read_columns(ana, "has_arrived table")) == (
        True,
        False,
        (True, water.pk),
    )
    assert last_trace(met) == ("arrival-noted", {"registration": ana.public_id, "has_arrived": True})
    roster = exports.write_roster(seating, at)
    assert [roster["people"][0][one] for one in ("seat", "waits", "institution")] == [str(water), True, "Café"]
    assert (roster["opens"], roster["ends"], exports.write_roster(seating, at + 3 * DAY)["ends"]) == (
        -9 * 3600,
        39 * 3600,
        3600,
    )
    for act in (
        partial(actions.undo_check_in, registration=ana),
        partial(actions.admit_walk_in, seating=seating, values={}),
        partial(actions.take_notes, seating=seating, notes=[]),
    ):
        with denied("opens on the day"):
            act(actor=world.coordination, at=at - DAY)
    actions.undo_check_in(registration=ana, **world.by)
    assert (read_columns(ana, "has_arrived"), last_trace(met)[1]["has_arrived"]) == (False, False)
    undone = {"key": "a" * 10, "code": "abc123", "is_undone": True}
    assert actions.take_notes(seating=seating, notes=[undone], **world.by) == []
    assert forms.NotesForm({"notes": json.dumps([undone] * 200)}).is_valid()


def test_only_those_who_came_to_this_gathering_are_counted(world: Any, at: datetime, seating: Any) -> None:
    met, bodies = seating.gathering, world.institutions
    came = partial(enlist, seating, has_arrived=True, sector="media")
    came(3, institution=put(bodies.culture, merged_into=bodies.participation), sex="women")
    came(4, institution=bodies.participation, sex="women")
    came(2, other_institution="Café")
    came(3, other_institution="cafe")
    enlist(seating, sex="men")
    enlist(offer(world, forum(world, at), at), has_arrived=True)

    told = queries.count_attendance(met)
    assert (told.total, told.sectors, told.sexes) == (12, {"media": 12}, {"women": 7, "": 5})
    assert (told.institutions, list(told.others.values())) == ({bodies.participation: 7}, [5])
    counts = {"sector": {"media": 12}, "sex": {"women": 7}, "municipality": {}}
    assert queries.count_arrivals(met) == {None: {"total": 12, "counts": counts}}
    assert (offer_counts(met), queries.find_attendees(met).count()) == ({"media": {"women": 7, "unsaid": 5}}, 12)
    with patch.object(least_counts, "ask", return_value=[12]):
        assert offer_counts(met) == {"media": {"unsaid": 12}}
    assert offer_counts(put(met, state="reported")) == {}
    came(1, sex="men")
    turnout = [[count for _label, count in side] for _title, side in door._describe_door(seating, [], {})["turnout"]]
    assert turnout == [[7, 5, 1], [13], []]


def test_whoever_came_and_leaves_the_list_stays_counted_without_a_name(world: Any, at: datetime, seating: Any) -> None:
    own, late = (put(register(seating, at, n, needs="Rampa")[0], has_arrived=True) for n in range(2))
    with patch.object(queries.erasers, "ask") as erase:
        actions.cancel_registration(registration=own, has_link=True, **world.by)
    assert (list(erase.call_args.args[0]), read_columns(late, "name")) == ([own], "Vecina 1")
    put(seating.gathering, state="reported")
    actions.cancel_registration(registration=late, **world.by)

    for one in (own, late):
        assert (set(read_columns(one, PERSONAL)), one.links.count()) == ({""}, 0)
    with refused("cancelled or erased"):
        actions.cancel_registration(registration=own, **world.by)


def test_names_go_after_their_last_day_with_all_that_the_absent_said(world: Any, at: datetime, seating: Any) -> None:
    said = {
        "sex": "women",
        "institution": world.institutions.culture,
        "table": table(world, seating.gathering, at, "Agua"),
    }
    [came] = enlist(seating, has_arrived=True, **said, **dict.fromkeys(PERSONAL.split(), "es"))
    absent = register(seating, at, 1, **said)[0]
    other = register(offer(world, forum(world, at, days=1), at), at, 2)[0]
    assert queries.find_expired(at + timedelta(days=30, hours=14)) == []

    with (
        clock.frozen(at + 31 * DAY),
        patch.object(queries.erasers, "ask") as each,
        patch.object(queries.list_erasers, "ask") as whole,
    ):
        tasks.erase_expired_names.call()

    assert (list(each.call_args.args[0]), whole.call_count) == ([came, absent], 1)
    assert (set(read_columns(came, PERSONAL)), read_columns(came, "sex table")) == ({""}, ("women", said["table"].pk))
    assert (read_columns(absent, "name sex institution table"), absent.links.count()) == (("", "", None, None), 0)
    assert (read_columns(other, "name"), other.links.count(), queries.find_expired(at + 31 * DAY)) == (
        "Vecina 2",
        1,
        [],
    )
