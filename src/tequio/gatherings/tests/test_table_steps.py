"""A table is numbered, stated at each step, stays once it has met, and tells of its people what betrays nobody."""

from __future__ import annotations

from datetime import datetime
from functools import partial
from typing import Any
from unittest.mock import Mock, patch

import pytest
from django.http import Http404

from tequio.gatherings.queries.hiding import find_hidden_block, pool_small
from tequio.gatherings.registration.queries import fold_small
from tequio.gatherings.tables import actions, policies, queries
from tequio.gatherings.tables.forms import TableForm
from tequio.gatherings.tables.lists import TABLES
from tequio.gatherings.tests.worlds_forum import enlist, forum, offer, table
from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import last_fact, last_trace
from tequio.people.tests.rows import put
from tequio.people.tests.worlds import STRANGER
from tequio.record import queries as record
from tests.refusals import denied, refused

SAID = {"theme": "Agua", "inputs": "Aforos", "conclusions": "Poca", "proposals": "Pozos", "wording": "Medir"}


def read_side(hearing: Any, trait: str) -> tuple[dict[str, Any], int | None]:
    [side] = [one for one in hearing.balance.sides if one.trait == trait]
    return {one.code: (one.count, one.percent) for one in side.shares if one.count}, side.unsaid


def test_a_draft_changes_freely_and_a_public_table_in_the_record(world: Any, at: datetime) -> None:
    met = forum(world, at)
    add = partial(actions.add_table, gathering=met, values={"theme": "Obra"}, **world.by)
    water = add()
    change = partial(actions.change_table, table=water, **world.by)
    change(values=SAID, revision=0)
    assert record.trail_of(met.urn)[0].after.items() >= SAID.items()
    assert (last_fact(met)[0], change(values=SAID, revision=0).revision) == ("gathering-announced", 1)
    for act in (add, partial(change, values={}, revision=1), partial(actions.publish_table, table=water, at=at)):
        with denied("Only coordination"):
            act(actor=world.liaison)

    water = actions.publish_table(table=water, **world.by)
    assert not policies.can_publish_table(SYSTEM, water)
    form = TableForm(SAID | {"wording": "Abrir", "revision": 1, "reason": "Errata."}, table=water)
    assert (form.is_valid(), form.initial) == (True, SAID)
    change(**form.arguments)

    water.refresh_from_db()
    assert (
        queries.table_document(water).items() >= {"wording": "Abrir", "reason": "Errata.", "gathering": met.urn}.items()
    )
    assert last_fact(met) == (
        "table-corrected",
        {"table": water.urn, "number": 1, "text": queries.write_table_text(water)[1]},
    )


def test_a_new_table_follows_the_last_and_is_seen_only_in_its_place(world: Any, at: datetime) -> None:
    met = forum(world, at)
    gone, water = table(world, met, at, "Obra"), table(world, met, at, "Agua")
    actions.remove_table(table=gone, **world.by)
    draft = actions.add_table(gathering=met, values=SAID | {"theme": "Luz"}, **world.by)

    assert (last_fact(met), draft.number) == (("table-removed", {"table": gone.urn, "number": 1}), 3)
    assert list(queries.tables_of(met, world.coordination)) == [water, draft]
    assert list(queries.tables_of(met, world.liaison)) == list(TABLES.find(world.jurisdiction)) == [water]
    with pytest.raises(Http404):
        queries.find_table(Mock(jurisdiction=world.far.jurisdiction, actor=STRANGER), water.public_id)
    actions.remove_table(table=draft, **world.by)
    assert last_trace(met) == ("table-deleted", {"number": 3})
    change = partial(actions.change_table, table=water, revision=0, **world.by)
    with refused("", "reason"):
        change(values={"theme": "Pozos", "inputs": "Mapa"})
    assert change(values={"inputs": "Mapa"}, reason="Faltaba.").reason == "Faltaba."


def test_a_table_has_met_once_it_has_results_people_or_a_report(world: Any, at: datetime) -> None:
    water = table(world, forum(world, at), at, "Agua", inputs="Aforos")
    may_go = partial(policies.can_remove_table, world.coordination, water)
    for row, name, value in (
        (water, "conclusions", "Sí"),
        (water, "proposals", "Sí"),
        (water.gathering, "state", "reported"),
    ):
        with patch.object(row, name, value):
            assert not may_go()
    assert may_go()
    assert not policies.can_remove_table(world.liaison, water)
    enlist(offer(world, water.gathering, at), table=water, has_arrived=True)
    assert not may_go()


def test_the_door_tells_who_was_heard_from_five_people_on_and_after_the_report(world: Any, at: datetime) -> None:
    met = forum(world, at)
    came = partial(enlist, offer(world, met, at), has_arrived=True)
    water, works, small, empty = (met.tables.create(number=n, theme=str(n)) for n in range(4))
    came(4, sex="men")
    assert queries.hear_gathering(met) is queries.hear_table(water) is None
    put(met, state="reported").attendance.create(sector="media", women=6, unsaid=7)
    met.attendance.create(sector="unsorted", men=18)
    assert read_side(queries.hear_gathering(met), "sex") == ({"women": (6, 25), "men": (18, 75)}, 7)
    assert read_side(queries.hear_gathering(met), "sector") == ({"media": (13, 100)}, 18)
    came(1, sex="men")
    assert queries.hear_table(water).source == "door"

    for where, count, sex in (
        (water, 15, "women"),
        (water, 5, "men"),
        (water, 6, ""),
        (works, 7, "women"),
        (small, 2, "men"),
    ):
        came(count, table=where, sex=sex)

    hearing = queries.hear_table(water)
    assert (hearing.balance.total, read_side(hearing, "sex")) == (26, ({"women": (15, 75), "men": (5, 25)}, 6))
    assert queries.hear_table(small) == queries.hear_table(empty) == queries.Hearing("table", None)
    came(1, table=works, sex="men")
    assert read_side(queries.hear_table(works), "sex")[0] == {}


def test_no_more_is_hidden_than_a_small_count_needs() -> None:
    assert pool_small({"a": 5, "b": 0, "c": 9}) == set()
    assert pool_small({"a": 2, "b": 3, "c": 9}) == {"a", "b"}
    assert pool_small({"a": 4, "b": 9, "c": 6, "d": 0}) == {"a", "c"}
    cells = {(row, column): 9 for row in "abc" for column in "xyz"}
    assert find_hidden_block(cells | {("a", "x"): 5}) == (set(), set())
    small = {("a", "x"): 2, ("a", "y"): 3, ("b", "x"): 3, ("b", "y"): 2}
    assert find_hidden_block(cells | small) == ({"a", "b"}, {"x", "y"})
    assert find_hidden_block(cells | {("a", "x"): 1, ("a", "z"): 6, ("c", "x"): 6}) == ({"a", "c"}, {"x", "z"})
    assert [fold_small({("media", "men"): n}) for n in (4, 5)] == [{}, {"media": {"men": 5}}]
