"""The public record, for people: the feed, one entry, the history of one thing."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any
from urllib.parse import urlencode
from uuid import UUID

from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.feedgenerator import Atom1Feed
from django.utils.html import escape
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.kit.cache import cached
from tequio.kit.event import BY_NAME, Fact
from tequio.kit.text import fold, visible
from tequio.kit.topic import Topic
from tequio.kit.urn import parse
from tequio.record import exports, queries
from tequio.record.forms import FeedForm
from tequio.record.models import Entry
from tequio.record.queries import beside
from tequio.record.vocab import TOPICS
from tequio.tlog import merkle
from tequio.web.downloads import describe_table
from tequio.web.page import page

PAGE = 50
FEED = 30
FOREVER = "public, max-age=31536000, immutable"


@require_safe
def feed(request: HttpRequest) -> HttpResponse:
    """Show what happened everywhere, newest first."""
    form = _feed_form(request)
    lines, older = _page_of(_filter_entries(form), request)
    return page(request, "record/feed.html", form=form, lines=lines, older=older, query=_query(form))


@require_safe
def atom(request: HttpRequest) -> HttpResponse:
    """Serve the newest facts for feed readers."""
    form = _feed_form(request)
    entries = _filter_entries(form)[:FEED]
    # The page of the same filter is the feed's id: readers take two feeds of one id for the same (RFC 4287, 4.2.6).
    query = urlencode(sorted(_query(form).items()))
    return _atom(request, _("Public record"), reverse("record:feed") + (f"?{query}" if query else ""), entries)


@require_safe
def ndjson(request: HttpRequest) -> HttpResponseBase:
    """Serve the entries, one on each line, byte by byte."""
    return _stream_lines(
        exports.ndjson(_filter_entries(_feed_form(request))), "application/x-ndjson", "registro.ndjson"
    )


@require_safe
def table(request: HttpRequest) -> HttpResponseBase:
    """Serve the entries as a table."""
    lines = exports.table(_filter_entries(_feed_form(request)))
    return describe_table(_stream_lines(lines, "text/csv; charset=utf-8", "registro.csv"), exports.describe_fields())


@require_safe
def fields(request: HttpRequest) -> HttpResponse:
    """Explain every field of an entry, and how anybody checks one."""
    return page(request, "record/fields.html", fields=exports.FIELDS, columns=exports.COLUMNS)


@require_safe
def entry(request: HttpRequest, event_id: UUID) -> HttpResponse:
    """Show one entry: the sentence, its exact bytes, and what can be checked about it."""
    row = _find_entry(event_id)
    (line,), truth = queries.lines([row]), queries.judge_entry(row)
    signed, kept = truth.signed or b"", bytes(row.entry)
    standing = queries.standing_of(row.pk) if row.pk else queries.standing_at(row.idx or 0)
    has_withheld = b'"_sd"' in signed and row.pk is not None
    return page(
        request,
        "record/entry.html",
        line=line,
        link=queries.link(row),
        standing=standing,
        logged_late=queries.logged_late(Entry(entry=signed), standing),
        signed=exports.pretty(signed),
        size=len(signed),
        kept="" if kept == signed else exports.pretty(kept),
        kept_hash=merkle.leaf_hash(kept).hex(),
        has_withheld=has_withheld,
        withheld=queries.withheld_in(row) if has_withheld else 0,
        erasures=beside.erasures_of(row) if has_withheld else [],
        offers=_offers(request, row, has_withheld),
        history=queries.history_url(line.subject_urn) if line.subject else "",
        leaf_url=request.build_absolute_uri(reverse("record:leaf", args=[row.event_id])),
    )


@require_safe
def leaf(request: HttpRequest, event_id: UUID) -> HttpResponse:
    """Serve the exact bytes of an entry, as this site keeps them; those of a deleted one from the public log."""
    row = _find_entry(event_id)
    response = HttpResponse(bytes(row.entry), content_type="application/json")
    is_true = queries.judge_entry(row).signed == bytes(row.entry)
    response["Cache-Control"] = FOREVER if is_true else "no-store"
    response["Access-Control-Allow-Origin"] = "*"
    return response


@require_safe
def find(request: HttpRequest) -> HttpResponse:
    """Send whoever holds a urn to its history."""
    try:
        return redirect(queries.history_url(request.GET.get("de", "")))
    except ValueError as error:
        raise Http404 from error


@require_safe
def history(request: HttpRequest, kind: str, id: str) -> HttpResponse:
    """Show everything that the record says of one public thing."""
    subject, urn = subject_or_404(kind, id)
    rows = queries.chain_of(urn, before=_read_before(request), most=PAGE + 1)
    kept = [row.pk for row in rows if row.pk]
    older = kept[PAGE - 1] if len(kept) > PAGE else None
    lines = queries.lines(rows[:-1] if older else rows)
    named: dict[str, Any] = {"subject": subject, "urn": urn, "kind": kind, "id": id}
    return page(request, "record/history.html", **named, lines=lines, older=older, mark=queries.about(urn))


@require_safe
def history_atom(request: HttpRequest, kind: str, id: str) -> HttpResponse:
    """Serve what happens to one thing, for feed readers."""
    subject, urn = subject_or_404(kind, id)
    return _atom(request, subject.title, queries.history_url(urn), queries.chain_of(urn, most=FEED))


@require_safe
def history_ndjson(request: HttpRequest, kind: str, id: str) -> HttpResponseBase:
    """Serve the whole chain of one thing, byte by byte."""
    _subject, urn = subject_or_404(kind, id)
    return _stream_lines(exports.ndjson(queries.entries_of(urn)), "application/x-ndjson", f"{kind}-{id}.ndjson")


def _offers(request: HttpRequest, row: Entry, has_withheld: bool) -> list[tuple[str, str]]:
    """Return what whoever asks may do with the personal values of an entry."""
    actor = getattr(request, "actor", None)
    if not actor or not (has_withheld or (not actor.is_visitor and beside.list_cited(row))):
        return []
    return [one for answer in beside.offered.ask(actor, row) for one in answer]


def _feed_form(request: HttpRequest) -> FeedForm:
    tenants = queries.tenants()
    known = cached(queries.resolve, sorted(tenants))
    places = [(named.id, known[str(named)].title) for named in map(parse, tenants) if str(named) in known]
    kinds = _kinds(request.GET.get("tipo", ""))
    return FeedForm(request.GET, places=sorted(places, key=lambda place: fold(place[1])), kinds=kinds)


def _kinds(asked: str) -> list[tuple[str, str]]:
    """Offer the topics; and one kind of fact where the address names it, by its sentence without its particulars."""
    offered = [(one.value, str(TOPICS[one])) for one in Topic]
    if (event := BY_NAME.get(asked)) and issubclass(event, Fact):
        offered.append((asked, re.sub(r"[“«\"]?%\(\w+\)[sd][”»\"]?", "…", str(event.sentence))))
    return offered


def _filter_entries(form: FeedForm) -> QuerySet[Entry]:
    """Return the entries that the form asks for; what it cannot read narrows nothing."""
    form.is_valid()
    place = form.cleaned_data.get("lugar", "")
    tenant = queries.urn("jurisdiction", place) if place else ""
    return queries.feed(tenant=tenant, type=form.cleaned_data.get("tipo", ""))


def _query(form: FeedForm) -> dict[str, Any]:
    return {name: value for name, value in form.cleaned_data.items() if value}


def _page_of(entries: QuerySet[Entry], request: HttpRequest) -> tuple[list[queries.Line], int | None]:
    """Return one page of entries, older than `antes` if asked, and where the next one starts."""
    if before := _read_before(request):
        entries = entries.filter(pk__lt=before)
    rows = list(entries[: PAGE + 1])
    return queries.lines(rows[:PAGE]), rows[PAGE - 1].pk if len(rows) > PAGE else None


def _read_before(request: HttpRequest) -> int | None:
    """Return the number of the entry with which the last page ended; None on the first."""
    before = request.GET.get("antes", "")
    return int(before) if before.isascii() and before.isdecimal() and len(before) < 19 else None


def entry_or_404(event_id: UUID) -> Entry:
    """Return an entry."""
    row = queries.entry(str(event_id))
    if row is None:
        raise Http404
    return row


def _find_entry(event_id: UUID) -> Entry:
    """Return an entry, from the public log if the database lacks it."""
    row = queries.entry(str(event_id)) or queries.deleted_entry(event_id)
    if row is None:
        raise Http404
    return row


def subject_or_404(kind: str, id: str) -> tuple[queries.Resolved, str]:
    """Return a public thing and its urn: the history of what is not public, or no longer, is not shown as such."""
    urn = queries.urn(kind, id)
    subject = queries.resolve([urn]).get(urn)
    if subject is None:
        raise Http404
    return subject, urn


def _stream_lines(lines: Iterable[Any], content_type: str, name: str) -> HttpResponseBase:
    response = StreamingHttpResponse(lines, content_type=content_type)
    response["Content-Disposition"] = f'attachment; filename="{name}"'
    return response


def _atom(request: HttpRequest, title: str, url: str, entries: Iterable[Entry]) -> HttpResponse:
    # One control character in one title would cost everybody the whole feed: XML has no way to write it.
    feed = Atom1Feed(
        title=visible(title),
        link=request.build_absolute_uri(url),
        description=None,
        language=get_language(),
        feed_url=request.build_absolute_uri(),
    )
    for line in queries.lines(entries):
        feed.add_item(
            title=visible(line.sentence),
            link=request.build_absolute_uri(line.url),
            description=escape(visible(line.subject.title)) if line.subject else "",
            author_name=visible(line.actor),
            unique_id=f"urn:uuid:{line.event_id}",
            pubdate=line.at,
            updateddate=line.at,
        )
    return HttpResponse(feed.writeString("utf-8"), content_type="application/atom+xml; charset=utf-8")
