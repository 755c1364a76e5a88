"""An answer as series along one axis. No two rows are added up here, and what is left out is told."""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import pairwise

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.text import fold, natural
from tequio.lab.plots.queries.amounts import write_amount
from tequio.lab.plots.queries.columns import MONTHS, Group, Series, sort_columns
from tequio.lab.plots.queries.periods import MOMENT, NUMBER
from tequio.lab.plots.vocab import MOST_CATEGORIES, MOST_ROWS, MOST_SERIES, Sheet

_TOTALS = {"total", "totales", "total general", "gran total", "total estatal", "total nacional"}
_DAYS = {name: n for n, name in enumerate(("lunes", "martes", "miercoles", "jueves", "viernes", "sabado", "domingo"))}
_BRACKET = re.compile(r"(de )?\d+ ?(a|-|–|y|o|\+) ?(\d|mas|$)|(19|20)\d\d\b")
_UNLIKE = 20  # amounts of which one is so many times the other share no scale


@dataclass
class Figures:
    """Categories, or periods in their order, and what each series has in them."""

    axis: str = ""
    labels: list[str] = field(default_factory=list)
    series: list[Series] = field(default_factory=list)
    measure: str = ""
    split: str = ""  # the group that gives the series; without one, each is a column
    period: str = ""
    spots: list[float] = field(default_factory=list)
    groups: list[Group] = field(default_factory=list)  # where each category is a row
    is_cut: bool = False
    notes: list[str] = field(default_factory=list)

    @property
    def unit(self) -> str:
        """That of the first series."""
        return self.series[0].unit

    @property
    def is_time(self) -> bool:
        """Whether the axis is of dates."""
        return self.period not in ("", NUMBER)

    @cached_property
    def values(self) -> list[float]:
        """All amounts."""
        return [value for one in self.series for value in one.values.values()]

    @cached_property
    def is_alike(self) -> bool:
        """Whether all series can stand on one scale."""
        if self.split:
            return True
        sizes = [size for one in self.series if (size := max(map(abs, one.values.values())))] or [0]
        return len({(one.unit, one.adds_up) for one in self.series}) == 1 and max(sizes) <= _UNLIKE * min(sizes)

    @cached_property
    def stride(self) -> float:
        """How far neighbours are apart: five years between censuses are no gap. Where nothing is due, nothing lacks."""
        if self.period in (NUMBER, MOMENT):
            return math.inf
        return math.gcd(*(int(b - a) for a, b in pairwise(self.spots))) or 1

    @cached_property
    def tips(self) -> list[list[str]]:
        """What the script says of each category: its name, then each series and its amount."""
        return [
            [label, *(part for one in self.series for part in (one.name, write_amount(one.values.get(n), one.unit)))]
            for n, label in enumerate(self.labels)
        ]

    def list_runs(self, numbers: Sequence[int]) -> list[list[int]]:
        """Part some periods, in their order, wherever one is lacking."""
        runs: list[list[int]] = []
        for n in numbers:
            if not runs or runs[-1][-1] != n - 1 or self.spots[n] - self.spots[n - 1] > self.stride:
                runs.append([])
            runs[-1].append(n)
        return runs


def read_figures(sheet: Sheet) -> Figures:
    """Find the axis and the series of an answer; where nothing can be drawn there is no series."""
    given = sheet.rows[:MOST_ROWS]
    rows = [row for row in given if not any(isinstance(one, str) and one.strip().lower() in _TOTALS for one in row)]
    if any(isinstance(one, str) and one.strip().lower() == "parcial" for row in rows for one in row):
        rows = []  # beside “parcial”, “total” is an answer like any other
    groups, amounts = sort_columns(sheet.columns, rows or given) if given else ([], [])
    if not amounts:
        return Figures()
    figures = _arrange_rows(groups, amounts, len(rows or given))
    figures.series = [one for one in figures.series if one.values]
    figures.measure = figures.measure or ", ".join(one.name for one in figures.series)
    figures.is_cut = sheet.is_cut or len(given) < len(sheet.rows)
    if figures.is_cut:
        figures.notes.insert(0, _("There are more figures: only the first ones are used here."))
    if 0 < len(rows) < len(given):
        figures.notes.append(_("Rows called “Total” are not drawn."))
    figures.notes += sheet.notes
    return figures


def _arrange_rows(groups: list[Group], amounts: list[Series], count: int) -> Figures:
    telling = [one for one in groups if len(set(one.names)) > 1] or groups[:1]
    named = [one for one in telling if not any(_is_key_of(one, other) for other in telling)]
    if not named:
        labels = [_("Row %(number)s") % {"number": n + 1} for n in range(count)] if count > 1 else [""]
        return Figures(labels=labels, series=amounts)
    axis = _choose_axis(named)
    others, whole = [one for one in named if one is not axis], _join_groups(named)
    rows = Figures(whole.label, whole.names, amounts, groups=groups)
    if len(set(whole.names)) < count:
        rows.notes.append(_("Some names repeat: each row counts by itself. Group the rows to join them."))
        return rows
    if not others:
        return _lay_along(axis, amounts) if axis.period and count > 1 else rows
    split = _join_groups(others)
    if len(set(split.names)) == count or (not axis.is_time and len(set(axis.names)) == count):
        return rows
    return _split_amount(axis, split, amounts)


def _choose_axis(groups: Sequence[Group]) -> Group:
    """Return time, or else the group with most names. Two years of fifty towns are two series, though, not fifty."""
    ranked = sorted(groups, key=lambda one: -len(set(one.names)))
    fewest = 4 if len(set(ranked[0].names)) > MOST_SERIES else 0
    return next((one for one in ranked if one.is_time and len(set(one.names)) >= fewest), ranked[0])


