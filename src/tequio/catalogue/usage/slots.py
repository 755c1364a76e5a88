"""What use says in the pages of others."""

from __future__ import annotations

from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.catalogue.usage import exports, queries
from tequio.catalogue.usage.models import Reuse
from tequio.catalogue.usage.queries import public_reuses
from tequio.catalogue.vocab import State
from tequio.contributions.finds.queries import TypedTexts, typed_texts
from tequio.copies.queries import Citation, citations
from tequio.kit.dictionary import dictionaries
from tequio.people import queries as people


def fill_usage() -> None:
    """Speak in the slots below."""
    typed_texts.add(list_typed_texts)
    people.duties.add_if_used(queries.reuses_to_decide)
    dictionaries.add(exports.describe_use_fields)
    citations.add(lambda: [Citation(public_reuses().filter(dataset__state=State.PUBLISHED), "url", "dataset")])


def list_typed_texts() -> list[TypedTexts]:
    """Name what anybody writes of a reuse."""
    return [
        TypedTexts(
            Reuse,
            _("Reuses"),
            ("title",),
            lambda rows: rows.exclude(accepted_at=None),
            "dataset__jurisdiction",
            lambda row: reverse("catalogue:usage", args=[row.dataset.jurisdiction.slug, row.dataset.public_id]),
        )
    ]
