"""What this room adds to the standing world (`tests/contracts/world.py`)."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

from tequio.catalogue.ckan.names import make_id
from tequio.catalogue.tests import worlds, worlds_shelf
from tequio.catalogue.tests.worlds_checking import add_uploads
from tequio.catalogue.tests.worlds_inventory import build_inventory
from tequio.catalogue.tests.worlds_machines import add_machines
from tequio.catalogue.tests.worlds_planning import add_plans
from tequio.catalogue.tests.worlds_route import add_step
from tequio.catalogue.tests.worlds_usage import add_use


def build(world: SimpleNamespace, at: datetime) -> None:
    """Add a dataset in draft, a public one, and what each subject has of them."""
    world.dataset_draft = worlds.draft(world, at, title="Talleres culturales")
    world.dataset = worlds.published(world, at)
    world.ckan_resource = make_id("csv", world.dataset.public_id)
    world.layer = worlds.published(world, at, worlds.PARKS, title="Parques")
    worlds_shelf.build(world, at)
    world.route_step = add_step(world, at)
    add_plans(world, at)
    add_uploads(world, at)
    build_inventory(world, at)
    add_machines(world, at)
    add_use(world, at)
