"""What an observatory reads."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.kit import link
from tequio.kit.actor import Actor
from tequio.kit.address import find_site
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.observatory.actions._revising import revise_observatory
from tequio.observatory.models import Observatory, ObservedSite
from tequio.observatory.policies import can_keep_observatory
from tequio.observatory.sites import events, policies
from tequio.observatory.sites.actions._copying import count_once
from tequio.observatory.sites.actions._stating import state_verdict
from tequio.observatory.sites.checks import check_room, count_room
from tequio.observatory.sites.imports import Named, find_public_site
from tequio.observatory.sites.models import SharedList
from tequio.observatory.sites.vocab import MOST_LISTS, OF_SITE, SECOND_TRY, ChangeKind
from tequio.observatory.vocab import LONGEST_ADDRESS, SiteStanding
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit
from tequio.replay.abstract import take_text


@transaction.atomic
def add_site(
    *,
    place: Jurisdiction,
    address: str,
    name: str = "",
    state_key: str = "",
    is_private: bool = False,
    actor: Actor,
    at: datetime,
) -> ObservedSite:
    """Read one more site, by any of its addresses. Only whoever runs the server names one in a private network."""
    require(policies.can_read_sites(actor) if is_private else can_keep_observatory(actor, place))
    revise_observatory(place.pk)
    found = find_site(address)[:200] if is_private else find_public_site(address)
    if not found:
        raise Refused("address", _("Write the public address of a site, like https://gobiernoabierto.example.gob.mx"))
    if _host_of(found) in _list_hosts(place.pk):
        raise Refused("address", _("This site is in the observatory already. Look for it in the list of sites."))
    check_room()
    site = _make_site(place.pk, Named(found, name, state_key), at, is_private=is_private)
    _trace_choice(place, "add", found, actor, at)
    return site


@transaction.atomic
def describe_site(*, site: ObservedSite, name: str, state_key: str, actor: Actor, at: datetime) -> None:
    """Say what a site is called, and in which state its places lie; they follow at its next reading."""
    require(can_keep_observatory(actor, site.jurisdiction))
    site = _lock_site(site)
    site.name, site.state_key = take_text(name, 200) or _host_of(site.address), state_key
    site.save()
    _trace_choice(site.jurisdiction, "describe", site.address, actor, at)


@transaction.atomic
def ask_for_look(*, site: ObservedSite, actor: Actor, at: datetime) -> None:
    """Have a site read whole soon, also one that was no longer read; never twice in ten minutes."""
    require(can_keep_observatory(actor, site.jurisdiction))
    site = _lock_site(site)
    site.next_at, site.whole_at = max(at, site.looked_at + SECOND_TRY) if site.looked_at else at, None
    if site.standing == SiteStanding.RETIRED:
        check_room()
        _set_standing(site, SiteStanding.WAITING, "", at)
        state_verdict(site=site, actor=actor, at=at)
    else:
        site.save()
        _trace_choice(site.jurisdiction, "look", site.address, actor, at)


@transaction.atomic
def retire_site(*, site: ObservedSite, reason: str, actor: Actor, at: datetime) -> None:
    """Stop reading and counting a site. It stays in the list, with the reason."""
    require(can_keep_observatory(actor, site.jurisdiction))
    site = _lock_site(site)
    if site.standing == SiteStanding.RETIRED:
        return
    site.next_at = site.began_at = None
    _set_standing(site, SiteStanding.RETIRED, take_reason(reason), at)
    state_verdict(site=site, actor=actor, at=at)


@transaction.atomic
def trust_anew(*, site: ObservedSite, reason: str, actor: Actor, at: datetime) -> None:
    """Take a site's word for its key, witnesses and history once more. What was found stays told."""
    require(can_keep_observatory(actor, site.jurisdiction))
    site = _lock_site(site)
    if site.standing == SiteStanding.RETIRED:
        raise Refused(None, _("This site is no longer read."))
    site.changes.create(at=at, kind=ChangeKind.TRUSTED, reason=take_reason(reason))
    site.standing, site.since, site.next_at = SiteStanding.WAITING, at, at
    _forget_trust(site)
    state_verdict(site=site, actor=actor, at=at)


