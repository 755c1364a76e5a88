"""The reports of focus groups, the pages of their organisers, and the door of their participants."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.contributions.vocab import Channel
from tequio.drafting import queries as drafting
from tequio.drafting.groups import actions, policies, queries
from tequio.drafting.groups.forms import GroupForm, SaidForm
from tequio.drafting.groups.vocab import PER_PAGE
from tequio.drafting.margins import queries as margins
from tequio.drafting.margins.actions import enter_comment
from tequio.drafting.margins.policies import can_enter_comment
from tequio.drafting.vocab import Phase
from tequio.kit import clock
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import keep_private, page
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


@require_safe
def groups(request: Request, public_id: str) -> HttpResponse:
    """List the focus groups of a document."""
    document = drafting.find_document(request, public_id)
    return page(
        request,
        "drafting/groups/groups.html",
        document=document,
        reports=queries.reports_of(document),
        may_organise=policies.can_organise_groups(request.actor, document),
        mark=record.about(document.urn),
    )


@require_safe
def group(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show the report of a focus group: who took part, what was said, and how it was answered."""
    report = _find_report(request, public_id, number)
    document = report.group.document
    issued = list(drafting.issued_drafts(document))
    shown = Paginator(report.keys, PER_PAGE).get_page(request.GET.get("page"))
    read = margins.read_margins(issued[-1], issued, keys=list(shown)) if issued else None
    return page(
        request,
        "drafting/groups/group.html",
        document=document,
        report=report,
        group=report.group,
        shown=shown,
        rows=margins.join_comments(read, read.notes) if read else [],
        may_organise=policies.can_organise_groups(request.actor, document),
        may_enter=can_enter_comment(request.actor, document),
        mark=record.about(document.urn),
    )


def edit_group(request: Request, public_id: str, number: str = "") -> HttpResponse:
    """Record a focus group, or correct one."""
    document = drafting.find_document(request, public_id)
    require(policies.can_organise_groups(request.actor, document))
    found = _find_report(request, public_id, number).group if number else None
    form = GroupForm(posted(request), document=document, group=found)
    if form.is_valid():
        with form.showing_refusals():
            said = {"document": document, "group": found, **form.arguments}
            made = actions.record_group(**said, actor=request.actor, at=clock.now())
            messages.success(request, _("The focus group was saved."))
            return redirect(made)
    title = found.name if found else _("Record a focus group")
    return page(request, "drafting/groups/edit.html", form=form, document=document, title=title)


def invite_group(request: Request, public_id: str, number: str) -> HttpResponse:
    """Make the link of a group's participants, and show it this once."""
    found = _find_report(request, public_id, number).group
    require(policies.can_organise_groups(request.actor, found.document))

    def show_link(token: str) -> HttpResponse:
        link = request.build_absolute_uri(reverse("drafting:join_group", args=[request.jurisdiction.slug, token]))
        return keep_private(page(request, "drafting/groups/link.html", document=found.document, group=found, link=link))

    stops = Link(_("The link that you gave before stops working, also for whoever already came in by it."), "")
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.write_group_link, group=found),
        title=_("A link for its participants"),
        lede=_("Whoever has the link comments in the name of this group, without an account, while focus groups work."),
        warnings=[stops] if found.token_hash else [],
        button=_("Make the link"),
        back=Link(found.name, found.get_absolute_url()),
        then=show_link,
    )


def note_group(request: Request, public_id: str, number: str) -> HttpResponse:
    """Write down what was said in a group, one thing after another."""
    found = _find_report(request, public_id, number).group
    require(can_enter_comment(request.actor, found.document))
    return answer_form(
        request,
        SaidForm(posted(request), document=found.document),
        partial(enter_comment, document=found.document, channel=Channel.FOCUS_GROUP, source=found.name),
        title=_("Write down what was said"),
        lede=_("Each thing that you write down enters the matrix, and waits there for its answer."),
        button=_("Save it and write another"),
        done=_("It was written down."),
        back=Link(found.name, found.get_absolute_url()),
        then=lambda _made: redirect(request.path),
    )


def remove_group(request: Request, public_id: str, number: str) -> HttpResponse:
    """Remove a group in which nothing was said."""
    found = _find_report(request, public_id, number).group
    require(policies.can_remove_group(request.actor, found))
    return answer_form(
        request,
        RefusableForm(posted(request)),
        partial(actions.remove_group, group=found),
        title=_("Remove this focus group"),
        lede=_("Its link stops working. The public record says that it was removed."),
        button=_("Remove this focus group"),
        is_danger=True,
        done=_("This focus group was removed."),
        back=Link(found.name, found.get_absolute_url()),
        then=lambda _made: redirect("drafting:groups", request.jurisdiction.slug, public_id),
    )


def join_group(request: Request, token: str) -> HttpResponse:
    """Let whoever has a group's link in: from here on, this browser comments beside the text in the group's name."""
    found = queries.group_by_token(token)
    if found is None or found.document.jurisdiction_id != request.jurisdiction.pk:
        return keep_private(page(request, "drafting/groups/join.html", status=404))
    document = found.document
    is_open = document.phase == Phase.FOCUS
    if is_open and request.method == "POST":
        request.session[margins.key_in_session(document)] = found.token_hash
        return keep_private(redirect(document))
    return keep_private(page(request, "drafting/groups/join.html", document=document, group=found, is_open=is_open))


def _find_report(request: Request, public_id: str, number: str) -> queries.Report:
    for report in queries.reports_of(drafting.find_document(request, public_id)):
        if report.group.number == int(number):
            return report
    raise Http404
