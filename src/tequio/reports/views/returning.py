"""Taking people's words back from a file: it is read, its changes are shown, and those that are ticked are kept."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from tequio.files.actions import hold_upload
from tequio.kit.clock import now
from tequio.people.queries import Request
from tequio.reports import actions, exports, forms
from tequio.reports.imports import compare_passages
from tequio.reports.views.finding import back_to_draft, find_own_report
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.returning import hold_pictures
from tequio.web.views.forms import answer_form


@login_required
def bring_file(request: Request, public_id: str) -> HttpResponse:
    """Read a file, and show what it would change."""
    report = find_own_report(request, public_id)
    if not report.draft.data_on:
        return redirect(report.draft_url)
    form = forms.FileForm(posted(request), request.FILES or None)
    told: dict[str, Any] = {"title": _("Upload text from a file"), "back": back_to_draft(report)}
    if form.is_valid():
        with form.showing_refusals():
            brought = compare_passages(report.draft, returned := form.cleaned_data["file"])
            told |= {"report": report, "brought": brought, "outside": exports.find_outside(report.draft, returned)}
            hold = partial(hold_upload, tenant=request.jurisdiction.urn, actor=request.actor, at=now())
            taking = forms.TakeForm(None, report=report, changes=hold_pictures(brought, hold))
            return page(request, "reports/brought.html", **told, form=taking)
    lede = _("Upload the file that you downloaded here and worked on. You will see what changes before it is saved.")
    return page(request, "web/form.html", **told, form=form, lede=lede, button=_("Read the file"))


@login_required
@require_POST
def take_passages(request: Request, public_id: str) -> HttpResponse:
    """Keep the passages that were ticked."""
    report = find_own_report(request, public_id)
    return answer_form(
        request,
        forms.TakeForm(request.POST, report=report, actor=request.actor),
        partial(actions.take_passages, report=report, is_rich=True),
        title=_("Upload text from a file"),
        back=back_to_draft(report),
        done=_("What you ticked is in the draft now."),
        template="reports/brought.html",
        report=report,
    )
