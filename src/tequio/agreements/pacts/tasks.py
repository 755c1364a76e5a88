"""What happens to agreements as days pass."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta

from tequio.agreements.pacts import actions
from tequio.agreements.pacts.models import Pact, PactParty
from tequio.agreements.pacts.queries.owing import Reach
from tequio.agreements.pacts.vocab import PactState
from tequio.formalities.signing.models import Instrument
from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import daily
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.part import leads_on
from tequio.kit.policy import Denied, Refused
from tequio.notices.queries import rule_of
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


def notice_closed_sheet(instrument: Instrument) -> None:
    """Leave to a job what follows from the last signature of an agreement: nothing may undo that signature."""
    if instrument.about.startswith(record.urn("pact", "")):
        enact_addendum.enqueue(instrument_id=instrument.pk)


@job()
def enact_addendum(instrument_id: int) -> None:
    """Put in force an addendum that every party signed. If it cannot be, its page tells the coordination why."""
    for addendum in Pact.objects.filter(instrument=instrument_id, state=PactState.SIGNING).exclude(amends=None):
        with suppress(Denied, Refused):
            actions.WORKFLOW.publish(item=addendum, actor=SYSTEM, at=now())


@job()
def expire_pacts() -> None:
    """End the agreements whose term is over."""
    at = now()
    for pact in Pact.objects.filter(state=PactState.IN_FORCE, ends_on__lte=at.date()):
        actions.expire_pact(pact=pact, actor=SYSTEM, at=at)


@job()
def remind_allies() -> None:
    """Remind the parties that have no desk, by the rule with which their place reminds its offices."""
    at = now()
    parties = PactParty.objects.filter(pact__state=PactState.IN_FORCE).select_related("institution", "organisation")
    for place in Jurisdiction.objects.filter(pacts__state=PactState.IN_FORCE).distinct():
        rule, today = rule_of(place), place.day_of(at)
        if rule.is_on and place.is_working_day(today) and leads_on(f"/{place.slug}/convenios/"):
            reach, until = Reach(place, today), today + timedelta(days=rule.days_before)
            for party in parties.filter(pact__jurisdiction=place):
                if mails := reach.find_mails(party):
                    actions.remind_party(party=party, mails=mails, until=until, actor=SYSTEM, at=at)


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur: the first, once the day has begun in all of Mexico."""
    zone = "America/Mexico_City"
    return [Appointment(expire_pacts, daily("02:05", zone=zone)), Appointment(remind_allies, daily("08:15", zone=zone))]
