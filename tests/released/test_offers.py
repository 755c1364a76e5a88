"""What a release offered…"""

from __future__ import annotations

from collections.abc import Iterator
from inspect import signature
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import pytest
from django.urls import Resolver404, resolve, reverse

from tests.cli.installation import Installation
from tests.released import offered as present
from tests.released.conftest import ask

pytestmark = pytest.mark.slow


def calls(arguments: str) -> Iterator[tuple[list[str], list[str]]]:
    """Yield the calls that were accepted, by place and by name: the shortest, the longest, and all by name."""
    told = ["*" if one[0] == "*" else one for one in arguments.split(", ") if one[:2] != "**"]
    unnamed = told.index("/") if "/" in told else 0
    told = [one for one in told if one != "/"]
    by_place = told[: told.index("*")] if "*" in told else told
    by_name = told[len(by_place) + 1 :]
    yield [one for one in by_place if one[-1] != "="], [one for one in by_name if one[-1] != "="]
    yield by_place, by_name
    if by_place[:1] != ["self"]:
        yield by_place[:unnamed], by_place[unnamed:] + by_name


def refusals(before: str, thing: Any) -> set[str]:
    """Return why something refuses calls that it accepted, or takes one argument for another."""
    found = set()
    for places, names in calls(before) if before else ():
        try:
            taken = signature(thing).bind(*places, **{one.rstrip("="): "" for one in names})
        except TypeError as error:
            found.add(str(error))
        else:
            found |= {
                f"{one} is taken for {name}"
                for name, one in taken.arguments.items()
                if one in places and one.rstrip("=") != name
            }
    return found


@pytest.mark.parametrize(
    ("before", "now", "is_kept"),
    [
        ("a, b=", lambda a, b=1, c=2: 0, True),
        ("a, *, at", lambda a, *, actor=None, at: 0, True),
        ("a, *, at", lambda a, **more: 0, True),
        ("a, /, b", lambda a, /, b: 0, True),
        ("a, /, b", lambda a, b, /: 0, False),
        ("a, b=", lambda a: 0, False),
        ("a, b=", lambda a, b: 0, False),
        ("a, b", lambda b, a: 0, False),
        ("a", lambda a, b: 0, False),
        ("a, b=", lambda a, *, b=1: 0, False),
    ],
)
def test_is_refused_as_python_would(before: str, now: Any, is_kept: bool) -> None:
    assert (refusals(before, now) == set()) is is_kept


def test_is_found_at_its_address_and_takes_what_it_took(offered: dict[str, Any]) -> None:
    found = []
    for module, names in offered["names"].items():
        for name, arguments in names.items():
            try:
                thing = resolve_name(f"{module}:{name}")
            except (ImportError, AttributeError) as error:
                found.append(f"{module}.{name}: {error}")
                continue
            found += [f"{module}.{name}: {why}" for why in refusals(arguments, thing)]

    assert found == [], "\n".join(found)


def test_is_read_from_the_environment(offered: dict[str, Any]) -> None:
    assert set(offered["settings"]) - set(present.settings()) == set()


def test_is_asked_and_answered_by_programs(offered: dict[str, Any]) -> None:
    now = dict(present.api())

    lost = {
        f"{question} {what}": set(words.split()) - set(now.get(question, {}).get(what, "").split())
        for question, told in offered["api"].items()
        for what, words in told.items()
    }
    assert {question: words for question, words in lost.items() if words} == {}
    assert set(offered["api"]) - set(now) == set()


def test_has_its_address_and_its_name(offered: dict[str, Any], frozen: dict[str, Any]) -> None:
    found = set(offered["addresses"]) - set(frozen["names"])
    for name, (arguments, path) in frozen["names"].items():
        try:
            reverse(name, kwargs=arguments)
            resolve(path)
        except (Resolver404, LookupError) as error:
            found.add(f"{name} {path}: {error}")

    assert found == set()


def test_is_a_command_with_its_options(offered: dict[str, Any], tmp_path: Path) -> None:
    # Asked for help, a command reads its options, refuses those that it does not know, and does nothing.
    lines = [
        [*command.split()[1:], *(f"{one}0" if one.endswith("=") else one for one in options.split()), "--help"]
        for command, options in offered["commands"].items()
    ]

    answers = ask("commanding.py", Installation(tmp_path / "none"), lines)

    assert [(line, one["complained"]) for line, one in zip(lines, answers, strict=True) if one["code"]] == []
