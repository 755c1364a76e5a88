"""The page and the files of a report, and writing it."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.diagnostics.requests import actions, forms, lists, policies
from tequio.diagnostics.requests.models import RequestReport
from tequio.diagnostics.requests.queries import reports
from tequio.diagnostics.requests.views.working import link_workbench, list_warnings
from tequio.kit.policy import require
from tequio.kit.suppression import LEAST
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.bars import make_bars, make_rounded_bars
from tequio.web.downloads import answer_file, hand_over
from tequio.web.forms import posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to

_MOST_BESIDE = 10  # other periods, and bars of the load


@require_safe
def show_report(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show the topics of a period in their order, of all institutions or of one, and the load of each."""
    report = _find_report(request, public_id)
    return canonical(request, report, slug) or page(
        request,
        "diagnostics/requests/report.html",
        report=report,
        description=f"{report}. {lists.REPORTS.lede}",
        others=reports.published_reports()
        .filter(jurisdiction=request.jurisdiction)
        .exclude(pk=report.pk)[:_MOST_BESIDE],
        buttons=PAGES.offer(request, report),
        mark=record.about(report.urn) if report.is_public else None,
        **_draw_figures(request, report),
    )


def _draw_figures(request: Request, report: RequestReport) -> dict[str, Any]:
    whole, *bodies = tallies = list(report.tallies.all())
    search = forms.RankingSearch(request.GET, tallies)
    bodies.sort(key=lambda one: (-(one.load or 0), -one.received))
    loaded = [(one.institution, one.load) for one in bodies if one.load and one.institution][:_MOST_BESIDE]
    ranked = ((one.name, one.count) for one in reports.list_ranked(search.chosen))
    return {
        "search": search,
        "tally": search.chosen,
        "bars": make_rounded_bars(ranked, LEAST, total=search.chosen.received),
        "without_topic": reports.bound_requests(search.chosen, search.chosen.without_topic),
        "personal": reports.bound_requests(search.chosen, search.chosen.personal),
        "loads": [replace(bar, label=bar.label.name, url=bar.label.name_url) for bar in make_bars(loaded)],
        "bodies": bodies,
        "elsewhere": whole.received - sum(one.received for one in bodies),
        "headings": [_("Institution"), _("Requests received"), _("People who answer"), _("Requests for each person")],
    }


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    report = _find_report(request, public_id)
    if not report.is_public:
        raise Http404
    return answer_file("json", report.slug, reports.write_text(report)[0])


@require_safe
def download_table(request: Request, public_id: str, table: str, shape: str) -> HttpResponse:
    """Hand over the rankings of a report, or its loads."""
    report = _find_report(request, public_id)
    records = lists.list_records(table, report)
    return hand_over(
        shape, f"solicitudes-{table}-{public_id}", lists.describe_table(table), records, is_open=report.is_public
    )


@login_required
def save_report(request: Request, public_id: str = "") -> HttpResponse:
    """Count a period, for a new report or for one that stands."""
    place, report = request.jurisdiction, _find_changeable(request, public_id) if public_id else None
    require(policies.can_keep_requests(request.actor, place))
    return answer_form(
        request,
        forms.ReportForm(posted(request), place, report),
        partial(actions.save_report, jurisdiction=place, report=report),
        title=_("Correct or count again") if report else _("Make the report of a period"),
        warnings=list_warnings(place),
        back=link_to(report) if report else link_workbench(request),
        then=redirect,
    )


@login_required
def set_staff(request: Request, public_id: str) -> HttpResponse:
    """Ask how many people answered requests in each institution."""
    report = _find_changeable(request, public_id)
    form, save = forms.StaffForm(posted(request), report), partial(actions.set_staff, report=report)
    lede = _("How many people answered requests in this period. Half time is 0.5. Leave empty what you do not know.")
    return answer_form(request, form, save, title=_("People who answer"), lede=lede, back=link_to(report))


def _find_report(request: Request, public_id: str) -> RequestReport:
    return get_object_or_404(reports.reports_for(request.actor, request.jurisdiction), public_id=public_id)


def _find_changeable(request: Request, public_id: str) -> RequestReport:
    report = _find_report(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, report))
    return report


PAGES = WorkflowPages(actions.WORKFLOW, _find_report, lambda request, public_id: lists.REPORTS.link(request).url)
