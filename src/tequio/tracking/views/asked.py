"""The address of a thing, what a request asks for if whoever asks may see it, and what a page says of its history."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, re_path
from django.utils.html import format_html
from django.utils.translation import gettext as _

from tequio.evidence.models import Piece
from tequio.evidence.vocab import DRIVE_ADVICE
from tequio.files import queries as files
from tequio.kit.clock import now
from tequio.kit.ids import PUBLIC_ID
from tequio.kit.prepared import prepared
from tequio.people.queries import Officer, Request, Visitor
from tequio.plans import queries as plan_queries
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.tracking.actions import submit_archive
from tequio.web.forms import RefusableForm
from tequio.web.views.forms import answer_form
from tequio.web.ways import Link


def plan_of(request: Request, public_id: str) -> ActionPlan:
    """Return a plan of this place; 404 for whom it does not exist."""
    if not isinstance(request.actor, Officer):
        for found in _select_public_plan(public_id, request.jurisdiction.pk):
            return found
        raise Http404
    visible = plan_queries.plans_of(request.jurisdiction, request.actor)
    return get_object_or_404(visible.select_related("original"), public_id=public_id)


@prepared
def _select_public_plan(public_id: str, place: int) -> QuerySet[ActionPlan]:
    return plan_queries.plans_visible_to(Visitor()).filter(public_id=public_id, jurisdiction=place)


def commitment_of(request: Request, public_id: str) -> Commitment:
    """Return a commitment of this place; 410 if it was withdrawn, 404 for whom it does not exist."""
    place = request.jurisdiction
    visible: Iterable[Commitment]
    if isinstance(request.actor, Officer):
        visible = plan_queries.commitments_of(place, request.actor).filter(public_id=public_id).order_by()
    else:
        visible = _select_public(public_id, place.pk)
    for found in visible:
        return found
    raise plan_queries.explain_absence(place, public_id=public_id)


@prepared
def _select_public(public_id: str, place: int) -> QuerySet[Commitment]:
    return plan_queries.commitments_visible_to(Visitor()).filter(public_id=public_id, plan__jurisdiction=place)


def milestone_of(request: Request, public_id: str) -> Milestone:
    """Return a milestone of this place; 410 if its commitment was withdrawn, 404 for whom it does not exist."""
    visible = plan_queries.milestones_visible_to(request.actor, with_dropped=True).select_related(
        "overlaps__commitment__plan__jurisdiction"
    )
    for found in visible.filter(commitment__plan__jurisdiction=request.jurisdiction, public_id=public_id).order_by():
        return found
    raise plan_queries.explain_absence(request.jurisdiction, milestones__public_id=public_id)


def hand_in(request: Request, submit: Callable[..., Piece], **said: Any) -> None:
    """Hand in one piece, or each file of a ZIP; say so, and which may hold personal data."""
    upload, actor, at = said["upload"], request.actor, now()
    if upload and files.is_archive(upload) and isinstance(actor, Officer):  # nobody else's is opened
        pieces = submit_archive(submit=submit, members=files.read_archive(upload), said=said, actor=actor, at=at)
    else:
        pieces = [submit(**said, actor=actor, at=at)]
    _tell_handed_in(request, pieces)
    warn_of_shared_drive(request, pieces)


def _tell_handed_in(request: Request, pieces: Sequence[Piece]) -> None:
    if len(pieces) == 1:
        messages.success(request, _("The evidence was handed in. Somebody of another institution will review it."))
        warn_of_personal_data(request, pieces[0])
        return
    says = _("The ZIP became %(n)s pieces of evidence. Somebody of another institution will review each.")
    messages.success(request, says % {"n": len(pieces)})
    warn_of_grave_files(request, pieces)


def warn_of_shared_drive(request: Request, pieces: Sequence[Piece]) -> None:
    """Remind whoever handed in a link to a shared drive that others may not be let in."""
    if any(one.is_on_shared_drive for one in pieces):
        messages.warning(request, DRIVE_ADVICE)


def warn_of_grave_files(request: Request, pieces: Sequence[Piece]) -> None:
    """Name the files that may hold personal data, for whoever handed them in."""
    found = files.screenings_of([one.file_id for one in pieces if one.file_id])
    if grave := [one.file.name for one in pieces if one.file and one.file.pk in found and found[one.file.pk].is_grave]:
        says = _("There may be personal data in %(files)s. A note beside each says where, and what to do.")
        messages.warning(request, says % {"files": ", ".join(grave)})


def warn_of_personal_data(request: Request, piece: Piece) -> None:
    """Tell whoever handed in a file that it may hold personal data; the page says below where, and what to do."""
    found = files.screenings_of([piece.file_id]).get(piece.file_id) if piece.file_id else None
    if found is not None and found.is_grave:
        messages.warning(request, _("The file may hold personal data. A note beside it says where, and what to do."))


def route_page(kind: str, view: Any, name: str, tail: str = "", **kwargs: str) -> URLPattern:
    """Build the address of a thing: its place, its kind, its id for ever, and a slug that may change."""
    thing = rf"^(?P<jurisdiction>[-\w]+)/{kind}/(?P<public_id>{PUBLIC_ID})-(?P<slug>[-\w]*)/{tail}$"
    pattern = re_path(thing, view, kwargs or None, name=name)
    assert isinstance(pattern, URLPattern)  # noqa: S101 - a view makes a pattern, an include would make a resolver
    return pattern


def ask_to_resubmit(
    request: Request, piece: Piece, form: RefusableForm, action: Callable[..., Any], back: Link
) -> HttpResponse:
    """Ask before a withdrawn piece of any kind is handed in again as it was."""
    return answer_form(
        request,
        form,
        action,
        title=_("Hand in “%(title)s” again?") % {"title": piece.title},
        lede=_(
            "The same file or link, with the same words, is handed in today and waits for its review. "
            "The page and the public record still show that it was withdrawn."
        ),
        links=[Link(_("See what you handed in"), piece.address)],
        button=_("Hand it in again"),
        back=back,
        done=_("The evidence was handed in. Somebody of another institution will review it."),
    )


def confirm_review(request: Request, file_id: int | None) -> None:
    """Say that a review is saved and, if its file still waits for a decision, why and where to make it."""
    messages.success(request, _("Your review is saved, with your role and the date."))
    warn_of_private_files(request, [file_id] if file_id else [])


def warn_of_private_files(request: Request, file_ids: Sequence[int]) -> None:
    """Say of each reviewed file that still waits for a decision why it does, and where to make it."""
    for found in files.screenings_of(file_ids).values():
        if found.file.is_private and not (found.sharing or found.needs_answer):
            name = f"«{found.file.name}»: " if len(file_ids) > 1 else ""
            said = name, _("The file is still private."), found.get_cause_display()
            link = found.get_absolute_url(), _("Decide who may read it")
            messages.warning(request, format_html('{}{} {} <a href="{}">{}</a>', *said, *link))
