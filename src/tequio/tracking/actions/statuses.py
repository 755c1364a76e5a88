"""Saying how a milestone stands."""

from __future__ import annotations

from datetime import date, datetime
from decimal import Decimal
from typing import Any

from django.db import transaction
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from tequio.evidence.vocab import EvidenceKind
from tequio.kit import text
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.policy import Refused, require
from tequio.people.policies import can_erase_entry
from tequio.plans.models import Milestone
from tequio.record.actions import audit, record
from tequio.tracking import policies, progress, queries
from tequio.tracking.actions import _telling
from tequio.tracking.events import DatedStatusReported, NoteErased, StatusReported
from tequio.tracking.models import Standing, StatusChange
from tequio.tracking.vocab import NEEDS_REASON, Cause, Status


@transaction.atomic
def report_status(
    *,
    milestone: Milestone,
    status: str,
    note: str = "",
    value: Decimal | None = None,
    happened_on: date | None = None,
    actor: Actor,
    at: datetime,
) -> Standing:
    """Say how a milestone stands.

    Finished is a claim until somebody else has accepted a piece of each announced kind. To say "not started" of a
    milestone that nobody had reported on is a report. `value` is what was reached, in the unit of the numeric target;
    left out, the last one stays. `happened_on` is the day on which it came to stand so; left out, that of `at`, and a
    day that was said before stays.
    Raises Denied if the office does not answer for the milestone, and Refused if the status does not hold.
    """
    milestone = _telling.lock_milestone(milestone)
    require(policies.can_report_status(actor, milestone))
    if status not in Status.values:
        raise Refused("status", _("Choose one of the five statuses."))
    standing = _telling.load_standing(milestone)
    was = _telling.copy_standing(standing)
    note = text.tidy(note)
    standing.status, standing.note, standing.is_confirmed = status, note, True
    standing.value = _choose_value(milestone, was, status, value)
    happened_on = _choose_day(standing, was, happened_on, at)
    _check_note(was, status, note, happened_on)
    if status == Status.INCOMPLETE:
        _check_deadline(milestone, happened_on or _today(milestone, at))
    if status == Status.FINISHED and not was.is_claim:
        _check_evidence(milestone)
    standing.is_claim = status == Status.FINISHED and not _telling.is_proven(milestone, standing)
    begins = happened_on is not None and _says_beginning(standing, was, happened_on)
    is_same = was.is_confirmed and (standing.code, standing.value) == (was.code, was.value)
    if is_same and not note and not begins and not (happened_on and status == Status.FINISHED):
        raise Refused("status", _("It already has that status: change it, or add a note."))
    _save_report(standing, was, happened_on, begins=begins, actor=actor, at=at)
    return standing


@transaction.atomic
def report_prior_status(
    *, milestone: Milestone, status: str, finished_on: date | None = None, actor: Actor, at: datetime
) -> Standing:
    """Say how a milestone stood when its plan came to this site: the coordination's word, as its first report.

    Finished needs no evidence here, and stays a claim until somebody hands it in and somebody else accepts it.
    """
    milestone = _telling.lock_milestone(milestone)
    require(policies.can_report_on_everything(actor, milestone.commitment.plan.jurisdiction))
    require(policies.can_report_status(actor, milestone))
    standing = _telling.load_standing(milestone)
    if standing.pk or status not in Status.values:
        raise Refused("status", _("Report this on the page of the milestone."))
    if status == Status.INCOMPLETE:
        _check_deadline(milestone, _today(milestone, at))
    was = _telling.copy_standing(standing)
    standing.status, standing.is_claim, standing.is_confirmed = status, status == Status.FINISHED, True
    standing.note = gettext("Noted by the coordination when the plan came to this site.")
    standing.value = _choose_value(milestone, was, status, None)
    day = _choose_day(standing, was, finished_on, at) if standing.is_claim else None
    _save_report(standing, was, day, begins=False, actor=actor, at=at)
    return standing


