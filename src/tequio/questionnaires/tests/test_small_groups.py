"""A group of three people is betrayed by no table, nor by all of them together, however often they are read.

The solver knows nothing of the code: only what the page says of its figures, the form, and that answers only arrive.
It finds every history that agrees with all readings. People answer a scale (1, 2 or 3: the group of three says 3);
those who say 1 are asked one more question, and those who do not say 3 another, whose crowd is the group's complement.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime
from decimal import Decimal
from itertools import product
from operator import le
from random import Random
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.bounds import bound_count, bound_mean, bound_shares
from tequio.kit.suppression import count_in_steps, hide_small, round_count
from tequio.questionnaires import actions
from tequio.questionnaires.results import tasks
from tequio.questionnaires.tests.worlds_results import crowd, survey
from tests.chance import dice

PEOPLE: list[dict[str, Any]] = [
    {"point": 1, "more": True, "rest": True},
    {"point": 1, "more": False, "rest": True},
    {"point": 2, "rest": True},
    {"point": 3},
]
GROUP = 3
QUESTIONS = [
    {"code": "point", "kind": "scale", "text": "¿Cuánto?", "minimum": 1, "maximum": 3},
    {"code": "more", "kind": "yes-no", "text": "¿Más?", "shown_if": {"code": "point", "op": "is", "value": "1"}},
    {"code": "rest", "kind": "yes-no", "text": "¿Y tú?", "shown_if": {"code": "point", "op": "lt", "value": "3"}},
]
# Which kinds of people each figure adds up.
SUMS = {
    "point #": (0, 1, 2, 3),
    "point 1": (0, 1),
    "point 2": (2,),
    "point 3": (3,),
    "more #": (0, 1),
    "more yes": (0,),
    "more no": (1,),
    "rest #": (0, 1, 2),
    "rest yes": (0, 1, 2),
}
Reading = tuple[int, dict[str, int | None]]  # how many are counted, and each figure


def solve(readings: Sequence[Reading], blur: int = 4) -> list[set[int]]:
    """Return the sizes that the group may have had at each reading; a figure is at most `blur` from the truth."""
    worlds = [list_worlds(total, told, blur) for total, told in readings]
    for at in range(1, len(worlds)):
        worlds[at] = [one for one in worlds[at] if any(all(map(le, old, one, strict=False)) for old in worlds[at - 1])]
    for at in reversed(range(len(worlds) - 1)):
        worlds[at] = [one for one in worlds[at] if any(all(map(le, one, new, strict=False)) for new in worlds[at + 1])]
    return [{one[GROUP] for one in possible} for possible in worlds]


def list_worlds(total: int, told: dict[str, int | None], blur: int) -> list[tuple[int, ...]]:
    may_be = {name: range(6) if n is None else range(n - blur, n + blur + 1) for name, n in told.items()}
    three = product(may_be["more yes"], may_be["more no"], may_be["point 2"])
    whole = [(*some, total - sum(some)) for some in three]
    return [one for one in whole if all(sum(one[at] for at in SUMS[name]) in may_be[name] for name in SUMS)]


def draw_people(chance: Random) -> list[int]:
    """Return some people in the order in which they answer, three of them of the group."""
    people = chance.choices(range(3), [chance.random() ** 2 + 0.01 for _kind in range(3)], k=chance.randint(3, 45))
    for _member in range(3):
        people.insert(chance.choice([0, chance.randint(0, len(people))]), GROUP)
    return people


def publish(people: Sequence[int], tell: Callable[[str, int], int | None]) -> list[Reading]:
    sizes = sorted({count_in_steps(n) for n in range(len(people) + 1)} - {0} | {len(people)})
    crowds = [Counter(people[:size]) for size in sizes]
    return [(one.total(), {name: tell(name, sum(one[at] for at in SUMS[name])) for name in SUMS}) for one in crowds]


def find_betrayed(people: Sequence[int], readings: Sequence[Reading], blur: int = 4) -> list[int]:
    """Return at which readings the size of the group is known."""
    truths = [people[:total].count(GROUP) for total, _told in readings]
    sizes = solve(readings, blur)
    assert all(truth in possible for truth, possible in zip(truths, sizes, strict=True)), "the figures lie"
    return [at for at, truth in enumerate(truths) if truth and sizes[at] == {truth}]


def test_the_solver_finds_the_group_where_its_cell_alone_is_hidden() -> None:
    people = [0] * 10 + [GROUP] * 3 + [1] * 6 + [2] * 7

    assert find_betrayed(people, publish(people, lambda _name, n: None if n < 5 else n), blur=0)


@pytest.mark.slow
def test_no_rounding_betrays_three_people() -> None:
    chance = dice(20)
    for _case in range(60):
        people, secret = draw_people(chance), str(chance.random())
        readings = publish(people, lambda name, n, secret=secret: round_count(n, secret, name))  # type: ignore[misc]

        assert not find_betrayed(people, readings), (people, secret)


@pytest.mark.slow
@pytest.mark.postgres
def test_no_reading_of_a_survey_betrays_three_people(
    world: SimpleNamespace, at: datetime, client: Client, settings: Any
) -> None:
    chance = dice(21)
    for case in range(4):
        people, version = draw_people(chance), survey(world, at, QUESTIONS)
        asked = version.questionnaire
        readings: dict[int, dict[str, int | None]] = {}
        type(asked).objects.filter(pk=asked.pk).update(public_id=f"{case:010}")  # the rounding follows from these two
        settings.SECRET_KEY = f"{chance.random():050}"
        asked.refresh_from_db()
        for start in [*range(0, len(people), 3), None]:
            if start is None:
                actions.close_questionnaire(questionnaire=asked, actor=world.coordination, at=at)
            else:
                crowd(version, at, [PEOPLE[kind] for kind in people[start : start + 3]])
            if chance.random() < 0.3:
                tasks.renew_results.call()
            told = client.get(reverse("api:results", args=[asked.public_id])).json()
            assert readings.setdefault(told["counted"], read_figures(told)) == read_figures(told)
        sizes = sorted(readings)

        assert min(later - earlier for earlier, later in zip(sizes, sizes[1:], strict=False)) >= 5
        assert not find_betrayed(people, [(size, readings[size]) for size in sizes if size]), people
        hold_shares(client.get(reverse("questionnaires:results_file", args=["nl", asked.public_id, "json"])).json())


def read_figures(told: dict[str, Any]) -> dict[str, int | None]:
    figures = {f"{one['code']} {cell['code']}": cell["count"] for one in told["tables"] for cell in one["cells"]}
    return figures | {f"{one['code']} #": one["answered"] for one in told["tables"]}


def hold_shares(file: dict[str, Any]) -> None:
    """Compute each percentage and mean again from the told figures alone: then they tell the solver nothing more."""
    for row in file["records"]:
        if not (row["count"] and row["answered"]):
            assert row["percent"] is row["percent_low"] is row["percent_high"] is None
            continue
        cells = {one["option"]: one["count"] for one in file["records"] if one["code"] == row["code"]}
        whole = bound_count(row["answered"], 5, total=row["responses"])
        shares = bound_shares(list(cells.values()), whole, 5, may_overlap=row["kind"] == "multiple")
        assert (share := shares[list(cells).index(row["option"])])
        assert all(row[name] == getattr(share, name) for name in ("percent", "percent_low", "percent_high"))
        assert row["mean"] is None
        if row["kind"] == "scale":
            mean = bound_mean({int(point): bound_count(count, 5) for point, count in cells.items()}, whole)
            assert (Decimal(row["mean_low"]), Decimal(row["mean_high"])) == mean.tenths


def test_one_table_with_its_total_leaves_every_small_count_in_doubt() -> None:
    """Whoever knows the rule tries every table: those that look alike must differ in each small cell."""
    for cells, most in ((2, 30), (3, 18), (4, 14)):
        alike: dict[Any, list[tuple[int, ...]]] = {}
        for counts in (one for one in product(range(most + 1), repeat=cells) if sum(one) <= most):
            alike.setdefault((sum(counts), *hide_small(dict(enumerate(counts))).values()), []).append(counts)

        for tables in alike.values():
            known = [values for at in range(cells) if len(values := {one[at] for one in tables}) == 1]
            assert not [one for one in known if one & {1, 2, 3, 4}], tables
