"""A body as Popolo (popoloproject.com/specs): a list for each class, joined by urns. Persons are roles."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

from tequio.forum.floor.models import Attendee, Step, Vote
from tequio.forum.floor.queries import standing_votes
from tequio.forum.floor.vocab import Ballot, StepKind
from tequio.forum.models import Body, Holder, Seat
from tequio.forum.queries.text import name_urn, tell_day
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import SessionState
from tequio.kit.event import json_value
from tequio.people.vocab import Sex

Thing = dict[str, Any]
Address = Callable[[str], str]

_GENDERS: Mapping[str, str] = {Sex.WOMEN: "female", Sex.MEN: "male", Sex.OTHER: "other"}
_CANCELLED = (SessionState.CANCELLED, SessionState.NOT_HELD)


def write_popolo(body: Body, address: Address) -> dict[str, list[Thing]]:
    """Return a public body with its seats, members, sessions, votes and interventions; `address` makes a path whole."""
    seats = list(body.seats.select_related("institution__merged_into").prefetch_related("holders"))
    sessions = {one.pk: one for one in body.sessions.exclude(state=SessionState.DRAFT).order_by("starts_at", "pk")}
    noted = Step.objects.filter(session__body=body, is_struck=False, kind__in=(StepKind.ARRIVAL, StepKind.INTERVENTION))
    steps = list(noted.select_related("attendee__holder").order_by("session_id", "number"))
    came: dict[int, dict[str, Attendee]] = defaultdict(dict)
    for step in steps:
        if step.attendee:
            came[step.session_id][step.attendee.key] = step.attendee
    known = {one.holder_id for there in came.values() for one in there.values()}
    holders = [one for seat in seats for one in seat.holders.all() if one.since or one.pk in known]
    votes = list(standing_votes().filter(session__body=body))
    return {
        "organizations": list(_write_organizations(body, seats, address)),
        "posts": [_write_post(one) for one in seats],
        "persons": [{"id": one.urn, "name": one.title, "gender": _GENDERS.get(one.sex)} for one in holders],
        "memberships": [_write_membership(one) for one in holders if one.since],
        "events": [_write_event(one, came[key], address) for key, one in sessions.items()],
        "motions": [_write_motion(one) for one in votes],
        "vote_events": [_write_vote_event(one, seats, came[one.session_id]) for one in votes],
        "speeches": [
            _write_speech(one, sessions[one.session_id]) for one in steps if one.kind == StepKind.INTERVENTION
        ],
    }


def _write_instant(at: datetime | None) -> str | None:
    return f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}" if at else None


def _write_organizations(body: Body, seats: list[Seat], address: Address) -> Iterator[Thing]:
    for one in filter(None, [body, body.parent]):
        yield {
            "id": one.urn,
            "name": one.name,
            "other_names": [{"name": one.short_name}] if one.short_name else [],
            "classification": one.kind,
            "description": one.purpose or None,
            "parent_id": name_urn(one.parent),
            "founding_date": json_value(one.founded_on),
            "dissolution_date": json_value(one.dissolved_on),
            "links": [{"url": address(one.get_absolute_url())}],
        }
    for institution in dict.fromkeys(seat.institution for seat in seats if seat.institution):
        ended = {"dissolution_date": json_value(day)} if (day := institution.current.ended_on) else {}
        yield {"id": institution.urn, "name": institution.name, "classification": institution.sector} | ended


def _write_post(seat: Seat) -> Thing:
    return {
        "id": seat.urn,
        "label": seat.label,
        "role": "chair" if seat.presides else "facilitator" if seat.facilitates else "member",
        "organization_id": seat.body.urn,
        "start_date": json_value(seat.starts_on),
        "end_date": json_value(seat.ends_on),
    }


def _write_membership(holder: Holder) -> Thing:
    seat = holder.seat
    ends = filter(None, [tell_day(seat, holder.ended_at), holder.term_ends_on, seat.ends_on])
    return {
        "id": f"{holder.urn}#membership",
        "role": holder.capacity,
        "person_id": holder.urn,
        "organization_id": seat.body.urn,
        "post_id": seat.urn,
        "on_behalf_of_id": name_urn(seat.institution),
        "start_date": json_value(tell_day(seat, holder.since)),
        "end_date": json_value(min(ends, default=None)),
    }


def _write_event(session: Session, came: Mapping[str, Attendee], address: Address) -> Thing:
    return {
        "id": session.urn,
        "name": str(session),
        "description": session.objective or None,
        "classification": session.kind,
        "status": "cancelled" if session.state in _CANCELLED else "confirmed",
        "organization_id": session.body.urn,
        "start_date": _write_instant(session.opened_at or session.starts_at),
        "end_date": _write_instant(session.closed_at),
        "location": session.venue or None,
        "attendees": [{"id": name_urn(one.holder), "name": one.title} for one in came.values()],
        "sources": [{"url": address(session.get_absolute_url())}],
    }


def _write_outcome(vote: Vote) -> Thing:
    session = vote.session
    result = "pass" if vote.is_approved else "fail"
    return {"organization_id": session.body.urn, "legislative_session_id": session.urn, "result": result}


def _time_in(session: Session, at: datetime | None) -> str | None:
    """Write when something happened in a session; the act of one that was told afterwards does not say it."""
    return None if session.is_retold else _write_instant(at)


def _write_motion(vote: Vote) -> Thing:
    said = {"id": f"{vote.urn}#motion", "text": vote.question, "classification": vote.purpose}
    return said | {"requirement": vote.frozen["majority"]} | _write_outcome(vote)


def _write_vote_event(vote: Vote, seats: list[Seat], came: Mapping[str, Attendee]) -> Thing:
    """Write a vote: who voted how only where that was said aloud. A casting vote shows in the result alone."""
    votes = [
        {
            "vote_event_id": vote.urn,
            "voter_id": name_urn(came[vote.frozen["by"][seat.public_id]].holder),
            "group_id": name_urn(seat.institution),
            "option": option,
        }
        for seat in seats
        if (option := vote.ballots.get(seat.public_id))
    ]
    counts = [{"option": one, "value": getattr(vote, one)} for one in Ballot.values]
    return _write_outcome(vote) | {
        "id": vote.urn,
        "motion_id": f"{vote.urn}#motion",
        "classification": vote.method,
        "end_date": _time_in(vote.session, vote.closed_at),
        "counts": [*counts, {"option": "not voting", "value": len(vote.frozen["recused"])}],
        "votes": votes,
    }


def _write_speech(step: Step, session: Session) -> Thing:
    return {
        "id": f"{session.urn}#step-{step.number}",
        "type": "speech",
        "creator_id": name_urn(step.attendee.holder) if step.attendee else None,
        "attribution_text": step.attendee.title if step.attendee else None,
        "text": step.text,
        "date": _time_in(session, step.when),
        "position": step.number,
        "event_id": session.urn,
    }
