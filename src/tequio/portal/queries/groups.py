"""Public commitments by the groups in a situation of vulnerability that they name (C02)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime

from django.db.models import Count, QuerySet

from tequio.kit.actor import SYSTEM
from tequio.people.models import Jurisdiction
from tequio.plans.models import Classification, Commitment, Term
from tequio.plans.queries import commitments_visible_to
from tequio.plans.vocab import Scheme
from tequio.tracking import queries as tracking


def count_by_group(place: Jurisdiction | None) -> list[tuple[Term, int]]:
    """Return every group with how many public commitments name it, of a place or of all."""
    named = _group_links().filter(commitment__in=_public_commitments(place).order_by().values("pk"))
    counts = dict(named.values_list("term").annotate(Count("pk")).order_by())
    return [(term, counts.get(term.pk, 0)) for term in Term.objects.in_scheme(Scheme.VULNERABLE_GROUP)]


def commitments_naming(group: Term | None, place: Jurisdiction | None) -> QuerySet[Commitment]:
    """Return the public commitments that name a group, or any; the newest first."""
    named = _group_links().filter(term=group) if group else _group_links()
    return _public_commitments(place).filter(pk__in=named.values("commitment")).order_by("-pk")


def judge_with_groups(found: Sequence[Commitment], at: datetime) -> list[tuple[tracking.Verdict, list[str]]]:
    """Return the verdict of each of some commitments, with the names of its groups."""
    verdicts, names = tracking.verdicts_of(found, at=at), defaultdict(list)
    for link in _group_links().filter(commitment__in=found).select_related("term").order_by("term__order"):
        names[link.commitment_id].append(link.term.name)
    return [(verdicts[one.pk], names[one.pk]) for one in found]


def _group_links() -> QuerySet[Classification]:
    return Classification.objects.filter(term__scheme=Scheme.VULNERABLE_GROUP)


def _public_commitments(place: Jurisdiction | None) -> QuerySet[Commitment]:
    found = commitments_visible_to(SYSTEM)
    return found.filter(plan__jurisdiction=place) if place else found
