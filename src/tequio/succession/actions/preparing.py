"""A succession before it is public: its decree, its successors, and who gets what."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.files.actions import forget_file
from tequio.files.queries import examine_first
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.locking import reload_row
from tequio.kit.policy import Refused, require
from tequio.people.actions import add_institution
from tequio.people.models import Institution
from tequio.people.queries import institution_called
from tequio.people.vocab import Sector
from tequio.record.actions import audit
from tequio.succession import policies, queries
from tequio.succession.actions._checking import _check_line, _cite_decree, _lock_place, _lock_succession
from tequio.succession.events import HoldingsAllotted, SuccessionDrafted
from tequio.succession.models import OtherSuccessor, Succession
from tequio.succession.vocab import SuccessionState


@examine_first
@transaction.atomic
def draft_succession(
    *,
    institution: Institution,
    ends_on: date,
    successors: Sequence[Institution | str],
    decree: Mapping[str, Any],
    actor: Actor,
    at: datetime,
    sector: str = Sector.GOVERNMENT,
) -> Succession:
    """Write down in private that an institution ends, or change that draft.

    The first successor is the main one. A name that the directory lacks is a new institution of `sector`, public with
    the succession. `decree` has the fields of vocab.CITATION, and may have an `upload` or `drops_file`.
    """
    _lock_place(institution.jurisdiction_id)
    ended = reload_row(Institution.objects.with_unlisted(), institution.pk)
    place = ended.jurisdiction
    require(policies.can_end_institution(actor, ended))
    begun = Succession.objects.filter(institution=ended).exclude(state=SuccessionState.CALLED_OFF).first()
    draft = begun or Succession(jurisdiction=place, institution=ended)
    require(policies.can_change_draft(actor, draft))
    draft.ends_on, file = ends_on, draft.decree_file
    _cite_decree(draft, decree, actor, at)
    heirs = list(dict.fromkeys(_take_successor(draft, one, sector, actor, at) for one in successors))
    _check_line(draft, heirs, place.day_of(at))
    draft.successor = heirs[0]
    draft.choices = {name: heir for name, heir in draft.choices.items() if heir in {one.public_id for one in heirs}}
    draft.save()
    draft.others.all().delete()
    OtherSuccessor.objects.bulk_create(OtherSuccessor(succession=draft, institution=one) for one in heirs[1:])
    if file and file != draft.decree_file:
        forget_file(file=file, tenant=place.urn, actor=SYSTEM, at=at)
    audit(SuccessionDrafted(tenant=place.urn, subject=draft.urn), actor=actor, at=at)
    return reload_row(queries.successions(), draft.pk)


@transaction.atomic
def allot_holdings(*, succession: Succession, choices: Mapping[str, str], actor: Actor, at: datetime) -> Succession:
    """Choose a successor, by its public id, for a "kind" or one "kind:key"; nothing for the usual. Others stay."""
    succession = _lock_succession(succession)
    require(policies.can_allot_holdings(actor, succession))
    if set(choices.values()) - {"", *(one.public_id for one in succession.successors)}:
        raise Refused(None, _("Choose among the successors."))
    succession.choices = {name: heir for name, heir in {**succession.choices, **choices}.items() if heir}
    succession.save()
    audit(HoldingsAllotted(tenant=succession.jurisdiction.urn, subject=succession.urn), actor=actor, at=at)
    return succession


def _take_successor(
    draft: Succession, named: Institution | str, sector: str, actor: Actor, at: datetime
) -> Institution:
    if isinstance(named, Institution):
        return reload_row(Institution.objects.with_unlisted(), named.pk).current
    return institution_called(draft.jurisdiction, named) or add_institution(
        jurisdiction=draft.jurisdiction, name=named, sector=sector, is_listed=False, actor=actor, at=at
    )
