"""Cycles and materials as the record names them and the site search finds them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.record import queries as record
from tequio.record.queries import Resolved


@dataclass(frozen=True)
class Findable:
    """Things of one kind, each with a title and a page: the public `rows`, and the other `words` of each."""

    kind: str
    heading: Any
    rows: Callable[[], QuerySet[Any]]
    words: Callable[[Any], Iterable[str]]

    def resolve_urns(self, urns: Iterable[str]) -> dict[str, Resolved]:
        """Say what some urns name; no query if none is of this kind."""
        return {
            one.urn: Resolved(one.title, one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
            for one in self._find_rows(urns)
        }

    def describe_source(self) -> Source:
        """Return how the search reads them."""
        return Source(
            kinds={self.kind: (self.heading, 6)},
            read=self._read_documents,
            under=lambda subject: iter([subject] if parse(subject).kind == self.kind else []),
            every=lambda: (one.urn for one in self.rows().order_by("pk")),
        )

    def _find_rows(self, urns: Iterable[str]) -> Iterable[Any]:
        prefix = record.urn(self.kind, "")
        wanted = [one.removeprefix(prefix) for one in urns if one.startswith(prefix)]
        return self.rows().filter(public_id__in=wanted) if wanted else ()

    def _read_documents(self, urns: Iterable[str]) -> Iterator[Document]:
        for one in self._find_rows(urns):
            place, text = one.jurisdiction, "\n".join(self.words(one))
            yield Document(one.urn, self.kind, one.urn, one.title, text, one.get_absolute_url(), place.pk, place.name)
