"""The mail that applicants get."""

from __future__ import annotations

from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.practices.applications import events, queries
from tequio.practices.events import CallCancelled, CallCorrected, CallExtended, CallPublished
from tequio.practices.queries import calls
from tequio.record.queries import entries_of
from tequio.web.letters import write_letter


def tell_applicant(heard: Heard) -> None:
    """Send the receipt of an application, of its withdrawal, or of what was decided on it."""
    found = queries.applications().filter(public_id=parse(heard.subject).id).first()
    if found and found.account:
        call, news = found.call, heard.type.rpartition("-")[2]
        told = {"application": found, "call": call, "news": news, "when": call.say_instant(heard.at, with_seconds=True)}
        queue_letter(
            write_letter(
                to=found.account.email, template="practices/mail/application", context=told, place=call.jurisdiction
            )
        )


def tell_of_change(heard: Heard) -> None:
    """Write, once to each, to whoever has an application or a draft in a call that changed."""
    call = calls().filter(public_id=parse(heard.subject).id).first()
    if call and call.changes:
        told = {"call": call, "change": call.changes[-1]}
        for address in set(call.applications.exclude(account=None).values_list("account__email", flat=True)):
            queue_letter(
                write_letter(to=address, template="practices/mail/call_changed", context=told, place=call.jurisdiction)
            )


def tell_of_return(heard: Heard) -> None:
    """Do the same when a call is published again. Its first publication may be heard late, and changes nothing."""
    if entries_of(heard.subject).filter(event_id=heard.id, seq__gt=1).exists():
        tell_of_change(heard)


REACTIONS: Reactions = {
    events.ApplicationSubmitted: [tell_applicant],
    events.ApplicationWithdrawn: [tell_applicant],
    events.ApplicationAdmitted: [tell_applicant],
    events.ApplicationRejected: [tell_applicant],
    CallCorrected: [tell_of_change],
    CallExtended: [tell_of_change],
    CallCancelled: [tell_of_change],
    CallPublished: [tell_of_return],
}
