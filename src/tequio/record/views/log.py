"""The public log for people: how it stands, one checkpoint, what is proven and what is not, and what to take home."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from typing import Any, BinaryIO, cast
from uuid import UUID

import segno
from django.db.models import QuerySet
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST, require_safe

from tequio.record import bundles, cosigning, queries
from tequio.record.models import Checkpoint, Entry, Log
from tequio.record.queries.proven import Declaration, list_declarations, list_facts
from tequio.record.views.facts import entry_or_404, subject_or_404
from tequio.record.vocab import GAPS
from tequio.tlog import bundle, checkpoint
from tequio.tlog.note import Malformed, Note, VerifierKey
from tequio.web import rate
from tequio.web.navigation import MenuEntry, list_all_sections
from tequio.web.page import page

_IN_MEMORY = 8_000_000
MOST_PER_HOUR = 300  # a long chain takes seconds to prove; whoever wants all copies the log
_MOST_SIGNED = 16_000  # bytes; a line has about 200, with ML-DSA-44 about 3,300


@require_safe
def log(request: HttpRequest) -> HttpResponse:
    """Show how the log stands: its newest checkpoint, who watches over it, and how anybody verifies it."""
    head = queries.head()
    newest = head.checkpoint if head else None
    return page(
        request,
        "record/log.html",
        head=head,
        columns=[_("Witness"), _("Entries that it has signed"), _("When")],
        newest=newest,
        partners=queries.partners(),
        partner_pages=queries.partner_pages.ask(),
        why_closed=queries.why_closed(),
        root=bytes(newest.root).hex() if newest else "",
        keys=_readable_keys(head.log) if head else [],
        log_url=queries.url_of(head.log) if head else "",
        frozen=queries.frozen_logs(),
        inherited=queries.find_inherited(),
        qr=_qr(request, newest),
    )


@require_safe
def one_checkpoint(request: HttpRequest, size: int, number: int = 1) -> HttpResponse:
    """Show one checkpoint: what is printed in a foot or in a gazette is compared with this page."""
    row = Checkpoint.objects.select_related("log").filter(log=number, size=size, published_at__isnull=False).first()
    row = row or queries.read_unsigned(number, size)
    if row is None:
        raise Http404
    keys = [VerifierKey.parse(one.key) for one in queries.witnesses()]
    seen = checkpoint.cosignature_times(Note.parse(row.note.encode()), keys) if row.note else {}
    return page(
        request,
        "record/checkpoint.html",
        checkpoint=row,
        root=bytes(row.root).hex(),
        note=row.note,
        witnesses=[(one, one.ends >= row.ends, one.key in seen) for one in queries.witnesses()],
        qr=_qr(request, row),
    )


@require_safe
def place(request: HttpRequest) -> HttpResponse:
    """Say to a copy of this site, before it signs anything, that the original runs."""
    log = queries.present_log()
    if log is None:
        raise Http404
    response = _answer_text(cosigning.describe_place(log), 200)
    response["Cache-Control"] = "no-store"
    return response


@require_safe
def proven(request: HttpRequest) -> HttpResponse:
    """Explain what the record proves, and what no record can."""
    told: dict[str, Any] = {"entries": _group_declarations(), "gaps": GAPS, "facts": list_facts()}
    return page(request, "record/proven.html", log=queries.present_log(), **told)


def _group_declarations() -> list[tuple[MenuEntry, list[dict[str, Any]]]]:
    """Return the declarations in the order of the menu. The first of a section is that of its own page."""
    declared: dict[str, list[Declaration]] = {}
    for one in list_declarations():
        declared.setdefault(one.section, []).append(one)
    rows: dict[MenuEntry, list[dict[str, Any]]] = {one: [] for one in MenuEntry}
    for entry in MenuEntry:
        own = sorted(declared.get(entry.value, ()), key=lambda one: not one.anchor.startswith("portal-"))
        rows[entry] += [{"title": entry.label, "of": one, "is_first": one is own[0]} for one in own]
    for section in list_all_sections():
        own, told = declared.pop(section.route, []), {"title": section.title, "route": section.route}
        rows[section.entry] += [told | {"of": one, "is_first": one is own[0]} for one in own]
    return [one for one in rows.items() if one[1]]


@require_safe
def entry_proof(request: HttpRequest, event_id: UUID) -> HttpResponse:
    """Serve the proof of one entry as a .tlog-proof."""
    found = bundles.proof_of(entry_or_404(event_id))
    if found is None:
        raise Http404
    response = HttpResponse(found, content_type="text/plain; charset=utf-8")
    response["Content-Disposition"] = f'attachment; filename="{event_id}.tlog-proof"'
    return response


@require_safe
def entry_bundle(request: HttpRequest, event_id: UUID) -> HttpResponseBase:
    """Serve one entry with what proves it."""
    row = entry_or_404(event_id)
    return _bundle(request, Entry.objects.filter(pk=row.pk), f"{event_id}.zip")


@require_safe
def lead_to_log(request: HttpRequest) -> HttpResponseBase:
    """Lead whoever opens the folder of the log's files to the page that explains them."""
    return redirect("record:log")


