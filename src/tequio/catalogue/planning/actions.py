"""Every change of publication plans."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, datetime
from typing import Any

from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext_lazy as _

from tequio.catalogue.actions.datasets import draft_dataset
from tequio.catalogue.models import Dataset
from tequio.catalogue.planning import events, policies, queries
from tequio.catalogue.planning.models import PlanDeadline, PlanLine, PublicationPlan
from tequio.catalogue.planning.vocab import FIRST_YEAR, MOST_LINES, Start
from tequio.catalogue.policies.datasets import can_open_data
from tequio.catalogue.queries.datasets import of_institution
from tequio.catalogue.vocab import Frequency, State
from tequio.kit.actor import Actor
from tequio.kit.canonical import hash_text
from tequio.kit.locking import lock_row, reload_row
from tequio.kit.policy import Decision, Refused, require
from tequio.kit.reason import take_reason
from tequio.kit.text import fold, tidy
from tequio.people.actions import Workflow
from tequio.people.models import Institution, Jurisdiction
from tequio.record.actions import audit

_COMMON_YEAR = 2023


class PublicationPlanWorkflow(Workflow[PublicationPlan]):
    """The life of a publication plan; `draft_plan` and the actions of its lines write it."""

    model = PublicationPlan
    drafted, deleted = events.PublicationPlanDrafted, events.PublicationPlanDeleted
    published, corrected = events.PublicationPlanPublished, events.PublicationPlanCorrected
    withdrawn = events.PublicationPlanWithdrawn

    def can_keep(self, actor: Actor, item: PublicationPlan) -> Decision:
        return can_open_data(actor, item.answerer)

    def lock(self, item: PublicationPlan) -> PublicationPlan:
        found: PublicationPlan = lock_row(
            PublicationPlan.objects.select_related("jurisdiction", "institution"), item.pk
        )
        return found

    def hash_words(self, item: PublicationPlan) -> str:
        return queries.write_plan_text(item)[1]

    def describe_facts(self, item: PublicationPlan) -> dict[str, Any]:
        why = hash_text(item.withdrawal or item.reason)
        return {"institution": item.institution.urn, "year": str(item.year), "why": why}

    def check_ready(self, item: PublicationPlan, at: datetime) -> None:
        if not item.lines.exists():
            raise Refused(None, _("Add at least one dataset before you publish the plan."))

    def check_return(self, item: PublicationPlan, at: datetime) -> None:
        if PublicationPlan.objects.filter(institution=item.institution, year=item.year, withdrawal="").exists():
            raise Refused(None, _("This institution has a plan for that year already: open it from the list."))

    def list_warnings(self, item: PublicationPlan, step: str) -> Iterator[Any]:
        if step == "publish":
            yield _(
                "Everybody will see its datasets and dates. After that, it can only be changed with a public reason."
            )
        elif step == "withdraw":
            yield _(
                "Its page stays, with its datasets and your reason. Another plan can then be written for that year."
            )

    def prepare(self, item: PublicationPlan, step: str, actor: Actor, at: datetime) -> None:
        if step == "publish":
            place = item.jurisdiction
            item.lines.update(first_due_on=F("due_on"))
            item.published_on, item.due_on = place.day_of(at), queries.deadline_of(place).day_in(item.year)
        elif step == "restore":
            lock_row(Institution.objects.with_unlisted(), item.institution_id)
            self.check_return(item, at)  # again, now that nobody can begin another

    def save_revision(
        self, item: PublicationPlan, reason: str, revision: int | None, actor: Actor, at: datetime, **known: Any
    ) -> PublicationPlan:
        """State a change: a correction, unless its public text is that of `before`. `removed` names a line."""
        if item.is_public and (text := self.hash_words(item)) != known.get("before"):
            day = item.jurisdiction.day_of(at).isoformat()
            item.corrections.append({"day": day, "reason": take_reason(reason), "removed": known.get("removed", "")})
            return self._record(events.PublicationPlanCorrected, item, actor, at, text=text)
        audit(_trace_draft(item), actor=actor, at=at)
        return item


WORKFLOW = PublicationPlanWorkflow()


@transaction.atomic
def draft_plan(
    *, institution: Institution, year: int, start: str = Start.EMPTY, actor: Actor, at: datetime
) -> PublicationPlan:
    """Begin an institution's plan for a year, private until it is published; `start` says with which lines."""
    institution = lock_row(Institution.objects.with_unlisted(), institution.current_id)
    require(can_open_data(actor, institution))
    place = institution.jurisdiction
    today = place.day_of(at)
    if not FIRST_YEAR <= year <= today.year + 1:
        told = {"first": FIRST_YEAR, "last": today.year + 1}
        raise Refused("year", _("Write a year from %(first)s to %(last)s.") % told)
    if PublicationPlan.objects.filter(institution=institution, year=year, withdrawal="").exists():
        raise Refused("year", _("This institution has a plan for that year already: open it from the list."))
    plan: PublicationPlan = PublicationPlan.objects.create(jurisdiction=place, institution=institution, year=year)
    lines = (
        _carry_lines(plan, today) if start == Start.LAST else _list_datasets(plan) if start == Start.DATASETS else []
    )
    PlanLine.objects.bulk_create(lines[:MOST_LINES])
    audit(_trace_draft(plan), actor=actor, at=at)
    return plan


