"""Institutions, organisations of the mapping and networks of agents of change as the site search finds them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain

from django.db.models import Model, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.people.models import AgentNetwork, Institution, Organisation
from tequio.people.queries.directory import published_organisations
from tequio.record import queries as record


def findable_directory() -> Source:
    """Return how this room's things are found."""
    kinds = {
        "institution": (_("Institutions"), 3),
        "organisation": (_("Organisations"), 3),
        "network": (_("Networks of agents of change"), 3),
    }
    return Source(kinds=kinds, read=_read_documents, under=_urns_under, every=_all_urns)


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    ids: dict[str, list[str]] = {"institution": [], "organisation": [], "network": []}
    for name in map(parse, urns):
        ids[name.kind].append(name.id)
    if ids["institution"]:
        yield from map(
            _institution_document,
            _current_institutions().filter(public_id__in=ids["institution"]).select_related("jurisdiction"),
        )
    if ids["organisation"]:
        yield from map(_organisation_document, published_organisations().filter(public_id__in=ids["organisation"]))
    if ids["network"]:
        found = AgentNetwork.objects.filter(public_id__in=ids["network"])
        yield from map(_network_document, found.select_related("jurisdiction"))


def _urns_under(subject: str) -> Iterator[str]:
    name = parse(subject)
    if name.kind == "jurisdiction":
        place = {"jurisdiction__public_id": name.id}
        return chain(
            _list_urns("institution", Institution.objects.listed().filter(**place)),
            _list_urns("organisation", published_organisations().filter(**place)),
            _list_urns("network", AgentNetwork.objects.filter(**place)),
        )
    if name.kind == "institution":
        return iter([subject])
    return iter(())


def _all_urns() -> Iterator[str]:
    return chain(
        _list_urns("institution", _current_institutions()),
        _list_urns("organisation", published_organisations()),
        _list_urns("network", AgentNetwork.objects.all()),
    )


def _current_institutions() -> QuerySet[Institution]:
    return Institution.objects.listed().filter(merged_into__isnull=True)


def _list_urns(kind: str, found: QuerySet[Model]) -> Iterator[str]:
    ids = found.order_by("pk").values_list("public_id", flat=True)
    return (record.urn(kind, one) for one in ids.iterator())


def _institution_document(one: Institution) -> Document:
    place = one.jurisdiction
    # Whoever types its initials looks for it, before all that only mention it.
    title = one.name if one.short_name in one.name else f"{one.name} ({one.short_name})"
    text = "\n".join([*one.aliases, str(one.get_sector_display())])
    return Document(one.urn, "institution", place.urn, title, text, one.get_absolute_url(), place.pk, place.name)


def _organisation_document(one: Organisation) -> Document:
    """Find it by what it says of itself; never by its contact."""
    place = one.jurisdiction
    text = "\n".join([one.about, *one.topics, *one.group_names, one.framework])
    return Document(one.urn, "organisation", place.urn, one.name, text, one.get_absolute_url(), place.pk, place.name)


def _network_document(one: AgentNetwork) -> Document:
    place = one.jurisdiction
    return Document(one.urn, "network", place.urn, one.name, one.strategy, one.get_absolute_url(), place.pk, place.name)