@require_safe
def bundle_of(request: HttpRequest, kind: str, id: str) -> HttpResponseBase:
    """Serve the whole chain of one public thing with what proves it."""
    _subject, urn = subject_or_404(kind, id)
    return _bundle(request, Entry.objects.filter(subject=urn), f"{kind}-{id}.zip")


@csrf_exempt  # a witness that nobody can reach brings its signature by itself; the signature is its only credential
@require_POST
def cosignatures(request: HttpRequest) -> HttpResponse:
    """Take the cosignature of a known witness over a checkpoint that was published."""
    log = queries.present_log()
    if log is None:
        raise Http404
    body = request.read(_MOST_SIGNED + 1)
    if len(body) > _MOST_SIGNED:
        return _answer_text("a cosignature is one line\n", 413)
    try:
        taken = cosigning.accept(log, body.decode("utf-8"))
    except Malformed, UnicodeDecodeError:
        return _answer_text("not a signature line\n", 400)
    return _answer_text("taken\n", 200) if taken else _answer_text("no witness of this log signed this\n", 403)


def _readable_keys(log: Log) -> list[VerifierKey]:
    """Return the keys of a log; none where the entry that names them is damaged."""
    try:
        return queries.keys_of(log)
    except Malformed:
        return []


def _answer_text(text: str, status: int) -> HttpResponse:
    return HttpResponse(text, content_type="text/plain; charset=utf-8", status=status)


def _bundle(request: HttpRequest, entries: QuerySet[Entry], name: str) -> HttpResponseBase:
    if rate.is_spent(request, "bundles", most=MOST_PER_HOUR):
        return rate.answer_too_many(request)
    try:
        files: Iterator[tuple[str, bundle.File]] | None = bundles.of_entries(entries)
    except Malformed as error:
        raise Http404(_("The log's own entries are damaged here, and nothing can be proven with them.")) from error
    if files is None:
        raise Http404(_("It has no place in the public log yet. Try again in a minute."))
    whole = tempfile.SpooledTemporaryFile(max_size=_IN_MEMORY)  # noqa: SIM115 — the response closes it
    bundle.write_zip(files, cast(BinaryIO, whole))
    whole.seek(0)
    response = FileResponse(whole, as_attachment=True, filename=name, content_type="application/zip")
    response["Cache-Control"] = "no-cache"
    return response


def _qr(request: HttpRequest, row: Checkpoint | None) -> str:
    """Return a picture that a telephone reads as the checkpoint's own address."""
    if row is None:
        return ""
    url = request.build_absolute_uri(reverse("record:checkpoint", args=[row.log_id, row.size]))
    return str(segno.make(url, error="m").svg_data_uri(scale=4, border=2))
