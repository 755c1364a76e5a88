"""A public map in the standing world: a layer of the catalogue upon the copy of another."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.lab import actions
from tequio.lab.maps import queries
from tequio.lab.maps.models import Map
from tequio.lab.tests import worlds, worlds_maps


def build(world: SimpleNamespace, at: datetime) -> None:
    """Publish it."""
    work, by = worlds.draft(world, at, Map, title="Los parques y su zona"), world.coordination
    world.map_reading = worlds_maps.keep_copy(work, by, at)
    (copied,) = queries.pin_reading(world.map_reading, [])
    layers = [copied | worlds_maps.CREDITED, queries.pin_version(queries.offer_layers(world.jurisdiction)[0])]
    actions.WORKFLOW.change(item=work, values={"layers": layers}, actor=by, at=at)
    world.lab_map = actions.WORKFLOW.publish(item=work, actor=by, at=at)
