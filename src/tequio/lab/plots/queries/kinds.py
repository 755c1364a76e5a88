"""Which kinds of chart suit an answer, and how each is drawn."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from tequio.lab.plots import vocab
from tequio.lab.plots.queries import courses
from tequio.lab.plots.queries.canvas import Canvas
from tequio.lab.plots.queries.figures import Figures, keep_series, rank_categories, say_only
from tequio.lab.plots.queries.multiples import draw_amounts, draw_multiples
from tequio.lab.plots.queries.rows import draw_bars, draw_dots
from tequio.lab.plots.queries.scatter import draw_scatter, pair_amounts
from tequio.lab.plots.queries.territories import Located, gather_areas
from tequio.lab.plots.vocab import MOST_BARS, MOST_CATEGORIES, MOST_SERIES, Kind

Drawer = Callable[[Canvas, Figures], None]
_FEW = 4  # periods make no line, and series no panels


def rank_kinds(figures: Figures, located: Located | None) -> list[Kind]:
    """Return the kinds that show some figures truly, the best first; none, where only a table can."""
    count = len(figures.series)
    if not count or len(figures.labels) == 1:
        return [Kind.BARS] if count else []
    if not figures.groups and not figures.period and not figures.split:
        return [Kind.DOTS] if is_scatter(figures) else []
    kinds = _rank_ordered(figures) if figures.period else [Kind.BARS]
    if not figures.period and (figures.is_alike or is_scatter(figures)):
        kinds.append(Kind.DOTS)
    if count > 1:
        is_best = not figures.is_alike or count > (MOST_SERIES if figures.period else _FEW)
        kinds.insert(0 if is_best else len(kinds), Kind.MULTIPLES)
    if located and gather_areas(figures, located).values:
        is_best = located.count > MOST_CATEGORIES and count == 1 and not figures.is_cut
        kinds.insert(0 if is_best else 1, Kind.MAP)
    return kinds


def _rank_ordered(figures: Figures) -> list[Kind]:
    kinds, count = [Kind.LINES], len(figures.series)
    if count == 1 or (figures.split and figures.series[0].adds_up and not figures.is_cut and min(figures.values) >= 0):
        kinds.append(Kind.AREAS)
    if _can_stand(figures) or len(figures.spots) <= _count_rows(figures):
        is_best = len(figures.spots) <= _FEW or (count == 1 and not figures.is_time)
        kinds.insert(0 if is_best else 1, Kind.BARS)
    return kinds


def _count_rows(figures: Figures) -> int:
    return min(MOST_CATEGORIES, MOST_BARS // min(len(figures.series), MOST_SERIES))


def _can_stand(figures: Figures) -> bool:
    if not figures.period or len(figures.series) > 1:
        return False
    return figures.spots[-1] - figures.spots[0] < vocab.MOST_COLUMNS * courses.measure_pitch(figures)


def is_scatter(figures: Figures) -> bool:
    """Tell whether dots set one amount against another; a few named rows of like amounts are better side by side."""
    if figures.split or len(figures.series) < 2 or len(pair_amounts(figures)) < 2:
        return False
    return not figures.groups or not figures.is_alike or len(figures.labels) > MOST_CATEGORIES


def keep_comparable(figures: Figures, kind: Kind) -> Figures:
    """Keep only the first of amounts that cannot share the one scale of bars or lines."""
    if figures.is_alike or kind not in (Kind.BARS, Kind.LINES) or len(figures.labels) == 1:
        return figures
    first = figures.series[0]
    return replace(figures, series=[first], measure=first.name, notes=[*figures.notes, say_only(first.name)])


def choose_drawer(figures: Figures, kind: Kind) -> tuple[Drawer, Figures]:
    """Return what draws a kind other than the map, and as much of the figures as it holds."""
    if len(figures.labels) == 1:
        return draw_amounts, keep_series(figures, vocab.MOST_PANELS)
    if kind == Kind.MULTIPLES:
        shown, drawer = keep_series(figures, vocab.MOST_PANELS), partial(draw_multiples, is_alike=figures.is_alike)
        most = max(vocab.MOST_IN_PANEL, MOST_BARS // len(shown.series))
        return drawer, shown if shown.period else rank_categories(shown, most)
    if kind == Kind.DOTS and is_scatter(figures):
        return draw_scatter, figures
    shown = keep_series(figures, MOST_SERIES, sums_rest=kind == Kind.AREAS)
    if kind == Kind.AREAS:
        return courses.draw_areas if len(shown.series) > 1 else courses.draw_area, shown
    if kind == Kind.LINES:
        return courses.draw_lines, shown
    if kind == Kind.DOTS:
        return draw_dots, rank_categories(shown, MOST_CATEGORIES)
    if _can_stand(shown):
        return courses.draw_columns, shown
    return draw_bars, rank_categories(shown, _count_rows(shown))
