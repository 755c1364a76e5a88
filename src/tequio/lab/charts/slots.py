"""Charts among the works of the lab, and on its front page."""

from __future__ import annotations

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.lab.charts.answering import change_chart, draft_chart, read_chart
from tequio.lab.charts.forms import ChartForm
from tequio.lab.charts.models import Chart
from tequio.lab.lists import Shelf, shelves
from tequio.lab.queries import Panel, panels
from tequio.people.models import Jurisdiction
from tequio.people.queries import place_pages

_SHELF = Shelf(
    Chart,
    ChartForm,
    body="lab/charts/_body.html",
    head="lab/charts/_head.html",
    reads=read_chart,
    lede=_("Choose some data and what to count. It takes no account, and no programming."),
    new=_("Make a chart"),
    begins="lab:choose_data",
    drafts=draft_chart,
    changes=change_chart,
)


def fill() -> None:
    """Speak in the slots below."""
    shelves.add(lambda: _SHELF)
    panels.add(lambda place, _actor, _at: _offer_button(0, "lab:choose_data", place, _SHELF.new))
    panels.add(lambda place, _actor, _at: _offer_button(8, "lab:gallery", place, _("Gallery of charts")))
    place_pages.add(lambda: ["lab:choose_data", "lab:make_chart", "lab:gallery"])


def _offer_button(order: int, name: str, place: Jurisdiction, text: object) -> Panel:
    return Panel(order, "lab/_button.html", {"url": reverse(name, args=[place.slug]), "text": text})
