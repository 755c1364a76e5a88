"""The texts in which personal data were found, and what the coordination does with each."""

from __future__ import annotations

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from tequio.contributions.finds import actions, policies, queries
from tequio.contributions.finds.forms import MaskForm
from tequio.contributions.finds.models import Find
from tequio.contributions.views.asked import contribution_of
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.tables.personal.prose import MASK
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.screening import describe_find
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link

PER_PAGE = 25


@login_required
@require_safe
def list_finds(request: Request) -> HttpResponse:
    """List the finds that wait, or those that were left as they are."""
    require(policies.can_decide_finds(request.actor, request.jurisdiction.pk))
    is_left = "dejados" in request.GET
    found = queries.list_found(request.jurisdiction, is_left=is_left)
    shown = Paginator(found, PER_PAGE).get_page(request.GET.get("page"))
    rows = [_describe_found(one) for one in shown]
    return page(request, "contributions/finds/list.html", shown=shown, rows=rows, is_left=is_left)


@login_required
@require_POST
def decide_find(request: Request, public_id: str) -> HttpResponse:
    """Leave a text as it is, or take that back."""
    find = get_object_or_404(Find, jurisdiction=request.jurisdiction, public_id=public_id)
    is_left = "again" not in request.POST
    actions.decide_find(find=find, is_left=is_left, actor=request.actor, at=now())
    messages.success(request, _("The text stays as it is.") if is_left else _("It waits for your decision again."))
    return redirect(_link_finds(request).url)


@login_required
def mask(request: Request, public_id: str) -> HttpResponse:
    """Mask the personal data in a contribution."""
    found, _about = contribution_of(request, public_id)
    require(policies.can_mask(request.actor, found))
    finds = queries.CONTRIBUTIONS.search(found)
    lede = _("Each one is replaced by %(mask)s for everybody, and cannot be recovered. Anybody sees that it was done.")
    return answer_form(
        request,
        MaskForm(posted(request), finds=finds),
        partial(actions.mask_contribution, contribution=found),
        title=_("Mask the personal data"),
        lede=lede % {"mask": MASK},
        warnings=[Link(describe_find(one), "") for one in finds],
        links=[Link(_("Read the whole text"), found.get_absolute_url())],
        obstacle="" if finds else _("No personal data were found in this text."),
        button=_("Mask them"),
        is_danger=True,
        back=_link_finds(request),
        done=_("They are masked. What was downloaded or issued as a document before does not change."),
    )


def _link_finds(request: Request) -> Link:
    return Link(_("Personal data in texts"), reverse("contributions:finds", args=[request.jurisdiction.slug]))


def _describe_found(found: queries.Found) -> dict[str, Any]:
    return {
        "find": found.find,
        "name": found.texts.name,
        "url": found.texts.address(found.row),
        "words": " · ".join(filter(None, found.texts.read_words(found.row))),
        "data": [describe_find(one) for one in found.data],
        "maskable": found.row.public_id if found.texts is queries.CONTRIBUTIONS else "",
    }
