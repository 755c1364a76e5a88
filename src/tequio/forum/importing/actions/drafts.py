"""An act is kept in private, and nothing else is written until it is imported."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from datetime import datetime
from pathlib import PurePath
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files.queries import examine_ahead
from tequio.forum.importing import events, policies, queries
from tequio.forum.importing.actions._retelling import Retelling
from tequio.forum.importing.models import BroughtAct
from tequio.forum.importing.vocab import SECONDS_WAITED
from tequio.forum.models import Body
from tequio.forum.sessions.models import Session
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy, visible
from tequio.planreader.acts.reading import read_act
from tequio.planreader.acts.source import TOO_SLOW, NoAct, extract_act
from tequio.record.actions import audit


def bring_act(*, body: Body, data: bytes, name: str, actor: Actor, at: datetime) -> BroughtAct:
    """Keep the file of an act for its review; the same file again is the same one, imported or not.

    Raises Refused, with the cause, where no act can be read in it. A PDF that takes long is left to a job.
    The file is read before the transaction begins.
    """
    require(policies.can_bring_acts(actor, body))
    kind, extracted = _read_briefly(data)
    with transaction.atomic():
        lock_row(Body.objects, body.pk)
        digest = hashlib.sha256(data).hexdigest()
        twins = queries.brought_acts().filter(body=body, sha256=digest)
        twins.exclude(failure="").delete()  # Tesseract may have come since
        if twin := twins.first():
            return twin
        stem = " ".join(PurePath(tidy(name)).stem.split())[:150] or "acta"
        name = f"{stem}.{'txt' if kind == 'text' else kind}"
        read = {"extracted": extracted, "is_extracting": kind == "pdf" and not extracted}
        brought = BroughtAct.objects.create(body=body, name=name, sha256=digest, data=data, brought_at=at, **read)
        audit(events.ActBrought(**_name_body(body), sha256=digest), actor=actor, at=at)
    return brought


def _read_briefly(data: bytes) -> tuple[str, bytes]:
    """Return the kind of a file, and the words of a PDF unless they take long."""
    try:
        extracted = extract_act(data, seconds=SECONDS_WAITED)
        return read_act(data, extracted).document.kind, extracted
    except NoAct as no:
        if no.code == TOO_SLOW:
            return "pdf", b""
        raise Refused("document", no.reason) from None


@transaction.atomic
def keep_extracted(*, brought: BroughtAct, extracted: bytes | NoAct, actor: Actor, at: datetime) -> None:
    """Keep what a job took out of a PDF that still waits for it, or why it took nothing."""
    require(policies.can_keep_extracted(actor))
    found = {"failure": extracted.reason} if isinstance(extracted, NoAct) else {"extracted": extracted}
    if not BroughtAct.objects.filter(pk=brought.pk, is_extracting=True).update(is_extracting=False, **found):
        return
    audit(events.ActExtracted(**_name_body(brought.body)), actor=actor, at=at)


@transaction.atomic
def save_review(*, brought: BroughtAct, typed: Mapping[str, str], actor: Actor, at: datetime) -> None:
    """Keep the fields of a review as they were typed, right or not, to go on later."""
    brought = _lock_brought(brought)
    require(policies.can_import_act(actor, brought))
    brought.typed = {name: visible(words) for name, words in typed.items()}
    brought.save(update_fields=["typed"])
    audit(events.ReviewSaved(**_name_body(brought.body)), actor=actor, at=at)


def import_act(*, brought: BroughtAct, values: Mapping[str, Any], actor: Actor, at: datetime) -> Session:
    """Publish the session that a reviewed act tells of, whole or not at all, with the file as its act.

    `values` are those of `forms.ReviewForm`, and the rows of each of vocab.TABLES. Raises Refused where the body's
    seats or rules contradict them; the field of a row is named "<table>-<row>-<field>".
    The file is read before the transaction begins.
    """
    require(policies.can_import_act(actor, brought))
    original = SimpleUploadedFile(brought.name, bytes(brought.data))
    examine_ahead(original)
    with transaction.atomic():
        brought = _lock_brought(brought)
        require(policies.can_import_act(actor, brought))
        if queries.find_twin(brought.body, values["on"], values["opens"]):
            raise Refused("on", _("This body has a session on that day at that hour already."))
        session = Retelling(brought, values, {"actor": actor, "at": at}).tell(original)
        brought.session, brought.data, brought.typed, brought.name = session, b"", {}, ""
        brought.extracted, brought.is_extracting, brought.failure = b"", False, ""
        brought.save()
        audit(events.ActImported(**_name_body(brought.body), session=session.urn), actor=actor, at=at)
    return session


@transaction.atomic
def discard_act(*, brought: BroughtAct, actor: Actor, at: datetime) -> None:
    """Delete an act that was not imported, with all that was typed about it."""
    brought = _lock_brought(brought)
    require(policies.can_import_act(actor, brought))
    brought.delete()
    audit(events.BroughtActDiscarded(**_name_body(brought.body)), actor=actor, at=at)


def _lock_brought(brought: BroughtAct) -> BroughtAct:
    found = queries.brought_acts().select_for_update(of=("self",)).filter(pk=brought.pk).first()
    if found is None:
        raise Refused(None, _("This draft was deleted."))
    return found


def _name_body(body: Body) -> dict[str, Any]:
    return {"tenant": body.jurisdiction.urn, "subject": body.urn}
