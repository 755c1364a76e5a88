"""Who answers for which milestones, by the rule of each place, and who shares their work."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from django.db.models import Case, F, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce

from tequio.evidence.vocab import EvidenceState
from tequio.kit.actor import Actor
from tequio.kit.cache import cached_in_pages
from tequio.people.queries import Officer, institution_and_merged, own_work
from tequio.people.vocab import COORDINATION
from tequio.plans.models import Commitment, Milestone, Party, Share
from tequio.plans.queries import milestones_visible_to, parties_with_posts
from tequio.plans.vocab import PartyRole, Section
from tequio.tracking.models import Evidence
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.rules import Answerers, find_answerers, find_answerers_of
from tequio.tracking.vocab import Status

# Whoever answers for a milestone: named by a form, or as a party of a transversal commitment.
Answerer = Party | Share
# The keys of a milestone, of its commitment and of its key action.
_Leaf = tuple[int, int, int | None]
_FEW = 200


class Parties(NamedTuple):
    """Who stands behind a milestone: whom it names, who answers and reports by the rule, who leads its commitment."""

    named: Sequence[Answerer]
    answerers: Sequence[Answerer]
    leads: Sequence[Party]


# The lists of a form whose organisations share the work with the government.
SHARING = (Section.NONGOVERNMENT, Section.CORESPONSIBLE, Section.OTHER)


def answering(institution: int, prefix: str = "") -> Q:
    """Keep milestones that an institution answers for: by itself, its key action or its commitment.

    `prefix` leads to the milestone.
    """
    return _answering(institution, find_answerers(), prefix)


def _answering(institution: int, answerers: Answerers, prefix: str) -> Q:
    # A party of a transversal commitment answers for its own milestones, from whichever place it is.
    joined = Share.objects.filter(answerers.shares, institution__in=institution_and_merged(institution))
    parties = Party.objects.filter(answerers.parties)
    named = _party_filter(parties, institution, prefix, Q(milestone__isnull=True, key_action__isnull=True))
    return named | Q(**{f"{prefix}pk__in": joined.values("milestones")})


def entrusted_to(actor: Officer, prefix: str = "") -> Q:
    """Keep milestones that an office answers for.

    Those of its institution and, for the coordination of a place, those of a share that names the place and nobody in
    it: somebody has to report on them, and no other office speaks for the whole place.
    """
    answerers = find_answerers()
    own = _answering(actor.institution_id, answerers, prefix)
    if actor.role != COORDINATION:
        return own
    whole = Share.objects.filter(answerers.shares, institution=None, jurisdiction=actor.jurisdiction_id)
    return own | Q(**{f"{prefix}pk__in": whole.values("milestones")})


def sharing(institution: int, prefix: str = "") -> Q:
    """Keep milestones whose work an organisation shares: listed beside the government, or in the milestone itself."""
    return _party_filter(Party.objects.all(), institution, prefix, Q(section__in=SHARING))


def sharing_bodies(thing: Milestone | Commitment) -> set[int]:
    """Return the institutions of which sharing() keeps a milestone, or sharing_whole() a commitment; one query."""
    wanted, commitment = Q(section__in=SHARING), thing.pk
    if isinstance(thing, Milestone):
        wanted, commitment = wanted | Q(milestone=thing), thing.commitment_id
        if thing.key_action_id:
            wanted |= Q(key_action=thing.key_action_id, milestone__isnull=True)
    named = Party.objects.filter(wanted, commitment=commitment)
    current = Coalesce("institution__merged_into", "institution")
    return set(named.filter(institution__isnull=False).order_by().values_list(current, flat=True))


def find_sharers(milestones: Iterable[Milestone]) -> dict[int, set[int]]:
    """Return what sharing_bodies() does of many milestones; one query."""
    leaves = list(milestones)
    named = Party.objects.filter(commitment__in={one.commitment_id for one in leaves}, institution__isnull=False)
    current = Coalesce("institution__merged_into", "institution")
    rows = list(named.order_by().values_list("commitment", "section", "key_action", "milestone", current))
    return {
        leaf.pk: {
            body
            for commitment, section, action, milestone, body in rows
            if commitment == leaf.commitment_id
            and (
                section in SHARING
                or milestone == leaf.pk
                or (action and action == leaf.key_action_id and not milestone)
            )
        }
        for leaf in leaves
    }


def own_pieces(actor: Actor, milestone: Milestone) -> set[int]:
    """Return the pieces of a milestone that wait for a second person, which the actor is not; one query."""
    if not isinstance(actor, Officer):
        return set()
    waiting = Evidence.objects.filter(milestone=milestone, state=EvidenceState.SUBMITTED)
    own = own_work(actor, day=OuterRef("submitted_on")) | Q(submitted_by=actor.user.pk)
    return set(waiting.filter(own).order_by().values_list("pk", flat=True))


def take_part(actor: Officer, milestone: Milestone) -> bool:
    """Tell whether a commitment names an office's institution, in whatever list."""
    bodies = institution_and_merged(actor.institution_id)
    named = (Party.objects, Share.objects)
    return any(rows.filter(commitment=milestone.commitment_id, institution__in=bodies).exists() for rows in named)


