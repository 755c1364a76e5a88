"""Published evaluations as the site search finds them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.tracking.evaluations.models import Evaluation
from tequio.tracking.evaluations.queries.evaluations import published_evaluations


def findable_evaluations() -> Source:
    """Return how evaluations are found."""
    return Source(kinds={"evaluation": (_("Evaluations"), 5)}, read=_read_documents, under=_urns_under, every=_all_urns)


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    ids = [parse(name).id for name in urns]
    if ids:
        found = published_evaluations().filter(public_id__in=ids)
        yield from map(_search_document, found.prefetch_related("criteria"))


def _urns_under(subject: str) -> Iterator[str]:
    name = parse(subject)
    if name.kind not in ("plan", "commitment"):
        return iter(())
    above = "commitment__plan" if name.kind == "plan" else "commitment"
    return _list_urns(Evaluation.objects.filter(**{f"{above}__public_id": name.id}))


def _all_urns() -> Iterator[str]:
    return _list_urns(published_evaluations())


def _list_urns(found: QuerySet[Evaluation]) -> Iterator[str]:
    ids = found.order_by("pk").values_list("public_id", flat=True)
    return (record.urn("evaluation", one) for one in ids.iterator())


def _search_document(one: Evaluation) -> Document:
    held = one.commitment
    text = "\n".join([one.thing, one.findings, *(criterion.name for criterion in one.criteria.all())])
    place = held.plan.jurisdiction_id
    return Document(one.urn, "evaluation", held.urn, one.title, text, one.get_absolute_url(), place, held.title)
