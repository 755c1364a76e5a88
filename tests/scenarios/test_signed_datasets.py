"""The page of a dataset says so where its rows in the database are not what was signed."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from django.core.cache import cache
from django.test import Client

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.models import Dataset, Version
from tequio.catalogue.planning import queries as planning
from tequio.catalogue.queries.signed import hold_against_record
from tequio.catalogue.queries.texts import write_contents
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_planning import add_plans
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows, take_back
from tests.scenarios.altering import edit, invent

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


@pytest.fixture
def world(settings: Any, tmp_path: Path, at: datetime) -> Any:
    return keep_apart(settings, tmp_path, at + timedelta(microseconds=123_456))


def read_unlike(thing: Any) -> str:
    """Return what a page says to differ; one that does offers no proof."""
    cache.clear()
    page = Client(headers={"accept-language": "en"}).get(thing.get_absolute_url()).text
    found = "".join(re.findall(r'<ul id="unlike">(.*?)</ul>', page))
    assert bool(found) != ("Its proof in the public record" in page)
    return found


@pytest.mark.postgres
def test_a_page_names_what_is_not_as_it_was_signed(world: Any) -> None:
    take_back(world, at := world.by["at"])
    dataset, gone = world.shelved, world.dataset_withdrawn
    third, second, first = dataset.versions.all()
    assert [read_unlike(one) for one in (dataset, first, second, third, gone)] == [""] * 5

    lies: list[tuple[Any, dict[str, Any], Any, str]] = [
        (second.distributions.get(shape="csv"), {"sha256": "0" * 64}, dataset, "The files"),
        (first, {"quality": {}}, first, "its quality"),
        (first, {"cites_measures": False}, first, "its quality"),
        (world.shelved_column, {"summary": {}}, first, "its columns"),
        (first, {"published_at": at - timedelta(days=1)}, first, "The day on which"),
        (third, {"standing": "published"}, third, "Whether it is published"),
        (third, {"reason": "Nada."}, third, "The reason"),
        (gone, {"reason": "Nada."}, gone, "The reason"),
        (dataset, {"licence": "cc0-1.0"}, dataset, "its licence"),
        (dataset, {"due_on": None}, dataset, "its next version"),
        (dataset, {"state": "withdrawn"}, dataset, "Whether it is published"),
        (dataset, {"current": first}, dataset, "Which version is current"),
        (dataset, {"current": gone.current}, dataset, "The files"),
    ]
    for row, values, page, named in lies:
        change = edit(row, "-", **values)
        assert named in read_unlike(page), values
        change.undo()
    invent(third, number=4)
    assert "The files" in read_unlike(Version.objects.get(number=4))


def test_what_happens_honestly_meanwhile_accuses_nobody(world: Any) -> None:
    dataset = worlds.published(world, at := world.by["at"], rows("Cine"))
    first, later = dataset.current, worlds.publish(world, Dataset.objects.get(), at, "sala\nNorte\n")
    assert hold_against_record(dataset, first).unlike == []  # as it was read before that

    erase_version(version=first, reason="Tenía un domicilio.", **world.by)
    assert (read_unlike(first), read_unlike(later)) == ("", "")
    assert "asistentes" not in Client().get(later.get_absolute_url()).text
    actions.WORKFLOW.withdraw(item=dataset, reason="Se repite.", **world.by)
    assert read_unlike(later) == ""


def test_the_text_of_an_earlier_release_stays_as_it_was_signed(world: Any) -> None:
    version = worlds.published(world, world.by["at"], rows("Cine")).current
    assert "Cine" not in write_contents(version)[0]
    version.cites_measures = False

    assert not re.search("quality|changes|summaries", write_contents(version)[0])


@pytest.mark.postgres
def test_only_the_dataset_that_a_plan_cites_keeps_its_line(world: Any) -> None:
    at = world.by["at"]
    world.dataset, other = (worlds.published(world, at, rows(one)) for one in ("Cine", "Circo"))
    add_plans(world, at)
    edit(world.publication_plan.lines.get(dataset=world.dataset), "-", dataset=other)

    assert [one.kept_on for one in planning.judge_lines(planning.public_plans().get(), at.date())] == [None, None]
