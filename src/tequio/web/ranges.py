"""How a list tells a protected count of people: a range on its page, and the two ends of that in its files."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from tequio.kit.bounds import Bounds
from tequio.web.lists import FILES, Column, Where

_ENDS = {"low": _("the fewest that they can be"), "high": _("the most that they can be")}


def list_bound_columns(
    name: str, heading: Any, bound: Callable[[Any], Bounds | None], where: Where = FILES
) -> list[Column]:
    """Return the columns `<name>_low` and `<name>_high`, given what the count of a row stands for."""

    def read_end(end: str, row: Any) -> int | None:
        return getattr(bound(row), end, None)

    return [
        Column(f"{name}_{end}", format_lazy("{}: {}", heading, words), int | None, partial(read_end, end), where=where)
        for end, words in _ENDS.items()
    ]
