"""How the demo tells a session that is still to come: what `demo/summons/` says, by the actions that people use."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from tequio.forum.models import Body
from tequio.forum.sessions import actions
from tequio.forum.sessions.vocab import ItemKind


def tell_summons(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Call a session on a day or so many days ahead, with what waited for it and some matters more."""
    place = plan.jurisdiction
    day = date.fromisoformat(told["on"]) if "on" in told else place.day_of(who["at"]) + timedelta(days=told["in_days"])
    starts_at = datetime.combine(day, time.fromisoformat(told["hour"]), ZoneInfo(place.time_zone))
    body = Body.objects.get(jurisdiction=place, short_name=told["body"])
    session = actions.draft_session(body=body, values=told["session"] | {"starts_at": starts_at}, **who)
    for values in told["items"]:
        actions.save_item(session=session, parent=session.items.get(kind=ItemKind.SPECIFIC), values=values, **who)
    actions.add_paper(session=session, title=plan.name, url=plan.get_absolute_url(), **who)
    actions.call_session(session=session, **who)


TELLERS = {"summons": tell_summons}
