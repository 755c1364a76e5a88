"""Reads of proposals and of their support."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from django.db.models import Case, Count, F, IntegerField, Prefetch, Q, QuerySet, Value, When
from django.utils.translation import gettext as _

from tequio.consultations import vocab
from tequio.consultations.models import Consultation
from tequio.consultations.proposals.models import Participant, Proposal, Support
from tequio.consultations.proposals.vocab import KEY_DAYS, MOST_ALIKE, Origin, ProposalStanding
from tequio.consultations.queries import Unanswered, public_consultations
from tequio.contributions import queries as contributions
from tequio.contributions.models import Answer, Contribution
from tequio.contributions.vocab import State
from tequio.gatherings import vocab as gatherings
from tequio.gatherings.models import Gathering
from tequio.kit import words
from tequio.kit.actor import Actor
from tequio.kit.bounds import bound_floor
from tequio.kit.slot import Slot
from tequio.kit.suppression import round_count
from tequio.people.models import Institution, Jurisdiction, Tenure
from tequio.people.queries import Balance, Heard, add_sensitive, balance_of, count_heard
from tequio.people.vocab import CIVIL_SOCIETY
from tequio.plans.models import Commitment
from tequio.questionnaires.queries import rules_of, with_least
from tequio.record import queries as record
from tequio.record.queries import Resolved
from tequio.record.queries.names import resolves_only
from tequio.web.counters import hash_text
from tequio.web.ways import Link

_PUBLIC = ~Q(consultation__state=vocab.State.DRAFT)
_SHOWN = Q(contribution__state=State.SHOWN)

# Filled by the subjects above: the ways from a proposal's page that an actor may follow.
proposal_pages: Slot[[Proposal, Actor], Sequence[Link]] = Slot("consultations.proposal_pages")


def calls_for_proposals() -> QuerySet[Consultation]:
    """Return the public consultations that take proposals, or have some."""
    return public_consultations().filter(Q(takes_proposals=True) | Q(pk__in=Proposal.objects.values("consultation")))


def proposals() -> QuerySet[Any]:
    """Return the proposals of public consultations, each with its `standing` and the `weight` that orders it.

    Supports that are told alike weigh the same, so that the order tells no more than their figures.
    """
    standing = Case(
        When(commitment__isnull=False, then=Value(ProposalStanding.COMMITTED.value)),
        When(contribution__answered_at__isnull=False, then=Value(ProposalStanding.ANSWERED.value)),
        default=Value(ProposalStanding.WAITING.value),
    )
    few = When(supports__gt=0, supports__lt=F("ruled_least"), then=Value(1))
    weight = Case(few, default=F("supports") / F("ruled_least") * F("ruled_least"), output_field=IntegerField())
    found = Proposal.objects.filter(_PUBLIC).select_related(
        "consultation__jurisdiction",
        "contribution",
        "organisation__jurisdiction",
        "gathering__jurisdiction",
        "commitment__plan__jurisdiction",
        "merged_with",
        "merged_into",
    )
    weighed: QuerySet[Any] = with_least(found, "consultation__jurisdiction").annotate(standing=standing, weight=weight)
    return weighed


def answered_proposals() -> QuerySet[Any]:
    """Return the same with the answers of those that have any."""
    return proposals().prefetch_related(Prefetch("contribution__points__answers", Answer.objects.order_by("-pk")))


def shown_proposals() -> QuerySet[Any]:
    """Return those whose words everybody reads, with their answers."""
    return answered_proposals().filter(_SHOWN)


def standing_proposals(consultation: Consultation) -> QuerySet[Any]:
    """Return the proposals of a consultation that are shown and merged into none, the most supported first."""
    return proposals().filter(_SHOWN, consultation=consultation, merged_into=None).order_by("-weight", "number")


def answer_of(proposal: Proposal) -> Answer | None:
    """Return the answer that counts; of one that was divided, that of its first point that has any."""
    return next((answer for point in proposal.words.points.all() for answer in point.answers.all()), None)


def count_proposals(consultation: Consultation) -> dict[str, int]:
    """Count the proposals that everybody reads, those that are answered, and those that became a commitment."""
    return Proposal.objects.filter(_SHOWN, consultation=consultation).aggregate(
        received=Count("pk"),
        answered=Count("pk", filter=Q(contribution__answered_at__isnull=False)),
        waiting=Count("pk", filter=Q(contribution__answered_at__isnull=True)),
        committed=Count("commitment"),
    )


def count_turnouts(calls: Sequence[Consultation]) -> dict[int, list[tuple[str, int]]]:
    """Count the proposals that everybody reads in some consultations, and the answered ones; one query."""
    found = Proposal.objects.filter(_SHOWN, consultation__in=calls).order_by().values_list("consultation")
    return {
        key: [(_("Proposals"), received), (_("Proposals with an answer"), answered)]
        for key, received, answered in found.annotate(Count("pk"), Count("contribution__answered_at"))
    }


def count_participants(consultation: Consultation) -> Heard:
    """Count who proposed and who supported; whoever supports several proposals, once."""
    return count_heard(Participant.objects.filter(consultation=consultation))


def weigh_participants(consultation: Consultation) -> Balance:
    """Return who was heard, in whole steps and rounded: else one more proposal would tell who its author is."""
    least, people = rules_of(consultation.jurisdiction).least, Participant.objects.filter(consultation=consultation)
    first = people.order_by("pk").values("pk")[: people.count() // least * least or 1]  # of one, nothing is told
    heard = count_heard(people.filter(pk__in=first))

    def tell(cell: str, count: int) -> int | None:
        return round_count(count, consultation.salt, cell, least)

    place, population = consultation.jurisdiction, consultation.population
    balance = balance_of(heard, place, population, least=least, tell=tell, on=consultation.closes_on)
    return add_sensitive(replace(balance, crowd=bound_floor(balance.total, least)), consultation.urn, tell=tell)


def is_participant(consultation: Consultation, supporter: Sequence[str]) -> bool:
    """Tell whether somebody supports any proposal of a consultation."""
    return Participant.objects.filter(key__in=support_keys(consultation, supporter)).exists()


def support_keys(consultation: Consultation, supporter: Sequence[str]) -> list[str]:
    """Return what is kept of somebody in a consultation, for each of the names that they go by."""
    return [hash_text(f"supporter {consultation.public_id} {name}") for name in supporter]


def supports_for(proposal: Proposal) -> QuerySet[Support]:
    """Return the supports that count for a proposal: its own, and those of what is merged into it."""
    family = Proposal.objects.filter(Q(pk=proposal.pk) | Q(merged_into=proposal))
    return Support.objects.filter(proposal__in=family.values("pk"))


def is_supported(proposal: Proposal, supporter: Sequence[str]) -> bool:
    """Tell whether somebody's support counts for a proposal."""
    keys = support_keys(proposal.consultation, supporter)
    return supports_for(proposal).filter(participant__key__in=keys).exists()


