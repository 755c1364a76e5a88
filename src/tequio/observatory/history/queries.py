"""The sources of an observatory, and their rows."""

from __future__ import annotations

from django.db.models import QuerySet

from tequio.kit.text import matches_search
from tequio.observatory.history.models import HistorySource, HistoryUpload
from tequio.observatory.models import ObservedCommitment, ObservedPlace
from tequio.people.models import Jurisdiction


def visible_sources(place: Jurisdiction, *, is_keeper: bool = False) -> QuerySet[HistorySource]:
    """Return the published sources of a place; for whoever keeps its observatory, all."""
    sources = HistorySource.objects.filter(jurisdiction=place).select_related("jurisdiction").order_by("name", "pk")
    return sources if is_keeper else sources.filter(is_public=True)


def find_waiting_upload(source: HistorySource) -> HistoryUpload | None:
    """Return the file of a source that is not imported yet."""
    return HistoryUpload.objects.filter(source=source).select_related("source__jurisdiction").first()


def places_of_source(source: HistorySource) -> QuerySet[ObservedPlace]:
    """Return the places that a source tells of."""
    return ObservedPlace.objects.filter(site=None, key__startswith=f"{source.public_id}:")


def rows_of_source(source: HistorySource) -> QuerySet[ObservedCommitment]:
    """Return the commitments of a source, in the order of its file."""
    return ObservedCommitment.objects.filter(place__in=places_of_source(source)).order_by("source_row")


def search_source(source: HistorySource, words: str) -> list[int]:
    """Return the keys of the rows that hold some words, accents or not."""
    rows = rows_of_source(source)
    if not words.strip():
        return list(rows.values_list("pk", flat=True))
    texts = rows.values_list("pk", "title", "place__name", "lead", "source_fate")
    return [pk for pk, *parts in texts.iterator() if matches_search(words, *parts)]
