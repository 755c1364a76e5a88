"""A draft out to Word and its narrative back; and a picture for it."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.files.actions import hold_upload
from tequio.forum.acts import actions, forms, queries
from tequio.forum.acts.models import Act
from tequio.forum.acts.papers import editing
from tequio.forum.acts.views.asked import find_draft, link_draft
from tequio.forum.acts.vocab import ActKind
from tequio.kit.clock import now
from tequio.paper.changes import Change
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.returning import EditedFileForm, hold_pictures
from tequio.web.views.forms import answer_form


@login_required
@require_safe
def download_docx(request: Request, public_id: str) -> HttpResponse:
    """Hand over a draft as a Word file."""
    act = find_draft(request, public_id)
    made = editing.write_draft_docx(act)
    return answer_file("docx", f"borrador-{public_id}", made, is_open=False)


@login_required
def bring_docx(request: Request, public_id: str) -> HttpResponse:
    """Read a file, and show what it would change."""
    act = find_draft(request, public_id)
    form = EditedFileForm(posted(request), request.FILES or None)
    told: dict[str, Any] = {"title": _("Upload text from a file"), "back": link_draft(act)}
    if form.is_valid():
        with form.showing_refusals():
            brought, outside = editing.compare_narrative(act, form.cleaned_data["file"])
            hold = partial(hold_upload, tenant=request.jurisdiction.urn, actor=request.actor, at=now())
            told |= {"act": act, "brought": brought, "outside": outside}
            taking = _ask_changes(request, act, None, hold_pictures(brought, hold))
            return page(request, "forum/acts/brought.html", **told, form=taking)
    lede = _(
        "Upload the draft that you downloaded here. Only its narrative comes back, after you see what changes: "
        "attendance, votes, counts and agreements do not."
    )
    return page(request, "web/form.html", **told, form=form, lede=lede, button=_("Read the file"))


@login_required
@require_POST
def take_narrative(request: Request, public_id: str) -> HttpResponse:
    """Keep the passages that were ticked."""
    act = find_draft(request, public_id)
    return answer_form(
        request,
        _ask_changes(request, act, request.POST),
        partial(actions.write_act, session=act.session, is_rich=True),
        title=_("Upload text from a file"),
        back=link_draft(act),
        done=_("What you ticked is in the draft now."),
        template="forum/acts/brought.html",
        act=act,
    )


@login_required
def add_picture(request: Request, public_id: str) -> HttpResponse:
    """Put a picture into the narrative."""
    act = find_draft(request, public_id)
    items = queries.list_agenda(act.session) if act.kind == ActKind.ACT else []
    is_approved = queries.find_approval(act).is_given
    return answer_form(
        request,
        forms.PictureForm(posted(request), request.FILES or None, act=act, items=items, is_approved=is_approved),
        partial(actions.write_act, session=act.session, words={}),
        title=_("Add a picture to the minutes"),
        back=link_draft(act),
        done=_("The draft was saved."),
    )


def _ask_changes(request: Request, act: Act, data: Any, changes: Sequence[Change] = ()) -> forms.NarrativeChangesForm:
    is_approved = queries.find_approval(act).is_given
    return forms.NarrativeChangesForm(data, act=act, actor=request.actor, is_approved=is_approved, changes=changes)
