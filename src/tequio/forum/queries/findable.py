"""What the urns of bodies stand for, and how bodies are found."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.forum.models import Body, Holder, Seat
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.record.queries import Resolved


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what bodies, seats and holders some urns name: those of public bodies."""
    urns = list(urns)
    if not any(_ids_of(kind, urns) for kind in ("body", "seat", "holder")):
        return {}
    seats = Seat.objects.filter(public_id__in=_ids_of("seat", urns), body__is_public=True)
    holders = Holder.objects.filter(public_id__in=_ids_of("holder", urns), seat__body__is_public=True)
    named: list[tuple[Body | Seat | Holder, Body]] = [
        *((one, one) for one in _bodies_by_urn(urns)),
        *((one, one.body) for one in seats.select_related("body__jurisdiction")),
        *((one, one.seat.body) for one in holders.select_related("seat__body__jurisdiction")),
    ]
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=body.jurisdiction.urn, subject=body.urn)
        for one, body in named
    }


def findable_bodies() -> Source:
    """Return how bodies are found by the site search."""
    return Source(
        kinds={"body": (_("Collegiate bodies"), 6)}, read=_read_bodies, under=_bodies_under, every=_every_body
    )


def _ids_of(kind: str, urns: Iterable[str]) -> list[str]:
    prefix = record.urn(kind, "")
    return [one.removeprefix(prefix) for one in urns if one.startswith(prefix)]


def _bodies_by_urn(urns: Iterable[str]) -> QuerySet[Body]:
    return Body.objects.filter(public_id__in=_ids_of("body", urns), is_public=True).select_related("jurisdiction")


def _read_bodies(urns: Iterable[str]) -> Iterator[Document]:
    for one in _bodies_by_urn(urns).prefetch_related("seats"):
        words = [one.short_name, one.purpose, one.tasks, *(seat.label for seat in one.seats.all())]
        text, place = "\n".join(filter(None, words)), one.jurisdiction
        yield Document(one.urn, "body", one.urn, one.name, text, one.get_absolute_url(), place.pk, place.name)


def _bodies_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "body" else [])


def _every_body() -> Iterator[str]:
    return (one.urn for one in Body.objects.filter(is_public=True).order_by("pk").iterator())
