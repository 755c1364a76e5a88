"""Tables are written, published and corrected; and who was heard at them betrays nobody."""

from __future__ import annotations

import hashlib
from collections import Counter
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest
from django.test import Client

from tequio.gatherings.queries import least_counts
from tequio.gatherings.queries.hiding import find_hidden_block, pool_small
from tequio.gatherings.registration.queries import fold_small
from tequio.gatherings.tables import actions, queries
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, offer, register, table, walk_in
from tequio.gatherings.vocab import COUNTS
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.record import queries as record
from tests.chance import dice


@pytest.fixture
def world(db: None, at: datetime) -> Iterator[Any]:
    world = worlds.nuevo_leon(at)
    world.forum, world.by = forum(world, at), {"actor": world.coordination, "at": at}
    with clock.frozen(at):
        yield world


def read_counts(hearing: Any, trait: str) -> dict[str, int | None]:
    [side] = [one for one in hearing.balance.sides if one.trait == trait]
    return {one.code: one.count for one in side.shares}


def test_a_table_is_private_until_published_and_the_record_cites_its_text(world: Any, client: Client) -> None:
    staff = browser(world.coordination)
    url = staff.post(world.forum.address("add_table"), {"theme": "Agua <i>", "proposals": "Uno\r\n\r\nDos"})["Location"]
    public = [world.forum.get_absolute_url(), world.forum.address("consolidated"), "/api/v1/gathering-tables"]

    assert client.get(url).status_code == 404
    assert not any("Agua " in client.get(one).text for one in public)
    staff.post(f"{url}publicar/")
    assert all("Agua " in client.get(one).text for one in public)
    assert "<li>Uno</li><li>Dos</li>" in client.get(url).text
    assert "Agua <i>" not in client.get(url).text
    fact = record.feed().get(type="gatherings.table-published")
    assert hashlib.sha256(client.get(f"{url[:-1]}.json").content).hexdigest() in str(fact.stated)


def test_blanks_are_filled_freely_and_what_was_public_changes_with_a_reason(world: Any, at: datetime) -> None:
    water = table(world, world.forum, at, "Agua")
    actions.change_table(table=water, values={"wording": "Abrir los pozos."}, revision=0, **world.by)

    for values, revision, field in (({"wording": "Otra."}, 1, "reason"), ({"inputs": "Mapa"}, 0, None)):
        with pytest.raises(Refused) as refusal:
            actions.change_table(table=water, values=values, revision=revision, **world.by)
        assert refusal.value.field == field
    with pytest.raises(Refused):
        table(world, world.forum, at, " AGUA")
    with pytest.raises(Denied):
        actions.remove_table(table=water, **world.by)
    water = actions.change_table(table=water, values={"wording": "Otra."}, revision=1, reason="Errata.", **world.by)
    assert (water.wording, water.reason) == ("Otra.", "Errata.")


@pytest.mark.postgres
def test_whoever_asked_for_a_table_that_is_removed_stays_registered(world: Any, at: datetime) -> None:
    water = table(world, world.forum, at, "Agua")
    person = register(offer(world, world.forum, at), at, 1, table=water)[0]

    actions.remove_table(table=water, **world.by)

    person.refresh_from_db()
    assert (person.table, person.standing) == (None, "placed")


@pytest.mark.slow
def test_a_table_of_three_is_not_betrayed_by_the_totals_of_the_forum(world: Any, client: Client, at: datetime) -> None:
    seating = offer(world, world.forum, at)
    large, middle, small = (table(world, world.forum, at, theme) for theme in ("Agua", "Obra", "Cuidados"))
    for at_table, count, sex in ((large, 7, "women"), (large, 6, "men"), (middle, 5, "women"), (middle, 5, "men")):
        walk_in(world, seating, at, count, table=at_table, sex=sex, sector="citizens")
    walk_in(world, seating, at, 3, table=small, sex="women", sector="academia")
    assert queries.hear_gathering(world.forum) is None, "nothing is told while people still arrive"
    offered = browser(world.coordination).get(world.forum.address("report")).context["offered"]
    assert offered == {"unsorted": {"women": 15, "men": 11}}

    met = worlds.report(world.forum, world, at)

    first, second, third = (queries.hear_table(one) for one in met.tables.all())
    assert read_counts(queries.hear_gathering(met), "sex") == {"women": 15, "men": 11, "other": 0}
    assert read_counts(first, "sex") == {"women": 7, "men": 6, "other": 0}
    assert set(read_counts(first, "sector").values()) == {None}
    assert second == third == queries.Hearing("table", None)
    assert "no se muestran" in client.get(small.get_absolute_url()).text
    assert "A quién se escuchó" in client.get(met.get_absolute_url()).text


