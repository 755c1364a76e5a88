"""Erasing what is personal: when whoever wrote it asks, by law, again after a restore; forgetting addresses in time."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from django.db import transaction

from tequio.contributions import policies, queries
from tequio.contributions.actions import _grouping, _letters, _locking
from tequio.contributions.events import AddressForgotten, ContributionErased, CopiesErased, ErrorErased
from tequio.contributions.models import Answer, Contribution, Voice, VoiceLink
from tequio.contributions.vocab import SIGNATURE, WITHHELD, State
from tequio.files import actions as files
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import require
from tequio.record.actions import audit, erase_withheld, record


@transaction.atomic
def erase_contribution(
    *, contribution: Contribution, token: str, keeps_text: bool, actor: Actor, at: datetime
) -> Contribution:
    """Erase the name and the address of whoever wrote something; its text and files too unless they let them stand.

    `token` is the secret of the private link. The values and their salts go from the record's tables too, so that its
    digests tell nothing any more; the answers stay. Raises Denied without the link.
    """
    contribution = _locking.lock_contribution(contribution)
    require(policies.can_erase(actor, contribution, token))
    values = SIGNATURE if keeps_text else WITHHELD
    _erase_values(contribution, values, at)
    if contribution.fact:
        erase_withheld(event_id=contribution.fact, names=values, at=at)
    if contribution.is_error:
        place = contribution.thread.jurisdiction.urn
        audit(ErrorErased(tenant=place, subject=place, contribution=contribution.urn), actor=actor, at=at)
    else:
        fact = ContributionErased(
            **_locking.event_fields(contribution),
            keeps_text=keeps_text,
            corrects=str(contribution.fact) if contribution.fact else None,
        )
        record(fact, actor=actor, at=at)
    return contribution


@transaction.atomic
def erase_copies(*, event_id: UUID, names: Collection[str], actor: Actor, at: datetime) -> set[str]:
    """Erase what this room keeps of personal values of an entry, whose own erasure the record states beside this.

    Returns the names of the values of which there was a copy; of an entry that is not a contribution's, none.
    """
    found = Contribution.objects.select_related("thread__jurisdiction").filter(fact=event_id).first()
    if found is None and "text" in names:
        found, names = queries.find_edited(event_id), ("text",)
    if found is None:
        return set()
    contribution = _locking.lock_contribution(found)
    require(policies.can_erase_copies(actor, contribution))
    had = queries.copies_in(contribution) & set(names)
    if not had:
        return had
    _erase_values(contribution, had, at)
    trace = CopiesErased(
        tenant=contribution.thread.jurisdiction.urn,
        subject=contribution.thread.subject,
        contribution=contribution.urn,
        values=tuple(sorted(had)),
    )
    audit(trace, actor=actor, at=at)
    return had


@transaction.atomic
def erase_answer(*, answer: Answer, actor: Actor, at: datetime) -> None:
    """Erase the words of an answer, wherever its subject has them. Its ruling, office and day stay."""
    contribution = _locking.lock_contribution(answer.point.contribution)
    require(policies.can_erase_copies(actor, contribution))
    place, subject = contribution.thread.jurisdiction.urn, contribution.thread.subject
    Answer.objects.filter(point__contribution__thread__subject=subject, text=answer.text).update(text="")
    trace = CopiesErased(tenant=place, subject=subject, contribution=contribution.urn, values=("answer",))
    audit(trace, actor=actor, at=at)


def _erase_values(contribution: Contribution, values: Collection[str], at: datetime) -> None:
    """Empty what holds some values, by the names that the record withholds them under. Who wrote goes with their words.

    A file alone may have come by mistake: whoever wrote still waits for an answer then.
    """
    if {"name", "text"} & set(values):
        _letters.forget(contribution)
        contribution.email, contribution.account = "", None
        if contribution.voice is not None and contribution.voice.user_id is not None:
            contribution.voice = None  # an account says who wrote, as a name does
    for field in {*SIGNATURE, "quote"} & set(values):
        setattr(contribution, field, "")
    if "text" in values:
        contribution.text = contribution.path = ""
        contribution.state = State.WITHDRAWN
        contribution.points.update(text="")
        _grouping.leave_groups(contribution)
        queries.erasers.ask(contribution, at)
        _erase_versions(contribution, at)
    contribution.save()
    for one in contribution.files.select_related("file") if set(values) - {*SIGNATURE, "quote", "text"} else ():
        if one.withheld_as in values:
            one.delete()
            files.forget_file(file=one.file, tenant=contribution.thread.jurisdiction.urn, actor=SYSTEM, at=at)


def _erase_versions(contribution: Contribution, at: datetime) -> None:
    """Erase every wording that the record keeps of an edited text, whichever of them was asked for."""
    if contribution.fact and contribution.edit:
        edits = map(UUID, queries.list_edits(contribution))
        erase_withheld(event_id=contribution.fact, others=edits, names=["text"], at=at)


@transaction.atomic
def forget_address(*, contribution: Contribution, token: str = "", actor: Actor, at: datetime) -> None:
    """Delete the mail address of a contribution: when its time is over, or when whoever wrote it wants no more mail."""
    contribution = _locking.lock_contribution(contribution)
    require(policies.can_forget_address(actor, contribution, token))
    contribution.email = ""
    contribution.save(update_fields=["email"])
    place = contribution.thread.jurisdiction.urn
    audit(AddressForgotten(tenant=place, subject=place, contribution=contribution.urn), actor=actor, at=at)


@transaction.atomic
def forget_author(*, contribution: Contribution, actor: Actor, at: datetime) -> None:
    """Delete all that leads from a person to a contribution: address, account, private link and voice."""
    contribution = _locking.lock_contribution(contribution)
    require(policies.can_forget_address(actor, contribution))
    _letters.forget(contribution)
    contribution.email, contribution.token_hash, contribution.voice, contribution.account = "", None, None, None
    contribution.save(update_fields=["email", "token_hash", "voice", "account"])
    # The row of a voice stays, since a mail in line may name it.
    silent = Voice.objects.filter(thread=contribution.thread, contributions=None)
    VoiceLink.objects.filter(voice__in=silent).delete()
    silent.update(user=None)
    place = contribution.thread.jurisdiction.urn
    audit(AddressForgotten(tenant=place, subject=place, contribution=contribution.urn), actor=actor, at=at)
