"""Neither luck nor the speed of a machine decides a test."""

from __future__ import annotations

import ast
import importlib.util
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.chance import IS_SOAK, tries
from tests.house.sources import Module, nobody, read_module, sample, tracked

# The two doors: what waits asks the first, what draws asks the second.
WAITING, CHANCE = "tests/waiting.py", "tests/chance.py"
DOORS = {"time.sleep": WAITING, "asyncio.sleep": WAITING, "hypothesis.settings": CHANCE, "random.SystemRandom": CHANCE}


def luck(module: Module) -> Iterator[str]:
    """Return the lines of a test that hope."""
    calls = []
    known: dict[str, str] = {}
    sought = [name.rpartition(".")[2] for name in DOORS] + ["random", "wait_for_timeout"]
    if not any(word in module.text for word in sought):
        return
    for node in module.nodes:
        if isinstance(node, ast.Import):
            known |= {alias.asname or alias.name: alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            known |= {alias.asname or alias.name: f"{node.module}.{alias.name}" for alias in node.names}
        elif isinstance(node, ast.Call):
            calls.append(node)
    for node in calls:
        first, dot, rest = ast.unparse(node.func).partition(".")
        called = f"{known.get(first, '')}{dot}{rest}"
        is_seeded = called == "random.Random" and node.args
        hopes = called in DOORS or re.fullmatch(r"random\.\w+", called) or rest.endswith("wait_for_timeout")
        if hopes and not is_seeded and DOORS.get(called) != module.where:
            yield f"{module.where}:{node.lineno} {called}"


def test_a_test_waits_through_one_door_and_draws_through_another() -> None:
    tests = [path for path in tracked() if path.suffix == ".py" and "tests" in path.parts]

    assert len(tests) > 100
    nobody(found for path in tests for found in luck(read_module(path)))


@pytest.mark.parametrize(
    "text",
    [
        "import time; time.sleep(1)", "from time import sleep as rest; rest(1)", "import random; random.shuffle([1])",
        "import random as r; r.Random()", "from random import Random; Random()", "page.wait_for_timeout(500)",
        "import hypothesis; hypothesis.settings(deadline=200)", "from hypothesis import settings; settings(database=x)",
    ],
)  # fmt: skip
def test_the_law_of_luck_bites(text: str) -> None:
    assert list(luck(sample(text)))


@pytest.mark.parametrize("text", ["from random import Random; Random(7).random()", "import time; time.monotonic()"])
def test_seeded_dice_and_clocks_are_fine(text: str) -> None:
    assert not list(luck(sample(text)))


def drawn() -> list[int]:
    """Return what a property is tried with."""
    seen: list[int] = []

    @tries(300)
    @given(st.integers())
    def see(number: int) -> None:
        seen.append(number)

    see()
    return seen


@pytest.mark.skipif(IS_SOAK, reason="a soak draws new cases")
def test_a_property_meets_the_same_cases_whatever_else_is_loaded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    before = drawn()
    (tmp_path / "numbers.py").write_text(f"ODD = {list(range(10**9, 10**9 + 900))}")
    spec = importlib.util.spec_from_file_location("odd_numbers", tmp_path / "numbers.py")
    assert spec
    assert spec.loader
    module = importlib.util.module_from_spec(spec)
    monkeypatch.setitem(sys.modules, "odd_numbers", module)
    spec.loader.exec_module(module)

    assert drawn() == before
