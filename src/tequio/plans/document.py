"""The public text of a plan or commitment as one JSON document: what is hashed, served and cited.

It holds everything that the public form shows and nothing private: parties by institution, unit and post,
never contacts. Decimals are strings, dates ISO; keys are the names of the exports' dictionary.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tequio.kit.event import json_value
from tequio.plans.models import ActionPlan, Commitment, Deliverable, KeyAction, Milestone, Party, Share
from tequio.plans.sections import (
    BASELINES,
    CHANNELS,
    CITATIONS,
    EXTRA_SECTIONS,
    GOALS,
    MECHANISMS,
    PHASES,
    PROPOSALS,
    RESOURCES,
    RESULTS,
    RISKS,
    SDGS,
    over_limit,
    rows_of,
)
from tequio.plans.vocab import LATER, TEXTS, Movers, Section


def plan_document(plan: ActionPlan) -> dict[str, Any]:
    """Return a plan's public text."""
    return {
        "type": "action-plan",
        "id": plan.urn,
        "jurisdiction": plan.jurisdiction.urn,
        "name": plan.name,
        "ordinal": plan.ordinal,
        "level": plan.jurisdiction.level,
        "start": json_value(plan.start),
        "end": json_value(plan.end),
        "precision": plan.precision,
        "forum": plan.forum,
        "version": plan.version,
        "description": plan.description,
        "predecessor": plan.predecessor.urn if plan.predecessor else None,
        # Said only where it is not the usual one, so that texts published before keep their hash.
        **({} if plan.movers == Movers.COORDINATION else {"movers": plan.movers}),
        **({"original": plan.original.original_id} if plan.original else {}),  # the SHA-256 of its PDF as received
        **({"reported_until": json_value(plan.reported_until)} if plan.reported_until else {}),
        **({"reported_source": plan.reported_source} if plan.reported_until else {}),
    }


def commitment_document(commitment: Commitment) -> dict[str, Any]:
    """Return a commitment's public text: the form, its lists and its tree."""
    parties = list(commitment.parties.select_related("institution").prefetch_related("posts"))
    means = list(commitment.means.all())
    document: dict[str, Any] = {
        "type": "commitment",
        "id": commitment.urn,
        "plan": commitment.plan.urn,
        "template": {"code": commitment.template.code, "version": commitment.template.version},
        "number": commitment.number,
        "title": commitment.title,
        "lede": commitment.lede,
        "start": json_value(commitment.start),
        "end": json_value(commitment.end),
        "precision": commitment.precision,
        "resources_assured": commitment.resources_assured,
        "no_nongovernment": commitment.no_nongovernment,
    }
    document |= {column: getattr(commitment, column) for column in TEXTS if column not in LATER}
    document |= _describe_later(commitment)
    own = [party for party in parties if party.milestone_id is None and party.key_action_id is None]
    # By the lists of the form, each in its own order.
    own.sort(key=lambda party: Section.values.index(party.section))
    document["parties"] = [_describe_party(party) for party in own]
    document["baselines"] = _list_rows(commitment, BASELINES)
    document["citations"] = _list_rows(commitment, CITATIONS)
    document["resources"] = _list_rows(commitment, RESOURCES)
    document["risks"] = _list_rows(commitment, RISKS)
    document["sdgs"] = _list_rows(commitment, SDGS)
    document["values"] = [
        {"value": value.term.code, "why": value.why} for value in commitment.values.select_related("term")
    ]
    terms = [c.term for c in commitment.classifications.select_related("term")]
    document["classifications"] = [{"scheme": t.scheme, "code": t.code, "name": t.name_es} for t in terms]
    over = over_limit(commitment)
    document["accepted_limits"] = [
        {"section": a.section, "length": a.length, "limit": a.limit, "reason": a.reason}
        for a in commitment.acceptances.order_by("section")
        if a.section in over
    ]
    document |= _describe_tree(commitment, parties, means)
    return document


def _describe_later(commitment: Commitment) -> dict[str, Any]:
    """Return what forms asked later, only where it was answered: texts published before keep their hash."""
    later: dict[str, Any] = {column: getattr(commitment, column) for column in LATER}
    later |= {"aliases": commitment.also_called, "schedule": commitment.schedule}
    later |= {
        one.related: _list_rows(commitment, one) for one in (GOALS, PROPOSALS, MECHANISMS, CHANNELS, RESULTS, PHASES)
    }
    later["sections"] = _list_rows(commitment, EXTRA_SECTIONS)
    later["shares"] = [_describe_share(one) for one in _fetch_shares(commitment)]
    later["deliverables"] = [_describe_deliverable(one) for one in commitment.deliverables.select_related("milestone")]
    later["inheritances"] = _describe_inheritances(commitment) if commitment.is_inherited else []
    later |= {"amendments": commitment.amended, "dropped": _describe_dropped(commitment) if commitment.amended else []}
    return {key: value for key, value in later.items() if value}


