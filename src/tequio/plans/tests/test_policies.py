"""Who may do what, and whether lists agree with it."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace

import pytest

from tequio.kit.actor import SYSTEM
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import rewrite
from tequio.plans import actions, policies, queries
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument
from tequio.plans.tests import worlds

EVERYBODY = (
    "coordination",
    "liaison",
    "other_liaison",
    "civil_society",
    "monitoring",
    "citizen",
    "stranger",
    "system",
    "foreign_coordination",
)
# Each letter says whether that actor, in the order of EVERYBODY, may do it to the lab's commitment in that state.
TABLE = [
    ("can_manage_plans", "draft", "y......y."),
    ("can_view_plan", "draft", "yyyyy..y."),
    ("can_view_plan", "published", "yyyyyyyyy"),
    ("can_view_plan", "withdrawn", "yyyyy..y."),
    ("can_draft_commitment", "draft", "yyy....y."),
    ("can_view_commitment", "draft", "yy.y...y."),
    ("can_view_commitment", "published", "yyyyyyyyy"),
    ("can_view_commitment", "withdrawn", "yy.y...y."),
    ("can_edit_commitment", "draft", "yy.....y."),
    ("can_edit_commitment", "published", "y......y."),
    ("can_edit_commitment", "withdrawn", "yy.....y."),
    ("can_publish_commitment", "draft", "y......y."),
    ("can_publish_commitment", "published", "y......y."),
    ("can_accept_limit", "draft", "y......y."),
    ("can_save_shares", "draft", "y......y."),
    ("can_open_review", "draft", "y......y."),
    ("can_open_review", "published", "........."),
    ("can_delete_draft", "draft", "yy.....y."),
    ("can_delete_draft", "withdrawn", "........."),
    ("can_import", "draft", "yyy....y."),
    ("can_load_reference", "draft", ".......y."),
]


@kept
def with_everybody(at: datetime) -> SimpleNamespace:
    world = worlds.drafts(at)
    world.stranger, world.system, world.foreign_coordination = worlds.STRANGER, SYSTEM, people.mexico(at).coordination
    return world


def in_state(world: SimpleNamespace, plan: str, commitment: str) -> Commitment:
    """Put the plan and the lab's commitment each in a state."""
    rewrite(world.plan, state=plan)
    return rewrite(world.lab, state=commitment)


def about(policy: str, commitment: Commitment) -> tuple[object, ...]:
    if policy == "can_load_reference":
        return ()
    if policy in ("can_manage_plans", "can_import"):
        return (commitment.plan.jurisdiction,)
    return (commitment.plan if policy in ("can_view_plan", "can_draft_commitment") else commitment,)


def test_each_actor_may_do_what_the_table_says(db: None, at: datetime) -> None:
    world = with_everybody(at)
    for policy, state, answers in TABLE:
        asked = about(policy, in_state(world, state, state))
        decided = [getattr(policies, policy)(getattr(world, name), *asked) for name in EVERYBODY]
        assert "".join("y" if one else "." for one in decided) == answers, (policy, state)
        assert all(one or str(one.reason) for one in decided)


@pytest.mark.postgres
@pytest.mark.parametrize(
    "states", [*((one, one) for one in ("draft", "published", "withdrawn")), ("withdrawn", "published")]
)
def test_lists_show_exactly_what_may_be_seen(db: None, at: datetime, states: tuple[str, str]) -> None:
    world = with_everybody(at)
    in_state(world, *states)
    plans = ActionPlan.objects.select_related("jurisdiction")
    commitments = Commitment.objects.select_related("plan__jurisdiction")

    for name in set(EVERYBODY) - {"system"}:
        actor = getattr(world, name)
        allowed = {one.pk for one in plans if policies.can_view_plan(actor, one)}
        assert set(queries.plans_visible_to(actor).values_list("pk", flat=True)) == allowed, name
        allowed = {one.pk for one in commitments if policies.can_view_commitment(actor, one)}
        assert set(queries.commitments_visible_to(actor).values_list("pk", flat=True)) == allowed, name
        leaves = queries.milestones_visible_to(actor).values_list("commitment", flat=True)
        assert set(leaves) == allowed, name


def test_a_document_is_confirmed_once_and_only_by_who_may_import(drafts: SimpleNamespace, at: datetime) -> None:
    document = ImportedDocument(jurisdiction=drafts.jurisdiction, office=drafts.liaison.handle)
    assert policies.can_confirm_document(drafts.liaison, document)
    assert policies.can_confirm_document(drafts.coordination, document)
    assert not policies.can_confirm_document(drafts.other_liaison, document)
    assert not policies.can_confirm_document(drafts.civil_society, document)

    document.confirmed_at = at
    assert not policies.can_confirm_document(drafts.coordination, document)


def test_urns_name_only_what_is_public(drafts: SimpleNamespace, at: datetime) -> None:
    leaf = worlds.milestone(drafts.lab, "Inventario")
    urns = [drafts.plan.urn, drafts.lab.urn, leaf.urn, "urn:tequio:nl:plan:0000000000", "nonsense"]
    assert queries.resolve_urns(urns) == {}


def test_a_merger_hands_on_a_draft_and_a_public_review_keeps_it_from_deletion(rich):
    full = rewrite(rich.full, author=rich.institutions.civil_society)
    assert policies.can_edit_commitment(rich.liaison, full)
    assert not policies.can_delete_draft(rich.civil_society, full)
    rewrite(full.author, merged_into=rich.institutions.participation)
    assert policies.can_edit_commitment(rich.other_liaison, full)
    assert full in queries.commitments_visible_to(rich.other_liaison)
    assert not policies.can_delete_plan(rich.liaison, rich.plan)
    actions.open_review(thing=full, **rich.by)
    actions.open_review(thing=rich.far_plan, **rich.by | {"actor": SYSTEM})
    assert not policies.can_delete_draft(SYSTEM, full)
    assert not any(policies.can_delete_plan(SYSTEM, one) for one in (rich.plan, rich.far_plan))
