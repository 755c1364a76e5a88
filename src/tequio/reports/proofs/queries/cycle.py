"""Which co-creation the board tells of, and the ways in which people could take part in it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from django.db.models import Min, Q
from django.urls import reverse

from tequio.consultations.events import CallPublished
from tequio.consultations.models import Consultation
from tequio.forum.standards.queries import add_months, show_gathering
from tequio.gatherings.events import GatheringAnnounced
from tequio.gatherings.vocab import State as GatheringState
from tequio.kit.cache import unless_empty
from tequio.kit.part import leads_on
from tequio.kit.requirement import Showing
from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, PublicReview
from tequio.plans.queries import public_reviews, review_address, review_title
from tequio.plans.vocab import PublicationKind, State
from tequio.record import queries as record
from tequio.reports.proofs.vocab import COCREATING, CYCLE_MONTHS
from tequio.tracking.queries import find_until

_DAY = timedelta(days=1)


@dataclass(frozen=True)
class Opening:
    """A way to take part, from the day that it is `shown` with. A gathering has no last day; a review is no `call`."""

    shown: Showing
    closes_on: date | None = None
    announced_on: date | None = None
    call: Consultation | None = None


@dataclass(frozen=True)
class Cycle:
    """The newest `plan` of a place, and the co-creation of that one or, while it `is_under_way`, of the next.

    `draft` is the urn of the next plan, once it is under review; `openings` stand in the order of their first days.
    """

    place: Jurisdiction
    today: date
    plan: ActionPlan | None
    published_on: date | None
    is_under_way: bool
    draft: str
    openings: Sequence[Opening]
    reported_until: date | None = None

    def show_plan(self) -> list[Showing]:
        """Show the newest plan, if there is one."""
        if not (self.plan and self.published_on):
            return []
        pdf = reverse("plans:plan_pdf", args=[self.place.slug, self.plan.public_id, self.plan.slug])
        return [Showing(self.plan.name, self.plan.get_absolute_url(), self.published_on, self.plan.urn, (pdf,))]


def read_cycle(place: Jurisdiction, today: date) -> Cycle:
    """Choose the next plan's co-creation once its draft is public, or the last plan has ended and people are asked."""
    first = Min("publications__at", filter=Q(publications__kind=PublicationKind.PUBLISHED))
    plans = place.plans.filter(state=State.PUBLISHED).annotate(published_at=first).order_by("-start", "-pk")
    dated = ((one, place.day_of(one.published_at)) for one in plans if one.published_at)
    plan, published = next((pair for pair in dated if pair[1] <= today), (None, None))  # a report asks for a past day
    own = Q(plan__jurisdiction=place) | Q(commitment__plan__jurisdiction=place)
    reviews = list(public_reviews().filter(own, opens_on__lte=today))
    calls = _date_announcements(place, [one for one in _list_calls(place) if leads_on(one.shown.url)])
    asked = [one for one in calls if (one.announced_on or one.shown.on) <= today]

    drafts = sorted((one for one in reviews if _find_plan(one).state == State.DRAFT), key=lambda one: one.opens_on)
    since = add_months(drafts[0].opens_on if drafts else today, -CYCLE_MONTHS)
    later = [one for one in asked if one.shown.on >= since and one.shown.on > (published or date.min)]
    is_under_way = bool(drafts or (later and plan and plan.ends_on < today))
    if plan and published and not is_under_way:
        found = [one for one in asked if add_months(published, -CYCLE_MONTHS) <= one.shown.on <= published]
        found += [show_review(one) for one in reviews if _find_plan(one) == plan]
    else:
        is_under_way, found = True, [*later, *map(show_review, drafts)]
    draft = _find_plan(drafts[-1]).urn if drafts else ""
    found.sort(key=lambda one: (one.shown.on, one.announced_on or date.max, one.shown.url))
    return Cycle(
        place, today, plan, published, is_under_way, draft, found, find_until(one.reported_until for one in plans)
    )


def find_last_day(plan: ActionPlan, published_on: date, today: date) -> date | None:
    """Return the last day of a plan on which the board told of it, and not of the next; None if it never did."""
    on = min(today, max(plan.ends_on, published_on))
    while on >= published_on:
        cycle = read_cycle(plan.jurisdiction, on)
        if cycle.plan == plan and not cycle.is_under_way:
            return on
        began = [one.shown.on for one in cycle.openings] if cycle.plan == plan else [cycle.published_on or published_on]
        on = min([on, *(max(one, published_on + _DAY) for one in began)]) - _DAY
    return None


def _find_plan(review: PublicReview) -> ActionPlan:
    thing = review.thing
    return thing if isinstance(thing, ActionPlan) else thing.plan


def show_review(review: PublicReview) -> Opening:
    """Show a draft under public review."""
    text = reverse("plans:text", args=[review.publication.sha256])
    shown = Showing(review_title(review), review_address(review), review.opens_on, review.thing.urn, (text,))
    return Opening(shown, review.closes_on, review.opens_on)


def show_call(call: Consultation) -> Showing:
    """Show a consultation, with its first day."""
    return Showing(call.title, call.get_absolute_url(), call.opens_on, call.urn, (call.address("text", call.slug),))


def _list_calls(place: Jurisdiction) -> Iterator[Opening]:
    for call in unless_empty(place.consultations.only_public()):
        yield Opening(show_call(call), call.closes_on, call=call)
    for met in unless_empty(place.gatherings.all()).filter(
        kind__in=COCREATING, state__in=(GatheringState.ANNOUNCED, GatheringState.REPORTED)
    ):
        yield Opening(show_gathering(met, met.on))


def _date_announcements(place: Jurisdiction, openings: Sequence[Opening]) -> list[Opening]:
    """Ask the record when each was announced: a first day is typed, an entry is not."""
    facts = record.of_types(CallPublished.name, GatheringAnnounced.name, tenant=place.urn)
    stated = (one.stated for one in facts.filter(subject__in=[one.shown.subject for one in openings]))
    days = {one.subject: place.day_of(one.moment) for one in stated if one and one.moment}  # the oldest comes last
    return [replace(one, announced_on=days.get(one.shown.subject)) for one in openings]
