"""What the pages of indices, panoramas and candidate practices share."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.catalogue.inventory.queries import lines_for
from tequio.catalogue.vocab import State
from tequio.diagnostics import actions
from tequio.diagnostics.forms import BriefForm
from tequio.diagnostics.models import Brief
from tequio.diagnostics.queries.briefs import list_kinds
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages
from tequio.web.ways import Link


def find_brief[B: Brief](request: Request, kind: type[B], public_id: str) -> B:
    """Return a brief of the place that this reader may see; 404 otherwise."""
    found: B = get_object_or_404(lines_for(request.actor, request.jurisdiction, kind), public_id=public_id)
    return found


def find_published_brief[B: Brief](request: Request, kind: type[B], public_id: str) -> B:
    """Return a brief whose files are open data; 404 otherwise."""
    if (found := find_brief(request, kind, public_id)).state != State.PUBLISHED:
        raise Http404
    return found


def find_brief_to_write[B: Brief](request: Request, kind: type[B], public_id: str) -> B:
    """Return a brief that this reader may change; without an id, a new one."""
    found = find_brief(request, kind, public_id) if public_id else kind(jurisdiction=request.jurisdiction)
    require(actions.BRIEF_WORKFLOW.can_change(request.actor, found))
    return found


def show_brief(request: Request, brief: Brief, template: str, **more: Any) -> HttpResponse:
    """Show the page of a brief around the template of its kind."""
    more["buttons"] = buttons = PAGES.offer(request, brief)
    more["may_change"] = "change" in buttons.urls
    more["description"] = f"{brief.PLURAL}: {brief} ({request.jurisdiction.name})"
    more.setdefault("table", f"{brief.list_url.rstrip('/')}.csv")
    mark = record.about(brief.urn) if brief.is_public else None
    return page(request, "diagnostics/brief.html", brief=brief, inside=template, mark=mark, **more)


def answer_brief_form(request: Request, form: BriefForm, action: Callable[..., Brief], **more: Any) -> HttpResponse:
    """Show a form of a brief; once it is saved, lead to its page and say whether anything changed."""

    def confirm_brief(saved: Brief) -> HttpResponse:
        """Say what became of it."""
        done = _("The change was saved.") if saved.is_public else _("The draft was saved.")
        messages.success(
            request, _("There were no changes to save.") if saved.revision == form.brief.revision else done
        )
        return redirect(saved)

    more.setdefault("back", _back_to_brief(form.brief))
    return answer_form(request, form, partial(action, brief=form.brief), then=confirm_brief, **more)


@require_safe
def download_brief_text(request: Request, noun: str, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    brief = find_published_brief(request, list_kinds()[noun], public_id)
    return answer_file("json", f"{noun}-{public_id}", brief.write_text()[0])


def _find_by_noun(request: Request, noun: str, public_id: str) -> Brief:
    return find_brief(request, list_kinds()[noun], public_id)


PAGES = WorkflowPages(
    actions.BRIEF_WORKFLOW, _find_by_noun, lambda request, noun, public_id: f"/{request.jurisdiction.slug}/{noun}/"
)


@login_required
def remove_brief(request: Request, noun: str, public_id: str) -> HttpResponse:
    """Delete a draft, or withdraw what is public, at the one address that was released for both."""
    step = PAGES.withdraw if _find_by_noun(request, noun, public_id).is_public else PAGES.delete
    return step(request, noun, public_id)


def _back_to_brief(brief: Brief) -> Link:
    return Link(brief, brief.get_absolute_url()) if brief.pk else Link(brief.PLURAL, brief.list_url)
