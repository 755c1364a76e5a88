"""An import, in short transactions. Its rows count from the one that ends it, and until the one that undoes it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils.translation import gettext as _

from tequio.diagnostics.requests import policies
from tequio.diagnostics.requests.events import RequestImportMoved
from tequio.diagnostics.requests.imports.rows import Addressed, Sifted
from tequio.diagnostics.requests.models import InformationRequest, RequestAddressee, RequestImport, RequestRules
from tequio.diagnostics.requests.queries.counting import list_terms
from tequio.diagnostics.requests.vocab import AT_ONCE, MOST_PLACES, Cause, Failure, Stage
from tequio.files import actions as files
from tequio.kit.actor import Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit


@transaction.atomic
def open_import(
    *, jurisdiction: Jurisdiction, sealed: str = "", salt: str = "", actor: Actor, at: datetime, matching: str = ""
) -> RequestImport:
    """Open an import, of sealed bytes that wait for a worker or of a file of this machine."""
    require(policies.can_keep_requests(actor, jurisdiction))
    RequestRules.objects.get_or_create(jurisdiction=jurisdiction)
    batch = RequestImport(jurisdiction=jurisdiction, begun_at=at, sealed=sealed, salt=salt, matching=matching)
    return _save_import(batch, actor, at)


@transaction.atomic
def begin_reading(*, batch: RequestImport, actor: Actor, at: datetime) -> RequestImport | None:
    """Take on an import that waits; None if it does not."""
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    if batch.stage != Stage.WAITING:
        return None
    batch.stage, batch.terms = Stage.READING, list_terms(batch.jurisdiction)
    return _save_import(batch, actor, at)


@transaction.atomic
def keep_rows(
    *, batch: RequestImport, rows: Sequence[tuple[str, Sifted | Cause]], actor: Actor, at: datetime
) -> RequestImport:
    """Keep some rows of an import that is being read, and note the places of those that are not taken.

    What an earlier file said to be about personal data stays so, where this one does not say.
    """
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    if batch.stage != Stage.READING:
        return batch
    good = [one for _row, one in rows if isinstance(one, Sifted)]
    addressees = _keep_addressees(batch, {one.addressee.mark: one.addressee for one in reversed(good)})
    same = InformationRequest.objects.filter(mark__in=[one.mark for one in good])
    met = sorted(same.values_list("batch", "mark", "batch__stage", "is_personal"))
    own = {mark for key, mark, _stage, _is_personal in met if key == batch.pk}
    known = {mark: is_personal for _key, mark, stage, is_personal in met if stage == Stage.DONE}
    made = []
    for row, one in rows:
        if isinstance(one, Cause) or one.mark in own:
            _note_skipped(batch, one if isinstance(one, Cause) else Cause.REPEATED, row)
            continue
        own.add(one.mark)
        is_personal = known.get(one.mark, False) if one.is_personal is None else one.is_personal
        batch.known += one.mark in known
        batch.personal += is_personal
        batch.unsorted += one.is_personal is None
        made.append(
            InformationRequest(
                batch_id=batch.pk,
                mark=one.mark,
                addressee_id=addressees[one.addressee.mark],
                day=one.day,
                is_personal=is_personal,
                terms="" if is_personal else one.terms,
            )
        )
    InformationRequest.objects.bulk_create(made)
    batch.read += len(rows)
    batch.taken += len(made)
    return _save_import(batch, actor, at)


@transaction.atomic
def end_import(
    *, batch: RequestImport, failure: str = "", actor: Actor, at: datetime, question: str = ""
) -> RequestImport:
    """End an import: all its rows count from now on or, with a failure, none ever does.

    One that fails with a sealed `question` keeps its file, until it is answered or ended again.
    """
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    if batch.is_moving:
        batch.failure = failure or ("" if batch.taken else Failure.EMPTY)
        batch.stage = Stage.FAILED if batch.failure else Stage.DONE
    elif not batch.is_asking:
        return batch
    batch.matching = question if batch.sealed else ""
    return _save_import(batch, actor, at)


@transaction.atomic
def match_columns(*, batch: RequestImport, matching: str, actor: Actor, at: datetime) -> RequestImport:
    """Let the file of an import that asks wait for a new reading, with the sealed answer."""
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    if not batch.is_asking or batch.requests.exists():
        raise Refused(None, _("This file no longer waits for an answer. Import it again."))
    batch.stage, batch.failure, batch.matching, batch.skipped = Stage.WAITING, "", matching, {}
    batch.read = batch.taken = batch.known = batch.personal = batch.unsorted = 0
    return _save_import(batch, actor, at)


@transaction.atomic
def undo_import(*, batch: RequestImport, actor: Actor, at: datetime) -> RequestImport:
    """Stop an import, or take it back. What other files brought too goes on counting."""
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    if batch.stage in (Stage.FAILED, Stage.UNDONE) and not batch.is_asking:
        return batch
    batch.stage = Stage.UNDONE
    return _save_import(batch, actor, at)


@transaction.atomic
def clear_rows(*, batch: RequestImport, actor: Actor, at: datetime) -> int:
    """Delete some rows of an import that failed or was undone, and names that nothing has then; return how many."""
    batch = _lock_import(batch)
    require(policies.can_keep_requests(actor, batch.jurisdiction))
    some = dict(batch.requests.values_list("pk", "addressee")[:AT_ONCE])
    if batch.stage not in (Stage.FAILED, Stage.UNDONE) or not some:
        return 0
    InformationRequest.objects.filter(pk__in=list(some)).delete()
    used = InformationRequest.objects.filter(addressee=OuterRef("pk"))
    RequestAddressee.objects.filter(~Exists(used), pk__in=set(some.values())).delete()
    _save_import(batch, actor, at)
    return len(some)


def _lock_import(batch: RequestImport) -> RequestImport:
    """Lock the rules of its place, for all its imports share their addressees."""
    RequestRules.objects.select_for_update().get(jurisdiction=batch.jurisdiction_id)
    return reload_row(RequestImport.objects.select_related("jurisdiction"), batch.pk)


def _save_import(batch: RequestImport, actor: Actor, at: datetime) -> RequestImport:
    if batch.sealed and not batch.is_moving and not batch.is_asking:
        files.drop_bytes(hashes=[batch.sealed], actor=actor, at=at)
        batch.sealed = batch.salt = batch.matching = ""
    batch.moved_at, place = at, batch.jurisdiction.urn
    batch.save()
    audit(RequestImportMoved(tenant=place, subject=place, batch=batch.public_id, stage=batch.stage), actor=actor, at=at)
    return batch


def _note_skipped(batch: RequestImport, cause: Cause, row: str) -> None:
    told = batch.skipped.setdefault(cause.value, {"count": 0, "rows": []})
    told["count"] += 1
    if told["count"] <= MOST_PLACES:
        told["rows"].append(row)


def _keep_addressees(batch: RequestImport, named: Mapping[int, Addressed]) -> dict[int, int]:
    """Return the key of each name by its mark. What was decided of one stays."""
    found = {
        one.mark: one for one in RequestAddressee.objects.filter(jurisdiction=batch.jurisdiction, mark__in=list(named))
    }
    for mark, one in reversed(list(named.items())):
        kept = found.setdefault(mark, RequestAddressee(jurisdiction=batch.jurisdiction, mark=mark, outline=one.outline))
        if not kept.is_decided and kept.seen_in_id != batch.pk:
            kept.seen_in, kept.row = batch, one.row
            kept.institution, kept.is_decided = one.institution, one.institution is not None
            kept.save()
    return {mark: one.pk for mark, one in found.items()}
