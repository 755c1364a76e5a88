"""An applicant who goes back to the form of a new application, and saves again…"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest

from tequio.kit import clock
from tequio.practices.applications.models import Application
from tequio.practices.tests import worlds
from tequio.practices.tests.test_bank import browse

FIRST = {"title": "Obras a la vista", "objective": "Ver las obras.", "cost": "Poco", "allows_bank": "on"}
pytestmark = pytest.mark.django_db


@pytest.fixture
def world(at: datetime) -> Iterator[SimpleNamespace]:
    with clock.frozen(at):
        made = worlds.open_call(at)
        made.client, made.address = browse(made.citizen), worlds.locate("apply", made.call)
        made.client.post(made.address, FIRST)
        made.draft = Application.objects.get()
        yield made


def list_saved(*names: str) -> list[Any]:
    return list(Application.objects.order_by("pk").values_list(*names))


def test_goes_on_with_the_first_and_loses_no_words(world: SimpleNamespace) -> None:
    for cost in ("Mucho", "Nada"):
        answer = world.client.post(world.address, {"title": "obras a la VISTA", "cost": cost})

    assert answer.url == world.draft.get_absolute_url()
    assert list_saved("objective", "cost", "allows_bank") == [("Ver las obras.", "Nada", False)]


@pytest.mark.parametrize("is_same", [True, False])
def test_is_asked_if_the_name_changed(world: SimpleNamespace, is_same: bool) -> None:
    typed = FIRST | {"title": "Obras visibles", "results": "Se ven."}
    asked = world.client.post(world.address, typed)
    assert (asked.status_code, "Se ven." in asked.text, "«Obras a la vista»" in asked.text) == (422, True, True)

    world.client.post(world.address, typed | {"continues": world.draft.public_id if is_same else "otra"})

    assert list_saved("title") == [("Obras a la vista",)] * (not is_same) + [("Obras visibles",)]


def test_is_asked_before_later_work_is_written_over(world: SimpleNamespace) -> None:
    world.client.post(worlds.locate("change_application", world.draft), FIRST | {"cost": "Ya revisado", "revision": 0})

    assert [one.post(world.address, FIRST).status_code for one in (world.client, browse(world.citizen))] == [422, 422]
    assert world.client.post(world.address, {"title": "Otra cosa"}).status_code == 302
    assert list_saved("cost") == [("Ya revisado",), ("",)]


def test_is_told_if_it_was_sent_already_and_never_touches_that_of_another(world: SimpleNamespace, at: datetime) -> None:
    sent = worlds.submitted(world.call, world.citizen, at, title="Ya enviada")

    assert sent.folio in world.client.post(world.address, {"title": "Ya enviada"}).text
    assert browse(world.liaison).post(world.address, FIRST | {"continues": world.draft.public_id}).status_code == 302
    assert Application.objects.count() == 3
