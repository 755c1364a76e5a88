"""Reads of calls to civil society."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce, Concat
from django.http import Http404
from django.shortcuts import get_object_or_404

from tequio.formalities.correspondence.models import Letter, Stamp
from tequio.formalities.correspondence.vocab import LetterState
from tequio.forum import queries as bodies
from tequio.forum.floor.models import Agreement
from tequio.forum.joining.models import Appeal, Interest
from tequio.forum.joining.vocab import KEPT_DAYS
from tequio.forum.models import Body
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.people.queries import Officer, Request
from tequio.record import queries as record
from tequio.record.queries import Resolved


def public_appeals() -> QuerySet[Appeal]:
    """Return the calls that were published, and not withdrawn."""
    return Appeal.objects.filter(is_public=True, is_withdrawn=False).select_related("body__jurisdiction")


def open_appeals(on: date) -> QuerySet[Appeal]:
    """Return those whose form is open on a day."""
    return public_appeals().filter(Q(closes_on=None) | Q(closes_on__gte=on), body__dissolved_on=None)


def interests() -> QuerySet[Any]:
    """Return every expression of interest, with the keys of the agreement that took notice of it and of its answer.

    An agreement of its body takes notice where its item deals with it, or where its letter is among its papers.
    """
    own = Agreement.objects.standing().filter(session__body=OuterRef("appeal__body")).order_by("pk")
    noticing = own.filter(Q(item__matter=OuterRef("matter")) | Q(papers__letter=OuterRef("letter")))
    filed = Letter.objects.filter(state=LetterState.FILED).order_by("pk").values("pk")
    stamps = Stamp.objects.filter(Stamp.STANDING, letter=OuterRef("letter"), letter__is_public=True).order_by("on")
    found = Interest.objects.select_related("appeal__body__jurisdiction")
    return found.annotate(matter=Concat(Value(record.urn("interest", "")), "public_id")).annotate(
        noticed=Subquery(noticing.values("pk")[:1]),
        answered=Coalesce(
            Subquery(filed.filter(pk=OuterRef("answer"))[:1]), Subquery(filed.filter(answers=OuterRef("letter"))[:1])
        ),
        stamped_on=Subquery(stamps.values("on")[:1]),
    )


def listed_interests() -> QuerySet[Any]:
    """Return the register that everybody reads."""
    return interests().filter(is_listed=True)


def unnoticed_interests(body: Body) -> QuerySet[Any]:
    """Return those of the register of which a body has still to take notice, the oldest first."""
    return listed_interests().filter(appeal__body=body, noticed=None).order_by("dated_on", "pk")


def interests_owed(officer: Officer, at: datetime) -> QuerySet[Any]:
    """Return what waits to be entered or answered, for whoever leads its body; without a secretary, for the place."""
    mine = Q(appeal__body__in=bodies.bodies_led(officer, at))
    if bodies.keeps_place(officer, officer.jurisdiction_id):
        mine |= Q(appeal__body__secretary=None, appeal__body__jurisdiction=officer.jurisdiction_id)
    return interests().filter(mine, Q(is_listed=False) | Q(noticed__isnull=False, answered=None))


def find_expired(at: datetime) -> list[Interest]:
    """Return those that still hold something private after its last day."""
    held = Interest.objects.filter(
        ~Q(email="") | Q(is_listed=False), dated_on__lte=at.date() - timedelta(days=KEPT_DAYS)
    )
    found = held.select_related("appeal__body__jurisdiction")
    return [one for one in found if one.kept_until < one.appeal.body.jurisdiction.day_of(at)]


def find_appeal(request: Request, public_id: str) -> Appeal:
    """Return the call of an address, if its reader may see it; else raise Http404."""
    found = Appeal.objects.select_related("body__jurisdiction")
    appeal = get_object_or_404(found, body__jurisdiction=request.jurisdiction, public_id=public_id)
    if not (appeal.is_public or bodies.keeps(request.actor, appeal.body)):
        raise Http404
    return appeal


def find_interest(request: Request, public_id: str) -> Any:
    """Return the expression of interest of an address, if its reader may see it; else raise Http404."""
    interest = get_object_or_404(interests(), appeal__body__jurisdiction=request.jurisdiction, public_id=public_id)
    if not (interest.is_listed or bodies.keeps(request.actor, interest.appeal.body)):
        raise Http404
    return interest


def write_appeal(appeal: Appeal) -> tuple[str, str]:
    """Return the text of a call as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    said = {name: json_value(getattr(appeal, name)) for name in ("title", "text", "legal_basis", "closes_on", "reason")}
    return encode_document({"type": "appeal", "id": appeal.urn, "body": appeal.body.urn, **said})


def write_interest(interest: Interest) -> tuple[str, str]:
    """Return the same of a line of the register."""
    said = {
        name: json_value(getattr(interest, name)) for name in ("applicant", "signatories", "legal_basis", "dated_on")
    }
    return encode_document({"type": "interest", "id": interest.urn, "call": interest.appeal.urn, **said})


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what calls and lines of the register some urns name: the public ones."""
    asked, found = list(urns), {}
    told = Appeal.objects.filter(is_public=True).select_related("body__jurisdiction")
    for kind, rows in (("appeal", told.all), ("interest", listed_interests)):
        prefix = record.urn(kind, "")
        if ids := [name.removeprefix(prefix) for name in asked if name.startswith(prefix)]:
            for one in rows().filter(public_id__in=ids):
                place = getattr(one, "appeal", one).body.jurisdiction
                found[one.urn] = Resolved(str(one), one.get_absolute_url(), tenant=place.urn, subject=one.urn)
    return found