def with_expired_keys(on: date) -> QuerySet[Consultation]:
    """Return the consultations that ended long enough ago to forget whose their supports are."""
    known = Participant.objects.filter(key__isnull=False).values("consultation")
    return Consultation.objects.filter(pk__in=known, closes_on__lt=on - timedelta(days=KEY_DAYS))


def find_alike(consultation: Consultation, title: str) -> list[Proposal]:
    """Return the proposals whose title shares half the words of the shorter of both, or more; the nearest first.

    One that was merged stands for the one that it leads to.
    """
    wanted, near = _roots_of(title), dict[int, int]()
    rows = Proposal.objects.filter(_SHOWN, consultation=consultation)
    for key, lead, text in rows.values_list("pk", "merged_into", "contribution__text").iterator():
        theirs = _roots_of(text.partition("\n")[0])
        shared = len(wanted & theirs)
        if shared and 2 * shared >= min(len(wanted), len(theirs)):
            near[lead or key] = max(shared, near.get(lead or key, 0))
    keys = sorted(near, key=lambda key: -near[key])[:MOST_ALIKE]
    found = standing_proposals(consultation).in_bulk(keys)
    return [found[key] for key in keys if key in found]


def _roots_of(title: str) -> set[str]:
    return set(words.roots(word for word in words.split_words(title) if word not in words.EMPTY))


def public_commitments(place: Jurisdiction) -> list[Commitment]:
    """Return what a proposal may have become: the public commitments and axes of its place."""
    found = Commitment.objects.filter(plan__jurisdiction=place).select_related("plan").order_by("-plan", "order")
    return [one for one in found if one.is_published and one.plan.is_published]


def public_gatherings(place: Jurisdiction) -> QuerySet[Gathering]:
    """Return the gatherings that a proposal may come from."""
    return Gathering.objects.filter(jurisdiction=place).exclude(state=gatherings.State.DRAFT).order_by("-on")


def core_members(place: Jurisdiction, on: date) -> QuerySet[Institution]:
    """Return the civil-society core of a place: who holds an office of civil society there, or brought a project."""
    held = Tenure.objects.in_force(on=on).filter(office__role=CIVIL_SOCIETY).values("office__institution")
    brought = Proposal.objects.filter(_SHOWN, origin=Origin.CORE).values("organisation")
    return Institution.objects.listed().filter(Q(pk__in=held) | Q(pk__in=brought), jurisdiction=place).order_by("name")


@resolves_only("proposal")
def resolve_urns(urns: Iterable[str]) -> dict[str, Resolved]:
    """Say what proposals some urns name, without their words: a title travels in mails and stays in caches."""
    return {
        one.urn: Resolved(
            _("Proposal %(n)s of “%(title)s”") % {"n": one.number, "title": one.consultation.title},
            one.get_absolute_url(),
            button=_("See the proposal and its support"),
            tenant=one.consultation.jurisdiction.urn,
            subject=one.consultation.urn,
            is_open=True,
        )
        for one in _proposals_by_urn(urns)
    }


def list_waiting(place: Jurisdiction, call: Consultation | None) -> list[Unanswered]:
    """Return the proposals of a place, or of one consultation, that have no answer; one query."""
    found = proposals().filter(_SHOWN, consultation__jurisdiction=place, contribution__answered_at=None)
    return [
        Unanswered(
            _("Proposal without an answer"),
            one.title,
            one.get_absolute_url(),
            place.day_of(one.words.submitted_at),
            one.consultation.urn,
            thing=one.urn,
        )
        for one in (found.filter(consultation=call) if call else found)
    ]


def proposal_of(contribution: Contribution) -> Proposal | None:
    """Return the proposal whose words a contribution is."""
    found = _proposals_by_urn([contribution.thread.thing])
    return found.filter(contribution=contribution).select_related("contribution").first()


def read_words(proposal: Proposal) -> Contribution:
    """Return the contribution of a proposal with all that a page tells of it."""
    return contributions.contributions_with_details().get(pk=proposal.words.pk)


def _proposals_by_urn(urns: Iterable[str]) -> QuerySet[Proposal]:
    prefix = record.urn("proposal", "")
    ids = [name.removeprefix(prefix) for name in urns if name.startswith(prefix)]
    if not ids:
        return Proposal.objects.none()
    return Proposal.objects.filter(_PUBLIC, public_id__in=ids).select_related("consultation__jurisdiction")
