"""One amount against another: a dot for each row."""

from __future__ import annotations

import math

from django.utils.translation import gettext as _

from tequio.lab.plots.queries.amounts import write_amount
from tequio.lab.plots.queries.axes import Frame, draw_frame, draw_ticks, fit_scale, name_measure, thin_ticks
from tequio.lab.plots.queries.canvas import LINE, NARROW, Canvas, Point, measure_text, wrap_text
from tequio.lab.plots.queries.figures import Figures, say_only

_MOST_NAMED = 10


def pair_amounts(figures: Figures) -> dict[int, Point]:
    """Return the first two amounts of each row that has both."""
    across, up = figures.series[:2]
    return {n: (value, up.values[n]) for n, value in across.values.items() if n in up.values}


def draw_scatter(canvas: Canvas, figures: Figures) -> None:
    """Draw the second amount against the first."""
    (across, up, *rest), pairs = figures.series, pair_amounts(figures)
    wide, high = (fit_scale(canvas, values) for values in zip(*pairs.values(), strict=True))
    canvas.add_lines(name_measure(up.name, up.unit))
    frame = draw_frame(canvas, wide, high, up.unit, 290 if canvas.width > NARROW else 230, 16)
    for value, _text in wide.list_ticks():
        canvas.add_rule((frame.x(value), frame.top), (frame.x(value), frame.bottom), "grid" if value else "soft")
    draw_ticks(canvas, frame, thin_ticks(wide, across.unit), name_measure(across.name, across.unit))
    points = {n: (frame.x(x), frame.y(y)) for n, (x, y) in sorted(pairs.items(), key=lambda one: one[1])}
    for n, (x, y) in points.items():
        canvas.add_mark(x, y, 0, more='fill-opacity=".8"')
        canvas.add_stop(figures.tips[n], x, y)
    if figures.axis:
        _name_outliers(canvas, frame, figures, points)
    if rest:
        canvas.notes.append(say_only(f"{across.name}, {up.name}"))
    if lost := len(figures.labels) - len(pairs):
        canvas.notes.append(_("Rows that lack an amount and are not drawn: %(count)s.") % {"count": write_amount(lost)})


def _name_outliers(canvas: Canvas, frame: Frame, figures: Figures, points: dict[int, Point]) -> None:
    """Name the dots that lie farthest from the middle, where a name covers nothing and can mean no other."""
    middle = sum(complex(*one) for one in points.values()) / len(points)
    taken = [(x - 5, x + 5, y) for x, y in points.values()]
    for n in sorted(points, key=lambda n: -abs(complex(*points[n]) - middle))[:_MOST_NAMED]:
        (x, y), name = points[n], "".join(wrap_text(figures.labels[n], 180, 1))
        if sum(math.dist((x, y), one) < 8 for one in points.values()) > 1:
            continue
        width = measure_text(name)
        for start, end, anchor in ((x + 8, x + 14 + width, ""), (x - 14 - width, x - 8, "end")):
            is_free = all(b < start or a > end or abs(y - up) >= LINE - 2 for a, b, up in taken)
            if is_free and frame.left < start and end < canvas.width and y < frame.bottom - 7:
                canvas.add_text(end if anchor else start, y, name, anchor=anchor)
                taken.append((start, end, y))
                break
