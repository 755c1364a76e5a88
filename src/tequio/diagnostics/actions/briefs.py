"""Saving, publishing, withdrawing and deleting a brief of any kind."""

from __future__ import annotations

from copy import copy
from datetime import datetime

from django.core.exceptions import ValidationError

from tequio.diagnostics import events
from tequio.diagnostics.models import Brief
from tequio.diagnostics.queries.briefs import standing_briefs
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Refused
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction


class BriefWorkflow(Workflow[Brief]):
    """The life of a brief. Each kind has its own actions to write one, which end in `_save_brief`."""

    model = Brief
    drafted, deleted = events.BriefDrafted, events.BriefDeleted
    published, corrected, withdrawn = events.BriefPublished, events.BriefCorrected, events.BriefWithdrawn

    def lock(self, item: Brief) -> Brief:
        return _lock_brief(item)

    def check_return(self, item: Brief, at: datetime) -> None:
        try:
            item.check_among(standing_briefs(type(item)).filter(jurisdiction=item.jurisdiction_id))
        except Refused as refusal:
            raise Refused(None, refusal.reason) from refusal


BRIEF_WORKFLOW = BriefWorkflow()


def _lock_brief[B: Brief](brief: B, revision: int | None = None) -> B:
    """Return a brief as it is stored, or a new one as it came. Those who write briefs in one place take turns.

    Raises Refused if somebody deleted it, or saved it since `revision`.
    """
    lock_row(Jurisdiction.objects, brief.jurisdiction_id, no_key=True)
    found: B = reload_row(type(brief).objects, brief.pk) if brief.pk else copy(brief)
    found.check_revision(revision)
    return found


def _is_unchanged(brief: Brief) -> bool:
    return bool(brief.pk) and reload_row(type(brief).objects, brief.pk).public_data == brief.public_data


def _save_brief[B: Brief](brief: B, reason: str, *, actor: Actor, at: datetime) -> B:
    """Save a draft, or state a correction. Raises Refused for what its table does not take, or without the reason."""
    try:
        brief.clean_fields(exclude=["jurisdiction"])
    except ValidationError as wrong:
        name = next(iter(wrong.message_dict))
        raise Refused(name, wrong.message_dict[name][0]) from wrong
    BRIEF_WORKFLOW.save_revision(brief, reason, None, actor, at)
    return brief
