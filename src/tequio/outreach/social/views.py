"""Importing and reviewing a report of social networks; its page is that of every item."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.policy import require
from tequio.outreach import policies
from tequio.outreach.actions import WORKFLOW
from tequio.outreach.lists import Shelf
from tequio.outreach.queries import find_item
from tequio.outreach.social import actions, exports, forms, queries
from tequio.outreach.social.models import SocialReport
from tequio.outreach.social.vocab import CAUTIONS
from tequio.outreach.vocab import State
from tequio.people.queries import Request
from tequio.web.downloads import hand_over
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def read_report(_request: Request, report: SocialReport) -> dict[str, Any]:
    """Return what the page of a report shows."""
    return {
        "headline": queries.write_headline(report),
        "networks": list(queries.describe_networks(report)),
        "doubts": queries.describe_checks(report, report.doubts),
        "sums": queries.describe_checks(report, report.sums),
        "cautions": CAUTIONS,
    }


@require_safe
def download_figures(request: Request, public_id: str) -> HttpResponse:
    """Hand over every figure."""
    report = find_item(request, SocialReport, public_id)
    if report.state == State.WITHDRAWN:
        raise Http404
    rows = exports.list_figures(report)
    return hand_over("csv", exports.NAME, exports.describe_figures(), rows, is_open=report.is_public)


@login_required
def import_report(request: Request, shelf: Shelf) -> HttpResponse:
    """Make a draft of some files, and go on to its review."""
    require(policies.can_keep_outreach(request.actor, request.jurisdiction))
    return answer_form(
        request,
        forms.ImportForm(posted(request), request.FILES or None),
        partial(actions.import_report, jurisdiction=request.jurisdiction),
        title=shelf.listing.buttons[0].text,
        lede=_("Its figures are read, summed and checked. Nothing is public until you have reviewed it."),
        button=_("Read and check"),
        back=shelf.listing.link(request),
        then=lambda report: redirect(report.review_url),
    )


@login_required
@require_safe
def review_report(request: Request, public_id: str) -> HttpResponse:
    """Show what was written beside what was read, the doubts, and what was not understood."""
    report = _find_own_report(request, public_id)
    worked = queries.work_report(report)
    return page(
        request,
        "outreach/social/review.html",
        item=report,
        back=Link(report, report.get_absolute_url()),
        rows=queries.list_read(worked),
        outside=worked["outside"],
        sources=report.sources.defer("reading"),
        headings=[_("What is counted"), _("What was written"), _("What was read"), _("Correct")],
        **read_report(request, report),
    )


@login_required
def add_sources(request: Request, public_id: str) -> HttpResponse:
    """Add files to a report."""
    report = _find_own_report(request, public_id)
    form = forms.SourcesForm(posted(request), request.FILES or None, report=report)
    lede = _("A day or a post that is in two files counts once.")
    return _answer_review(request, report, form, actions.add_sources, title=_("Add sources"), lede=lede)


@login_required
def remove_source(request: Request, public_id: str, id: str) -> HttpResponse:
    """Take a file out, after asking."""
    report = _find_own_report(request, public_id)
    source, title = get_object_or_404(report.sources.defer("reading"), key=id), _("Take this source out")
    form, remove = forms.ReviewForm(posted(request), report=report), partial(actions.remove_source, id=id)
    obstacle = _("To take it out, add the right source first.") if report.sources.count() == 1 else ""
    return _answer_review(
        request, report, form, remove, title=title, lede=source, button=title, is_danger=True, obstacle=obstacle
    )


@login_required
def choose_period(request: Request, public_id: str) -> HttpResponse:
    """Say which days count."""
    report = _find_own_report(request, public_id)
    days = {"starts_on": report.starts_on, "ends_on": report.ends_on}
    form = forms.PeriodForm(posted(request), report=report, initial=days)
    return _answer_review(request, report, form, actions.choose_period, title=_("Change the period"), lede=report)


@login_required
def correct_figure(request: Request, public_id: str, id: str) -> HttpResponse:
    """Correct a figure."""
    report = _find_own_report(request, public_id)
    row = _pick_row(queries.list_read(queries.work_report(report)), id)
    form = forms.FigureForm(posted(request), report=report, initial={"value": queries.retype_figure(report, row)})
    lede = _("%(group)s %(of)s · %(name)s. It was read as %(shown)s.") % row
    save = partial(actions.correct_figure, id=id)
    return _answer_review(request, report, form, save, title=_("Correct a figure"), lede=lede)


@login_required
def correct_post(request: Request, public_id: str, id: str) -> HttpResponse:
    """Correct the day or the words of a post."""
    report = _find_own_report(request, public_id)
    post = _pick_row(report.posts, id)
    form, save = forms.PostForm(posted(request), report=report, initial=post), partial(actions.correct_post, id=id)
    return _answer_review(request, report, form, save, title=_("Correct its date or text"), lede=post["written"])


@login_required
def answer_doubt(request: Request, public_id: str, id: str) -> HttpResponse:
    """Explain a doubt."""
    report = _find_own_report(request, public_id)
    doubt = _pick_row(queries.describe_checks(report, report.doubts), id)
    form = forms.DoubtForm(posted(request), report=report, initial=doubt | {"reason": _("A doubt was answered.")})
    save, lede = partial(actions.answer_doubt, id=id), f"{doubt['about']}. {doubt['says']}"
    return _answer_review(request, report, form, save, title=_("Answer the doubt"), lede=lede)


def _answer_review(
    request: Request, report: SocialReport, form: forms.ReviewForm, action: Callable[..., None], **more: Any
) -> HttpResponse:
    back, done = Link(_("Review the figures"), report.review_url), _("It was saved, and the sums were checked again.")
    return answer_form(request, form, partial(action, report=report), back=back, done=done, **more)


def _pick_row(rows: Sequence[queries.Told], id: str) -> queries.Told:
    if not (found := queries.find_row(rows, id)):
        raise Http404
    return found


def _find_own_report(request: Request, public_id: str) -> SocialReport:
    report: SocialReport = find_item(request, SocialReport, public_id)
    require(WORKFLOW.can_change(request.actor, report))
    return report
