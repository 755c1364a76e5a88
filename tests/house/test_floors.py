"""Foreign keys go down the floors, and rooms are entered by their doors."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

import pytest
from django.apps import apps
from django.db import models

from tequio.config import rooms
from tests.house.sources import (
    LIBRARIES,
    ROOT,
    SRC,
    Address,
    Module,
    address_of,
    floors,
    layers,
    modules,
    nobody,
    own_modules,
    place,
    sample,
    steps,
)

DOORS = frozenset({"actions", "queries", "policies", "events", "models", "vocab"})
ROOF_DOORS = DOORS | {"urls", "api", "cli", "reactions", "slots", "menu", "personal", "tasks", "worker"}

# Decision 0011: a room that asks shows the form of the questionnaire that it asks by.
# Decision 0018: a room whose things are proven checks their evidence as every other does.
LENT = frozenset({("questionnaires", "forms"), ("evidence", "checks")})
# Decision 0045: an ark carries what these write, and is verified where Django is not set up. By borrower and module.
LENT_FOR_ARKS = {
    "ark": ("portal.dataset", "record.copying", "record.keeper", "catalogue.views.sending"),
    "config": ("ark.imports",),
}


def our_models() -> list[type[models.Model]]:
    return [one for one in apps.get_models(include_auto_created=True) if one.__module__.startswith("tequio.")]


def goes_down(source: str, target: str) -> bool:
    """Tell whether a foreign key may point from one room at another."""
    return source == target or floors()[target] < floors()[source]


def test_every_folder_has_a_floor() -> None:
    folders = {path.name for path in SRC.iterdir() if (path / "__init__.py").exists()}

    assert folders
    assert folders - set(floors()) == set()


def test_the_roof_wires_the_rooms_in_the_order_of_their_floors() -> None:
    heights = [floors()[room] for room in rooms.FLOORS]

    assert heights == sorted(heights)
    assert set(rooms.FLOORS) == set(floors()) - (LIBRARIES - {"web"}) - {"config"}
    assert set(rooms.ROOMS) == {path.parent.name for path in SRC.glob("*/apps.py")} - {"config"}


def test_the_roof_reads_the_events_of_every_room_and_subject(monkeypatch: pytest.MonkeyPatch) -> None:
    read: list[str] = []
    monkeypatch.setattr(rooms, "import_module", read.append)

    rooms.read_events()

    steps = [module for module in own_modules() if module.step == "events" and not module.address.below]
    assert sorted(read) == sorted(".".join(["tequio", *module.parts]) for module in steps)


def test_foreign_keys_go_down_the_floors_and_never_sideways() -> None:
    keys = [
        (model, field, field.remote_field.model)
        for model in our_models()
        for field in (*model._meta.fields, *model._meta.many_to_many)
        if field.remote_field
    ]

    assert len(keys) > 10
    nobody(
        f"{model._meta.label}.{field.name} points at {target._meta.label}"
        for model, field, target in keys
        if not target.__module__.startswith("tequio.")
        or not goes_down(model.__module__.split(".")[1], target.__module__.split(".")[1])
    )


@pytest.mark.parametrize(
    ("source", "target", "may"),
    [("plans", "people", True), ("plans", "plans", True), ("people", "plans", False), ("forum", "training", False)],
)
def test_the_law_of_foreign_keys_bites(source: str, target: str, may: bool) -> None:
    assert goes_down(source, target) is may


def test_there_are_no_generic_foreign_keys() -> None:
    assert our_models()
    nobody(model._meta.label for model in our_models() if model._meta.private_fields)


def entered_by_the_window(module: Module) -> Iterator[str]:
    """Yield the imports that enter another room past its doors."""
    doors = ROOF_DOORS if module.room == "config" else DOORS
    for node, to in imported_from_rooms(module):
        if to.room != module.room and to.step not in doors and (to.room, to.step) not in LENT:
            named = ast.unparse(node).removeprefix("from tequio.").replace(" import ", ".")
            if not named.startswith(LENT_FOR_ARKS.get(module.room, ())):
                yield place(module, node, f"enters {to.room} by {to.step or 'no door'}")


def imported_from_rooms(module: Module) -> Iterator[tuple[ast.stmt, Address]]:
    """Yield where each name that a module imports from a room stands."""
    for node, name, imported, _ in module.imports:
        to = address_of(f"{name}.{imported}" if imported else name)
        if name.split(".")[0] == "tequio" and to.room in floors() and to.room not in LIBRARIES:
            yield node, to


def test_rooms_are_entered_only_by_their_doors() -> None:
    assert own_modules()
    nobody(one for module in own_modules() for one in entered_by_the_window(module))


def out_of_its_subject(module: Module) -> Iterator[str]:
    """Yield the imports inside a room that enter another subject past its doors, or go up the stairs."""
    for node, to in imported_from_rooms(module):
        if to.room != module.room or to.subject == module.subject:
            continue
        if module.subject and to.subject and to.step not in DOORS:
            yield place(module, node, f"enters {to.subject} by {to.step or 'no door'}")
        elif steps().get(to.step, len(steps())) > steps()[module.step]:
            yield place(module, node, f"goes up to {to.step or to.subject}")


def test_the_subjects_of_a_room_share_its_stairs_and_enter_each_other_by_their_doors() -> None:
    assert any(module.subject for module in own_modules())
    nobody(one for module in own_modules() for one in out_of_its_subject(module))


@pytest.mark.parametrize(
    ("where", "line", "is_window"),
    [
        ("plans/views.py", "from tequio.people import views", True),
        ("plans/views.py", "from tequio.people.middleware import actor_of", True),
        ("plans/views.py", "import tequio.people.forms", True),
        ("plans/views.py", "from tequio.people import queries", False),
        ("plans/views.py", "from tequio.people.models import Office", False),
        ("plans/views.py", "from tequio.web.page import page", False),
        ("config/slots.py", "from tequio.plans import slots", False),
        ("config/slots.py", "from tequio.plans import forms", True),
    ],
)
def test_the_law_of_doors_bites(where: str, line: str, is_window: bool) -> None:
    assert bool(list(entered_by_the_window(sample(line, where)))) is is_window


@pytest.mark.parametrize(
    ("where", "line", "is_wrong"),
    [
        ("links/queries.py", "from tequio.tracking.evaluations import exports", True),
        ("links/queries.py", "from tequio.tracking.evaluations import actions", True),
        ("links/queries.py", "from tequio.tracking.evaluations.models import Occasion", False),
        ("formats/queries.py", "from tequio.tracking.views.asked import plan_of", True),
        ("formats/exports.py", "from tequio.tracking.exports import Field", False),
        ("slots.py", "from tequio.tracking.formats import exports", False),
        ("slots.py", "from tequio.tracking import formats", True),
    ],
)
def test_the_law_of_subjects_bites(where: str, line: str, is_wrong: bool) -> None:
    assert bool(list(out_of_its_subject(sample(line, f"tracking/{where}")))) is is_wrong


def test_every_model_lives_in_models() -> None:
    nobody(
        place(module, node, node.name)
        for module in modules()
        if not module.is_furniture and module.step != "models"
        for node in module.classes()
        for base in node.bases
        if isinstance(base, ast.Attribute) and base.attr == "Model"
    )


def test_the_architecture_page_shows_the_floors_of_the_contract() -> None:
    page = (ROOT / "docs" / "ARCHITECTURE.md").read_text(encoding="utf-8")
    drawn = re.search(r"```floors\n(.*?)```", page, re.DOTALL)

    assert drawn, "docs/ARCHITECTURE.md has lost its list of floors"
    shown = [tuple(sorted(re.split(r"\s*\|\s*", line.strip()))) for line in drawn[1].strip().splitlines()]
    assert shown == [tuple(sorted(rooms)) for rooms in layers()]
