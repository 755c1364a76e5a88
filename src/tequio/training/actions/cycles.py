"""Cycles and their stages."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import ngettext

from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.kit.actor import Actor
from tequio.kit.policy import Decision, Refused
from tequio.kit.text import fold, split_points, tidy
from tequio.people.actions import Workflow
from tequio.people.models import Jurisdiction
from tequio.training import events
from tequio.training.models import Cycle, Stage, Workshop
from tequio.training.queries.cycles import write_cycle
from tequio.training.vocab import MOST_STAGES


class CycleWorkflow(Workflow[Cycle]):
    """The life of a cycle."""

    model = Cycle
    drafted, deleted = events.CycleDrafted, events.CycleDeleted
    published, corrected, withdrawn = events.CyclePublished, events.CycleCorrected, events.CycleWithdrawn

    def can_keep(self, actor: Actor, item: Cycle) -> Decision:
        return can_manage_gatherings(actor, item.jurisdiction_id)

    def fill(self, item: Cycle, values: Mapping[str, Any], at: datetime) -> None:
        """Take title, year, stages (one on each line) and purpose."""
        item.title, item.year, item.purpose = tidy(values["title"]), values["year"], tidy(values.get("purpose", ""))
        if not item.title:
            raise Refused("title", _("Write a title."))
        item.save()
        _keep_stages(item, split_points(values["stages"]))

    def hash_words(self, item: Cycle) -> str:
        return write_cycle(item)[1]

    def check_unused(self, item: Cycle) -> None:
        _check_empty(item.stages.all())

    def list_warnings(self, item: Cycle, step: str) -> Iterable[Any]:
        if step == "withdraw" and (n := Workshop.objects.filter(stage__cycle=item).count()):
            yield ngettext(
                "%(n)s workshop stays, but no longer names this cycle.",
                "%(n)s workshops stay, but no longer name this cycle.",
                n,
            ) % {"n": n}

    def prepare(self, item: Cycle, step: str, actor: Actor, at: datetime) -> None:
        if step == "delete":
            self.check_unused(item)


CYCLE_WORKFLOW = CycleWorkflow()


@transaction.atomic
def save_cycle(
    *, jurisdiction: Jurisdiction, cycle: Cycle | None = None, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Cycle:
    """Write down a cycle or change it, and publish it at once if `values` has publish.

    Those of a change may also have its revision and, once it is public, its reason.
    """
    by: dict[str, Any] = {"actor": actor, "at": at}
    if cycle:
        why = {name: values[name] for name in values.keys() & {"reason", "revision"}}
        cycle = CYCLE_WORKFLOW.change(item=cycle, values=values, **why, **by)
    else:
        cycle = CYCLE_WORKFLOW.draft(jurisdiction=jurisdiction, values=values, **by)
    return CYCLE_WORKFLOW.publish(item=cycle, **by) if values.get("publish") else cycle


def _keep_stages(cycle: Cycle, titles: list[str]) -> None:
    """Let a stage that moved, or was renamed in its place, keep its workshops."""
    keys = [fold(one) for one in titles]
    if not 0 < len(titles) <= MOST_STAGES or len(set(keys)) < len(keys) or max(map(len, titles)) > LONGEST_TITLE:
        said = _("Write from 1 to %(most)s different stages, one on each line, of up to %(long)s characters.")
        raise Refused("stages", said % {"most": MOST_STAGES, "long": LONGEST_TITLE})
    kept = {fold(one.title): one for one in cycle.stages.all()}
    spare = {one.order: one for key, one in kept.items() if key not in keys}
    for order, title in enumerate(titles, start=1):
        stage = kept.get(fold(title)) or spare.pop(order, None) or Stage(cycle=cycle)
        stage.order, stage.title = order, title
        stage.save()
    gone = cycle.stages.filter(pk__in=[one.pk for one in spare.values()])
    _check_empty(gone)
    gone.delete()


def _check_empty(stages: QuerySet[Stage]) -> None:
    if stage := stages.filter(workshops__isnull=False).first():
        raise Refused("stages", _("“%(stage)s” has workshops: move them to another stage first.") % {"stage": stage})
