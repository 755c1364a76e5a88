"""Saved charts: their form and their page."""

from __future__ import annotations

from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from tequio.catalogue.queries.datasets import public_versions
from tequio.lab.charts.forms import ChartForm
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries import Figure, draw_figure
from tequio.lab.charts.queries.addresses import lead_to_maker, offer_sharing
from tequio.lab.charts.vocab import OWN_WORDS, SHAPE, VERSION
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import read_asking
from tequio.lab.views import answer_work_form
from tequio.lab.vocab import LONGEST_LINE
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.rate import visitor_key
from tequio.web.ways import Link


def draft_chart(request: Request) -> HttpResponse:
    """Save what was chosen in the maker."""
    if not (chosen := _read_chosen(request)):
        return redirect("lab:choose_data", request.jurisdiction.slug)
    asking, figure = chosen
    title = "" if asking.sql else Truncator(figure.title).chars(LONGEST_LINE)
    chart = Chart(jurisdiction=request.jurisdiction, kind=Chart.NOUN, title=title)
    form = ChartForm(posted(request), item=chart, chosen=chosen)
    back = Link(_("Make a chart"), lead_to_maker(asking, figure.shape))
    return answer_work_form(request, form, title=_("Save this chart"), back=back)


def change_chart(request: Request, chart: Chart) -> HttpResponse:
    """Change the words of a chart and, coming back from the maker, what it shows."""
    chosen = _read_chosen(request)
    asking, shape = (chosen[0], chosen[1].shape) if chosen else (chart.asking, chart.shape)
    links = [Link(_("First change what it shows"), lead_to_maker(asking, shape, work=chart.public_id))]
    if (newest := asking.version.dataset.current) and newest != asking.version:
        again = lead_to_maker(Asking(newest, asking.wish, asking.sql), shape, work=chart.public_id)
        links.append(Link(_("Draw it with the newest data"), again))
    told = {"lede": _("It will show: %(title)s.") % {"title": chosen[1].title}} if chosen else {}
    return answer_work_form(request, ChartForm(posted(request), item=chart, chosen=chosen), links=links, **told)


def _read_chosen(request: Request) -> tuple[Asking, Figure] | None:
    if not (named := request.GET.get(VERSION)):
        return None
    version = get_object_or_404(public_versions(), dataset__jurisdiction=request.jurisdiction, public_id=named)
    asking = read_asking(version, request.GET, OWN_WORDS)
    return asking, draw_figure(asking, request.GET.get(SHAPE, ""), visitor=visitor_key(request))


def read_chart(request: Request, chart: Chart) -> dict[str, Any]:
    """Return what the page of a chart shows."""
    is_reviewed = chart.stands and not (chart.proposal and request.user.is_authenticated)
    figure = draw_figure(chart.asking, chart.shape, visitor="" if is_reviewed else visitor_key(request))
    told: dict[str, Any] = {"figure": figure, "maker_url": lead_to_maker(chart.asking, chart.shape)}
    if chart.stands and figure.shape:
        sharing = offer_sharing(chart.get_absolute_url(), chart.title, figure)
        told |= {"sharing": sharing, "share_picture": sharing["card"], "description": f"{chart.title}. {figure.alt}"}
    return told | {"is_passing": figure.is_passing}
