"""What a person would say of a chart, and only what its figures prove."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import pairwise
from statistics import correlation

from django.utils.translation import gettext as _

from tequio.kit.text import list_words
from tequio.lab.plots.queries.amounts import write_amount
from tequio.lab.plots.queries.columns import Series
from tequio.lab.plots.queries.figures import Figures, sum_series
from tequio.lab.plots.queries.periods import name_period
from tequio.lab.plots.queries.scatter import pair_amounts
from tequio.web.templatetags.tequio import percent

_TOLD = 3  # so many series are each told
_ENOUGH, _CLEAR = 8, 0.6  # dots, and their correlation, to speak of a tendency
# A name that begins so would be read as a part of the sentence: "No tiene la cifra más alta".
_BLENDS = re.compile(r"(s[ií]|no|nunca|siempre|antes|despu[eé]s|ningun[oa]|nadie|nada|en|con|sin|por|para|de)\b", re.I)


def name_some(names: Sequence[str], most: int = 3, count: int = 0) -> str:
    """Write “A, B and C”, or the first names and how many more there are of `count`."""
    count = count or len(names)
    if count > most:
        names = [*names[: most - 1], _("%(count)s more") % {"count": write_amount(count - most + 1)}]
    return list_words(list(map(_set_apart, names)), _("and"))


def _set_apart(name: str) -> str:
    return f"«{name}»" if _BLENDS.match(name) else name


def lower_initial(label: str) -> str:
    """Call a column as within a sentence; initials keep their capitals."""
    return label[:1].lower() + label[1:] if label[1:2].islower() else label


def _find_all(one: Series, choose: Callable[[Iterable[float]], float]) -> list[int]:
    value = choose(one.values.values())
    return [n for n in one.values if one.values[n] == value]


def _name_equals(labels: Sequence[str], one: Series, numbers: Sequence[int]) -> dict[str, str]:
    return {"names": name_some([labels[n] for n in numbers]), "amount": write_amount(one.values[numbers[0]], one.unit)}


def _tell_ranking(labels: Sequence[str], one: Series, *, is_brief: bool = False, is_cut: bool = False) -> Iterator[str]:
    first, last = _find_all(one, max), _find_all(one, min)
    top = _name_equals(labels, one, first)
    if is_cut and len(one.values) > 1:  # a row that is not shown may be higher, or lower
        yield _("The highest among those shown: %(names)s, with %(amount)s.") % top
        yield _("The lowest among those shown: %(names)s, with %(amount)s.") % _name_equals(labels, one, last)
    elif len(one.values) == 1:
        yield f"{top['names']}: {top['amount']}.".removeprefix(": ")
    elif first == last:
        yield _("All amounts are the same: %(amount)s.") % top
    else:
        tie = _("%(names)s tie for the highest amount: %(amount)s.")
        yield (tie if len(first) > 1 else _("%(names)s has the highest amount: %(amount)s.")) % top
        second = _find_all(one, lambda values: sorted(set(values))[-2])
        if second != last and not is_brief:
            yield _("Next, %(names)s, with %(amount)s.") % _name_equals(labels, one, second)
        yield _("The lowest is that of %(names)s: %(amount)s.") % _name_equals(labels, one, last)


def _tell_sum(figures: Figures) -> Iterator[str]:
    one = figures.series[0]
    if not one.adds_up or figures.is_cut or len(one.values) < 2 or min(figures.values) < 0 or not any(figures.values):
        return
    whole, first = math.fsum(figures.values), _find_all(one, max)
    share = Fraction(max(figures.values) / whole)
    words = {
        "sum": write_amount(whole, one.unit),
        "name": _set_apart(figures.labels[first[0]]),
        "share": percent(share),
    }
    words["count"] = write_amount(len(one.values))  # SQL may have chosen a few of many
    if len(first) == 1 and 0.01 <= share <= 0.99:
        yield _("These %(count)s amounts add up to %(sum)s, of which %(name)s has %(share)s.") % words
    else:
        yield _("These %(count)s amounts add up to %(sum)s.") % words


def _tell_change(labels: Sequence[str], one: Series) -> str:
    values = list(one.values.values())
    start, end = (f"{write_amount(one.values[n], one.unit)} ({labels[n]})" for n in (min(one.values), max(one.values)))
    rises, falls = any(a < b for a, b in pairwise(values)), any(a > b for a, b in pairwise(values))
    if len(values) == 1:
        words = _("It has one amount: %(start)s.")
    elif rises and falls:
        words = _("It goes from %(start)s to %(end)s, with ups and downs.")
    elif rises or falls:
        words = _("It rises from %(start)s to %(end)s.") if rises else _("It falls from %(start)s to %(end)s.")
    else:
        words = _("It does not change: it starts at %(start)s and ends at %(end)s.")
    return words % {"start": start, "end": end}


def _tell_course(labels: Sequence[str], one: Series) -> Iterator[str]:
    yield _tell_change(labels, one)
    values = list(one.values.values())
    # A change between per cents would be read as points; one from nothing has no size.
    if one.unit != "%" and min(values[0], values[-1]) > 0:
        change = Fraction(values[-1]) / Fraction(values[0]) - 1
        if abs(change) >= 0.01 and -0.99 <= change < 9:
            more = _("It ends %(share)s above where it began.")
            yield (more if change > 0 else _("It ends %(share)s below where it began.")) % {
                "share": percent(abs(change))
            }
    if sorted(values) not in (values, values[::-1]):
        yield _("Its highest point is %(amount)s (%(names)s).") % _name_equals(labels, one, _find_all(one, max))
        yield _("Its lowest, %(amount)s (%(names)s).") % _name_equals(labels, one, _find_all(one, min))


def _tell_gaps(figures: Figures) -> Iterator[str]:
    there = {n for one in figures.series for n in one.values}
    names = [label for n, label in enumerate(figures.labels) if n not in there]
    count = len(names)
    if figures.period and math.isfinite(figures.stride):
        for a, b in pairwise(figures.spots):
            between = range(int(a + figures.stride), int(b), int(figures.stride))
            count += len(between)
            names += [name_period(one, figures.period) for one in between[: max(3 - len(names), 0)]]
    if count and not figures.is_cut:
        yield _("There is no data for %(names)s.") % {"names": name_some(names, count=count)}


def _tell_absent(figures: Figures) -> Iterator[str]:
    """Name the series that lack at either end: without them a sum seems to move, and another seems to lead."""
    there = {n for one in figures.series for n in one.values}
    for n in sorted({min(there), max(there)}):
        if names := [one.name for one in figures.series if n not in one.values]:
            words = {"period": figures.labels[n], "names": name_some(names)}
            yield _("In %(period)s there is no data for %(names)s.") % words


def _tell_leader(figures: Figures) -> Iterator[str]:
    """Say which series is highest in the last period, or in every category."""
    names, last = [one.name for one in figures.series], max(max(one.values) for one in figures.series)
    if figures.is_time:
        values = {n: one.values[last] for n, one in enumerate(figures.series) if last in one.values}
        if len(values) > 1:
            yield _("At the end (%(period)s):") % {"period": figures.labels[last]}
            yield from _tell_ranking(
                names, replace(figures.series[0], values=values), is_brief=True, is_cut=figures.is_cut
            )
        return
    cells = [(f"{figures.labels[n]} ({one.name})", value) for one in figures.series for n, value in one.values.items()]
    every = replace(figures.series[0], values={n: value for n, (_name, value) in enumerate(cells)})
    yield from _tell_ranking([name for name, _value in cells], every, is_brief=True, is_cut=figures.is_cut)
    if len(cells) == len(names) * len(figures.labels):
        best, *others = sorted(figures.series, key=lambda one: -one.values[0])
        if all(value < best.values[n] for one in others for n, value in one.values.items()):
            yield _("In every category the highest is %(name)s.") % {"name": _set_apart(best.name)}


def tell_figures(figures: Figures, *, is_piled: bool = False) -> Iterator[str]:
    """Yield the sentences about categories or periods."""
    labels, series = figures.labels, figures.series
    if len(series) == 1 and figures.is_time:
        yield from _tell_course(labels, series[0])
    elif len(series) == 1:
        figures = replace(figures, labels=[f"{figures.axis} {one}" for one in labels]) if figures.period else figures
        yield from _tell_ranking(figures.labels, series[0], is_cut=figures.is_cut)
        yield from _tell_sum(figures)
    else:
        yield from _tell_absent(figures) if figures.is_time and not figures.is_cut else ()
        if is_piled and figures.is_time:
            yield _lead_in(_("Their sum"), _tell_change(labels, sum_series(series)))
        for one in series[:_TOLD]:
            if figures.is_time and not is_piled:
                yield _lead_in(one.name, _tell_change(labels, one))
            elif not figures.split:
                yield f"{one.name}: {' '.join(_tell_ranking(labels, one, is_brief=True, is_cut=figures.is_cut))}"
        if figures.split:
            yield from _tell_leader(figures)
    yield from _tell_gaps(figures)


def _lead_in(name: str, sentence: str) -> str:
    return f"{name}: {sentence[0].lower()}{sentence[1:]}"


def tell_map(figures: Figures) -> Iterator[str]:
    """Yield the sentences about areas. They speak only for the map: a row that it lacks may be higher, or misspelt."""
    yield _("On the map:")
    yield from _tell_ranking(figures.labels, figures.series[0])
    yield from _tell_sum(figures)
    if blank := [label for n, label in enumerate(figures.labels) if n not in figures.series[0].values]:
        yield _("Without an amount on the map: %(names)s.") % {"names": name_some(blank)}


def tell_scatter(figures: Figures) -> Iterator[str]:
    """Yield the sentences about two amounts. Their ranks are compared, so that one giant makes no tendency."""
    pairs, (across, up) = pair_amounts(figures), figures.series[:2]
    ranks = []
    for values in zip(*pairs.values(), strict=True):
        rank = {value: n for n, value in enumerate(sorted(values))}
        ranks.append([rank[one] for one in values])
    if min(len(set(one)) for one in ranks) >= _ENOUGH and abs(tendency := correlation(*ranks)) >= _CLEAR:
        along = _("Where “%(one)s” is higher, “%(other)s” tends to be higher too.")
        against = _("Where “%(one)s” is higher, “%(other)s” tends to be lower.")
        yield (along if tendency > 0 else against) % {"one": across.name, "other": up.name}
    for one in (across, up):
        yield f"{one.name}: {' '.join(_tell_ranking(figures.labels, one, is_brief=True, is_cut=figures.is_cut))}"
