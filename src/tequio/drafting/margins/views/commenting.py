"""Where anybody comments: the page of a paragraph, and that of all the comments on a document."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile
from typing import Any

from django.core.paginator import Paginator
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.contributions import queries as contributions
from tequio.drafting import difference
from tequio.drafting.margins import actions, queries
from tequio.drafting.margins.forms import CommentForm
from tequio.drafting.margins.queries import Margins, Note
from tequio.drafting.margins.views.asked import Reader, find_reader
from tequio.drafting.margins.vocab import GUESTS, PER_PAGE, Fate
from tequio.drafting.queries import find_pictures
from tequio.drafting.showing import count_notes, show_line
from tequio.drafting.vocab import Line
from tequio.kit import clock
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.web import rate
from tequio.web.forms import posted
from tequio.web.page import page
from tequio.web.richtext import Notes
from tequio.web.views.forms import keep_for_later


def paragraph(request: Request, public_id: str, anchor: str) -> HttpResponse:
    """Show a paragraph with its history, its comments and the points that changed it, and take a comment on it."""
    reader = find_reader(request, public_id, is_public=True)
    if not (history := queries.history_of(anchor, reader.issued)):
        raise Http404
    margins = queries.read_margins(reader.newest, reader.issued)
    line = history[0][1].line
    initial = {"draft": reader.newest.number, "quote": difference.find_quote(request.GET.get("cita", ""), line.text)}
    return _take_comment(
        reader,
        CommentForm(posted(request), has_passage=True, initial=initial),
        "drafting/margins/paragraph.html",
        margins,
        [note for note in margins.notes if anchor in (note.anchor, note.origin)],
        anchor=anchor,
        line=line,
        **_show_paragraph(reader, margins, line),
        **_locate_paragraph(reader, margins, anchor),
        history=history,
        causes=queries.causes_of(reader.document, anchor),
    )


def _show_paragraph(reader: Reader, margins: Margins, line: Line) -> dict[str, Any]:
    """Return its words for the top of the page and for its form, with its footnotes numbered as in the text."""
    before = count_notes(takewhile(lambda one: one.anchor != line.anchor, margins.lines))
    pictures = find_pictures(reader.document, [line], is_public=True)
    names = {"words": "nota", "words_again": "cita"}
    return {key: show_line(line, Notes(name, before), pictures) for key, name in names.items()}


def _locate_paragraph(reader: Reader, margins: Margins, anchor: str) -> dict[str, Any]:
    """Say where a paragraph stands in the newest draft, and between which others."""
    plain = [Line(one.style, one.text, one.anchor) if one.shaped else one for one in margins.lines]
    spots = [spot for block in queries.lay_out(reader.document, plain, margins.counts) for spot in block.spots]
    for previous, spot, following in zip([None, *spots], spots, [*spots[1:], None], strict=False):
        if spot.line.anchor == anchor:
            name = _("Paragraph %(n)s") % {"n": spot.number}
            return {"name": name, "spot": spot, "previous": previous, "following": following}
    return {"name": _("A paragraph that was taken out")}


def comments(request: Request, public_id: str) -> HttpResponse:
    """Show all that was said of a document, orphans too, and take a comment on the whole of it."""
    reader = find_reader(request, public_id, is_public=True)
    margins = queries.read_margins(reader.newest, reader.issued)
    tabs = _sort_notes(margins)
    asked = request.GET.get("ver", "") if request.GET.get("ver") in tabs else ""
    urls = {key: f"{request.path}?ver={key}" if key else request.path for key in tabs}
    return _take_comment(
        reader,
        CommentForm(posted(request), has_passage=False, initial={"draft": reader.newest.number}),
        "drafting/margins/comments.html",
        margins,
        tabs[asked][1],
        tabs=[(f"{words} ({queries.count_shown(notes):,})", urls[key]) for key, (words, notes) in tabs.items()],
        tab=urls[asked],
    )


def _sort_notes(margins: Margins) -> dict[str, tuple[str, list[Note]]]:
    notes = margins.notes
    return {
        "": (_("Every comment"), notes),
        "sin-respuesta": (_("Without an answer"), [one for one in notes if one.is_shown and not one.is_answered]),
        "generales": (_("On the whole document"), margins.general),
        "reescritos": (_("On what was rewritten"), [one for one in notes if one.fate == Fate.EDITED]),
        "sin-parrafo": (_("On what was taken out"), margins.orphans),
    }


def _take_comment(
    reader: Reader, form: CommentForm, template: str, margins: Margins, notes: Sequence[Note], **more: Any
) -> HttpResponse:
    """Publish the comment that was sent, or show the page with all that was typed and why it was not taken."""
    request = reader.request
    rules = contributions.rules_of(request.jurisdiction)
    is_too_many = False
    if form.is_valid() and not reader.may_comment:
        form.add_error(None, reader.may_comment.reason)
    if form.is_valid() and not (is_too_many := _is_too_many(reader, rules.most_per_hour)):
        with form.showing_refusals():
            return _publish_comment(reader, form, more.get("anchor", ""))
    more |= _describe_comments(reader, margins, notes) | {"rules": rules}
    if is_too_many:
        return keep_for_later(request, form, template, seconds=rate.HOUR, **more)
    return page(request, template, form=form, **more)


def _is_too_many(reader: Reader, most: int) -> bool:
    """Count one more comment. A focus group sits in one room, on one connection: it is counted as a whole."""
    if reader.group:
        return rate.is_spent(reader.request, "focus group", most=most * GUESTS, who=reader.invitation)
    return rate.is_spent(reader.request, "contributions", most=most)


def _publish_comment(reader: Reader, form: CommentForm, anchor: str) -> HttpResponse:
    request, at = reader.request, clock.now()
    made, token = actions.comment_passage(
        document=reader.document,
        draft=reader.find_draft(form.cleaned_data["draft"]),
        anchor=anchor,
        **form.arguments,
        voice=contributions.recall_voice(request, reader.document.urn, at=at),
        invitation=reader.invitation,
        actor=request.actor,
        at=at,
    )
    contributions.remember_voice(request, made, at=at)
    return redirect(reverse("contributions:follow_up", args=[token]) + "?nuevo=1")


def _describe_comments(reader: Reader, margins: Margins, notes: Sequence[Note]) -> dict[str, Any]:
    request, document = reader.request, reader.document
    shown = Paginator(notes, PER_PAGE).get_page(request.GET.get("page"))
    return {
        "reader": reader,
        "document": document,
        "shown": shown,
        "rows": queries.join_comments(margins, list(shown)),
        "earlier_voice": contributions.voice_in_browser(request, document.urn, at=clock.now()),
        "mark": record.about(document.urn),
    }
