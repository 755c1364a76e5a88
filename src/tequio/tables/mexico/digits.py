"""Check digits are python-stdnum's, which is imported when the first is asked for (decision 0027)."""

from __future__ import annotations

from functools import cache
from typing import Any


@cache
def find_number(country: str, name: str) -> Any:
    """Return the module that knows a kind of number of a country."""
    from stdnum import get_cc_module

    return get_cc_module(country, name)
