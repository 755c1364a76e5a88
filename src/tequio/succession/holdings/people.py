"""What an institution holds in the directories: its posts, and its units that are allies."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from tequio.people import actions
from tequio.people.models import Ally, Institution, Post
from tequio.people.queries import institution_and_merged, post_called
from tequio.succession.holdings.kind import Item, Kind, Passing


def _find_open_posts(institution: Institution, day: date) -> Iterator[Item]:
    url = reverse("people:directory", args=[institution.jurisdiction.slug])
    for post in Post.objects.with_unlisted().filter(institution=institution, merged_into=None).exclude(ends_on__lt=day):
        yield Item(post.public_id, post.label, url, post.is_listed, post, post.urn)


def _pass_post(item: Item, passing: Passing) -> None:
    actions.continue_post(
        post=item.thing, successor=passing.successor, day=passing.day, actor=passing.actor, at=passing.at
    )


def _find_allies(institution: Institution, _day: date) -> Iterator[Item]:
    url = reverse("people:allies", args=[institution.jurisdiction.slug])
    for ally in Ally.objects.filter(institution__in=institution_and_merged(institution.pk)):
        yield Item(ally.public_id, ally.unit or ally.shares, url, ally.is_public, ally, ally.urn)


def _pass_ally(item: Item, passing: Passing) -> None:
    ally, heir = item.thing, passing.successor
    post = ally.post and post_called(heir, unit=ally.post.unit, title=ally.post.title)
    same = {name: getattr(ally, name) for name in ("unit", "shares", "interest", "note")}
    actions.keep_ally(ally=ally, institution=heir, post=post, **same, actor=passing.actor, at=passing.at)


KINDS = (
    Kind(
        "posts",
        _("Posts"),
        _find_open_posts,
        _pass_post,
        order=0,
        note=_("Each goes on in the successor, without its contacts."),
    ),
    Kind("allies", _("Allies"), _find_allies, _pass_ally, order=90),
)
