"""What a place decides for all its questionnaires."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.kit.suppression import LEAST
from tequio.people.models import Jurisdiction
from tequio.questionnaires import policies, queries
from tequio.questionnaires.events import AnsweringRulesSet
from tequio.questionnaires.models import Rules
from tequio.record.actions import audit


@transaction.atomic
def set_rules(
    *, jurisdiction: Jurisdiction, most_per_hour: int, least: int | None = None, actor: Actor, at: datetime
) -> Rules:
    """Say how many responses one address may begin to one questionnaire in an hour, and the least that results tell."""
    require(policies.can_manage_questionnaires(actor, jurisdiction))
    if most_per_hour < 1:
        raise Refused("most_per_hour", _("Write %(least)s or more.") % {"least": 1})
    if least is not None and least < LEAST:
        raise Refused("least", _("Write %(least)s or more.") % {"least": LEAST})
    old = queries.rules_of(jurisdiction)
    before = {"most_per_hour": old.most_per_hour, "least": old.least}
    after = {"most_per_hour": most_per_hour, "least": least or old.least}
    rules, _is_new = Rules.objects.update_or_create(jurisdiction=jurisdiction, defaults=after)
    place = jurisdiction.urn
    audit(AnsweringRulesSet(tenant=place, subject=place, before=before, after=after), actor=actor, at=at)
    return rules
