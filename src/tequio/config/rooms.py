"""The rooms of the house, found on disk: whoever adds a folder on its floor changes nothing here."""

from __future__ import annotations

from importlib import import_module
from pathlib import Path
from types import ModuleType

# From the ground to the roof, as "The floors" in pyproject.toml; a room that is not built yet keeps its place.
FLOORS = (
    "web",
    "jobs",
    "record",
    "files",
    "people",
    "sendings",
    "copies",
    "evidence",
    "notices",
    "contributions",
    "catalogue",
    "gatherings",
    "questionnaires",
    "formalities",
    "plans",
    "tracking",
    "consultations",
    "agreements",
    "diagnostics",
    "drafting",
    "forum",
    "lab",
    "outreach",
    "practices",
    "training",
    "succession",
    "observatory",
    "reports",
    "portal",
    "ark",
)
_HOUSE = Path(__file__).resolve().parent.parent

ROOMS = tuple(room for room in FLOORS if (_HOUSE / room / "apps.py").exists())


def steps(name: str) -> list[ModuleType]:
    """Return a step of every room that has it, from the ground up: all `slots`, all `urls`."""
    having = (room for room in ROOMS if (_HOUSE / room / f"{name}.py").exists() or (_HOUSE / room / name).is_dir())
    return [import_module(f"tequio.{room}.{name}") for room in having]


def read_events() -> None:
    """Import the events of every room and of the subjects in one: an event is known once its module is read."""
    steps("events")
    for found in sorted(_HOUSE.glob("*/*/events*")):
        if found.suffix in ("", ".py"):
            import_module(".".join(("tequio", *found.relative_to(_HOUSE).with_suffix("").parts)))