def sharing_whole(institution: int, commitment: str) -> Q:
    """Keep what belongs to commitments that list an organisation beside the government; `commitment` leads there."""
    named = Party.objects.filter(institution__in=institution_and_merged(institution), section__in=SHARING)
    return Q(**{f"{commitment}__in": named.values("commitment")})


def open_milestones(prefix: str = "") -> Q:
    """Keep what can be followed: the commitment is public, so is its plan, and no amendment dropped the milestone."""
    return public(f"{prefix}commitment__") & Q(**{f"{prefix}is_dropped": False})


def answered_by(actor: Actor) -> QuerySet[Milestone]:
    """Return the milestones that an actor may report on, as policies.can_report_status tells of one."""
    if not isinstance(actor, Officer):
        return Milestone.objects.none()
    found = milestones_visible_to(actor).filter(open_milestones())
    if actor.role == COORDINATION:
        own = Q(commitment__plan__jurisdiction=actor.jurisdiction_id)
        return found.filter(own | entrusted_to(actor))
    return found.filter(entrusted_to(actor))


def is_sharing(actor: Officer, milestone: Milestone) -> bool:
    """Tell of one milestone what sharing() keeps of many."""
    return Milestone.objects.filter(sharing(actor.institution_id), pk=milestone.pk).exists()


def is_answering(actor: Officer, milestone: Milestone) -> bool:
    """Tell of one milestone what entrusted() keeps of many."""
    return Milestone.objects.filter(entrusted_to(actor), pk=milestone.pk).exists()


def answering_bodies(commitment: Commitment) -> set[int]:
    """Return the institutions that answer for a commitment or for any part of it, merged ones as one; three queries."""
    return find_answerers_of([commitment.pk]).find_bodies(Q(commitment=commitment), Q(commitment=commitment))


def bodies_of_milestone(milestone: Milestone) -> set[int]:
    """Return the institutions that answer for one milestone, merged ones as one; three queries."""
    named = Q(milestone=None, key_action=None) | Q(milestone=milestone)
    if milestone.key_action_id:
        named |= Q(key_action=milestone.key_action_id)
    rule = find_answerers_of([milestone.commitment_id])
    return rule.find_bodies(named & Q(commitment=milestone.commitment_id), Q(milestones=milestone))


def responsible_of(milestones: QuerySet[Milestone]) -> dict[int, Sequence[Answerer]]:
    """Name who answers for some milestones, as name_parties() does; five queries, whatever their number."""
    keys = milestones.order_by().values_list("pk", "commitment_id", "key_action_id")
    return {leaf: answerers for leaf, (_named, answerers) in name_parties(list(keys)).items()}


def name_parties(leaves: Sequence[_Leaf]) -> dict[int, tuple[Sequence[Answerer], Sequence[Answerer]]]:
    """Return whom each milestone itself names, and who answers for it before the public; four queries."""
    return {leaf: (one.named, one.answerers or one.leads) for leaf, one in find_parties(leaves).items()}


