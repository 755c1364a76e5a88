"""What the page of a dataset shows at once: the map of its states or municipalities, and its first chart."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from django.utils.safestring import SafeString
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Condition, Measuring, Wish
from tequio.catalogue.explorer.queries.saying import round_figure, say_condition, say_omitted
from tequio.catalogue.models import Version
from tequio.catalogue.queries.copies import ask_version, list_types, read_version
from tequio.catalogue.reading.queries.quantities import Quantity
from tequio.kit.text import fold, list_words
from tequio.lab.charts.queries.areas import Areas, find_areas, find_own_state, is_total, name_area, name_level
from tequio.lab.charts.queries.figures import Figure, draw_figure, write_table
from tequio.lab.charts.queries.first import choose_chart, find_quantity, is_mixed, list_limits
from tequio.lab.charts.queries.keeping import make_once
from tequio.lab.charts.queries.titles import lower_label
from tequio.lab.charts.vocab import AVERAGE, SUM
from tequio.lab.plots.queries import draw
from tequio.lab.plots.vocab import MOST_ROWS, Column, Kind, Sheet
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Answer
from tequio.lab.questions.queries.headings import head_figures
from tequio.tables.mexico.areas import COUNTRY
from tequio.tables.mexico.inegi import BY_KEY, USUAL_NAMES
from tequio.tables.query.question import Filter, Group, Measure, Question
from tequio.tables.query.refused import Refused
from tequio.tables.totals.name import find_mark
from tequio.web.problems import Unavailable

LEADERS = 10
Sums = dict[str, list[Any]]  # by the key of an area: its sum, and how many figures are in it


def draw_glance(version: Version, state: str) -> dict[str, Any]:
    """Return the `figures` of a version and the `states` that it can be cut to; nothing, if it cannot be read now."""
    state = state if state in BY_KEY or state == COUNTRY else ""
    try:
        kept = make_once(Asking(version), ("glance", state), lambda: _write_glance(version, state), visitor="")
    except Refused, Unavailable, OSError:
        return {}
    told: dict[str, Any] = json.loads(kept)
    figures = [Figure(**one | {name: SafeString(one[name]) for name in ("plot", "table")}) for one in told["figures"]]
    if told.get("wish") and (figure := draw_figure(Asking(version, told["wish"]), told["shape"])).shape:
        figures.append(figure)
    return told | {"figures": figures}


def _write_glance(version: Version, state: str) -> bytes:
    areas = find_areas(version)
    told = (areas and _draw_areas(version, areas, state)) or _choose_wish(version)
    return json.dumps(told, ensure_ascii=False).encode()


def _choose_wish(version: Version) -> dict[str, Any]:
    wish = choose_chart(version, Wish(), None)
    if is_mixed(version) or not wish.groups or wish.groups[0].field.distinct == 1:
        return {"figures": []}
    is_ranked = not wish.groups[0].is_ordered
    if is_ranked and (wish.groups[0].field.distinct or 0) > LEADERS + 2:
        wish = replace(wish, size=LEADERS)
    return {"figures": [], "wish": wish.write_address("")[1:], "shape": Kind.BARS * is_ranked}


def _draw_areas(version: Version, areas: Areas, state: str) -> dict[str, Any] | None:
    quantity = find_quantity(version)
    limits = [one for one in list_limits(version, quantity) if one.field not in areas.fields] if quantity else []
    sums, unplaced = _add_up(version, areas, quantity, limits)
    is_single = all(count == 1 for _sum, count in sums.values())
    if len(sums) < 2 or (not is_single and is_mixed(version)):
        return None
    own, is_mean = find_own_state(version), bool(quantity and not quantity.adds_up)
    states = sorted({key[:2] for key in sums}, key=lambda key: (key != own, fold(USUAL_NAMES[key])))
    states = states if areas.municipality else []
    if state not in states:  # a mean of municipalities is not the rate of their state
        state = states[0] if len(states) == 1 or (own in states and is_mean and state != COUNTRY) else COUNTRY
    what = _name_quantity(quantity, is_single=is_single)
    shown = {key: one for key, one in sums.items() if state in (COUNTRY, key[:2])}
    whole = _join_states(sums) if state == COUNTRY else shown
    called = what if len(whole) == len(shown) else _name_quantity(quantity, is_single=False)
    drawn = [
        _draw_sums(whole, Kind.MAP, called, quantity, state, limits),
        _draw_sums(shown, Kind.BARS, what, quantity, state, limits),
    ]
    return {
        "figures": [vars(one) for one in drawn if one],
        "states": [(key, USUAL_NAMES[key]) for key in states if len(states) > 1],
        "state": state,
        "own": own,
        "unplaced": unplaced,
        "omitted": say_omitted() if find_mark(list_types(version).items()) else "",
    }


def _add_up(version: Version, areas: Areas, quantity: Quantity | None, limits: Sequence[Condition]) -> tuple[Sums, int]:
    """Return the sums of the areas that have a figure, and how many rows name no area."""
    added = (quantity.months or (quantity.field,)) if quantity else ()
    measures = [Measure("count"), *(Measure(way, one.name) for one in added for way in ("sum", "count"))]
    filters = tuple(each for one in limits for each in one.list_filters())
    mark = find_mark(list_types(version).items())
    filters += (Filter(mark, "ne", (True,)),) if mark else ()
    groups = tuple(Group(one.name) for one in areas.fields)
    sums: Sums = defaultdict(lambda: [0, 0])
    unplaced = 0
    for row in _read_groups(
        version, Question(filters=filters, groups=groups, measures=tuple(measures), size=MOST_ROWS)
    ):
        key, (rows, *figures) = areas.locate(row), row[len(groups) :]
        if not name_area(key):
            unplaced += 0 if is_total(key) else rows
        elif count := sum(figures[1::2]) if added else rows:
            sums[key][0] += sum(filter(None, figures[::2])) if added else rows
            sums[key][1] += count
    return dict(sums), unplaced


def _read_groups(version: Version, question: Question) -> Iterator[Sequence[Any]]:
    if not (found := ask_version(version, question)).is_cut:
        yield from found.rows
        return
    with read_version(version, question) as (_columns, rows):
        yield from rows


def _join_states(sums: Sums) -> Sums:
    joined: Sums = {}
    for key, figures in sums.items():
        joined[key[:2]] = [sum(pair) for pair in zip(joined.get(key[:2], (0, 0)), figures, strict=True)]
    return joined


def _name_quantity(quantity: Quantity | None, *, is_single: bool) -> str:
    """Where each area has one figure, nothing is summed, and the column's name is enough."""
    if quantity is None:
        return _("Number of rows")
    is_census = fold(quantity.field.label).replace("_", "") in ("pobtot", "pobtotal")  # as INEGI abbreviates it
    field = replace(quantity.field, label=_("Total population")) if is_census else quantity.field
    measure = lower_label(Measuring(field, SUM if quantity.adds_up else AVERAGE))
    if quantity.months:
        first, last = (one.label.lower() for one in (quantity.months[0], quantity.months[-1]))
        label = _("%(least)s to %(most)s") % {"least": first, "most": last}
        return str(replace(measure, field=replace(measure.field, label=label)))
    return str(capfirst(measure.field.label) if is_single else measure)


