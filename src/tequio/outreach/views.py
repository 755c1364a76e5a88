"""The front page of outreach, and the pages that every item has."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.outreach import actions, policies, queries
from tequio.outreach.lists import Shelf, list_item_terms
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.views.forms import answer_form
from tequio.web.views.workflow import WorkflowPages, link_to

Shelves = Mapping[str, Shelf]


@require_safe
def show_front(request: Request) -> HttpResponse:
    """Show how a place tells of its plan: the first panel answers, and the others are cards."""
    found = filter(None, queries.panels.ask(request.jurisdiction, request.actor, now()))
    first, *panels = sorted(found, key=lambda one: one.order)
    return page(request, "outreach/front.html", first=first, panels=panels)


@require_safe
def show_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Show all that an item says."""
    shelf = shelves[noun]
    item = queries.find_item(request, shelf.kind, public_id)
    told: dict[str, Any] = {
        "back": shelf.listing.link(request),
        "terms": list_item_terms(shelf.listing, item),
        "may_change": actions.WORKFLOW.can_change(request.actor, item),
        "mark": record.about(item.urn) if item.is_public else None,
        "buttons": PAGES.offer(request, item),
        **(shelf.reads(request, item) if shelf.reads else {}),
    }
    if told.get("has_own_release") and not item.is_public:
        told["buttons"].hide_publishing()
    return page(request, "outreach/item.html", item=item, own=shelf.body, **told)


@require_safe
def download_item_text(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Hand over the text that the record cites."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    if not item.is_public:
        raise Http404
    return answer_file("json", f"{noun}-{public_id}", item.write_text()[0])


@login_required
def draft_item(request: Request, shelf: Shelf) -> HttpResponse:
    """Write down an item; the address may fill in some of its fields."""
    place, listing = request.jurisdiction, shelf.listing
    require(policies.can_keep_outreach(request.actor, place))
    form = shelf.form(posted(request), item=shelf.kind(jurisdiction=place))
    form.initial.update(request.GET.dict())
    save = partial(actions.WORKFLOW.draft, kind=shelf.kind, jurisdiction=place)
    title, done = listing.buttons[0].text, _("The draft was saved.")
    links = form.list_missing()
    return answer_form(
        request, form, save, title=title, links=links, back=listing.link(request), done=done, then=redirect
    )


@login_required
def change_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Change or correct an item."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    require(actions.WORKFLOW.can_change(request.actor, item))
    form, save = shelves[noun].form(posted(request), item=item), partial(actions.WORKFLOW.change, item=item)
    done = _("The change was saved.")
    return answer_form(request, form, save, title=_("Correct"), lede=item, back=link_to(item), done=done)


def _find_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> Any:
    return queries.find_item(request, shelves[noun].kind, public_id)


def _find_list(request: Request, shelves: Shelves, noun: str, public_id: str) -> str:
    return shelves[noun].listing.link(request).url


PAGES = WorkflowPages(actions.WORKFLOW, _find_item, _find_list)
