"""Choosing a kind of report and beginning it; its details and its chapters."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.people.vocab import Publicity
from tequio.reports import actions, forms, policies, tasks
from tequio.reports.lists import REPORTS
from tequio.reports.models import Report
from tequio.reports.queries.reports import all_reports, list_lacking, written_by
from tequio.reports.views.finding import back_to_draft, find_own_report
from tequio.reports.vocab import ABOUT, KINDS
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

_NOTHING = gettext_lazy("There is nothing public here yet about which you could write this report.")


@login_required
@require_safe
def choose_kind(request: Request) -> HttpResponse:
    """Offer the kinds of report that an office may write, and lead to its drafts."""
    actor, place = request.actor, request.jurisdiction
    require(policies.can_write_reports(actor, place))
    kinds = [one for one in KINDS.values() if policies.can_choose_kind(actor, place, one)]
    own = all_reports().filter(written_by(actor, place), Q(state=Publicity.DRAFT) | Q(is_kept=True))
    drafts, kept = [one for one in own if not one.is_kept], [one for one in own if one.is_kept]
    lacking = list_lacking({one.about for one in kinds} & ABOUT.keys(), place, actor)
    return page(
        request,
        "reports/choose.html",
        kinds=kinds,
        lacking=lacking,
        drafts=drafts,
        kept=kept,
        all_reports=REPORTS.link(request),
    )


@login_required
def begin_report(request: Request, kind: str) -> HttpResponse:
    """Ask what a report is about, and make its first draft."""
    if not (chosen := KINDS.get(kind)):
        raise Http404
    place, about = request.jurisdiction, request.GET.get("de", "")
    require(policies.can_choose_kind(request.actor, place, chosen))
    if chosen.about == "workshop" and request.method == "GET":
        return _lead_to_workshops(request)
    days = [request.GET.get(name, "") for name in ("desde", "hasta")]
    form = forms.BeginForm(posted(request), kind=chosen, place=place, actor=request.actor, about=about, days=days)
    return answer_form(
        request,
        form,
        partial(_begin_and_collect, jurisdiction=place, kind=kind, is_later=chosen.is_long),
        title=chosen.name,
        lede=chosen.purpose,
        obstacle=_NOTHING if "about" in form.fields and not form.things else "",
        button=_("Create the draft"),
        back=Link(_("Write a report"), reverse("reports:choose", args=[place.slug])),
        then=lambda report: redirect(report.draft_url),
    )


def _lead_to_workshops(request: Request) -> HttpResponse:
    messages.info(request, _("A workshop has one report, which is written from its page. Choose the workshop."))
    return redirect("training:workshops", request.jurisdiction.slug)


def _begin_and_collect(**asked: Any) -> Report:
    report = actions.begin_report(**asked)
    if asked["is_later"]:
        tasks.collect_report.enqueue(report_id=report.pk)
    return report


@login_required
def describe_report(request: Request, public_id: str) -> HttpResponse:
    """Change the title, the credit and the licence."""
    report = find_own_report(request, public_id)
    form, save = forms.DetailsForm(posted(request), draft=report.draft), partial(actions.describe_report, report=report)
    title, done = _("Title, credit and licence"), _("The draft was saved.")
    return answer_form(request, form, save, title=title, back=back_to_draft(report), done=done)


@login_required
def arrange_chapters(request: Request, public_id: str) -> HttpResponse:
    """Rename, move, leave out and add chapters."""
    report = find_own_report(request, public_id)
    return answer_form(
        request,
        forms.ChaptersForm(posted(request), draft=report.draft),
        partial(actions.arrange_chapters, report=report),
        title=_("Arrange the chapters"),
        back=back_to_draft(report),
        done=_("The draft was saved."),
        template="reports/chapters.html",
    )


@login_required
def lay_out_report(request: Request, public_id: str) -> HttpResponse:
    """Choose the first figures, the cover, and where each photograph stands."""
    report = find_own_report(request, public_id)
    return answer_form(
        request,
        forms.LayoutForm(posted(request), draft=report.draft),
        partial(actions.lay_out_report, report=report),
        title=_("Cover, photographs and figures"),
        back=back_to_draft(report),
        done=_("The draft was saved."),
        template="reports/layout.html",
    )
