"""What keeps the pages of results cheap, and lets no file of answers outlast them."""

from __future__ import annotations

from collections.abc import Sequence

from tequio.jobs.actions import job
from tequio.jobs.queries import Appointment
from tequio.jobs.vocab import every
from tequio.kit.actor import SYSTEM
from tequio.kit.clock import now
from tequio.questionnaires.models import Questionnaire
from tequio.questionnaires.results import actions, queries
from tequio.questionnaires.results.vocab import SHELF
from tequio.questionnaires.vocab import Audience, State
from tequio.web import keeper


@job()
def renew_results() -> None:
    """Store the sums that the public reads wherever they moved, and delete the files that nobody gets any more."""
    surveys = Questionnaire.objects.filter(audience=Audience.ANYBODY).exclude(state=State.DRAFT)
    for asked in surveys.select_related("jurisdiction"):
        stored = queries.snapshot_of(asked)
        if (new := queries.advance_snapshot(stored)) is not stored:
            actions.store_snapshot(snapshot=new, actor=SYSTEM, at=now())
    kept = [folder.name for folder in keeper.find_shelf(SHELF).glob("*")]
    for asked in Questionnaire.objects.filter(public_id__in=kept):
        keeper.sweep_copies(str(queries.snapshot_of(asked).revision), f"{SHELF}/{asked.public_id}")


def timetable() -> Sequence[Appointment]:
    """Say when this subject's jobs recur."""
    return [Appointment(renew_results, every(minutes=1))]
