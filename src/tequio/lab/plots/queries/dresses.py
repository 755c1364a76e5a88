"""A chart in its two dresses: for a page, and as a file that stands alone.

Letters in an SVG shrink with it. So a page gets a narrow and a wide drawing, and plots.css shows the one that fits.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from html import escape

from django.utils.safestring import mark_safe
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.lab.plots.queries.axes import name_measure
from tequio.lab.plots.queries.canvas import NARROW, SIZE, WIDE, Canvas
from tequio.lab.plots.queries.columns import clean_text
from tequio.lab.plots.queries.figures import Figures, read_figures
from tequio.lab.plots.queries.kinds import choose_drawer, is_scatter, keep_comparable, rank_kinds
from tequio.lab.plots.queries.sentences import lower_initial, name_some, tell_figures, tell_map, tell_scatter
from tequio.lab.plots.queries.territories import draw_map, gather_areas, locate_rows
from tequio.lab.plots.vocab import Credit, Kind, Plot, Sheet

_FONTS = "'Source Sans Pro', 'Noto Sans', Arial, 'Liberation Sans', sans-serif"  # the first is that of our PDFs
_ROOT = f'font-size="{SIZE}" stroke-linejoin="round" text-rendering="geometricPrecision" role="img"'
_MARGIN, _LONGEST = 20, 2000


@dataclass(frozen=True)
class _Chart:
    kind: Kind | None
    alt: str
    canvases: Sequence[Canvas] = ()
    notes: tuple[str, ...] = ()
    finding: str = ""
    kinds: Sequence[Kind] = ()


def _make_chart(sheet: Sheet, wish: str | None, *, is_file: bool) -> _Chart:
    figures = read_figures(sheet)
    located = locate_rows(figures, sheet.territory)
    if not (kinds := rank_kinds(figures, located)):
        lacking = _("A chart needs a column of amounts and another to compare them by. Try counting rows by a column.")
        return _Chart(None, lacking if sheet.rows else _("The answer has no rows, so there is nothing to draw."))
    kind = next((one for one in kinds if one == wish), kinds[0])
    if kind == Kind.MAP and located:
        figures = shown = gather_areas(figures, located)
        canvases = list(draw_map(figures, located.territory, is_file=is_file))
    else:
        figures = keep_comparable(figures, kind)
        drawer, shown = choose_drawer(figures, kind)
        canvases = [Canvas(width, is_file) for width in ((WIDE,) if is_file else (NARROW, WIDE))]
        for canvas in canvases:
            canvas.add_lines(_write_heading(figures, kind))
            drawer(canvas, shown)
    finding = " ".join(_tell_finding(figures, kind))
    # What limits the figures is heard before what is said of them.
    alt = " ".join([*_introduce_chart(figures, kind), *figures.notes, finding]).strip()
    return _Chart(kind, alt, canvases, tuple(dict.fromkeys(shown.notes + canvases[0].notes)), finding, kinds)


def _write_heading(figures: Figures, kind: Kind) -> str:
    """Say what is measured, unless the drawing names its amounts itself."""
    if figures.split and len(figures.series) == 1:
        return f"{name_measure(figures.measure, figures.unit)} · {figures.series[0].name}"
    if figures.split or (len(figures.series) == 1 and len(figures.labels) > 1):
        return name_measure(figures.measure, figures.unit)
    has_one_scale = kind != Kind.MULTIPLES and len(figures.labels) > 1 and figures.is_alike
    return figures.unit.strip("$%") if has_one_scale else ""


def _introduce_chart(figures: Figures, kind: Kind) -> list[str]:
    names = {
        Kind.BARS: _("Bar chart"),
        Kind.LINES: _("Line chart"),
        Kind.AREAS: _("Area chart"),
        Kind.DOTS: _("Dot chart"),
    }
    if len(figures.labels) == 1:
        label, *parts = figures.tips[0]
        told = [f"{name}: {amount}." for name, amount in zip(parts[::2], parts[1::2], strict=True)]
        return [*([f"{label}."] if label else []), *told]
    what = figures.measure if figures.split else name_some([one.name for one in figures.series], 4)
    if groups := [lower_initial(one) for one in (figures.axis, figures.split) if one]:
        what = _("%(measure)s, by %(groups)s") % {"measure": what, "groups": name_some(groups)}
    if figures.split:
        what += f" ({name_some([one.name for one in figures.series], 4)})"
    return [f"{names.get(kind, kind.label)}: {what}."]


def _tell_finding(figures: Figures, kind: Kind) -> Iterable[str]:
    if len(figures.labels) == 1:
        return ()
    if kind == Kind.MAP:
        return tell_map(figures)
    if kind == Kind.DOTS and is_scatter(figures):
        return tell_scatter(figures)
    return tell_figures(figures, is_piled=kind == Kind.AREAS)


def _quote_json(value: object) -> str:
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return "'" + escape(text, quote=False).replace("'", "&#39;") + "'"


def draw(sheet: Sheet, kind: str | None = None) -> Plot:
    """Draw an answer for a page that links plots.css; in the best kind, if the one asked for does not suit it."""
    chart = _make_chart(sheet, kind, is_file=False)
    if not chart.kind:
        return Plot(None, mark_safe(f'<div class="plot"><p class="empty">{escape(chart.alt)}</p></div>'), chart.alt)
    keys = _("Arrow keys: go through the amounts. Enter: highlight a series. Esc: close.")
    parts = [f'<div class="plot" data-keys="{escape(keys)}" data-tips={_quote_json(chart.canvases[0].tips)}>']
    parts.append('<div class="plot-stage">')
    for name, canvas in zip(
        ("map", "key") if chart.kind == Kind.MAP else ("narrow", "wide"), chart.canvases, strict=True
    ):
        label = 'aria-hidden="true"' if name == "key" else f'aria-label="{escape(chart.alt)}"'
        stops = f' tabindex="0" data-stops={_quote_json(canvas.stops)}' if canvas.stops else ""
        box = f'viewBox="0 0 {canvas.width} {canvas.y + 2:.0f}"'
        parts += [f'<svg class="plot-{name}" {box} {_ROOT} {label}{stops}><g>', *canvas.parts, "</g></svg>"]
    notes = f'<p class="plot-notes">{escape(" ".join(chart.notes))}</p>' if chart.notes else ""
    html = mark_safe("".join([*parts, "</div>", notes, "</div>"]))
    return Plot(chart.kind, html, chart.alt, chart.notes, chart.finding, chart.kinds)


def draw_file(sheet: Sheet, kind: str | None = None, credit: Credit | None = None) -> str:
    """Draw an answer as an SVG that needs no style sheet, on white; with a credit, under its title and source."""
    chart, page = _make_chart(sheet, kind, is_file=True), Canvas(WIDE, is_file=True)
    title = clean_text(credit.title, _LONGEST) if credit else ""
    page.add_lines(title, "ink", 6, size=21, bold=True)
    top = page.y + (8 if title else 0)
    for n, canvas in enumerate(chart.canvases):
        page.add_canvas(canvas, n * (WIDE - canvas.width), top)
    page.y += 8
    page.add_lines(" ".join(chart.notes) if chart.kind else chart.alt, most=20, size=12)
    if credit:
        page.add_rule((0, page.y + 6), (WIDE, page.y + 6))
        page.y += 12
        for line in (credit.source, credit.dated, credit.address):
            page.add_lines(clean_text(line, _LONGEST), most=30, size=12)
    margin = _MARGIN if credit else 6
    whole, height = Canvas(WIDE + 2 * margin, is_file=True), round(page.y + 2 * margin)
    whole.add_box(0, 0, whole.width, height, "paper")
    whole.add_canvas(page, margin, margin)
    box = f'width="{whole.width}" height="{height}" viewBox="0 0 {whole.width} {height}"'
    words = f"<title>{escape(title or chart.alt)}</title>" + (f"<desc>{escape(chart.alt)}</desc>" if title else "")
    root = f'<svg xmlns="http://www.w3.org/2000/svg" {box} {_ROOT} font-family="{_FONTS}" lang="{get_language()}">'
    return "".join([root, words, *whole.parts, "</svg>"])
