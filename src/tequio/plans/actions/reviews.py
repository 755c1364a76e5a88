"""The public review of a draft: everybody comments, each comment is answered, and only then comes the final version."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.contributions.vocab import Purpose
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.days import write_day
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.people.models import Jurisdiction
from tequio.plans import events, policies, queries
from tequio.plans.actions._publication import lock_commitment, publish_text
from tequio.plans.models import ActionPlan, Commitment, PublicReview, ReviewRules
from tequio.plans.vocab import REVIEW_DAYS, PublicationKind
from tequio.record.actions import audit, record


@transaction.atomic
def open_review(
    *, thing: ActionPlan | Commitment, closes_on: date | None = None, actor: Actor, at: datetime
) -> PublicReview:
    """Show the draft of a plan or commitment to everybody, as it stands, and take comments until a day.

    Without a day it lasts as long as the place says. Raises Refused if it is public, if another review of it is open,
    or if the day has gone by.
    """
    thing = _lock_thing(thing)
    require(policies.can_open_review(actor, thing))
    place = queries.place_of(thing)
    today = place.day_of(at)
    before = queries.review_of(thing)
    if before is not None and before.is_open(on=today):
        raise Refused(None, _("It is already under review: extend that review instead."))
    closes_on = closes_on or today + timedelta(days=queries.review_days(place))
    if closes_on < today:
        raise Refused("closes_on", _("This day has already gone by: choose a later one."))
    made = publish_text(thing, PublicationKind.REVIEW, reason="", actor=actor, at=at)
    owner = {"commitment": thing} if isinstance(thing, Commitment) else {"plan": thing}
    review = PublicReview.objects.create(**owner, publication=made, opens_on=today, closes_on=closes_on)
    _open_thread(review, actor=actor, at=at)
    fact = events.ReviewOpened(
        tenant=place.urn, subject=thing.urn, number=made.number, text=made.sha256, closes_on=closes_on
    )
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def extend_review(*, review: PublicReview, closes_on: date, reason: str, actor: Actor, at: datetime) -> PublicReview:
    """Take comments until a later day, and say why.

    Raises Refused for an earlier day, or without a reason.
    """
    review = lock_row(PublicReview.objects, review.pk)
    thing = _lock_thing(review.thing)
    require(policies.can_change_review(actor, review))
    if closes_on <= review.closes_on or closes_on < queries.place_of(thing).day_of(at):
        raise Refused("closes_on", _("Choose a later day. To shorten the time to comment, use its own page."))
    review.closes_on, review.reason = closes_on, take_reason(reason)
    review.save()
    _open_thread(review, actor=actor, at=at)
    fact = events.ReviewExtended(
        tenant=queries.place_of(thing).urn,
        subject=thing.urn,
        number=review.publication.number,
        closes_on=closes_on,
        why=hash_text(review.reason),
    )
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def shorten_review(*, review: PublicReview, closes_on: date, reason: str, actor: Actor, at: datetime) -> PublicReview:
    """Bring the last day to comment forward, with a reason that is published beside both days.

    Raises Refused for a day that has gone by, or that leaves less than the place's usual days since it opened.
    """
    review = lock_row(PublicReview.objects, review.pk)
    thing = _lock_thing(review.thing)
    place, before = queries.place_of(thing), review.closes_on
    require(policies.can_shorten_review(actor, review, on=place.day_of(at)))
    earliest = queries.find_earliest_close(review, on=place.day_of(at))
    if not earliest <= closes_on < before:
        days = {"first": write_day(earliest), "last": write_day(before)}
        raise Refused("closes_on", _("Choose a day from %(first)s on, and before %(last)s.") % days)
    why = take_reason(reason)
    review.closes_on = closes_on
    review.shortenings.append({"before": before.isoformat(), "after": closes_on.isoformat(), "reason": why})
    review.save()
    _open_thread(review, actor=actor, at=at)
    fact = events.ReviewShortened(
        tenant=place.urn,
        subject=thing.urn,
        number=review.publication.number,
        closed_on=before,
        closes_on=closes_on,
        why=hash_text(why),
    )
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def withdraw_review(*, review: PublicReview, reason: str, actor: Actor, at: datetime) -> PublicReview:
    """Take a draft back from the public, and say why; what was said of it stays, hidden with it.

    Raises Refused without a reason, or once its final version is public.
    """
    review = lock_row(PublicReview.objects, review.pk)
    thing = _lock_thing(review.thing)
    require(policies.can_change_review(actor, review))
    review.withdrawn_at, review.reason = at, take_reason(reason)
    review.save()
    fact = events.ReviewWithdrawn(
        tenant=queries.place_of(thing).urn,
        subject=thing.urn,
        number=review.publication.number,
        why=hash_text(review.reason),
    )
    record(fact, actor=actor, at=at)
    return review


@transaction.atomic
def change_review_rules(*, jurisdiction: Jurisdiction, days: int, actor: Actor, at: datetime) -> ReviewRules:
    """Set how many days a public review lasts in a place when nobody says another day.

    Raises Refused for less or more than vocab.REVIEW_DAYS.
    """
    require(policies.can_manage_plans(actor, jurisdiction))
    least, most = REVIEW_DAYS
    if not least <= days <= most:
        raise Refused("days", _("Between %(least)s and %(most)s days.") % {"least": least, "most": most})
    before = queries.review_days(jurisdiction)
    rules, _is_new = ReviewRules.objects.update_or_create(jurisdiction=jurisdiction, defaults={"days": days})
    urn = jurisdiction.urn
    trace = events.ReviewRulesChanged(tenant=urn, subject=urn, before={"days": before}, after={"days": days})
    audit(trace, actor=actor, at=at)
    return rules


def _open_thread(review: PublicReview, *, actor: Actor, at: datetime) -> None:
    thing = review.thing
    contributions.open_thread(
        thing=thing.urn,
        subject=thing.urn,
        jurisdiction=queries.place_of(thing),
        deadline=review.closes_on,
        purpose=Purpose.REVIEW,
        actor=actor,
        at=at,
    )


def _lock_thing(thing: ActionPlan | Commitment) -> ActionPlan | Commitment:
    if isinstance(thing, Commitment):
        return lock_commitment(thing, None)
    return lock_row(ActionPlan.objects.select_related("jurisdiction"), thing.pk)
