"""How the demo tells a cycle, a workshop and its report: `demo/workshops/`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, time, timedelta
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile

from tequio.gatherings.actions import WORKFLOW as GATHERING_WORKFLOW
from tequio.gatherings.actions import report_gathering
from tequio.gatherings.queries import offer_counts
from tequio.gatherings.registration.actions import offer_registration
from tequio.kit.policy import Held
from tequio.people.actions import add_institution
from tequio.people.queries import InstitutionNames
from tequio.tracking.actions import submit_evidence
from tequio.training import actions
from tequio.training.library.actions import save_material
from tequio.training.models import Stage
from tequio.training.queries import workshops_of
from tequio.training.queries.workshops import commitments_to_serve
from tequio.training.reporting import queries
from tequio.training.reporting.actions import report_workshop

Told = Mapping[str, Any]


def tell_cycle(plan: Any, told: Told, who: Told) -> None:
    """Publish a cycle, and add to the directory the institutions that it is for."""
    place, known = plan.jurisdiction, InstitutionNames(plan.jurisdiction)
    actions.save_cycle(jurisdiction=place, values={**told, "publish": True}, **who)
    for name in told["institutions"]:
        if not known.find(name):
            add_institution(jurisdiction=place, name=name, sector="government", **who)


def tell_workshop(plan: Any, told: Told, who: Told) -> None:
    """Announce a workshop with its programme and materials: on a day, or so many days ahead."""
    place = plan.jurisdiction
    ahead = place.day_of(who["at"]) + timedelta(days=told.get("in_days", 0))
    values: dict[str, Any] = dict(told) | {
        "on": date.fromisoformat(told["on"]) if "on" in told else ahead,
        "starts": time.fromisoformat(told["starts"]),
        "stage": Stage.objects.get(cycle__jurisdiction=place, order=told["stage"]),
        "commitment": commitments_to_serve(place).filter(plan=plan)[told["commitment"] - 1],
        "convener": who["actor"].office.institution,
    }
    made = actions.draft_workshop(jurisdiction=place, values=values, **who)
    actions.save_programme(workshop=made, rows=told["programme"], revision=0, **who)
    GATHERING_WORKFLOW.publish(item=made.gathering, **who)
    if "places" in told:
        offer_registration(gathering=made.gathering, places=told["places"], closes_on=values["on"], **who)
    for one in told["materials"]:
        upload = SimpleUploadedFile(one["name"], one["text"].encode())
        save_material(jurisdiction=place, values=one | {"upload": upload, "publish": True}, workshop=made, **who)


def tell_workshop_report(plan: Any, told: Told, who: Told) -> None:
    """Report on a workshop with what its door counted, or with typed counts; with a credit, as a frozen PDF."""
    held = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["title"])
    met = held.gathering
    counts = offer_counts(met) or told["counts"]
    said: dict[str, Any] = {
        "summary": told["summary"],
        "attendance": [{"sector": sector, **row} for sector, row in counts.items()],
        "minute": {"parties": "\n".join(queries.offer_institutions(held))},
        "moments": [],
        "lessons": [{"kind": "recommendation", "text": text} for text in told["recommendations"]],
        "revision": met.revision,
    }
    if "credit" not in told:
        report_gathering(gathering=met, **said, **who)
        return
    report = report_workshop(gathering=met, told=said | {name: told[name] for name in ("credit", "licence")}, **who)
    if "milestone" in told:
        submit_evidence(
            **queries.describe_evidence(report, queries.milestones_to_prove(held)[told["milestone"] - 1]), **who
        )


def tell_next_version(plan: Any, told: Told, who: Told) -> None:
    """Issue a report again, with what its workshop has gained since."""
    held = workshops_of(plan.jurisdiction, who["actor"]).get(gathering__title=told["title"])
    met, report = held.gathering, held.report
    same = {"summary": met.summary, "revision": met.revision, "credit": report.credit, "licence": report.licence}
    rows = {"attendance": list(met.attendance.values()), "lessons": list(met.lessons.values("pk", "kind", "text"))}
    report_workshop(gathering=met, told={**same, **rows, "moments": [], "reason": told["reason"]}, **who)


def tell_servants_workshops(plan: Any, told: Told, who: Told) -> None:
    """Log workshops that were given only to public servants, one on each day."""
    said = {"summary": told["summary"], "attendance": told["attendance"], "moments": [], "lessons": [], "revision": 0}
    for number, day in enumerate(told["days"], start=1):
        own = {"title": told["title"].format(number=number), "on": date.fromisoformat(day), "is_for_servants": True}
        made = actions.draft_workshop(jurisdiction=plan.jurisdiction, values={**told, **own}, **who)
        report_gathering(gathering=made.gathering, **said, **who)


def tell_tried_workshop(plan: Any, told: Told, who: Told) -> None:
    """Try to announce a workshop during an electoral period; with its day, write it down first."""
    place = plan.jurisdiction
    if "on" in told:
        actions.draft_workshop(jurisdiction=place, values={**told, "on": date.fromisoformat(told["on"])}, **who)
    try:
        GATHERING_WORKFLOW.publish(item=place.gatherings.get(title=told["title"]), **who)
    except Held as held:
        held.note()


TELLERS = {
    "workshops_for_servants": tell_servants_workshops,
    "workshop_tried": tell_tried_workshop,
    "workshop_version": tell_next_version,
    "cycle": tell_cycle,
    "workshop": tell_workshop,
    "workshop_report": tell_workshop_report,
}
