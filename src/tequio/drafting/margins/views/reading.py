"""A document to read, one of its drafts, and the difference between two."""

from __future__ import annotations

from collections import Counter
from typing import Any

from django.http import Http404, HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.drafting.margins import queries
from tequio.drafting.margins.queries import Stretch
from tequio.drafting.margins.views.asked import Reader, find_reader
from tequio.drafting.margins.vocab import MOST_IN_FINAL
from tequio.drafting.models import Draft
from tequio.drafting.policies import can_withdraw_draft, is_author
from tequio.drafting.queries import find_pictures, thread_of
from tequio.drafting.vocab import Style
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web.page import canonical, page


@require_safe
def document(request: Request, public_id: str, slug: str) -> HttpResponse:
    """Show the newest draft of a document, with the way to comment on each paragraph."""
    reader = find_reader(request, public_id, may_be_blank=True)
    if moved := canonical(request, reader.document, slug):
        return moved
    if reader.document.is_blank:
        return _show_withdrawal(reader, reader.document.withdrawals[0])
    return _show_draft(reader, reader.newest)


@require_safe
def draft(request: Request, public_id: str, number: str) -> HttpResponse:
    """Show a draft as it was issued; to whoever writes it, also the working copy."""
    reader = find_reader(request, public_id, may_be_blank=True)
    if gone := next((one for one in reader.document.withdrawals if str(one["number"]) == number), None):
        return _show_withdrawal(reader, gone)
    if (found := reader.find_draft(number)) is None:
        raise Http404
    return _show_draft(reader, found)


def _show_withdrawal(reader: Reader, gone: dict[str, Any]) -> HttpResponse:
    return page(
        reader.request,
        "drafting/margins/withdrawn.html",
        document=reader.document,
        gone=gone,
        thread=thread_of(reader.document),
        is_author=is_author(reader.request.actor, reader.document),
        mark=record.about(reader.document.urn),
    )


def _show_draft(reader: Reader, shown: Draft) -> HttpResponse:
    margins = queries.read_margins(shown, reader.issued)
    pictures = find_pictures(reader.document, margins.lines, is_public=shown.is_issued)
    blocks = queries.lay_out(reader.document, margins.lines, margins.counts, pictures)
    is_newest = shown == reader.newest and shown.is_issued
    has_exercises = is_newest and any(block.style == Style.EXERCISE for block in blocks)
    return page(
        reader.request,
        "drafting/margins/document.html",
        reader=reader,
        document=reader.document,
        draft=shown,
        is_newest=is_newest,
        may_comment=is_newest and reader.may_comment,
        margins=margins,
        blocks=blocks,
        contents=[spot for block in blocks if block.is_heading for spot in block.spots],
        exercises_url=reader.document.address("exercises") if has_exercises else "",
        **_offer_ways(reader, shown),
        annex=queries.join_comments(margins, margins.notes[:MOST_IN_FINAL]) if shown.is_final else [],
        mark=record.about(reader.document.urn),
    )


def _offer_ways(reader: Reader, shown: Draft) -> dict[str, Any]:
    actor, document = reader.request.actor, reader.document
    return {
        "thread": thread_of(document),
        "has_earlier": reader.find_before(shown) is not None,
        "is_author": is_author(actor, document),
        "may_withdraw": can_withdraw_draft(actor, shown),
        "more_ways": [way for ways in queries.more_ways.ask(document, actor) for way in ways],
    }


@require_safe
def compare(request: Request, public_id: str) -> HttpResponse:
    """Show what changed between two drafts; without a choice, what the newest changed."""
    reader = find_reader(request, public_id)
    old, new = _choose_drafts(reader, request.GET.get("desde", ""), request.GET.get("a", ""))
    margins = queries.read_margins(new, reader.issued, also=[one for one in reader.issued if one.number <= old.number])
    public = {line.anchor for one in reader.issued for line in margins.texts.get(one.number, ())}
    stretches = queries.tell_changes(old, margins, public=public) if old != new else []
    return page(
        request,
        "drafting/margins/compare.html",
        reader=reader,
        document=reader.document,
        old=old,
        new=new,
        told=[one for one in reader.issued if old.number < one.number <= new.number and one.changes],
        **_sort_changes(request, stretches, f"{request.path}?desde={old.number}&a={new.number}"),
        mark=record.about(reader.document.urn),
    )


def _sort_changes(request: Request, stretches: list[Stretch], here: str) -> dict[str, Any]:
    """Count the changes, and keep those that the public asked for if the reader wants only those."""
    rows = [row for one in stretches if not one.is_still for row in one.rows]
    caused = [row for row in rows if row.causes]
    is_narrowed = request.GET.get("ver") == "publico"
    tabs = [(_("Every change"), here), (_("What the public changed") + f" ({len(caused)})", f"{here}&ver=publico")]
    return {
        "stretches": [Stretch(False, caused)] if is_narrowed else stretches,
        "tabs": tabs,
        "tab": tabs[is_narrowed][1],
        "counts": Counter([row.change.kind for row in rows] + ["moved" for row in rows if row.change.is_moved]),
    }


def _choose_drafts(reader: Reader, one: str, other: str) -> tuple[Draft, Draft]:
    """Return the two that were asked for, the older first; 404 for one that the reader may not see."""
    new = reader.find_draft(other) if other else reader.newest
    if new is None:
        raise Http404
    old = reader.find_draft(one) if one else reader.find_before(new) or new
    if old is None:
        raise Http404
    return (old, new) if old.number <= new.number else (new, old)
