"""Asking for an ark, sealing it, offering it, and offering it no more."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from pathlib import Path
from typing import Any

from django.db import transaction

from tequio.ark import policies
from tequio.ark.events import ArkSealed, ArkStaged
from tequio.ark.models import Ark
from tequio.ark.queries.offered import find_offer
from tequio.ark.vocab import Stage
from tequio.files.actions import drop_bytes, keep_bytes
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import require
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


@transaction.atomic
def promise_ark(*, place: Jurisdiction, actor: Actor, at: datetime) -> None:
    """Offer an ark that is written when somebody first asks for it."""
    require(policies.can_keep_arks(actor, place))
    audit(_tell_stage(Ark.objects.create(jurisdiction=place, stage=Stage.PROMISED, at=at)), actor=actor, at=at)


@transaction.atomic
def ask_for_ark(*, place: Jurisdiction, actor: Actor, at: datetime) -> None:
    """Have an ark written, unless one is being written."""
    lock_row(Jurisdiction.objects, place.pk)
    offer = find_offer(place, at)
    require(policies.can_ask_for_ark(actor, place, offer))
    if offer.stage == Stage.WRITING:
        return
    Ark.objects.filter(jurisdiction=place, stage=Stage.WRITING).update(stage=Stage.FAILED)
    audit(_tell_stage(Ark.objects.create(jurisdiction=place, stage=Stage.WRITING, at=at)), actor=actor, at=at)


@transaction.atomic
def seal_ark(*, place: Jurisdiction, ark: str, manifest: str, files: int, size: int, actor: Actor, at: datetime) -> str:
    """State the hash of an ark's manifest; return the id of that entry."""
    require(policies.can_keep_arks(actor, place))
    fact = ArkSealed(tenant=place.urn, subject=place.urn, ark=ark, manifest=manifest, files=files, size=size)
    entry = record(fact, actor=actor, at=at)
    return str(entry.event_id)


@transaction.atomic
def offer_ark(*, ark: Ark, path: Path, sha256: str, values: Mapping[str, Any], actor: Actor, at: datetime) -> None:
    """Offer a zip that was written, instead of the one before."""
    ark = lock_row(Ark.objects, ark.pk)
    require(policies.can_keep_arks(actor, ark.jurisdiction))
    if ark.stage != Stage.WRITING:
        return
    for older in Ark.objects.filter(jurisdiction=ark.jurisdiction, stage=Stage.READY):
        _empty_ark(older, Stage.RETIRED, actor, at)
    blob = keep_bytes(path=path, sha256=sha256, media_type="application/zip", actor=actor, at=at)
    ark.stage = Stage.READY
    Ark.objects.filter(pk=ark.pk).update(stage=ark.stage, blob=blob, **values)
    audit(_tell_stage(ark), actor=actor, at=at)


@transaction.atomic
def end_ark(*, ark: Ark, stage: Stage, trouble: str = "", actor: Actor, at: datetime) -> None:
    """Stop writing or offering an ark, and delete its zip. Its seal stays, and so do the copies that others took."""
    ark = lock_row(Ark.objects, ark.pk)
    require(policies.can_keep_arks(actor, ark.jurisdiction))
    if ark.stage not in (Stage.WRITING, Stage.READY):
        return
    ark.trouble = trouble
    _empty_ark(ark, stage, actor, at)
    audit(_tell_stage(ark), actor=actor, at=at)


def _empty_ark(ark: Ark, stage: Stage, actor: Actor, at: datetime) -> None:
    stored = [ark.blob_id] if ark.blob_id else []
    ark.stage, ark.blob, ark.uploads = stage, None, []
    ark.save()
    drop_bytes(hashes=stored, actor=actor, at=at)


def _tell_stage(ark: Ark) -> ArkStaged:
    place = ark.jurisdiction.urn
    return ArkStaged(tenant=place, subject=place, ark=ark.public_id, stage=ark.stage)
