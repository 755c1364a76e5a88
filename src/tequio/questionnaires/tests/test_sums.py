"""Sums move by whole steps, fall into fixed bands, and give the public ranges where coordination reads figures."""

from __future__ import annotations

from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any

from django.test import Client
from django.urls import reverse
from django.utils import translation

from tequio.kit.actor import SYSTEM
from tequio.people.tests.facts import last_trace
from tequio.people.tests.rows import put
from tequio.questionnaires.models import Question, Response, Section
from tequio.questionnaires.results import exports, queries, tasks
from tequio.questionnaires.results.actions import keep_results
from tequio.questionnaires.results.models import Snapshot
from tequio.questionnaires.results.queries import counting, reading
from tequio.questionnaires.results.queries.tables import lay_tables
from tequio.questionnaires.tests.worlds_kinds import rule
from tequio.questionnaires.tests.worlds_results import NEEDS, QUESTIONS, crowd, survey


def lay(counts: dict[str, int], is_exact: bool = True, **said: Any) -> queries.Table:
    """Lay out one question; where it is not exact, small counts are withheld."""
    question = Question(section=Section(), **said)
    question.edition = 1
    named = {counting.name_question(question): counts}
    with translation.override("en"):
        return lay_tables(
            [question],
            named,
            lambda _cell, n: n if is_exact or n >= 5 else None,
            is_exact=is_exact,
            counted=counts["#"],
        )[0]


def test_the_public_sums_move_when_five_came_or_went(here: Any, at: datetime) -> None:
    version = survey(here, at, QUESTIONS[2:3])
    asked, sent = version.questionnaire, crowd(version, at, [{"asked": True}] * 9)

    def count() -> tuple[int, int]:
        exact = queries.results_of(asked, SYSTEM)
        tasks.renew_results.call()
        return queries.snapshot_of(asked).shown.get("responses", 0), exact.tables[0].cells[0].count

    assert count() == (0, 9)
    [against] = crowd(version, at - timedelta(days=1), [{"asked": False}])
    assert count() == (5, 9)
    assert queries.snapshot_of(asked).shown["questions"] == {"asked yes-no": {"#": 5, "yes": 4, "no": 1}}
    crowd(version, at, [{"asked": True}] * 5)
    assert count() == (10, 14)
    put(asked, state="closed")
    assert count() == (15, 14)
    for one in sent[1:5]:
        put(one, merged_into=sent[0])
    assert count() == (15, 10)
    put(against, merged_into=sent[0])
    assert count() == (10, 10)

    keep_results(questionnaire=asked, **here.by)  # one goes and another comes back: the total alone does not show it
    put(against, merged_into=None)
    put(sent[5], merged_into=sent[0])
    assert count() == (10, 9)
    keep_results(questionnaire=asked, leaving=Response.objects.filter(pk=sent[0].pk), **here.by)
    put(sent[0], erased_at=at)
    crowd(version, at, [{"asked": True}] * 5)
    assert count() == (15, 14)
    assert queries.snapshot_of(asked).shown["questions"]["asked yes-no"]["no"] == 1
    assert Snapshot.objects.values_list("revision", "shown_revision").get() == (2, 2)


def test_each_questionnaire_has_its_own_sums_and_only_its_coordination_reads_them_exactly(
    here: Any, at: datetime
) -> None:
    version, other = (survey(here, at, QUESTIONS[2:3], audience=one) for one in ("anybody", "offices"))
    asked = version.questionnaire
    crowd(version, at, [{"asked": False}] * 2, channel="paper")
    crowd(version, at, [{"asked": True}] * 18)
    crowd(other, at + timedelta(days=1), [{}] * 10)
    keep_results(questionnaire=asked, **here.by)
    assert last_trace(asked) == ("results-kept", {"shown": 15, "erased": 0})
    tasks.renew_results.call()

    told = queries.results_of(asked, here.far.coordination)
    assert (told.counted, told.on_paper, told.first_step, queries.snapshot_of(other.questionnaire).pk) == (
        15,
        None,
        10,
        None,
    )
    rows = [
        (one["option"], one["is_withheld"], one["is_rounded"], one["responses"]) for one in exports.list_results(told)
    ]
    assert rows == [("yes", False, True, 15), ("no", True, True, 15)]
    assert [
        Client().get(reverse("api:results", args=[one.questionnaire.public_id])).json()["rounded_to"]
        for one in (version, other)
    ] == [5, 1]
    assert reading._find_closing_day(asked) is None
    assert (reading._find_closing_day(put(asked, state="closed")), told.first_step) == (at.date(), 5)


