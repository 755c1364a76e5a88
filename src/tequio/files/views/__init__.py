"""Handing out files: only what a room above shows, and never as something that a browser would run."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.http import content_disposition_header
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from tequio.files import actions, picture, policies, queries
from tequio.files.forms import ScanReviewForm, SharingForm
from tequio.files.models import Blob, File, Screening
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.clock import now
from tequio.kit.policy import require
from tequio.web.forms import RefusableForm, posted
from tequio.web.page import keep_private, page

_RANGE = re.compile(r"bytes=([0-9]{0,18})-([0-9]{0,18})")
_CHUNK = 64 * 1024
_LOCKED_DOWN = "default-src 'none'; frame-ancestors 'none'"


class FileRequest(HttpRequest):
    """A request once the middleware has said who asks."""

    actor: Actor


@require_safe
def public_copy(request: FileRequest, public_id: str, name: str) -> HttpResponseBase:
    """Serve the copy that may be shown."""
    file = get_object_or_404(File.objects.select_related("public_copy"), public_id=public_id)
    is_public = queries.is_public(file)
    if not is_public and not queries.shown([file.pk], request.actor):
        raise Http404
    if file.is_private and not queries.known([file.pk], request.actor):
        return _explain_private(request, file)
    if name != file.name:
        return redirect("files:public_copy", public_id=file.public_id, name=file.name, permanent=True)
    if not queries.holds(file.public_copy):
        return page(request, "files/missing.html", status=404, file=file, sha256=file.public_copy_id)
    is_attached = file.is_inherited and not file.is_picture
    response = _serve_logo(request, file) or _serve(request, file.public_copy, file.name, always_attached=is_attached)
    # What was hidden or erased must not live on in a cache: each asks here whether it may still show its copy.
    response["Cache-Control"] = "public, no-cache" if is_public else "private, no-cache"
    return response


@require_safe
def original(request: FileRequest, public_id: str) -> HttpResponseBase:
    """Serve the file as it was received, to whoever reviews it."""
    file = get_object_or_404(File.objects.select_related("original"), public_id=public_id)
    if not queries.visible_originals([file.pk], request.actor):
        raise Http404
    if not queries.holds(file.original):
        return page(request, "files/missing.html", status=404, file=file, sha256=file.original_id)
    response = _serve(request, file.original, queries.name_original(file), always_attached=True)
    response["Cache-Control"] = "private, no-store"
    return response


def sharing(request: FileRequest, public_id: str) -> HttpResponse:
    """Show what was found in a file to those who know it, and let whoever reviews it say who reads it."""
    file = get_object_or_404(File.objects.select_related("screening", "original", "public_copy"), public_id=public_id)
    found = queries.screenings_for(request.actor, [file.pk]).get(file.pk)
    form, may_decide = None, found.may_decide if found else policies.can_decide_sharing(request.actor, file)
    if found is None and may_decide:  # the search may have missed something, and a consent may be withdrawn
        found = getattr(file, "screening", None)
    if found is None:
        raise Http404
    if request.method == "POST" and not may_decide:
        require(policies.can_decide_sharing(request.actor, file))
    if may_decide:
        form, decide = _choose_form(request, found)
        if form.is_valid():
            with form.showing_refusals():
                decide(file=file, **form.arguments, actor=request.actor, at=now())
                messages.success(request, _("Your decision is saved, with your role and the date."))
                return redirect(_find_next_page(found))
    return _show_sharing(request, file, found, form)


@require_safe
def show_scan(request: FileRequest, public_id: str, number: str) -> HttpResponse:
    """Serve a scanned page or a photo of a file as a picture, to its office and whoever reviews it."""
    file = get_object_or_404(File.objects.select_related("screening", "public_copy"), public_id=public_id)
    scans = queries.list_scans(file) if queries.known([file.pk], request.actor) else []
    if not 0 < int(number) <= len(scans):
        raise Http404
    painted = picture.render_scan(file, scans[int(number) - 1])
    if painted is None:
        return redirect(file)
    return HttpResponse(painted, content_type="image/jpeg", headers={"Cache-Control": "private, no-store"})


def _choose_form(request: FileRequest, found: Screening) -> tuple[RefusableForm, Callable[..., File]]:
    """Ask first what a scan shows. A form that was sent is read as the one that it was."""
    if "shows_personal_data" in request.POST or (found.needs_answer and "sharing" not in request.POST):
        return ScanReviewForm(posted(request)), actions.review_scans
    start = {"sharing": found.sharing, "reason": found.reason}
    form = SharingForm(posted(request), has_part=bool(found.left_out), is_unclean=found.file.is_unclean, initial=start)
    return form, actions.decide_sharing


def _find_next_page(found: Screening) -> str:
    """Lead back to where a scan stands once its question is answered, unless more is left to decide."""
    use = queries.uses_of([found.file_id]).get(found.file_id) if found.needs_answer and not found.is_grave else None
    return use.url if use else found.get_absolute_url()


def _show_sharing(request: FileRequest, file: File, found: Screening, form: RefusableForm | None) -> HttpResponse:
    """Show what was found in a file, what it was handed in for, and the way to the original."""
    use = queries.uses_of([file.pk]).get(file.pk)
    may_open = bool(queries.visible_originals([file.pk], request.actor))
    return keep_private(
        page(request, "files/sharing.html", file=file, found=found, form=form, may_open=may_open, use=use)
    )


def _explain_private(request: FileRequest, file: File) -> HttpResponse:
    """Say why a file is not shown, though its room shows it."""
    # The record never tells the hash of what a visitor sent: the installation kept it for her.
    sha256 = "" if file.office == SYSTEM.handle else file.ref.sha256
    use = queries.uses_of([file.pk]).get(file.pk)
    return page(request, "files/private.html", status=403, file=file, sha256=sha256, use=use)


def _serve_logo(request: HttpRequest, file: File) -> HttpResponseBase | None:
    """Answer `?logo=1` with a picture as small as the header shows it."""
    is_wanted = "logo" in request.GET and file.is_picture and file.public_copy.size > picture.LOGO_BYTES
    if not (small := is_wanted and picture.render_logo(file.public_copy)):
        return None
    headers = {"ETag": f'"{file.public_copy_id}-logo"', "Content-Security-Policy": f"sandbox; {_LOCKED_DOWN}"}
    if headers["ETag"] in request.headers.get("If-None-Match", ""):
        return HttpResponse(status=304, headers=headers)
    return HttpResponse(small, "image/webp", headers=headers | {"Content-Disposition": 'inline; filename="logo.webp"'})


def _serve(request: HttpRequest, blob: Blob, name: str, *, always_attached: bool = False) -> HttpResponseBase:
    etag = f'"{blob.sha256}"'
    if etag in request.headers.get("If-None-Match", ""):
        response: HttpResponseBase = HttpResponse(status=304)
    else:
        response = _body(request, blob, etag)
        is_shown = blob.media_type == "application/pdf" or blob.media_type.startswith("image/")
        disposition = content_disposition_header(always_attached or not is_shown, name)
        response["Content-Disposition"] = disposition or "attachment"
        response["Accept-Ranges"] = "bytes"
    response["ETag"] = etag
    response["X-Content-Type-Options"] = "nosniff"
    # Browsers refuse to show a PDF, scripts or not, in a sandbox; ours has had its scripts taken out.
    sandbox = "" if blob.media_type == "application/pdf" else "sandbox; "
    response["Content-Security-Policy"] = sandbox + _LOCKED_DOWN
    return response


def _body(request: HttpRequest, blob: Blob, etag: str) -> HttpResponseBase:
    span = _span(request, blob.size, etag)
    if request.method == "HEAD":
        return HttpResponse(content_type=blob.media_type, headers={"Content-Length": str(blob.size)})
    if span is None:
        whole = FileResponse(queries.open(blob), content_type=blob.media_type)
        whole["Content-Length"] = str(blob.size)
        return whole
    start, end = span
    if start > end:
        beyond = HttpResponse(status=416)
        beyond["Content-Range"] = f"bytes */{blob.size}"
        return beyond
    part = StreamingHttpResponse(_read_range(blob, start, end), status=206, content_type=blob.media_type)
    part["Content-Range"] = f"bytes {start}-{end}/{blob.size}"
    part["Content-Length"] = str(end - start + 1)
    return part


def _span(request: HttpRequest, size: int, etag: str) -> tuple[int, int] | None:
    """Return the one range asked for (RFC 9110), empty if it lies beyond the end; None for the whole."""
    asked = _RANGE.fullmatch(request.headers.get("Range", ""))
    if not asked or asked.groups() == ("", "") or request.headers.get("If-Range", etag) != etag:
        return None
    first, last = asked.groups()
    if not first:
        return max(0, size - int(last)), size - 1
    if last and int(last) < int(first):
        return None
    return int(first), min(int(last or size), size - 1)


def _read_range(blob: Blob, start: int, end: int) -> Iterator[bytes]:
    with queries.open(blob) as file:
        file.seek(start)
        left = end - start + 1
        while left > 0 and (chunk := file.read(min(_CHUNK, left))):
            left -= len(chunk)
            yield chunk
