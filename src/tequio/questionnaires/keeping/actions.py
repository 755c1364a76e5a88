"""Merging duplicates, undoing that, and erasing what is past its time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from tequio.files import actions as files
from tequio.files.models import File
from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.questionnaires.keeping import policies, queries
from tequio.questionnaires.keeping.events import (
    PurgeAnnounced,
    ResponseCorrected,
    ResponsesErased,
    ResponsesMerged,
    ResponsesParted,
    ResponsesToldApart,
)
from tequio.questionnaires.keeping.models import PurgeNotice
from tequio.questionnaires.keeping.vocab import BATCH, WARNING_DAYS, Sign
from tequio.questionnaires.models import Answer, Questionnaire, Response
from tequio.questionnaires.policies import can_view_response
from tequio.questionnaires.results import actions as results
from tequio.record.actions import audit, record

_CHANGED = _("These answers changed meanwhile: look at them again.")
_PERSONAL = ("name", "sector", "sex", "municipality", "language", "fingerprint", "sha256")


@transaction.atomic
def merge_responses(*, kept: Response, others: Iterable[Response], actor: Actor, at: datetime) -> int:
    """Let one response count in the place of its duplicates, and return how many those are. Nothing is deleted.

    Raises Refused unless all were sent to one questionnaire, still count, and are not of two institutions.
    """
    questionnaire = _hold_questionnaire(kept.version.questionnaire_id)
    require(policies.can_merge_responses(actor, questionnaire))
    keys = sorted({one.pk for one in others} - {kept.pk})
    if not keys:
        raise Refused(None, _("Choose at least two answers."))
    standing = queries.sent_to(questionnaire).filter(merged_into=None, erased_at=None)
    whose = [
        institution
        for some in _cut_batches([kept.pk, *keys])
        for institution in standing.filter(pk__in=some).values_list("institution", flat=True)
    ]
    if len(whose) <= len(keys):
        raise Refused(None, _CHANGED)
    if len(set(whose) - {None}) > 1:
        raise Refused(None, _("These answers are from different institutions, so they are not duplicates."))
    return _merge_groups(questionnaire, {kept.pk: keys}, actor=actor, at=at)


@transaction.atomic
def replace_response(*, correction: Response, actor: Actor, at: datetime) -> None:
    """Let a correction that was just sent count in the place of the earlier response; say so if both are public."""
    questionnaire, earlier = correction.version.questionnaire, correction.corrects
    require(can_view_response(actor, correction))
    if earlier and not earlier.merged_into_id:
        merge_responses(kept=correction, others=[earlier], actor=SYSTEM, at=at)
    if not (earlier and questionnaire.is_public):
        return
    told: dict[str, Any] = {"response": correction.urn, "earlier": earlier.urn, "why": hash_text(correction.reason)}
    record(ResponseCorrected(**_name_questionnaire(questionnaire) | told), actor=actor, at=at)


@transaction.atomic
def merge_repeated(*, questionnaire: Questionnaire, least: int, actor: Actor, at: datetime) -> int:
    """Merge every group of at least so many responses with one fingerprint into its first; return how many went."""
    questionnaire = _hold_questionnaire(questionnaire.pk)
    require(policies.can_merge_responses(actor, questionnaire))
    found = queries.find_groups(questionnaire, [Sign.FINGERPRINT])
    groups = {one.keys[0]: one.keys[1:] for one in found if len(one.keys) >= least}
    if not groups:
        raise Refused("least", _("No answer is repeated that often."))
    return _merge_groups(questionnaire, groups, actor=actor, at=at)


@transaction.atomic
def part_responses(*, questionnaire: Questionnaire, responses: Iterable[Response], actor: Actor, at: datetime) -> int:
    """Let merged responses count again, and return how many. Raises Refused if none is merged, or all were erased."""
    questionnaire = _hold_questionnaire(questionnaire.pk)
    require(policies.can_merge_responses(actor, questionnaire))
    merged = queries.sent_to(questionnaire).filter(merged_into__isnull=False)
    results.keep_results(questionnaire=questionnaire, actor=actor, at=at)
    count = sum(
        merged.filter(pk__in=some, erased_at=None).update(merged_into=None, merge_number=None, merged_at=None)
        for some in _cut_batches([one.pk for one in responses])
    )
    if not count:
        raise Refused(None, _CHANGED)
    record(ResponsesParted(**_name_questionnaire(questionnaire), count=count, total=merged.count()), actor=actor, at=at)
    return count


@transaction.atomic
def tell_apart(
    *, questionnaire: Questionnaire, responses: Iterable[Response], is_distinct: bool = True, actor: Actor, at: datetime
) -> None:
    """Say that responses are no duplicates, so that they are not suspected again; or take that back."""
    questionnaire = _hold_questionnaire(questionnaire.pk)
    require(policies.can_merge_responses(actor, questionnaire))
    sent = queries.sent_to(questionnaire)
    batches = _cut_batches([one.pk for one in responses])
    count = sum(sent.filter(pk__in=some).update(is_distinct=is_distinct) for some in batches)
    trace = ResponsesToldApart(**_name_questionnaire(questionnaire), count=count, is_distinct=is_distinct)
    audit(trace, actor=actor, at=at)


@transaction.atomic
def announce_purge(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> PurgeNotice | None:
    """Warn that answers are about to be erased, WARNING_DAYS ahead; return the warning, None while nothing is near."""
    questionnaire = _hold_questionnaire(questionnaire.pk)
    require(policies.can_purge_responses(actor))
    ahead = questionnaire.jurisdiction.day_of(at) + timedelta(days=WARNING_DAYS)
    notice, is_near = queries.notice_of(questionnaire), queries.responses_due(questionnaire, ahead).exists()
    if is_near and notice:
        return notice
    removed, _by_model = PurgeNotice.objects.filter(questionnaire=questionnaire).delete()
    if not (is_near or removed):
        return None
    days = questionnaire.retention_days or 0
    notice = PurgeNotice.objects.create(questionnaire=questionnaire, days=days, starts_on=ahead) if is_near else None
    audit(
        PurgeAnnounced(**_name_questionnaire(questionnaire), starts_on=str(ahead) if is_near else ""),
        actor=actor,
        at=at,
    )
    return notice


@transaction.atomic
def erase_responses(*, questionnaire: Questionnaire, actor: Actor, at: datetime) -> int:
    """Erase one batch of what people answered, once its retention and its warning are over; return how many.

    Their sums are kept first. Of a sent response an empty row stays, to be counted; of a draft, nothing.
    """
    questionnaire = _hold_questionnaire(questionnaire.pk)
    require(policies.can_purge_responses(actor))
    notice, today = queries.notice_of(questionnaire), questionnaire.jurisdiction.day_of(at)
    if notice is None or today < notice.starts_on:
        return 0
    due = queries.responses_due(questionnaire, today).select_for_update(of=("self",)).order_by("pk")
    keys = list(due.values_list("pk", flat=True)[:BATCH])
    if not keys:
        return 0
    leaving = Response.objects.filter(pk__in=keys)
    results.keep_results(questionnaire=questionnaire, leaving=leaving.only_submitted(), actor=actor, at=at)
    answers = Answer.objects.filter(response__in=keys)
    handed_in = list(File.objects.filter(pk__in=answers.values("file")))
    answers.delete()
    for file in handed_in:
        files.forget_file(file=file, tenant=questionnaire.jurisdiction.urn, actor=actor, at=at)
    leaving.filter(submitted_at=None).delete()
    sent = leaving.update(**dict.fromkeys(_PERSONAL, ""), token_hash=None, erased_at=at)
    audit(ResponsesErased(**_name_questionnaire(questionnaire), sent=sent, drafts=len(keys) - sent), actor=actor, at=at)
    return len(keys)


def _merge_groups(
    questionnaire: Questionnaire, groups: Mapping[int, Sequence[int]], *, actor: Actor, at: datetime
) -> int:
    results.keep_results(questionnaire=questionnaire, actor=actor, at=at)
    sent = queries.sent_to(questionnaire)
    number = (sent.aggregate(last=Max("merge_number"))["last"] or 0) + 1
    count = sum(
        Response.objects.filter(pk__in=some).update(merged_into=kept, merge_number=number, merged_at=at)
        for kept, keys in groups.items()
        for some in _cut_batches(keys)
    )
    total = sent.filter(merged_into__isnull=False).count()
    record(ResponsesMerged(**_name_questionnaire(questionnaire), count=count, total=total), actor=actor, at=at)
    return count


def _hold_questionnaire(key: int) -> Questionnaire:
    return lock_row(Questionnaire.objects.select_related("jurisdiction"), key)


def _name_questionnaire(questionnaire: Questionnaire) -> dict[str, Any]:
    return {"tenant": questionnaire.jurisdiction.urn, "subject": questionnaire.urn}


def _cut_batches(keys: Sequence[int]) -> Iterator[Sequence[int]]:
    return (keys[at : at + BATCH] for at in range(0, len(keys), BATCH))