def _describe_dropped(commitment: Commitment) -> list[dict[str, Any]]:
    dropped = Milestone.with_dropped.filter(commitment=commitment, is_dropped=True).select_related("key_action")
    return [{"id": one.urn, "title": one.title, "ends_on": json_value(one.ends_on)} for one in dropped]


def _describe_tree(commitment: Commitment, parties: list[Party], means: list[Any]) -> dict[str, Any]:
    """Return what stands below the form. Headings have no urn: whatever stands under one cites its `order`, from 1."""
    objectives = {one.pk: n for n, one in enumerate(commitment.objectives.all(), start=1)}
    groups = {one.pk: n for n, one in enumerate(commitment.groups.all(), start=1)}
    leaves = commitment.milestones.select_related("key_action", "overlaps")
    return {
        "objectives": [
            {
                "order": objectives[o.pk],
                "horizon": o.horizon,
                "text": o.text,
                "due": json_value(o.due),
                "precision": o.precision,
                "due_text": o.due_text,
            }
            for o in commitment.objectives.all()
        ],
        "groups": [
            {"order": groups[g.pk], "title": g.title, "objective": objectives.get(g.objective_id or 0)}
            for g in commitment.groups.all()
        ],
        "key_actions": [
            _describe_key_action(action, n, parties, means)
            for n, action in enumerate(commitment.key_actions.all(), start=1)
        ],
        "milestones": [
            _describe_milestone(leaf, n, parties, means)
            | {"objective": objectives.get(leaf.objective_id or 0), "group": groups.get(leaf.group_id or 0)}
            for n, leaf in enumerate(leaves, start=1)
        ],
    }


def _list_rows(commitment: Commitment, listed: Any) -> list[dict[str, Any]]:
    return [{c: json_value(getattr(row, c)) for c in listed.columns} for row in rows_of(commitment, listed)]


def _describe_party(party: Party) -> dict[str, Any]:
    return {
        "section": party.section,
        "label": party.label,
        "name": party.name,
        "institution": party.institution.urn if party.institution else None,
        "unit": party.unit,
        "level": party.level,
        "role": party.role,
        "posts": [post.title for post in party.posts.all() if post.title],
    }


def _fetch_shares(commitment: Commitment) -> Iterable[Share]:
    return commitment.shares.select_related("jurisdiction", "institution").prefetch_related("milestones")


def _describe_share(share: Share) -> dict[str, Any]:
    return {
        "role": share.role,
        "name": share.name,
        "jurisdiction": share.jurisdiction.urn if share.jurisdiction else None,
        "institution": share.institution.urn if share.institution else None,
        "minimum": share.minimum,
        "milestones": [leaf.urn for leaf in share.milestones.all()],
        "note": share.note,
    }


def _describe_inheritances(commitment: Commitment) -> list[dict[str, Any]]:
    return [
        {
            "former": one.former.urn,
            "successor": one.successor.urn,
            "succession": one.succession,
            "since": json_value(one.since),
            "steps": one.steps,
        }
        for one in commitment.inheritances.select_related("former", "successor")
    ]


def _describe_deliverable(one: Deliverable) -> dict[str, Any]:
    return {
        "step": one.step,
        "title": one.title,
        "url": one.url,
        "milestone": one.milestone.urn if one.milestone else None,
    }


def _describe_means(means: Iterable[Any]) -> list[dict[str, str]]:
    return [{"text": one.text, "kind": one.kind} for one in means]


def _describe_key_action(action: KeyAction, order: int, parties: list[Party], means: list[Any]) -> dict[str, Any]:
    return {
        "id": action.urn,
        "order": order,
        "label": action.label,
        "title": action.title,
        "objective": action.objective,
        "weight": json_value(action.weight),
        "start": json_value(action.start),
        "end": json_value(action.end),
        "precision": action.precision,
        "indicators": [
            {"name": i.name, "is_numeric": i.is_numeric, "is_binary": i.is_binary, "unit": i.unit}
            for i in action.indicators.all()
        ],
        "means": _describe_means(m for m in means if m.key_action_id == action.pk),
        "parties": [_describe_party(p) for p in parties if p.key_action_id == action.pk],
    }


def _describe_milestone(leaf: Milestone, order: int, parties: list[Party], means: list[Any]) -> dict[str, Any]:
    return {
        "id": leaf.urn,
        "order": order,
        "label": leaf.label,
        "title": leaf.title,
        "purpose": leaf.purpose,
        "key_action": leaf.key_action.urn if leaf.key_action else None,
        "start": json_value(leaf.start),
        "end": json_value(leaf.end),
        "precision": leaf.precision,
        "weight": json_value(leaf.weight),
        "target": json_value(leaf.target),
        "unit": leaf.unit,
        "overlaps": leaf.overlaps.urn if leaf.overlaps else None,
        "means": _describe_means(m for m in means if m.milestone_id == leaf.pk),
        "parties": [_describe_party(p) for p in parties if p.milestone_id == leaf.pk],
    }
