"""When somebody tells of an initiative…"""

from __future__ import annotations

import json
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from tequio.catalogue.tests import worlds as catalogue
from tequio.kit.policy import Refused
from tequio.lab import actions, queries
from tequio.lab.initiatives.demo import tell_initiative
from tequio.lab.initiatives.models import Initiative
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import INITIATIVE, browse
from tequio.lab.vocab import MOST_CITING

pytestmark = [pytest.mark.postgres, pytest.mark.django_db]


def test_it_stands_with_its_credit_beside_each_dataset_that_it_uses(at: datetime) -> None:
    world = worlds.build(at)
    used = [worlds.publish_data(world, at, title=title) for title in ("Fugas", "Baches")]
    typed = INITIATIVE | {"sources": [one.urn for one in used], "credit": "Las <b>vecinas</b>", "link": "example.org/a"}
    browse(world.citizen).post("/nl/laboratorio/crear/iniciativa/", typed)
    work = actions.send_work(work=Initiative.objects.get(), actor=world.citizen, at=at)
    assert queries.cite_dataset(used[0].dataset) == []

    actions.WORKFLOW.publish(item=work, actor=world.coordination, at=at)

    page = browse().get(work.get_absolute_url()).text
    assert 'href="https://example.org/a" rel="nofollow ugc' in page
    for one in used:
        beside = browse().get(one.dataset.get_absolute_url()).text
        assert work.get_absolute_url() in beside
        assert "Las &lt;b&gt;vecinas" in beside
        assert one.get_absolute_url() in page


def test_it_names_public_data_and_a_web_address(at: datetime) -> None:
    world = worlds.build(at)
    private = catalogue.keep(world, catalogue.draft(world, at), at, worlds.REPORTS)
    wrong: dict[str, Any] = {
        "other_data": "",
        "link": "javascript:alert(1)",
        "sources": [private.urn],
        "credit": "a" * 201,
    }

    for name, value in wrong.items():
        with pytest.raises(Refused) as refusal:
            worlds.draft(world, at, Initiative, **INITIATIVE | {name: value})
        assert refusal.value.field == name


@pytest.mark.slow
def test_a_dataset_names_the_newest_in_one_query_and_leads_to_all(at: datetime, django_assert_num_queries: Any) -> None:
    world = worlds.build(at)
    version = worlds.publish_data(world, at)
    for sources in [[], *[[version.urn]] * (MOST_CITING + 2)]:
        worlds.publish(world, at, Initiative, **INITIATIVE, sources=sources)

    with django_assert_num_queries(1):
        *named, more = queries.cite_dataset(version.dataset)

    assert len(named) == MOST_CITING
    assert browse().get(more.url).text.count(INITIATIVE["title"]) == MOST_CITING + 2


@pytest.mark.slow
def test_those_of_the_demo_say_that_they_are_invented(at: datetime) -> None:
    world: Any = worlds.build(at)
    lines = json.loads((Path(__file__).parents[4] / "demo/initiatives/nuevo-leon.json").read_bytes())
    for title in {title for line in lines for title in line[3]["datasets"]}:
        worlds.publish_data(world, at, title=title)

    for line in lines:
        tell_initiative(world, line[3], {"actor": world.coordination, "at": at})

    assert browse().get("/nl/laboratorio/").text.count("(iniciativa inventada)") == len(lines)
