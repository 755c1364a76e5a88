"""What use says in the pages of others."""

from __future__ import annotations

from tequio.catalogue.usage import exports, queries
from tequio.catalogue.usage.queries import public_reuses
from tequio.catalogue.vocab import State
from tequio.copies.queries import Citation, citations
from tequio.kit.dictionary import dictionaries
from tequio.people import queries as people


def fill_usage() -> None:
    """Speak in the slots below."""
    people.duties.add_if_used(queries.reuses_to_decide)
    dictionaries.add(exports.describe_use_fields)
    citations.add(lambda: [Citation(public_reuses().filter(dataset__state=State.PUBLISHED), "url", "dataset")])
