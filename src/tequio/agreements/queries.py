"""Reads of pledges."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.db.models.functions import Coalesce
from django.utils.translation import gettext_lazy as _

from tequio.agreements.models import Pledge, PledgeQuerySet, Practice
from tequio.agreements.vocab import State
from tequio.catalogue.models import Dataset
from tequio.catalogue.queries.citing import Citation, leads_to, name_addresses
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.proactive import Progress
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.plans.models import Commitment
from tequio.record import queries as record
from tequio.record.queries import Resolved


def pledges() -> PledgeQuerySet:
    """Return every pledge, with what its page and its lists show."""
    found = Pledge.objects.select_related("jurisdiction", "institution", "heir", "commitment__plan__jurisdiction")
    return found.prefetch_related("practices").with_progress()


def published_pledges() -> PledgeQuerySet:
    """Return the pledges of the public board."""
    return pledges().filter(state=State.PUBLISHED)


def pledges_for(actor: Actor, jurisdiction: Jurisdiction) -> PledgeQuerySet:
    """Return the pledges of a place whose page an actor may see."""
    found = pledges().filter(jurisdiction=jurisdiction)
    return found if coordinates(actor, jurisdiction) else found.exclude(state=State.DRAFT)


def count_pledges(jurisdiction: Jurisdiction, commitment: Commitment | None = None) -> dict[str, int]:
    """Count who pledged, their practices, the published and the unreported ones; of one commitment, if given."""
    found = Practice.objects.filter(pledge__jurisdiction=jurisdiction, pledge__state=State.PUBLISHED)
    found = found.filter(pledge__commitment=commitment) if commitment else found
    return found.aggregate(
        institutions=Count(Coalesce("pledge__institution__merged_into", "pledge__institution"), distinct=True),
        practices=Count("pk"),
        published=Count("pk", filter=Q(progress=Progress.PUBLISHED)),
        unreported=Count("pk", filter=Q(reported_on=None)),
    )


def public_practices() -> QuerySet[Practice]:
    """Return the practices of the public board, as `kit.proactive.pledged_practices` promises them."""
    found = Practice.objects.filter(pledge__state=State.PUBLISHED).select_related(
        "pledge__jurisdiction", "pledge__institution"
    )
    body = Coalesce("pledge__institution__merged_into", "pledge__institution")
    return found.annotate(body=body).order_by("pledge_id", "number")


def write_text(pledge: Pledge) -> tuple[str, str]:
    """Return the public text of a pledge as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    told: dict[str, Any] = {
        "type": "pledge",
        "id": pledge.urn,
        "jurisdiction": pledge.jurisdiction.urn,
        "institution": pledge.institution.urn,
        "topic": pledge.topic,
        "signed_on": json_value(pledge.signed_on),
        "signatory": pledge.signatory,
        "commitment": pledge.commitment.urn if pledge.commitment else None,
        "practices": [one.public_data for one in pledge.practices.all()],
    }
    return encode_document(told)


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what pledges some urns name: the public ones."""
    prefix = record.urn("pledge", "")
    if not (asked := [name for name in urns if name.startswith(prefix)]):
        return {}
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _pledges_by_urn(asked).exclude(state=State.DRAFT)
    }


def cite_dataset(dataset: Dataset) -> list[Citation]:
    """Return the public pledges of its place that say of a practice that it can be seen in a dataset."""
    standing = Q(pledge__state=State.PUBLISHED, pledge__jurisdiction=dataset.jurisdiction_id)
    found = Practice.objects.filter(leads_to(dataset), standing)
    return [
        Citation(_("A practice that was pledged"), f"{one.title} ({one.pledge})", one.pledge.get_absolute_url())
        for one in found.select_related("pledge__jurisdiction", "pledge__institution").order_by("pledge_id", "number")
    ]


def list_practices(pledge: Pledge) -> list[tuple[Practice, str]]:
    """Return each practice with the words of its link: the title of a dataset, or else the address."""
    practices = pledge.practices.all()
    titles = name_addresses(pledge.jurisdiction, (one.url for one in practices))
    return [(one, titles.get(one.url, one.url)) for one in practices]


def findable_pledges() -> Source:
    """Return how pledges are found by the site search."""
    return Source(kinds={"pledge": (_("Pledges"), 6)}, read=_read_documents, under=_urns_under, every=_all_urns)


def _pledges_by_urn(urns: Iterable[str]) -> PledgeQuerySet:
    prefix = record.urn("pledge", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return Pledge.objects.filter(public_id__in=ids).select_related("jurisdiction", "institution")


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _pledges_by_urn(urns).filter(state=State.PUBLISHED).prefetch_related("practices"):
        text, place = "\n".join(practice.title for practice in one.practices.all()), one.jurisdiction
        yield Document(one.urn, "pledge", one.urn, str(one), text, one.get_absolute_url(), place.pk, place.name)


def _urns_under(subject: str) -> Iterator[str]:
    return iter([subject] if parse(subject).kind == "pledge" else [])


def _all_urns() -> Iterator[str]:
    return (one.urn for one in Pledge.objects.filter(state=State.PUBLISHED).order_by("pk").iterator())
