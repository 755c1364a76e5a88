"""Reads of publication plans, and what became of their lines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.db.models import Prefetch, Q, QuerySet
from django.utils.translation import gettext as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.planning.models import PlanDeadline, PlanLine, PublicationPlan
from tequio.catalogue.planning.vocab import Keeping
from tequio.catalogue.queries.datasets import (
    find_publisher,
    of_institution,
    of_own_institution,
    pick_ids,
    readable_versions,
)
from tequio.catalogue.vocab import State
from tequio.kit.actor import Actor
from tequio.kit.canonical import encode_document
from tequio.kit.event import json_value
from tequio.kit.finding import Document, Source
from tequio.kit.urn import parse
from tequio.people.models import Institution, Jurisdiction
from tequio.people.policies import coordinates
from tequio.record.queries import Resolved

_KIND = "publication-plan"


def deadline_of(jurisdiction: Jurisdiction) -> PlanDeadline:
    """Return by when the plans of a place are due."""
    return PlanDeadline.objects.filter(jurisdiction=jurisdiction).first() or PlanDeadline(jurisdiction=jurisdiction)


def datasets_to_plan(institution: Institution) -> QuerySet[Dataset]:
    """Return the datasets that the plan of an institution may name."""
    found = Dataset.objects.filter(of_institution(institution.current_id))
    return found.exclude(state=State.WITHDRAWN).order_by("title", "pk")


def publication_plans() -> QuerySet[PublicationPlan]:
    """Return every plan, with its lines and the versions that may keep them."""
    versions = readable_versions().only("dataset", "published_at").order_by("number")
    return PublicationPlan.objects.select_related("jurisdiction", "institution__jurisdiction", "heir").prefetch_related(
        Prefetch("lines", PlanLine.objects.select_related("dataset__jurisdiction")),
        Prefetch("lines__dataset__versions", versions, to_attr="standing_versions"),
    )


def judge_lines(plan: PublicationPlan, today: date) -> list[PlanLine]:
    """Return the lines of one of `publication_plans()`, each with what became of it.

    A line is kept by the first version that stands published, from the plan's year on; if its dataset was not public
    when it was planned, also by an earlier one.
    """
    lines = list(plan.lines.all())
    for one in lines:
        named = one.dataset if one.dataset and one.cited in ("", one.dataset.urn) else None  # as its text has it
        days = (plan.jurisdiction.day_of(found.published_at) for found in getattr(named, "standing_versions", ()))
        one.kept_on = next((day for day in days if day.year >= plan.year or not one.cited), None)
        if one.kept_on:
            one.keeping = Keeping.IN_TIME if one.kept_on <= one.due_on else Keeping.LATE
        else:
            one.keeping = Keeping.OVERDUE if one.due_on < today else Keeping.PENDING
    return lines


def count_lines(lines: Iterable[PlanLine]) -> dict[Keeping, int]:
    """Count judged lines by what became of them."""
    counted = Counter(one.keeping for one in lines)
    return {one: counted[one] for one in Keeping}


def public_plans() -> QuerySet[PublicationPlan]:
    """Return the plans of the public list."""
    return publication_plans().filter(published_on__isnull=False, withdrawal="")


def plans_for(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[PublicationPlan]:
    """Return the plans of a place whose page an actor may see: a draft is for its institution and the coordination."""
    return _add_own(actor, jurisdiction, Q(published_on__isnull=False))


def unlisted_plans(actor: Actor, jurisdiction: Jurisdiction) -> QuerySet[PublicationPlan]:
    """Return the drafts and the withdrawn plans of a place that an actor keeps, without their lines."""
    own = _add_own(actor, jurisdiction, Q(pk__in=())).prefetch_related(None)
    return own.exclude(published_on__isnull=False, withdrawal="")


def _add_own(actor: Actor, jurisdiction: Jurisdiction, public: Q) -> QuerySet[PublicationPlan]:
    found = publication_plans().filter(jurisdiction=jurisdiction)
    own = of_own_institution(actor) | Q(heir=find_publisher(actor) or 0)
    return found if coordinates(actor, jurisdiction) else found.filter(public | own)


def write_plan_text(plan: PublicationPlan) -> tuple[str, str]:
    """Return the public text of a plan as canonical JSON, and its SHA-256 in hex: what its facts cite."""
    told: dict[str, Any] = {
        "type": _KIND,
        "id": plan.urn,
        "jurisdiction": plan.jurisdiction.urn,
        "institution": plan.institution.urn,
        "year": plan.year,
        "published_on": json_value(plan.published_on),
        "due_on": json_value(plan.due_on),
        "lines": [one.public_data for one in plan.lines.all()],
    }
    return encode_document(told)


def resolve_plan_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what plans some urns name: the public ones, also those that were withdrawn."""
    if not (ids := pick_ids(_KIND, urns)):
        return {}
    found = publication_plans().prefetch_related(None).exclude(published_on=None)
    return {
        one.urn: Resolved(str(one), one.get_absolute_url(), tenant=one.jurisdiction.urn, subject=one.urn)
        for one in found.filter(public_id__in=ids)
    }


def findable_plans() -> Source:
    """Return how plans are found by the site search: also by the datasets that they promise."""
    return Source(
        kinds={_KIND: (_("Publication plans"), 6)},
        read=_describe_plans,
        under=lambda subject: [subject] if parse(subject).kind == _KIND else [],
        every=lambda: [one.urn for one in public_plans().prefetch_related(None)],
    )


def _describe_plans(urns: Iterable[str]) -> Iterator[Document]:
    for one in public_plans().filter(public_id__in=pick_ids(_KIND, urns)):
        text, place = "\n".join(line.title for line in one.lines.all()), one.jurisdiction
        yield Document(one.urn, _KIND, one.urn, str(one), text, one.get_absolute_url(), place.pk, place.name)
