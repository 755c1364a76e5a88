"""What has no milestones is its own single step: a real milestone, so that it can be reported on and proven."""

from __future__ import annotations

from django.db import models, transaction

from tequio.plans.models import Commitment, KeyAction, Milestone
from tequio.plans.vocab import DATES, State


def sync_single_steps(commitment: Commitment, *, is_publishing: bool = False) -> None:
    """Add, update or drop the single step of a commitment, or of each of its key actions.

    A plain draft has it from the start; the official forms ask for milestones, and get it only on publication.
    """
    may_add = is_publishing or commitment.template.is_plain
    if commitment.state == State.DRAFT and not may_add:
        return
    leaves = list(Milestone.objects.filter(commitment=commitment))
    steps = {leaf.key_action_id: leaf for leaf in leaves if leaf.is_single_step}
    if not (may_add or steps):
        return
    written = {leaf.key_action_id for leaf in leaves if not leaf.is_single_step}
    owners: dict[int | None, Commitment | KeyAction] = {
        one.pk: one for one in KeyAction.objects.filter(commitment=commitment)
    }
    order = max((leaf.order for leaf in leaves), default=0)
    for key, owner in (owners or {None: commitment}).items():
        if key in written or not (may_add or key in steps):
            continue
        order += 1
        new = Milestone(commitment=commitment, key_action_id=key, order=order, is_single_step=True)
        _copy_owner(steps.pop(key, new), owner, is_draft=commitment.state == State.DRAFT)
    for step in steps.values():
        _drop_step(step)


def _copy_owner(step: Milestone, owner: Commitment | KeyAction, *, is_draft: bool) -> None:
    """Dates that were public change only by a move, which remembers them."""
    for name in ("title", *(DATES if is_draft or step.pk is None else ())):
        setattr(step, name, getattr(owner, name))
    step.save()


def _drop_step(step: Milestone) -> None:
    """One that was reported on stays, as a milestone among the others."""
    try:
        with transaction.atomic():
            step.delete()
    except models.ProtectedError:
        step.is_single_step = False
        step.save()
