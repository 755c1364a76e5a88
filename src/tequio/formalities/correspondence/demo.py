"""How the demo tells letters: what `demo/correspondence/` says, by the actions that people would use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, time
from typing import Any

from tequio.formalities.correspondence import actions, queries


def tell_filing(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Write down a letter, with its stamp if it has one."""
    values = dict(told["letter"])
    if "dated_on" in values:
        values["dated_on"] = date.fromisoformat(values["dated_on"])
    if "cited_in" in values:
        values["cited_in"] = queries.find_by_number(plan.jurisdiction, values["cited_in"]).get()
    letter = actions.register_letter(jurisdiction=plan.jurisdiction, values=values, **who)
    if "stamp" in told:
        actions.stamp_letter(letter=letter, values=_read_note(told["stamp"]), **who)
    if told.get("is_public"):
        actions.WORKFLOW.publish(item=letter, **who)


def tell_routing(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Turn a letter to a post, and to the desk of whoever tells it."""
    letter = queries.find_by_number(plan.jurisdiction, told["number"]).get()
    actions.route_letter(letter=letter, values=_read_note(told) | {"office": who["actor"].office}, **who)


def tell_unit(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Give folios to a unit of the institution that tells it."""
    del plan
    actions.save_unit(institution=who["actor"].office.institution, values=told, **who)


def _read_note(told: Mapping[str, Any]) -> dict[str, Any]:
    return {**told, "on": date.fromisoformat(told["on"]), "time": time.fromisoformat(told["time"])}


TELLERS = {"letter": tell_filing, "letter_routing": tell_routing, "letter_unit": tell_unit}
