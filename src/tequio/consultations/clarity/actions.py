"""Opening a survey of plain language, and adding up what readers say."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.consultations.clarity import policies
from tequio.consultations.clarity.events import ClarityRated, ClaritySurveyPublished, ClaritySurveyWithdrawn
from tequio.consultations.clarity.models import ClaritySurvey
from tequio.consultations.clarity.vocab import Channel, Quality, Rating
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Decision, Refused, no, require
from tequio.kit.row import has_changes
from tequio.kit.text import tidy
from tequio.people.actions import Workflow
from tequio.people.models import Institution
from tequio.people.policies import can_act_for
from tequio.questionnaires.queries import rules_of
from tequio.record.actions import audit, record


class ClaritySurveyWorkflow(Workflow[ClaritySurvey]):
    """How a survey that was published by mistake is withdrawn. It has no draft."""

    model = ClaritySurvey
    published, withdrawn = ClaritySurveyPublished, ClaritySurveyWithdrawn

    def can_keep(self, actor: Actor, item: ClaritySurvey) -> Decision:
        return can_act_for(actor, item.answerer)

    def can_withdraw(self, actor: Actor, item: ClaritySurvey) -> Decision:
        if item.readers:
            return no(_("It has results, so it stays: close it instead."))
        return super().can_withdraw(actor, item)

    def lock(self, item: ClaritySurvey) -> ClaritySurvey:
        return lock_row(ClaritySurvey.objects.select_related("jurisdiction", "institution"), item.pk)

    def prepare(self, item: ClaritySurvey, step: str, actor: Actor, at: datetime) -> None:
        item.is_open = False


WORKFLOW = ClaritySurveyWorkflow()


@transaction.atomic
def publish_survey(
    *,
    institution: Institution,
    title: str,
    address: str = "",
    is_open: bool = True,
    survey: ClaritySurvey | None = None,
    actor: Actor,
    at: datetime,
) -> ClaritySurvey:
    """Open the survey of a text; or correct, close or reopen it."""
    kept = WORKFLOW.lock(survey) if survey else ClaritySurvey(institution=institution)
    require(policies.can_change_survey(actor, kept))
    if institution.current_id != kept.institution.current_id:
        require(can_act_for(actor, institution))
    kept.jurisdiction, kept.institution = institution.jurisdiction, institution
    kept.title, kept.address, kept.is_open = tidy(title), address, is_open
    if not kept.title:
        raise Refused("title", _("Give it a title."))
    if not has_changes(kept):
        return kept
    kept.save()
    said: dict[str, Any] = {
        "institution": institution.urn,
        "title": hash_text(kept.title),
        "address": address and hash_text(address),
    }
    fact = ClaritySurveyPublished(tenant=kept.jurisdiction.urn, subject=kept.urn, is_open=is_open, **said)
    record(fact, actor=actor, at=at)
    return kept


@transaction.atomic
def rate_clarity(
    *, survey: ClaritySurvey, ratings: Mapping[str, str], channel: str = Channel.WEB, actor: Actor, at: datetime
) -> None:
    """Add a reader's three answers to the sums. Everybody sees them move by steps, so that no single one shows."""
    survey = WORKFLOW.lock(survey)
    require(policies.can_rate_clarity(actor, survey))
    for quality in Quality.values:
        if ratings.get(quality) not in Rating.values:
            raise Refused(quality, _("This needs an answer."))
    day = survey.jurisdiction.day_of(at)
    quarter = f"{day.year}-{(day.month + 2) // 3}"
    counts = Counter(survey.counts)
    counts.update(["readers", f"channel:{Channel(channel)}", f"quarter:{quarter}"])
    counts.update(f"{quality}:{ratings[quality]}" for quality in Quality.values)
    counts[f"plain:{quarter}"] += all(ratings[quality] == Rating.YES for quality in Quality.values)
    survey.counts = dict(counts)
    if counts["readers"] - survey.readers >= rules_of(survey.jurisdiction).least:
        survey.told = survey.counts
    survey.save()
    audit(ClarityRated(tenant=survey.jurisdiction.urn, subject=survey.urn), actor=actor, at=at)
