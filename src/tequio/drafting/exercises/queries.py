"""The exercises of a draft, and what institutions answered."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from django.db.models import Count, Max, OuterRef, Q, QuerySet, Subquery

from tequio.drafting.exercises.models import Solution
from tequio.drafting.models import Document, Draft, Wording
from tequio.drafting.queries import public_drafts
from tequio.drafting.vocab import Style
from tequio.kit.canonical import hash_text
from tequio.kit.proactive import GuideExercise
from tequio.people.models import Institution


@dataclass(frozen=True)
class Exercise:
    """An exercise in its draft: its number among them, and the heading that it stands under."""

    number: int
    anchor: str
    heading: str
    text: str


@dataclass(frozen=True)
class Effort:
    """How many of a draft's exercises an institution has answered, and when it last saved."""

    institution: Institution
    answered: int
    saved_on: date


def exercises_of(draft: Draft) -> list[Exercise]:
    """Return the exercises of a draft in their order; one query."""
    rows = draft.wordings.filter(style__in=(Style.HEADING, Style.EXERCISE))
    found: list[Exercise] = []
    heading = ""
    for style, text, anchor in rows.values_list("style", "text", "paragraph__public_id"):
        if style == Style.HEADING:
            heading = text
        else:
            found.append(Exercise(len(found) + 1, anchor, heading, text))
    return found


def offer_exercises(places: Collection[int]) -> list[GuideExercise]:
    """Return the exercises in the newest public draft of each guide of some places; one query."""
    newest = public_drafts().filter(document=OuterRef("draft__document")).order_by("-number").values("pk")[:1]
    found = Wording.objects.filter(
        style=Style.EXERCISE, draft__document__jurisdiction__in=places, draft=Subquery(newest)
    )
    return [
        GuideExercise(
            one.paragraph.urn,
            one.draft.title,
            one.text,
            f"{one.draft.document.address('exercises')}#id_{one.paragraph.public_id}",
        )
        for one in found.select_related("paragraph", "draft__document__jurisdiction").order_by("draft_id", "position")
    ]


def solutions_in(document: Document) -> QuerySet[Solution]:
    """Return what all institutions answered to a document's exercises, also to those that it has no more."""
    found = Solution.objects.filter(paragraph__document=document).select_related("paragraph", "institution")
    return found.order_by("institution__name", "pk")


def solutions_of(document: Document, institution: int) -> dict[str, Solution]:
    """Return what one institution answered, by anchor."""
    return {one.paragraph.public_id: one for one in solutions_in(document).filter(institution=institution)}


def list_efforts(document: Document, exercises: Iterable[Exercise]) -> list[Effort]:
    """Say how far each institution that began is; two queries."""
    is_asked = Q(paragraph__public_id__in=[one.anchor for one in exercises])
    counted = solutions_in(document).order_by().values_list("institution")
    rows = list(counted.annotate(answered=Count("pk", filter=is_asked), last=Max("saved_at")))
    named = Institution.objects.with_unlisted().select_related("jurisdiction").in_bulk([row[0] for row in rows])
    found = (Effort(named[key], answered, document.jurisdiction.day_of(last)) for key, answered, last in rows)
    return sorted(found, key=lambda one: one.institution.name)


def fingerprint(text: str) -> str:
    """Return what a form keeps of an answer that it showed, to tell later who changed it."""
    return hash_text(text)[-12:]