def _is_key_of(key: Group, other: Group) -> bool:
    if not key.is_key or other.is_key:
        return False
    return len(set(zip(key.names, other.names, strict=True))) == len(set(other.names))


def _join_groups(groups: Sequence[Group]) -> Group:
    if len(groups) == 1:
        return groups[0]
    names = [" · ".join(row) for row in zip(*(one.names for one in groups), strict=True)]
    return Group(" · ".join(one.label for one in groups), names)


def _split_amount(axis: Group, split: Group, amounts: list[Series]) -> Figures:
    amount = amounts[0]
    parts: dict[str, dict[int, float]] = {}
    for row, value in amount.values.items():
        parts.setdefault(split.names[row], {})[row] = value
    series = [replace(amount, name=name, values=values) for name, values in parts.items()]
    series.sort(key=lambda one: (-_weigh_amounts(list(map(abs, one.values.values())), one.adds_up), one.name))
    if split.period and len(series) <= MOST_SERIES:
        spots = dict(zip(split.names, split.spots, strict=True))
        series.sort(key=lambda one: spots[one.name] or 0)
    figures = replace(_lay_along(axis, series), measure=amount.name, split=split.label or "…")
    if len(amounts) > 1:
        figures.notes.append(say_only(amount.name))
    return figures


def say_only(names: str) -> str:
    """Tell that other columns of amounts are left out."""
    return _("Of the amounts, only this is drawn: %(names)s.") % {"names": names}


def _weigh_amounts(values: Sequence[float], adds_up: bool) -> float:
    return (sum(values) if adds_up else max(values)) if values else -math.inf


def _lay_along(axis: Group, series: list[Series]) -> Figures:
    spots = {name: spot for name, spot in zip(axis.names, axis.spots, strict=False) if spot is not None}
    labels = sorted(spots, key=spots.__getitem__) if axis.period else list(dict.fromkeys(axis.names))
    numbers = {name: n for n, name in enumerate(labels)}
    moved = _renumber_series(series, {row: numbers[name] for row, name in enumerate(axis.names) if name in numbers})
    figures = Figures(axis.label, labels, moved, period=axis.period, spots=sorted(spots.values()))
    if lost := axis.spots.count(None):
        words = ngettext(
            "%(count)s row without “%(name)s” is not drawn.", "%(count)s rows without “%(name)s” are not drawn.", lost
        )
        figures.notes.append(words % {"count": write_amount(lost), "name": axis.label})
    return figures


def _renumber_series(series: list[Series], numbers: dict[int, int]) -> list[Series]:
    return [
        replace(one, values=dict(sorted((numbers[n], value) for n, value in one.values.items() if n in numbers)))
        for one in series
    ]


def keep_series(figures: Figures, most: int, *, sums_rest: bool = False) -> Figures:
    """Keep the first series, which of a group are the largest; the others are told, or summed as one more."""
    series, rest = figures.series[:most], figures.series[most:]
    if len(rest) <= sums_rest:
        return figures
    if sums_rest:
        name = _("The other %(count)s") % {"count": write_amount(len(rest))}
        return replace(figures, series=[*series, replace(sum_series(rest), name=name)])
    note = _("Of %(count)s series, %(shown)s are drawn. The table has them all.")
    note %= {"count": write_amount(len(figures.series)), "shown": most}
    return replace(figures, series=series, notes=[*figures.notes, note])


def sum_series(series: Sequence[Series]) -> Series:
    """Return the sum of some series, wherever one has a value."""
    sums: dict[int, float] = {}
    for one in series:
        for n, value in one.values.items():
            sums[n] = sums.get(n, 0) + value
    return replace(series[0], values={n: float(f"{sums[n]:.15g}") for n in sorted(sums)})


def rank_categories(figures: Figures, most: int) -> Figures:
    """Put categories in their own order if they have one, else from the largest; of too many, keep the largest."""
    leading = figures.series if figures.split else figures.series[:1]
    numbers = range(len(figures.labels))
    found = [[one.values[n] for one in leading if n in one.values] for n in numbers]
    sizes = [_weigh_amounts(list(map(abs, one)), leading[0].adds_up) for one in found]
    order, notes = sorted(sorted(numbers, key=lambda n: -sizes[n])[:most]), list(figures.notes)
    if not figures.period:
        own = _find_order(figures.labels) if len(numbers) <= MOST_CATEGORIES else []
        order.sort(key=lambda n: own[n] if own else -_weigh_amounts(found[n], leading[0].adds_up))
    if len(order) < len(numbers):
        note = _("Of %(count)s categories, the %(shown)s largest are drawn. The table has them all.")
        notes.append(note % {"count": write_amount(len(numbers)), "shown": most})
    series = _renumber_series(figures.series, {old: new for new, old in enumerate(order)})
    return replace(figures, labels=[figures.labels[n] for n in order], series=series, notes=notes, period="", spots=[])


def _find_order(labels: Sequence[str]) -> list[int]:
    """Return the rank of each month, weekday or bracket (“15 a 29”, “2024-T1”); nothing, of other names."""
    names, nothing = [fold(one) for one in labels], fold(_("(no value)"))
    for known in (MONTHS, _DAYS):
        if all(one in known or one == nothing for one in names):
            return [known.get(one, len(known)) for one in names]
    if sum(bool(_BRACKET.match(one)) for one in names) * 2 <= len(names):
        return []
    ranked = sorted(names, key=lambda one: (not one.startswith(("meno", "hasta")), natural(one.removeprefix("de "))))
    return [ranked.index(one) for one in names]
