"""Whose work is whose: nobody judges what they did themselves, nor what their institution or one tied to it did."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from typing import Any

from django.db.models import Exists, OuterRef, Q, Value
from django.db.models.functions import Coalesce
from django.db.models.lookups import GreaterThanOrEqual

from tequio.people import names
from tequio.people.models import Institution, Jurisdiction, Office, Organisation, Tenure, User
from tequio.people.queries.lines import Ties, mark_tied
from tequio.people.queries.people import Officer, ties_of
from tequio.people.vocab import COORDINATION, Reach


def belongs_to(actor: Officer, bodies: Collection[int], *, since: date) -> bool:
    """Tell whether a person acts for one of some institutions, holds an office there, or held one since a day."""
    if actor.office.institution.current_id in bodies:
        return True
    keys = list(bodies)
    there = Q(office__institution__in=keys) | Q(office__institution__merged_into__in=keys)
    return bool(keys) and Tenure.objects.filter(there, _reaches(since), user=actor.user).exists()


def bodies_served_by(accounts: Collection[int], *, since: date) -> dict[int, set[int]]:
    """Return, for each of some accounts, the current keys of the institutions that it belongs_to(); one query."""
    found: dict[int, set[int]] = {key: set() for key in accounts}
    for held in Tenure.objects.filter(_reaches(since), user__in=accounts).select_related("office__institution"):
        found[held.user_id].add(_body(held))
    return found


def own_work(actor: Officer, *, day: Any, within: Reach = Reach.SAME_HEAD) -> Q:
    """Keep, of a list, what can_judge refuses of one: the rows of an `office` of a person's institutions, or tied ones.

    `day` is the expression, for a row of the list as OuterRef, of the day of that work.
    """
    body = Coalesce(OuterRef("office__institution__merged_into"), OuterRef("office__institution"))
    there = Q(office__institution=body) | Q(office__institution__merged_into=body)
    held = Tenure.objects.filter(there, _reaches(day), user=actor.user)
    acting = actor.office.institution.current_id
    own = Q(office__institution=acting) | Q(office__institution__merged_into=acting)
    for last, bodies in ties_of(actor).list_barred_work(within=within).items():
        tied = Q(office__institution__in=bodies) | Q(office__institution__merged_into__in=bodies)
        own |= tied & Q(Exists(Tenure.objects.filter(GreaterThanOrEqual(Value(last), day), user=actor.user)))
    return own | Q(Exists(held))


@dataclass(frozen=True)
class Bench:
    """Who holds an office in a place on a day, with everything that each of them holds or held anywhere."""

    place: Jurisdiction
    on: date
    tenures: Sequence[Tenure]

    @cached_property
    def ties(self) -> Ties:
        """What ties them to other institutions."""
        return Ties(self.tenures)

    def offices(
        self,
        *,
        roles: Collection[str],
        bodies: Collection[int],
        since: date,
        by: int | None = None,
        within: Reach = Reach.SAME_HEAD,
    ) -> list[Office]:
        """Return the offices of some roles that may judge a work, as policies.can_judge tells of one person."""
        partial = {one.user_id for one in self.tenures if _body(one) in bodies and _reached(one, since)}
        partial |= self.ties.find_barred(bodies, since=since, within=within).keys()
        found = {
            one.office
            for one in self.tenures
            if one.office.role_id in roles
            and one.office.institution.jurisdiction_id == self.place.pk
            and one.is_in_force(on=self.on)
            and one.user_id not in partial | {by}
        }
        return sorted(found, key=lambda one: (one.institution.name, one.title, one.pk))


def bench_of(place: Jurisdiction, at: datetime) -> Bench:
    """Return who may be asked to judge in a place; one query."""
    on = place.day_of(at)
    here = Tenure.objects.in_force(on=on).filter(office__institution__jurisdiction=place)
    rows = mark_tied(Tenure.objects.filter(user__in=here.order_by().values("user")))
    return Bench(place, on, list(rows.select_related("office__institution", "office__role")))


def bodies_registered_as(organisation: Organisation) -> set[int]:
    """Return the institutions of its place that bear the name of an organisation that registered itself."""
    wanted = names.key(organisation.name)
    rows = Institution.objects.with_unlisted().filter(jurisdiction=organisation.jurisdiction)
    return {one.current_id for one in rows if wanted in {names.key(known) for known in one.names}}


def account_registered_as(organisation: Organisation) -> int | None:
    """Return the account that has the address of an organisation, if one does."""
    found = User.objects.filter(email__iexact=organisation.contact_email) if organisation.contact_email else None
    return found.values_list("pk", flat=True).first() if found else None


def deciders_of(organisation: Organisation, at: datetime) -> list[Office]:
    """Return the offices that may decide on a registration: coordinations, unless it is their own; three queries."""
    return bench_of(organisation.jurisdiction, at).offices(
        roles=(COORDINATION,),
        bodies=bodies_registered_as(organisation),
        since=organisation.registered_at.date(),
        by=account_registered_as(organisation),
    )


def _body(tenure: Tenure) -> int:
    return tenure.office.institution.current_id


def _reached(tenure: Tenure, day: date) -> bool:
    """Tell of one what _reaches() keeps of many."""
    return (tenure.ends_on is None or tenure.ends_on >= day) and (tenure.cut_on is None or tenure.cut_on > day)


def _reaches(day: Any) -> Q:
    """Keep what was held on a day, or later."""
    return (Q(ends_on__isnull=True) | Q(ends_on__gte=day)) & (Q(cut_on__isnull=True) | Q(cut_on__gt=day))
