"""The front page of outreach, and the pages that every item has."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.outreach import actions, policies, queries
from tequio.outreach.lists import Shelf, list_item_terms
from tequio.outreach.models import Item
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.downloads import answer_file
from tequio.web.forms import WithdrawalForm, posted, showing_refusals
from tequio.web.page import page
from tequio.web.views.forms import answer_form, ask_to_delete
from tequio.web.ways import Link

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
        "may_change": policies.can_change_item(request.actor, item),
        "mark": record.about(item.urn) if item.is_public else None,
        **(shelf.reads(request, item) if shelf.reads else {}),
    }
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
    save = partial(actions.draft_item, kind=shelf.kind, jurisdiction=place)
    title, done = listing.buttons[0].text, _("The draft was saved.")
    links = form.list_missing()
    return answer_form(
        request, form, save, title=title, links=links, back=listing.link(request), done=done, then=redirect
    )


@login_required
def change_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Change or correct an item."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    require(policies.can_change_item(request.actor, item))
    form, save = shelves[noun].form(posted(request), item=item), partial(actions.change_item, item=item)
    done = _("The change was saved.")
    return answer_form(request, form, save, title=_("Correct"), lede=item, back=_lead_to(item), done=done)


@login_required
def delete_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Delete a draft, after asking."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    require(policies.can_delete_item(request.actor, item))
    listed = shelves[noun].listing.link(request).url
    return ask_to_delete(request, partial(actions.delete_item, item=item), name=item, back=_lead_to(item), then=listed)


@login_required
@require_POST
def publish_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Put an item in its public list."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    with showing_refusals(request):
        actions.publish_item(item=item, actor=request.actor, at=now())
        messages.success(request, _("Everybody can read it now."))
    return redirect(item)


@login_required
def withdraw_item(request: Request, shelves: Shelves, noun: str, public_id: str) -> HttpResponse:
    """Take an item from its public list."""
    item = queries.find_item(request, shelves[noun].kind, public_id)
    require(policies.can_withdraw_item(request.actor, item))
    return answer_form(
        request,
        WithdrawalForm(posted(request)),
        partial(actions.withdraw_item, item=item),
        title=_("Withdraw"),
        lede=item,
        button=_("Withdraw"),
        is_danger=True,
        back=_lead_to(item),
        done=_("It was withdrawn, and its page says why."),
    )


def _lead_to(item: Item) -> Link:
    return Link(item, item.get_absolute_url())