def _round_sum(whole: Any, count: int) -> Any:
    return whole if count == 1 and isinstance(whole, int) else round_figure(float(whole) / count)


def _draw_sums(
    sums: Sums, kind: Kind, what: str, quantity: Quantity | None, state: str, limits: Sequence[Condition]
) -> Figure | None:
    is_mean, unit = bool(quantity and not quantity.adds_up), quantity.field.unit if quantity else ""
    is_municipal = len(next(iter(sums))) == 5
    rows = [
        (name_area(key, with_state=state == COUNTRY), _round_sum(whole, count if is_mean else 1))
        for key, (whole, count) in sums.items()
    ]
    rows.sort(key=lambda row: (-row[1], row[0]))
    level, is_cut = name_level(is_municipal=is_municipal), kind == Kind.BARS and len(rows) > LEADERS + 2
    rows = rows[:LEADERS] if is_cut else rows
    columns = (Column(level, is_amount=False), Column(what, True, not is_mean, unit))
    plot = draw(Sheet(columns, rows, is_cut, state * is_municipal), kind)
    if plot.kind != kind:
        return None
    title = _("%(what)s by %(groups)s") % {"what": what, "groups": level}
    title += f" ({USUAL_NAMES[state]})" if state != COUNTRY else ""
    if limits:
        clauses = list_words([say_condition(lower_label(one)) for one in limits], _("and"))
        title = _("%(title)s, where %(clauses)s") % {"title": title, "clauses": clauses}
    if is_cut:
        title = _("%(title)s: the top %(number)s") % {"title": title, "number": LEADERS}
    table = write_table(Answer(head_figures(level, what, unit), tuple(rows), False, title, ""))
    return Figure(str(capfirst(title)), kind, (), plot.alt, plot.html, table)
