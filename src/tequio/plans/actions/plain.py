"""A commitment on the plain form is saved whole: all of its page, or nothing."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.people.models import Institution
from tequio.plans import checks, difference, document, policies, sections
from tequio.plans.actions._amendment_effects import record_edit
from tequio.plans.actions._publication import lock_commitment
from tequio.plans.actions.commitments import apply_columns, draft_commitment, replace_list
from tequio.plans.actions.tree import Rows, remove_milestone, write_milestone
from tequio.plans.models import ActionPlan, Commitment, Milestone, Template
from tequio.plans.vocab import PLAIN


@transaction.atomic
def save_plain_commitment(
    *,
    plan: ActionPlan,
    commitment: Commitment | None = None,
    author: Institution | None = None,
    values: Mapping[str, Any],
    lists: Mapping[str, Rows] | None = None,
    milestones: Rows = (),
    removed: Sequence[Milestone] = (),
    revision: int | None = None,
    reason: str = "",
    actor: Actor,
    at: datetime,
) -> Commitment:
    """Add a plain commitment to a plan, or change one; once it is public, all of it is one correction.

    `lists` has the rows of "government" and "sections". Each of `milestones` holds what save_milestone takes:
    `values`, and any of `milestone`, `means` and `parties`. What is not given stays as it is.
    Raises Refused as edit_section, save_milestone and remove_milestone do.
    """
    by: dict[str, Any] = {"actor": actor, "at": at}
    if commitment is None:
        form = Template.objects.filter(code=PLAIN).latest("version")
        commitment = draft_commitment(plan=plan, template=form, title=values.get("title", ""), author=author, **by)
    commitment = lock_commitment(commitment, revision)
    require(policies.can_edit_commitment(actor, commitment))
    if not commitment.template.is_plain:
        raise Refused(None, _("This form has no such section."))
    before = _describe_sections(commitment)
    for leaf in removed:
        remove_milestone(milestone=leaf, revision=None, **by)
    for key in before:
        apply_columns(commitment, sections.SECTIONS[key], values)
        if lists and key in lists:
            replace_list(commitment, sections.SECTIONS[key].lists[0], lists[key], **by)
    for row in milestones:
        write_milestone(commitment, row.get("milestone"), row["values"], row.get("means"), row.get("parties"), **by)
    after = {key: text for key, text in _describe_sections(commitment).items() if text != before[key]}
    for check in checks.find_obstacles(commitment) if commitment.is_published else ():
        if check.key in after:
            raise Refused(None, check.sentence)
    before = {key: before[key] for key in after}
    record_edit(commitment, next(iter(after), "title"), reason=reason, before=before, after=after, **by)
    return commitment


def _describe_sections(commitment: Commitment) -> dict[str, str]:
    text = document.commitment_document(commitment)
    return {one["key"]: difference.section_text(text, one["key"]) for one in commitment.template.sections}
