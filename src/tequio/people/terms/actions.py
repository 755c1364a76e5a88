"""A place says on which day a word changed there."""

from __future__ import annotations

from datetime import date, datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_source
from tequio.people import policies
from tequio.people.models import Jurisdiction
from tequio.people.terms.events import TermDaySet
from tequio.people.terms.models import TermDay
from tequio.people.vocab import TERMS
from tequio.record.actions import record


@transaction.atomic
def set_term_day(
    *,
    jurisdiction: Jurisdiction,
    term: str,
    since: date | None,
    source: str,
    source_url: str = "",
    actor: Actor,
    at: datetime,
) -> TermDay:
    """Publish the first day of a new word in a place; without a day, that the old one goes on."""
    place = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_change_jurisdiction(actor, place))
    if term not in TERMS or not TERMS[term].is_local:
        raise Refused("term", _("Choose one of the list."))
    source, source_url = take_source(source, source_url)
    last = TermDay.objects.filter(jurisdiction=place, term=term).first()
    if last and (last.since, last.source, last.source_url) == (since, source, source_url):
        return last
    made = TermDay.objects.create(
        jurisdiction=place, term=term, since=since, source=source, source_url=source_url, set_on=place.day_of(at)
    )
    place.term_days[term] = json_value(since)
    place.save(update_fields=["term_days"])
    fact = TermDaySet(
        tenant=place.urn,
        subject=place.urn,
        statement=made.urn,
        term=term,
        since=since,
        source=hash_text(source),
        source_url=source_url and hash_text(source_url),
    )
    record(fact, actor=actor, at=at)
    return made
