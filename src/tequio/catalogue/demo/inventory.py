"""What stands around the datasets of the demo: what is wanted, held, reviewed, needed and planned."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

from tequio.catalogue.demo.datasets import Told, find_institution
from tequio.catalogue.inventory import actions
from tequio.catalogue.inventory.models import Appraisal, Holding, Line, Need, Phase, Strategy, Want
from tequio.catalogue.inventory.vocab import CHECKS
from tequio.catalogue.models import Dataset
from tequio.catalogue.planning import actions as planning

_KINDS: dict[str, type[Line]] = {"holding": Holding, "need": Need, "strategy": Strategy, "phase": Phase}


def tell_want(plan: Any, told: Told, who: Told) -> None:
    """Ask for data as a visitor, and let others support that."""
    said = {"title": told["title"], "purpose": told["purpose"], "institution": find_institution(plan, told, who)}
    want, _token = actions.want_data(jurisdiction=plan.jurisdiction, **said, **who)
    for number in range(told["supports"]):
        actions.support_want(want=want, supporter=[f"demo {number}"], **who)


def tell_answer(plan: Any, told: Told, who: Told) -> None:
    """Promise to open the data that were wanted last, within so many `days`."""
    day = who["at"].date() + timedelta(days=told["days"])
    want = Want.objects.filter(jurisdiction=plan.jurisdiction).latest("pk")
    actions.answer_want(want=want, outcome="will-open", text=told["text"], promised_on=day, **who)


def tell_line(plan: Any, told: Told, who: Told) -> None:
    """Publish a line of an inventory, a need, the strategy or one of its phases."""
    values = {**told, **{name: date.fromisoformat(told[name]) for name in ("starts_on", "ends_on") if name in told}}
    values |= {"institution": find_institution(plan, told, who)} if "institution" in told else {}
    values |= {"dataset": _find_dataset(plan, told["dataset"])} if "dataset" in told else {}
    _publish_line(plan, _KINDS[values.pop("kind")], values, who)


def tell_review(plan: Any, told: Told, who: Told) -> None:
    """Publish a review of a dataset's newest version: all is met but what was `found`."""
    checks = dict.fromkeys(CHECKS, ("met", "")) | {name: tuple(one) for name, one in told["found"].items()}
    version = _find_dataset(plan, told["dataset"]).current
    values = {"version": version, "institution": find_institution(plan, told, who), "checks": checks}
    _publish_line(plan, Appraisal, values, who)


def tell_attributes(plan: Any, _told: Told, who: Told) -> None:
    """Adopt the usual attributes of open data."""
    for one in actions.adopt_attributes(jurisdiction=plan.jurisdiction, **who):
        actions.WORKFLOW.publish(item=one, **who)


def tell_plan(plan: Any, told: Told, who: Told) -> None:
    """Publish what an institution means to open in a year; each line has a title and a month."""
    year = who["at"].year + told["ahead"]
    yearly = planning.draft_plan(institution=find_institution(plan, told, who), year=year, start="empty", **who)
    for title, month in told["lines"]:
        values = {"title": title, "due_on": date(year, month, 28), "frequency": "annual"}
        planning.save_line(plan=yearly, values=values, **who)
    planning.WORKFLOW.publish(item=yearly, **who)


def _find_dataset(plan: Any, title: str) -> Dataset:
    return Dataset.objects.get(jurisdiction=plan.jurisdiction, title=title)


def _publish_line(plan: Any, kind: type[Line], values: Told, who: Told) -> None:
    actions.WORKFLOW.publish(
        item=actions.WORKFLOW.draft(kind=kind, jurisdiction=plan.jurisdiction, values=values, **who), **who
    )
