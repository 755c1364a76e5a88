"""What no fact states is changed behind the application's back: a monitor that looked before names it."""

from __future__ import annotations

from datetime import timedelta

import pytest
from django.core.cache import cache

from tequio.config.api import root
from tequio.kit import clock
from tequio.record import keeper
from tequio.replay.monitor import Asked, watch
from tequio.tracking.tests import worlds
from tests.scenarios.altering import edit

pytestmark = pytest.mark.slow


@pytest.fixture
def look(live_server, settings, tmp_path, monkeypatch, at):
    def watch_site(days=0, pages=40):
        with clock.frozen(at + timedelta(days=days)):
            keeper.settle(at=clock.now())
            cache.clear()
            asked = Asked(pages=pages, files=0, per_minute=1_000_000, rest=lambda _seconds: None, names_changes=True)
            return watch(live_server.url, tmp_path / "monitor", asked, edition="", now=clock.now)

    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    with clock.frozen(at):
        yield watch_site


def list_changes(report):
    return [one.line() for one in report.findings if one.verdict == "CHANGED"]


def test_a_change_without_an_entry_is_named_once_and_accuses_nobody(look, at, tmp_path):
    world = worlds.nuevo_leon(at)
    piece = worlds.hand_in(worlds.milestone(world.lab, "Inventario"), world.liaison, at, dated_on=at.date())
    worlds.accept(piece, world.coordination, at)
    assert list_changes(look(pages=20)) == []

    edit(piece, title="Convenio firmado por todas", dated_on=at.date() - timedelta(days=40))
    edit(world.jurisdiction, motto="Aquí todo se cumple")
    report = look()

    said = "\n".join(list_changes(report))
    assert report.exit_code == 0
    assert "title: it is now “Convenio firmado por todas”" in said
    assert f"it was “{at.date()}” and is now “{at.date() - timedelta(days=40)}”" in said
    assert "Aquí todo se cumple”: " in said
    assert "changed with no entry since the last look" in report.lines()[1]
    assert list_changes(look(pages=20)) == []
    (memory,) = tmp_path.glob("monitor/*/seen.sqlite3")
    assert b"Convenio firmado" not in memory.read_bytes()


def test_what_entries_tell_and_what_days_bring_is_no_such_change(look, at):
    world = worlds.nuevo_leon(at)
    first, second = (worlds.milestone(world.lab, one) for one in ("Inventario", "Reglas"))
    piece = worlds.hand_in(first, world.liaison, at)
    look()

    assert list_changes(look(days=2, pages=80)) == []

    worlds.report(second, "in-progress", world.liaison, at + timedelta(days=2), note="Ya empezamos.")
    worlds.accept(piece, world.coordination, at + timedelta(days=2))
    assert list_changes(look(days=2, pages=80)) == []
