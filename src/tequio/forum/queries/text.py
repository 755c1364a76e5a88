"""The public text of a body, which each of its facts cites. It holds posts, never a name, a sex or an address."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db.models import Prefetch, QuerySet

from tequio.forum.models import Body, Holder, Seat
from tequio.forum.vocab import PROCEDURE
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value


def read_bodies() -> QuerySet[Body]:
    """Return every body, with what its text tells but for its holders."""
    found = Body.objects.select_related("jurisdiction", "parent__jurisdiction", "commitment", "secretary")
    return found.prefetch_related("joined", Prefetch("seats", Seat.objects.select_related("institution")))


def name_urn(thing: Any) -> str | None:
    """Return the urn of something, if there is any."""
    return thing.urn if thing else None


def describe_procedure(body: Body) -> dict[str, Any]:
    """Return how a body decides, as programs read it."""
    return {name: json_value(getattr(body, name)) for name in PROCEDURE}


def describe_seats(body: Body) -> list[dict[str, Any]]:
    """Return all the seats that a body has had, as programs read them."""
    plain = ("label", "sector", "presides", "facilitates", "counts", "has_vote", "starts_on", "ends_on")
    urns = {one.pk: one.urn for one in body.seats.all()}
    return [
        {"urn": one.urn, "institution": name_urn(one.institution)}
        | {name: json_value(getattr(one, name)) for name in plain}
        | ({"passed_to": urns[one.passed_to_id]} if one.passed_to_id else {})
        for one in body.seats.all()
    ]


def tell_day(seat: Seat, at: datetime | None) -> date | None:
    """Return the day of an instant where a seat's body meets."""
    return seat.body.jurisdiction.day_of(at) if at else None


def _describe_holder(holder: Holder) -> dict[str, Any]:
    plain = ("capacity", "title", "state", "term_ends_on", "renewals", "end_reason")
    naming = ("letter_number", "named_on", "named_by", "basis", "reason")
    return {name: json_value(getattr(holder, name)) for name in (*plain, *naming)} | {
        "id": holder.urn,
        "seat": holder.seat.urn,
        "since_on": json_value(tell_day(holder.seat, holder.since)),
        "ended_on": json_value(tell_day(holder.seat, holder.ended_at)),
    }


def describe_body(body: Body) -> dict[str, Any]:
    """Return what everybody reads of a body, as the database has it now."""
    body = read_bodies().prefetch_related("seats__holders").get(pk=body.pk)
    plain = ("kind", "name", "short_name", "purpose", "tasks", "founded_on", "dissolved_on", "changes")
    return {
        "type": "body",
        "id": body.urn,
        **{name: json_value(getattr(body, name)) for name in plain},
        **{name: name_urn(getattr(body, name)) for name in ("jurisdiction", "parent", "commitment", "secretary")},
        "joined": sorted(one.urn for one in body.joined.all()),
        "procedure": describe_procedure(body),
        "seats": describe_seats(body),
        "members": [_describe_holder(one) for seat in body.seats.all() for one in seat.holders.all()],
    }


def write_text(body: Body) -> tuple[str, str]:
    """Return the public text of a body as canonical JSON, and its SHA-256 in hex."""
    return encode_document(describe_body(body))
