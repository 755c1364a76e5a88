"""What is read at a sitting: budgets of lines, and a line is 40 characters that are not blank, wherever it breaks.

So nothing is won by cramming, and breaking a line costs nothing. Only a whole file also counts its lines as they stand.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.house.sources import ROOT, Module, modules, nobody, own_modules, place, read_module, sample, templates

FILE, FUNCTION, VIEW, SETTINGS, PAGE, COMPONENT = 400, 60, 25, 300, 100, 40
CHARACTERS, WIDTH = 40, 120


def project_modules() -> list[Module]:
    """Return every Python file but migrations, with the tests that stand across rooms."""
    across = [read_module(path) for path in sorted((ROOT / "tests").rglob("*.py"))]
    return [module for module in modules() if module.step != "migrations"] + across


def lines(text: str) -> float:
    """Count the lines of a text by its characters."""
    return len("".join(text.split())) / CHARACTERS


def long_functions(module: Module, limit: int) -> Iterator[str]:
    """Return the functions with more lines than that."""
    source = module.text.splitlines()
    for node in module.functions():
        count = lines(" ".join(source[node.lineno - 1 : node.end_lineno]))
        if count > limit:
            yield place(module, node, f"{node.name} has {count:.1f} lines")


def needless_groups(module: Module) -> Iterator[str]:
    """Return the groups that are splatted where they are written, which only saves lines: `[*("a", "b"), "c"]`."""
    for node in module.nodes:
        if isinstance(node, ast.Dict):
            splatted = [value for key, value in zip(node.keys, node.values, strict=True) if key is None]
        else:
            splatted = [node.value] if isinstance(node, ast.Starred) else []
        for group in splatted:
            if isinstance(group, ast.Tuple | ast.List | ast.Set | ast.Dict):
                yield place(module, group, "is splatted where it is written")


def budget(path: Path) -> int:
    """Return how many lines a template may have."""
    return COMPONENT if "components" in path.parts else PAGE


def wide_lines(text: str) -> list[int]:
    """Return the numbers of the lines that are wider than the page."""
    return [number for number, line in enumerate(text.splitlines(), start=1) if len(line) > WIDTH]


def test_a_file_has_at_most_400_lines() -> None:
    counts = {module: max(module.text.count("\n"), lines(module.text)) for module in project_modules()}

    nobody(f"{module.path.relative_to(ROOT)} has {count:.0f} lines" for module, count in counts.items() if count > FILE)


def test_a_function_has_at_most_60_lines() -> None:
    nobody(one for module in project_modules() for one in long_functions(module, FUNCTION))


def test_a_view_has_at_most_25_lines() -> None:
    views = [module for module in own_modules() if module.step in {"views", "api"}]

    assert views
    nobody(one for module in views for one in long_functions(module, VIEW))


def test_settings_have_at_most_300_lines() -> None:
    (settings,) = (module for module in own_modules() if module.parts == ("config", "settings"))

    assert settings.text.count("\n") <= SETTINGS


def test_templates_are_short() -> None:
    assert templates()
    nobody(
        f"{path.relative_to(ROOT)} has {lines(text):.1f} lines"
        for path, text in templates().items()
        if lines(text) > budget(path)
    )


def test_no_line_of_a_template_is_wider_than_120_characters() -> None:
    nobody(f"{path.relative_to(ROOT)}:{line}" for path, text in templates().items() for line in wide_lines(text))


def test_what_is_listed_is_written_out() -> None:
    nobody(one for module in project_modules() for one in needless_groups(module))


@pytest.mark.parametrize(("extra", "is_long"), [(0, False), (1, True)])
@pytest.mark.parametrize("between", ["", "\n"])
def test_the_law_of_length_bites_wherever_lines_break(extra: int, is_long: bool, between: str) -> None:
    room = VIEW * CHARACTERS - len("deff():[]")
    source = f"def f():\n    [{between.join(['1,'] * (room // 2 + extra))}]"

    assert bool(list(long_functions(sample(source), VIEW))) is is_long


@pytest.mark.parametrize("source", ['[*("a", "b"), "c"]', 'f(*["a"])', '{**{"a": 1}, "b": 2}'])
def test_the_law_of_lists_bites(source: str) -> None:
    assert list(needless_groups(sample(source)))


@pytest.mark.parametrize("source", ["[*words, *(one for one in more)]", '{**words, "a": 1}', 'f(**{"a-b": 1})'])
def test_what_is_not_written_there_may_be_splatted(source: str) -> None:
    assert not list(needless_groups(sample(source)))


def test_the_law_of_width_bites() -> None:
    assert wide_lines("é" * WIDTH + "\n" + "e" * (WIDTH + 1)) == [2]
