"""Short ways to set rows up and to read back what became of them."""

from __future__ import annotations

import hashlib
from collections import Counter
from datetime import date
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.people.models import Jurisdiction
from tequio.plans.models import ActionPlan, Commitment, Milestone
from tequio.record import queries as record
from tequio.tracking import queries
from tequio.tracking.exports.dataset import OPEN_TABLES
from tequio.tracking.models import Standing
from tequio.tracking.tests.worlds_under_way import TODAY

ROLES = ("coordination", "liaison", "other_liaison", "civil_society", "monitoring", "citizen")


def allowed(story: SimpleNamespace, policy: Any, *about: Any) -> set[str]:
    """Name whom a policy lets, here and in the other place."""
    places = {"": story, "foreign ": story.abroad}
    return {word + role for word, one in places.items() for role in ROLES if policy(getattr(one, role), *about)}


def last_fact(thing: Any, name: str) -> dict[str, Any]:
    """Return what the newest fact of a kind says about something."""
    return dict(record.entries_of(thing.urn).filter(type=f"tracking.{name}")[0].stated.data)


def last_trace(thing: Any, name: str) -> dict[str, Any]:
    """Return the same of the private trail."""
    return record.trail_of(thing.urn).filter(type=f"tracking.{name}")[0].data


def sha256(words: str) -> str:
    """Hash words as a fact cites them."""
    return hashlib.sha256(words.encode()).hexdigest()


def read_api(name: str, **asked: Any) -> list[dict[str, Any]]:
    """Return a list of the API; rows stand for their public ids."""
    query = {key: getattr(value, "public_id", value) for key, value in asked.items()}
    return Client().get(f"/api/v1/{name}", query, headers={"accept-language": "en"}).json()["items"]


def read_table(name: str, story: SimpleNamespace) -> list[dict[str, Any]]:
    """Return a table of the download with everything."""
    (table,) = (one for one in OPEN_TABLES if one.name == name)
    return list(table.read(story.jurisdiction, story.by["at"]))


def make_row(status: str = "", *, told: dict[str, Any] | None = None, **planned: Any) -> queries.LeafRow:
    """Make today's row of an unsaved milestone; without a status nobody reported on it."""
    plan = ActionPlan(jurisdiction=Jurisdiction(time_zone="America/Monterrey"), start=date(2022, 1, 1))
    leaf = Milestone(commitment=Commitment(plan=plan), title="Paso", precision="day", **planned)
    standing = Standing(milestone=leaf, status=status or "not-started", is_confirmed=bool(status), **told or {})
    return queries.LeafRow(leaf, standing, TODAY, (), Counter(), parties=())
