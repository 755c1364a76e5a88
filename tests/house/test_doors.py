"""A package hands on what others ask of its parts, and nothing else."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator
from functools import cache

from tests.house.sources import ROOT, Module, modules, nobody, own_modules, place, read_module, sample

# Django and the record ask for whatever is in these.
READ_WHOLE = {"events", "models"}


@cache
def list_module_names() -> frozenset[str]:
    """Return the dotted name of every module."""
    return frozenset(".".join(("tequio", *one.parts)) for one in modules())


def handed_on(module: Module) -> Iterator[tuple[ast.stmt, str]]:
    """Yield the names that a package imports and does not use itself, by the address where others find them."""
    if module.path.name != "__init__.py" or module.step in READ_WHOLE:
        return
    here = {node.id for node in module.nodes if isinstance(node, ast.Name)}
    for node, name, imported, called in module.imports:
        is_for_others = called not in here and f"{name}.{imported}" not in list_module_names()
        if is_for_others and name != "__future__":
            yield node, ".".join(("tequio", *module.parts, called))


def asked_for(module: Module) -> Iterator[str]:
    """Yield what a module asks of others: by importing it, as a part of what it imports, or by its address."""
    known = {called: f"{name}.{imported}".strip(".") for _, name, imported, called in module.imports}
    yield from known.values()
    for node in module.nodes:
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node.value.startswith("tequio."):
            yield node.value
        elif isinstance(node, ast.Attribute) and isinstance(node.value, ast.Name) and node.value.id in known:
            yield f"{known[node.value.id]}.{node.attr}"


@cache
def everything_asked() -> frozenset[str]:
    """Return what the whole project asks for."""
    across = [read_module(path) for folder in ("tests", "benchmarks") for path in (ROOT / folder).rglob("*.py")]
    return frozenset(one for module in (*modules(), *across) for one in asked_for(module))


def needless(packages: Iterable[Module], asked: frozenset[str]) -> Iterator[str]:
    """Yield the names that packages hand on and nobody asks for."""
    for module in packages:
        for node, address in handed_on(module):
            if address not in asked:
                yield place(module, node, f"hands on {address.rpartition('.')[2]}, and nobody asks for it")


def test_packages_hand_on_only_what_others_ask_for() -> None:
    assert everything_asked()
    nobody(needless(own_modules(), everything_asked()))


def test_a_name_that_nobody_asks_for_is_refused() -> None:
    package = sample("from tequio.plans.queries.parts import one, other", "plans/queries/__init__.py")
    user = sample("from tequio.plans import queries\nqueries.one()", "plans/views.py")

    (found,) = needless([package], frozenset(asked_for(user)))

    assert "hands on other," in found
