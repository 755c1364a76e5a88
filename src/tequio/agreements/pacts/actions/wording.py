"""The template of a place's agreements: a draft, until somebody approves it."""

from __future__ import annotations

from datetime import date, datetime

from django.db import transaction
from django.utils.translation import gettext as _

from tequio.agreements.pacts import events, policies
from tequio.agreements.pacts.actions._holding import lock_numbers, take_words, trace_work
from tequio.agreements.pacts.models import PactTemplate
from tequio.agreements.pacts.queries.telling import write_template_text
from tequio.agreements.pacts.vocab import LONGEST_TEXT, NEEDED, PLACEHOLDERS
from tequio.formalities.correspondence.queries import find_placeholders, find_stray_brace
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record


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
    template = lock_row(PactTemplate.objects, template.pk)
    require(policies.can_settle_template(actor, template))
    place = template.jurisdiction
    if approved_on > place.day_of(at):
        raise Refused("approved_on", _("That day has not come yet."))
    template.approved_by, template.approved_on = take_words("approved_by", approved_by), approved_on
    template.save()
    text = write_template_text(template)[1]
    record(events.PactTemplateApproved(tenant=place.urn, subject=template.urn, text=text), actor=actor, at=at)
    return template


@transaction.atomic
def delete_template(*, template: PactTemplate, actor: Actor, at: datetime) -> None:
    """Delete the draft of a template."""
    template = lock_row(PactTemplate.objects, template.pk)
    require(policies.can_settle_template(actor, template))
    template.delete()
    audit(events.PactDeleted(tenant=template.jurisdiction.urn, subject=template.urn), actor=actor, at=at)
