"""Who may write about gatherings; and the reason when not."""

from __future__ import annotations

from datetime import datetime

from django.utils.translation import gettext_lazy as _

from tequio.gatherings import queries
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.vocab import LessonKind, State
from tequio.kit.actor import Actor, System
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.queries import Officer


def can_manage_gatherings(actor: Actor, jurisdiction: Jurisdiction | int) -> Decision:
    """Write, announce and report: coordination and facilitation of the place."""
    wanted = jurisdiction if isinstance(jurisdiction, int) else jurisdiction.pk
    if isinstance(actor, System) or queries.manages(actor, wanted):
        return YES
    return no(_("Only coordination and facilitation can add events."))


def can_edit_gathering(actor: Actor, gathering: Gathering) -> Decision:
    """Change it: whoever manages gatherings, unless it was cancelled."""
    if gathering.state == State.CANCELLED:
        return no(_("The event was cancelled: take back the cancellation first."))
    return can_manage_gatherings(actor, gathering.jurisdiction_id)


def can_report_gathering(actor: Actor, gathering: Gathering, at: datetime) -> Decision:
    """Tell what happened: whoever may change it, from its day on."""
    if gathering.on > gathering.jurisdiction.day_of(at):
        return no(_("It has not taken place yet."))
    return can_edit_gathering(actor, gathering)


def can_withdraw_report(actor: Actor, gathering: Gathering) -> Decision:
    """Take its report back."""
    if not gathering.is_reported:
        return no(_("The event has no report."))
    return can_manage_gatherings(actor, gathering.jurisdiction_id)


def find_withdrawal_obstacle(gathering: Gathering) -> str:
    """Say what rests on a report, so that it can only be corrected; or nothing."""
    if queries.host_of(gathering):
        return str(_("Certificates rest on the report of a workshop: you can only correct it."))
    if any(one.owner_id for one in gathering.lessons.all()):
        return str(_("The report gave a task to an institution: you can only correct it."))
    return ""


def can_assign_recommendation(actor: Actor, lesson: Lesson) -> Decision:
    """Ask an institution to see to a recommendation."""
    if lesson.kind != LessonKind.RECOMMENDATION:
        return no(_("Only a recommendation can be assigned as a task."))
    if lesson.gathering and not lesson.gathering.is_reported:
        return no(_("Publish the report first."))
    return can_manage_gatherings(actor, lesson.jurisdiction_id)


def can_settle_recommendation(actor: Actor, lesson: Lesson) -> Decision:
    """Report what was done: the institution that was asked, or coordination."""
    if lesson.owner_id is None or lesson.settled_on is not None:
        return no(_("This is not waiting to be dealt with."))
    return _can_answer_for(actor, lesson)


def can_reword_lesson(actor: Actor, lesson: Lesson) -> Decision:
    """Correct what a lesson says, unless a report said it: that is corrected as a whole."""
    if lesson.gathering_id:
        return no(_("Correct it in the report of its event."))
    return can_manage_gatherings(actor, lesson.jurisdiction_id)


def can_correct_lesson(actor: Actor, lesson: Lesson) -> Decision:
    """Correct something of it: its words, or what was done, as whoever could report that."""
    return _can_answer_for(actor, lesson) if lesson.settled_on else can_reword_lesson(actor, lesson)


def _can_answer_for(actor: Actor, lesson: Lesson) -> Decision:
    if isinstance(actor, Officer) and lesson.owner and actor.institution_id == lesson.answerer.current_id:
        return YES
    return can_manage_gatherings(actor, lesson.jurisdiction_id)
