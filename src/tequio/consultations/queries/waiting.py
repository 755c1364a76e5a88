"""What people said and nobody has answered yet (C18)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Count, Min
from django.utils.translation import gettext as _

from tequio.consultations.models import Consultation
from tequio.contributions.models import Contribution, thread_url
from tequio.kit.cache import cached_in_pages
from tequio.kit.slot import Slot
from tequio.people.models import Jurisdiction
from tequio.record import queries as record


@dataclass(frozen=True)
class Unanswered:
    """A public thing that waits: `what` it lacks, `count` of them, the oldest `since` a day. `call` is a urn.

    A line that names the urn of a `thing` stands for its comments too.
    """

    what: Any
    title: str
    url: str
    since: date
    call: str = ""
    count: int = 1
    thing: str = ""


# Filled by the subjects: what waits in a place, or only in one of its calls; one query.
unanswered: Slot[[Jurisdiction, Consultation | None], Sequence[Unanswered]] = Slot("consultations.unanswered")


@cached_in_pages
def list_unanswered(place: Jurisdiction, at: datetime, call: Consultation | None = None) -> list[Unanswered]:
    """Return all that waits in a place, or in one of its calls, the oldest first."""
    found = [one for answer in unanswered.ask(place, call) for one in answer]
    told = {one.thing for one in found}
    found += [one for one in _find_comments(place, call) if one.thing not in told]
    found += _find_silent_calls(place, place.day_of(at), call)
    return sorted(found, key=lambda one: (one.since, one.title))


def _find_silent_calls(place: Jurisdiction, today: date, call: Consultation | None) -> Iterator[Unanswered]:
    found = place.consultations.without_results(on=today)
    for one in found.filter(pk=call.pk) if call else found:
        yield Unanswered(_("Closed, without results"), one.title, one.get_absolute_url(), one.closes_on, one.urn)


def _find_comments(place: Jurisdiction, call: Consultation | None) -> Iterator[Unanswered]:
    """Yield a line for each public thing whose comments wait; their words stay on its page."""
    waiting = Contribution.objects.without_error_reports().waiting().filter(thread__jurisdiction=place)
    if call:
        waiting = waiting.filter(thread__subject=call.urn)
    named = waiting.order_by().values_list("thread__thing", "thread__purpose", "thread__subject")
    rows = list(named.annotate(Count("pk"), Min("submitted_at")))
    public = record.resolve(row[0] for row in rows) if rows else {}
    for thing, purpose, subject, count, oldest in rows:
        if thing in public:
            url = thread_url(place, thing, purpose=purpose)
            yield Unanswered(
                _("Comments without an answer"), public[thing].title, url, place.day_of(oldest), subject, count, thing
            )
