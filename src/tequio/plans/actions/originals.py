"""The PDF in which a plan was published, beside the plan: its screened public copy."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from django.core.files.uploadedfile import UploadedFile
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import File
from tequio.files.queries import examine_first
from tequio.files.vocab import Licence
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.plans import events, policies
from tequio.plans.actions.plans import change_plan
from tequio.plans.models import ActionPlan
from tequio.record.actions import audit


@examine_first
@transaction.atomic
def attach_original(
    *, plan: ActionPlan, upload: UploadedFile[bytes], reason: str = "", actor: Actor, at: datetime
) -> File:
    """Attach a PDF to a plan, whose text cites its hash: once that is public, this is a correction with a reason.

    Raises Refused for another kind of file, or if the plan has one.
    """
    plan = _lock_plan(plan)
    place = plan.jurisdiction
    require(policies.can_manage_plans(actor, place))
    if plan.original_id:
        raise Refused(None, _("This plan has its original PDF already. Take that off first."))
    said: dict[str, Any] = {"title": plan.name, "credit": place.name, "licence": Licence.OFFICIAL_TEXT}
    file = files.keep_file(upload=upload, **said, dated_on=None, tenant=place.urn, actor=actor, at=at)
    if file.original.media_type != "application/pdf":
        raise Refused("upload", _("Choose a PDF."))
    change_plan(plan=plan, values={"original": file}, revision=plan.revision, reason=reason, actor=actor, at=at)
    audit(events.OriginalAttached(tenant=place.urn, subject=plan.urn), actor=actor, at=at)
    return file


@transaction.atomic
def detach_original(*, plan: ActionPlan, reason: str = "", actor: Actor, at: datetime) -> None:
    """Take the PDF off a plan, to be erased; of a public plan, with a reason. Earlier texts keep its hash."""
    plan = _lock_plan(plan)
    place, file = plan.jurisdiction, plan.original
    require(policies.can_manage_plans(actor, place))
    if file is None:
        return
    change_plan(plan=plan, values={"original": None}, revision=plan.revision, reason=reason, actor=actor, at=at)
    audit(events.OriginalDetached(tenant=place.urn, subject=plan.urn, file=file.public_id), actor=actor, at=at)


def _lock_plan(plan: ActionPlan) -> ActionPlan:
    return lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk)
