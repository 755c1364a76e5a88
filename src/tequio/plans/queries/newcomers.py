"""Whom a draft brings into the directory with it, and whom it names that no directory has."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from tequio.kit.duty import Duty
from tequio.people.models import Institution, Post
from tequio.people.queries import Officer, names_person
from tequio.people.vocab import COORDINATION, Sector
from tequio.plans.models import Commitment, Party, Share
from tequio.plans.vocab import Section, State


@dataclass(frozen=True)
class Newcomers:
    """Institutions and posts that become public with a commitment, and names that the directory does not have."""

    institutions: list[Institution]
    names: list[str]
    posts: Sequence[Post] = ()
    sectors = Sector.choices


def newcomers_of(*commitments: Commitment) -> Newcomers:
    """Return whom some commitments name that nobody outside knows of yet."""
    parties = Party.objects.filter(commitment__in=commitments)
    shares = Share.objects.filter(commitment__in=commitments)
    named = Q(pk__in=parties.values("institution")) | Q(pk__in=shares.values("institution"))
    unlisted = Institution.objects.with_unlisted().filter(named, is_listed=False, merged_into=None)
    unknown = [one.name for one in _find_unknown(Q(commitment__in=commitments))]
    posts = Post.objects.with_unlisted().filter(pk__in=parties.values("posts"), is_listed=False, merged_into=None)
    return Newcomers(
        list(unlisted.select_related("jurisdiction")),
        list(dict.fromkeys(unknown)),
        list(posts.select_related("institution")),
    )


def newcomer_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Tell the coordination which drafts name somebody that the directory lacks: liaisons propose, it adds."""
    del at
    if actor.role != COORDINATION:
        return []
    place = actor.office.institution.jurisdiction
    drafts: dict[Commitment, dict[str, bool]] = defaultdict(dict)
    for party in _find_unknown(Q(commitment__plan__jurisdiction=place, commitment__state=State.DRAFT)):
        drafts[party.commitment][party.name] = True
    return [
        Duty(
            uid=f"{one.urn}#names",
            kind=_("Directory"),
            what=_("The directory does not have “%(name)s” yet: add it, or say who it is.")
            % {"name": "”, “".join(names)},
            url=reverse("plans:publish_commitment", args=[place.slug, one.public_id]) + "#newcomers",
            about=one.title,
            step=_("Add it to the directory"),
        )
        for one, names in drafts.items()
    ]


def _find_unknown(where: Q) -> list[Party]:
    """Return who answers or joins only in words; whoever is only among the other actors is not asked about."""
    rows = Party.objects.filter(where, institution=None).exclude(section=Section.OTHER).order_by("pk")
    rows = rows.select_related("commitment").only("name", "commitment__public_id", "commitment__title")
    return [one for one in rows if not names_person(one.name)]