def test_values_fall_into_bands_and_add_up_only_where_they_mean_the_same() -> None:
    assert [counting._floor_number(Decimal(n)) for n in ("-0.5", 0, "9.9", 10, 99, 1999)] == [-1, 0, 9, 10, 90, 1000]
    assert list(counting._find_cells(Question(kind="location"), None, None, None, "[]", "Aquí")) == [("#words", 1)]
    alike = [Question(kind="number", unit=one) for one in "ab"] + [Question(kind="scale", minimum=n) for n in (0, 1)]
    alike += [Question(kind="ranking", options=some, maximum=n) for some, n in ((NEEDS, 2), (NEEDS[:2], 2), (NEEDS, 1))]
    assert len(set(map(counting.name_question, alike))) == 7
    assert dict(counting._find_cells(alike[-1], None, None, None, '["bus"]', "")) == {"bus": 1, "bus:#sum": 1}

    table = lay({"#": 31, "100": 9, "20": 6, "0": 5, "-1": 5, "7": 4, "#rest": 2, "#sum": 99}, False, kind="number")
    assert [(one.label, one.count) for one in table.cells] == [
        ("Less than 0", 5),
        ("0", 5),
        ("20–29", 6),
        ("100–199", 9),
        ("Other values", 6),
    ]
    assert table.mean is None
    assert lay({"#": 1, "20": 1}, kind="money").cells[0].label == "$20 to less than $30"
    assert lay({"#": 1, "2": 1}, kind="number", decimals=1).cells[0].label == "2 to less than 3"
    places = lay({"#": 6, "10 10": 1, "256 -1004": 2, "#words": 3}, kind="location").cells
    assert ([one.count for one in places], places[0].label) == ([2, 1, 3], "Around 25.65, -100.35")


def test_a_table_has_twenty_four_bands_and_more_months_become_years() -> None:
    months = {f"{year}-{month:02}": 1 for year in (2021, 2022) for month in range(1, 13)}
    assert [one.code for one in lay(months | {"#": 24}, kind="date").cells] == list(months)
    assert [one.count for one in lay(months | {"#": 26, "2023-01": 2}, kind="date").cells] == [12, 12, 2]
    assert [one.count for one in lay({f"{n} 0": n for n in range(1, 27)} | {"#": 351}, kind="location").cells] == [
        *range(26, 2, -1),
        3,
    ]


def test_rounded_counts_give_ranges_of_shares_places_and_means() -> None:
    several = lay({"#": 20, "water": 10, "bus": 20}, False, **QUESTIONS[1], shown_if=rule("a", "answered"))
    assert ([one.code for one in several.cells], several.is_conditional, several.is_everywhere) == (
        ["bus", "water", "parks"],
        True,
        True,
    )
    assert (several.cells[0].share.percent_low, several.cells[0].share.percent_high) == (80, 100)

    ranked = lay({"#": 20, "bus": 20, "bus:#sum": 40, "parks:#sum": 20}, False, **QUESTIONS[4]).cells
    first = exports.describe_share(ranked[0])
    assert [one.code for one in ranked] == ["bus", "parks", "water"]
    assert (first["mean_place"], first["mean_place_low"], first["mean_place_high"]) == (None, 1, Decimal("1.4"))
    assert lay({"#": 4, "bus": 3, "bus:#sum": 3}, **QUESTIONS[4], maximum=1).cells[1].mean_place == 2

    scale = lay({"#": 20, "5": 20}, False, **QUESTIONS[3])
    assert exports.describe_mean(scale) == {"mean": None, "mean_low": Decimal("4.2"), "mean_high": 5}
    assert lay({"#": 5, "1": 2, "2": 3}, False, **QUESTIONS[3]).mean_bounds is None
