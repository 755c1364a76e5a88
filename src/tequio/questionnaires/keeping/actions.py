"""Merging duplicates, undoing that, and erasing what is past its time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext_lazy as _

from tequio.kit.actor import Actor
from tequio.kit.policy import Refused, require
from tequio.questionnaires.keeping import policies, queries
from tequio.questionnaires.keeping.events import ResponsesMerged, ResponsesParted, ResponsesToldApart
from tequio.questionnaires.keeping.vocab import BATCH, Sign
from tequio.questionnaires.models import Questionnaire, Response
from tequio.record.actions import audit, record

_CHANGED = _("These answers changed meanwhile: look at them again.")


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
        raise Refused(None, _("These answers are of different institutions, so they are no duplicates."))
    return _merge_groups(questionnaire, {kept.pk: keys}, actor=actor, at=at)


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


def _merge_groups(
    questionnaire: Questionnaire, groups: Mapping[int, Sequence[int]], *, actor: Actor, at: datetime
) -> int:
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
    return Questionnaire.objects.select_related("jurisdiction").select_for_update(of=("self",)).get(pk=key)


def _name_questionnaire(questionnaire: Questionnaire) -> dict[str, Any]:
    return {"tenant": questionnaire.jurisdiction.urn, "subject": questionnaire.urn}


def _cut_batches(keys: Sequence[int]) -> Iterator[Sequence[int]]:
    return (keys[at : at + BATCH] for at in range(0, len(keys), BATCH))
