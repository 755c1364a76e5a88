"""Searching the texts that are kept; masking what is found in a contribution, or leaving it."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext_lazy as _

from tequio.contributions import queries as speaking
from tequio.contributions.actions import _locking
from tequio.contributions.events import ContributionMasked, CopiesErased
from tequio.contributions.finds import policies, queries
from tequio.contributions.finds.events import FindDecided, TextsSearched
from tequio.contributions.finds.models import Find, Sweep
from tequio.contributions.finds.queries import CONTRIBUTIONS, TypedTexts
from tequio.contributions.models import Contribution
from tequio.contributions.policies import can_erase_copies
from tequio.contributions.vocab import SIGNATURE
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.record import queries as entries
from tequio.record.actions import audit, erase_withheld, record
from tequio.tables.personal import prose

AT_ONCE = 200  # rows


@transaction.atomic
def search_texts(*, texts: TypedTexts, actor: Actor, at: datetime) -> int:
    """Search the next rows of a table, and note those that seem to hold personal data; return how many it read."""
    require(policies.can_search_texts(actor))
    sweep = lock_row(Sweep.objects, Sweep.objects.get_or_create(table=texts.table)[0].pk)
    rows = list(queries.keep_unsearched(texts).annotate(place_key=F(texts.place))[:AT_ONCE])
    if not rows:
        return 0
    found = [Find(jurisdiction_id=one.place_key, table=texts.table, row=one.pk) for one in rows if texts.search(one)]
    Find.objects.bulk_create(found, ignore_conflicts=True)
    sweep.last = rows[-1].pk
    sweep.save(update_fields=["last"])
    site = entries.urn("site", entries.site())
    trace = TextsSearched(tenant=site, subject=site, table=texts.table, rows=len(rows), found=len(found))
    audit(trace, actor=actor, at=at)
    return len(rows)


@transaction.atomic
def decide_find(*, find: Find, is_left: bool, actor: Actor, at: datetime) -> None:
    """Leave a text as it is, since what was found is an office's or nobody's; or let it wait for a decision again."""
    require(policies.can_decide_finds(actor, find.jurisdiction_id))
    Find.objects.filter(pk=find.pk).update(is_left=is_left)
    place = find.jurisdiction.urn
    audit(FindDecided(tenant=place, subject=place, table=find.table, row=find.row, is_left=is_left), actor=actor, at=at)


@transaction.atomic
def mask_contribution(*, contribution: Contribution, left: Collection[str] = (), actor: Actor, at: datetime) -> None:
    """Mask the personal data in a contribution for good, but for the keys of those that are an office's.

    A name or a source that holds one is erased whole. The record keeps no earlier wording, and proves the masked one.
    Raises Refused if nothing is to be masked.
    """
    contribution = _locking.lock_contribution(contribution)
    require(policies.can_mask(actor, contribution))
    changed = _mask_values(contribution, left, at)
    if not changed:
        raise Refused(None, _("Nothing is left to mask. If all of it is an office's, go back and leave it as it is."))
    fact = ContributionMasked(
        **_locking.event_fields(contribution),
        erases_name="name" in changed,
        erases_source="source" in changed,
        withheld={"text": contribution.text},
    )
    contribution.edit = record(fact, actor=actor, at=at).event_id
    contribution.save(update_fields=["edit"])
    settled = {"jurisdiction_id": contribution.thread.jurisdiction_id, "is_left": True}
    Find.objects.update_or_create(table=CONTRIBUTIONS.table, row=contribution.pk, defaults=settled)


@transaction.atomic
def mask_again(*, contribution: Contribution, actor: Actor, at: datetime) -> None:
    """Mask what a restore brought back. The record does not say what was left as an office's, so that goes too."""
    contribution = _locking.lock_contribution(contribution)
    require(can_erase_copies(actor, contribution))
    changed = _mask_values(contribution, (), at)
    if not changed:
        return
    place, subject = contribution.thread.jurisdiction.urn, contribution.thread.subject
    trace = CopiesErased(tenant=place, subject=subject, contribution=contribution.urn, values=tuple(sorted(changed)))
    audit(trace, actor=actor, at=at)


def _find_masked(text: str, left: Collection[str]) -> list[prose.Find]:
    return [one for one in prose.find_personal(text) if not (one.kind in prose.OF_OFFICES and one.key in left)]


def _mask_values(contribution: Contribution, left: Collection[str], at: datetime) -> set[str]:
    """Mask its text and its points, erase what the record keeps of them, and name the values that changed."""
    text, finds = contribution.text, _find_masked(contribution.text, left)
    erased = [name for name in SIGNATURE if _find_masked(getattr(contribution, name), left)]
    if not (finds or erased):
        return set()
    start = 0
    for point in contribution.points.exclude(text=""):  # by their places, since one may end within a datum
        start = text.find(point.text, max(start, 0))
        start = text.find(point.text) if start < 0 else start
        if start < 0:
            point.text = prose.mask_finds(point.text, _find_masked(point.text, left))
        else:
            point.text = prose.mask_finds(text, finds, start, start + len(point.text))
        point.save(update_fields=["text"])
    contribution.text = prose.mask_finds(text, finds)
    for name in erased:
        setattr(contribution, name, "")
    contribution.save(update_fields=["text", *erased])
    if stated := [*filter(None, [contribution.fact]), *map(UUID, speaking.list_edits(contribution))]:
        erase_withheld(event_id=stated[0], others=stated[1:], names=["text", *erased], at=at)
    return {*erased, *(["text"] if finds else [])}
