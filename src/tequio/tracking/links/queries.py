"""Every published address of a plan, and whether it leads anywhere (X09)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from tequio.evidence.vocab import EvidenceState
from tequio.gatherings.vocab import State as GatheringState
from tequio.kit import link
from tequio.kit.actor import Actor
from tequio.kit.aspect import Aspect
from tequio.kit.duty import Duty
from tequio.kit.reach import Outcome
from tequio.people.policies import coordinates
from tequio.people.queries import Officer, institution_and_merged
from tequio.plans.models import ActionPlan, Channel, Commitment, Deliverable, Mechanism, Milestone, Party
from tequio.plans.vocab import ChannelKind, State
from tequio.tracking.evaluations.models import Occasion
from tequio.tracking.links.models import CheckedLink
from tequio.tracking.links.vocab import LinkState
from tequio.tracking.models import Evidence
from tequio.tracking.queries import find_answerers, rules_of

DUTY = "link"
# What its owner has to mend.
WRONG = (LinkState.EMPTY, LinkState.MALFORMED, LinkState.BROKEN)
KINDS: dict[str, Any] = {
    "evidence": gettext_lazy("Evidence"),
    "deliverable": gettext_lazy("Deliverable"),
    "channel": gettext_lazy("Dissemination"),
    "mechanism": gettext_lazy("Monitoring"),
    "gathering": gettext_lazy("Meeting or event"),
}
_STATES = {
    Outcome.OK: LinkState.OK,
    Outcome.REDIRECTED: LinkState.REDIRECTED,
    Outcome.CLOSED: LinkState.CLOSED,
    Outcome.MALFORMED: LinkState.MALFORMED,
}


@dataclass(frozen=True)
class Link:
    """An address that somebody published, where it stands, and what was found."""

    kind: str
    commitment: Commitment
    about: str
    url: str
    milestone: int | None = None
    checked: CheckedLink | None = None
    broken_after: int = 3

    @property
    def state(self) -> LinkState:
        """How it stands. One that failed is called broken only after several days of failing."""
        if wrong := link.slip(self.url):
            return LinkState(wrong)
        if self.checked is None:
            return LinkState.UNCHECKED
        if self.checked.outcome == Outcome.FAILED:
            return LinkState.BROKEN if self.checked.failed_days >= self.broken_after else LinkState.FAILING
        return _STATES[Outcome(self.checked.outcome)]

    @property
    def is_wrong(self) -> bool:
        """Whether its owner has to mend it."""
        return self.state in WRONG

    @property
    def clickable_url(self) -> str:
        """The address, where it may be offered to be opened."""
        return "" if link.slip(self.url) else self.url.strip()


def links_of(plan: ActionPlan, commitments: Q | None = None) -> list[Link]:
    """Return every published address of a plan's public commitments, or of some of them, in a fixed number of queries.

    Wrong ones come first. Evidence counts once it was accepted, as everybody sees it.
    """
    found = list(_published_links(Q(plan=plan) & (commitments or Q())))
    return judge_links(found, broken_after=rules_of(plan.jurisdiction).failing_days)


def judge_links(found: Sequence[Link], *, broken_after: int) -> list[Link]:
    """Add what was found at each address; one query."""
    urls = {one.url.strip() for one in found}
    known = {one.url: one for one in CheckedLink.objects.filter(url__in=urls)}
    rows = [replace(one, checked=known.get(one.url.strip()), broken_after=broken_after) for one in found]
    order = list(LinkState)
    return sorted(rows, key=lambda one: order.index(one.state))


def _published_links(which: Q) -> Iterator[Link]:
    whole = _select_public(which).in_bulk()
    return (Link(kind, whole[key], *rest) for kind, key, *rest in _read_links(list(whole)))


def _select_public(which: Q) -> QuerySet[Commitment]:
    public = Commitment.objects.filter(which, state=State.PUBLISHED, plan__state=State.PUBLISHED)
    return public.select_related("plan__jurisdiction")


def _read_links(commitments: list[int]) -> Iterator[tuple[Any, ...]]:
    """Yield the fields of each Link, with the key of its commitment."""
    below = {"commitment__in": commitments}
    pieces = Evidence.objects.filter(milestone__commitment__in=commitments, state=EvidenceState.ACCEPTED)
    # What became of a version of a dataset is known without following its address.
    for piece in pieces.exclude(url="").filter(cited=None, milestone__is_dropped=False).select_related("milestone"):
        milestone = piece.milestone
        yield "evidence", milestone.commitment_id, piece.title, piece.url, milestone.pk
    for one in Deliverable.objects.filter(**below):
        yield "deliverable", one.commitment_id, str(one), one.url, one.milestone_id
    for channel in Channel.objects.filter(**below):
        if channel.link or (channel.kind == ChannelKind.WEB and not channel.handle):
            yield "channel", channel.commitment_id, channel.name or channel.link, channel.link
    for mechanism in Mechanism.objects.filter(**below).exclude(link=""):
        yield "mechanism", mechanism.commitment_id, str(mechanism), mechanism.link
    met = Occasion.objects.filter(**below).select_related("gathering").exclude(gathering__state=GatheringState.DRAFT)
    for occasion in met:
        held = occasion.gathering
        for url in dict.fromkeys(one for one in (held.url, *held.addresses) if one):
            yield "gathering", occasion.commitment_id, held.title, url


def due_links(plan: ActionPlan, *, at: datetime) -> list[str]:
    """Return the addresses of a plan that it is time to follow, those that wait longest first.

    What works is asked again after some days; what failed, the next day.
    """
    rules = rules_of(plan.jurisdiction)
    rows = {one.url.strip(): one for one in links_of(plan) if not link.slip(one.url)}
    wait = {True: timedelta(hours=20), False: timedelta(days=rules.recheck_days)}
    never = datetime.min.replace(tzinfo=at.tzinfo)
    due = [
        (one.checked.checked_at if one.checked else never, url)
        for url, one in rows.items()
        if one.checked is None or at - one.checked.checked_at >= wait[one.checked.outcome == Outcome.FAILED]
    ]
    return [url for _when, url in sorted(due)]


def milestones_with_broken_links(plan: ActionPlan) -> set[int]:
    """Return the milestones whose evidence or deliverable has an address that leads nowhere."""
    return {one.milestone for one in links_of(plan) if one.milestone and one.is_wrong}


def links_url(plan: ActionPlan) -> str:
    """Return the address of a plan's page of links."""
    return reverse("tracking:links", args=[plan.jurisdiction.slug, plan.public_id, plan.slug])


