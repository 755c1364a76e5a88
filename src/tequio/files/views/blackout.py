"""The pages on which whoever reviews a file blacks out parts of it, whatever room it belongs to."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.http import content_disposition_header
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.files import actions, picture, policies, queries
from tequio.files.forms import BlackoutForm, BoxesForm
from tequio.files.models import File, describe_hints
from tequio.files.publiccopy.blackout import black_out
from tequio.files.views import FileRequest
from tequio.files.vocab import COLUMN_WORDS, COLUMNS, PERSONAL_DATA, ROW_WORDS, ROWS
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.paper.pdfs.boxes import WHOLE, Box
from tequio.web.forms import posted
from tequio.web.page import keep_private, page

_SHOWN = 30  # pages without a box that are shown as pictures: each takes a process to paint
_PRIVATE = {"Cache-Control": "private, no-store"}


def show_blackout(request: FileRequest, public_id: str) -> HttpResponse:
    """Show the pages of a file as they will be published, and publish them."""
    file, pages = _find_pages(request, public_id)
    boxes, twins = file.screening.boxes, queries.list_twins(file, request.actor)
    needs_reason = any(queries.needs_reason(one.screening, boxes) for one in (file, *twins))
    form = BlackoutForm(posted(request), boxes=boxes, needs_reason=needs_reason)
    if form.is_valid():
        with form.showing_refusals():
            for one in (*twins, file):
                actions.publish_blackout(file=one, boxes=boxes, **form.arguments, actor=request.actor, at=now())
            messages.success(request, _tell_approval(file))
            return redirect(request.path)
    shown: dict[str, Any] = {
        "file": file,
        "found": file.screening,
        "form": form,
        "twins": len(twins),
        **_describe_pages(file, pages),
    }
    return keep_private(page(request, "files/blackout.html", use=queries.uses_of([file.pk]).get(file.pk), **shown))


def draw_boxes(request: FileRequest, public_id: str, number: str) -> HttpResponse:
    """Show one page under its grid, with the boxes that it has and those that are proposed, and keep what is ticked."""
    file, pages = _find_pages(request, public_id, number)
    at, form = int(number), BoxesForm(posted(request))
    if form.is_valid():
        with form.showing_refusals():
            actions.draw_boxes(file=file, page=pages[at - 1], **form.arguments, actor=request.actor, at=now())
            if (then := request.POST.get("then")) in ("stay", "next"):
                return redirect("files:boxes", public_id, min(at + (then == "next"), len(pages)))
            return redirect("files:blackout", public_id)
    shown: dict[str, Any] = {"file": file, "found": file.screening, "form": form, "number": at, "count": len(pages)}
    shown |= {"boxes": _list_boxes(file, pages[at - 1], form), "rows": range(ROWS), "columns": range(COLUMNS)}
    return keep_private(page(request, "files/boxes.html", row_words=ROW_WORDS, column_words=COLUMN_WORDS, **shown))


@require_safe
def show_boxed_page(request: FileRequest, public_id: str, number: str) -> HttpResponse:
    """Serve a page as a picture: as it will be published or, with `?entera`, without its boxes."""
    file, pages = _find_pages(request, public_id, number)
    name = pages[int(number) - 1]
    painted = picture.render_boxed(file, name, () if "entera" in request.GET else file.screening.boxes.get(name, ()))
    if painted is None:
        raise Http404
    return HttpResponse(painted, content_type="image/jpeg", headers=_PRIVATE)


@require_safe
def download_draft(request: FileRequest, public_id: str) -> HttpResponse:
    """Hand out the bytes that would be published."""
    file, _pages = _find_pages(request, public_id)
    if not file.screening.boxes:
        raise Http404
    copy = black_out(queries.read_unboxed(file), file.screening.boxes)
    headers = _PRIVATE | {"Content-Disposition": content_disposition_header(True, file.name) or "attachment"}
    return HttpResponse(copy, content_type=file.public_copy.media_type, headers=headers)


def _find_pages(request: FileRequest, public_id: str, number: str = "1") -> tuple[File, list[str]]:
    """Return a file that the actor reviews, and its pages; whoever knows nothing of it is told nothing."""
    files = File.objects.filter(screening__isnull=False).select_related("screening", "original", "public_copy")
    file = get_object_or_404(files, public_id=public_id)
    if not (decision := policies.can_decide_sharing(request.actor, file)):
        if not queries.visible_originals([file.pk], request.actor):
            raise Http404
        require(decision)
    pages = picture.list_pages(file) if queries.holds(file.original) else []
    if not 0 < int(number) <= len(pages):
        raise Http404
    return file, pages


def _tell_approval(file: File) -> str:
    """Say whether everybody reads an approved copy now, which the room that shows it decides."""
    if queries.is_public(File.objects.get(pk=file.pk)):
        return _("You approved the blacked-out copy. Everybody can read it now.")
    return _(
        "You approved the blacked-out copy. It is not public, because what it belongs to does not show it to "
        "everybody. If it is evidence, that must be accepted too."
    )


def _describe_pages(file: File, pages: list[str]) -> dict[str, list[Any]]:
    """Return the pages that are shown as pictures, and the numbers of the others."""
    shown: list[dict[str, Any]] = []
    kept, others = file.screening, []
    noted = {*(kept.scans or ()), *kept.hints, *(str(one.get("page")) for one in kept.found)}
    for number, name in enumerate(pages, start=1):
        hints = describe_hints(queries.list_open_hints(kept, kept.boxes, name))
        is_pictured = name in kept.boxes or len(shown) < _SHOWN and (name in noted or len(pages) <= _SHOWN)
        if is_pictured or hints:
            shown.append({"number": number, "boxes": kept.boxes.get(name), "hints": hints, "is_pictured": is_pictured})
        else:
            others.append(number)
    return {"pages": shown, "others": others}


def _list_boxes(file: File, name: str, form: BoxesForm) -> list[dict[str, Any]]:
    """Return what can be ticked on a page. What is proposed begins ticked, until the page has boxes of its own."""
    kept = file.screening
    kinds = {tuple(one["box"]): PERSONAL_DATA[one["kind"]] for one in kept.hints.get(name, ())}
    proposed = [one["box"] for one in queries.list_open_hints(kept, kept.boxes, name)]
    ticked = form.list_ticked() if form.is_bound else kept.boxes.get(name, proposed)
    boxes = dict.fromkeys(map(tuple, (*kept.boxes.get(name, ()), *proposed, *ticked)))
    return [_describe_box(box) | {"kind": kinds.get(box), "is_ticked": list(box) in ticked} for box in boxes]


def _describe_box(box: Box) -> dict[str, Any]:
    left, top, right, bottom = box
    return {
        "value": ",".join(map(str, box)),
        "path": f"M{left} {top}H{right}V{bottom}H{left}Z",
        "place": f"{_name_range(top, bottom, ROWS, ROW_WORDS)}, {_name_range(left, right, COLUMNS, COLUMN_WORDS)}",
    }


def _name_range(start: int, end: int, count: int, words: tuple[object, object]) -> str:
    first, last = start * count // WHOLE + 1, (end - 1) * count // WHOLE + 1
    return f"{words[0]} {first}" if first == last else f"{words[1]} {first}–{last}"
