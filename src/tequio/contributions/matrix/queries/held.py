"""The points that wait for an institution by its name: what passes on when it ends."""

from __future__ import annotations

from django.db.models import Q, QuerySet

from tequio.contributions.models import Point
from tequio.contributions.vocab import Purpose, State
from tequio.people.models import Institution
from tequio.people.queries import institution_and_merged


def find_held_points(institution: Institution) -> QuerySet[Point]:
    """Return the unanswered points that are assigned or were put to it; hidden ones too, which may come back."""
    bodies = list(institution_and_merged(institution.pk))
    put = Q(
        assignee=None,
        contribution__thread__thing__in=[one.urn for one in bodies],
        contribution__thread__purpose=Purpose.TALK,
    )
    found = Point.objects.filter(Q(assignee__in=bodies) | put, ruling="").exclude(contribution__state=State.WITHDRAWN)
    return found.select_related("contribution__thread__jurisdiction").order_by("pk")
