"""How the demo tells forums and workshops: what `demo/gatherings/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from tequio.gatherings import actions, queries
from tequio.gatherings.models import Gathering
from tequio.gatherings.registration import actions as registration
from tequio.gatherings.tables import actions as tables
from tequio.people.queries import Visitor

Told = Mapping[str, Any]


def tell_gathering(plan: Any, told: Told, who: Told) -> None:
    """Announce a gathering with its tables: on a day, or so many days ahead."""
    place, said = plan.jurisdiction, told["gathering"]
    on = date.fromisoformat(said["on"]) if "on" in said else place.day_of(who["at"]) + timedelta(days=told["in_days"])
    values = said | {"on": on, "convener": who["actor"].office.institution}
    met = actions.WORKFLOW.publish(item=actions.WORKFLOW.draft(jurisdiction=place, values=values, **who), **who)
    for one in told["tables"]:
        tables.publish_table(table=tables.add_table(gathering=met, values=one, **who), **who)


def tell_registration(plan: Any, told: Told, who: Told) -> None:
    """Open registration, and let invented people register: rows of a table's number, how many, and what they say."""
    met = _find_by_title(plan, told)
    seating = registration.offer_registration(gathering=met, places=told["places"], closes_on=met.on, **who)
    for values in _invent_people(met, told["people"]):
        registration.register_person(seating=seating, values=values, actor=Visitor(), at=who["at"])


def tell_report(plan: Any, told: Told, who: Told) -> None:
    """Report on a gathering: with counts that are typed, or with those of invented people who came to the door."""
    met, attendance = _find_by_title(plan, told), told.get("attendance")
    if attendance is None:
        seating = registration.offer_registration(gathering=met, places=told["places"], closes_on=met.on, **who)
        for values in _invent_people(met, told["people"]):
            registration.admit_walk_in(seating=seating, values=values, **who)
        attendance = [{"sector": sector, **counts} for sector, counts in queries.offer_counts(met).items()]
        registration.erase_names(seating=seating, **who)
    said = {"summary": told["summary"], "attendance": attendance, "moments": [], "lessons": []}
    actions.report_gathering(gathering=met, **said, revision=met.revision, **who)


def _find_by_title(plan: Any, told: Told) -> Gathering:
    return Gathering.objects.get(jurisdiction=plan.jurisdiction, title=told["title"])


def _invent_people(met: Gathering, rows: list[list[Any]]) -> list[dict[str, Any]]:
    by_number = {one.number: one for one in met.tables.all()}
    people = [said | {"table": by_number.get(number)} for number, count, said in rows for _one in range(count)]
    return [
        said | {"name": f"Persona de muestra {n:02}", "email": f"persona{n}@ciudadania.example"}
        for n, said in enumerate(people, start=1)
    ]


TELLERS = {"met": tell_gathering, "registered": tell_registration, "met_report": tell_report}
