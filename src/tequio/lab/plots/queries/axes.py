"""The frame of a chart that has two axes, and ticks that never run into each other."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from itertools import pairwise

from django.utils.translation import gettext as _

from tequio.lab.plots.queries.amounts import Scale, choose_scale
from tequio.lab.plots.queries.canvas import LINE, Canvas, measure_text, wrap_text
from tequio.lab.plots.queries.periods import Ticks


@dataclass(frozen=True)
class Frame:
    """The box in which marks stand, and its scales."""

    left: float
    right: float
    top: float
    bottom: float
    across: Scale
    up: Scale = Scale(0, 1)

    def x(self, value: float) -> float:
        """Return where a value stands from left to right."""
        return self.across.place(value, self.left, self.right)

    def y(self, value: float) -> float:
        """Return at which height a value stands."""
        return self.up.place(value, self.bottom, self.top)


def name_measure(name: str, unit: str) -> str:
    """Return what is measured, with a unit that the ticks do not carry."""
    return name if unit in ("", "$", "%") or unit in name.split() else f"{name} ({unit})"


def fit_scale(canvas: Canvas, values: Collection[float], ticks: int = 5) -> Scale:
    """Return a scale for lines or dots; if it leaves zero out, that is told."""
    scale = choose_scale(values, ticks, from_zero=False)
    if scale.low > 0 or scale.high < 0:
        canvas.notes.append(_("The scale does not begin at zero."))
    return scale


def draw_frame(canvas: Canvas, across: Scale, up: Scale, unit: str, height: float, margin: float = 8) -> Frame:
    """Draw the grid and its amounts at the end of a canvas."""
    ticks = up.list_ticks(unit)
    left = max(measure_text(text) for _value, text in ticks) + 10
    frame = Frame(left, canvas.width - margin, canvas.y + 24, canvas.y + 24 + height, across, up)
    for value, text in ticks:
        canvas.add_rule((left, frame.y(value)), (frame.right, frame.y(value)), "grid" if value else "soft")
        canvas.add_text(left - 9, frame.y(value), text, "soft", "end")
    canvas.y = frame.bottom
    return frame


def thin_ticks(scale: Scale, unit: str) -> Iterator[Ticks]:
    """Yield all ticks of a scale, then every second, and so on."""
    for every in (1, 2, 3, 4, 5):
        yield [(one, text, "") for one, text in scale.list_ticks(unit) if round(one / scale.step) % every == 0]


def draw_ticks(canvas: Canvas, frame: Frame, offers: Iterable[Ticks], name: str = "") -> None:
    """Write at the end of a canvas the first ticks that fit, and the name of their axis."""
    laid = []
    for ticks in offers:
        halves = [max(measure_text(text), measure_text(beneath)) / 2 for _spot, text, beneath in ticks]
        laid = [
            (min(max(frame.x(one[0]), half), canvas.width - half), half, one)
            for one, half in zip(ticks, halves, strict=True)
        ]
        if all(b[0] - a[0] >= a[1] + b[1] + 8 for a, b in pairwise(laid)):
            break
    else:
        laid = laid[:1]
    for x, _half, (spot, *words) in laid:
        canvas.add_rule((frame.x(spot), canvas.y), (frame.x(spot), canvas.y + 4), "edge")
        for n, text in enumerate(filter(None, words)):
            canvas.add_text(x, canvas.y + 15 + n * LINE, text, "soft", "middle")
    canvas.y += 26 + LINE * any(tick[2] for _x, _half, tick in laid)
    for line in wrap_text(name, frame.right):
        canvas.add_text(frame.right, canvas.y + 8, line, "soft", "end")
        canvas.y += LINE + 1
