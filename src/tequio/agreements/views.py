"""The page of a pledge, and writing it; `lists.PLEDGES` shows the board."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.agreements import actions, forms, papers, policies, queries
from tequio.agreements.lists import PLEDGES
from tequio.agreements.models import Pledge
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import canonical, page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to


@require_safe
def show_pledge(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show what an institution pledged, and how each practice stands."""
    pledge = _find_pledge(request, public_id)
    return canonical(request, pledge, slug) or page(
        request,
        "agreements/pledge.html",
        pledge=pledge,
        practices=queries.list_practices(pledge),
        board=PLEDGES.link(request),
        headings=[_("Practice"), _("How it stands"), _("Where it can be seen")],
        buttons=PAGES.offer(request, pledge),
        may_report=policies.can_report_practices(request.actor, pledge),
        mark=record.about(pledge.urn) if pledge.is_public else None,
    )


@require_safe
def download_text(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    pledge = _find_pledge(request, public_id)
    if not pledge.is_public:
        raise Http404
    return answer_file("json", pledge.slug, queries.write_text(pledge)[0])


@require_safe
def download_letter(request: Request, public_id: str) -> HttpResponse:
    """Hand over the letter to sign."""
    pledge = _find_pledge(request, public_id)
    return answer_file("pdf", f"carta-{pledge.slug}", papers.write_pledge_pdf(pledge), is_open=pledge.is_public)


@require_safe
def download_blank_letter(request: Request) -> HttpResponse:
    """Hand over the letter to fill in by hand."""
    place = request.jurisdiction
    return answer_file("pdf", "formato-de-carta-compromiso", papers.write_blank_letter(place, place.day_of(now())))


@login_required
def draft_pledge(request: Request) -> HttpResponse:
    """Write down a pledge."""
    require(policies.can_keep_pledges(request.actor, request.jurisdiction))
    form = forms.PledgeForm(posted(request), jurisdiction=request.jurisdiction)
    save = partial(actions.WORKFLOW.draft, jurisdiction=request.jurisdiction)
    title, done = _("Record a pledge"), _("The draft was saved.")
    return answer_form(request, form, save, title=title, back=PLEDGES.link(request), done=done, then=redirect)


@login_required
def change_pledge(request: Request, public_id: str) -> HttpResponse:
    """Change or correct a pledge."""
    pledge = _find_pledge(request, public_id)
    require(actions.WORKFLOW.can_change(request.actor, pledge))
    form = forms.PledgeForm(posted(request), jurisdiction=request.jurisdiction, pledge=pledge)
    save = partial(actions.WORKFLOW.change, item=pledge)

    def confirm_change(saved: Pledge) -> HttpResponse:
        """Say whether anything changed."""
        if saved.revision == form.cleaned_data["revision"]:
            messages.info(request, _("Nothing changed: the pledge says the same."))
        else:
            messages.success(request, _("The pledge was corrected."))
        return redirect(saved)

    title = _("Correct the pledge")
    return answer_form(request, form, save, title=title, lede=pledge, back=link_to(pledge), then=confirm_change)


@login_required
def report_practice(request: Request, public_id: str, number: int) -> HttpResponse:
    """Say how a practice stands."""
    pledge = _find_pledge(request, public_id)
    practice = get_object_or_404(pledge.practices, number=number)
    require(policies.can_report_practices(request.actor, pledge))
    form = forms.PracticeForm(posted(request), practice=practice)
    save = partial(actions.report_practice, pledge=pledge, number=number)
    title, done = _("How this practice stands"), _("Everybody can see how this practice stands.")
    return answer_form(request, form, save, title=title, lede=practice, back=link_to(pledge), done=done)


def _find_pledge(request: Request, public_id: str) -> Pledge:
    visible = queries.pledges_for(request.actor, request.jurisdiction)
    return get_object_or_404(visible, public_id=public_id)


PAGES = WorkflowPages(actions.WORKFLOW, _find_pledge, lambda request, public_id: PLEDGES.link(request).url)
