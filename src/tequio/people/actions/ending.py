"""The end of an institution in the directory: its row, its posts, and the people who acted for it (C17)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from django.conf import settings
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.articles import fill_sentence
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people import policies, queries
from tequio.people.actions.institutions import _lock_institution
from tequio.people.actions.invitations import withdraw_invitation
from tequio.people.actions.offices import end_office, grant_office
from tequio.people.events import InstitutionEnded, OfficesClosed, PostContinued
from tequio.people.models import Contact, Institution, Invitation, Post
from tequio.people.vocab import COORDINATION
from tequio.record.actions import audit, record


@transaction.atomic
def end_institution(
    *, institution: Institution, successors: Sequence[Institution], day: date, actor: Actor, at: datetime
) -> Institution:
    """Note the first day without an institution, and who follow it, the main one first.

    What it held is passed on by whoever calls this. Raises Refused unless all of them exist, so no chain is a circle.
    """
    ended, *heirs = (_lock_institution(one) for one in (institution, *successors))
    require(policies.can_manage_institutions(actor, ended.jurisdiction))
    for one in (ended, *heirs):
        if one.ended_on or one.merged_into_id:
            raise Refused(None, fill_sentence(_("%(name)s no longer exists."), {"name": one.name}))
    if not heirs or ended in heirs or any(one.jurisdiction_id != ended.jurisdiction_id for one in heirs):
        raise Refused("successor", _("Choose another institution from the same directory."))
    ended.ended_on, ended.successor = day, heirs[0]
    ended.save()
    ended.successors.set(heirs)
    fact = InstitutionEnded(
        tenant=ended.jurisdiction.urn,
        subject=ended.jurisdiction.urn,
        institution=ended.urn,
        ended_on=day,
        successor=heirs[0].urn,
        successors=tuple(one.urn for one in heirs),
    )
    record(fact, actor=actor, at=at)
    return ended


@transaction.atomic
def continue_post(*, post: Post, successor: Institution, day: date, actor: Actor, at: datetime) -> Post:
    """End a post on the eve of a day, and return the same post in a successor, added if it has none.

    Its contacts end with it: they were those of whoever held it.
    """
    require(policies.can_manage_institutions(actor, successor.jurisdiction))
    old, eve = lock_row(Post.objects.with_unlisted(), post.current.pk), day - timedelta(days=1)
    twin = queries.post_called(successor, unit=old.unit, title=old.title) or Post(
        institution=successor, unit=old.unit, title=old.title, level=old.level, starts_on=day, is_listed=False
    )
    twin.is_listed |= old.is_listed
    if twin.ends_on and twin.ends_on < day:
        twin.ends_on = None
    twin.save()
    old.ends_on, old.starts_on = min(old.ends_on or eve, eve), old.starts_on and min(old.starts_on, eve)
    old.save()
    Contact.objects.filter(post=old).exclude(ends_on__lt=day).update(ends_on=eve)
    trace = PostContinued(tenant=successor.jurisdiction.urn, subject=old.urn, post=old.urn, successor=twin.urn)
    audit(trace, actor=actor, at=at)
    return twin


@transaction.atomic
def close_offices(*, institution: Institution, actor: Actor, at: datetime) -> None:
    """End every tenure and invitation of an institution that has ended.

    Nobody gains an office in a successor, but for those without whom the place would have no coordination.
    """
    ended = _lock_institution(institution)
    place = ended.jurisdiction
    require(policies.can_grant_office(actor, place))
    if ended.successor is None:
        return
    today = place.day_of(at)
    with translation.override(settings.LANGUAGE_CODE):
        title, reason = _("Interim coordination"), fill_sentence(_("%(name)s no longer exists."), {"name": ended.name})
    caretakers = queries.caretakers_of(ended, on=today)
    for user in caretakers:
        held = queries.running_tenures_in(ended.successor, on=today).filter(user=user, office__role_id=COORDINATION)
        if not held.filter(office__title=title).exists():
            grant_office(user=user, institution=ended.successor, role=COORDINATION, title=title, actor=actor, at=at)
    for invitation in Invitation.objects.pending().filter(office__institution=ended):
        withdraw_invitation(invitation=invitation, actor=actor, at=at)
    for tenure in queries.running_tenures_in(ended, on=today):
        end_office(tenure=tenure, reason=reason, actor=SYSTEM, at=at)  # whoever decided may be among them
    audit(OfficesClosed(tenant=place.urn, subject=ended.urn, caretakers=len(caretakers)), actor=actor, at=at)
