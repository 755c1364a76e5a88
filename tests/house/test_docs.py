"""The pages that explain the house tell of this house."""

from __future__ import annotations

import csv
import re
from functools import cache
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import get_resolver

from tests.house.sources import ROOT, SRC, Function, Module, floors, nobody, tracked
from tests.house.test_hygiene import texts
from tests.released import offered

DOCS = ROOT / "docs"
COLUMNS = ["id", "name", "state", "room", "page", "test", "note"]
STATES = {"done", "part", "open"}
ASKED = [
    *(f"R{number:03}" for number in range(1, 194)),
    *(f"C{number:02}" for number in range(1, 26)),
    *(f"X{number:02}" for number in range(1, 14)),
]

Row = dict[str, str]


def page(name: str) -> str:
    return (DOCS / name).read_text(encoding="utf-8")


def named(heading: str) -> set[str]:
    """Return the names that stand first in the table below a heading of the glossary."""
    section = page("GLOSSARY.md").split(f"\n## {heading}\n", 1)[1].split("\n## ", 1)[0]
    return set(re.findall(r"^\| `([^`]+)` \|", section, re.MULTILINE))


def test_every_table_stands_in_the_glossary() -> None:
    ours = {
        f"{model._meta.app_label}.{model.__name__}"
        for model in apps.get_models()
        if model.__module__.startswith("tequio.") and ".tests" not in model.__module__
    }

    assert ours
    assert ours - named("Tables") == set()
    assert named("Tables") - ours == set()


@pytest.mark.parametrize("name", sorted(named("Words")))
def test_every_word_of_the_glossary_exists(name: str) -> None:
    room, step, *rest = name.split(".")
    found = import_module(f"tequio.{room}.{step}")

    for word in rest:
        found = getattr(found, word)


def test_every_decision_says_why_what_and_what_follows() -> None:
    decisions = sorted((DOCS / "decisions").glob("*.md"))

    assert [path.name[:4] for path in decisions] == [f"{number:04}" for number in range(1, len(decisions) + 1)]
    nobody(
        f"{path.name} lacks {word}"
        for path in decisions
        for word in ("**Context.**", "**Decision.**", "**Consequences.**")
        if word not in path.read_text(encoding="utf-8")
    )


def test_links_between_pages_lead_somewhere() -> None:
    pages = [*DOCS.rglob("*.md"), *ROOT.glob("*.md")]

    nobody(
        f"{path.relative_to(ROOT)} → {target}"
        for path in pages
        for target in re.findall(r"\]\((?!https?:|mailto:|#)([^)#\s]+)", path.read_text(encoding="utf-8"))
        if not (path.parent / target).exists()
    )


# A page by its name, but for those of other sites; and what only whoever wrote it could look up.
PAGE = re.compile(r"(?<![\w/.:-])[\w./-]*\w\.md\b")
ELSEWHERE = re.compile(r"\b[Ii]ssues? #?\d+|\b(?:HOUSE|RECORD|DATA|FIELD)(?:\.md)? §?\d")


@cache
def pages() -> frozenset[str]:
    """Return the names of all pages of the repository, each also without its folder."""
    found = [path.relative_to(ROOT) for path in tracked() if path.suffix == ".md"]
    return frozenset(name for path in found for name in (path.as_posix(), path.name))


def unreadable(text: str) -> list[str]:
    """Return what a text points at and nobody who has the repository can read."""
    named = PAGE.findall(text) if ".md" in text else []
    return [name for name in named if name.removeprefix("../") not in pages()] + ELSEWHERE.findall(text)


def test_no_text_points_at_a_page_that_is_not_here() -> None:
    nobody(f"{path.relative_to(ROOT)}: {what}" for path, text in texts() for what in unreadable(text))


@pytest.mark.parametrize("text", ["See PLAN" + ".md, part 5.", "as docs/plan" + ".md says", "seconds, of issue" + " 5"])
def test_the_law_of_pages_bites(text: str) -> None:
    assert unreadable(text)


def test_pages_that_are_here_or_on_another_site_are_let_through() -> None:
    assert unreadable("README.md, docs/GLOSSARY.md, ../CHANGELOG.md and https://example.org/plan.md") == []


TWINS = [
    ("README.md", "LEEME.md"),
    ("docs/what-it-does.md", "docs/que-hace.md"),
    ("docs/operating.md", "docs/operacion.md"),
    ("docs/upgrading.md", "docs/actualizar.md"),
]
COMMAND = re.compile(r"(?<![\w/.])tequio((?: [a-z][a-z-]+)*)([^`\n#]*)")
SETTING = re.compile(r"\b(?:TEQUIO_[A-Z_]+|DATABASE_URL)\b")
OUTLINE = re.compile(r"^(?:#+|-|\|) ", re.MULTILINE)  # headings, points and rows
OURS = {"TEQUIO_DEMO", "TEQUIO_TEST_DATABASE_URL"}  # set by the demo and by the tests


@cache
def commands() -> dict[str, str]:
    """Return each command with its options."""
    return dict(offered.commands())


