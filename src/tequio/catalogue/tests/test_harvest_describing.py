"""The one description of a dataset: what it holds, when it changes, and what it costs."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.conf import settings as site
from django.db import connection
from django.db.models import Q
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.catalogue import actions
from tequio.catalogue.erasure.actions import erase_version
from tequio.catalogue.harvest.queries.choosing import choose_datasets
from tequio.catalogue.harvest.queries.describing import describe_datasets
from tequio.catalogue.tests import worlds
from tequio.catalogue.tests.worlds_shelf import keep_apart, rows
from tequio.kit.clock import now
from tequio.people import actions as people
from tequio.people.models import Institution

pytestmark = [pytest.mark.slow, pytest.mark.postgres, pytest.mark.django_db]


@pytest.fixture
def world(settings: Any, tmp_path: Path) -> SimpleNamespace:
    return keep_apart(settings, tmp_path, now())


def test_every_file_that_is_named_is_there_and_more_datasets_cost_no_query(world: SimpleNamespace) -> None:
    worlds.published(world, now(), worlds.PARKS)
    with CaptureQueriesContext(connection) as few:
        describe_datasets(choose_datasets(None), with_columns=True)
    worlds.published(world, now(), rows("Cine"), series="Foros")
    worlds.draft(world, now())
    with CaptureQueriesContext(connection) as more:
        parks, films = describe_datasets(choose_datasets(None)[:5], with_columns=True)
        assert (str(films.dataset.series), films.publisher.name_url[:4]) == ("Foros", "/nl/")
    assert len(more) == len(few)
    assert (parks.has_map, films.has_map) == (True, False)
    assert [one.name for one in films.columns] == ["taller", "asistentes"]
    assert [one.key for one in films.files] == ["csv", "parquet", "json", "xlsx", "dictionary"]
    assert [one.key for one in parks.files[4:-1]] == ["geojson", "shp.zip", "layer", "tiles"]
    assert parks.url == site.BASE_URL + parks.dataset.get_absolute_url()
    for file in parks.files:
        answer = Client().get(file.url.removeprefix(site.BASE_URL))
        assert (answer.status_code, answer["Content-Type"].partition(";")[0]) == (200, file.format.media_type)
        assert file.size in (None, len(answer.getvalue()))


def test_the_last_change_moves_with_all_that_a_harvester_would_miss(world: SimpleNamespace) -> None:
    began = at = now()
    dataset, body = worlds.published(world, at, rows("Cine")), world.institutions.culture
    first, second = dataset.current, worlds.keep(world, dataset, at, rows("Circo"))
    assert first
    why: dict[str, Any] = {"reason": "Hubo un error.", "actor": world.coordination}
    twin = Institution.objects.create(jurisdiction=world.jurisdiction, name="Cultura bis", sector="government")
    changes: list[tuple[Any, dict[str, Any], list[int]]] = [
        (actions.change_dataset, {"dataset": dataset, "values": {"title": "Otro"}, **why}, [1]),
        (actions.describe_columns, {"version": first, "words": {"taller": {"title": "Taller"}}, **why}, [1]),
        (actions.publish_version, {"version": second, "actor": world.liaison}, [2, 1]),
        (actions.change_dataset, {"dataset": dataset, "values": {}, "institution": twin, **why}, [2, 1]),
        (people.merge_institutions, {"kept": body, "merged": twin, "actor": world.coordination}, [2, 1]),
        (actions.withdraw_version, {"version": second, **why}, [1]),
        (erase_version, {"version": first, **why}, []),
        (actions.WORKFLOW.withdraw, {"item": dataset, **why}, []),
    ]
    for change, said, numbers in changes:
        at += timedelta(minutes=1)
        found = choose_datasets(world.jurisdiction, with_withdrawn=True)
        assert not found.filter(Q(changed_at__gte=at)).exists()
        change(**said, at=at)
        (told,) = describe_datasets(choose_datasets(None, with_withdrawn=True).filter(Q(changed_at__gte=at)))
        assert (told.issued_at, told.changed_at, told.versions) == (began, at, numbers)
        assert bool(told.files) == bool(numbers)
    assert told.publisher == body
    assert not choose_datasets(None).exists()
