"""The files of a draft, and the pages where one comes back: first a look at what it would bring, then the yes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods, require_safe

from tequio.drafting import policies, queries
from tequio.drafting.actions import save_text
from tequio.drafting.exchange import actions, exports, imports
from tequio.drafting.exchange.forms import FOUND, FileForm, ReviewForm, TextFileForm, TextForm
from tequio.drafting.exchange.vocab import MOST_PDFS, MOST_SHOWN
from tequio.drafting.margins.policies import can_enter_comment
from tequio.drafting.margins.queries import mark_words
from tequio.drafting.models import Document, Draft
from tequio.files.actions import hold_upload
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.people.queries import Request
from tequio.web.downloads import answer_file
from tequio.web.forms import posted, showing_refusals
from tequio.web.page import page
from tequio.web.rate import answer_too_many, is_spent
from tequio.web.ways import Link, name_download


@require_safe
def download_draft(request: Request, public_id: str, number: str, shape: str) -> HttpResponse:
    """Hand over an issued draft to anybody, and the working copy to its authors."""
    document = queries.find_document(request, public_id)
    draft = get_object_or_404(document.drafts, number=int(number), is_withdrawn=False)
    if not (draft.is_issued or policies.is_author(request.actor, document)):
        raise Http404
    if shape == "pdf" and not request.user.is_authenticated and is_spent(request, "draft pdf", most=MOST_PDFS):
        return answer_too_many(request)
    with_comments = request.GET.get("comentarios") == "1"
    address = request.build_absolute_uri(draft.get_absolute_url())
    body = exports.write_file(draft, shape, with_comments=with_comments, address=address, at=now())
    # No cache keeps it: a comment that is hidden leaves it at once.
    return answer_file(shape, _name_file(draft, with_comments), body, is_open=False)


def _name_file(draft: Draft, with_comments: bool) -> str:
    which = "final" if draft.is_final else f"borrador-{draft.number}" if draft.is_issued else "copia-de-trabajo"
    return f"{draft.document.slug}-{which}{'-con-comentarios' if with_comments else ''}"


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def bring_text(request: Request, public_id: str) -> HttpResponse:
    """Make the text of a file the working copy."""
    document = queries.find_document(request, public_id)
    require(policies.can_write(request.actor, document))
    if FOUND in request.POST:
        return _save_text(request, document, TextForm(request.POST, document, actor=request.actor))
    form = TextFileForm(posted(request), request.FILES or None)
    if form.is_valid():
        with form.showing_refusals():
            found = imports.read_text(document, form.cleaned_data["file"])
            held = {name: _hold_picture(request, image) for name, image in found.pictures.items()}
            return _show_text(request, TextForm(None, document, found.lines, held, request.actor), found)
    lede = _("Its text replaces the working copy. You see first what changes, and what cannot be kept.")
    return _ask_for_file(request, form, _("Bring the text from Word, ODT or PDF"), lede, queries.working_copy(document))


def _hold_picture(request: Request, image: bytes) -> str:
    ending = {b"\x89": "png", b"R": "webp"}.get(image[:1], "jpg")
    upload = SimpleUploadedFile(f"imagen.{ending}", image)
    return hold_upload(upload=upload, tenant=request.jurisdiction.urn, actor=request.actor, at=now())


def _save_text(request: Request, document: Document, form: TextForm) -> HttpResponse:
    """Save a text that was looked at. While it can still be saved, a refusal keeps what was said of its pictures."""
    may_mend = bool(form.pictures) and form.revision == document.revision
    if form.is_valid() or not may_mend:
        with form.showing_refusals() if may_mend else showing_refusals(request):
            save_text(**form.arguments, actor=request.actor, at=now())
            messages.success(request, _("The text of the file is now the working copy."))
            return redirect(document.address("workbench"))
    if not may_mend:
        return redirect(request.path)
    changes = imports.list_changes(queries.lines_of(queries.working_copy(document)), form.lines)
    return _show_text(request, form, imports.NewText(form.lines, changes, []))


def _show_text(request: Request, form: TextForm, found: imports.NewText) -> HttpResponse:
    document = form.document
    return page(
        request,
        "drafting/exchange/text.html",
        document=document,
        back=_find_way_back(document),
        form=form,
        warnings=found.warnings,
        counts=dict(Counter(one.kind for one in found.changes)),
        changes=[(one, mark_words(one)) for one in found.changes[:MOST_SHOWN]],
        more=len(found.changes[MOST_SHOWN:]),
    )


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def bring_comments(request: Request, public_id: str) -> HttpResponse:
    """Publish the comments and tracked changes of a reviewer's copy as contributions."""
    document = queries.find_document(request, public_id)
    require(can_enter_comment(request.actor, document))
    if FOUND in request.POST:
        return _publish_review(request, document, ReviewForm.read_sent(request.POST, document))
    form = FileForm(posted(request), request.FILES or None)
    if form.is_valid():
        with form.showing_refusals():
            review = imports.read_review(document, form.cleaned_data["file"])
            return _show_review(request, document, ReviewForm(None, review.draft, review.said), review.warnings)
    lede = _("Each comment and each tracked change becomes a contribution, with nobody's name. You see them first.")
    title = _("Bring the comments of a Word or ODT file")
    return _ask_for_file(request, form, title, lede, queries.newest_draft(document))


def _publish_review(request: Request, document: Document, form: ReviewForm) -> HttpResponse:
    if form.is_valid():
        with form.showing_refusals():
            count = len(actions.bring_copy(**form.arguments, actor=request.actor, at=now()))
            said = ngettext(
                "%(n)s contribution came in from the file.", "%(n)s contributions came in from the file.", count
            )
            messages.success(request, said % {"n": count})
            return redirect(document.address("comments"))
    return _show_review(request, document, form)


def _show_review(request: Request, document: Document, form: ReviewForm, warnings: Sequence[str] = ()) -> HttpResponse:
    places = {line.anchor: (number, line.text) for number, line in enumerate(queries.lines_of(form.draft), start=1)}
    rows = [(one, *places.get(one.anchor, (0, "")), words, box) for one, words, box in form.rows]
    shown: dict[str, Any] = {"document": document, "back": _find_way_back(document), "warnings": warnings}
    return page(request, "drafting/exchange/review.html", form=form, rows=rows, **shown)


def _ask_for_file(request: Request, form: FileForm, title: str, lede: str, draft: Draft | None) -> HttpResponse:
    """Ask for a file, and offer the one to begin with."""
    assert draft  # noqa: S101 - whoever may bring one has a draft before them
    links = [
        Link(name_download(shape, f"“{draft.label}”"), address)
        for shape in ("docx", "odt")
        for address in [draft.document.address("draft_file", draft.number, shape)]
    ]
    shown: dict[str, Any] = {"title": title, "lede": lede, "links": links, "button": _("See what it brings")}
    return page(request, "web/form.html", form=form, back=_find_way_back(draft.document), **shown)


def _find_way_back(document: Document) -> Link:
    return Link(document.title, document.address("workbench"))