@cached_in_pages
def find_parties(leaves: Sequence[_Leaf]) -> dict[int, Parties]:
    """Return who stands behind each milestone, by the rule of its place; four queries.

    Its own parties answer; where none of them does, those of its key action; else those of its commitment. Whoever
    joined a transversal commitment answers beside them for the milestones that it took.
    """
    commitments = {one[1] for one in leaves}
    rule = find_answerers_of(commitments)
    is_answering = Case(When(rule.parties, then=Value(True)), default=Value(False))
    parties = (
        parties_with_posts(with_dropped=True).filter(commitment__in=commitments).annotate(is_answering=is_answering)
    )
    if len(leaves) <= _FEW:  # a page of milestones: their commitments may have many more
        parties = parties.filter(Q(milestone=None) | Q(milestone__in=[one[0] for one in leaves]))
    named: dict[_Leaf, list[Party]] = defaultdict(list)
    own: dict[int, list[Answerer]] = defaultdict(list)
    listed: dict[int, list[Party]] = defaultdict(list)
    for party in parties.select_related("institution__merged_into"):
        if party.milestone_id:
            own[party.milestone_id].append(party)
        elif not party.key_action_id:
            listed[party.commitment_id].append(party)
        if party.is_answering:
            named[party.milestone_id or 0, party.commitment_id, party.key_action_id].append(party)
    joined, leads = _find_joined(rule, commitments), {key: choose_leads(listed[key]) for key in commitments}
    return {
        one[0]: Parties(own[one[0]], _add_joined(nearest_parties(named, one), joined[one[0]]), leads[one[1]])
        for one in leaves
    }


def choose_leads(parties: Sequence[Party]) -> list[Party]:
    """Return who leads a commitment, of its parties: of the government if it names any; never who only supervises."""
    working = [one for one in parties if one.role != PartyRole.SUPERVISION and not one.milestone_id]
    whole = [one for one in working if not one.key_action_id]
    government = [one for one in whole if one.section == Section.GOVERNMENT]
    leading = [one for one in government or whole if one.role == PartyRole.LEAD]
    return leading or government or [one for one in whole if one.section == Section.NONGOVERNMENT]


def find_unanswered(milestones: Iterable[Milestone]) -> set[int]:
    """Return the keys of those of some milestones on which no institution is told to report; four queries."""
    found = find_parties([(one.pk, one.commitment_id, one.key_action_id) for one in milestones])
    return {leaf for leaf, one in found.items() if not one.answerers}


def nearest_parties(named: Mapping[_Leaf, Sequence[Party]], leaf: _Leaf) -> Sequence[Party]:
    """Return those named nearest to a milestone: by itself, else by its key action, else by its commitment."""
    milestone, commitment, action = leaf
    places = (milestone, commitment, None), leaf, (0, commitment, action), (0, commitment, None)
    return next((named[place] for place in places if place in named), ())


def _find_joined(rule: Answerers, commitments: Collection[int]) -> Mapping[int, Sequence[Share]]:
    """Return who joined transversal commitments and answers, by the milestones that each took."""
    found: dict[int, list[Share]] = defaultdict(list)
    shares = Share.objects.filter(rule.shares, commitment__in=commitments, milestones__isnull=False)
    for share in shares.select_related("institution__merged_into").annotate(leaf=F("milestones")):
        found[share.leaf].append(share)
    return found


def _add_joined(parties: Sequence[Party], joined: Sequence[Share]) -> Sequence[Answerer]:
    """Add whoever joined and is not named already."""
    known = {one.institution.current_id for one in parties if one.institution}
    return [*parties, *(one for one in joined if not one.institution or one.institution.current_id not in known)]


def first_day_of(commitment: Commitment) -> date:
    """Return the day since which whoever answers for a commitment works on it."""
    return commitment.start or commitment.plan.start


def answers_for_commitment(actor: Officer, commitment: Commitment) -> bool:
    """Tell whether an office's institution answers for a commitment, or for any part of it."""
    return actor.office.institution.current_id in answering_bodies(commitment)


def own_milestones(actor: Actor, also: Collection[int] = ()) -> QuerySet[Milestone]:
    """Return what the actor's own office answers for, and `also` others: the first to end first, the finished last."""
    if not isinstance(actor, Officer):
        return Milestone.objects.none()
    is_done = Case(When(standing__status=Status.FINISHED, then=1), default=0)
    found = milestones_visible_to(actor).filter(open_milestones(), entrusted_to(actor) | Q(pk__in=also))
    return found.order_by(is_done, F("end").asc(nulls_last=True), "pk")


def _party_filter(parties: QuerySet[Party], institution: int, prefix: str, as_commitment: Q) -> Q:
    parties = parties.filter(institution__in=institution_and_merged(institution))
    leaf = Q(**{f"{prefix}pk__in": parties.filter(milestone__isnull=False).values("milestone")})
    action = Q(**{f"{prefix}key_action__in": parties.filter(key_action__isnull=False).values("key_action")})
    return leaf | action | Q(**{f"{prefix}commitment__in": parties.filter(as_commitment).values("commitment")})
