"""From a gathering to a commitment, a consultation or a document."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.consultations.cocreation import events, policies
from tequio.consultations.cocreation.models import Belonging, Consolidation, Origin
from tequio.consultations.models import Consultation
from tequio.gatherings.models import Gathering
from tequio.gatherings.tables.models import Table
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Institution
from tequio.plans import actions as plans
from tequio.plans.models import ActionPlan, Commitment, Template
from tequio.plans.policies import can_edit_commitment
from tequio.record.actions import audit, record


@transaction.atomic
def draft_from_table(
    *,
    table: Table,
    plan: ActionPlan,
    template: Template,
    title: str,
    author: Institution | None,
    actor: Actor,
    at: datetime,
) -> Commitment:
    """Open the draft of a commitment whose text is the wording that a table agreed on, and which cites that table."""
    gathering = _lock_gathering(table.gathering)
    table = _find_table(gathering, table)
    require(policies.can_draft_from_table(actor, table))
    by: dict[str, Any] = {"actor": actor, "at": at}
    draft = plans.draft_commitment(plan=plan, template=template, title=title, author=author, **by)
    for key, words in (("text", table.wording), ("origin", gathering.title)):
        if template.section(key):
            draft = plans.edit_section(commitment=draft, key=key, values={key: words}, revision=draft.revision, **by)
    origin = Origin.objects.create(commitment=draft, gathering=gathering, table=table)
    audit(events.OriginDrafted(**_name_origin(origin), is_linked=True), actor=actor, at=at)
    return draft


@transaction.atomic
def link_origin(
    *, commitment: Commitment, gathering: Gathering, table: Table | None = None, actor: Actor, at: datetime
) -> Origin:
    """Say that a commitment comes from a gathering, or from one of its tables. The same again changes nothing."""
    gathering, commitment = _lock_gathering(gathering), reload_row(Commitment.objects, commitment.pk)
    require(policies.can_follow_up(actor, gathering))
    require(can_edit_commitment(actor, commitment))
    table = _find_table(gathering, table) if table else None
    origin, is_new = Origin.objects.get_or_create(commitment=commitment, gathering=gathering, table=table)
    if not is_new:
        return origin
    if _is_public(commitment):
        record(events.OriginLinked(**_name_origin(origin)), actor=actor, at=at)
    else:
        audit(events.OriginDrafted(**_name_origin(origin), is_linked=True), actor=actor, at=at)
    return origin


@transaction.atomic
def unlink_origin(*, origin: Origin, actor: Actor, at: datetime) -> None:
    """Take back that a commitment comes from a gathering. Its text stays as it is."""
    commitment = reload_row(Commitment.objects, origin.commitment_id)
    require(can_edit_commitment(actor, commitment))
    if not Origin.objects.filter(pk=origin.pk).delete()[0]:
        return
    if _is_public(commitment):
        record(events.OriginUnlinked(**_name_origin(origin)), actor=actor, at=at)
    else:
        audit(events.OriginDrafted(**_name_origin(origin), is_linked=False), actor=actor, at=at)


@transaction.atomic
def attach_gathering(*, gathering: Gathering, consultation: Consultation | None, actor: Actor, at: datetime) -> None:
    """Make a gathering part of a consultation of its place, or of none."""
    gathering = _lock_gathering(gathering)
    require(policies.can_attach_gathering(actor, gathering))
    if consultation and (consultation.jurisdiction_id != gathering.jurisdiction_id or consultation.is_withdrawn):
        raise Refused("consultation", _("Choose one of this government's consultations."))
    held = Belonging.objects.filter(gathering=gathering).select_related("consultation").first()
    before = held.consultation if held else None
    if before == consultation:
        return
    Belonging.objects.filter(gathering=gathering).delete()
    if consultation:
        Belonging.objects.create(gathering=gathering, consultation=consultation)
    about: dict[str, Any] = {"tenant": gathering.jurisdiction.urn, "subject": gathering.urn}
    public = consultation.urn if consultation and consultation.is_public else None
    if gathering.is_public and (public or (before and before.is_public)):
        record(events.GatheringAttached(**about, consultation=public), actor=actor, at=at)
    else:
        audit(
            events.AttachmentDrafted(**about, consultation=consultation.urn if consultation else None),
            actor=actor,
            at=at,
        )


@transaction.atomic
def note_consolidation(*, gathering: Gathering, document: str, actor: Actor, at: datetime) -> None:
    """Remember the public id of a document that was begun with the tables of a gathering."""
    require(policies.can_consolidate_tables(actor, gathering))
    Consolidation.objects.create(gathering=gathering, document=document)
    trace = events.TablesConsolidated(tenant=gathering.jurisdiction.urn, subject=gathering.urn, document=document)
    audit(trace, actor=actor, at=at)


def _lock_gathering(gathering: Gathering) -> Gathering:
    return lock_row(Gathering.objects.select_related("jurisdiction"), gathering.pk)


def _find_table(gathering: Gathering, table: Table) -> Table:
    if (found := gathering.tables.filter(pk=table.pk, is_public=True).first()) is None:
        raise Refused("table", _("Choose one of this event's tables."))
    return found


def _is_public(commitment: Commitment) -> bool:
    return commitment.is_published and commitment.plan.is_published


def _name_origin(origin: Origin) -> dict[str, Any]:
    return {
        "tenant": origin.gathering.jurisdiction.urn,
        "subject": origin.commitment.urn,
        "gathering": origin.gathering.urn,
        "table": origin.table.urn if origin.table else None,
    }