def links_aspect(plan: ActionPlan, actor: Actor, at: datetime) -> Aspect | None:
    """Lead to a plan's links; no query, and no count: the plan's page is cached by its facts, and this is none."""
    return Aspect(_("Its links"), _("Every published link, and whether it works."), links_url(plan))


def link_duties(actor: Officer, at: datetime) -> list[Duty]:
    """Ask whoever leads a commitment, and the coordination, to mend the links that lead nowhere."""
    which = Q(plan__jurisdiction=actor.jurisdiction_id)
    if not coordinates(actor, actor.jurisdiction_id):
        bodies = institution_and_merged(actor.institution_id)
        own = Party.objects.filter(find_answerers().parties, institution__in=bodies, milestone=None, key_action=None)
        which = Q(pk__in=own.values("commitment")) | Q(author__in=bodies)
    rows = list(_read_links(list(_select_public(which).values_list("pk", flat=True))))
    checked = CheckedLink.objects.filter(url__in={row[3].strip() for row in rows})
    failed = set(checked.filter(outcome__in=(Outcome.FAILED, Outcome.MALFORMED)).values_list("url", flat=True))
    rows = [row for row in rows if link.slip(row[3]) or row[3].strip() in failed]
    whole = _select_public(Q()).in_bulk({row[1] for row in rows})
    found = [Link(kind, whole[key], *rest) for kind, key, *rest in rows if key in whole]
    if not found:
        return []
    after = rules_of(found[0].commitment.plan.jurisdiction).failing_days
    wrong: dict[Commitment, int] = {}
    for one in judge_links(found, broken_after=after):
        if one.is_wrong:
            wrong[one.commitment] = wrong.get(one.commitment, 0) + 1
    return [_mend_duty(commitment, count) for commitment, count in wrong.items()]


def _mend_duty(commitment: Commitment, count: int) -> Duty:
    what = ngettext("Fix %(n)s link that does not work", "Fix %(n)s links that do not work", count)
    return Duty(
        uid=f"{commitment.urn}#links",
        kind=DUTY,
        what=what % {"n": count},
        url=f"{links_url(commitment.plan)}?commitment={commitment.public_id}",
        about=commitment.title,
        step=_("Fix it"),
    )


def state_choices(links: Iterable[Link]) -> list[tuple[str, str]]:
    """Return the states that some links are in, for a filter."""
    there = {one.state for one in links}
    return [(state.value, str(state.label)) for state in LinkState if state in there]


def milestones_named(links: Iterable[Link]) -> dict[int, Milestone]:
    """Return the milestones that some links belong to; one query."""
    keys = {one.milestone for one in links if one.milestone}
    return Milestone.with_dropped.select_related("commitment__plan__jurisdiction").in_bulk(keys)
