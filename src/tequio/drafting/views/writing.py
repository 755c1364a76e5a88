"""The editor of the working copy: its whole text in one box, or one paragraph at a time."""

from __future__ import annotations

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.drafting import actions, forms, policies, queries
from tequio.drafting.models import Document
from tequio.drafting.showing import count_notes, show_cells
from tequio.drafting.views.standing import Standing, link_workbench
from tequio.drafting.vocab import Line
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.richtext import Notes
from tequio.web.views.forms import answer_form

PER_PAGE = 200


@login_required
def edit_text(request: Request, public_id: str) -> HttpResponse:
    """Edit the whole text."""
    document, lines = _open_working_copy(request, public_id)
    form = forms.TextForm(posted(request), saved=lines, rows=26, files=request.FILES or None)
    back = document.address("workbench")
    if _save_form(request, document, form):
        return redirect(request.path if "stay" in request.POST else back)
    title = _("Edit the whole text")
    return page(request, "drafting/edit.html", document=document, form=form, title=title, back=back, is_whole=True)


@login_required
def edit_paragraph(request: Request, public_id: str, anchor: str) -> HttpResponse:
    """Edit one paragraph, and go back to where it stands."""
    document, lines = _open_working_copy(request, public_id)
    form = forms.ParagraphForm(posted(request), whole=lines, anchor=anchor, files=request.FILES or None)
    if form.place is None and not form.is_bound:
        raise Http404
    back = f"{document.address('working_copy')}?page={(form.place or 0) // PER_PAGE + 1}#{anchor}"
    if _save_form(request, document, form):
        return redirect(back)
    return page(request, "drafting/edit.html", document=document, form=form, title=_("Edit a paragraph"), back=back)


@login_required
@require_safe
def show_working_copy(request: Request, public_id: str) -> HttpResponse:
    """Show the working copy, each paragraph with the way to edit it."""
    document, lines = _open_working_copy(request, public_id)
    shown = Paginator(lines, PER_PAGE).get_page(request.GET.get("page"))
    issued = set(queries.lines_of(queries.newest_draft(document)))
    notes = Notes(count=count_notes(lines[: max(shown.start_index() - 1, 0)]))
    pictures = queries.find_pictures(document, shown, is_public=False)
    rows = [(one, show_cells(one, notes, pictures), bool(issued) and one not in issued) for one in shown]
    return page(request, "drafting/working_copy.html", document=document, shown=shown, rows=rows)


@login_required
def discard_changes(request: Request, public_id: str) -> HttpResponse:
    """Go back to the newest draft, after asking."""
    document = queries.find_document(request, public_id)
    require(policies.can_write(request.actor, document))
    title, comparison = _("Discard the changes"), Standing(document, request.actor).comparison
    return answer_form(
        request,
        forms.RevisionForm(posted(request), document=document),
        partial(actions.discard_changes, document=document),
        title=title,
        lede=_("Everything that any author wrote since the newest draft is deleted. This cannot be undone."),
        links=[comparison] if comparison else [],
        button=title,
        is_danger=True,
        back=link_workbench(document),
        done=_("The working copy says again what the newest draft says."),
    )


def _open_working_copy(request: Request, public_id: str) -> tuple[Document, list[Line]]:
    """Return a document and then its lines: they are never older than its revision."""
    document = queries.find_document(request, public_id)
    require(policies.can_write(request.actor, document))
    return document, queries.lines_of(queries.working_copy(document))


def _save_form(request: Request, document: Document, form: forms.TextForm) -> bool:
    """Save what a form holds, and say so; what is refused stays in it."""
    if not form.is_valid():
        return False
    with form.showing_refusals():
        actions.save_text(
            document=document,
            lines=form.lines,
            pictures=form.pictures,
            revision=document.revision,
            actor=request.actor,
            at=now(),
        )
        messages.success(request, _("The working copy was saved. Only its authors see it."))
        if form.is_merged:
            messages.info(request, _("Somebody else saved meanwhile. The text has their changes and yours."))
        return True
    return False
