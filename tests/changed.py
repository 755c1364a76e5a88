"""Which tests a change can reach, by the graph of imports: `make test ARGS=--changed`, for the hours between.

A room's tests open its pages, and so reach the whole room and all that it stands on. A library's tests reach what they
import. The tests of no room (stories, contracts, commands) reach everything. What is no module (a template, a table of
data) counts as all the modules of its room; what a room freezes, as the tests that read it; what every test starts
from, as everything.
"""

from __future__ import annotations

import subprocess
from collections.abc import Iterable
from functools import cache
from pathlib import Path

import grimp

ROOT = Path(__file__).resolve().parent.parent
ROOMLESS = "tests"
LIBRARIES = ("kit", "paper", "plain", "planreader", "replay", "tables", "tlog")
# What the whole product starts from.
GROUND = ("config",)
# What each room freezes, and who reads it.
FROZEN, READERS = ("pages.csv", "events.json"), Path(ROOMLESS, "contracts")


def since(revision: str) -> list[Path]:
    """List what differs from a revision, in commits or not yet; by default from what this branch follows, or HEAD."""
    revision = revision or _git("rev-parse", "--abbrev-ref", "@{upstream}", may_fail=True).strip() or "HEAD"
    lines = _git("diff", "--name-only", revision) + _git("ls-files", "--others", "--exclude-standard")
    return sorted({Path(line) for line in lines.splitlines()})


def reached(changed: Iterable[Path]) -> list[Path]:
    """Return the files of tests that a change in some files (from the root of the project) can reach."""
    graph = _build_graph()
    tests = {one: _room(one) for one in graph.modules if _is_test(one)}
    touched: set[str] = set()
    for path in changed:
        found = _modules(path, graph.modules)
        if found is None:
            return sorted(map(_path, tests))
        touched |= found
    below = touched.union(*(graph.find_downstream_modules(one) for one in touched))
    rooms = {_room(one) for one in below if one not in tests} - {ROOMLESS}
    return sorted(_path(one) for one, room in tests.items() if one in below or _opens(room, rooms))


@cache
def _build_graph() -> grimp.ImportGraph:
    return grimp.build_graph("tequio", ROOMLESS, cache_dir=None)


def _opens(room: str, rooms: set[str]) -> bool:
    """Tell whether the tests of a room open something that changed."""
    return bool(rooms) if room == ROOMLESS else room in rooms and room not in LIBRARIES


def _modules(path: Path, known: set[str]) -> set[str] | None:
    """Return the modules that a changed file stands for; None for all."""
    path = READERS / path.name if path.name in FROZEN else path
    if path.suffix == ".md":
        return {one for one in known if one.startswith(f"{ROOMLESS}.house.")}
    dotted = ".".join(path.with_suffix("").parts).removeprefix("src.")
    top, room, *rest = (*dotted.split("."), "")
    if top not in ("tequio", ROOMLESS) or not any(rest) or room in GROUND:
        return None
    if path.suffix == ".py" and dotted in known and path.stem != "conftest":
        return {dotted}
    return {one for one in known if one.startswith(f"{top}.{room}.") and (top == ROOMLESS or not _is_test(one))}


def _is_test(module: str) -> bool:
    return module.rpartition(".")[2].startswith("test_")


def _room(module: str) -> str:
    top, _dot, below = module.partition(".")
    return ROOMLESS if top == ROOMLESS else below.partition(".")[0]


def _path(module: str) -> Path:
    return (ROOT if module.startswith(ROOMLESS) else ROOT / "src") / f"{module.replace('.', '/')}.py"


def _git(*words: str, may_fail: bool = False) -> str:
    done = subprocess.run(["git", *words], cwd=ROOT, capture_output=True, text=True)
    if done.returncode and not may_fail:
        raise SystemExit(f"git {' '.join(words)}: {done.stderr.strip()}")
    return done.stdout if not done.returncode else ""
