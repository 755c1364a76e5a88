"""The template of a place's agreements: a draft, until somebody approves it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.agreements.pacts import events, policies
from tequio.agreements.pacts.actions._holding import lock_numbers, take_words, trace_work
from tequio.agreements.pacts.models import PactTemplate
from tequio.agreements.pacts.vocab import LONGEST_TEXT, NEEDED, PLACEHOLDERS
from tequio.formalities.correspondence.queries import find_placeholders, find_stray_brace
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused, require
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit


class PactTemplateWorkflow(Workflow[PactTemplate]):
    """How a template is published as it is approved, or deleted before. Then only another version follows."""

    model = PactTemplate
    drafted, deleted, published = events.PactPrepared, events.PactDeleted, events.PactTemplateApproved

    def can_keep(self, actor: Actor, item: PactTemplate) -> Decision:
        return policies.can_keep_pacts(actor, item.jurisdiction_id)

    def fill(self, item: PactTemplate, values: Mapping[str, Any], at: datetime) -> None:
        """Take approved_by and approved_on."""
        if values["approved_on"] > item.jurisdiction.day_of(at):
            raise Refused("approved_on", _("That day has not come yet."))
        item.approved_by, item.approved_on = take_words("approved_by", values["approved_by"]), values["approved_on"]

    def prepare(self, item: PactTemplate, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish" and not item.approved_on:
            raise Refused("approved_on", _("Note its approval"))


TEMPLATE_WORKFLOW = PactTemplateWorkflow()


@transaction.atomic
def word_template(*, jurisdiction: Jurisdiction, text: str, actor: Actor, at: datetime) -> PactTemplate:
    """Write the draft of the next version. Raises Refused for a placeholder that is unknown, or one that lacks."""
    require(policies.can_keep_pacts(actor, jurisdiction))
    text = take_words("text", text, LONGEST_TEXT)
    found = find_placeholders([text])
    unknown = ", ".join(f"{{{written}}}" for name, written in found.items() if name not in PLACEHOLDERS)
    if wrong := unknown or find_stray_brace(text):
        raise Refused("text", _("%(wrong)s is not recognised: use the placeholders listed here.") % {"wrong": wrong})
    if lacking := ", ".join(f"{{{name}}}" for name in NEEDED if name not in found):
        raise Refused("text", _("The text also needs %(lacking)s.") % {"lacking": lacking})
    lock_numbers(jurisdiction)
    template = PactTemplate.objects.select_for_update().filter(jurisdiction=jurisdiction).first()
    if template and template.text == text:
        return template
    if template is None or template.is_public:
        template = PactTemplate(jurisdiction=jurisdiction, version=template.version + 1 if template else 1)
    template.text = text
    template.save()
    audit(trace_work(template, version=template.version), actor=actor, at=at)
    return template


@transaction.atomic
def approve_template(
    *, template: PactTemplate, approved_by: str, approved_on: date, actor: Actor, at: datetime
) -> PactTemplate:
    """Note who approved a template, and publish it: what goes to signature from now on has its words."""
    values = {"approved_by": approved_by, "approved_on": approved_on}
    return TEMPLATE_WORKFLOW.publish(item=template, values=values, actor=actor, at=at)