@transaction.atomic
def save_line(
    *,
    plan: PublicationPlan,
    line: PlanLine | None = None,
    values: Mapping[str, Any],
    reason: str = "",
    revision: int | None = None,
    actor: Actor,
    at: datetime,
) -> PlanLine:
    """Add a line to a plan, or change one; once the plan is public, with a reason that is published.

    `values` has due_on, frequency, grounds, and a dataset, a title or both. A reason alone changes nothing.
    """
    plan = WORKFLOW.lock(plan)
    require(WORKFLOW.can_change(actor, plan))
    line = _find_line(plan, line) if line else PlanLine(plan=plan, due_on=values["due_on"])
    before, text = (line.public_data, line.dataset_id), queries.write_plan_text(plan)[1]
    _fill_line(line, values)
    if (line.public_data, line.dataset_id) == before:
        return line
    if revision not in (None, line.revision):
        raise Refused(None, _("Somebody else saved this meanwhile: look at it again before you save."))
    line.revision += 1
    line.save()
    WORKFLOW.save_revision(plan, reason, None, actor, at, before=text)
    return line


@transaction.atomic
def remove_line(*, plan: PublicationPlan, line: PlanLine, reason: str = "", actor: Actor, at: datetime) -> None:
    """Take a line out of a plan; once the plan is public, with a reason that is published."""
    plan = WORKFLOW.lock(plan)
    require(WORKFLOW.can_change(actor, plan))
    line, text = _find_line(plan, line), queries.write_plan_text(plan)[1]
    if obstacle := policies.find_removal_obstacle(plan):
        raise Refused(None, obstacle)
    line.delete()
    WORKFLOW.save_revision(plan, reason, None, actor, at, before=text, removed=line.title)


@transaction.atomic
def begin_dataset(*, plan: PublicationPlan, line: PlanLine, actor: Actor, at: datetime) -> Dataset:
    """Describe the dataset of a line that was only planned, so that its first version keeps the line."""
    plan = WORKFLOW.lock(plan)
    require(WORKFLOW.can_change(actor, plan))
    line = _find_line(plan, line)
    if line.dataset:
        return line.dataset
    body = reload_row(Institution.objects.with_unlisted(), plan.answerer.current_id)
    values = {"title": line.title, "frequency": line.frequency}
    dataset = line.dataset = draft_dataset(institution=body, values=values, actor=actor, at=at)
    line.revision += 1
    line.save()
    audit(_trace_draft(plan), actor=actor, at=at)
    return dataset


@transaction.atomic
def set_deadline(*, jurisdiction: Jurisdiction, month: int, day: int, actor: Actor, at: datetime) -> None:
    """Say by which day of each year plans are due. Those that are public keep the day that they had."""
    require(policies.can_set_deadline(actor, jurisdiction))
    try:
        date(_COMMON_YEAR, month, day)
    except ValueError:
        raise Refused("day", _("Choose a day that this month has every year.")) from None
    before = queries.deadline_of(jurisdiction)
    if (before.month, before.day) == (month, day):
        return
    after, _is_new = PlanDeadline.objects.update_or_create(
        jurisdiction=jurisdiction, defaults={"month": month, "day": day}
    )
    place = jurisdiction.urn
    trace = events.PlanDeadlineChanged(
        tenant=place, subject=place, before={"day": str(before)}, after={"day": str(after)}
    )
    audit(trace, actor=actor, at=at)


