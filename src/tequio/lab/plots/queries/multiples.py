"""A small chart for each series."""

from __future__ import annotations

from dataclasses import replace

from django.utils.translation import gettext as _

from tequio.lab.plots.queries.amounts import choose_scale, write_amount
from tequio.lab.plots.queries.axes import name_measure
from tequio.lab.plots.queries.canvas import NARROW, Canvas, measure_text
from tequio.lab.plots.queries.courses import draw_area
from tequio.lab.plots.queries.figures import Figures
from tequio.lab.plots.queries.rows import draw_bars

_GAP = 18


def draw_multiples(canvas: Canvas, figures: Figures, *, is_alike: bool) -> None:
    """Draw panels in rows: on one scale if their amounts are alike, else each on its own."""
    abreast = (2 if canvas.width > NARROW else 1) + _can_be_small(figures)
    width = (canvas.width - _GAP * (abreast - 1)) / abreast
    for start in range(0, len(figures.series), abreast):
        top = canvas.y + 10
        panels = [(one, Canvas(width, canvas.is_file)) for one in figures.series[start : start + abreast]]
        for one, panel in panels:
            panel.add_lines(one.name if figures.split else name_measure(one.name, one.unit), "ink", 4, bold=True)
        below = max(panel.y for _one, panel in panels)
        for n, (one, panel) in enumerate(panels):
            panel.y = below
            shared = figures.values if is_alike else list(one.values.values())
            (draw_area if figures.period else draw_bars)(panel, replace(figures, series=[one]), shared)
            canvas.add_canvas(panel, n * (width + _GAP), top)
            canvas.notes += panel.notes
    canvas.notes.append(_("All charts have the same scale.") if is_alike else _("Each chart has its own scale."))


def _can_be_small(figures: Figures) -> bool:
    if not figures.period or not figures.split or len(figures.series) in (2, 4):
        return False
    return all(measure_text(text) < 60 for _value, text in choose_scale(figures.values, 3).list_ticks(figures.unit))


def draw_amounts(canvas: Canvas, figures: Figures) -> None:
    """Write large the amounts of a single row: with nothing to compare, the length of a bar would say nothing."""
    canvas.add_lines(figures.labels[0], "ink", bold=True)
    for one in figures.series:
        canvas.y += 6
        canvas.add_lines(one.name)
        canvas.add_lines(write_amount(one.values[0], one.unit), "d0", size=28, bold=True)
        canvas.y += 4
