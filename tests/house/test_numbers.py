"""Every number that a person types is read by one field: a browser's number box makes 35 of 3,5."""

from __future__ import annotations

import ast
from collections.abc import Iterator

import pytest

from tests.house.sources import SRC, Module, nobody, own_modules, sample

THE_FIELD = "web/fields.py"
OTHERS = {"DecimalField", "FloatField", "IntegerField", "NumberInput"}


def foreign_numbers(module: Module) -> Iterator[ast.Call]:
    """Yield the fields of forms that read a typed number in their own way; what is hidden, nobody types."""
    for node in module.nodes:
        if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in OTHERS:
            is_hidden = any(one.arg == "widget" and "HiddenInput" in ast.unparse(one.value) for one in node.keywords)
            if ast.unparse(node.func.value) == "forms" and not is_hidden:
                yield node


def test_every_typed_number_is_read_by_one_field() -> None:
    modules = [one for one in own_modules() if not one.path.as_posix().endswith(THE_FIELD)]

    assert len(modules) > 100
    nobody(f"{one.path}:{node.lineno}" for one in modules for node in foreign_numbers(one))


def test_no_template_has_a_number_box() -> None:
    pages = list(SRC.rglob("*.html"))

    assert pages
    nobody(str(page.relative_to(SRC)) for page in pages if 'type="number"' in page.read_text("utf-8"))


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("forms.IntegerField(min_value=1)", 1),
        ("forms.NumberInput()", 1),
        ("forms.IntegerField(widget=forms.HiddenInput)", 0),
        ("models.DecimalField()", 0),
    ],
)
def test_the_law_of_numbers_bites(text: str, count: int) -> None:
    assert len(list(foreign_numbers(sample(text)))) == count
