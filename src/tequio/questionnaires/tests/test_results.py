"""The results of every kind of question: exact for coordination, rounded for the public, and kept past the purge."""

from __future__ import annotations

import csv
import io
import json
from datetime import date, datetime
from decimal import Decimal
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from openpyxl import load_workbook

from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied
from tequio.questionnaires import actions
from tequio.questionnaires.checks import Given
from tequio.questionnaires.keeping.actions import merge_responses
from tequio.questionnaires.models import Answer, Response, Version
from tequio.questionnaires.results import queries, tasks
from tequio.questionnaires.results.actions import keep_results, store_snapshot
from tequio.questionnaires.results.models import Snapshot
from tequio.questionnaires.tests import worlds
from tequio.questionnaires.tests.worlds_results import NEEDS, QUESTIONS, crowd, list_options, survey

MOST = {
    "need": "water",
    "used": ["water", "bus"],
    "asked": True,
    "trust": 4,
    "order": ["bus", "water", "parks"],
    "state": ["water:bad", "bus:good"],
    "age": 34,
    "day": date(2023, 5, 17),
    "where": "25.68660 -100.31610",
    "why": "Lo dijo mi vecina Eulalia",
}
FEW = {
    "need": "parks",
    "used": ["parks"],
    "asked": False,
    "trust": 1,
    "order": ["parks", "bus", "water"],
    "state": ["water:good"],
    "age": 91,
    "day": date(1999, 2, 3),
    "where": "19.43260 -99.13320",
    "why": "Vivo junto al pozo",
}


def read(version: Version, actor: Any) -> queries.Results:
    version.questionnaire.refresh_from_db()
    results = queries.results_of(version.questionnaire, actor)
    assert results
    return results


def counts_of(results: queries.Results) -> dict[str, dict[str, int | None]]:
    return {one.code + one.row_code: {cell.code: cell.count for cell in one.cells} for one in results.tables}


def address(version: Version, name: str = "results", *more: str) -> str:
    return reverse(f"questionnaires:{name}", args=["nl", version.questionnaire.public_id, *more])


def close(version: Version, world: SimpleNamespace, at: datetime) -> None:
    actions.close_questionnaire(questionnaire=version.questionnaire, actor=world.coordination, at=at)


@pytest.fixture
def answered(world: SimpleNamespace, at: datetime) -> Version:
    """A closed survey: 37 people alike, 12 of them on paper, and a group of three."""
    version = survey(world, at, asks_profile=True)
    crowd(version, at, [MOST] * 25, sex="women")
    crowd(version, at, [MOST] * 12, channel="paper")
    crowd(version, at, [FEW] * 3, sex="other")
    close(version, world, at)
    return version


def test_coordination_reads_every_kind_exactly(answered: Version, world: SimpleNamespace) -> None:
    results = read(answered, world.coordination)

    assert (results.counted, results.on_paper, results.heard["counts"]["sex"]) == (40, 12, {"women": 25, "other": 3})
    assert counts_of(results) == {
        "need": {"water": 37, "bus": 0, "parks": 3, "other": 0},
        "used": {"water": 37, "bus": 37, "parks": 3},
        "asked": {"yes": 37, "no": 3},
        "trust": {"1": 3, "2": 0, "3": 0, "4": 37, "5": 0},
        "order": {"bus": 37, "water": 0, "parks": 3},
        "statewater": {"good": 3, "bad": 37},
        "statebus": {"good": 37, "bad": 0},
        "age": {"30": 37, "90": 3},
        "day": {"1999-02": 3, "2023-05": 37},
        "where": {"256 -1004": 37, "194 -992": 3},
        "why": {},
    }
    tables = {one.code: one for one in results.tables}
    assert (tables["trust"].mean, tables["age"].mean) == (Decimal("3.78"), Decimal("38.28"))
    assert [(one.code, str(one.mean_place)) for one in tables["order"].cells] == [
        ("bus", "1.1"),
        ("water", "2.1"),
        ("parks", "2.8"),
    ]
    assert (tables["state"].answered, tables["why"].answered, tables["age"].cells[0].label) == (37, 40, "30–39")


