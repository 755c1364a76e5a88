"""Who answers today for an institution that has ended (C17)."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db.models import QuerySet

from tequio.kit.slot import Slot
from tequio.people.models import Institution, Tenure, User
from tequio.people.queries.people import coordination_of

# Filled by the room of successions. What an institution's page says of them: a `template`, and what that reads.
fates: Slot[[Institution, datetime], dict[str, Any]] = Slot("people.fates")
# Whether one that is announced names it, on either side.
announced_successions: Slot[[Institution], bool] = Slot("people.announced_successions")


def answering_today(institution: Institution) -> Institution:
    """Return the institution itself, or the last of its main successors; one query for each that ended."""
    one = institution.current
    while one.successor is not None:
        one = one.successor.current
    return one


def predecessors_of(institution: Institution) -> set[int]:
    """Return the keys of all whose successor it is, main or not, through any number of successions."""
    found: set[int] = set()
    last = {institution.current_id}
    while last:
        last = set(Institution.objects.with_unlisted().filter(successors__in=last).values_list("pk", flat=True)) - found
        found |= last
    return found


def is_in_succession(institution: Institution) -> bool:
    """Tell whether a public succession names an institution, as the one that ends or as a successor."""
    return bool(
        institution.ended_on or institution.predecessors.exists() or any(announced_successions.ask(institution))
    )


def running_tenures_in(institution: Institution, *, on: date) -> QuerySet[Tenure]:
    """Return the tenures of an institution that run on a day, or will after it."""
    rows = Tenure.objects.filter(office__institution=institution, cut_on=None).exclude(ends_on__lt=on)
    return rows.select_related("user", "office__institution").order_by("pk")


def caretakers_of(institution: Institution, *, on: date) -> list[User]:
    """Return who coordinate a place from an institution, unless somebody of another does until further notice."""
    held = coordination_of(institution.jurisdiction, on=on)
    if held.exclude(office__institution=institution).filter(ends_on=None, user__is_active=True).exists():
        return []
    return list(User.objects.filter(pk__in=held.filter(office__institution=institution).values("user")).order_by("pk"))
