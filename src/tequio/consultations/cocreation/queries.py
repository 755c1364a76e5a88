"""Reads of what gatherings are part of and lead to. A link is seen by whoever may see both of its ends."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from django.db.models import F, QuerySet, Sum

from tequio.consultations.cocreation.models import Consolidation, Origin
from tequio.consultations.models import Consultation
from tequio.consultations.queries import consultations_for
from tequio.gatherings.models import Attendance, Gathering
from tequio.gatherings.queries import gatherings_of
from tequio.kit.actor import Actor
from tequio.kit.prepared import prepared
from tequio.plans.models import Commitment
from tequio.plans.queries import commitments_visible_to


def origins_for(actor: Actor) -> QuerySet[Origin]:
    """Return the links to the commitments that an actor may see."""
    found = Origin.objects.filter(commitment__in=commitments_visible_to(actor).values("pk"))
    return found.select_related("commitment__plan__jurisdiction", "gathering__jurisdiction", "table")


def origins_of(commitment: Commitment) -> QuerySet[Origin]:
    """Return the gatherings and tables that a commitment comes from, the earliest first."""
    found = commitment.gathering_origins.select_related("gathering__jurisdiction", "table__gathering__jurisdiction")
    return found.order_by("gathering__on", "pk")


@prepared
def name_origins(commitment: int) -> QuerySet[Origin, tuple[str, str]]:
    """Return the title and the id of each gathering that a commitment comes from; every reader of its page asks."""
    found = Origin.objects.filter(commitment=commitment).order_by("gathering__on", "pk")
    return found.values_list("gathering__title", "gathering__public_id")


def consultation_of(gathering: Gathering, actor: Actor) -> Consultation | None:
    """Return the consultation that a gathering is part of, if an actor may see it."""
    own = Gathering.objects.filter(pk=gathering.pk).values("belonging__consultation")
    return consultations_for(actor, gathering.jurisdiction).filter(pk__in=own).first()


def gatherings_in(consultation: Consultation, actor: Actor) -> QuerySet[Gathering]:
    """Return the gatherings of a consultation that an actor may see, the earliest first."""
    found = gatherings_of(consultation.jurisdiction, actor).filter(belonging__consultation=consultation)
    return found.order_by("on", "pk")


def sum_attendance(calls: Sequence[Consultation]) -> list[tuple[int, int]]:
    """Return the key of each consultation with reported gatherings, and the sum of their reports' counts."""
    counted = Attendance.objects.filter(gathering__belonging__consultation__in=calls).order_by()
    people = Sum(F("women") + F("men") + F("other") + F("unsaid"))
    return list(counted.values_list("gathering__belonging__consultation").annotate(people=people))


def documents_begun(gathering: Gathering) -> QuerySet[Consolidation, Any]:
    """Return the public ids of the documents that were begun with a gathering's tables."""
    return Consolidation.objects.filter(gathering=gathering).values("document")
