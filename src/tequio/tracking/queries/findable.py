"""Accepted evidence as the site search finds it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import SYSTEM
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.tracking.models import Evidence
from tequio.tracking.queries.evidence import evidence_visible_to


def findable_evidence() -> Source:
    """Return how this room's things are found."""
    return Source(kinds={"evidence": (_("Evidence"), 5)}, read=_read_documents, under=_urns_under, every=_all_urns)


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    ids = [parse(name).id for name in urns]
    if ids:
        yield from map(_search_document, evidence_visible_to(SYSTEM).filter(public_id__in=ids))


def _urns_under(subject: str) -> Iterator[str]:
    name = parse(subject)
    if name.kind not in ("plan", "commitment"):
        return iter(())
    above = "milestone__commitment__plan" if name.kind == "plan" else "milestone__commitment"
    return _list_urns(Evidence.objects.filter(**{f"{above}__public_id": name.id}))


def _all_urns() -> Iterator[str]:
    return _list_urns(evidence_visible_to(SYSTEM))


def _list_urns(found: QuerySet[Evidence]) -> Iterator[str]:
    ids = found.order_by("pk").values_list("public_id", flat=True)
    return (record.urn("evidence", one) for one in ids.iterator())


def _search_document(piece: Evidence) -> Document:
    leaf = piece.milestone
    text = f"{piece.get_kind_display()}\n{piece.credit}"
    place = leaf.commitment.plan.jurisdiction_id
    url = f"{leaf.get_absolute_url()}#evidence"
    return Document(piece.urn, "evidence", leaf.commitment.urn, piece.title, text, url, place, leaf.short)
