"""Every change to plans and commitments, one function per sentence of the manual."""

from tequio.plans.actions.amendments import amend_commitment, enact_amendment, set_amendment_rule, withdraw_amendment
from tequio.plans.actions.commitments import (
    accept_limit,
    change_author,
    draft_commitment,
    edit_section,
    publish_commitment,
    withdraw_commitment,
)
from tequio.plans.actions.deleting import delete_draft, delete_plan, undo_import
from tequio.plans.actions.documents import (
    change_guide,
    change_layout,
    confirm_document,
    drop_document,
    keep_document,
    keep_extraction,
)
from tequio.plans.actions.goals import add_goals_as_milestones
from tequio.plans.actions.leftovers import place_leftover, return_leftover, set_leftover_aside
from tequio.plans.actions.moves import accept_dates, move_milestone
from tequio.plans.actions.originals import attach_original, detach_original
from tequio.plans.actions.parties import link_parties, update_party_names
from tequio.plans.actions.passing import pass_on_commitment
from tequio.plans.actions.plain import save_plain_commitment
from tequio.plans.actions.plans import change_plan, close_reporting, open_plan, publish_plan, withdraw_plan
from tequio.plans.actions.reference import change_form_rules, load_reference
from tequio.plans.actions.reviews import (
    change_review_rules,
    extend_review,
    open_review,
    shorten_review,
    withdraw_review,
)
from tequio.plans.actions.roadmap import save_deliverables, save_roadmap
from tequio.plans.actions.shares import save_shares
from tequio.plans.actions.tree import (
    remove_group,
    remove_key_action,
    remove_milestone,
    remove_objective,
    reorder_tree,
    save_group,
    save_key_action,
    save_milestone,
    save_objective,
)
