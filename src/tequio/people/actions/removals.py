"""What was added to a directory by mistake, and nothing uses, goes away."""

from __future__ import annotations

from datetime import datetime

from django.db import connection, transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people import policies, queries
from tequio.people.actions.institutions import _lock_institution
from tequio.people.events import (
    ApproachRemoved,
    InstitutionRemoved,
    NetworkRemoved,
    PopulationRemoved,
    PostRemoved,
    UnlistedRemoved,
)
from tequio.people.models import AgentNetwork, Approach, Institution, Population, Post
from tequio.people.queries.institutions import is_pointed_at
from tequio.people.vocab import Slip
from tequio.record.actions import audit, record


@transaction.atomic
def remove_institution(*, institution: Institution, actor: Actor, at: datetime) -> None:
    """Remove an institution that nothing uses, with its posts and their contacts.

    Raises Denied for whoever is not coordination, and Refused if something names it or one of its posts.
    """
    gone = _lock_institution(institution)
    place = gone.jurisdiction.urn
    require(policies.can_manage_institutions(actor, gone.jurisdiction))
    _check_unused(gone)
    Institution.objects.with_unlisted().filter(pk=gone.pk).update(transparency_post=None)
    posts = Post.objects.with_unlisted().filter(institution=gone)
    posts.update(merged_into=None)
    posts.delete()
    urn, is_listed = gone.urn, gone.is_listed
    _delete_institution(gone)
    if is_listed:
        record(InstitutionRemoved(tenant=place, subject=place, institution=urn), actor=actor, at=at)
    else:
        audit(UnlistedRemoved(tenant=place, subject=place, thing=urn), actor=actor, at=at)


@transaction.atomic
def remove_post(*, post: Post, actor: Actor, at: datetime) -> None:
    """Remove a post that nothing uses, with its contacts.

    Raises Denied for whoever is not coordination, and Refused if something names it.
    """
    rows = Post.objects.with_unlisted().select_related("institution__jurisdiction")
    gone = lock_row(rows, post.pk)
    body = gone.institution
    place = body.jurisdiction.urn
    require(policies.can_manage_institutions(actor, body.jurisdiction))
    _check_unused(gone)
    urn, is_public = gone.urn, gone.is_listed and body.is_listed
    gone.delete()
    if is_public:
        record(PostRemoved(tenant=place, subject=place, institution=body.urn, post=urn), actor=actor, at=at)
    else:
        audit(UnlistedRemoved(tenant=place, subject=place, thing=urn), actor=actor, at=at)


@transaction.atomic
def remove_network(*, network: AgentNetwork, slip: str, actor: Actor, at: datetime) -> None:
    """Remove a network that was published by mistake. Raises Refused while it has approaches."""
    gone = lock_row(AgentNetwork.objects.select_related("jurisdiction"), network.pk)
    require(policies.can_keep_networks(actor, gone.jurisdiction))
    _check_removal(gone, slip)
    place = gone.jurisdiction.urn
    gone.delete()
    record(
        NetworkRemoved(tenant=place, subject=place, network=gone.urn, title=gone.name, slip=slip), actor=actor, at=at
    )


@transaction.atomic
def remove_approach(*, approach: Approach, slip: str, actor: Actor, at: datetime) -> None:
    """Remove an approach that was noted by mistake; the page of its network says so."""
    gone = lock_row(Approach.objects.select_related("network__jurisdiction"), approach.pk)
    require(policies.can_keep_networks(actor, gone.network.jurisdiction))
    _check_removal(gone, slip)
    place = gone.network.jurisdiction.urn
    fact = ApproachRemoved(
        tenant=place, subject=place, network=gone.network.urn, approach=gone.urn, result=gone.result, slip=slip
    )
    gone.delete()
    record(fact, actor=actor, at=at)


@transaction.atomic
def remove_population(*, population: Population, slip: str, actor: Actor, at: datetime) -> None:
    """Remove figures that were published by mistake. Raises Refused while something names them."""
    gone = lock_row(Population.objects.select_related("jurisdiction"), population.pk)
    require(policies.can_keep_populations(actor, gone.jurisdiction))
    _check_removal(gone, slip)
    place = gone.jurisdiction.urn
    fact = PopulationRemoved(tenant=place, subject=place, population=gone.urn, total=gone.total, slip=slip)
    gone.delete()
    record(fact, actor=actor, at=at)


def _check_removal(thing: AgentNetwork | Approach | Population, slip: str) -> None:
    if slip not in Slip.values:
        raise Refused("slip", _("Choose one from the list."))
    if not (may := policies.is_unused(thing)):
        raise Refused(None, may.reason)


def _delete_institution(gone: Institution) -> None:
    """Django asks a hundred tables one by one, and undoing an import removes many institutions in one transaction."""
    if is_pointed_at(gone):
        gone.delete()
        return
    with connection.cursor() as cursor:
        cursor.execute("DELETE FROM people_institution WHERE id = %s", [gone.pk])


def _check_unused(thing: Institution | Post) -> None:
    if uses := queries.uses_of(thing):
        named = ", ".join(str(one.text) for one in uses[:5])
        raise Refused(None, _("It is in use: %(uses)s. Take it out of there first.") % {"uses": named})
