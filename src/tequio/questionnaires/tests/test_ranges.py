"""No percentage or mean of a survey comes from dividing rounded counts."""

from __future__ import annotations

import csv
import io
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from openpyxl import load_workbook

from tequio.kit.suppression import round_count
from tequio.questionnaires.actions.rules import set_rules
from tequio.questionnaires.models import Questionnaire, Version
from tequio.questionnaires.results.exports import list_results
from tequio.questionnaires.tests.test_results import FEW, MOST, address, close, read
from tequio.questionnaires.tests.worlds_results import crowd, survey
from tests.chance import dice

SHARE = ("count", "percent", "percent_low", "percent_high")


def answer_eleven_of_fifteen(world: SimpleNamespace, at: datetime) -> Version:
    version, cells = survey(world, at, asks_profile=True), ("need single/water", "sex/women")
    salt = next(one for one in map(str, range(999)) if all(round_count(11, one, cell) == 15 for cell in cells))
    Questionnaire.objects.update(salt=salt)
    crowd(version, at, [MOST] * 11, sex="women")
    crowd(version, at, [FEW] * 4, sex="men")
    close(version, world, at)
    return version


@pytest.mark.slow
def test_eleven_of_fifteen_are_not_all(world: SimpleNamespace, at: datetime, client: Client, client_of: Any) -> None:
    version = answer_eleven_of_fifteen(world, at)

    page = client.get(address(version)).text.replace("\xa0", " ")
    assert ">100 %" not in page
    assert '<td class="r">73 a 100 %</td>' in page
    assert "<b>73 a 100 %</b>" in page  # who was heard
    assert '<td class="r">11 a 15</td>' in page
    assert '<td class="r">5 o menos</td>' in page
    assert "11 a 15 personas" in page
    table, data, book = (client.get(address(version, "results_file", one)) for one in ("csv", "json", "xlsx"))
    api = client.get(reverse("api:results", args=[version.questionnaire.public_id])).json()
    for row in (data.json()["records"][0], api["tables"][0]["cells"][0]):
        assert [row[name] for name in SHARE] == [15, None, 73, 100]
    row = next(csv.DictReader(io.StringIO(table.text)))
    assert [row[name] for name in SHARE] == ["15", "", "73", "100"]
    cells = dict(zip(row, list(load_workbook(io.BytesIO(book.content)).active.values)[1], strict=True))
    assert [cells[name] for name in SHARE] == [15, None, 73, 100]
    exact = client_of(world.coordination).get(address(version, "results_file", "json")).json()["records"][0]
    assert (exact["count"], exact["percent"]) == (11, 73)


@pytest.mark.slow
@pytest.mark.postgres
def test_every_public_range_holds_what_the_coordination_reads(world: SimpleNamespace, at: datetime) -> None:
    chance, seen = dice(56), set()
    for least in (5, 5, 5, 7, 10, 10):
        set_rules(jurisdiction=world.jurisdiction, most_per_hour=9, least=least, actor=world.coordination, at=at)
        version = survey(world, at, asks_profile=True)
        Questionnaire.objects.update(salt=str(chance.random()))
        sexes = {sex: chance.randint(3, 30) for sex in ("women", "men", "")}
        for sex, size in sexes.items():
            asked = [chance.sample(list(MOST), 8) for _one in range(size)]
            crowd(
                version, at, [{code: chance.choice([MOST, MOST, FEW])[code] for code in one} for one in asked], sex=sex
            )
        close(version, world, at)
        public, exact = read(version, None), read(version, world.coordination)
        truths = {(one["code"], one["row"], one["option"]): one for one in list_results(exact)}
        for row in list_results(public):
            truth = truths.get((row["code"], row["row"], row["option"]))
            for name in ("percent", "mean", "mean_place"):
                if truth and row[f"{name}_low"] is not None:
                    assert row[f"{name}_low"] <= truth[name] <= row[f"{name}_high"]
                    assert row[name] in (None, truth[name])
                    seen.add(name)
        for side in public.balance.sides if public.balance else ():
            whole = public.counted - (sexes[""] if side.unsaid else 0)
            for one in side.shares:
                if one.bounds:
                    assert one.bounds.low * whole <= sexes[one.code] <= one.bounds.high * whole
                    seen.add("heard")
    assert seen == {"percent", "mean", "mean_place", "heard"}
