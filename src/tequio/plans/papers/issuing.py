"""What makes a paper of this room one that an authority signs: its letterhead, its page on the web, and who signs."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from tequio.kit.days import write_day
from tequio.paper.writing import Block, Heading, Letterhead, Paragraph, Signatures
from tequio.people.queries import coordination_of, make_letterhead
from tequio.plans import queries
from tequio.plans.models import ActionPlan, Commitment
from tequio.plans.vocab import Section

# A form that comes back from Word is read up to here.
SIGNATURES = gettext_lazy("Signatures")
SIGNED = gettext_lazy("Whoever signs is responsible for “%(title)s”. %(version)s.")


def build_letterhead(thing: ActionPlan | Commitment, *, dated: str) -> Letterhead:
    """Return what the paper of a plan or commitment begins with."""
    place = queries.place_of(thing)
    day = date.fromisoformat(dated)
    held = coordination_of(place, on=day).select_related("office__institution").first()
    issuer = held.office.institution if held else None
    # Unless whoever coordinates it has a logo, a plan carries its government's.
    own = issuer if issuer and issuer.logo_id else None
    return make_letterhead(
        place, institution=own, authority=issuer.name if issuer else "", day=day, version=_describe_version(thing)
    )


def find_address(thing: ActionPlan | Commitment) -> str:
    """Return the page on which everybody reads the same; empty for a draft."""
    is_public = queries.public_since(thing) is not None
    return f"{settings.BASE_URL}{thing.get_absolute_url()}" if is_public else ""


def build_signatures(commitment: Commitment) -> list[Block]:
    """Return a line for each post that answers for a commitment, the government's first; nothing where nobody does."""
    signers = tuple(dict.fromkeys(_find_signers(commitment)))
    said = {"title": commitment.title, "version": _describe_version(commitment)}
    what = Paragraph(str(SIGNED) % said)
    return [Heading(str(SIGNATURES)), what, Signatures(signers)] if signers else []


def _find_signers(commitment: Commitment) -> Iterator[tuple[str, str]]:
    own = [one for one in commitment.parties.all() if one.milestone_id is None and one.key_action_id is None]
    for section in (Section.GOVERNMENT, Section.NONGOVERNMENT):
        for party in (one for one in own if one.section == section):
            posts = [post.title for post in party.posts.all() if post.title]
            yield from ((post, party.name) for post in posts or [party.unit])


def _describe_version(thing: ActionPlan | Commitment) -> str:
    if queries.public_since(thing) is None:
        return _("Draft, not published")
    last = queries.publications_of(thing).first()
    if last is None:
        return ""
    day = queries.place_of(thing).day_of(last.at)
    return _("Version %(n)s, of %(day)s") % {"n": last.number, "day": write_day(day)}
