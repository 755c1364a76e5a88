"""Who reads results, and who stores them."""

from __future__ import annotations

from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import YES, Decision, no
from tequio.questionnaires.models import Questionnaire
from tequio.questionnaires.results import queries


def can_read_results(actor: Actor | None, questionnaire: Questionnaire) -> Decision:
    """Read the sums: coordination; everybody, where they are shown."""
    if queries.is_told(questionnaire, actor):
        return YES
    return no(_("The results of this questionnaire are not public."))
