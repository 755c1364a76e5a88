"""Names that moved: whoever learnt an old address is answered there for ever.

One line of `moved.csv` says where something lives now; nothing else is needed. It is written as its users wrote it:

    tequio.plans.old,tequio.plans.new                   a module that is no more, with whatever it held
    tequio.plans.models.Old,tequio.plans.models.New     a name that left a module
    tequio.tlog.note.Note.old,tequio.tlog.note.Note.new a method or a property
    tequio.plans.actions.old,tequio.plans.actions.new,a=b   … whose argument `a` is called `b` now
    plans:old,plans:new                                 the name of an address
    plans:old /<slug:jurisdiction>/viejo/,plans:new     … and its route, if that changed too
    tequio record old,new                               a command
    tequio backup --old,--new                           an option of one

A room that was cut by subject has a line in SUBJECTS: what its actions, queries… handed on is found in a subject's.

Our own code asks at the new address: the type checker knows no other.
"""

from __future__ import annotations

import csv
import sys
from collections.abc import Callable, Mapping, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from inspect import signature
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

# What was released, by its old address → its present one.
with Path(__file__).with_name("moved.csv").open(encoding="utf-8") as _lines:
    _TABLE = list(csv.DictReader(_lines))
MOVED: Mapping[str, str] = {line["old"]: line["present"] for line in _TABLE}
_ARGUMENTS = {line["old"]: line["argument"].split("=") for line in _TABLE if line["argument"]}

# What was released of a room's steps, and is in the same step of one of its subjects.
SUBJECTS: Mapping[str, Sequence[str]] = {
    "tequio.tracking": ("formats", "evaluations", "links", "crossings"),
}


def present_address(address: str) -> str:
    """Return where something is, by the address at which it was written down."""
    home, dot, name = address.rpartition(".")
    return MOVED.get(address) or (f"{present_address(home)}.{name}" if dot else address)


def of(module: str) -> Callable[[str], Any]:
    """Return the `__getattr__` of a module that names have left."""

    def __getattr__(name: str) -> Any:
        old = f"{module}.{name}"
        address: str | None = present_address(old)
        if address == old:
            address = None if name.startswith("_") else _in_a_subject(module, name)
        if address is None:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return _rename_argument(resolve_name(address), *_ARGUMENTS[old]) if old in _ARGUMENTS else resolve_name(address)

    return __getattr__


def _rename_argument(function: Callable[..., Any], old: str, present: str) -> Callable[..., Any]:
    """Return a function that takes one of its arguments by its former name."""

    @wraps(function)
    def call(*args: Any, **named: Any) -> Any:
        return function(*args, **{present if name == old else name: value for name, value in named.items()})

    taken = signature(function)
    before = [one.replace(name=old) if one.name == present else one for one in taken.parameters.values()]
    call.__signature__ = taken.replace(parameters=before)  # type: ignore[attr-defined]
    return call


def _in_a_subject(module: str, name: str) -> str | None:
    """Return where a subject of a room has what a step of the room handed on."""
    room, _dot, step = module.rpartition(".")
    for home in (f"{room}.{subject}.{step}" for subject in SUBJECTS.get(room, ())):
        found = vars(import_module(home)).get(name) if find_spec(home) else None
        if found is not None and not isinstance(found, ModuleType):
            return f"{home}.{name}"
    return None


class Renamed:
    """Stands in a class under the old name of a method or property, and gives the present one, whoever overrides it."""

    def __init__(self, present: str) -> None:
        self.present = present

    def __get__(self, instance: object, owner: type) -> Any:
        """Return what the object, or its class, has by the present name."""
        return getattr(owner if instance is None else instance, self.present)


class OldNames:
    """Imports the modules that names have left: Python asks it before it looks for a file."""

    def find_spec(self, name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        """Know a module that stands in the table, or that held a name which does."""
        # Asked at every import: one search in one text is the quickest way to try all beginnings.
        if not name.startswith("tequio.") or not (name in MOVED or f"\n{name}." in "\n".join(("", *MOVED))):
            return None
        found = PathFinder.find_spec(name, path)
        if found is None or found.loader is None:
            return ModuleSpec(name, self, is_package=True)  # type: ignore[arg-type]
        run = found.loader.exec_module

        def exec_module(module: ModuleType) -> None:
            run(module)
            self.exec_module(module)

        found.loader.exec_module = exec_module  # type: ignore[method-assign]
        return found

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python make an empty module, where there is none any more."""

    def exec_module(self, module: ModuleType) -> None:
        """Answer for the names of a module, and of its classes, where they live now."""
        module.__getattr__ = of(module.__name__)  # type: ignore[method-assign]
        prefix = f"{module.__name__}."
        for old in [old for old in MOVED if old.startswith(prefix)]:
            home, _dot, name = old.removeprefix(prefix).rpartition(".")
            if isinstance(owner := vars(module).get(home), type):
                setattr(owner, name, Renamed(MOVED[old].rpartition(".")[2]))


def install() -> None:
    """Let this process import what was released, wherever it lives now."""
    sys.meta_path.insert(0, OldNames())


def respelled(words: Sequence[str]) -> list[str]:
    """Return the words of a command line as they are called now."""
    told = list(words)
    for old, present in MOVED.items():
        program, *command = old.split(" ")
        *before, last = command or [""]
        if program != "tequio" or told[: len(before)] != before:
            continue
        for place, word in enumerate(told[len(before) :], start=len(before)):
            name, equals, value = word.partition("=")
            if name == last and (last.startswith("-") or place == len(before)):
                told[place] = f"{present}{equals}{value}"
    return told
