"""What changed hands when an institution ended."""

from __future__ import annotations

from collections import Counter

from tests.figures.site import figures_of


@figures_of("succession:succession")
def count_passed(page, data):
    kinds = Counter(one["kind_name"] for one in data.csv(f"{page.path}traspasos.csv"))
    yield from (f"{name} ({count})" for name, count in kinds.items())
