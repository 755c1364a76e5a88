"""What stands in the table of renames…"""

from __future__ import annotations

from importlib import import_module
from importlib.util import find_spec
from inspect import unwrap
from pkgutil import resolve_name
from types import ModuleType

import pytest
from django.urls import URLPattern, URLResolver, get_resolver, path, resolve, reverse

from tests.cli.installation import Installation
from tests.released.conftest import ask
from tests.released.offered import DOORS, defined

pytestmark = pytest.mark.slow

renames = pytest.importorskip("tequio.kit.renames", reason="the first release had no names that moved")


def written(kind: str) -> list[tuple[str, str]]:
    """Return the lines of the table that rename commands, addresses, or names of the code."""
    kinds = {True: "command", False: "name"}
    return [
        (old, now)
        for old, now in renames.MOVED.items()
        if ("address" if ":" in old else kinds[old.startswith("tequio ")]) == kind
    ]


def test_is_a_name_that_is_found_and_left_its_old_place() -> None:
    for old, now in written("name"):
        home, _dot, name = old.rpartition(".")
        found = resolve_name(now)
        if isinstance(found, ModuleType):
            assert import_module(old).__spec__.loader.__class__ is renames.OldNames, f"{old} is there still"
            continue
        owner = resolve_name(home)
        assert unwrap(getattr(owner, name)) == unwrap(found)
        assert isinstance(vars(owner).get(name, renames.Renamed("")), renames.Renamed), f"{old} is there still"


def test_is_a_subject_whose_names_are_found_at_the_doors_of_its_room() -> None:
    subjects = [(room, one) for room, found in getattr(renames, "SUBJECTS", {}).items() for one in found]
    for room, subject in subjects:
        doors = [door for door in DOORS if find_spec(f"{room}.{subject}.{door}")]
        assert doors, f"{room} has no {subject}"
        for door in doors:
            before, now = import_module(f"{room}.{door}"), import_module(f"{room}.{subject}.{door}")
            left = defined(now) - set(vars(before))
            assert [name for name in left if getattr(before, name) is not getattr(now, name)] == []


def test_is_an_address_of_the_site() -> None:
    names = {
        f"{space}:{name}" for space, (_, one) in get_resolver().namespace_dict.items() for name in one.reverse_dict
    }

    assert {old.partition(" ")[0] for old, _now in written("address")} - names == set()


def test_is_a_command_that_runs(tmp_path) -> None:
    lines = [[*old.split()[1:], "--help"] for old, _now in written("command")]

    answers = ask("commanding.py", Installation(tmp_path / "none"), lines) if lines else []

    assert [one for one in answers if one["code"]] == []


def test_leads_an_old_address_to_its_page(monkeypatch: pytest.MonkeyPatch) -> None:
    from tequio.config import urls

    def page(request: object, slug: str) -> None:
        """Stand for a page."""

    old, new = [path("a/<slug:slug>/", page, name="a")], [path("b/<slug:slug>/", page, name="b")]
    addresses: list[URLPattern | URLResolver] = [
        path("", urls.include((patterns, room))) for patterns, room in ((old, "one"), (new, "two"))
    ]
    moved = {"one:first": "two:b", "two:b /viejo/<slug:slug>/": "two:b"}
    monkeypatch.setattr(renames, "MOVED", moved)
    urls._answer_old_addresses(addresses)
    site = type("Site", (), {"urlpatterns": addresses})

    assert reverse("one:first", site, ["x"]) == reverse("two:b", site, ["x"]) == "/b/x/"
    assert resolve("/viejo/x/", site).func is page