@transaction.atomic
def erase_note(*, change: StatusChange, actor: Actor, at: datetime) -> None:
    """Erase the note of a report from every milestone of its commitment that shows those words."""
    commitment = _telling.lock_milestone(change.milestone).commitment
    require(can_erase_entry(actor, commitment.plan.jurisdiction))
    for model in (StatusChange, Standing):
        model.objects.filter(milestone__commitment=commitment, note=change.note).update(note="")
    audit(NoteErased(tenant=commitment.plan.jurisdiction.urn, subject=commitment.urn), actor=actor, at=at)


def _save_report(
    standing: Standing, was: Standing, happened_on: date | None, *, begins: bool, actor: Actor, at: datetime
) -> None:
    _telling.save_standing(
        standing, was=was, cause=Cause.REPORT, actor=actor, at=at, happened_on=happened_on, begins=begins
    )
    fields: dict[str, Any] = _telling.event_fields(standing.milestone) | {
        "institution": _telling.officer(actor).office.institution.urn,
        "was": was.code,
        "status": standing.code,
        "value": standing.value,
        "note": hash_text(standing.note) if standing.note else None,
    }
    fact = DatedStatusReported(**fields, happened_on=happened_on, begins=begins) if happened_on else None
    record(fact or StatusReported(**fields), actor=actor, at=at)


def _today(milestone: Milestone, at: datetime) -> date:
    return milestone.commitment.plan.jurisdiction.day_of(at)


def _choose_day(standing: Standing, was: Standing, happened_on: date | None, at: datetime) -> date | None:
    """Return the day that a report says; None if it says none, or only repeats the day on which it was finished."""
    if happened_on is None:
        return None
    queries.check_reported_day(standing.milestone, happened_on, at)
    repeats = was.status == standing.status == Status.FINISHED and happened_on == standing.finished_day
    return None if repeats else happened_on


def _says_beginning(standing: Standing, was: Standing, happened_on: date) -> bool:
    """Tell whether a report with a day says when the milestone began, before it is saved.

    It does if nobody had said it, if it had begun earlier than was said, and if it corrects the report that said it.
    The day of an end says nothing of the beginning.
    """
    began = standing.began_day
    if standing.status in (Status.NOT_STARTED, Status.FINISHED) or happened_on == began:
        return False
    if began is None or happened_on < began:
        return True
    is_same = (standing.status, standing.value) == (was.status, was.value)
    return is_same and standing.since == standing.began_at


def _choose_value(milestone: Milestone, was: Standing, status: str, value: Decimal | None) -> Decimal | None:
    value = _telling.check_value(milestone, value)
    target = milestone.target
    if target is None or not progress.has_target(target):
        return None
    if status == Status.NOT_STARTED:
        if value:
            raise Refused("value", _("If something has been reached, it has started: choose another status."))
        return None
    if status != Status.FINISHED:
        return was.value if value is None else value
    if value is not None and value < target:
        raise Refused("value", _("The target is not reached, so it is not finished: choose another status."))
    return max(target, was.value or target) if value is None else value


def _check_note(was: Standing, status: str, note: str, happened_on: date | None) -> None:
    if note:
        return
    if status in NEEDS_REASON:
        raise Refused("note", _("Say what is holding it up: a stuck milestone needs a reason."))
    if was.is_finished and status != Status.FINISHED:
        raise Refused("note", _("It was already verified: explain why it is no longer finished."))
    if was.is_finished and happened_on:
        raise Refused("note", _("Its evidence was accepted with another day: say why the day changes."))


def _check_deadline(milestone: Milestone, on: date) -> None:
    ends_on = milestone.ends_on
    if ends_on is None:
        raise Refused("status", _("This milestone has no end date, so it cannot be incomplete."))
    if on <= ends_on:
        raise Refused(
            "status",
            _("It still has time until %(day)s: it can be incomplete only after that day.")
            % {"day": write_day(ends_on)},
        )


def _check_evidence(milestone: Milestone) -> None:
    missing = queries.evidence_lacking(milestone)
    if not missing:
        return
    if missing == (queries.ANY_KIND,):
        raise Refused("status", _("Hand in at least one item of evidence first: nothing is finished without it."))
    kinds = ", ".join(str(EvidenceKind(kind).label) for kind in missing)
    said = _("Hand in first what was announced and is missing: %(kinds)s.") % {"kinds": kinds}
    raise Refused("status", f"{said} " + _("Attach its file or its link, and choose that kind for it."))