@transaction.atomic
def erase_copy(*, site: ObservedSite, reason: str, actor: Actor, at: datetime) -> None:
    """Erase all words of a site that is no longer read. A typed address that never had any leaves the list."""
    require(can_keep_observatory(actor, site.jurisdiction))
    site = _lock_site(site)
    if site.standing != SiteStanding.RETIRED:
        raise Refused(None, _("Stop reading the site before you erase its copy."))
    is_told = site.found_in or site.checkpoint or site.copied_at or site.beginnings > 1
    site.places.all().delete()
    site.changes.exclude(kind__in=OF_SITE).delete()
    site.changes.update(findings=[])
    site.changes.create(at=at, kind=ChangeKind.ERASED, reason=take_reason(reason))
    site.copied_at = site.moved_at = None
    _forget_trust(site)
    state_verdict(site=site, is_listed=bool(is_told), actor=actor, at=at)
    if not is_told:
        site.delete()


@transaction.atomic
def set_reading_rules(
    *, place: Jurisdiction, lists: Sequence[str], still_days: int, actor: Actor, at: datetime
) -> None:
    """Say which shared lists are followed, and after how many days without news a site stands still."""
    require(can_keep_observatory(actor, place))
    if len(lists) > MOST_LISTS:
        raise Refused("lists", _("An observatory follows at most %(most)s lists.") % {"most": MOST_LISTS})
    for one in lists:
        if link.slip(one) or len(one) > LONGEST_ADDRESS or not find_public_site(one):
            raise Refused(
                "lists", _("“%(text)s” is not a public address that begins with https://") % {"text": one[:80]}
            )
    revise_observatory(place.pk)
    Observatory.objects.filter(jurisdiction=place).update(still_days=still_days)
    SharedList.objects.filter(jurisdiction=place).exclude(address__in=lists).delete()
    for one in lists:
        SharedList.objects.get_or_create(jurisdiction=place, address=one)
    _trace_choice(place, "rules", " ".join(lists), actor, at)


@transaction.atomic
def keep_shared_list(
    *, shared: SharedList, sites: Sequence[Named], skipped: Sequence[int], trouble: str, actor: Actor, at: datetime
) -> None:
    """Add the sites that a list names anew. Whoever strikes one from the list does not take it from the observatory."""
    require(policies.can_read_sites(actor))
    Observatory.objects.select_for_update().get(jurisdiction=shared.jurisdiction_id)
    known, room = _list_hosts(shared.jurisdiction_id), count_room()
    fresh = list({_host_of(one.address): one for one in sites if _host_of(one.address) not in known}.values())
    is_followed = SharedList.objects.filter(pk=shared.pk).update(
        read_at=at, count=len(sites), skipped=skipped[:50], trouble="full" if len(fresh) > room else trouble
    )
    if not (is_followed and fresh and room):
        return
    revise_observatory(shared.jurisdiction_id)
    for one in fresh[:room]:
        _make_site(shared.jurisdiction_id, one, at, found_in=shared.address)
    _trace_choice(shared.jurisdiction, "list", shared.address, actor, at)


def _host_of(address: str) -> str:
    return address.partition("://")[2]


def _list_hosts(place: int) -> set[str]:
    return set(map(_host_of, ObservedSite.objects.filter(jurisdiction=place).values_list("address", flat=True)))


def _make_site(place: int, named: Named, at: datetime, **more: object) -> ObservedSite:
    named = named._replace(name=take_text(named.name, 200) or _host_of(named.address))
    return ObservedSite.objects.create(jurisdiction_id=place, **named._asdict(), since=at, next_at=at, **more)


def _lock_site(site: ObservedSite) -> ObservedSite:
    revise_observatory(site.jurisdiction_id)
    return lock_row(ObservedSite.objects.select_related("jurisdiction"), site.pk)


def _set_standing(site: ObservedSite, standing: str, reason: str, at: datetime) -> None:
    site.changes.create(at=at, kind=ChangeKind.STANDING, was=site.standing, now=standing, reason=reason)
    site.standing, site.since = standing, at
    site.save()
    count_once(site)


def _forget_trust(site: ObservedSite) -> None:
    site.policy = site.checkpoint = ""
    site.began_at = site.whole_at = None
    site.findings, site.beginnings = [], site.beginnings + 1
    site.save()


def _trace_choice(place: Jurisdiction, step: str, address: str, actor: Actor, at: datetime) -> None:
    chosen = events.ReadingChosen(tenant=place.urn, subject=place.urn, step=step, after={"address": address})
    audit(chosen, actor=actor, at=at)
