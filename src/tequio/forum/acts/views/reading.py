"""An act as a page, as files and as a package; `lists.ACTS` shows them all."""

from __future__ import annotations

import tempfile
from datetime import date
from typing import Any, BinaryIO, cast

from django.http import FileResponse, Http404, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_safe

from tequio.files import queries as files
from tequio.formalities.signing import queries as signing
from tequio.forum.acts import policies, queries
from tequio.forum.acts.lists import ACTS
from tequio.forum.acts.models import Act, Frozen
from tequio.forum.acts.papers import assembly, binding, package, printing
from tequio.forum.acts.views.asked import find_asked, list_gaps
from tequio.forum.acts.vocab import MOST_PACKAGES, WHY_NOT, ActKind
from tequio.people.queries import Request
from tequio.record import queries as record
from tequio.tlog.bundle import write_zip
from tequio.web import rate
from tequio.web.downloads import answer_file
from tequio.web.page import keep_private, page

_IN_MEMORY = 8_000_000


@require_safe
def show_act(request: Request, public_id: str) -> HttpResponse:
    """Show an act as it was frozen, with its signatures and addenda; or its draft, and what it still needs."""
    act = find_asked(request, public_id)
    if not act.is_public:
        return keep_private(page(request, "forum/acts/draft.html", **_describe_draft(request, act)))
    addenda = list(act.addenda.select_related("instrument__jurisdiction"))
    keeps = policies.can_correct_act(request.actor, act)
    return page(
        request,
        "forum/acts/act.html",
        act=act,
        document=printing.render_narratives(act.document, queries.find_pictures(act, is_public=True)),
        addenda=addenda,
        replaced=[one | {"on": date.fromisoformat(one["on"])} for one in act.document.get("replaced", ())],
        sheet=signing.read_sheet(act.instrument, request.actor, is_keeper=bool(keeps)) if act.instrument else None,
        board=ACTS.link(request),
        may_correct=keeps,
        mark=record.about(act.urn, *(one.instrument.urn for one in (act, *addenda) if one.instrument)),
    )


@require_safe
def show_aloud(request: Request, public_id: str) -> HttpResponse:
    """Show an act in large letters, to be read to the room."""
    act = find_asked(request, public_id)
    document = act.document if act.is_public else assembly.assemble_act(act).document
    document = printing.render_narratives(document, queries.find_pictures(act, is_public=act.is_public))
    shown = page(request, "forum/acts/aloud.html", act=act, document=document)
    return shown if act.is_public else keep_private(shown)


@require_safe
def download_pdf(request: Request, public_id: str, number: str = "") -> HttpResponse:
    """Hand over the PDF of an act or addendum as it was frozen; of a draft, one that says that it is a draft."""
    act = find_asked(request, public_id)
    if not act.is_public and not number:
        made = printing.write_act_pdf(act, assembly.assemble_act(act).document, is_draft=True)
        return answer_file("pdf", f"borrador-{public_id}", made, is_open=False)
    frozen, name = _find_frozen(act, number)
    if frozen.instrument is None:
        return redirect(act.original or act)
    try:
        with files.open(frozen.instrument.pdf) as held:
            return answer_file("pdf", name, held.read())
    except FileNotFoundError:
        raise Http404 from None


@require_safe
def download_text(request: Request, public_id: str, number: str = "") -> HttpResponse:
    """Hand over the text that the record cites, as it was hashed."""
    frozen, name = _find_frozen(find_asked(request, public_id), number)
    return answer_file("json", name, frozen.text)


@require_safe
def download_package(request: Request, public_id: str) -> HttpResponseBase:
    """Hand over an act with its signatures, annexes, addenda and proof, as far as they are public now."""
    act = find_asked(request, public_id)
    name = _find_frozen(act)[1]
    if rate.is_spent(request, "act-packages", most=MOST_PACKAGES):
        return rate.answer_too_many(request)
    whole = tempfile.SpooledTemporaryFile(max_size=_IN_MEMORY)  # noqa: SIM115 — the response closes it
    write_zip(package.lay_out_package(act), cast(BinaryIO, whole))
    whole.seek(0)
    answer = FileResponse(whole, as_attachment=True, filename=f"{name}.zip", content_type="application/zip")
    answer["Cache-Control"] = "no-cache"
    return answer


@require_safe
def download_bound(request: Request, public_id: str) -> HttpResponse:
    """Hand over an act with its addenda and annexes as one PDF, as far as they are public now."""
    act = find_asked(request, public_id)
    name = _find_frozen(act)[1]
    if rate.is_spent(request, "act-packages", most=MOST_PACKAGES):
        return rate.answer_too_many(request)
    answer = answer_file("pdf", f"{name}-con-anexos", binding.bind_act(act))
    answer["Cache-Control"] = "no-cache"
    return answer


def _find_frozen(act: Act, number: str = "") -> tuple[Frozen, str]:
    """Return an act, or one of its addenda, with the name of its files."""
    if not act.is_public:
        raise Http404
    if number:
        return get_object_or_404(act.addenda, number=number), f"acta-{act.public_id}-adenda-{number}"
    return act, f"acta-{act.public_id}"


def _describe_draft(request: Request, act: Act) -> dict[str, Any]:
    draft = assembly.assemble_act(act)
    return {
        "act": act,
        "document": printing.render_narratives(draft.document, draft.pictures),
        "approval": draft.approval,
        "unapproved": WHY_NOT.get(draft.approval.standing) if act.kind == ActKind.ACT else "",
        "warnings": list_gaps(act, draft),
        "may_freeze": policies.can_freeze_act(request.actor, act),
    }
