"""Tables mix institutions as well as can be, and keep their bounds."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import combinations, product
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.gatherings.registration import actions as registration
from tequio.gatherings.tests.worlds_forum import browser, offer, register, walk_in
from tequio.kit import clock
from tequio.training.seating import actions, queries, verdict
from tequio.training.tests import worlds
from tests.chance import dice


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = worlds.nuevo_leon(at)
    world.workshop = worlds.announced(world, at)
    world.seating = offer(world, world.workshop.gathering, at, places=60)
    world.by = {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        world.staff = browser(world.coordination)
        yield world


def pairs(bodies: Any, groups: Any) -> int:
    return sum(n * (n - 1) // 2 for n in Counter(zip(bodies, groups, strict=True)).values())


def fewest(bodies: list[str], groups: int) -> int:
    """Let each institution have the room to itself, and each person join the fewest colleagues: none does better."""
    met = 0
    for people in Counter(bodies).values():
        sizes = [0] * groups
        for _one in range(people):
            met += min(sizes)
            sizes[sizes.index(min(sizes))] += 1
    return met


def come(world: Any, count: int) -> None:
    for n in range(count):
        walk_in(world, world.seating, world.by["at"], 1, name=f"<b>Persona {n}", other_institution=f"Oficina {n % 4}")


def seats(world: Any) -> dict[str, Any]:
    return {one.person.public_id: one.team for one in queries.read_room(world.workshop).seated}


def sizes(world: Any) -> list[int]:
    return [one.size for one in queries.read_room(world.workshop).tables]


@pytest.mark.slow
def test_a_thousand_random_rooms_keep_every_bound_and_mix_as_well_as_can_be() -> None:
    chance = dice(115)
    for _room in range(1000):
        people, kinds = chance.choice([6, 7, 8, *range(12, 17), *range(18, 300)]), chance.randint(1, 40)
        skew = chance.random() * 2
        bodies = chance.choices([str(n) for n in range(kinds)], [(n + 1) ** -skew for n in range(kinds)], k=people)
        count = chance.choice([verdict.choose_table_count(people, 6, 8), *verdict.list_table_counts(people, 6, 8)])

        teams = verdict.deal_seats(bodies, count, 2)

        tables = [table for table, _side in teams]
        assert set(teams) == set(product(range(1, count + 1), (1, 2)))
        assert set(Counter(tables).values()) <= {6, 7, 8}
        assert set(Counter(teams).values()) <= {3, 4}
        assert pairs(bodies, tables) == fewest(bodies, count) == verdict.count_fewest_pairs(bodies, count)
        assert pairs(bodies, teams) == fewest(bodies, count * 2)
        taken: dict[Any, list[str]] = {}
        for body, spot in zip(bodies, teams, strict=True):
            taken.setdefault(spot, []).append(body)
        late = verdict.add_seats(taken, chance.choices(bodies, k=count * 8 - people), 6, 8)
        assert set(Counter(teams + late).values()) == {4}


def test_trying_every_seating_of_a_small_room_finds_none_better() -> None:
    chance = dice(7)
    for people in (12, 13, 14):
        bodies = chance.choices("aaabbcd", k=people)
        firsts = (one for size in (6, 7) if people - size >= 6 for one in combinations(range(people), size))
        best = min(pairs(bodies, [n in first for n in range(people)]) for first in firsts)
        assert pairs(bodies, [table for table, _side in verdict.deal_seats(bodies, 2, 2)]) == best


def test_a_number_that_does_not_divide_leaves_short_tables_and_never_a_long_one() -> None:
    for people, wanted in {1: [1], 5: [5], 9: [5, 4], 10: [5, 5], 11: [6, 5], 17: [6, 6, 5], 49: [7] * 7}.items():
        spots = verdict.deal_seats(["a"] * people, verdict.choose_table_count(people, 6, 8), 2)
        assert list(Counter(table for table, _side in spots).values()) == wanted


def test_a_table_of_nine_is_refused_and_a_swap_is_not(world: Any) -> None:
    come(world, 9)
    url, asked = world.workshop.address("arrange_tables"), {"crowd": "expected", "least": 6, "most": 8, "teams": 2}
    for wrong in ({"tables": 1}, {"tables": 0}, {"most": 5}, {"teams": 0}, {"least": 10**12}):
        assert world.staff.post(url, asked | wrong).status_code == 422
    assert "menos de 6 personas: 1, 2" in world.staff.post(url, asked, follow=True).text
    come(world, 6)
    assert "no se pueden mezclar mejor" in world.staff.post(url, asked, follow=True).text
    before = seats(world)
    ana, luis = (next(key for key, team in before.items() if team.table == number) for number in (1, 2))
    move = f"{world.workshop.address('seats')}{luis}/"

    refused = world.staff.post(move, {"to": before[ana].public_id}).text

    assert "tendría 9 personas" in refused
    assert "data-forget" in refused
    assert seats(world) == before
    world.staff.post(move, {"to": ana})
    assert seats(world) == before | {ana: before[luis], luis: before[ana]}
    world.staff.post(move, {"to": before[luis].public_id})
    assert sizes(world) == [7, 8]


@pytest.mark.slow
@pytest.mark.postgres
def test_whoever_comes_late_is_seated_and_nobody_moves(world: Any, at: datetime) -> None:
    come(world, 15)
    absent, token = register(world.seating, at, 1)
    actions.arrange_tables(workshop=world.workshop, **world.by)
    before = seats(world)
    assert str(before.pop(absent.public_id)) in Client().get(f"/nl/encuentros/mi-inscripcion/{token}/").text
    come(world, 1)

    world.staff.post(world.workshop.address("seat_latecomers"), {"frees": "on"})
    assert (sizes(world), absent.public_id in seats(world)) == ([8, 8], False)
    come(world, 2)
    world.staff.post(world.workshop.address("seat_latecomers"))

    assert sizes(world) == [8, 8, 2]
    assert before.items() <= seats(world).items()
    actions.arrange_tables(workshop=world.workshop, crowd="arrived", **world.by)
    assert sizes(world) == [6, 6, 6]
    assert set(before.values()) <= set(seats(world).values())


@pytest.mark.slow
@pytest.mark.postgres
def test_the_lists_cost_the_same_for_many_and_end_with_the_names(world: Any, at: datetime) -> None:
    room, met = world.workshop.address("seats"), world.workshop.gathering
    urls = [
        room,
        f"{room}?ver=nombres",
        world.workshop.address("seats_csv"),
        met.address("door"),
        met.address("door_notes"),
    ]
    costs = []
    for count in (1, 2, 20):
        come(world, count)
        actions.arrange_tables(workshop=world.workshop, **world.by)
        with CaptureQueriesContext(connection) as asked:
            pages = [world.staff.get(url).text for url in urls]
        costs.append(len(asked))

    assert costs[1] == costs[2]
    assert [one.count("&lt;b&gt;Persona") for one in pages[:2]] == [23, 23]
    assert all("Mesa 3, equipo B" in pages[n] for n in (1, 3, 4))
    registration.erase_names(seating=world.seating, actor=world.coordination, at=at + timedelta(days=1))
    assert world.staff.get(room).text.count("Nombre borrado") == 23
