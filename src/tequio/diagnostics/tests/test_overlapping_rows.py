"""A chart says so when its rows are no parts of a whole."""

from __future__ import annotations

import pytest
from django.template.loader import render_to_string

from tequio.diagnostics.views.reading import _draw_chart


@pytest.mark.parametrize(("counts", "is_said"), [((3, 2), True), ((3, 1), False)])
def test_rows_that_add_up_to_more_than_all_are_announced(counts: tuple[int, int], is_said: bool) -> None:
    rows = [{"label": "Agua", "count": one, "of": 4, "rank": None} for one in counts]
    chart = _draw_chart({"role": "annex", "title": "Temas", "answered": 4, "rows": rows})

    assert ("suman más que el total" in render_to_string("diagnostics/_chart.html", {"chart": chart})) == is_said
