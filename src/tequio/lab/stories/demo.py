"""How the demo tells stories."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from tequio.catalogue.queries.datasets import readable_versions
from tequio.lab.actions import WORKFLOW
from tequio.lab.questions.models import Asking
from tequio.lab.stories.marks import Pin, add_pin
from tequio.lab.stories.models import Story
from tequio.lab.stories.queries.figures import write_question
from tequio.plans.models import ActionPlan


def tell_story(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a story whose figures ask one version of a dataset."""
    versions = readable_versions().filter(dataset__jurisdiction=plan.jurisdiction, dataset__title=told["dataset"])
    version, text = versions.get(number=told["version"]), "\n\n".join(told["paragraphs"])
    for name, one in told["figures"].items():
        asking = Asking(version, one.get("wish", ""), one.get("sql", ""))
        address = write_question(asking, name.split()[0], one.get("shape", "")) + one.get("cell", "")
        text = add_pin(text, Pin(name, address, one["title"]))
    values = {**told, "text": text}
    WORKFLOW.publish(item=WORKFLOW.draft(kind=Story, jurisdiction=plan.jurisdiction, values=values, **who), **who)


TELLERS = {"data_story": tell_story}
