"""The gallery of charts (R137)."""

from __future__ import annotations

from django.core.paginator import Paginator
from django.http import HttpResponse
from django.views.decorators.http import require_safe

from tequio.catalogue.queries.datasets import readable_versions
from tequio.lab.charts.models import Chart
from tequio.lab.charts.queries import draw_charts
from tequio.lab.charts.vocab import CHARTS_OF_A_PAGE
from tequio.lab.queries import published_works
from tequio.people.queries import Request
from tequio.web.page import page


@require_safe
def show_gallery(request: Request) -> HttpResponse:
    """Show the published charts whose data stand, the newest first."""
    charts = published_works(Chart).filter(jurisdiction=request.jurisdiction, version__in=readable_versions())
    shown = Paginator(charts.order_by("-published_at", "-pk"), CHARTS_OF_A_PAGE).get_page(request.GET.get("page"))
    figures = draw_charts(shown)
    pairs, is_passing = list(zip(shown, figures, strict=True)), any(one.is_passing for one in figures)
    return page(request, "lab/charts/gallery.html", page_obj=shown, charts=pairs, is_passing=is_passing)
