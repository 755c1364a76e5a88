"""What the form and the page of a saved chart show."""

from __future__ import annotations

from typing import Any

from django.shortcuts import get_object_or_404

from tequio.catalogue.queries.datasets import public_versions
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries import Figure, draw_figure
from tequio.lab.charts.queries.addresses import lead_to_maker, offer_sharing
from tequio.lab.charts.vocab import OWN_WORDS, SHAPE, VERSION
from tequio.lab.questions.models import Asking
from tequio.lab.questions.queries import read_asking
from tequio.people.queries import Request
from tequio.web.rate import visitor_key


def read_chosen(request: Request) -> tuple[Asking, Figure] | None:
    """Return what the maker sent in an address, if it did."""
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
