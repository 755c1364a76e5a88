"""What happened after a copy of public things was begun."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence

from django.db.models import Max

from tequio.record.models import Entry, Trail


def mark_present() -> list[int]:
    """Return the numbers of the newest entry and of the newest trace."""
    return [rows.aggregate(newest=Max("pk", default=0))["newest"] for rows in (Entry.objects, Trail.objects)]


def list_subjects_since(mark: Sequence[int], types: Collection[str]) -> Iterator[tuple[str, str, str]]:
    """Yield type, tenant and subject of the entries and traces of some kinds that came after a mark."""
    yield from Entry.objects.filter(pk__gt=mark[0], type__in=types).values_list("type", "tenant", "subject")
    yield from Trail.objects.filter(pk__gt=mark[1], type__in=types).values_list("type", "tenant", "subject")


def list_values_since(mark: Sequence[int], types: Collection[str], tenant: str, field: str) -> set[str]:
    """Return what a place's entries of some kinds say in a field after a mark; of a damaged one, an empty text."""
    rows = Entry.objects.filter(pk__gt=mark[0], type__in=types, tenant=tenant)
    return {str(row.stated.data.get(field, "")) if row.stated else "" for row in rows}
