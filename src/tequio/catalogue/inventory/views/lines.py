"""The page of a line, and writing it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any, cast

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.catalogue.inventory import actions, forms, policies, queries
from tequio.catalogue.inventory.lists import LISTS, list_terms
from tequio.catalogue.inventory.models import LINES, Appraisal, Holding, Line
from tequio.catalogue.views.asked import find_version
from tequio.catalogue.vocab import State
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to
from tequio.web.ways import Link


@require_safe
def show_line(request: Request, noun: str, public_id: str) -> HttpResponse:
    """Show all that a line says."""
    line = _find_line(request, noun, public_id)
    return page(
        request,
        "catalogue/inventory/line.html",
        line=line,
        back=LISTS[type(line)].link(request),
        terms=list_terms(line),
        buttons=PAGES.offer(request, line),
        mark=record.about(line.urn) if line.is_public else None,
    )


@require_safe
def download_line_text(request: Request, noun: str, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    line = _find_line(request, noun, public_id)
    if not line.is_public:
        raise Http404
    return answer_file("json", f"{noun}-{public_id}", line.write_text()[0])


@login_required
def draft_line(request: Request, kind: type[Line], title: Any) -> HttpResponse:
    """Write down a line."""
    actor, place, listing = request.actor, request.jurisdiction, LISTS[kind]
    require(listing.keeps(actor, place))
    line = kind(jurisdiction=place)
    if isinstance(line, Holding) and not coordinates(actor, place):
        line.institution = cast(Officer, actor).office.institution
    form = forms.LineForm(posted(request), line=line, actor=actor)
    save = partial(actions.WORKFLOW.draft, kind=kind, jurisdiction=place)
    done = _("The draft was saved.")
    return answer_form(request, form, save, title=title, back=listing.link(request), done=done, then=redirect)


@login_required
def review_version(request: Request, public_id: str, number: str) -> HttpResponse:
    """Write down the review of a version; whoever has one is led to it."""
    version, actor, place = find_version(request, public_id, number), request.actor, request.jurisdiction
    require(policies.can_review_version(actor, version))
    if request.method != "POST" and (own := queries.own_appraisal(actor, version)):
        return redirect(own)
    line = Appraisal(jurisdiction=place, version=version, institution=cast(Officer, actor).office.institution)
    return answer_form(
        request,
        forms.AppraisalForm(posted(request), line=line, actor=actor),
        partial(actions.WORKFLOW.draft, kind=Appraisal, jurisdiction=place),
        title=_("Review the quality"),
        lede=_("Your review will be public, in the name of your institution. Do not copy personal data into it."),
        back=Link(version, version.get_absolute_url()),
        done=_("The draft was saved."),
        then=redirect,
    )


@login_required
def change_line(request: Request, noun: str, public_id: str) -> HttpResponse:
    """Change or correct a line."""
    line = _find_line(request, noun, public_id)
    require(actions.WORKFLOW.can_change(request.actor, line))
    written = forms.AppraisalForm if isinstance(line, Appraisal) else forms.LineForm
    form = written(posted(request), line=line, actor=request.actor)

    def confirm_line(saved: Line) -> HttpResponse:
        """Say whether anything changed."""
        is_same = saved.revision == form.cleaned_data["revision"]
        messages.success(request, _("There were no changes to save.") if is_same else _("The change was saved."))
        return redirect(saved)

    save, back = partial(actions.WORKFLOW.change, item=line), link_to(line)
    return answer_form(request, form, save, title=_("Correct"), lede=line, back=back, then=confirm_line)


@login_required
def settle_drafts(request: Request, noun: str, is_deleting: bool) -> HttpResponse:
    """Publish or delete all the drafts of a list that this reader sees, after naming them."""
    kind = LINES[noun]
    require(LISTS[kind].keeps(request.actor, request.jurisdiction))
    found = queries.lines_for(request.actor, request.jurisdiction, kind)
    drafts = list(found.filter(state=State.DRAFT).order_by("pk"))
    form = forms.DraftsForm(posted(request), drafts=drafts)
    title = _("Delete the drafts") if is_deleting else _("Publish the drafts")
    return answer_form(
        request,
        form,
        partial(actions.settle_drafts, drafts=drafts, is_deleting=is_deleting),
        title=title,
        lede=" ".join([_("Drafts: %(n)s.") % {"n": len(drafts)}, *[_("They are deleted for good.")] * is_deleting]),
        warnings=[Link(str(one), one.get_absolute_url()) for one in drafts],
        button=title,
        is_danger=is_deleting,
        back=LISTS[kind].link(request),
        done=_("The drafts were deleted.") if is_deleting else _("Everybody can read them now."),
    )


@login_required
def bring_inventory(request: Request) -> HttpResponse:
    """Write down the lines of a spreadsheet, as drafts."""
    place, back = request.jurisdiction, LISTS[Holding].link(request)
    require(policies.can_keep_inventory(request.actor, place))
    form = forms.SheetForm(posted(request), request.FILES or None, place=place, actor=request.actor)

    def tell_brought(made: Sequence[Holding]) -> HttpResponse:
        """Say what was taken, and what was not."""
        told = {"new": len(made), "known": len(form.sheet.rows) - len(made)}
        messages.success(request, _("New drafts: %(new)s. Already there, and left as they were: %(known)s.") % told)
        if form.sheet.unread:
            messages.info(
                request, _("Columns that were not read: %(names)s.") % {"names": ", ".join(form.sheet.unread)[:500]}
            )
        return redirect(back.url)

    save = partial(actions.draft_holdings, jurisdiction=place)
    lede = _("Each row becomes a draft. If one row is wrong, none is saved, and we tell you what to fix.")
    return answer_form(request, form, save, title=_("Upload a spreadsheet"), lede=lede, back=back, then=tell_brought)


@login_required
@require_POST
def adopt_attributes(request: Request) -> HttpResponse:
    """Write down the default attributes, as drafts."""
    actions.adopt_attributes(jurisdiction=request.jurisdiction, actor=request.actor, at=now())
    messages.success(
        request,
        _("They are your drafts now. Cite the law that applies in your state or municipality, and publish them."),
    )
    return redirect("catalogue:attributes", request.jurisdiction.slug)


def _find_line(request: Request, noun: str, public_id: str) -> Line:
    found: Line = get_object_or_404(
        queries.lines_for(request.actor, request.jurisdiction, LINES[noun]), public_id=public_id
    )
    return found


PAGES = WorkflowPages(
    actions.WORKFLOW, _find_line, lambda request, noun, public_id: LISTS[LINES[noun]].link(request).url
)
