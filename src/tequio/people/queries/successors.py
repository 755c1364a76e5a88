"""Who answers today for an institution that has ended (C17)."""

from __future__ import annotations

from tequio.people.models import Institution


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
