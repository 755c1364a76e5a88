"""What the page of a list shows is held against the record: the deadline of each kind of call, and any other cell."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from operator import attrgetter
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.test import Client

from tequio.config.api import root
from tequio.consultations.lists import CONSULTATIONS
from tequio.consultations.tests import worlds as consultations
from tequio.kit import clock
from tequio.lab.tests import worlds_programme as lab
from tequio.practices.tests import worlds as practices
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.web.lists import DATA, PAGE
from tequio.web.views import lists
from tests.released.monitor import has_source, run_monitor
from tests.scenarios.altering import edit

pytestmark = [pytest.mark.slow, pytest.mark.one_database]


@pytest.fixture
def world(live_server: Any, settings: Any, tmp_path: Path, monkeypatch: Any, at: datetime) -> Iterator[SimpleNamespace]:
    """A site with a call for practices, one for teams, and two consultations."""
    cache.clear()
    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(at):
        made = practices.open_call(at)
        made.asked = [consultations.published(made, at, title=one) for one in ("¿Agua?", "¿Parques?")]
        made.for_teams = lab.make_call(made, at, closes_on=at.date() + timedelta(days=9))
        made.site, made.folder = live_server.url, tmp_path
        keeper.settle(at=at)
        yield made


def look(world: SimpleNamespace) -> list[dict[str, Any]]:
    """Look at the site, remembering earlier looks, and return what it says otherwise."""
    asked = Asked(files=0, per_minute=1_000_000, rest=lambda _seconds: None)
    found = watch(world.site, world.folder / "state", asked, edition="", now=clock.now)
    assert not [one for one in found.findings if one.code == "site-silent"]
    return [dict(one.values) | {"code": one.code} for one in found.findings if one.verdict == "SAYS OTHERWISE"]


def test_a_deadline_changed_in_the_database_is_named_and_the_list_keeps_the_signed_one(world: SimpleNamespace) -> None:
    assert look(world) == []

    edit(world.call, closes_at=world.call.closes_at.replace(year=2041, day=1))
    for call in (world.asked[0], world.for_teams):
        edit(call, closes_on=date(2041, 1, 1))
    found = {(one["thing"], one["code"], one["field"]) for one in look(world)}

    assert {(world.call.urn, "says", "closes_at"), (world.for_teams.urn, "text", "")} <= found
    assert {(world.asked[0].urn, code, "closes_on") for code in ("says", "page-says")} <= found
    page = Client().get("/nl/reconocimientos/").text
    assert world.call.spell_instant(world.call.closes_at)[:10] in page
    assert "de 2041" not in page
    assert "/2041" not in page


def test_a_list_that_shows_another_column_is_named_on_each_of_its_pages(
    world: SimpleNamespace, monkeypatch: Any
) -> None:
    name = "closes_on"
    (true,) = (one for one in CONSULTATIONS.columns if one.name == name)
    twins = (replace(true, where=DATA), replace(true, where=PAGE, value=attrgetter("opens_on")))
    monkeypatch.setitem(
        vars(CONSULTATIONS), "columns", (*(one for one in CONSULTATIONS.columns if one != true), *twins)
    )
    monkeypatch.setattr(lists, "PER_PAGE", 1)

    found = {(one["code"], one["thing"], one["field"], one["url"].removeprefix(world.site)) for one in look(world)}

    assert found == {
        ("page-says", world.asked[0].urn, name, "/nl/consultas/"),
        ("page-says", world.asked[1].urn, name, "/nl/consultas/?page=2"),
    }


def test_the_released_monitor_does_not_accuse_a_site_for_its_marks(world: SimpleNamespace, at: datetime) -> None:
    if not has_source("v2"):
        pytest.skip("this clone lacks the commit of the release")
    old = run_monitor("v2", [world.site, "--files", "0"], at.isoformat(), capture_output=True, text=True)

    assert old.returncode == 0, old.stdout + old.stderr
