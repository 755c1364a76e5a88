"""Counting sensitive answers, so that no row says whose they are.

Everybody who is asked changes the same row in the same way, whatever they say. Until a whole batch was asked, its sums
are sealed and of one length: those of the first person, or two copies of the database, would tell what one said.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db import transaction

from tequio.kit.actor import Actor
from tequio.kit.policy import Denied, Refused, require
from tequio.people import policies
from tequio.people.events import SensitiveCounted, SensitiveForgotten
from tequio.people.models import Jurisdiction, SensitiveCount
from tequio.people.queries.sensitive import NO_CONSENT, SensitiveQuestion
from tequio.people.sealing import seal, unseal
from tequio.people.vocab import BATCH_WAITS_FOR, SENSITIVE_CONSENT
from tequio.record import queries as record
from tequio.record.actions import audit

_ASKED = ""  # in a batch: how many were asked


@transaction.atomic
def count_sensitive(
    *,
    jurisdiction: Jurisdiction,
    subject: str,
    questions: Sequence[SensitiveQuestion],
    said: Mapping[str, Any],
    least: int,
    actor: Actor,
    at: datetime,
) -> None:
    """Count one more person who was asked some questions at the thing of an urn, and what they said.

    `said` is what `sensitive_fields` hold, and `least` the size of a batch. Raises Refused for answers without consent.
    """
    require(policies.can_count_sensitive(actor))
    if not questions:
        return
    if any(said.get(one.field_name) for one in questions) and not said.get(SENSITIVE_CONSENT):
        raise Refused(SENSITIVE_CONSENT, NO_CONSENT)
    rows, today = SensitiveCount.objects.select_for_update(), at.date()
    for question in sorted(questions, key=lambda one: one.code):
        row, _is_new = rows.get_or_create(subject=subject, question=question.code)
        row.asked_on = today
        _add_person(row, question, said.get(question.field_name) or (), least)
    audit(SensitiveCounted(tenant=jurisdiction.urn, subject=subject), actor=actor, at=at)


@transaction.atomic
def forget_sensitive(*, actor: Actor, at: datetime) -> None:
    """Erase the batches that nobody has come to complete. They are never counted."""
    require(policies.can_count_sensitive(actor))
    stale = SensitiveCount.objects.filter(asked_on__lt=at.date() - BATCH_WAITS_FOR)
    if not (batches := stale.update(batch="", asked_on=None)):
        return
    site = record.urn("site", record.site())
    audit(SensitiveForgotten(tenant=site, subject=site, batches=batches), actor=actor, at=at)


def _add_person(row: SensitiveCount, question: SensitiveQuestion, said: str | Sequence[str], least: int) -> None:
    chosen = {said} if isinstance(said, str) else set(said)
    batch = _open_batch(row)
    batch.update({code: int(code in chosen) for code in question.options} | {_ASKED: 1})
    if batch[_ASKED] >= least:
        row.people += batch.pop(_ASKED)
        row.counts, row.batch = dict(sorted((Counter(row.counts) + batch).items())), ""
    else:
        row.batch = seal(json.dumps({code: f"{people:04}" for code, people in batch.items()}))
    row.save()


def _open_batch(row: SensitiveCount) -> Counter[str]:
    try:
        return Counter({code: int(people) for code, people in json.loads(unseal(row.batch or "{}")).items()})
    except Denied:  # the site lost its key: those few are not counted
        return Counter()
