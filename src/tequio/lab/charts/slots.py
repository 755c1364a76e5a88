"""Charts among the works of the lab, and on its front page."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Version
from tequio.catalogue.reading.queries.versions import Glance, glances
from tequio.lab.answering import answer_work_form
from tequio.lab.charts.answering import read_chart, read_chosen
from tequio.lab.charts.forms import ChartForm
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries.addresses import lead_to_maker
from tequio.lab.charts.queries.glance import draw_glance
from tequio.lab.charts.vocab import STATE
from tequio.lab.lists import Shelf, shelves
from tequio.lab.queries import Panel, panels
from tequio.lab.questions.models import Asking
from tequio.lab.vocab import LONGEST_LINE
from tequio.people.models import Jurisdiction
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.ways import Link


def draft_chart(request: Request) -> HttpResponse:
    """Save what was chosen in the maker."""
    if not (chosen := read_chosen(request)):
        return redirect("lab:choose_data", request.jurisdiction.slug)
    asking, figure = chosen
    title = "" if asking.sql else Truncator(figure.title).chars(LONGEST_LINE)
    chart = Chart(jurisdiction=request.jurisdiction, kind=Chart.NOUN, title=title)
    form = ChartForm(posted(request), item=chart, chosen=chosen)
    back = Link(_("Make a chart"), lead_to_maker(asking, figure.shape))
    return answer_work_form(request, form, title=_("Save this chart"), back=back)


def change_chart(request: Request, chart: Chart) -> HttpResponse:
    """Change the words of a chart and, coming back from the maker, what it shows."""
    chosen = read_chosen(request)
    asking, shape = (chosen[0], chosen[1].shape) if chosen else (chart.asking, chart.shape)
    links = [Link(_("First change what it shows"), lead_to_maker(asking, shape, work=chart.public_id))]
    if (newest := asking.version.dataset.current) and newest != asking.version:
        again = lead_to_maker(Asking(newest, asking.wish, asking.sql), shape, work=chart.public_id)
        links.append(Link(_("Draw it with the newest data"), again))
    told = {"lede": _("It will show: %(title)s.") % {"title": chosen[1].title}} if chosen else {}
    return answer_work_form(request, ChartForm(posted(request), item=chart, chosen=chosen), links=links, **told)


_SHELF = Shelf(
    Chart,
    ChartForm,
    body="lab/charts/_body.html",
    head="lab/charts/_head.html",
    reads=read_chart,
    lede=_("Choose some data and what to count. You do not need an account or to know how to program."),
    new=_("Make a chart"),
    begins="lab:choose_data",
    drafts=draft_chart,
    changes=change_chart,
)


def _offer_glance(version: Version, asked: Mapping[str, Any]) -> Glance | None:
    told = draw_glance(version, asked.get(STATE, ""))
    return Glance("lab/charts/_glance.html", "lab/charts/_head.html", told) if told.get("figures") else None


def fill() -> None:
    """Speak in the slots below."""
    glances.add(_offer_glance)
    shelves.add(lambda: _SHELF)
    panels.add(lambda place, _actor, _at: _offer_button(0, "lab:choose_data", place, _SHELF.new))
    panels.add(lambda place, _actor, _at: _offer_button(8, "lab:gallery", place, _("Gallery of charts")))


def _offer_button(order: int, name: str, place: Jurisdiction, text: object) -> Panel:
    return Panel(order, "lab/_button.html", {"url": reverse(name, args=[place.slug]), "text": text})
