"""Reads of reports: they touch no request, so they cost the same however many were counted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.diagnostics.requests.models import RequestReport, RequestTally
from tequio.diagnostics.requests.vocab import ReportState
from tequio.kit.actor import Actor
from tequio.kit.bounds import Bounds, bound_count
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.suppression import LEAST
from tequio.kit.urn import parse
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.record import queries as record
from tequio.record.queries import Resolved


@dataclass(frozen=True)
class RankedTopic:
    """A topic as a report tells it: its count is rounded, and None where it is too small to be told."""

    name: str
    count: int | None
    url: str
    words: list[str]
    people: Bounds | None = None  # what its count stands for


def every_report() -> QuerySet[RequestReport]:
    """Return every report."""
    return RequestReport.objects.select_related("jurisdiction")


def published_reports() -> QuerySet[RequestReport]:
    """Return the reports of the public list."""
    return every_report().filter(state=ReportState.PUBLISHED)


def with_tallies(reports: QuerySet[RequestReport]) -> QuerySet[RequestReport]:
    """Return reports with their figures."""
    tallies = RequestTally.objects.select_related("institution__merged_into", "institution__jurisdiction")
    return reports.prefetch_related(Prefetch("tallies", tallies))


def reports_for(actor: Actor, place: Jurisdiction) -> QuerySet[RequestReport]:
    """Return the reports of a place whose page an actor may see."""
    found = with_tallies(every_report().filter(jurisdiction=place))
    return found if coordinates(actor, place) else found.exclude(state=ReportState.DRAFT)


def rank_topics(place: Jurisdiction) -> list[RankedTopic]:
    """Return the topics of the published report that reaches furthest, the most asked first; one query."""
    wholes = RequestTally.objects.filter(
        report__jurisdiction=place, report__state=ReportState.PUBLISHED, institution=None
    )
    whole = wholes.select_related("report__jurisdiction").order_by("report").first()
    return list_ranked(whole) if whole else []


def list_ranked(tally: RequestTally) -> list[RankedTopic]:
    """Return every topic of a report, in the order of one of its tallies."""
    words, url = {one["name"]: one["words"] for one in tally.report.topics}, tally.report.get_absolute_url()
    told = dict(tally.ranking)
    return [
        RankedTopic(name, told.get(name), url, words[name], bound_requests(tally, told.get(name)))
        for name in [*told, *sorted(words.keys() - told)]
    ]


def bound_requests(tally: RequestTally, count: int | None) -> Bounds:
    """Return what a rounded count of a tally stands for."""
    return bound_count(count, LEAST, total=tally.received)


def describe_figures(report: RequestReport) -> list[dict[str, Any]]:
    """Return the tallies of a report as JSON."""
    return [
        {name: json_value(getattr(one, name)) for name in ("received", "staff", "load", "personal", "without_topic")}
        | {
            "institution": one.institution.urn if one.institution else None,
            "ranking": [{"topic": name, "requests": count} for name, count in one.ranking],
        }
        for one in report.tallies.all()
    ]


def write_text(report: RequestReport) -> tuple[str, str]:
    """Return the public text of a report as it is stored, in canonical JSON, and its SHA-256: what its facts cite."""
    report = with_tallies(every_report()).get(pk=report.pk)
    told = {name: json_value(getattr(report, name)) for name in report.TOLD}
    named = {"type": "demand", "id": report.urn, "jurisdiction": report.jurisdiction.urn}
    return encode_document({**named, **told, "figures": describe_figures(report)})


def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what reports some urns name: the public ones."""
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in _reports_by_urn(urns)
        if one.is_public
    }


def findable_reports() -> Source:
    """Return how reports are found by the site search: by their topics, too."""
    return Source(
        kinds={"demand": (_("Requests for information"), 6)},
        read=_read_documents,
        under=lambda subject: iter([subject] if parse(subject).kind == "demand" else []),
        every=lambda: (one.urn for one in published_reports()),
    )


def _reports_by_urn(urns: Iterable[str]) -> Iterable[RequestReport]:
    prefix = record.urn("demand", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    return every_report().filter(public_id__in=ids) if ids else ()


def _read_documents(urns: Iterable[str]) -> Iterator[Document]:
    for one in _reports_by_urn(urns):
        if one.state == ReportState.PUBLISHED:
            text, place = "\n".join(topic["name"] for topic in one.topics), one.jurisdiction
            yield Document(one.urn, "demand", one.urn, str(one), text, one.get_absolute_url(), place.pk, place.name)
