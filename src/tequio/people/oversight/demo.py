"""How the demo tells who watches whom: `demo/watching/`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from tequio.people.actions import add_institution
from tequio.people.models import Institution
from tequio.people.oversight import actions
from tequio.people.queries import institution_called
from tequio.people.vocab import Sector


def tell_lines(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """State the lines of one source, adding the public bodies that the directory lacks."""
    place = plan.jurisdiction

    def find_body(name: str) -> Institution:
        known = institution_called(place, name)
        return known or add_institution(jurisdiction=place, name=name, sector=Sector.GOVERNMENT, **who)

    for name in told.get("new_overseers", ()):
        add_institution(jurisdiction=place, name=name, sector=Sector.OVERSIGHT, **who)
    values = {"starts_on": date.fromisoformat(told["since"]), "source": told["source"]}
    for one, kind, other in told["lines"]:
        actions.state_line(institution=find_body(one), kind=kind, other=find_body(other), values=values, **who)


def tell_judging_rule(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Set the rule of the place."""
    actions.set_judging_rule(jurisdiction=plan.jurisdiction, **told, **who)


TELLERS = {"oversight_lines": tell_lines, "judging_rule": tell_judging_rule}