@pytest.mark.slow
def test_the_public_reads_nothing_of_three_people_in_any_shape(answered: Version, client: Client) -> None:
    api = client.get(reverse("api:results", args=[answered.questionnaire.public_id]))
    page, table, data = (
        client.get(address(answered)),
        *(client.get(address(answered, "results_file", shape)) for shape in ("csv", "json")),
    )
    book = load_workbook(io.BytesIO(client.get(address(answered, "results_file", "xlsx")).content))

    told = [(one["code"], cell["code"], cell["count"]) for one in api.json()["tables"] for cell in one["cells"]]
    rows = [one for one in csv.DictReader(io.StringIO(table.text)) if one["option"]]
    assert [(one["code"], one["option"], int(one["count"]) if one["count"] else None) for one in rows] == told
    assert {count for _question, _option, count in told} <= {None, 35, 40}
    assert ("need", "parks", None) in told
    assert ("need", "bus", None) in told  # nobody and three look alike
    assert [one["code"] for one in api.json()["tables"] if one["mean"] or one["mean_low"]] == ["trust"]
    assert book.active.max_row == len(data.json()["records"]) + 1
    for text in (page.text, table.text, data.text, api.text, str(list(book.active.values))):
        assert not [one for one in ("Eulalia", "pozo", "25.68", "19.4", "1999", "90–99") if one in text]
    assert "25.65, -100.35" in page.text
    assert (balance := read(answered, None).balance)
    sexes = {one.code: one.count for one in balance.sides[0].shares}
    assert (sexes["women"], sexes["other"]) == (25, None)


def test_results_are_private_until_they_are_shown(world: SimpleNamespace, at: datetime, client_of: Any) -> None:
    version = survey(world, at, shows_results=False, is_public=True)
    crowd(version, at, [MOST] * 20)

    for actor in (None, world.liaison):
        assert client_of(actor).get(address(version)).status_code in (302, 403)
        assert client_of(actor).get(address(version, "results_file", "csv")).status_code in (302, 403)
    assert (
        client_of(world.coordination).get(reverse("api:results", args=[version.questionnaire.public_id])).status_code
        == 404
    )
    assert "Agua" in client_of(world.coordination).get(address(version)).text
    with pytest.raises(Denied):
        keep_results(questionnaire=version.questionnaire, actor=world.liaison, at=at)


def test_the_public_is_told_of_no_part_of_a_crowd(answered: Version, world: SimpleNamespace) -> None:
    part = Response.objects.filter(channel="paper")

    assert queries.results_of(answered.questionnaire, None, part) is None
    assert (told := queries.results_of(answered.questionnaire, world.coordination, part))
    assert told.counted == 12


def test_institutions_in_office_are_counted_exactly(world: SimpleNamespace, at: datetime) -> None:
    version = survey(world, at, audience="offices", shows_results=False, is_public=True)
    worlds.save(begun := worlds.begin(version, world.liaison, at), world.liaison, at, need=["bus"])
    assert read(version, None).is_empty

    actions.submit_response(response=begun, actor=world.liaison, at=at)

    assert counts_of(read(version, None))["need"]["bus"] == 1


def test_a_place_may_raise_the_smallest_group(world: SimpleNamespace, at: datetime, client_of: Any) -> None:
    version, rules = survey(world, at, QUESTIONS[:1]), reverse("questionnaires:rules", args=["nl"])
    crowd(version, at, [{"need": "bus"}] * 9 + [{"need": "water"}] * 35)

    assert client_of(world.coordination).post(rules, {"most_per_hour": 40, "least": 3}).status_code == 422
    assert client_of(world.coordination).post(rules, {"most_per_hour": 40, "least": 10}).status_code == 302

    results = read(version, None)
    assert (results.counted, counts_of(results)["need"]["bus"]) == (30, None)
    assert counts_of(results)["need"]["water"] in (20, 30)


def test_the_list_does_not_count_a_few_people(world: SimpleNamespace, at: datetime, client: Client) -> None:
    version, seen = survey(world, at, QUESTIONS[:1]), []
    for more in (0, 3, 2):
        crowd(version, at, [{"need": "bus"}] * more)
        listed = client.get(reverse("questionnaires:questionnaires_csv", args=["nl"])).text
        seen += [one["received"] for one in csv.DictReader(io.StringIO(listed))]

    assert seen == ["0", "", "5"]


