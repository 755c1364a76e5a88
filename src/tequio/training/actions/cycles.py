"""Cycles and their stages."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.gatherings.policies import can_manage_gatherings
from tequio.gatherings.vocab import LONGEST_TITLE
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, split_points, tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit, record
from tequio.training import events, policies
from tequio.training.models import Cycle, Stage
from tequio.training.queries.cycles import write_cycle
from tequio.training.vocab import MOST_STAGES


@transaction.atomic
def save_cycle(
    *, jurisdiction: Jurisdiction, cycle: Cycle | None = None, values: Mapping[str, Any], actor: Actor, at: datetime
) -> Cycle:
    """Write down a cycle or change it; once it is public, with a reason.

    `values` has title, year and stages (one on each line), and may have purpose, publish, revision and reason.
    """
    require(can_manage_gatherings(actor, jurisdiction))
    held = lock_row(jurisdiction.cycles, cycle.pk) if cycle else Cycle(jurisdiction=jurisdiction)
    if values.get("revision", held.revision) != held.revision:
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    cited = write_cycle(held)[1] if held.is_public else ""
    held.title, held.year, held.purpose = tidy(values["title"]), values["year"], tidy(values.get("purpose", ""))
    if not held.title:
        raise Refused("title", _("Write a title."))
    held.save()
    _keep_stages(held, split_points(values["stages"]))
    if (text := write_cycle(held)[1]) == cited:
        return held
    held.reason = take_reason(values.get("reason", "")) if cited else ""
    held.is_public |= bool(values.get("publish"))
    held.revision += 1
    held.save()
    about: dict[str, Any] = {"tenant": jurisdiction.urn, "subject": held.urn}
    if cited:
        record(events.CycleCorrected(**about, text=text, why=hash_text(held.reason)), actor=actor, at=at)
    elif held.is_public:
        record(events.CyclePublished(**about, text=text), actor=actor, at=at)
    else:
        audit(events.CycleDrafted(**about, after={"title": held.title}), actor=actor, at=at)
    return held


@transaction.atomic
def delete_cycle(*, cycle: Cycle, actor: Actor, at: datetime) -> None:
    """Delete a cycle that was never public. Raises Refused while it has workshops."""
    cycle = lock_row(Cycle.objects, cycle.pk)
    require(policies.can_delete_cycle(actor, cycle))
    _remove_stages(list(cycle.stages.all()))
    cycle.delete()
    trace = events.CycleDeleted(tenant=cycle.jurisdiction.urn, subject=cycle.urn, before={"title": cycle.title})
    audit(trace, actor=actor, at=at)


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
    _remove_stages(list(spare.values()))


def _remove_stages(stages: list[Stage]) -> None:
    for stage in stages:
        if stage.workshops.exists():
            raise Refused(
                "stages", _("“%(stage)s” has workshops: move them to another stage first.") % {"stage": stage}
            )
        stage.delete()
