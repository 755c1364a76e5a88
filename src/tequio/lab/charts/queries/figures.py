"""From a question to its figure: title, drawing and table."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from html import escape

from django.db.models import prefetch_related_objects
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from tequio.catalogue.explorer.queries import Grouping
from tequio.catalogue.explorer.queries.saying import say_omitted
from tequio.catalogue.models import Version
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries.areas import find_areas, find_own_state, is_total, may_say_area, name_area, name_level
from tequio.lab.charts.queries.keeping import make_once
from tequio.lab.charts.queries.titles import lower_label, write_title
from tequio.lab.charts.vocab import LONGEST_CELL, MOST_CELLS, MOST_TABLE_ROWS
from tequio.lab.plots.queries import draw
from tequio.lab.plots.vocab import Column, Kind, Sheet
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import Answer, Heading, Unanswered, answer_asking, explain_refusals
from tequio.lab.questions.queries.headings import head_figures
from tequio.web.templatetags.tequio import day


@dataclass(frozen=True)
class Figure:
    """A chart as pages show it, or the `problem` why there is none. `shapes` are those that suit it, the best first."""

    title: str
    shape: str = ""
    shapes: Sequence[str] = ()
    alt: str = ""
    plot: str = ""
    table: str = ""
    finding: str = ""
    problem: str = ""
    status: int = 200
    is_passing: bool = False


def draw_figure(asking: Asking, shape: str = "", *, visitor: str = "") -> Figure:
    """Return the figure of a question, drawn once however many ask. `visitor` is as `answer_asking` takes it."""
    kind = read_shape(shape)
    try:
        told = json.loads(make_once(asking, kind, lambda: _write_figure(asking, kind, visitor), visitor=visitor))
    except Unanswered as no:
        return explain_absence(no)
    return Figure(**told | {name: SafeString(told[name]) for name in ("plot", "table")})


def explain_absence(no: Unanswered) -> Figure:
    """Return what stands in the place of a chart whose question has no answer."""
    return Figure(_("Chart"), problem=str(no), status=no.status, is_passing=no.is_passing)


def draw_charts(charts: Iterable[Chart]) -> list[Figure]:
    """Return the figures of some published charts, in the same queries however many they are."""
    charts = list(charts)
    prefetch_related_objects(charts, "version__columns")
    return [draw_figure(one.asking, one.shape) for one in charts]


def read_shape(shape: str) -> Kind | None:
    """Return the kind of chart that a word names; None leaves the choice to the data."""
    return Kind(shape) if shape in Kind.values else None


def read_sheet(asking: Asking, *, visitor: str = "") -> Sheet:
    """Return the rows that a chart draws. Raises Unanswered."""
    return _make_sheet(asking, *_name_areas(asking.version, answer_asking(asking, visitor=visitor)))


def credit_version(version: Version) -> str:
    """Say whose figures these are, of when, and under which licence."""
    dataset = version.dataset
    said = _("Source: %(title)s, version %(number)s, of %(day)s. Published by %(who)s. Licence: %(licence)s.") % {
        "title": dataset.title,
        "number": version.number,
        "day": day(version.published_at and dataset.jurisdiction.day_of(version.published_at)),
        "who": version.author.name,
        "licence": dataset.get_licence_display(),
    }
    return f"{said} {dataset.source}".strip()


def _name_areas(version: Version, answer: Answer) -> tuple[Answer, str]:
    """Return an answer by INEGI's keys as one by the names of their areas, and the state in which these are."""
    wish, own = answer.wish, find_own_state(version)
    if not wish or not wish.groups or not all(may_say_area(one.field) for one in wish.groups):
        return answer, own
    with explain_refusals():
        areas = find_areas(version)
    if not areas or areas.is_finer or areas.fields != tuple(one.field for one in wish.groups):
        return answer, own
    if not areas.is_keyed and len(areas.fields) == 1:
        return answer, areas.within or own
    keyed = [(key, row) for row in answer.rows if not is_total(key := areas.locate(row))]
    states = {key[:2] for key, _row in keyed if name_area(key)}
    rows = tuple((name_area(key, with_state=len(states) > 1) or row[-2], row[-1]) for key, row in keyed)
    if len(dict(rows)) < len(rows):  # one area, spelled in two ways: one name must not have two figures
        return answer, own
    level = name_level(is_municipal=bool(areas.municipality))
    wish = replace(wish, groups=(Grouping(replace(areas.fields[-1], label=level)),))
    named = replace(answer, columns=(head_figures(level, "", "")[0], answer.columns[-1]), rows=rows, wish=wish)
    return named, states.pop() if len(states) == 1 else ""


def _make_sheet(asking: Asking, answer: Answer, state: str) -> Sheet:
    columns = tuple(Column(one.label, one.is_amount, one.adds_up, one.unit, one.period) for one in answer.columns)
    if (wish := answer.wish) and wish.is_grouped:
        labels = [*map(lower_label, wish.groups), lower_label(wish.measure) if wish.measure else _("Number of rows")]
        columns = tuple(replace(one, label=str(label)) for one, label in zip(columns, labels, strict=True))
    return Sheet(columns, answer.rows, answer.is_cut, state, (say_omitted(),) if wish and wish.omits_totals else ())


def _write_figure(asking: Asking, kind: Kind | None, visitor: str) -> bytes:
    answer, state = _name_areas(asking.version, answer_asking(asking, visitor=visitor))
    sheet = _make_sheet(asking, answer, state)
    plot, title = draw(sheet, kind), write_title(asking, answer)
    figure = Figure(title, plot.kind or "", plot.kinds, plot.alt, plot.html, write_table(answer), plot.finding)
    return json.dumps(vars(figure), ensure_ascii=False).encode()


def write_table(answer: Answer) -> str:
    """Write the table by hand: a template would take longer than the question and its drawing together."""
    if not answer.rows:
        return ""
    sides = [(one, ' class="r"' * one.is_amount) for one in answer.columns]
    parts, most = ['<table class="num">'], min(MOST_TABLE_ROWS, max(1, MOST_CELLS // len(sides)))
    if len(answer.rows) > most:
        says = _("The first %(shown)s rows of %(all)s. Download the table to see the others.")
        says %= {"shown": most, "all": f"{len(answer.rows):,}"}
        parts.append(f"<caption>{escape(says)}</caption>")
    parts.append("<thead><tr>")
    for one, side in sides:
        unit = f" ({one.unit})" * bool(one.unit)
        parts.append(f'<th scope="col"{side}>{escape(one.label + unit)}</th>')
    parts.append("</tr></thead><tbody>")
    for row in answer.rows[:most]:
        cells = (f"<td{side}>{_write_cell(one, cell)}</td>" for (one, side), cell in zip(sides, row, strict=True))
        parts += ["<tr>", *cells, "</tr>"]
    return "".join([*parts, "</tbody></table>"])


def _write_cell(heading: Heading, cell: object) -> str:
    if isinstance(cell, str) and len(cell) > LONGEST_CELL:
        cell = cell[:LONGEST_CELL] + "…"
    return escape(heading.show(cell))
