"""The word of an institution: the steps that it answers for in every plan and place, and how each stands.

Who answers is what answering.name_parties() says. Here it is read from bare columns, so that a step costs microseconds.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce

from tequio.kit.cache import cached_in_pages
from tequio.kit.prepared import prepared
from tequio.people.models import Institution
from tequio.plans.models import Commitment, Inheritance, Milestone, Party, Share
from tequio.tracking.models import Evidence
from tequio.tracking.queries.answering import choose_leads, nearest_parties
from tequio.tracking.queries.inherited import Turn, credit_step, find_inheritances, find_turns
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.rules import Answerers, find_answerers
from tequio.tracking.queries.verdicts import STEP_ORDER
from tequio.tracking.queries.word_rows import OwedStep as OwedStep
from tequio.tracking.queries.word_rows import Stake as Stake
from tequio.tracking.queries.word_rows import Tally as Tally
from tequio.tracking.queries.word_rows import Word as Word
from tequio.tracking.verdict import count_days_late, find_end
from tequio.tracking.vocab import Status

_BODY = Coalesce("institution__merged_into", "institution")
_SHOWN = ("public_id", "title", "order", "is_inherited", "amended", "plan__name", "plan__start", "plan__reported_until")
_PLACE = tuple(f"plan__jurisdiction__{one}" for one in ("slug", "name", "time_zone"))
_STEP = ("pk", "commitment", "key_action", "public_id", "title", "is_proven")
_STANDING = ("standing__status", "standing__is_claim", "standing__is_confirmed")
_DATES = ("end", "precision", "key_action__end", "key_action__precision")


def words_of(institutions: Iterable[Institution], *, at: datetime) -> dict[int, Word]:
    """Return the word of some institutions, with what was merged into them; five queries, whatever their number."""
    bodies = {one.pk: one for one in institutions}
    stakes: dict[int, dict[int, Stake]] = {key: {} for key in bodies}
    commitments = {one.pk: one for one in _select_naming(list(stakes))}
    if commitments:
        parties, shares = _read_named(list(commitments), {one.plan.jurisdiction_id for one in commitments.values()})
        leads = _find_leads(parties)
        for body, key in {(one.body, one.commitment_id) for one in (*parties, *shares) if one.body in stakes}:
            stakes[body][key] = Stake(commitment=commitments[key], is_lead=body in leads.get(key, ()))
        _count_steps(stakes, commitments, _assign_steps(commitments, parties, shares, leads, at))
    ordered = {body: sorted(own.values(), key=_rank_stake) for body, own in stakes.items()}
    return {
        body: Word(
            [step for one in own for step in one.steps],
            arrears=[step for one in own for step in one.arrears],
            stakes=own,
            has_ended=bodies[body].ended_on is not None,
            on=(own[0].commitment.plan.jurisdiction.day_of(at) if own else None),
        )
        for body, own in ordered.items()
    }


def _count_steps(
    stakes: Mapping[int, dict[int, Stake]],
    commitments: Mapping[int, Commitment],
    assigned: Iterable[tuple[OwedStep, set[int | None]]],
) -> None:
    """Put each step with those for whom it counts; two queries where something was inherited."""
    inheritances = find_inheritances(commitments.values())
    for one in inheritances:
        key = one.commitment_id
        for body in stakes.keys() & {one.former.current_id, one.successor.current_id}:
            stakes[body].setdefault(key, Stake(commitment=commitments[key])).inheritances.append(one)
    turns = find_turns(inheritances)
    for step, bodies in assigned:
        key = step.commitment.pk
        if step.public_id not in turns:
            for body in stakes.keys() & bodies:
                stakes[body][key].steps.append(step)
            continue
        credit = credit_step(filter(None, bodies), turns[step.public_id])
        for body in stakes.keys() & credit.bodies:
            own = step._replace(inherited=credit.inherited.get(body))
            stakes[body][key].steps.append(_as_left(own, credit.left_late[body]) if body in credit.left_late else own)
        for body in stakes.keys() & credit.arrears.keys():
            stakes[body][key].arrears.append(step._replace(inherited=credit.arrears[body]))


def _as_left(step: OwedStep, turn: Turn) -> OwedStep:
    then = step._replace(status=turn.open_status, is_claim=False, is_silent=not turn.status)
    return then._replace(ends_on=turn.ends_on, days_late=turn.days_late, left_late=turn)


def _rank_stake(stake: Stake) -> tuple[int, ...]:
    commitment, days = stake.commitment, stake.late[0].days_late if stake.late else 0
    return (
        -days,
        -len(stake.unreported_steps),
        not stake.steps,
        not stake.is_lead,
        -commitment.plan.start.toordinal(),
        commitment.order,
        commitment.pk,
    )


@prepared
def _select_naming(bodies: list[int]) -> QuerySet[Commitment]:
    """Return the public commitments that name some institutions, in whatever list, or did until these ended."""
    named = Institution.objects.with_unlisted().filter(Q(pk__in=bodies) | Q(merged_into__in=bodies))
    parties, shares = (rows.filter(institution__in=named).order_by() for rows in (Party.objects, Share.objects))
    left = Inheritance.objects.filter(former__in=named).order_by()
    keys: Any = parties.values("commitment").union(shares.values("commitment"), left.values("commitment")).order_by()
    found = Commitment.objects.filter(public(), pk__in=keys).select_related("plan__jurisdiction")
    return found.only(*_SHOWN, *_PLACE).order_by()


@cached_in_pages
def _read_named(commitments: list[int], places: set[int]) -> tuple[list[Any], list[Any]]:
    rule = find_answerers(places)
    return _read_light_parties(commitments, rule), _read_light_shares(commitments, rule)


def _read_light_parties(commitments: Collection[int], rule: Answerers) -> list[Any]:
    found = Party.objects.filter(commitment__in=list(commitments)).annotate(body=_BODY, answers=_say_if(rule.parties))
    columns = ("commitment_id", "key_action_id", "milestone_id", "section", "role", "body", "answers")
    return list(found.order_by().values_list(*columns, named=True))


def _read_light_shares(commitments: Collection[int], rule: Answerers) -> list[Any]:
    found = Share.objects.filter(commitment__in=list(commitments)).annotate(body=_BODY, answers=_say_if(rule.shares))
    return list(found.order_by().values_list("commitment_id", "milestones", "body", "answers", named=True))


def _say_if(condition: Q) -> Case:
    return Case(When(condition, then=Value(True)), default=Value(False))


def _find_leads(parties: Iterable[Any]) -> dict[int, set[int | None]]:
    listed = defaultdict(list)
    for party in parties:
        listed[party.commitment_id].append(party)
    chosen: dict[int, Sequence[Any]] = {key: choose_leads(own) for key, own in listed.items()}
    return {key: {one.body for one in own} for key, own in chosen.items()}


def _assign_steps(
    commitments: Mapping[int, Commitment],
    parties: Iterable[Any],
    shares: Iterable[Any],
    leads: Mapping[int, set[int | None]],
    at: datetime,
) -> Iterator[tuple[OwedStep, set[int | None]]]:
    """Yield each step of some commitments with who answers for it; None stands for a name that is no institution."""
    named, joined = defaultdict(list), defaultdict(list)
    for party in parties:
        if party.answers:
            named[party.milestone_id or 0, party.commitment_id, party.key_action_id].append(party.body)
    for share in shares:
        if share.answers:
            joined[share.milestones].append(share.body)
    for action, step in _read_owed_steps(commitments, at):
        key = step.commitment.pk
        nearest: Sequence[Any] = nearest_parties(named, (step.pk, key, action))
        bodies = {*nearest, *joined.get(step.pk, ())} or leads.get(key, set())
        yield step._replace(is_shared=True) if len(bodies) > 1 else step, bodies


def _read_owed_steps(commitments: Mapping[int, Commitment], at: datetime) -> Iterator[tuple[int | None, OwedStep]]:
    days = {key: one.plan.cap_day(one.plan.jurisdiction.day_of(at)) for key, one in commitments.items()}
    rows = _select_owed_steps(list(commitments))
    for pk, key, action, public_id, title, has_evidence, said, is_claim, is_reported, *dates in rows:
        end = find_end(*dates)
        last, status = end.last if end else None, said or Status.NOT_STARTED
        is_unknown = not is_reported and commitments[key].plan.reported_until
        late = 0 if is_unknown else count_days_late(last, status, days[key])
        how = (status, bool(is_claim), has_evidence, last, late, not is_reported)
        yield action, OwedStep(pk, public_id, title, commitments[key], *how)


@prepared
def _select_owed_steps(commitments: list[int]) -> QuerySet[Any, tuple[Any, ...]]:
    is_proven = Exists(Evidence.objects.standing().filter(milestone=OuterRef("pk")))
    found = Milestone.objects.filter(commitment__in=commitments).annotate(is_proven=is_proven)
    return found.order_by(*STEP_ORDER).values_list(*_STEP, *_STANDING, *_DATES)
