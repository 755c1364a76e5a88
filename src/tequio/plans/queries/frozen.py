"""A published text as the form that it was, whatever the tables say today: the reverse of `document.py`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db.models import Model

from tequio.people.models import Post
from tequio.plans import sections
from tequio.plans.models import (
    Classification,
    Commitment,
    Indicator,
    KeyAction,
    LimitAcceptance,
    Means,
    Milestone,
    MilestoneGroup,
    Objective,
    Party,
    Template,
    Term,
    ValueLink,
)
from tequio.plans.queries.sheet import Part, parts_of
from tequio.plans.vocab import Scheme

_Said = Mapping[str, Any]


def parts_of_text(text: _Said, template: Template) -> list[Part]:
    """Return the sections of a commitment's public text, as parts_of returned them on its day."""
    lists = {one.related: one.model for section in sections.SECTIONS.values() for one in section.lists}
    below = {name: [_revive_row(model, row) for row in text.get(name, ())] for name, model in lists.items()}
    below |= _revive_terms(text) | _revive_tree(text)
    below["parties"] = _revive_parties(text)
    below["acceptances"] = [_revive_row(LimitAcceptance, row) for row in text["accepted_limits"]]
    commitment = _revive_row(Commitment, {**text, "aliases": "\n".join(text.get("aliases", ()))}, **below)
    commitment.template = template
    return parts_of(commitment)


def _revive_row(model: type[Model], said: _Said, **below: list[Any]) -> Any:
    """Return an unsaved row, with the lists `below` it as if they were prefetched.

    Its key is below zero, so nothing of today's draft can be reached through it.
    """
    columns = (one for one in model._meta.concrete_fields if not (one.is_relation or one.primary_key))
    row: Any = model(
        pk=-said.get("order", 1), **{one.name: one.to_python(said[one.name]) for one in columns if one.name in said}
    )
    row._prefetched_objects_cache = below
    return row


def _revive_terms(text: _Said) -> dict[str, list[Any]]:
    terms = {(one.scheme, one.code): one for one in Term.objects.all()}
    return {
        "values": [ValueLink(term=terms[Scheme.OGP_VALUE, one["value"]], why=one["why"]) for one in text["values"]],
        "classifications": [Classification(term=terms[one["scheme"], one["code"]]) for one in text["classifications"]],
    }


def _revive_parties(said: _Said) -> list[Any]:
    return [_revive_row(Party, one, posts=[Post(title=title) for title in one["posts"]]) for one in said["parties"]]


def _revive_tree(text: _Said) -> dict[str, list[Any]]:
    objectives = {one["order"]: _revive_row(Objective, one) for one in text["objectives"]}
    groups = {one["order"]: _revive_row(MilestoneGroup, one) for one in text["groups"]}
    actions = {one["id"]: _revive_step(KeyAction, one) for one in text["key_actions"]}
    leaves = []
    for one in text["milestones"]:
        leaf = _revive_step(Milestone, one)
        leaf.objective, leaf.group = objectives.get(one["objective"]), groups.get(one["group"])
        leaf.key_action = actions.get(one["key_action"])
        leaves.append(leaf)
    return {"objectives": list(objectives.values()), "key_actions": list(actions.values()), "milestones": leaves}


def _revive_step(model: type[Model], said: _Said) -> Any:
    means = [_revive_row(Means, one) for one in said["means"]]
    indicators = [_revive_row(Indicator, one) for one in said.get("indicators", ())]
    return _revive_row(model, said, means=means, indicators=indicators, parties=_revive_parties(said))
