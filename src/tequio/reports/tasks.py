"""Gathering the data of a long report, while its page says how far that is."""

from __future__ import annotations

from time import monotonic

from django.utils import translation

from tequio.jobs.actions import give_way, job
from tequio.jobs.vocab import REPORTS
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.kit.policy import Refused
from tequio.reports import actions
from tequio.reports.models import Draft
from tequio.reports.queries.collecting import collect_data

QUIET_SECONDS = 0.5  # between two notes of progress


@job(attempts=2, queue=REPORTS)
def collect_report(report_id: int) -> None:
    """Give a draft the data that somebody asked for."""
    draft = Draft.objects.filter(report=report_id, asked_at__isnull=False).defer("data", "words").first()
    if draft is None:
        return
    report, told_at = draft.report, [-QUIET_SECONDS]

    def tell(done: int, step: str) -> None:
        if monotonic() - told_at[0] >= QUIET_SECONDS:
            actions.note_progress(report=report, done=done, step=step, actor=SYSTEM, at=now())
            give_way()
            told_at[0] = monotonic()

    with translation.override(report.language):
        try:
            collected = collect_data(report, draft.outline, report.jurisdiction.day_of(now()), tell)
            actions.renew_report(report=report, collected=collected, actor=SYSTEM, at=now())
        except Refused as refusal:
            actions.note_progress(report=report, done=None, step=str(refusal.reason), actor=SYSTEM, at=now())