def test_a_few_people_at_no_table_do_not_follow_by_subtracting(world: Any, at: datetime) -> None:
    seating = offer(world, world.forum, at, asks_groups=True)
    water, works = (table(world, world.forum, at, theme) for theme in ("Agua", "Obra"))
    said = {"sex": "women", "sensitive_groups": ["older-persons"], "sensitive_consent": True}
    for at_table, count, more in (
        (water, 6, said),
        (water, 6, {"sex": "men"}),
        (works, 2, said),
        (None, 6, {"sex": "men"}),
    ):
        walk_in(world, seating, at, count, table=at_table, **more)
    walk_in(world, seating, at, 3, table=works, sex="men")
    met = worlds.report(world.forum, world, at)

    assert read_counts(queries.hear_gathering(met), "sex")["women"] == 8
    for one in met.tables.all():
        assert read_counts(queries.hear_table(one), "sex")["women"] is None
        assert "groups" not in [side.trait for side in queries.hear_table(one).balance.sides]


@pytest.mark.postgres
def test_a_place_that_raised_the_least_count_is_told_less(world: Any, at: datetime, monkeypatch: Any) -> None:
    seating = offer(world, world.forum, at)
    for theme in ("Agua", "Obra"):
        walk_in(world, seating, at, 6, table=table(world, world.forum, at, theme))
    first = worlds.report(world.forum, world, at).tables.all()[0]
    assert queries.hear_table(first) != queries.Hearing("table", None)

    monkeypatch.setattr(least_counts, "_fillers", [lambda _place: 10])

    assert queries.hear_table(first) == queries.Hearing("table", None)


@pytest.mark.postgres
def test_without_a_door_the_report_says_who_was_heard_and_stays_as_typed(world: Any, at: datetime) -> None:
    table(world, world.forum, at, "Agua")
    met = worlds.report(world.forum, world, at, attendance=[{"sector": "media", "women": 9, "men": 6}])

    hearing = queries.hear_table(met.tables.get())

    assert hearing == queries.hear_gathering(met)
    assert (hearing and hearing.source, read_counts(hearing, "sex")["men"]) == ("report", 6)


def test_no_hidden_cell_can_be_narrowed_to_fewer_than_six_values() -> None:
    chance, hiding = dice(53), 0
    for _case in range(600):
        cells = {
            (r, c): chance.choice([0, 0, 1, 3, 4, 5, 6, 9, 20]) for r in range(chance.randint(1, 6)) for c in range(4)
        }
        by_row, by_column = Counter[int](), Counter[int]()
        for (row, column), count in cells.items():
            by_row[row] += count
            by_column[column] += count
        if by_row.total() < 5:
            continue
        no_row, no_column, pooled = pool_small(by_row), pool_small(by_column), Counter[tuple[int, int]]()
        for (row, column), count in cells.items():
            pooled[-1 if row in no_row else row, -1 if column in no_column else column] += count

        rows, columns = find_hidden_block(pooled)

        assert not [n for (r, c), n in pooled.items() if 0 < n < 5 and not (r in rows and c in columns)]
        across = [sum(pooled[r, c] for c in columns) for r in rows]
        down = [sum(pooled[r, c] for r in rows) for c in columns]
        assert all(min(r, c) - max(0, r + c - sum(across)) >= 5 for r in across for c in down)
        hiding += bool(rows)
    assert hiding > 200


def test_what_is_offered_to_the_report_is_whole_and_has_no_small_count() -> None:
    chance = dice(54)
    for _case in range(600):
        sectors = chance.sample(["", "citizens", "government", "academia", "media"], chance.randint(1, 5))
        cells = {(one, sex): n for one in sectors for sex in COUNTS if (n := chance.choice([0, 0, 1, 2, 5, 8, 30]))}

        told = fold_small(cells)

        counts, total = [n for line in told.values() for n in line.values()], sum(cells.values())
        assert sum(counts) == (total if total >= 5 else 0)
        assert all(n >= 5 for n in counts)
        for sex in ("women", "men", "other"):
            said = sum(line.get(sex, 0) for line in told.values())
            left = sum(n for (_sector, one), n in cells.items() if one == sex) - said
            assert not (said and 0 < left < 5), "the balance less the report"


@pytest.mark.parametrize(
    ("came", "told"),
    [
        ({"government": 30, "": 19}, {"government": 30, "unsorted": 19}),
        ({"government": 48, "citizens": 1}, {"unsorted": 49}),
        ({"citizens": 9, "": 6}, {"citizens": 9, "unsorted": 6}),
    ],
)
def test_nobody_is_counted_in_a_sector_that_is_not_theirs(came: dict[str, int], told: dict[str, int]) -> None:
    offered = fold_small({(sector, "women"): n for sector, n in came.items()})
    assert offered == {sector: {"women": n} for sector, n in told.items()}