@pytest.mark.postgres
def test_versions_add_up_where_they_ask_the_same(world: SimpleNamespace, at: datetime) -> None:
    first = survey(world, at, QUESTIONS[:4])
    crowd(first, at, [{"need": "parks", "asked": True, "trust": 5}] * 2)
    draft = actions.draft_version(questionnaire=first.questionnaire, actor=world.coordination, at=at)
    draft.questions.filter(code="need").update(options=[*NEEDS[:2], *list_options(light="Luz")], text="¿Qué falta?")
    draft.questions.filter(code="trust").update(maximum=7)
    draft.questions.filter(code="asked").delete()
    second = worlds.publish(first.questionnaire, world, at)
    crowd(second, at, [{"need": "light", "trust": 5}])

    results = read(second, world.coordination)

    assert [(one.code, one.versions, one.answered) for one in results.tables] == [
        ("need", [1, 2], 3),
        ("used", [1, 2], 0),
        ("trust", [2], 1),
        ("asked", [1], 2),
        ("trust", [1], 2),
    ]
    assert counts_of(results)["need"] == {"water": 0, "bus": 0, "light": 1, "parks": 2, "other": 0}
    assert results.tables[0].text == "¿Qué falta?"


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("has_worker", [True, False])
def test_the_public_reading_moves_by_five_or_more(world: SimpleNamespace, at: datetime, has_worker: bool) -> None:
    version, seen = survey(world, at, QUESTIONS[:1]), []
    for person in range(1, 24):
        crowd(version, at, [{"need": "water"}])
        if has_worker:
            tasks.renew_results.call()
        seen.append(read(version, None).counted)
        assert counts_of(read(version, world.coordination))["need"]["water"] == person
    close(version, world, at)

    assert seen == [0] * 9 + [5] * 5 + [10] * 5 + [15] * 4
    assert read(version, None).counted == 23


@pytest.mark.postgres
def test_one_more_after_reopening_does_not_move_it(answered: Version, world: SimpleNamespace, at: datetime) -> None:
    before = read(answered, None)
    tasks.renew_results.call()
    actions.reopen_questionnaire(questionnaire=answered.questionnaire, actor=world.coordination, at=at)
    given = {"need": Given(choices=["bus"])}
    actions.enter_response(version=answered, given=given, channel="paper", actor=world.coordination, at=at)
    close(answered, world, at)

    assert (read(answered, None).counted, read(answered, None).tables) == (40, before.tables)
    assert (read(answered, world.coordination).counted, read(answered, world.coordination).on_paper) == (41, 13)


@pytest.mark.slow
@pytest.mark.postgres
def test_merged_ones_leave_at_once_for_coordination_and_by_five_for_the_public(
    answered: Version, world: SimpleNamespace, at: datetime
) -> None:
    kept, *others = Response.objects.order_by("pk")[:6]
    before, seen = read(answered, None).tables, []
    for other in others:
        assert read(answered, None).tables == before
        merge_responses(kept=kept, others=[other], actor=world.coordination, at=at)
        seen.append((read(answered, world.coordination).counted, read(answered, None).counted))

    assert seen == [(39, 40), (38, 40), (37, 40), (36, 40), (35, 35)]


@pytest.mark.slow
@pytest.mark.postgres
def test_results_outlive_the_answers(answered: Version, world: SimpleNamespace, at: datetime) -> None:
    before = [read(answered, actor) for actor in (None, world.coordination)]
    for leaving in (Response.objects.filter(channel="paper"), Response.objects.all()):
        keep_results(questionnaire=answered.questionnaire, leaving=leaving, actor=SYSTEM, at=at)
        Answer.objects.filter(response__in=leaving).delete()
        leaving.update(erased_at=at, sex="")

        assert [read(answered, actor) for actor in (None, world.coordination)] == before
    stored = json.dumps(list(Snapshot.objects.values("erased", "shown")))
    assert not [one for one in ("Eulalia", "25.68", "2023-05-17") if one in stored]


@pytest.mark.postgres
def test_sums_counted_before_a_merge_are_not_stored(answered: Version, world: SimpleNamespace, at: datetime) -> None:
    late = queries.advance_snapshot(queries.snapshot_of(answered.questionnaire))
    keep_results(questionnaire=answered.questionnaire, leaving=Response.objects.all(), actor=SYSTEM, at=at)

    store_snapshot(snapshot=late, actor=SYSTEM, at=at)

    assert Snapshot.objects.get().erased["responses"] == 40


def test_the_public_page_reads_no_answer_once_its_sums_are_stored(answered: Version, client: Client) -> None:
    counted = client.get(address(answered)).text
    tasks.renew_results.call()

    with CaptureQueriesContext(connection) as asked:
        stored = client.get(address(answered)).text

    assert stored.partition("<main")[2].partition("</main")[0] in counted
    assert not [one for one in asked if "questionnaires_answer" in one["sql"]]
