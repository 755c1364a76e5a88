"""Seats go to whoever is expected or has come, and latecomers move nobody."""

from __future__ import annotations

from functools import partial

import pytest

from tequio.gatherings.registration.models import Registration
from tequio.kit import clock
from tequio.people.tests.facts import traces
from tequio.people.tests.rows import alter, read_columns
from tequio.training.seating import actions, exports, forms, queries, verdict
from tequio.training.seating.models import Layout, Team
from tequio.training.tests.worlds_school import manage, school
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def sizes(workshop):
    return [[len(members) for _team, members in one.teams] for one in queries.read_room(workshop).tables]


def test_tables_are_arranged_anew_within_their_bounds(world):
    made = world.classroom
    arrange = partial(actions.arrange_tables, workshop=made, **world.by)
    Registration.objects.create(seating=world.class_list, standing="waiting")
    arrange(workshop=world.later, least=30, most=30, teams=6)
    for field, wrong in (
        ("least", {"least": 1}),
        ("most", {"most": 31}),
        ("teams", {"least": 2, "teams": 3}),
        ("teams", {"least": 7, "teams": 7}),
    ):
        with refused("Write a number", field):
            arrange(**wrong)
    manage(world, arrange, least=2, most=7, tables=3)
    assert sizes(made) == [[2, 1], [1, 1], [1, 1]]
    staying = list(made.teams.filter(side=1, table__lt=3))
    arrange(least=2, most=4, teams=1, crowd="arrived")
    assert (sizes(made), list(made.teams.all())) == ([[3], [3]], staying)
    assert read_columns(Layout.objects.get(workshop=made), "least most teams crowd") == (2, 4, 1, "arrived")
    assert traces(made, "training.tables-arranged") == [{"people": 7, "tables": 3}, {"people": 6, "tables": 2}]
    assert queries.name_seats(world.later_list) == {world.guest.pk: "Mesa 1, equipo A"}
    alter(made.gathering, state="reported")
    with denied("has no report"):
        arrange()


def test_latecomers_take_freed_seats_and_then_as_few_new_tables_as_can_be(world):
    made = world.classroom
    for one in (world.later, made):
        actions.arrange_tables(workshop=one, least=2, most=7, tables=1, **world.by)
    manage(world, actions.seat_latecomers, workshop=made)
    before = queries.name_seats(world.class_list)
    del before[world.absent.pk]
    for count, frees, wanted in ((1, True, [7]), (2, False, [7, 2])):
        Registration.objects.bulk_create(
            Registration(seating=world.class_list, has_arrived=True) for _n in range(count)
        )
        actions.seat_latecomers(workshop=made, frees_absent=frees, **world.by)
        assert list(map(sum, sizes(made))) == wanted
    assert before.items() < queries.name_seats(world.class_list).items()
    assert (traces(made, "training.latecomers-seated"), sizes(world.later)) == (
        [{"people": 1}, {"people": 2}],
        [[1, 0]],
    )
    who = queries.read_room(made).find_sitter(world.pupils[0].public_id)
    beside = made.teams.exclude(pk=who.team.pk).get(table=1)
    for team in (who.team, beside, None):
        manage(
            world, actions.move_person, workshop=made, person=who.person.public_id, to=team.public_id if team else ""
        )
        assert queries.read_room(made).find_sitter(who.person.public_id).team == team
    assert traces(made, "training.person-moved") == [{"registration": who.person.public_id}] * 2


@pytest.mark.parametrize(
    ("taken", "late", "spots"),
    [
        ({(1, 1): "bc", (2, 1): "a"}, "a", [(2, 1)]),
        ({(1, 1): "ab", (2, 1): "bcd"}, "aa", [(2, 1), (1, 1)]),
        ({(1, 1): "bcd", (2, 1): "bc"}, "a", [(2, 1)]),
        ({(1, 1): "bcde", (2, 1): "aaa"}, "a", [(2, 1)]),
        ({(1, 1): "a", (1, 2): "b"}, "ac", [(1, 2), (1, 1)]),
        ({(1, 1): "bc", (1, 2): "a"}, "a", [(1, 2)]),
    ],
)
def test_short_tables_are_filled_first_then_those_with_the_fewest_colleagues(taken, late, spots):
    assert verdict.add_seats(taken, late, 2, 4) == spots


def test_the_bounds_of_tables_and_of_pairs():
    assert [list(verdict.list_table_counts(n, 6, 8)) for n in (9, 23, 24, 48)] == [[2], [3], [3, 4], [6, 7, 8]]
    assert verdict.choose_table_count(48, 6, 8) == 7
    assert verdict.count_fewest_pairs("aaaaaaaabb", 3) == 3 + 3 + 1
    assert verdict.deal_seats("baaaa", 2, 2) == [(1, 1), (1, 1), (2, 1), (1, 2), (2, 2)]


def test_a_room_counts_its_colleagues_and_its_short_tables():
    a, b, c, _empty = teams = [
        Team(pk=n, table=table, side=side) for n, (table, side) in enumerate([(1, 1), (1, 2), (2, 1), (3, 1)], 1)
    ]
    sitting = [("Agua", a), ("AGUA", a), ("Agua", b), ("Agua", b), ("", c), ("", c), ("Agua", None)]
    people = [
        queries.Sitter(Registration(pk=n, name="Ana", other_institution=body), team)
        for n, (body, team) in enumerate(sitting, 1)
    ]
    room = queries.Room(Layout(least=4), teams, people)
    assert (room.mixing, room.short_tables) == ({"tables": 6, "teams": 2, "best_tables": 1, "best_teams": 0}, [2])
    rows = list(exports.list_seats(room))
    assert (len(rows), rows[2]) == (6, {"name": "Ana", "institution": "Agua", "table": 1, "team": "B"})
    form = forms.MoveForm({"to": "ninguna"}, room=room, who=people[0])
    assert (form.is_valid(), form.cleaned_data) == (True, {"to": ""})
    assert [len(offered) for _name, offered in form.fields["to"].choices[1:3]] == [3, 4]
