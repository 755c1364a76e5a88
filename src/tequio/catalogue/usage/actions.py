"""Telling of reuses, and deciding about them."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.models import Dataset
from tequio.catalogue.usage import events, policies
from tequio.catalogue.usage.models import Reuse
from tequio.catalogue.usage.vocab import LONGEST_ADDRESS, MOST_WAITING, Kind
from tequio.catalogue.vocab import LONGEST_LINE
from tequio.kit import link
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.record.actions import audit, record


@transaction.atomic
def propose_reuse(*, dataset: Dataset, kind: str, title: str, url: str, actor: Actor, at: datetime) -> Reuse:
    """Tell of something that was made with a dataset; it waits for its institution. Raises Refused."""
    dataset = lock_row(Dataset.objects, dataset.pk)
    require(policies.can_propose_reuse(actor, dataset))
    title, url = " ".join(tidy(title).split()), tidy(url)
    if kind not in Kind.values:
        raise Refused("kind", _("Choose what it is."))
    if not 0 < len(title) <= LONGEST_LINE:
        raise Refused("title", _("Say in one line what it is called."))
    if link.slip(url) or len(url) > LONGEST_ADDRESS:
        raise Refused("url", _("Write the full link, starting with https://"))
    if dataset.reuses.filter(url=url).exists():
        raise Refused("url", _("Somebody has already sent us this link. Thank you."))
    if dataset.reuses.filter(accepted_at=None).count() >= MOST_WAITING:
        raise Refused(None, _("Many reuses of this dataset wait for an answer. Try again in a few days."))
    reuse = Reuse.objects.create(dataset=dataset, kind=kind, title=title, url=url, proposed_at=at)
    trace = events.ReuseProposed(tenant=dataset.jurisdiction.urn, subject=dataset.urn, reuse=reuse.public_id)
    audit(trace, actor=actor, at=at)
    return reuse


@transaction.atomic
def accept_reuse(*, reuse: Reuse, actor: Actor, at: datetime) -> None:
    """Show a reuse to everybody. Once more changes nothing, nor after somebody removed it."""
    dataset = lock_row(Dataset.objects, reuse.dataset_id)
    require(policies.can_keep_reuses(actor, dataset))
    if not dataset.reuses.filter(pk=reuse.pk, accepted_at=None).update(accepted_at=at):
        return
    text = hash_text(f"{reuse.title}\n{reuse.url}")
    fact = events.ReuseAccepted(tenant=dataset.jurisdiction.urn, subject=dataset.urn, reuse=reuse.public_id, text=text)
    record(fact, actor=actor, at=at)


@transaction.atomic
def remove_reuse(*, reuse: Reuse, actor: Actor, at: datetime) -> None:
    """Delete a reuse, whether it waits or is public. Once more changes nothing."""
    dataset = lock_row(Dataset.objects, reuse.dataset_id)
    require(policies.can_keep_reuses(actor, dataset))
    found = dataset.reuses.filter(pk=reuse.pk).first()
    if found is None:
        return
    found.delete()
    place, name = dataset.jurisdiction.urn, found.public_id
    if found.accepted_at:
        record(events.ReuseRemoved(tenant=place, subject=dataset.urn, reuse=name), actor=actor, at=at)
    else:
        audit(events.ReuseDeclined(tenant=place, subject=dataset.urn, reuse=name), actor=actor, at=at)
