"""Where a dataset stands on its route, who sees to each step, and what the inclusion report counts."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

import pytest

from tequio.catalogue.models import Dataset
from tequio.catalogue.route import actions, lists
from tequio.catalogue.route.models import RouteMark, RouteStep
from tequio.catalogue.route.queries.inclusion import count_inclusion, datasets_without_sex
from tequio.catalogue.route.queries.routes import find_route, list_obstacles, routes_for
from tequio.catalogue.route.slots import list_steps_owed
from tequio.catalogue.tests.worlds_route import add_step
from tequio.catalogue.tests.worlds_rows import (
    AT,
    DAY,
    TODAY,
    add_dataset,
    add_decoys,
    add_upload,
    add_version,
    assert_saved,
    change,
)
from tests.refusals import denied


@pytest.mark.parametrize(
    ("stage", "position", "pace"),
    [("refused", "file", "stopped"), ("undecided", "screened", "stopped"), ("checking", "sex", "lacking")],
)
def test_the_newest_open_file_begins_the_next_version_and_a_stopped_step_comes_first(nl, stage, position, pace):
    add_version(dataset := add_dataset(nl.culture, by_sex=""))
    _older, upload, _given_up = (add_upload(dataset, one) for one in ("published", stage, "cancelled"))
    route = find_route(dataset, TODAY)
    assert (route.number, route.upload, route.position, route.pressing.said.pace) == (2, upload, position, pace)
    assert [one.said.pace for one in route.stations[3:]] == [
        {"refused": "later", "checking": "running"}.get(stage, pace),
        *["later"] * 3,
    ]


def test_it_begins_again_the_day_after_the_update_was_due(nl):
    dataset = add_dataset(nl.culture, due_on=TODAY)
    add_version(dataset, 1, {"a": {}})
    add_version(dataset, 2, standing="withdrawn")
    routes = [find_route(dataset, one) for one in (TODAY, TODAY + DAY)]
    assert [(one.number, one.position) for one in routes] == [(1, "open"), (3, "file")]


def test_kinds_of_error_and_unexplained_columns_are_counted_and_bind_where_the_place_says(nl):
    findings = [{"code": code, "severity": "error"} for code in "aab"] + [{"code": "c", "severity": "warning"}]
    version = add_version(
        add_dataset(nl.culture), None, {"sexenio": {}, "b": {"description": "Algo."}}, quality={"findings": findings}
    )
    RouteStep.objects.create(jurisdiction=nl.sonora, code="cleaned", is_binding=True)
    add_upload(version.dataset, "ready")
    route, step = (
        find_route(version.dataset, TODAY),
        {"jurisdiction": nl.jurisdiction, "code": "cleaned", **nl.by_coordination},
    )
    assert (route.table.errors, route.table.unexplained, route.position, route.upload) == (2, 1, "cleaned", None)
    for by_sex, has_sex, plan, warns in (
        ("yes", False, "", True),
        ("yes", True, "", False),
        ("no", False, " ", True),
        ("no", False, "Ya.", False),
    ):
        other = replace(
            route, dataset=Dataset(by_sex=by_sex, sex_plan=plan), table=replace(route.table, has_sex=has_sex)
        )
        assert bool(other.stations[1].said.warning) == warns
    assert_saved(actions.save_step(values={"is_binding": True, "is_reserved": True}, **step), is_reserved=False)
    assert len(list_obstacles(version)) == 1
    actions.remove_step(**step)
    assert (list_obstacles(version), route.table.has_sex, RouteStep.objects.get().jurisdiction) == (
        [],
        False,
        nl.sonora,
    )
    assert actions.save_step(values={"is_binding": False}, **step | {"code": "screened"}).is_binding
    with denied("Only the coordination"):
        actions.remove_step(**step | nl.by)


def test_a_tick_holds_for_one_version_if_its_step_is_repeated_and_a_day_always(nl):
    once, each = (
        add_step(nl, AT, title="Convenio", is_binding=True, responsible="Legal"),
        add_step(nl, AT, is_binding=True, is_repeated=True),
    )
    dataset = add_dataset(nl.culture, unit="Datos")
    version = add_version(dataset, None)
    actions.assign_step(dataset=dataset, code=each.code, responsible=" Jurídico ", due_on=TODAY, **nl.by)
    for step, note in ((once, ""), (each, "Oficio 1"), (each, "Otra vez")):
        actions.tick_step(dataset=dataset, code=step.code, note=note, **nl.by)
    assert_saved(
        RouteMark.objects.get(code=each.code), done_on=TODAY, done_for=1, due_on=TODAY, due_for=1, note="Oficio 1"
    )
    assert (list_obstacles(version), find_route(dataset, TODAY).due_on) == ([], None)
    change(version, number=1, standing="published")
    assert [each.title in one for one in list_obstacles(add_version(dataset, None))] == [True]
    stations = find_route(dataset, TODAY).stations[-3:]
    assert [(one.responsible, one.due_on) for one in stations] == [("Legal", None), ("Jurídico", None), ("Datos", None)]
    with denied("Only its institution"):
        actions.tick_step(dataset=dataset, code=each.code, **nl.by_other)
    actions.remove_step(jurisdiction=nl.jurisdiction, code=each.code, **nl.by_coordination)
    assert RouteMark.objects.get().code == once.code


def test_a_desk_and_the_board_have_their_own_datasets_the_most_urgent_first(nl):
    reserved = add_step(nl, AT, is_reserved=True).code
    done, idle, later, sooner = (add_dataset(nl.other if one == "B" else nl.merged, one) for one in "ABCD")
    add_version(done)
    add_version(idle, None)
    days = [
        (later, "file", 1),
        (sooner, "file", 2),
        (sooner, reserved, 0),
        *((one, "file", 3) for one in add_decoys(nl)[1:]),
    ]
    for dataset, code, ahead in days:
        dataset.route_marks.create(code=code, due_on=TODAY + ahead * DAY, due_for=1)
    owed = [
        sorted((duty.due - TODAY).days for duty in list_steps_owed(one, AT))
        for one in (nl.liaison, nl.coordination, nl.seat)
    ]
    assert owed == [[1, 2], [0], []]
    find = partial(lists.describe_board([], TODAY).find, nl.jurisdiction, routes=routes_for(nl.coordination, TODAY))
    for sort, titles in (("", "D C B Becas A"), ("title", "A B Becas C D"), ("institution", "A C D Becas B")):
        assert [one.dataset.title for one in find(sort=sort)] == titles.split()


def test_inclusion_counts_the_catalogue_of_the_place_and_doubts_a_yes_without_its_column(nl):
    add_decoys(nl, by_sex="no")
    answers = ("yes", "yes", "yes", "no", "not-of-people", "not-of-people", "")
    named, marked, doubted, lacking, *_others = (add_dataset(nl.merged, by_sex=one) for one in answers)
    add_dataset(nl.other, by_sex="")
    add_version(named, 1, {"total_mujeres": {}})
    add_version(marked, 1, {"a": {"role": "sex"}})
    add_version(doubted, None, {"sexo": {}})
    whole, bodies = count_inclusion(nl.jurisdiction)
    counted = [
        (one.institution, one.of_people, one.disaggregated, one.not_of_people, one.unanswered)
        for one in (whole, *bodies)
    ]
    assert counted == [(None, 4, 3, 2, 2), (nl.culture, 4, 3, 2, 1), (nl.other, 0, 0, 0, 1)]
    assert list(datasets_without_sex(nl.jurisdiction)) == [lacking, doubted]


def test_the_coordination_is_awaited_only_while_a_version_waits_and_a_day_is_late_once_it_passed(nl):
    step, dataset = add_step(nl, AT, is_reserved=True, is_binding=True), add_dataset(nl.culture)
    actions.assign_step(dataset=dataset, code=step.code, due_on=TODAY, **nl.by)
    route = find_route(dataset, TODAY)
    assert [bool(lists.describe_board([], one).columns[-1].cell(route)[1]) for one in (TODAY, TODAY + DAY)] == [
        False,
        True,
    ]
    assert [len(lists.describe_board([], TODAY).find(None, routes=[route], text=one)) for one in ("beca", "foro")] == [
        1,
        0,
    ]
    assert not list_steps_owed(nl.coordination, AT)[0].is_awaited
    upload = add_upload(dataset, "ready", version=add_version(dataset, None))
    assert list_steps_owed(nl.coordination, AT)[0].is_awaited
    assert find_route(dataset, TODAY).upload == upload
    change(dataset, current=change(upload.version, number=1, standing="published"))
    assert (list_steps_owed(nl.coordination, AT)[0].is_awaited, find_route(dataset, TODAY).pressing) == (False, None)
