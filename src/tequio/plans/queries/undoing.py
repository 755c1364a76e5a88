"""What goes away when the import of a document is undone."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import PROTECT, Model, Q

from tequio.people.models import Institution, Post
from tequio.plans.models import ActionPlan, Commitment, ImportedDocument, Party, Share


@dataclass(frozen=True)
class Import:
    """The drafts that a document became, and the institutions and posts that only they name.

    `edited` are those that somebody saved since.
    """

    edited: list[Commitment]
    untouched: list[Commitment]
    institutions: list[Institution]
    posts: list[Post]

    @property
    def drafts(self) -> list[Commitment]:
        """All of its drafts."""
        return [*self.edited, *self.untouched]


def import_of(document: ImportedDocument) -> Import:
    """Return what a document became."""
    drafts = list(document.commitments.select_related("plan__jurisdiction").order_by("order", "pk"))
    institutions, posts = named_only_by(drafts)
    edited = [one for one in drafts if one.revision]
    return Import(edited, [one for one in drafts if not one.revision], institutions, posts)


def named_only_by(drafts: Sequence[Commitment]) -> tuple[list[Institution], list[Post]]:
    """Return the institutions and posts that some drafts added to the directory and no other commitment names."""
    own, others = Q(commitment__in=drafts), ~Q(commitment__in=drafts)
    bodies = Institution.objects.with_unlisted().filter(is_listed=False, merged_into=None)
    parties = Party.objects.filter(others, institution__isnull=False)
    shares = Share.objects.filter(others, institution__isnull=False)
    bodies = bodies.exclude(pk__in=parties.values("institution")).exclude(pk__in=shares.values("institution"))
    named = Q(pk__in=Party.objects.filter(own).values("institution"))
    named |= Q(pk__in=Share.objects.filter(own).values("institution"))
    posts = Post.objects.with_unlisted().filter(is_listed=False, merged_into=None)
    posts = posts.filter(pk__in=Party.posts.through.objects.filter(party__in=Party.objects.filter(own)).values("post"))
    elsewhere = Party.posts.through.objects.filter(party__in=Party.objects.filter(others))
    return list(bodies.filter(named)), list(
        posts.exclude(pk__in=elsewhere.values("post")).select_related("institution")
    )


def find_needing(plan: ActionPlan) -> Model | None:
    """Return something that keeps a plan from being deleted: the plan that follows it, or a row of a room above."""
    pointing = (one.field for one in plan._meta.related_objects if one.on_delete is PROTECT)
    others = (one for one in pointing if one.model is ActionPlan or one.model._meta.app_label != "plans")
    return next(filter(None, (one.model._base_manager.filter(**{one.name: plan}).first() for one in others)), None)
