"""Consultations and surveys as they invite: the head of a page, and what «Take part» lists."""

from __future__ import annotations

from datetime import date
from typing import Any

from django.db.models import OuterRef, QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from tequio.consultations.models import Consultation
from tequio.consultations.queries.calls import find_open_surveys
from tequio.consultations.vocab import State
from tequio.kit.aspect import Invitation, Outcome, take_first
from tequio.people.models import Jurisdiction
from tequio.questionnaires import vocab as asking
from tequio.questionnaires.queries import estimate_seconds
from tequio.web.process import Process, Status, address_calendar, say_day, say_effort, say_span, say_term


def describe_process(call: Consultation, today: date) -> Process:
    """Return the head of its page."""
    status = Status.CANCELLED if call.is_withdrawn else Status(call.stage_on(today))
    after = {Status.CLOSED: _("It has no results yet."), Status.CONCLUDED: _("Its results are here.")}.get(status)
    term = _("It closed on %(day)s.") % {"day": say_day(call.closes_on, today)}
    if call.is_withdrawn:
        return Process(_("Public consultation"), call.title, call.urn, status, "", call.purpose)
    return Process(
        what=_("Public consultation"),
        title=call.title,
        subject=call.urn,
        status=status,
        sentence=f"{term} {after}" if after else say_term(call.opens_on, call.closes_on, today),
        lede="" if call.is_concluded else call.purpose,
        phases=[
            (_("People take part"), say_span(call.opens_on, call.closes_on, today)),
            (_("The answers are read"), ""),
            (_("Results and decision"), say_day(call.concluded_on, today) if call.concluded_on else ""),
        ],
        done={Status.CLOSED: 1, Status.CONCLUDED: 3}.get(status, 0),
        calendar_url=address_calendar(call.jurisdiction.slug, call.public_id),
    )


def say_call_effort(call: Consultation) -> str:
    """Say how long its questionnaire takes; one query."""
    return say_effort(_with_seconds(Consultation.objects.filter(pk=call.pk)).values_list("seconds", flat=True).get())


def invite_to_calls(calls: QuerySet[Consultation], place: Jurisdiction | None, order: str) -> list[Invitation]:
    """Invite to the first of some public calls."""
    found = _with_seconds(calls.filter(state=State.PUBLIC)).select_related("questionnaire")
    return [_invite(one) for one in take_first(found, place, order, "pk")]


def invite_to_surveys(place: Jurisdiction | None, _on: date) -> list[Invitation]:
    """Invite to the questionnaires that anybody may answer without a call."""
    found = find_open_surveys(None).annotate(seconds=estimate_seconds(OuterRef("pk")))
    return [
        Invitation(
            pgettext("invitation", "Survey"),
            one.title,
            one.get_absolute_url(),
            None,
            one.urn,
            place=one.jurisdiction,
            verb=pgettext("invitation", "Answer"),
            takes=say_effort(one.seconds),
        )
        for one in take_first(found, place, "-pk")
    ]


def tell_last_decision(place: Jurisdiction | None) -> list[Outcome]:
    """Tell what was decided after the last consultation that has results."""
    found = take_first(Consultation.objects.filter(state=State.CONCLUDED), place, "-concluded_on", "-pk")
    return [
        Outcome(
            _("Public consultation"),
            one.title,
            one.get_absolute_url(),
            one.concluded_on or one.closes_on,
            one.jurisdiction,
            one.results.get("decision", ""),
            _("See what was decided"),
        )
        for one in found[:1]
    ]


def _with_seconds(calls: QuerySet[Consultation]) -> QuerySet[Any]:
    return calls.annotate(seconds=estimate_seconds(OuterRef("questionnaire")))


def _invite(call: Any) -> Invitation:
    is_asking = call.questionnaire and call.questionnaire.state == asking.State.OPEN
    if is_asking:
        verb, takes = pgettext("invitation", "Answer"), say_effort(call.seconds)
    elif call.takes_proposals:
        verb, takes = _("Propose something"), say_effort(None)
    else:
        verb, takes = _("See how to take part"), " · ".join(call.channel_names)
    said = _("Public consultation"), call.title, call.get_absolute_url(), call.closes_on, call.urn
    return Invitation(*said, place=call.jurisdiction, verb=verb, takes=takes, on=call.opens_on)
