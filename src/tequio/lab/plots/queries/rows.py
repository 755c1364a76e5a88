"""Charts with a row for each category: bars that lie, and dots on a line."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _

from tequio.lab.plots.queries.amounts import Scale, write_briefly
from tequio.lab.plots.queries.axes import Frame, draw_ticks, fit_scale, thin_ticks
from tequio.lab.plots.queries.canvas import LINE, NARROW, Canvas, measure_text, wrap_text
from tequio.lab.plots.queries.figures import Figures

_LEAST = 0.8  # what is more than nothing can be seen


def _measure_names(canvas: Canvas, labels: Sequence[str]) -> float:
    """Return the room for names at the left; none where they are so long that they stand above their rows."""
    longest, room = max(map(measure_text, labels)), canvas.width * 0.36
    return min(longest, room) + 10 if 0 < longest <= room * (1.7 if canvas.width > NARROW else 1) else 0


def _lay_rows(canvas: Canvas, figures: Figures, left: float, height: float, gap: int) -> Iterator[tuple[int, float]]:
    """Write the name of each category, and yield its number and where its marks begin."""
    canvas.y += 6
    for n, label in enumerate(figures.labels):
        top = canvas.y
        lines = wrap_text(label, left - 10) if left else []
        if not left:
            canvas.add_lines(label, "ink", 3)
            canvas.y += 2
        room = max(height, len(lines) * LINE)
        for at, line in enumerate(lines):
            canvas.add_text(left - 10, canvas.y + room / 2 + (at - (len(lines) - 1) / 2) * LINE, line, anchor="end")
        yield n, canvas.y + (room - height) / 2
        canvas.y += room + gap
        canvas.add_stop(figures.tips[n], 0, top - gap / 2, canvas.width, canvas.y - top)


def draw_bars(canvas: Canvas, figures: Figures, shared: Sequence[float] = ()) -> None:
    """Draw bars from zero, each with its amount; `shared` are the amounts of all who have the same scale."""
    values, count = shared or figures.values or [0], len(figures.series)
    names, nothing = _measure_names(canvas, figures.labels), _("(no value)")
    texts = {one: write_briefly(one, figures.unit) for one in values}
    scale = Scale(min(0, *values), max(0, *values) if any(values) else 1)
    room = max(map(measure_text, [*texts.values(), nothing if scale.low else ""])) + 7
    frame = Frame(names + (16 if count > 1 else 1), canvas.width - room, 0, 0, scale)
    zero, pitch = frame.x(0), 22 if names and count == 1 and not shared else LINE
    canvas.add_legend(figures.series)
    for n, top in _lay_rows(canvas, figures, names, pitch * count, 6 if count == 1 else 12):
        for number, one in enumerate(figures.series):
            value, y = one.values.get(n), top + number * pitch
            end = frame.x(value or 0)
            if scale.low:  # losses push zero away from the names
                canvas.add_rule((frame.left, y + pitch / 2), (zero, y + pitch / 2))
            with canvas.group_series(number):
                if count > 1:
                    canvas.add_mark(names + 6, y + pitch / 2, number)
                if value:
                    dye = 2 if value < 0 and count == 1 else number
                    canvas.add_box(min(zero, end), y + 1, max(abs(end - zero), _LEAST), pitch - 2, f"d{dye}")
                canvas.add_text(max(zero, end) + 6, y + pitch / 2, nothing if value is None else texts[value], "soft")
        beyond = 3 if names else 0
        canvas.add_rule((zero, top - beyond), (zero, top + pitch * count + beyond), "edge")


def draw_dots(canvas: Canvas, figures: Figures) -> None:
    """Draw a dot for each series on the line of its category, and the way between them."""
    names, scale = _measure_names(canvas, figures.labels), fit_scale(canvas, figures.values)
    is_single = len(figures.series) == 1
    texts = {one: write_briefly(one, figures.unit) for one in figures.values if is_single}
    frame = Frame(names + 7, canvas.width - max(map(measure_text, texts.values()), default=4) - 12, 0, 0, scale)
    ticks = [frame.x(value) for value, _text in scale.list_ticks()]
    canvas.add_legend(figures.series)
    for n, top in _lay_rows(canvas, figures, names, 18, 8):
        y, reach = top + 9, 13 if names else 4
        found = {number: one.values[n] for number, one in enumerate(figures.series) if n in one.values}
        if not found:
            canvas.add_text(frame.left, y, _("(no value)"), "soft")
            continue
        canvas.add_path("".join(f"M{x:.1f},{y - reach:.1f}v{2 * reach}" for x in ticks), "", "grid")
        canvas.add_rule((frame.left, y), (frame.right, y))
        if is_single:
            canvas.add_text(canvas.width, y, texts[found[0]], "soft", "end")
        else:
            least, most = frame.x(min(found.values())), frame.x(max(found.values()))
            canvas.add_rule((least, y), (most, y), "edge", 'stroke-width="2"')
        for number, value in found.items():
            near = [other for other in found if abs(frame.x(found[other]) - frame.x(value)) < 5]
            with canvas.group_series(number):
                canvas.add_mark(frame.x(value), y + ((near.index(number) + 0.5) / len(near) - 0.5) * 16, number)
    canvas.add_rule((frame.left, canvas.y), (frame.right, canvas.y), "edge")
    draw_ticks(canvas, frame, thin_ticks(scale, figures.unit))
