"""What follows from the facts of what is signed."""

from __future__ import annotations

from tequio.formalities.signing import events, queries
from tequio.jobs.actions import queue_letter
from tequio.kit.clock import now
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.people.models import Tenure
from tequio.web.letters import write_letter


def ask_for_signatures(heard: Heard) -> None:
    """Write to whoever holds the office, or the account, of a line that still waits."""
    lines = list(
        queries.waiting_lines().filter(instrument__public_id=parse(heard.subject).id).select_related("account")
    )
    if not lines:
        return
    instrument = lines[0].instrument
    place = instrument.jurisdiction
    held = Tenure.objects.in_force(on=place.day_of(now())).filter(office__in={one.office_id for one in lines})
    asked = [
        (each.user, [one for one in lines if one.office_id == each.office_id]) for each in held.select_related("user")
    ]
    asked += [(one.account, [one]) for one in lines if one.account]
    for user, own in asked:
        context = {"instrument": instrument, "lines": [(one, instrument.address("sign", one.order)) for one in own]}
        queue_letter(
            write_letter(to=user.email, template="formalities/signing/mail/sign", context=context, place=place)
        )


REACTIONS: Reactions = {
    events.InstrumentFrozen: [ask_for_signatures],
    events.InstrumentPrepared: [ask_for_signatures],
}
