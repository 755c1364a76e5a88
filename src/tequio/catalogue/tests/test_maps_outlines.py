"""Places lie on the outlines of their municipalities."""

from __future__ import annotations

import pytest

from tequio.catalogue.maps.queries.drawing import Frame
from tequio.catalogue.maps.queries.outlines import trace_outlines
from tequio.tables.mexico.ground import find_degrees


def test_the_projection_is_undone_as_proj_does_it():
    assert find_degrees(3_780_084.97, 1_050_903.57) == pytest.approx((-89.62, 20.97), abs=1e-5)


@pytest.mark.parametrize(
    ("x", "y", "near"),
    [(-100.31, 25.67, "Monterrey, Nuevo León"), (-99.133, 19.433, "Cuauhtémoc, Ciudad de México"), (2.35, 48.85, None)],
)
def test_a_close_view_says_where_it_is(x, y, near):
    frame = Frame(x - 0.01, y - 0.01, x + 0.01, y + 0.01)
    left, top, across, down = frame.degrees
    assert trace_outlines(frame.sight, frame.project).get("near") == near
    assert frame.project((left + 70 * across, top + 30 * down)) == (70, 30)


def test_the_whole_country_has_its_states():
    frame = Frame(-117, 14.6, -86.8, 32.5)
    assert "Chihuahua" in [one["text"] for one in trace_outlines(frame.sight, frame.project)["names"]]
