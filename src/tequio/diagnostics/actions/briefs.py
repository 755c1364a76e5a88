"""Saving, publishing, withdrawing and deleting a brief of any kind."""

from __future__ import annotations

from copy import copy
from datetime import datetime
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.inventory import policies
from tequio.catalogue.inventory.queries import write_line_text
from tequio.catalogue.vocab import State
from tequio.diagnostics import events
from tequio.diagnostics.models import B, Brief
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


@transaction.atomic
def publish_brief(*, brief: B, actor: Actor, at: datetime) -> B:
    """Put a brief in its public list, with the figures that it has. Once more changes nothing."""
    brief = _lock_brief(brief)
    require(policies.can_publish_line(actor, brief))
    if brief.is_public:
        return brief
    brief.state = State.PUBLISHED
    brief.save()
    record(
        events.BriefPublished(**_name_brief(brief), kind=brief.kind, text=write_line_text(brief)[1]), actor=actor, at=at
    )
    return brief


@transaction.atomic
def withdraw_brief(*, brief: B, reason: str, actor: Actor, at: datetime) -> B:
    """Take a brief from the public; its page keeps its title and says why. Once more changes nothing."""
    brief = _lock_brief(brief)
    require(policies.can_withdraw_line(actor, brief))
    if brief.state == State.WITHDRAWN:
        return brief
    brief.state, brief.reason = State.WITHDRAWN, take_reason(reason)
    brief.save()
    record(
        events.BriefWithdrawn(**_name_brief(brief), kind=brief.kind, why=hash_text(brief.reason)), actor=actor, at=at
    )
    return brief


@transaction.atomic
def delete_brief(*, brief: Brief, actor: Actor, at: datetime) -> None:
    """Delete a brief that was never public."""
    brief = _lock_brief(brief)
    require(policies.can_delete_line(actor, brief))
    brief.delete()
    audit(events.BriefDeleted(**_name_brief(brief), before={"title": brief.title}), actor=actor, at=at)


def _lock_brief(brief: B, revision: int | None = None) -> B:
    """Return a brief as it is stored, or a new one as it came. Those who write briefs in one place take turns.

    Raises Refused if somebody deleted it, or saved it since `revision`.
    """
    lock_row(Jurisdiction.objects, brief.jurisdiction_id, no_key=True)
    found: B = reload_row(type(brief).objects, brief.pk) if brief.pk else copy(brief)
    if revision not in (None, found.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    return found


def _is_unchanged(brief: Brief) -> bool:
    return bool(brief.pk) and reload_row(type(brief).objects, brief.pk).public_data == brief.public_data


def _save_brief(brief: B, reason: str, *, actor: Actor, at: datetime) -> B:
    """Save a draft, or state a correction. Raises Refused for what its table does not take, or without the reason."""
    try:
        brief.clean_fields(exclude=["jurisdiction"])
    except ValidationError as wrong:
        name = next(iter(wrong.message_dict))
        raise Refused(name, wrong.message_dict[name][0]) from wrong
    brief.reason, brief.revision = take_reason(reason) if brief.is_public else "", brief.revision + 1
    brief.save()
    if brief.is_public:
        text, why = write_line_text(brief)[1], hash_text(brief.reason)
        record(events.BriefCorrected(**_name_brief(brief), kind=brief.kind, text=text, why=why), actor=actor, at=at)
    else:
        audit(events.BriefDrafted(**_name_brief(brief), after={"title": brief.title}), actor=actor, at=at)
    return brief


def _name_brief(brief: Brief) -> dict[str, Any]:
    return {"tenant": brief.jurisdiction.urn, "subject": brief.urn}
