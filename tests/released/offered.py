# ruff: noqa: T201 — a command prints
"""Say what a release offers to whoever builds on it: one line for each thing, the same from every machine.

commands    the words of `tequio`; an option that takes a value ends with =
addresses   the name of each address, and its route
api         what each question to /api/v1 takes, and the fields that it answers
settings    the variables that are read from the environment
jobs        what a row of the queue may name, with its arguments
names       each public name of each module, with its arguments (those with = may be left out); in the libraries, and in
            actions, queries and policies, also the methods of each class
"""

from __future__ import annotations

import ast
import inspect
import json
import os
import re
from collections.abc import Iterator
from enum import Enum
from functools import cached_property
from hashlib import sha256
from importlib import import_module
from pathlib import Path
from pkgutil import walk_packages
from types import FunctionType, ModuleType
from typing import Any, ParamSpec, TypeVar

import tequio

LIBRARIES = ("tables", "tlog", "replay", "paper", "plain", "kit", "planreader")
NAMED = ("events", "models", "vocab")  # their names only: their insides are frozen by other tables, or by migrations
DOORS = ("actions", "queries", "policies", *NAMED)
# Importing the first sets up a server, and the names of the second depend on the environment.
_NOT_LISTED = ("tequio.config.wsgi", "tequio.config.settings")
_SETTING = re.compile(r"TEQUIO_[A-Z_]+|DATABASE_URL")


def offered() -> dict[str, Any]:
    """Return everything that is offered; Django must be set up."""
    return {
        "commands": dict(commands()),
        "addresses": dict(addresses()),
        "api": dict(api()),
        "settings": sorted(settings()),
        "migrations": dict(migrations()),
        "jobs": dict(sorted(jobs())),
        "names": dict(sorted(names())),
    }


def commands() -> Iterator[tuple[str, str]]:
    from typer.main import get_command

    from tequio.config.cli import app

    def walk(command: Any, path: str) -> Iterator[tuple[str, str]]:
        for name, part in getattr(command, "commands", {}).items():
            yield from walk(part, f"{path} {name}")
        if not hasattr(command, "commands"):
            options = [one for one in command.params if one.param_type_name == "option"]
            yield path, " ".join(f"{name}{'' if one.is_flag else '='}" for one in options for name in _spellings(one))

    return walk(get_command(app), "tequio")


def _spellings(option: Any) -> list[str]:
    return [*option.opts, *option.secondary_opts]


def addresses() -> Iterator[tuple[str, str]]:
    from django.urls import URLResolver, get_resolver

    def walk(patterns: list[Any], space: str, route: str) -> Iterator[tuple[str, str]]:
        for one in patterns:
            if isinstance(one, URLResolver):
                inner = f"{space}{one.namespace}:" if one.namespace else space
                yield from walk(one.url_patterns, inner, f"{route}{one.pattern}")
            elif one.name:
                yield f"{space}{one.name}", f"{route}{one.pattern}"

    return walk(get_resolver().url_patterns, "", "/")


def api() -> Iterator[tuple[str, dict[str, str]]]:
    from tequio.config.api import root

    schema = json.loads(json.dumps(root.get_openapi_schema(), default=str))
    parts = schema["components"]["schemas"]
    for path, operations in schema["paths"].items():
        for method, told in operations.items():
            answer = next(iter(told["responses"]["200"].get("content", {}).values()), {}).get("schema", {})
            asks = sorted(one["name"] for one in told.get("parameters", ()) if one["in"] == "query")
            yield (
                f"{method.upper()} {path}",
                {"asks": " ".join(asks), "answers": " ".join(sorted(set(_fields(answer, parts, ()))))},
            )


def _fields(schema: Any, parts: dict[str, Any], seen: tuple[str, ...], place: str = "") -> Iterator[str]:
    """Yield the fields of an answer, each with its way: `items.title`."""
    if isinstance(schema, list):
        for one in schema:
            yield from _fields(one, parts, seen, place)
    elif isinstance(schema, dict) and (name := schema.get("$ref", "").rpartition("/")[2]):
        if name not in seen:
            yield from _fields(parts[name], parts, (*seen, name), place)
    elif isinstance(schema, dict):
        for name, inner in schema.get("properties", {}).items():
            yield place + name
            yield from _fields(inner, parts, seen, f"{place}{name}.")
        for word in ("items", "anyOf", "allOf", "oneOf"):
            yield from _fields(schema.get(word), parts, seen, place)


def settings() -> set[str]:
    """Return the variables that the roof names: no other room may read the environment."""
    roof = Path(tequio.__path__[0]) / "config"
    texts = (ast.walk(ast.parse(path.read_text(encoding="utf-8"))) for path in roof.rglob("*.py"))
    constants = (one.value for nodes in texts for one in nodes if isinstance(one, ast.Constant))
    return {one for one in constants if isinstance(one, str) and _SETTING.fullmatch(one)}


