"""Who may do what with plans and commitments, and the reason when not."""

from __future__ import annotations

from datetime import date, datetime

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from tequio.kit import clock
from tequio.kit.actor import Actor, System
from tequio.kit.approval import find_approval
from tequio.kit.policy import YES, Decision, no
from tequio.people.models import Jurisdiction
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, institution_and_merged
from tequio.plans import checks, queries
from tequio.plans.models import ActionPlan, Amendment, Commitment, ImportedDocument, Milestone, Party, PublicReview
from tequio.plans.vocab import AmendmentKind, AmendmentRule, AmendmentState, Movers, State

AUTHORS = frozenset({"coordination", "liaison"})
ONLY_AMENDED = _("Its milestones and weights were published: they change only by an amendment, while it is public.")
DROPPED = _("This milestone was dropped from its commitment: nobody owes it any more.")


def can_manage_plans(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Open, change, publish and withdraw plans: coordination of the place."""
    if isinstance(actor, System) or coordinates(actor, jurisdiction):
        return YES
    return no(_("Only this government's coordination can do that with its plans."))


def can_view_plan(actor: Actor, plan: ActionPlan) -> Decision:
    """See a plan: anybody once it is published; before, whoever holds an office in its place."""
    if plan.is_published or isinstance(actor, System):
        return YES
    if isinstance(actor, Officer) and actor.jurisdiction_id == plan.jurisdiction_id:
        return YES
    return no(_("This plan is not public."))


def can_view_commitment(actor: Actor, commitment: Commitment) -> Decision:
    """See a commitment: anybody once published; before, coordination and the institutions that it names."""
    if isinstance(actor, System) or (commitment.is_published and commitment.plan.is_published):
        return YES
    is_near = isinstance(actor, Officer) and actor.jurisdiction_id == commitment.plan.jurisdiction_id
    if (
        isinstance(actor, Officer)
        and is_near
        and (actor.role == "coordination" or _is_author_or_party(actor, commitment))
    ):
        return YES
    return no(_("This commitment is not public."))


def can_draft_commitment(actor: Actor, plan: ActionPlan) -> Decision:
    """Open a draft: coordination and liaisons of the place."""
    if isinstance(actor, System):
        return YES
    if isinstance(actor, Officer) and actor.role in AUTHORS and actor.jurisdiction_id == plan.jurisdiction_id:
        return YES
    return no(_("Only this government's coordination and liaisons can open a commitment."))


def can_edit_commitment(actor: Actor, commitment: Commitment) -> Decision:
    """Change a text: coordination always (a correction, once public); its liaisons while it is a draft."""
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    if not isinstance(actor, Officer) or actor.role != "liaison" or not _is_author_or_party(actor, commitment):
        return no(_("Only the coordination, and the liaisons of the institutions it names, can edit this commitment."))
    if commitment.is_published:
        return no(_("It is public now: ask the coordination to correct it, with the reason."))
    return YES


def can_publish_commitment(actor: Actor, commitment: Commitment) -> Decision:
    """Publish, correct or withdraw: coordination."""
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    return no(_("Only the coordination can publish or withdraw a commitment."))


def can_open_review(actor: Actor, thing: ActionPlan | Commitment) -> Decision:
    """Open a draft to public review: coordination, while there is no final version."""
    place = thing.plan.jurisdiction if isinstance(thing, Commitment) else thing.jurisdiction
    if not isinstance(actor, System) and not coordinates(actor, place):
        return no(_("Only the coordination can open a draft to public review."))
    if thing.is_published:
        return no(_("Its final version is public already: correct it, with the reason."))
    return YES


def can_change_review(actor: Actor, review: PublicReview) -> Decision:
    """Prolong a review or take it back: coordination, while there is no final version."""
    if review.withdrawn_at is not None:
        return no(_("This review was withdrawn."))
    return can_open_review(actor, review.thing)


def can_shorten_review(actor: Actor, review: PublicReview, *, on: date) -> Decision:
    """Bring its last day forward: the same people, while everybody would still have the place's usual time."""
    allowed = can_change_review(actor, review)
    if allowed and review.closes_on <= queries.find_earliest_close(review, on=on):
        return no(_("Its time to comment cannot be any shorter than it is."))
    return allowed


def can_move_milestone(actor: Actor, milestone: Milestone, at: datetime | None = None) -> Decision:
    """Move the dates of a public milestone without asking: whoever decides on dates there, but for two cases.

    While somebody can decide on proposed dates, that is the only way. And whoever belongs to an institution that
    answers for the milestone proposes, unless the plan says otherwise or nobody else can decide.
    `at` is now, if left out.
    """
    may_decide = can_accept_dates(actor, milestone)
    if not may_decide or not isinstance(actor, Officer):
        return may_decide
    at = at or clock.now()
    if any(queries.awaited_dates.ask(milestone, at)):
        return no(_("Other dates are proposed: accept or decline them, or wait for whoever can."))
    if queries.must_propose_dates(actor, milestone, at):
        return no(
            _("Your institution is responsible for this milestone: propose new dates, and another institution decides.")
        )
    return YES


def can_accept_dates(actor: Actor, milestone: Milestone) -> Decision:
    """Decide on the dates of a public milestone: coordination and, where the plan lets them, who answers for it."""
    commitment = milestone.commitment
    if not (commitment.is_published and commitment.plan.is_published):
        return no(
            _("Changes of date are recorded only for what is already public. In a draft, edit the date directly.")
        )
    if milestone.is_dropped:
        return no(DROPPED)
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    if not isinstance(actor, Officer) or not any(queries.answering.ask(actor, milestone)):
        return no(_("Only the coordination and the institutions responsible for this milestone can move its dates."))
    if commitment.plan.movers != Movers.RESPONSIBLE:
        return no(_("In this plan only the coordination moves dates: propose it, with the reason."))
    return YES


def can_amend(actor: Actor, commitment: Commitment) -> Decision:
    """Amend the milestones or weights of a commitment at all: coordination, while it is published."""
    if not isinstance(actor, System) and not coordinates(actor, commitment.plan.jurisdiction_id):
        return no(_("Only the coordination can amend the milestones of a commitment."))
    return YES if commitment.is_published else no(_("Only a commitment that is published can be amended."))


def can_amend_commitment(
    actor: Actor, commitment: Commitment, kind: str, milestone: Milestone | None = None
) -> Decision:
    """Make one amendment, as far as its kind and its milestone tell. No query where the tree and shares are at hand."""
    if not (may_amend := can_amend(actor, commitment)):
        return may_amend
    is_known = kind in AmendmentKind.values and kind not in (AmendmentKind.REPUBLISH, AmendmentKind.EXTEND)
    if not is_known or (milestone is None) != (kind == AmendmentKind.REWEIGH):
        return no(_("Choose what to amend, and in which milestone."))
    if milestone is None:
        has_several = any(len(parts) > 1 for _name, parts in checks.sibling_sets(commitment))
        return YES if has_several else no(_("It has a single milestone, which carries all the weight."))
    if kind == AmendmentKind.RESTORE:
        return YES if milestone.is_dropped else no(_("This milestone was not dropped."))
    if milestone.is_dropped and kind != AmendmentKind.ADD:
        return no(DROPPED)
    return _can_do_without(commitment, milestone) if kind == AmendmentKind.DROP else YES


def _can_do_without(commitment: Commitment, leaf: Milestone) -> Decision:
    if all(one == leaf or one.key_action_id != leaf.key_action_id for one in commitment.milestones.all()):
        return no(_("It is the only milestone of its commitment or key action: add another one first."))
    if any(list(share.milestones.all()) == [leaf] for share in commitment.shares.all()):
        return no(_("It is the only milestone of a party of this commitment: change the parties first."))
    return YES


def can_withdraw_amendment(actor: Actor, amendment: Amendment) -> Decision:
    """Take back a proposed amendment: whoever amends, while it waits."""
    if not (may_amend := can_amend(actor, amendment.commitment)):
        return may_amend
    return YES if amendment.state == AmendmentState.WAITING else no(_("This amendment no longer waits."))


def can_enact_amendment(actor: Actor, amendment: Amendment) -> Decision:
    """Put a proposed amendment in force: the same, once a session voted for it, and while it still fits."""
    commitment = amendment.commitment
    if not (may := can_withdraw_amendment(actor, amendment)):
        return may
    if not (may := can_amend_commitment(actor, commitment, amendment.kind, amendment.milestone)):
        return may
    if (weights := amendment.asked.get("weights")) and weights.keys() != {
        part.urn for _name, parts in checks.sibling_sets(commitment) for part in parts
    }:
        return no(_("Its milestones changed since these weights were proposed: withdraw them and propose others."))
    if find_approval(amendment.urn) is None:
        return no(_("No session has voted for it yet. It is offered when the agenda of the next one is written."))
    return YES


def can_save_shares(actor: Actor, commitment: Commitment) -> Decision:
    """Say who joins in a transversal commitment: coordination, because whoever is named may then report on it."""
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    return no(_("Only the coordination says which governments and institutions join this commitment."))


def can_accept_limit(actor: Actor, commitment: Commitment) -> Decision:
    """Accept a text above the form's limit: coordination, with a reason."""
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    return no(_("Only the coordination can accept a text above the limit."))


def can_import(actor: Actor, jurisdiction: Jurisdiction) -> Decision:
    """Import documents: coordination and liaisons of the place."""
    if isinstance(actor, System):
        return YES
    if isinstance(actor, Officer) and actor.role in AUTHORS and actor.jurisdiction_id == jurisdiction.pk:
        return YES
    return no(_("Only the coordination and the liaisons here can import documents."))


def can_confirm_document(actor: Actor, document: ImportedDocument) -> Decision:
    """See, confirm or drop an upload, once: the office that uploaded it, and coordination. It may hold contacts."""
    if document.confirmed_at is not None:
        return no(_("This document was already imported."))
    return can_view_document(actor, document)


def can_view_document(actor: Actor, document: ImportedDocument) -> Decision:
    """See what became of an upload: the office that uploaded it, and coordination. It may hold contacts."""
    is_own = document.office == actor.handle or isinstance(actor, System)
    if not is_own and not coordinates(actor, document.jurisdiction_id):
        return no(
            _("Somebody in another role uploaded this document: only that role and the coordination can open it.")
        )
    return can_import(actor, document.jurisdiction)


def can_keep_extraction(actor: Actor) -> Decision:
    """Say what was taken out of a PDF: the site's own jobs."""
    return YES if isinstance(actor, System) else no(_("Only the site checks files."))


def can_undo_import(actor: Actor, document: ImportedDocument) -> Decision:
    """Take back what a document became: whoever may open it, while nothing of that was public."""
    if document.confirmed_at is None:
        return no(_("This document was not imported yet."))
    for commitment in document.commitments.select_related("plan"):
        if not (may_delete := can_delete_draft(actor, commitment)):
            return may_delete
    return can_view_document(actor, document)


def can_delete_draft(actor: Actor, commitment: Commitment) -> Decision:
    """Delete a commitment that was never public: coordination, and the liaisons of the institution that wrote it."""
    if commitment.state != State.DRAFT or commitment.publications.exists():
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    if isinstance(actor, Officer) and actor.role == "liaison" and commitment.author_id == actor.institution_id:
        return YES
    if isinstance(actor, System) or coordinates(actor, commitment.plan.jurisdiction_id):
        return YES
    return no(_("Only the coordination, and the institution that wrote this draft, can delete it."))


def can_delete_plan(actor: Actor, plan: ActionPlan) -> Decision:
    """Delete a plan of which nothing was ever public, and that nothing else needs: coordination."""
    if plan.state != State.DRAFT or plan.publications.exists():
        return no(_("It cannot be deleted: it has been public and is in the public record."))
    was_public = Q(publications__isnull=False) | ~Q(state=State.DRAFT)
    if public := plan.commitments.filter(was_public).first():
        return no(_("It cannot be deleted: its commitment “%(title)s” was public.") % {"title": public.title})
    if not (may_manage := can_manage_plans(actor, plan.jurisdiction)):
        return may_manage
    if needing := queries.find_needing(plan):
        return no(
            _("It cannot be deleted while “%(name)s” depends on it: delete or change that first.") % {"name": needing}
        )
    return YES


def can_load_reference(actor: Actor) -> Decision:
    """Load the program's own templates and vocabularies: the installation itself."""
    return YES if isinstance(actor, System) else no(_("Only the installation itself loads its reference data."))


def _is_author_or_party(actor: Officer, commitment: Commitment) -> bool:
    if commitment.author_id == actor.institution_id:
        return True
    bodies = institution_and_merged(actor.institution_id)
    named = Party.objects.filter(commitment=commitment, institution__in=bodies).exists()
    return named or (commitment.author_id is not None and bodies.filter(pk=commitment.author_id).exists())


def is_public(thing: ActionPlan | Commitment) -> bool:
    """Tell whether everybody may see the final version of a plan or commitment."""
    return thing.is_published and (thing.plan.is_published if isinstance(thing, Commitment) else True)


def is_frozen(commitment: Commitment) -> bool:
    """Tell whether the shape and weights of the tree change only by amendments: no withdrawal gets round a session."""
    if commitment.state == State.WITHDRAWN:
        return queries.amendment_rule_of(commitment) != AmendmentRule.REASON
    return commitment.state == State.PUBLISHED
