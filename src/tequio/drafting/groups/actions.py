"""Recording a focus group, inviting its participants, and removing one that never met."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import Max
from django.utils import translation
from django.utils.translation import gettext as _

from tequio.drafting.groups import policies, queries
from tequio.drafting.groups.events import FocusGroupRecorded, FocusGroupRemoved, GroupLinkWritten
from tequio.drafting.groups.models import FocusGroup
from tequio.drafting.groups.vocab import LONGEST_NOTES, LONGEST_PROFILE, MOST_OF_PROFILE
from tequio.drafting.models import Document
from tequio.gatherings.models import Gathering
from tequio.kit import secret
from tequio.kit import text as words
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.record.actions import audit, record


@transaction.atomic
def record_group(
    *,
    document: Document,
    held_on: date,
    participants: Sequence[tuple[str, int]] = (),
    notes: str = "",
    gathering: Gathering | None = None,
    group: FocusGroup | None = None,
    actor: Actor,
    at: datetime,
) -> FocusGroup:
    """Record the next focus group of a document, or correct the given one.

    `participants` are pairs of a profile and a count; they may wait until the group has met.
    """
    document = _lock_document(document)
    require(policies.can_organise_groups(actor, document))
    if gathering is not None and not queries.gatherings_to_choose(document).filter(pk=gathering.pk).exists():
        raise Refused("gathering", _("Choose one of this government's public focus groups."))
    if words.length(notes := words.tidy(notes)) > LONGEST_NOTES:
        raise Refused("notes", _("It has more than %(most)s characters: shorten it.") % {"most": LONGEST_NOTES})
    values = {"held_on": held_on, "participants": _count_profiles(participants), "notes": notes, "gathering": gathering}
    kept = _find_group(document, group) if group else _number_group(document)
    if group and all(getattr(kept, name) == value for name, value in values.items()):
        return kept
    for name, value in values.items():
        setattr(kept, name, value)
    kept.save()
    record(FocusGroupRecorded(**_name_group(kept), held_on=held_on, participants=kept.total), actor=actor, at=at)
    return kept


@transaction.atomic
def write_group_link(*, group: FocusGroup, actor: Actor, at: datetime) -> str:
    """Make the secret of a link for a group's participants, which nobody keeps; the one before stops working."""
    group = _find_group(_lock_document(group.document), group)
    require(policies.can_organise_groups(actor, group.document))
    token = secret.make()
    group.token_hash = secret.hash_of(token)
    group.save(update_fields=["token_hash"])
    audit(GroupLinkWritten(**_name_group(group)), actor=actor, at=at)
    return token


@transaction.atomic
def remove_group(*, group: FocusGroup, actor: Actor, at: datetime) -> None:
    """Remove a focus group in which nothing was said."""
    group = _find_group(_lock_document(group.document), group)
    require(policies.can_remove_group(actor, group))
    group.delete()
    record(FocusGroupRemoved(**_name_group(group)), actor=actor, at=at)


def _lock_document(document: Document) -> Document:
    return lock_row(Document.objects.select_related("jurisdiction"), document.pk)


def _find_group(document: Document, group: FocusGroup) -> FocusGroup:
    if (found := document.focus_groups.filter(pk=group.pk).first()) is None:
        raise Refused(None, _("This focus group was removed."))
    return found


def _number_group(document: Document) -> FocusGroup:
    number = (document.focus_groups.aggregate(last=Max("number"))["last"] or 0) + 1
    with translation.override(settings.LANGUAGE_CODE):
        return FocusGroup(document=document, number=number, name=_("Focus group %(n)s") % {"n": number})


def _count_profiles(participants: Sequence[tuple[str, int]]) -> list[list[Any]]:
    """Return each profile once, however it was spelled, with all its people."""
    counted: dict[str, list[Any]] = {}
    for profile, count in participants:
        name = " ".join(words.tidy(profile).split())
        if not 0 < len(name) <= LONGEST_PROFILE or not 0 <= count <= MOST_OF_PROFILE:
            reason = _("Give each profile a short name, and a number from 0 to %(most)s.")
            raise Refused(None, reason % {"most": MOST_OF_PROFILE})
        counted.setdefault(words.fold(name), [name, 0])[1] += count
    return [pair for pair in counted.values() if pair[1]]


def _name_group(group: FocusGroup) -> dict[str, Any]:
    return {"tenant": group.document.jurisdiction.urn, "subject": group.document.urn, "number": group.number}