def _find_line(plan: PublicationPlan, line: PlanLine) -> PlanLine:
    if found := plan.lines.filter(pk=line.pk).first():
        return found
    raise Refused(None, _("This dataset is no longer in the plan."))


def _trace_draft(plan: PublicationPlan) -> events.PublicationPlanDrafted:
    return events.PublicationPlanDrafted(tenant=plan.jurisdiction.urn, subject=plan.urn, after={"plan": str(plan)})


def _cite_dataset(dataset: Dataset | None) -> str:
    return dataset.urn if dataset and dataset.is_public else ""


def _fill_line(line: PlanLine, values: Mapping[str, Any]) -> None:
    plan, dataset = line.plan, values.get("dataset")
    others = plan.lines.exclude(pk=line.pk) if line.pk else plan.lines.all()
    if dataset != line.dataset:
        if dataset and not queries.datasets_to_plan(plan.answerer).filter(pk=dataset.pk).exists():
            raise Refused("dataset", _("Choose a dataset of this institution."))
        if dataset and others.filter(dataset=dataset).exists():
            raise Refused("dataset", _("The plan has this dataset already."))
        line.dataset, line.cited = dataset, _cite_dataset(dataset)
    line.title = tidy(values.get("title", "")) or (dataset.title if dataset else "")
    line.due_on, line.frequency, line.grounds = values["due_on"], values["frequency"], tidy(values.get("grounds", ""))
    if not line.title:
        raise Refused("title", _("Choose a dataset, or write what it will be called."))
    titles = list(others.values_list("title", flat=True))
    if not dataset and fold(line.title) in set(map(fold, titles)):
        raise Refused("title", _("The plan has this dataset already."))
    if len(titles) >= MOST_LINES:
        raise Refused(None, _("A plan holds at most %(most)s datasets.") % {"most": MOST_LINES})
    if line.due_on.year != plan.year:
        raise Refused("due_on", _("Choose a date in %(year)s, the year of the plan.") % {"year": plan.year})
    if plan.is_public and not line.first_due_on:
        line.first_due_on = line.due_on


def _move_day(day: date, year: int) -> date:
    """Return the same day in another year; 29 February becomes the 28th."""
    return date(year, day.month, min(day.day, 28) if day.month == 2 else day.day)


def _carry_lines(plan: PublicationPlan, today: date) -> list[PlanLine]:
    """Return the lines of the last plan a year on, but for what was withdrawn, or published once and for all."""
    earlier = queries.publication_plans().filter(of_institution(plan.institution_id), year__lt=plan.year, withdrawal="")
    if (last := earlier.first()) is None:
        raise Refused("start", _("This institution has no earlier plan: choose another way to begin."))
    return [
        PlanLine(
            plan=plan,
            title=one.title,
            due_on=_move_day(one.due_on, plan.year),
            frequency=one.frequency,
            grounds=one.grounds,
            dataset=one.dataset,
            cited=_cite_dataset(one.dataset),
        )
        for one in queries.judge_lines(last, today)
        if not (one.kept_on and one.frequency == Frequency.NEVER)
        and not (one.dataset and one.dataset.state == State.WITHDRAWN)
    ]


def _list_datasets(plan: PublicationPlan) -> list[PlanLine]:
    """Return a line for each dataset: by the day of its next update if that is in the year, else by its last day."""
    return [
        PlanLine(
            plan=plan,
            title=one.title,
            due_on=one.due_on if one.due_on and one.due_on.year == plan.year else date(plan.year, 12, 31),
            frequency=one.frequency,
            dataset=one,
            cited=_cite_dataset(one),
        )
        for one in queries.datasets_to_plan(plan.institution).exclude(state=State.PUBLISHED, frequency=Frequency.NEVER)
    ]
