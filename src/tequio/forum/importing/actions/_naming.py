"""The holders and letters that an act names: those that are here already, or new ones."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from tequio.formalities.correspondence import actions as correspondence
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.correspondence.queries import find_by_number, offer_letters
from tequio.forum import actions as bodies
from tequio.forum.importing.queries.seating import is_same_name
from tequio.forum.models import Holder, Seat
from tequio.forum.sessions.models import Session
from tequio.kit.policy import Refused

Row = Mapping[str, Any]


def list_known(session: Session, number: str, by: Row) -> QuerySet[Letter]:
    """Return the letters of the register with a number, of those that whoever imports may read."""
    return find_by_number(session.jurisdiction, number).filter(pk__in=offer_letters(by["actor"], session.jurisdiction))


def take_letter(session: Session, row: Row, by: Row) -> Letter:
    """Return the letter of the register with that number and day, as it is; or write it down, stamped and public."""
    for known in list_known(session, row["number"], by):
        if None in (known.dated_on, row["dated_on"]) or known.dated_on == row["dated_on"]:
            return known
    values = {name: row[name] for name in ("number", "subject", "sender", "addressee", "dated_on")}
    letter = correspondence.register_letter(jurisdiction=session.jurisdiction, values=values, is_other=True, **by)
    if row["received_on"]:
        stamp = {"office": row["received_by"], "on": row["received_on"], "time": row["received_at"]}
        try:
            correspondence.stamp_letter(letter=letter, values=stamp, **by)
        except Refused as refusal:
            raise Refused("received_by" if refusal.field == "office" else "received_on", refusal.reason) from None
    return correspondence.WORKFLOW.publish(item=letter, **by)


def take_holder(session: Session, row: Row, by: Row) -> Holder:
    """Return who held a place on the day of a session; where nobody did, add her for that day alone."""
    seat, capacity = _find_seat(session, row)
    place = session.jurisdiction
    for holder in seat.holders.filter(capacity=capacity):
        if holder.sits_at(session.starts_at, place):
            return _check_name(holder, row)
    day = place.day_of(session.starts_at)
    values = {"title": row["title"], "name": row["name"], "since": session.starts_at, "term_ends_on": day}
    holder = bodies.seat_holder(seat=seat, values=values | {"capacity": capacity}, **by)
    return end_with_day(session, holder, by)


def end_with_day(session: Session, holder: Holder, by: Row) -> Holder:
    """Let somebody leave her seat after the day of a session, so that an old act names nobody a member of today."""
    place = session.jurisdiction
    day = place.day_of(session.starts_at)
    if holder.ended_at is None and day < place.day_of(by["at"]):
        reason = _("Only the minutes of that day say that they held the seat.")
        return bodies.vacate_seat(holder=holder, reason=reason, on=day + timedelta(days=1), **by)
    return holder


def take_substitute(session: Session, row: Row, letter: Letter | None, by: Row) -> Holder:
    """Return the substitute whom a letter names, waiting unless she is accredited; another's nomination stays."""
    seat, capacity = _find_seat(session, row)
    holders = list(seat.holders.filter(capacity=capacity))
    named = [one for one in holders if letter and one.letter_id == letter.pk]
    if waiting := next((one for one in named if one.is_waiting), None):
        return _check_name(waiting, row)
    if letter is None or named or any(one.is_waiting for one in holders):
        return take_holder(session, row, by)
    return bodies.nominate_substitute(
        seat=seat, letter=letter, values={"title": row["title"], "name": row["name"]}, **by
    )


def _find_seat(session: Session, row: Row) -> tuple[Seat, str]:
    public_id, _colon, capacity = row["who"].partition(":")
    return session.body.seats.get(public_id=public_id), capacity


def _check_name(holder: Holder, row: Row) -> Holder:
    if holder.name and row["name"] and not is_same_name(holder.name, row["name"]):
        words = _("On that day this seat was held by %(name)s. If it is the same person, leave the name empty.")
        raise Refused("name", words % {"name": holder.name})
    return holder
