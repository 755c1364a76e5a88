"""How the demo tells the day of a word: `demo/watching/`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from tequio.people.terms.actions import set_term_day


def tell_term_day(plan: Any, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Say since when the place uses a new word, if it does."""
    since = who["at"].date() + timedelta(days=told["days_ahead"]) if "days_ahead" in told else None
    set_term_day(jurisdiction=plan.jurisdiction, term=told["term"], since=since, source=told["source"], **who)


TELLERS = {"term_day": tell_term_day}
