"""Whoever belongs to a group in a situation of vulnerability finds what was promised to it, and how that stands."""

from __future__ import annotations

import csv
from datetime import datetime
from types import SimpleNamespace

import pytest
from django.test import Client
from lxml import html

from tequio.plans.models import Classification, Commitment, Term
from tequio.portal.queries import groups
from tequio.tracking import queries as tracking
from tequio.tracking.tests import worlds

pytestmark = pytest.mark.postgres

OLDER, HIV = "older-persons", "people-living-with-hiv"


@pytest.fixture
def world(db: None, that_day: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(that_day)
    made.draft = Commitment.objects.create(plan=made.plan, template=made.lab.template, title="Un borrador")
    return made


def name_groups(world: SimpleNamespace) -> None:
    Classification.objects.all().delete()
    for one, code in ((world.lab, OLDER), (world.draft, OLDER), (world.draft, HIV)):
        Classification.objects.create(commitment=one, term=Term.objects.get(code=code))


def test_a_group_lists_the_public_commitments_that_name_it_with_their_verdict(
    world: SimpleNamespace, at: datetime
) -> None:
    name_groups(world)
    verdict = tracking.verdicts_of([world.lab], at=at)[world.lab.pk]

    for path in ("/buscar/grupos/", "/nl/grupos/"):
        page = html.fromstring(Client().get(path, {"grupo": OLDER}).text)

        (hit,) = page.find_class("hits")[0]
        assert hit.xpath("h2/a/@href") == [world.lab.get_absolute_url()]
        assert verdict.word in hit.text_content()
        assert page.xpath("//meta[@name='description']/@content")[0].endswith("mayores: 1 compromiso.")
        assert page.xpath("normalize-space(//option[@selected])") == "Personas adultas mayores (1)"
        assert "Personas que viven con VIH" in page.xpath("//aside[@aria-labelledby='unnamed']//li/text()")


def test_a_group_that_only_a_draft_names_has_nothing(world: SimpleNamespace) -> None:
    name_groups(world)

    assert "Ningún compromiso público" in Client().get("/nl/grupos/", {"grupo": HIV}).text


def test_the_file_has_the_same_rows(world: SimpleNamespace) -> None:
    name_groups(world)

    answer = Client().get("/nl/grupos/", {"grupo": OLDER, "formato": "csv"})

    rows = list(csv.DictReader(answer.getvalue().decode("utf-8-sig").splitlines()))
    assert {row["url"] for row in rows} == {f"http://testserver{world.lab.get_absolute_url()}"}
    assert "Personas adultas mayores" in {row["group"] for row in rows}


def test_the_search_and_the_place_lead_there(world: SimpleNamespace) -> None:
    assert 'href="/buscar/grupos/"' in Client().get("/buscar/").text
    assert 'href="/nl/grupos/"' in Client().get("/nl/buscar/").text
    assert 'href="/nl/grupos/"' in Client().get("/nl/").text


def test_a_place_counts_only_its_own_commitments_and_only_by_groups(country):
    older = Term.objects.get(code=OLDER)
    Classification.objects.filter(term__scheme="vulnerable-group").delete()
    for one in (country.sheet, country.ahead):
        one.classifications.create(term=older)
    assert list(groups.commitments_naming(None, None)) == [country.ahead, country.sheet]
    assert [dict(groups.count_by_group(place))[older] for place in (None, country.sonora, country.gto)] == [2, 1, 0]
