"""What a piece must be before anybody keeps it, and what a review must say: the same whoever calls the action."""

from __future__ import annotations

import re
from copy import copy
from datetime import datetime

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.core.validators import URLValidator
from django.utils.translation import gettext_lazy as _

from tequio.evidence.models import Piece, PieceQuerySet
from tequio.evidence.vocab import KIND_WORDS, PEOPLE_KINDS, EvidenceKind, EvidenceState, ReviewDecision
from tequio.files import actions as files
from tequio.files.queries import list_unanswered_scans
from tequio.files.vocab import CREDIT_LENGTH, PICTURES, TITLE_LENGTH, Licence
from tequio.kit import ids, text
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer

LONGEST_ADDRESS = 500


def take[P: Piece](
    piece: P,
    upload: UploadedFile[bytes] | None,
    *,
    beside: PieceQuerySet[P],
    place: Jurisdiction,
    actor: Officer,
    at: datetime,
    consent: str | None = None,
) -> None:
    """Check what was written of a new piece, keep its file, and sign it with the office and the day of its place.

    `beside` are the pieces of the same thing: none that stands may be the same twice, as the same kind. The action that
    calls this locks the thing before, and saves the piece after. Raises Refused beside the field.
    `consent` is that of the people in a picture, as `files.keep_file` takes it.
    """
    piece.title, piece.credit, piece.url = text.tidy(piece.title), text.tidy(piece.credit), piece.url.strip()
    _sign_piece(piece, place, actor, at)
    _check_words(piece)
    if (upload is None) == (not piece.url):
        raise Refused("upload", _("Hand in either a file or a link, but not both."))
    same = beside.standing().filter(kind=piece.kind)
    if upload is None:
        check_address(piece.url)
        if same.filter(url=piece.url).exists():
            raise Refused("url", _("This link is already here as evidence of this kind."))
        return
    piece.file = files.keep_file(
        upload=upload,
        title=piece.title,
        credit=piece.credit,
        licence=piece.licence,
        dated_on=piece.dated_on,
        tenant=place.urn,
        lists_people=piece.lists_people,
        consent=consent,
        has_pictures=piece.kind == EvidenceKind.PHOTOGRAPH,
        actor=actor,
        at=at,
    )
    if same.filter(file__original=piece.file.original_id).exists():
        raise Refused("upload", _("This file is already here as evidence of this kind."))


def take_again[P: Piece](withdrawn: P, *, place: Jurisdiction, actor: Officer, at: datetime) -> P:
    """Return a new piece, not yet saved, with the file or link and the words of a withdrawn one, which stays as it is.

    It is signed now, and waits for its review like any other. Ask `policies.can_take_again` first.
    """
    piece = copy(withdrawn)
    piece.pk, piece._state.adding = None, True
    piece.public_id, piece.state = ids.public_id(), EvidenceState.SUBMITTED
    _sign_piece(piece, place, actor, at)
    return piece


def guess_kind(name: str) -> str:
    """Return the kind that the name of a file tells, or nothing. A list of people goes first: it stays private."""
    words = re.findall("[a-z]+", text.fold(re.sub("(?<=[a-z])(?=[A-Z])", " ", name)))
    told = [kind for word in words for kind, pattern in KIND_WORDS.items() if re.fullmatch(pattern, word)]
    if told:
        return next((kind for kind in told if kind in PEOPLE_KINDS), told[0]).value
    return EvidenceKind.PHOTOGRAPH.value if name.lower().endswith(tuple(PICTURES.split(","))) else ""


def ruling(decision: str, reason: str) -> tuple[bool, str]:
    """Return whether a review accepts, and its reason; raise Refused for any other word, or a return without reason."""
    if decision not in ReviewDecision.values:
        raise Refused("decision", _("Accept or return the evidence."))
    reason = text.tidy(reason)
    is_accepted = decision == ReviewDecision.ACCEPTED
    if not is_accepted and not reason:
        raise Refused("reason", _("Say what is missing, so that it can be corrected."))
    return is_accepted, reason


def review_file(piece: Piece, shows_personal_data: bool | None, *, tenant: str, actor: Actor, at: datetime) -> None:
    """Pass on what whoever accepts a piece says of its scans or photos; without an answer they stay private."""
    if piece.file and (shows_personal_data or list_unanswered_scans(piece.file)):
        piece.file = files.review_scans(
            file=piece.file, shows_personal_data=shows_personal_data, tenant=tenant, actor=actor, at=at
        )


def reopen_file(piece: Piece, *, tenant: str, actor: Actor, at: datetime) -> None:
    """Ask again who may read the file of a piece that waits again; meanwhile it is private."""
    if piece.file:
        piece.file = files.reopen_sharing(file=piece.file, tenant=tenant, actor=actor, at=at)


def _sign_piece(piece: Piece, place: Jurisdiction, actor: Officer, at: datetime) -> None:
    piece.office, piece.submitted_by = actor.office, actor.user
    piece.submitted_at, piece.submitted_on = at, place.day_of(at)


def _check_words(piece: Piece) -> None:
    if piece.kind not in EvidenceKind.values:
        raise Refused("kind", _("Choose what kind of evidence it is."))
    if not piece.title or text.length(piece.title) > TITLE_LENGTH:
        raise Refused("title", _("Say in one sentence what it shows."))
    if not piece.credit or text.length(piece.credit) > CREDIT_LENGTH:
        raise Refused("credit", _("Say whose work it is, in a few words."))
    if piece.licence not in Licence.values:
        raise Refused("licence", _("Choose the licence."))
    if piece.dated_on and piece.dated_on > piece.submitted_on:
        raise Refused("dated_on", _("A document cannot be dated in the future."))


def check_address(url: str) -> None:
    """Raise Refused for what is no address of the web, or too long to keep."""
    try:
        URLValidator(schemes=["https", "http"])(url)
    except ValidationError:
        raise Refused("url", _("Write the full link, starting with https://")) from None
    if len(url) > LONGEST_ADDRESS:
        raise Refused("url", _("This link is too long."))
