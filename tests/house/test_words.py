"""Names, docstrings, and what is refused until a decision record says otherwise."""

from __future__ import annotations

import ast
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache

import pytest

from tests.house.sources import SRC, Function, Module, nobody, own_modules, place, sample

NOUNLESS = frozenset(
    {"util", "utils", "helper", "helpers", "common", "manager", "managers", "service", "services", "misc"}
)
SIGNALS = ("django.db.models.signals", "django.dispatch", "django.core.signals", "django.contrib.auth.signals")
ENVIRONMENT = {("config", "settings"), ("config", "cli"), ("config", "wsgi")}

# What became of something, and not what is done.
PARTICIPLE = re.compile(
    r"(?!(embed|feed|need|seed|speed)$)[a-z]+ed|begun|broken|brought|built|chosen|cut|drawn|found|frozen|given|got|"
    r"grown|heard|held|hidden|kept|known|laid|lost|made|meant|met|put|said|seen|sent|shown|spoken|taken|told|written"
)
LITTLE = re.compile(
    r"about|above|after|again|all|any|aside|at|below|beside|down|few|first|inside|just|last|less|more|next|no|of|once|"
    r"other|otherwise|outside|over|own|plain|same|then|under|whole|with|within|without"
)
MOST_MODULES = 3


def test_every_file_has_a_noun() -> None:
    names = {path: path.stem.strip("_").split("_") for path in SRC.rglob("*") if path.suffix in {".py", ""}}

    assert names
    nobody(str(path.relative_to(SRC)) for path, words in names.items() if NOUNLESS & set(words))


def is_command(node: ast.stmt) -> bool:
    """Tell whether a function says what it is in the help of the command line, which people read translated."""
    return isinstance(node, Function) and any(
        isinstance(decorator, ast.Call) and ast.unparse(decorator).startswith("command(_(")
        for decorator in node.decorator_list
    )


def undocumented(module: Module) -> Iterator[str]:
    """Yield the public things of a module that say nothing about themselves."""
    if module.text.strip() and not ast.get_docstring(module.tree):
        yield place(module, module.tree, "the file itself")
    for node in module.tree.body:
        is_public = isinstance(node, Function | ast.ClassDef) and not node.name.startswith("_")
        if is_public and not ast.get_docstring(node) and not is_command(node):
            yield place(module, node, node.name)


def test_every_public_thing_says_what_it_is() -> None:
    assert own_modules()
    nobody(one for module in own_modules() for one in undocumented(module))


@cache
def bare_names(module: Module) -> frozenset[str]:
    """Return the names of functions that are one word."""
    names = (function.name for function in module.functions())
    return frozenset(one for one in names if not one.startswith("__") and "_" not in one.strip("_"))


def unsearchable(modules: Iterable[Module]) -> Iterator[str]:
    """Yield the names that whoever searches for a function meets everywhere, because they do not say what it does.

    A participle may call the functions of one module. A little word, and the bare word of a private function (`_rows`),
    which no module's name explains where it is called, may stand in a few.
    """
    found: defaultdict[str, set[str]] = defaultdict(set)
    for module in modules:
        for name in bare_names(module):
            word = name.strip("_")
            if name.startswith("_") or PARTICIPLE.fullmatch(word) or LITTLE.fullmatch(word):
                found[word].add(module.where)
    for word, places in found.items():
        if len(places) > (1 if PARTICIPLE.fullmatch(word) else MOST_MODULES):
            yield f"{word}: say what it does, in {', '.join(sorted(places))}"


def test_functions_can_be_searched() -> None:
    nobody(unsearchable(own_modules()))


@pytest.mark.parametrize(
    ("name", "count", "is_refused"),
    [
        ("said", 1, False),
        ("said", 2, True),
        ("_joined", 2, True),
        ("feed", 4, False),
        ("about", 3, False),
        ("about", 4, True),
        ("_rows", 3, False),
        ("_rows", 4, True),
        ("read", 4, False),
        ("_read_rows", 4, False),
        ("__call__", 4, False),
    ],
)
def test_a_name_that_says_nothing_is_refused(name: str, count: int, is_refused: bool) -> None:
    modules = [sample(f"def {name}(): ...", f"plans/{name}{number}.py") for number in range(count)]

    assert any(unsearchable(modules)) is is_refused


def test_nothing_overrides_save() -> None:
    nobody(
        place(module, node, f"{owner.name}.{node.name}")
        for module in own_modules()
        for owner in module.classes()
        for node in owner.body
        if isinstance(node, Function) and node.name in {"save", "full_clean"}
    )


def signalling(module: Module) -> Iterator[str]:
    """Yield the imports of signals."""
    for node, name, imported, _ in module.imports:
        whole = f"{name}.{imported}"
        if whole.startswith(SIGNALS) or ".signals" in whole:
            yield place(module, node, whole)


def test_there_are_no_signals() -> None:
    nobody(one for module in own_modules() for one in signalling(module))


def environment(module: Module) -> Iterator[str]:
    """Yield the places where a module reads the environment."""
    for node in module.nodes if "env" in module.text else ():
        if isinstance(node, ast.Attribute) and ast.unparse(node) in {"os.environ", "os.getenv", "os.environb"}:
            yield place(module, node, ast.unparse(node))
    for node, name, imported, _ in module.imports:
        if name == "os" and imported in {"environ", "getenv"}:
            yield place(module, node, f"os.{imported}")


def test_the_environment_is_read_in_one_place() -> None:
    readers = {module.parts[:2] for module in own_modules() if any(environment(module))}

    assert ("config", "settings") in readers
    assert readers - ENVIRONMENT == set()


def test_views_are_functions() -> None:
    nobody(
        place(module, node, node.name)
        for module in own_modules()
        if module.step == "views"
        for node in module.classes()
        if any("View" in ast.unparse(base) for base in node.bases)
    )


def _is_gettext(node: ast.AST) -> bool:
    return isinstance(node, ast.Call) and ast.unparse(node.func) in {"_", "gettext", "gettext_lazy", "ngettext"}


def fuzzy(module: Module) -> Iterator[str]:
    """Yield f-strings inside gettext and gettext inside f-strings, which no translator will ever see."""
    for node in module.nodes:
        if isinstance(node, ast.Call) and _is_gettext(node):
            if any(isinstance(argument, ast.JoinedStr) for argument in node.args):
                yield place(module, node, "an f-string inside gettext")
        elif isinstance(node, ast.JoinedStr) and any(_is_gettext(inner) for inner in ast.walk(node)):
            yield place(module, node, "gettext inside an f-string")


def test_translators_see_every_sentence() -> None:
    nobody(one for module in own_modules() for one in fuzzy(module))


@pytest.mark.parametrize(
    ("law", "source"),
    [
        (undocumented, '"""A file."""\ndef naked():\n    pass'),
        (undocumented, "x = 1"),
        (undocumented, '"""A file."""\n@command()\ndef naked():\n    pass'),
        (signalling, "from django.db.models.signals import post_save"),
        (signalling, "from django.dispatch import receiver"),
        (signalling, "from allauth.account.signals import user_logged_in"),
        (environment, "import os\nx = os.environ['HOME']"),
        (environment, "from os import getenv"),
        (fuzzy, "_(f'hello {name}')"),
        (fuzzy, "x = f'{_(\"hello\")} {name}'"),
    ],
)
def test_the_laws_of_words_bite(law: object, source: str) -> None:
    assert list(law(sample(source)))  # type: ignore[operator]
