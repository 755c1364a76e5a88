"""Drafts that nobody outside ever saw can go: one by itself, a plan with all of its own, or what a document became."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any

from django.db import models, transaction
from django.utils.translation import gettext_lazy as _

from tequio.contributions import actions as contributions
from tequio.kit.actor import Actor
from tequio.kit.locking import lock_row
from tequio.kit.policy import Refused, require
from tequio.people import actions as people
from tequio.people import policies as people_policies
from tequio.people import queries as directory
from tequio.people.models import Institution, Jurisdiction, Post
from tequio.plans import events, policies, queries
from tequio.plans.actions._publication import lock_commitment
from tequio.plans.actions.originals import detach_original
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument
from tequio.record.actions import audit

_WAITING: dict[str, Any] = {"confirmed_at": None, "plan": None, "formats": []}  # a document that nobody imported


@transaction.atomic
def delete_draft(*, commitment: Commitment, actor: Actor, at: datetime) -> None:
    """Delete a commitment that was never public, with all that stands below and beside it, and whom only it names.

    A document of which no other draft is left waits again. Raises Denied once it was public, and Refused while
    something else needs it: a report, a pledge, an answer.
    """
    gone = lock_commitment(commitment, None)
    require(policies.can_delete_draft(actor, gone))
    place, urn, title = gone.plan.jurisdiction, gone.urn, gone.title
    _delete_drafts(place, [gone], actor=actor, at=at)
    audit(events.DraftDeleted(tenant=place.urn, subject=urn, before={"title": title}), actor=actor, at=at)


@transaction.atomic
def delete_plan(*, plan: ActionPlan, actor: Actor, at: datetime) -> None:
    """Delete a plan of which nothing was ever public, with its original PDF and its drafts, each as delete_draft does.

    Raises Denied once any of it was public, or while something else needs it: an indicator format, the plan that
    follows it. Raises Refused if that began meanwhile.
    """
    plan = lock_row(ActionPlan.objects.select_related("jurisdiction"), plan.pk)
    drafts = list(plan.commitments.select_for_update(of=("self",)))
    require(policies.can_delete_plan(actor, plan))
    if plan.original_id:
        detach_original(plan=plan, actor=actor, at=at)
    place, urn, name = plan.jurisdiction, plan.urn, plan.name
    _delete_drafts(place, drafts, actor=actor, at=at)
    plan.documents.update(**_WAITING)
    try:
        with transaction.atomic():
            plan.delete()
    except models.ProtectedError:
        raise Refused(
            None, _("An indicator format, a period or the plan that follows needs this one: delete that first.")
        ) from None
    before = {"name": name} | {one.urn: one.title for one in drafts}
    trace = events.PlanDeleted(tenant=place.urn, subject=urn, before=before, commitments=len(drafts))
    audit(trace, actor=actor, at=at)


@transaction.atomic
def undo_import(*, document: ImportedDocument, actor: Actor, at: datetime) -> ImportedDocument:
    """Delete the drafts that a document became, each as delete_draft does.

    The document waits again, to be confirmed or discarded. Raises Denied once any of it was public, and Refused if it
    was written into a draft that was there before, or as delete_draft does.
    """
    rows = ImportedDocument.objects.select_related("jurisdiction").defer("body", "extracted")
    document = lock_row(rows, document.pk)
    list(document.commitments.select_for_update(of=("self",)))
    require(policies.can_undo_import(actor, document))
    brought = queries.import_of(document)
    if document.account.get("template") == "roadmap" and brought.edited:
        raise Refused(None, _("Its roadmap is part of a draft that somebody wrote: take the phases out there."))
    _delete_drafts(document.jurisdiction, brought.drafts, actor=actor, at=at)
    ImportedDocument.objects.filter(pk=document.pk).update(**_WAITING)
    document.refresh_from_db()
    place, titles = document.jurisdiction.urn, {one.urn: one.title for one in brought.drafts}
    audit(events.ImportUndone(tenant=place, subject=place, before=titles, commitments=len(titles)), actor=actor, at=at)
    return document


def _delete_drafts(place: Jurisdiction, drafts: Sequence[Commitment], *, actor: Actor, at: datetime) -> None:
    """Delete locked drafts together: each table that may name them is asked once."""
    institutions, posts = queries.named_only_by(drafts)
    documents = list(ImportedDocument.objects.filter(commitments__in=drafts).values_list("pk", flat=True))
    for one in drafts:
        contributions.take_back_comments(thing=one.urn, jurisdiction=place, actor=actor, at=at)
    _delete_rows(drafts)
    _remove_named(place, institutions, posts, actor=actor, at=at)
    ImportedDocument.objects.filter(pk__in=documents, commitments=None).update(**_WAITING)


def _delete_rows(drafts: Sequence[Commitment]) -> None:
    """Delete drafts; where something needs one of them, half by half, to tell which."""
    try:
        Commitment.objects.filter(pk__in=[one.pk for one in drafts]).delete()
    except models.ProtectedError:
        if not (half := len(drafts) // 2):
            says = _("It cannot be deleted: something was reported or agreed about “%(title)s”.")
            raise Refused(None, says % {"title": drafts[0].title}) from None
        _delete_rows(drafts[:half])
        _delete_rows(drafts[half:])


def _remove_named(
    place: Jurisdiction, institutions: Iterable[Institution], posts: Iterable[Post], *, actor: Actor, at: datetime
) -> None:
    """Remove what only deleted drafts named from the directory, if whoever deletes them may."""
    if not people_policies.can_manage_institutions(actor, place):
        return
    for post in posts:
        if not directory.uses_of(post):
            people.remove_post(post=post, actor=actor, at=at)
    for institution in institutions:
        if not directory.uses_of(institution):
            people.remove_institution(institution=institution, actor=actor, at=at)