def migrations() -> Iterator[tuple[str, str]]:
    """Yield each migration of ours with the hash of its text."""
    for path in sorted(Path(tequio.__path__[0]).glob("*/migrations/[0-9]*.py")):
        yield f"{path.parts[-3]}.{path.stem}", sha256(path.read_bytes()).hexdigest()


def jobs() -> Iterator[tuple[str, str]]:
    """Yield each job with its arguments, also those of private modules: one may wait while a site is upgraded."""
    from django.tasks.base import Task

    for found in walk_packages(tequio.__path__, "tequio."):
        if found.name not in _NOT_LISTED and not {"tests", "migrations", "__main__"} & set(found.name.split(".")):
            for thing in list(vars(import_module(found.name)).values()):
                if issubclass(type(thing), Task):
                    yield thing.module_path, arguments(thing.func)


def names() -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each public module with what it gives; what a package hands on is said there, not in its part."""
    handed_on: set[int] = set()
    for found in walk_packages(tequio.__path__, "tequio."):
        _root, room, *steps = found.name.split(".")
        door = next((one for one in steps[:2] if one in DOORS), "")  # the subjects of a large room have their own
        is_open = room in LIBRARIES or door
        if found.name in _NOT_LISTED or any(one in ("tests", "migrations") or one[0] == "_" for one in steps):
            continue
        module = import_module(found.name)
        told: dict[str, str] = {}
        for name in sorted(defined(module)):
            thing = getattr(module, name)
            if found.ispkg and callable(thing):
                handed_on.add(id(thing))
            elif id(thing) in handed_on:
                continue
            told[name] = arguments(thing) if is_open or _has_own_arguments(thing) else ""
            if room in LIBRARIES or (door and door not in NAMED):
                told |= {f"{name}.{part}": arguments(getattr(thing, part)) for part in _parts(thing)}
        if told:
            yield found.name, told


def _has_own_arguments(thing: Any) -> bool:
    """Tell whether our code says what a call takes: the arguments of most forms are Django's to keep."""
    called = thing.__init__ if isinstance(thing, type) else thing
    return isinstance(called, FunctionType) and called.__module__.startswith("tequio.")


def defined(module: ModuleType) -> set[str]:
    """Return the public names that a module makes, or that a package hands on from its own parts."""
    tree = ast.parse(Path(str(module.__file__)).read_text(encoding="utf-8"))
    names = set(getattr(module, "__all__", ()))
    for node in tree.body:
        if isinstance(node, ast.FunctionDef | ast.ClassDef):
            names.add(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names |= {one.id for target in targets for one in ast.walk(target) if isinstance(one, ast.Name)}
        elif isinstance(node, ast.ImportFrom) and (node.module or "").startswith(f"{module.__name__}."):
            names |= {one.asname or one.name for one in node.names}
    letters = {name for name in names if isinstance(getattr(module, name, None), TypeVar | ParamSpec)}
    return {one for one in names - letters if not one.startswith("_")}


def _parts(thing: Any) -> list[str]:
    """Return the members of an enumeration, the methods and properties of any other class of ours."""
    if not isinstance(thing, type) or not thing.__module__.startswith("tequio."):
        return []
    kinds = (FunctionType, classmethod, staticmethod, property, cached_property)
    found = [name for name, part in vars(thing).items() if isinstance(part, kinds)]
    return sorted(one for one in {*found, *getattr(thing, "__members__", ())} if not one.startswith("_"))


def arguments(thing: Any) -> str:
    """Write down what a call takes: `milestone, note=, *, actor, at`. Empty if it takes nothing, or is no call."""
    if not callable(thing) or (isinstance(thing, type) and issubclass(thing, Enum)):
        return ""
    try:
        taken = inspect.signature(thing).parameters.values()
    except ValueError, TypeError:
        return ""
    told, kind = [], inspect.Parameter.POSITIONAL_ONLY
    for one in taken:
        if one.kind is one.KEYWORD_ONLY and kind < one.VAR_POSITIONAL:
            told.append("*")
        stars = {one.VAR_POSITIONAL: "*", one.VAR_KEYWORD: "**"}.get(one.kind, "")
        told.append(f"{stars}{one.name}{'' if one.default is one.empty else '='}")
        kind = one.kind
    if unnamed := sum(one.kind is one.POSITIONAL_ONLY for one in taken):
        told.insert(unnamed, "/")
    return ", ".join(told)


if __name__ == "__main__":
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "tequio.config.settings")
    import django

    django.setup()
    print(json.dumps(offered(), ensure_ascii=False, indent=1))
