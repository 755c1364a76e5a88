"""Who may write a diagnosis, activate its form and answer it; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics import queries
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.diagnostics.vocab import DiagnosisState
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer

_IS_OVER = _("The diagnosis is published: the institutions asked and their answers can no longer be changed.")
IS_ACTIVATED = _("The comptroller's office has already activated the form: it cannot be changed or removed.")
IS_EMPTY = _("Add its institutions first.")
HAS_ANSWERED = _("This institution has answered and cannot be removed. If it is listed twice, merge the two.")
_IS_GONE = _("The diagnosis was withdrawn. Its page says why.")


def can_keep_diagnoses(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, open, publish and correct: the coordination of the place."""
    if coordinates(actor, jurisdiction):
        return YES
    return no(_("Only the coordination writes diagnoses."))


def can_change_diagnosis(actor: Actor, diagnosis: Diagnosis) -> Decision:
    """Write and correct its parts, unless it was withdrawn."""
    return no(_IS_GONE) if diagnosis.is_withdrawn else can_keep_diagnoses(actor, diagnosis.jurisdiction_id)


def can_reopen_diagnosis(actor: Actor, diagnosis: Diagnosis) -> Decision:
    """Let it ask again, once it is published."""
    allowed = can_change_diagnosis(actor, diagnosis)
    return no(_("The diagnosis is not published yet.")) if allowed and not diagnosis.is_published else allowed


def can_change_areas(actor: Actor, diagnosis: Diagnosis) -> Decision:
    """Say in which jurisdictions it asks: coordination, until it is published."""
    return no(_IS_OVER) if diagnosis.is_published else can_change_diagnosis(actor, diagnosis)


def is_comptroller(actor: Actor, area: Area) -> bool:
    """Tell whether the actor holds an office of the institution that activates the form in an area."""
    return isinstance(actor, Officer) and actor.institution_id == area.answerer.current_id


def can_see_area(actor: Actor, area: Area) -> Decision:
    """See the addresses and private links of an area: its comptroller's office, and coordination."""
    if area.diagnosis.is_withdrawn:
        return no(_IS_GONE)
    if coordinates(actor, area.diagnosis.jurisdiction_id) or (area.diagnosis.is_public and is_comptroller(actor, area)):
        return YES
    return no(_("Only its comptroller's office and the coordination follow up on this jurisdiction."))


def can_keep_recipients(actor: Actor, area: Area) -> Decision:
    """Add and mend the institutions of an area, until the diagnosis is published."""
    return can_see_area(actor, area) and (no(_IS_OVER) if area.diagnosis.is_published else YES)


def can_activate_area(actor: Actor, area: Area, at: datetime) -> Decision:
    """Activate the form while it takes answers: the comptroller's office, or coordination by its letter."""
    return can_see_area(actor, area) and takes_answers(area.diagnosis, at)


def can_remind(actor: Actor, area: Area, at: datetime) -> Decision:
    """Remind those who have not answered: whoever follows up on the area, and the installation."""
    return (YES if isinstance(actor, System) else can_see_area(actor, area)) and is_asking(area, at)


def can_answer(actor: Actor, recipient: Recipient, at: datetime, token: str = "") -> Decision:
    """Answer for an institution: whoever has its link, and its offices."""
    return can_see_form(actor, recipient, token) and is_asking(recipient.area, at)


def can_see_form(actor: Actor, recipient: Recipient, token: str = "") -> Decision:
    """See the form of an institution with what it answered: whoever has its link, and its offices."""
    asked = recipient.institution
    is_its_office = isinstance(actor, Officer) and asked is not None and actor.institution_id == asked.current_id
    if is_its_office or (token and queries.recipient_by_token(token) == recipient):
        return YES
    return no(_("Only this institution answers its form."))


def can_type_paper(actor: Actor, area: Area) -> Decision:
    """Type in what came on paper, also after the last day: whoever follows up on an area that was activated."""
    return can_keep_recipients(actor, area) and _is_active(area)


def is_asking(area: Area, at: datetime) -> Decision:
    """Tell whether the institutions of an area can answer now, and if not, why."""
    return takes_answers(area.diagnosis, at) and _is_active(area)


def takes_answers(diagnosis: Diagnosis, at: datetime) -> Decision:
    """Tell whether a diagnosis is within its time to answer, and if not, why."""
    if diagnosis.state == DiagnosisState.DRAFT:
        return no(_("The diagnosis has not been opened yet."))
    if diagnosis.is_published:
        return no(_IS_OVER)
    if diagnosis.is_withdrawn:
        return no(_IS_GONE)
    if diagnosis.jurisdiction.day_of(at) > diagnosis.closes_on:
        return no(_("The time to answer is over. The coordination can give more days."))
    return YES if diagnosis.questionnaire.is_open else no(_("This questionnaire takes no answers now."))


def find_publishing_obstacle(diagnosis: Diagnosis, *, unread: int | None = None) -> str:
    """Say why a diagnosis that `queries.diagnoses()` read cannot be published yet, or nothing.

    `unread` is how many topics wait, if they were counted already.
    """
    if not queries.count_progress(diagnosis).answered:
        return str(_("No institution has answered yet."))
    if any(one.name is None for one in queries.list_wordings(diagnosis)) if unread is None else unread:
        return str(_("Some topics have not been read yet: group them first."))
    return ""


def find_reopening_obstacle(diagnosis: Diagnosis) -> str:
    """Say why a diagnosis could not be counted again, or nothing."""
    is_lost = Q(response=None) | Q(response__erased_at__isnull=False)
    if Recipient.objects.filter(is_lost, area__diagnosis=diagnosis, answered_on__isnull=False).exists():
        return str(_("Answers were erased since: its figures could not be counted again."))
    return ""


def _is_active(area: Area) -> Decision:
    return YES if area.activated_on else no(_("The comptroller's office has not activated the form yet."))
