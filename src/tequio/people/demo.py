"""How the demo tells populations and networks: what `demo/people/` says."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from tequio.people import actions
from tequio.people.electoral import demo as electoral
from tequio.people.oversight import demo as oversight
from tequio.people.terms import demo as terms


def tell_population(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish the figures of the place's people."""
    actions.publish_population(jurisdiction=plan.jurisdiction, **told, **who)


def tell_network(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Publish a network's strategy, and whom it approached."""
    made = actions.publish_network(jurisdiction=plan.jurisdiction, name=told["name"], strategy=told["strategy"], **who)
    for one in told["approaches"]:
        actions.note_approach(network=made, **one | {"happened_on": date.fromisoformat(one["happened_on"])}, **who)


TELLERS = {
    "population": tell_population,
    "agent_network": tell_network,
    **electoral.TELLERS,
    **oversight.TELLERS,
    **terms.TELLERS,
}
