"""Every change of pledges."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import datetime
from difflib import SequenceMatcher
from itertools import zip_longest
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.agreements import events, policies, queries
from tequio.agreements.models import Pledge, Practice
from tequio.agreements.vocab import LONGEST_LINE, MOST_PRACTICES, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.proactive import Progress
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record

# How alike a word and its correction are, by difflib: one of five letters may gain another, one of ten may change one.
_LEAST_LIKENESS = 0.9
# Each digit is a word: 2024 is no correction of 2023.
_WORDS = re.compile(r"\d|[^\W\d]+")


@transaction.atomic
def draft_pledge(*, jurisdiction: Jurisdiction, values: Mapping[str, Any], actor: Actor, at: datetime) -> Pledge:
    """Write down a pledge, private until it is published.

    `values` has institution, topic, signed_on, signatory, practices (their titles), stated (how many the letter says)
    and, where it cites one, commitment. Raises Refused if the letter says another number than there are titles.
    """
    require(policies.can_keep_pledges(actor, jurisdiction))
    pledge = Pledge(jurisdiction=jurisdiction)
    titles = _fill_pledge(pledge, values, at)
    pledge.save()
    _keep_practices(pledge, titles)
    trace = events.PledgeDrafted(tenant=jurisdiction.urn, subject=pledge.urn, after={"pledge": str(pledge)})
    audit(trace, actor=actor, at=at)
    return pledge


@transaction.atomic
def change_pledge(
    *,
    pledge: Pledge,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> Pledge:
    """Change a pledge; once it is public, with a reason that is published. A reason alone changes nothing.

    `values` as in draft_pledge. What one institution reported is not said of another. Raises Refused if somebody else
    saved since `revision`, or without the reason.
    """
    pledge = _lock_pledge(pledge)
    require(policies.can_change_pledge(actor, pledge))
    before = queries.write_text(pledge)[1]
    if values["institution"].current_id != pledge.institution.current_id:
        pledge.practices.all().delete()
    _keep_practices(pledge, _fill_pledge(pledge, values, at))
    text = queries.write_text(pledge)[1]
    if text == before:
        return pledge
    if revision not in (None, pledge.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    if pledge.is_public:
        pledge.reason = take_reason(reason)
    pledge.revision += 1
    pledge.save()
    place = pledge.jurisdiction.urn
    if pledge.is_public:
        why = hash_text(pledge.reason)
        record(events.PledgeCorrected(tenant=place, subject=pledge.urn, text=text, why=why), actor=actor, at=at)
    else:
        trace = events.PledgeDrafted(tenant=place, subject=pledge.urn, after={"pledge": str(pledge)})
        audit(trace, actor=actor, at=at)
    return pledge


@transaction.atomic
def delete_pledge(*, pledge: Pledge, actor: Actor, at: datetime) -> None:
    """Delete a pledge that was never public, with its practices."""
    pledge = _lock_pledge(pledge)
    require(policies.can_delete_pledge(actor, pledge))
    trace = events.PledgeDeleted(tenant=pledge.jurisdiction.urn, subject=pledge.urn, before={"pledge": str(pledge)})
    pledge.delete()
    audit(trace, actor=actor, at=at)


@transaction.atomic
def publish_pledge(*, pledge: Pledge, actor: Actor, at: datetime) -> Pledge:
    """Put a pledge on the public board. Once more changes nothing."""
    pledge = _lock_pledge(pledge)
    require(policies.can_keep_pledges(actor, pledge.jurisdiction))
    if pledge.state == State.PUBLISHED:
        return pledge
    require(policies.can_publish_pledge(actor, pledge))
    pledge.state = State.PUBLISHED
    pledge.save()
    fact = events.PledgePublished(
        tenant=pledge.jurisdiction.urn,
        subject=pledge.urn,
        institution=pledge.institution.urn,
        practices=pledge.practices.count(),
        text=queries.write_text(pledge)[1],
    )
    record(fact, actor=actor, at=at)
    return pledge


@transaction.atomic
def withdraw_pledge(*, pledge: Pledge, reason: str, actor: Actor, at: datetime) -> Pledge:
    """Take a pledge from the public board; its page stays, with the reason. Once more changes nothing."""
    pledge = _lock_pledge(pledge)
    require(policies.can_keep_pledges(actor, pledge.jurisdiction))
    if pledge.state == State.WITHDRAWN:
        return pledge
    require(policies.can_withdraw_pledge(actor, pledge))
    pledge.reason = take_reason(reason)
    pledge.state = State.WITHDRAWN
    pledge.save()
    fact = events.PledgeWithdrawn(tenant=pledge.jurisdiction.urn, subject=pledge.urn, why=hash_text(pledge.reason))
    record(fact, actor=actor, at=at)
    return pledge


@transaction.atomic
def report_practice(
    *, pledge: Pledge, number: int, progress: str, url: str = "", actor: Actor, at: datetime
) -> Practice:
    """Say how a practice of a pledge stands; the same again changes nothing.

    Raises Refused where a published one has no address.
    """
    pledge = _lock_pledge(pledge)
    require(policies.can_report_practices(actor, pledge))
    if progress not in Progress.values:
        raise Refused("progress", _("Choose how it stands."))
    if progress == Progress.PUBLISHED and not url:
        raise Refused("url", _("Say where it can be seen."))
    practice = pledge.practices.get(number=number)
    if (practice.progress, practice.url) == (progress, url):
        return practice
    practice.progress, practice.url, practice.reported_on = progress, url, pledge.jurisdiction.day_of(at)
    practice.save()
    fact = events.PracticeReported(
        tenant=pledge.jurisdiction.urn,
        subject=pledge.urn,
        practice=number,
        progress=progress,
        text=queries.write_text(pledge)[1],
    )
    record(fact, actor=actor, at=at)
    return practice


def _lock_pledge(pledge: Pledge) -> Pledge:
    found = Pledge.objects.select_related("jurisdiction", "institution", "commitment")
    return lock_row(found, pledge.pk)


def _fill_pledge(pledge: Pledge, values: Mapping[str, Any], at: datetime) -> list[str]:
    """Give a pledge its words, tidy, and return the titles of its practices."""
    place = pledge.jurisdiction_id
    pledge.institution, pledge.commitment = values["institution"], values.get("commitment")
    pledge.topic, pledge.signatory, pledge.signed_on = (
        tidy(values["topic"]),
        tidy(values["signatory"]),
        values["signed_on"],
    )
    if pledge.institution.jurisdiction_id != place:
        raise Refused("institution", _("Choose an institution from this government's directory."))
    cited = pledge.commitment
    if cited and not cited.is_public_in(place):
        raise Refused("commitment", _("Choose one of this government's public commitments."))
    for name in ("topic", "signatory"):
        if not getattr(pledge, name):
            raise Refused(name, _("Write something here."))
    if pledge.signed_on > pledge.jurisdiction.day_of(at):
        raise Refused("signed_on", _("The date cannot be in the future: a letter is recorded after it is signed."))
    titles = [title for one in values["practices"] if (title := tidy(one))]
    _check_titles(titles, values["stated"])
    return titles


def _check_titles(titles: Sequence[str], stated: int) -> None:
    if not titles:
        raise Refused("practices", _("Write at least one practice."))
    if len(titles) > MOST_PRACTICES or max(map(len, titles)) > LONGEST_LINE:
        told = {"most": MOST_PRACTICES, "longest": LONGEST_LINE}
        raise Refused("practices", _("At most %(most)s practices, each of up to %(longest)s characters.") % told)
    if len(set(map(fold, titles))) < len(titles):
        raise Refused("practices", _("Two of these practices are the same."))
    if len(titles) != stated:
        told = {"stated": stated, "written": len(titles)}
        raise Refused(
            "stated",
            _("Practices stated in the letter: %(stated)s. Listed below: %(written)s. They must match.") % told,
        )


def _keep_practices(pledge: Pledge, titles: Sequence[str]) -> None:
    """Write the practices anew. One that says the same, but for typing mistakes, keeps what was reported of it."""
    before, words = list(pledge.practices.all()), set(map(fold, titles))
    same = {fold(one.title): one for one in before}
    replaced = {one.number: one for one in before if fold(one.title) not in words}
    pledge.practices.all().delete()
    for number, title in enumerate(titles, start=1):
        practice = same.get(fold(title)) or replaced.get(number)
        if practice is None or not _has_same_words(practice.title, title):
            practice = Practice(pledge=pledge)
        practice.pk, practice.number, practice.title = None, number, title
        practice.save(force_insert=True)


def _has_same_words(before: str, after: str) -> bool:
    """Tell whether two lines say the same, but for typing mistakes: as many words, each as before or nearly."""
    pairs = zip_longest(_WORDS.findall(fold(before)), _WORDS.findall(fold(after)), fillvalue="")
    return all(SequenceMatcher(None, *pair).ratio() >= _LEAST_LIKENESS for pair in pairs)
