"""Whoever has the database and the keys extends a call that would not be extended, and the monitor…"""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache import cache
from django.db import transaction

from tequio.config.api import root
from tequio.kit import clock
from tequio.practices import actions, queries
from tequio.practices.events import CallExtended
from tequio.practices.tests import worlds
from tequio.record import keeper
from tequio.record.actions import record
from tests.scenarios.test_lies import look

pytestmark = pytest.mark.slow


@pytest.mark.one_database
def test_names_it_signed_or_not_and_lets_an_announced_one_pass(
    live_server: Any, settings: Any, tmp_path: Path, monkeypatch: Any, at: datetime
) -> None:
    cache.clear()
    monkeypatch.setattr(root.throttle, "most", 1_000_000)
    settings.BASE_URL, settings.LOG_ORIGIN = live_server.url, "log.example/bitacora"
    settings.LOG_ROOT, settings.KEYS_ROOT = tmp_path / "log", tmp_path / "keys"
    world = worlds.open_call(at)
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    unsigned, signed, announced = (
        world.call,
        worlds.published(world, at),
        worlds.published(world, at, is_extensible=True),
    )
    later = signed.on_its_clock(signed.closes_at + timedelta(days=1))
    actions.extend_call(call=announced, closes_at=later, reason="Hubo un apagón.", **by)
    for call in (unsigned, signed):
        call.closes_at = later
        call.save()
    with transaction.atomic():
        text = queries.write_text(signed)[1]
        record(
            CallExtended(tenant=world.jurisdiction.urn, subject=signed.urn, closes_at=later.isoformat(), text=text),
            **by,
        )

    with clock.frozen(at):
        keeper.settle(at=at)
        found = look(SimpleNamespace(site=live_server.url, folder=tmp_path), "state")

    assert {one["thing"] for one in found} == {unsigned.urn, signed.urn}
    assert {(unsigned.urn, "closes_at"), (signed.urn, "rules")} <= {(one["thing"], one.get("field")) for one in found}
