"""A request about personal data: received, extended once, answered, carried out, and at last cleared of who asked."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.days import write_digits
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people.models import Jurisdiction
from tequio.people.policies import can_sweep_directories
from tequio.people.rights import policies, queries
from tequio.people.rights.events import RightsRequestChanged, RightsRequestsCleared, RightsRulesSet
from tequio.people.rights.models import RightsRequest, RightsRules
from tequio.people.rights.queries import Person
from tequio.people.rights.vocab import EFFECT_DAYS, EXTENSION_DAYS, KEPT_DAYS, Outcome
from tequio.record import queries as record
from tequio.record.actions import audit


@transaction.atomic
def send_request(
    *, person: Person, jurisdiction: Jurisdiction, right: str, text: str, actor: Actor, at: datetime
) -> RightsRequest:
    """Ask a place for what one cannot do oneself. The same words, while they wait, are one request."""
    require(policies.can_manage_data(actor, person))
    said = {"right": right, "email": person.addresses[0], "text": text}
    if same := jurisdiction.rights_requests.filter(**said, outcome="").first():
        return same
    made = _create_request(jurisdiction, jurisdiction.day_of(at), **said, language=get_language() or "")
    audit(_describe_step(made, "received"), actor=SYSTEM, at=at)
    return made


@transaction.atomic
def note_request(
    *, jurisdiction: Jurisdiction, right: str, email: str, text: str, received_on: date, actor: Actor, at: datetime
) -> RightsRequest:
    """Note a request that came by another way, so that its deadline is watched too."""
    require(policies.can_answer_requests(actor, jurisdiction))
    _check_day("received_on", received_on, jurisdiction.day_of(at))
    made = _create_request(jurisdiction, received_on, right=right, email=email.lower(), text=text, is_proven=False)
    audit(_describe_step(made, "noted"), actor=actor, at=at)
    return made


@transaction.atomic
def extend_request(*, request: RightsRequest, reason: str, actor: Actor, at: datetime) -> None:
    """Take more days to answer: once, with a reason, and before the deadline."""
    request = _lock_request(request)
    require(policies.can_answer_requests(actor, request.jurisdiction))
    if not (may := policies.is_extendable(request, at)):
        raise Refused(None, may.reason)
    request.is_extended, request.extension = True, reason
    request.due_on = request.jurisdiction.add_working_days(request.due_on, EXTENSION_DAYS)
    request.save()
    audit(_describe_step(request, "extended"), actor=actor, at=at)


@transaction.atomic
def answer_request(
    *,
    request: RightsRequest,
    outcome: str,
    answer: str,
    is_done: bool,
    answered_on: date | None = None,
    actor: Actor,
    at: datetime,
) -> None:
    """Answer a request, or correct its answer; what is granted and not done yet gets a deadline of its own.

    A corrected answer has its own day, and the earlier one stays. Only one that is not mailed says its `answered_on`.
    """
    request = _lock_request(request)
    place = request.jurisdiction
    require(policies.can_answer_requests(actor, place))
    if request.outcome and not request.text:
        raise Refused(None, _("Nothing of this request is kept any more."))
    day = (not request.email and answered_on) or place.day_of(at)
    _check_day("answered_on", day, place.day_of(at))
    if day < request.received_on:
        raise Refused("answered_on", _("This day is before the request was received."))
    is_new = (request.outcome, request.answer) != (outcome, answer)
    if request.outcome and is_new:
        request.earlier += f"{write_digits(request.answered_on)}, {request.get_outcome_display()}: {request.answer}\n"
    if is_new or not request.email or not request.answered_on:
        request.outcome, request.answer, request.answered_on = outcome, answer, day
    due_on = request.effect_due_on or place.add_working_days(request.answered_on, EFFECT_DAYS)
    request.effect_due_on = None if outcome == Outcome.DENIED or is_done else due_on
    request.save()
    audit(_describe_step(request, "answered"), actor=actor, at=at)


@transaction.atomic
def complete_request(*, request: RightsRequest, actor: Actor, at: datetime) -> None:
    """Say that what was granted is done."""
    request = _lock_request(request)
    require(policies.can_answer_requests(actor, request.jurisdiction))
    if not request.effect_due_on:
        return
    request.effect_due_on = None
    request.save()
    audit(_describe_step(request, "done"), actor=actor, at=at)


@transaction.atomic
def delete_request(*, request: RightsRequest, actor: Actor, at: datetime) -> None:
    """Delete a request that the office noted by mistake; one that a person sent is never deleted."""
    request = _lock_request(request)
    require(policies.can_answer_requests(actor, request.jurisdiction))
    if not (may := policies.is_deletable(request)):
        raise Refused(None, may.reason)
    trace = _describe_step(request, "deleted")
    request.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def clear_requests(*, requests: QuerySet[RightsRequest], actor: Actor, at: datetime) -> int:
    """Erase who made those of some requests that are closed, and all their words; return how many."""
    require(can_sweep_directories(actor))
    closed = requests.exclude(outcome="").filter(effect_due_on=None).exclude(text="")
    count = closed.update(email="", language="", text="", extension="", answer="", earlier="")
    if not count:
        return 0
    site = record.urn("site", record.site())
    audit(RightsRequestsCleared(tenant=site, subject=site, requests=count), actor=actor, at=at)
    return count


@transaction.atomic
def set_answer_days(*, jurisdiction: Jurisdiction, days: int, actor: Actor, at: datetime) -> None:
    """Set the working days that a place has to answer the requests that come from now on."""
    require(policies.can_answer_requests(actor, jurisdiction))
    RightsRules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"answer_days": days})
    audit(RightsRulesSet(tenant=jurisdiction.urn, subject=jurisdiction.urn, days=days), actor=actor, at=at)


def _check_day(name: str, day: date, today: date) -> None:
    if day > today:
        raise Refused(name, _("This day has not come yet."))
    if (today - day).days > KEPT_DAYS:
        raise Refused(name, _("This day is more than a year ago. Check its year."))


def _create_request(place: Jurisdiction, day: date, **values: Any) -> RightsRequest:
    due_on = place.add_working_days(day, queries.read_answer_days(place))
    return RightsRequest.objects.create(jurisdiction=place, received_on=day, due_on=due_on, **values)


def _lock_request(request: RightsRequest) -> RightsRequest:
    return lock_row(RightsRequest.objects.select_related("jurisdiction"), request.pk)


def _describe_step(request: RightsRequest, step: str) -> RightsRequestChanged:
    place = request.jurisdiction.urn
    return RightsRequestChanged(tenant=place, subject=place, request=request.public_id, step=step)
