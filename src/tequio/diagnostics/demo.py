"""How the demo tells a diagnosis: what `demo/diagnostics/` says, by the actions that people would use.

Its sample institutions stand only in the diagnosis's own lists: none enters the directory, and none has an address.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from random import Random
from typing import Any

from tequio.diagnostics import actions, queries
from tequio.diagnostics.indices import demo as indices
from tequio.diagnostics.models import Area, Diagnosis, Recipient
from tequio.diagnostics.needs import demo as needs
from tequio.diagnostics.requests import demo as requests
from tequio.kit.actor import Actor
from tequio.people.models import Institution
from tequio.people.queries import Visitor
from tequio.plans.models import ActionPlan
from tequio.questionnaires.actions import Given
from tequio.questionnaires.vocab import Channel

_Told = Mapping[str, Any]


def tell_diagnosis(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Write a diagnosis with its jurisdictions and their institutions, and open it."""
    days = {name: date.fromisoformat(told[name]) for name in ("starts_on", "ends_on", "closes_on")}
    diagnosis = actions.draft_diagnosis(jurisdiction=plan.jurisdiction, values={**told, **days}, **who)
    for one in told["areas"]:
        values = {"name": one["name"], "comptroller": _find_body(plan, one["comptroller"])}
        area = actions.save_area(diagnosis=diagnosis, values=values, **who)
        names = (one["sample"].format(number) for number in range(1, one["asked"] + 1))
        actions.add_recipients(area=area, pasted="\n".join(names), **who)
    actions.WORKFLOW.publish(item=diagnosis, **who)


def tell_activation(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Activate the form in one jurisdiction."""
    area = Area.objects.get(diagnosis__jurisdiction=plan.jurisdiction, name=told["area"])
    actions.activate_area(area=area, letter=told.get("letter", ""), **who)


def tell_answers(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Let so many of each jurisdiction answer, each option and topic as often as told; the first answers twice."""
    asked = queries.recipients().filter(area__diagnosis__jurisdiction=plan.jurisdiction)
    answering = [one for name, count in told["answered"].items() for one in asked.filter(area__name=name)[:count]]
    chance, said = Random(2023), list[dict[str, list[str]]]({} for _one in answering)  # noqa: S311
    for code, counts in told["choices"].items():
        for option, count in counts.items():
            for answers in chance.sample(said, count):
                answers.setdefault(code, []).append(option)
    for code, counts in told["single"].items():
        options = [option for option, count in counts.items() for _one in range(count)]
        for answers, option in zip(said, chance.sample(options, len(said)), strict=True):
            answers[code] = [option]
    for number, (one, answers) in enumerate([*zip(answering, said, strict=True), (answering[0], said[0])]):
        given = {code: Given("\n".join(chosen), choices=chosen) for code, chosen in answers.items()}
        _send_answer(one, given, who, is_paper=number % told["paper_every"] == 1)


def tell_findings(plan: ActionPlan, told: _Told, who: _Told) -> None:
    """Group the topics, write what was found and is recommended, and publish."""
    diagnosis = Diagnosis.objects.get(jurisdiction=plan.jurisdiction)
    names = {
        one.key: told["topics"].get(one.spellings[0], one.spellings[0]) for one in queries.list_wordings(diagnosis)
    }
    actions.name_topics(diagnosis=diagnosis, names=names, **who)
    for kind, title, text in told["notes"]:
        actions.save_note(diagnosis=diagnosis, values={"kind": kind, "title": title, "text": text}, **who)
    for one in told["recommendations"]:
        addressee = {"institution": _find_body(plan, one["institution"])} if "institution" in one else {}
        actions.save_recommendation(diagnosis=diagnosis, values=one | addressee, **who)
    actions.publish_diagnosis(diagnosis=diagnosis, **who)


def _send_answer(recipient: Recipient, given: Mapping[str, Given], who: _Told, *, is_paper: bool) -> None:
    token = queries.write_link(recipient, recipient.area.diagnosis.jurisdiction).split("/")[-2]
    actor: Actor = who["actor"] if is_paper else Visitor()
    channel = Channel.PAPER if is_paper else Channel.WEB
    actions.answer_diagnosis(recipient=recipient, given=given, channel=channel, token=token, actor=actor, at=who["at"])


def _find_body(plan: ActionPlan, name: str) -> Institution:
    return Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=name)


TELLERS = {
    **requests.TELLERS,
    **indices.TELLERS,
    **needs.TELLERS,
    "diagnosis": tell_diagnosis,
    "diagnosis_activation": tell_activation,
    "diagnosis_answers": tell_answers,
    "diagnosis_findings": tell_findings,
}
