"""Publishing a report, handing it in as evidence, and ending it."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.kit.text import tidy
from tequio.people.queries import Request
from tequio.reports import actions, forms, policies
from tequio.reports.lists import REPORTS
from tequio.reports.models import Report
from tequio.reports.queries.documents import is_news
from tequio.reports.queries.obstacles import check_draft
from tequio.reports.queries.reports import find_edition
from tequio.reports.views.finding import back_to_draft, find_own_report, find_report
from tequio.web.forms import posted, read_obstacle
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link

PAGES = WorkflowPages(actions.WORKFLOW, find_report, lambda request, public_id: REPORTS.link(request).url)


@login_required
def publish_report(request: Request, public_id: str) -> HttpResponse:
    """Publish the draft as the next version; or again what was withdrawn."""
    report = find_report(request, public_id)
    if report.is_withdrawn or _is_return_repeated(request, report):
        return PAGES.publish(request, public_id)
    require(policies.can_write_report(request.actor, report))
    seen, confirm_version = request.GET.get("visto", ""), partial(_confirm_version, request, report)
    if request.method == "POST" and not is_news(report.draft, find_edition(report)):  # a second click has no reason
        return confirm_version(report)
    return answer_form(
        request,
        forms.PublishForm(posted(request), report=report, seen=seen),
        partial(actions.publish_report, report=report),
        title=_("Publish version %(n)s") % {"n": report.version + 1},
        lede=_("Everybody will read it as it is now. A later correction is another version, and this one stays."),
        button=_("Publish it"),
        obstacle=read_obstacle(request, lambda: check_draft(report.pk, seen, now())),
        back=back_to_draft(report),
        then=confirm_version,
    )


def _is_return_repeated(request: Request, report: Report) -> bool:
    """Tell whether the form that brought it back is sent once more: that must not publish its draft."""
    typed, last = tidy(request.POST.get("reason", "")), report.returns[-1:]
    is_newest = bool(last) and last[0]["version"] == report.version - 1
    return is_newest and "visto" not in request.GET and bool(typed) and report.reason.endswith(typed)


def _confirm_version(request: Request, before: Report, saved: Report) -> HttpResponse:
    """Say whether there is a new one."""
    if saved.version == before.version:
        messages.info(request, _("Nothing changed: the published version says the same."))
    else:
        messages.success(request, _("Version %(n)s is public now.") % {"n": saved.version})
    return redirect(saved)


@login_required
def offer_report(request: Request, public_id: str) -> HttpResponse:
    """Hand in the newest version for a milestone; it is reviewed as any evidence is."""
    report = find_own_report(request, public_id)
    if not (edition := find_edition(report)):
        raise Http404
    form = forms.ProofForm(posted(request), edition=edition, actor=request.actor)
    return answer_form(
        request,
        form,
        lambda actor, at, **piece: actions.hand_in_report(report=report, piece=piece, actor=actor, at=at),
        title=_("Hand it in as evidence"),
        obstacle=form.obstacle,
        lede=_("Choose the milestone of a published commitment. The PDF goes with its title, credit and licence."),
        button=_("Hand it in as evidence"),
        back=Link(report, report.get_absolute_url()),
        done=_("The evidence was handed in. Somebody of another institution will review it."),
    )
