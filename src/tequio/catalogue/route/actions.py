"""Every change of a route."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.actions.shelving import lock_dataset
from tequio.catalogue.models import Dataset
from tequio.catalogue.policies.datasets import can_change_dataset
from tequio.catalogue.route import events, policies
from tequio.catalogue.route.checks import check_room
from tequio.catalogue.route.models import RouteMark, RouteStep
from tequio.catalogue.route.queries.progress import Station
from tequio.catalogue.route.queries.routes import find_route, steps_of
from tequio.catalogue.route.vocab import CRITERIA, Seen
from tequio.kit.actor import Actor
from tequio.kit.event import json_value
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.kit.text import fold, tidy
from tequio.people.models import Jurisdiction
from tequio.record.actions import audit

_WORDS = ("title", "criteria", "responsible")
_SWITCHES = ("is_binding", "is_repeated", "is_reserved")
_GONE = _("This step is no longer in the route.")


@transaction.atomic
def save_step(
    *, jurisdiction: Jurisdiction, code: str = "", values: Mapping[str, Any], actor: Actor, at: datetime
) -> RouteStep:
    """Change a step of a place's route; without a code, add one that somebody ticks.

    `values` has any of title, criteria, responsible, is_binding and, for a step of the place, is_repeated, is_reserved.
    """
    jurisdiction = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_shape_route(actor, jurisdiction))
    steps = {one.code: one for one in steps_of(jurisdiction)}
    if code and code not in steps:
        raise Refused(None, _GONE)
    if not code:
        check_room(len(steps))
    step = steps.pop(code) if code else RouteStep(jurisdiction=jurisdiction)
    before = _describe_step(step)
    _fill_step(step, values)
    if fold(str(step)) in {fold(str(one)) for one in steps.values()}:
        raise Refused("title", _("Another step has this name."))
    if (after := _describe_step(step)) == before:
        return step
    step.save()
    place = jurisdiction.urn
    trace = events.RouteChanged(tenant=place, subject=place, step=step.code, before=before, after=after)
    audit(trace, actor=actor, at=at)
    return step


@transaction.atomic
def remove_step(*, jurisdiction: Jurisdiction, code: str, actor: Actor, at: datetime) -> None:
    """Remove a step of the place, with what was noted of it; one that the site sees goes back to its default."""
    jurisdiction = lock_row(Jurisdiction.objects, jurisdiction.pk)
    require(policies.can_shape_route(actor, jurisdiction))
    step = RouteStep.objects.filter(jurisdiction=jurisdiction, code=code).first()
    if step is None:
        return
    if step.is_own:
        RouteMark.objects.filter(dataset__jurisdiction=jurisdiction, code=code).delete()
    step.delete()
    place = jurisdiction.urn
    audit(events.RouteChanged(tenant=place, subject=place, step=code, before=_describe_step(step)), actor=actor, at=at)


@transaction.atomic
def assign_step(
    *, dataset: Dataset, code: str, responsible: str = "", due_on: date | None = None, actor: Actor, at: datetime
) -> None:
    """Say which post or unit sees to a step of a dataset, and by when. The day holds for this version alone."""
    dataset = lock_dataset(dataset.pk)
    require(can_change_dataset(actor, dataset))
    station = _find_station(dataset, code, at)
    after: dict[str, Any] = {"responsible": tidy(responsible), "due_on": due_on}
    if after == {"responsible": station.mark.responsible if station.mark else "", "due_on": station.due_on}:
        return
    RouteMark.objects.update_or_create(dataset=dataset, code=code, defaults=after | {"due_for": station.route.number})
    trace = events.StepAssigned(
        tenant=dataset.jurisdiction.urn, subject=dataset.urn, step=code, after=json_value(after)
    )
    audit(trace, actor=actor, at=at)


@transaction.atomic
def tick_step(*, dataset: Dataset, code: str, is_done: bool = True, note: str = "", actor: Actor, at: datetime) -> None:
    """Say that a step of the place is done for a dataset, or take that back. Once more changes nothing."""
    dataset = lock_dataset(dataset.pk)
    station, place = _find_station(dataset, code, at), dataset.jurisdiction
    require(policies.can_tick_step(actor, dataset, station.step))
    if station.is_done == is_done:
        return
    after = {"done_on": place.day_of(at) if is_done else None, "done_for": station.route.number, "note": tidy(note)}
    RouteMark.objects.update_or_create(dataset=dataset, code=code, defaults=after)
    trace = events.StepTicked(
        tenant=place.urn, subject=dataset.urn, step=code, is_done=is_done, after=json_value(after)
    )
    audit(trace, actor=actor, at=at)


def _find_station(dataset: Dataset, code: str, at: datetime) -> Station:
    for one in find_route(dataset, dataset.jurisdiction.day_of(at)).stations:
        if one.step.code == code:
            return one
    raise Refused(None, _GONE)


def _describe_step(step: RouteStep) -> dict[str, Any]:
    return {name: getattr(step, name) for name in (*_WORDS, *_SWITCHES)}


def _fill_step(step: RouteStep, values: Mapping[str, Any]) -> None:
    """Give a step its words. Those of the default are not kept, so that each reader has them in their language."""
    for name in _WORDS:
        setattr(step, name, tidy(values.get(name, getattr(step, name))))
    for name in _SWITCHES if step.is_own else () if step.always_binds else ("is_binding",):
        setattr(step, name, values.get(name, getattr(step, name)))
    if step.is_own and not step.title:
        raise Refused("title", _("Write something here."))
    if not step.is_own:
        seen = Seen(step.code)
        step.title = "" if step.title == str(seen.label) else step.title
        step.criteria = "" if step.criteria == str(CRITERIA[seen]) else step.criteria