def orders(text: str) -> set[str]:
    """Return the commands that a text names, and each option with its command; what does not exist ends with `?`."""
    found = set()
    for words, rest in COMMAND.findall(text):
        said = ["tequio", *words.split()]
        starts = [" ".join(said[:end]) for end in range(len(said), 0, -1)]
        name = next((start for start in starts if start in commands()), "")
        if name:
            known = {option.rstrip("=") for option in commands()[name].split()}
            given = re.findall(r"--[a-z-]+", rest)
            found |= {name, *(f"{name} {option}{'' if option in known else '?'}" for option in given)}
        elif not any(one.startswith(f"{starts[0]} ") for one in commands()):
            found.add(f"{starts[0]}?")
    return found


def test_every_command_that_a_page_names_exists() -> None:
    read = [path for path in tracked() if path.suffix == ".md"]

    assert orders((ROOT / "README.md").read_text(encoding="utf-8")) >= {"tequio init", "tequio serve"}
    nobody(
        f"{path.relative_to(ROOT)}: {one}"
        for path in read
        for one in sorted(orders(path.read_text(encoding="utf-8")))
        if one.endswith("?")
    )


@pytest.mark.parametrize("text", ["`tequio sevre`", "`tequio record sate`", "`tequio backup x.tar --secretly`"])
def test_the_law_of_commands_bites(text: str) -> None:
    assert any(one.endswith("?") for one in orders(text))


def test_every_setting_is_explained() -> None:
    assert set(SETTING.findall(page("operating.md"))) == offered.settings() - OURS


@pytest.mark.parametrize(("english", "spanish"), TWINS)
def test_pages_in_two_languages_say_the_same(english: str, spanish: str) -> None:
    first, second = ((ROOT / name).read_text(encoding="utf-8") for name in (english, spanish))

    assert orders(first) == orders(second)
    assert SETTING.findall(first) == SETTING.findall(second)
    assert OUTLINE.findall(first) == OUTLINE.findall(second)


def test_what_the_manual_quotes_stands_on_a_page() -> None:
    told = [*SRC.rglob("*.po"), *(SRC / "plans" / "data").glob("*.json")]
    said = "".join(path.read_text(encoding="utf-8") for path in told).replace('"\n"', "").casefold()
    manuals = page("manual.md") + page("datos-abiertos.md") + page("borradores.md") + page("consultas.md")
    quoted = {" ".join(one.split()) for one in re.findall("«([^»]+)»", manuals)}

    assert quoted
    nobody(one for one in sorted(quoted) if one.casefold() not in said)


def rows() -> list[Row]:
    """Return the lines of what was asked."""
    with (DOCS / "REQUIREMENTS.csv").open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


@cache
def shown_in(path: str) -> frozenset[str]:
    """Return the names of the tests in a file; none if there is no such file."""
    file = ROOT / path
    if not file.is_file():
        return frozenset()
    found = Module(file)
    return frozenset(node.name for node in found.tree.body if isinstance(node, Function))


@cache
def url_names() -> frozenset[str]:
    """Return every name that an address has, with its room."""
    found = set()
    for space in ["", *(name for name in get_resolver().namespace_dict)]:
        resolver = get_resolver().namespace_dict[space][1] if space else get_resolver()
        found |= {f"{space}:{name}" if space else name for name in resolver.reverse_dict if isinstance(name, str)}
    return frozenset(found)


def dead(row: Row) -> list[str]:
    """Return the names in a line that nothing answers to."""
    rooms = [room for room in row["room"].split() if room not in floors()]
    if row["state"] != "open":
        rooms += [room for room in row["room"].split() if not (SRC / room).is_dir()]
    pages = [name for name in row["page"].split() if name not in url_names()]
    tests = [test for test in row["test"].split() if test.partition("::")[2] not in shown_in(test.partition("::")[0])]
    return [f"{row['id']}: {name}" for name in [*rooms, *pages, *tests]]


def test_every_need_has_a_line() -> None:
    assert [row["id"] for row in rows()] == ASKED
    assert [list(row) for row in rows()][0] == COLUMNS
    nobody(f"{row['id']} is {row['state']!r}" for row in rows() if row["state"] not in STATES or not row["name"])


def test_no_line_names_what_does_not_exist() -> None:
    nobody(name for row in rows() for name in dead(row))


def test_what_is_done_is_shown_by_a_test_and_what_is_in_part_says_what_lacks() -> None:
    nobody(f"{row['id']} is done, but no test shows it" for row in rows() if row["state"] == "done" and not row["test"])
    nobody(f"{row['id']} does not say what lacks" for row in rows() if row["state"] == "part" and not row["note"])


@pytest.mark.parametrize(
    ("column", "value"),
    [
        ("room", "cellar"),
        ("page", "record:nowhere"),
        ("test", "tests/house/test_docs.py::test_nothing"),
        ("test", "tests/nowhere.py::test_nothing"),
    ],
)
def test_the_law_of_dead_names_bites(column: str, value: str) -> None:
    row = dict.fromkeys(COLUMNS, "") | {"id": "R001", "state": "part", column: value}

    assert dead(row)


def test_living_names_are_let_through() -> None:
    row = {"id": "R001", "name": "x", "state": "done", "room": "record people", "page": "record:feed", "note": ""}

    assert dead(row | {"test": "tests/house/test_docs.py::test_living_names_are_let_through"}) == []
