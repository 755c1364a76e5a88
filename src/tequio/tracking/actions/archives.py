"""A ZIP handed in as evidence: each file in it is a piece."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.text import Truncator

from tequio.evidence.models import Piece
from tequio.files.queries import examine_first, refuse_members
from tequio.files.vocab import TITLE_LENGTH
from tequio.kit import text
from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit
from tequio.tracking import policies
from tequio.tracking.actions import _telling
from tequio.tracking.events import ArchiveSubmitted


@examine_first
@transaction.atomic
def submit_archive[P: Piece](
    *,
    submit: Callable[..., P],
    members: Sequence[UploadedFile[bytes]],
    said: Mapping[str, Any],
    actor: Actor,
    at: datetime,
) -> list[P]:
    """Hand in each file of a ZIP by an action that takes one piece, and keep all of them or none.

    `said` are that action's arguments. Each piece has the title and its file's name; the first mends a returned one.
    """
    require(policies.can_report_together(actor))
    pieces: list[P] = []
    refused: list[tuple[str, object]] = []
    title, said = text.tidy(said["title"]), dict(said)
    for one in members:
        name = f" ({Truncator(str(one.name)).chars(TITLE_LENGTH // 3)})" if title and len(members) > 1 else ""
        own = {"upload": one, "title": Truncator(title).chars(TITLE_LENGTH - len(name)) + name}
        try:
            pieces.append(submit(**said | own, actor=actor, at=at))
        except Refused as refusal:
            if refusal.field != "upload" or said.get("url") or said.get("version"):  # it is no fault of this file
                raise
            refused.append((str(one.name), refusal.reason))
        else:
            said.pop("supersedes", None)
    if refused:
        raise refuse_members(refused)
    office = _telling.officer(actor).office
    trace = ArchiveSubmitted(tenant=office.institution.jurisdiction.urn, subject=office.urn, count=len(pieces))
    audit(trace, actor=actor, at=at)
    return pieces
