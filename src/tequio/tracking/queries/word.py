"""The word of an institution: the steps that it answers for in every plan and place, and how each stands.

Who answers is what answering.name_parties() says. Here it is read from bare columns, so that a step costs microseconds.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cached_property
from typing import Any, NamedTuple

from django.db.models import Case, Exists, OuterRef, Q, QuerySet, Value, When
from django.db.models.functions import Coalesce
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.cache import cached_in_pages
from tequio.kit.prepared import prepared
from tequio.kit.text import list_words
from tequio.people.models import Institution
from tequio.plans.models import Commitment, Inheritance, Milestone, Party, Share
from tequio.plans.queries import Caveat, read_caveat, write_caveat
from tequio.tracking.models import Evidence
from tequio.tracking.queries.answering import choose_leads, nearest_parties
from tequio.tracking.queries.inherited import Turn, credit_step, find_inheritances, find_turns
from tequio.tracking.queries.lists import public
from tequio.tracking.queries.rules import Answerers, find_answerers
from tequio.tracking.queries.verdicts import STEP_ORDER, format_amended, mark_amended
from tequio.tracking.verdict import count_days_late, find_end, format_unreported, is_late_unreported
from tequio.tracking.vocab import Status
from tequio.web.loom import Thread

_BODY = Coalesce("institution__merged_into", "institution")
_SHOWN = ("public_id", "title", "order", "is_inherited", "amended", "plan__name", "plan__start", "plan__reported_until")
_PLACE = tuple(f"plan__jurisdiction__{one}" for one in ("slug", "name", "time_zone"))
_STEP = ("pk", "commitment", "key_action", "public_id", "title", "is_proven")
_STANDING = ("standing__status", "standing__is_claim", "standing__is_confirmed")
_DATES = ("end", "precision", "key_action__end", "key_action__precision")


class OwedStep(NamedTuple):
    """A milestone that an institution answers for, on a day of its place."""

    pk: int
    public_id: str
    title: str
    commitment: Commitment
    status: str
    is_claim: bool
    has_evidence: bool
    ends_on: date | None
    days_late: int
    is_silent: bool = False  # nobody has reported on it
    inherited: Turn | None = None
    left_late: Turn | None = None  # then it stands as on that day, whatever the successor did

    @property
    def is_kept(self) -> bool:
        """Finished, with its evidence accepted by a second person."""
        return self.status == Status.FINISHED and not self.is_claim

    @property
    def is_late_unreported(self) -> bool:
        return is_late_unreported(is_late=self.days_late > 0, is_reported=not self.is_silent)

    @property
    def milestone(self) -> Milestone:
        """As much of the milestone as names it and leads to it."""
        return Milestone(public_id=self.public_id, title=self.title, commitment=self.commitment)


@dataclass
class Tally:
    """Some steps, counted."""

    steps: list[OwedStep] = field(default_factory=list)
    # Received when they were late already: they count for whoever left them so.
    arrears: list[OwedStep] = field(default_factory=list, kw_only=True)

    @cached_property
    def inherited(self) -> list[OwedStep]:
        return [one for one in self.steps if one.inherited]

    @property
    def arrears_kept(self) -> int:
        return sum(one.is_kept for one in self.arrears)

    @property
    def arrears_in_words(self) -> str:
        said = ngettext(
            "It inherited %(all)s milestone that was already overdue, with %(n)s now verified.",
            "It inherited %(all)s milestones that were already overdue, with %(n)s now verified.",
            len(self.arrears),
        )
        return said % {"all": len(self.arrears), "n": self.arrears_kept} if self.arrears else ""

    @cached_property
    def kept_steps(self) -> list[OwedStep]:
        return [one for one in self.steps if one.is_kept]

    @cached_property
    def late(self) -> list[OwedStep]:
        """The most overdue first."""
        return sorted((one for one in self.steps if one.days_late), key=lambda one: (-one.days_late, not one.is_silent))

    @cached_property
    def unreported_steps(self) -> list[OwedStep]:
        return [one for one in self.late if one.is_late_unreported]

    @cached_property
    def reported_late(self) -> list[OwedStep]:
        return [one for one in self.late if not one.is_late_unreported]

    @cached_property
    def unproven(self) -> list[OwedStep]:
        return [one for one in self.steps if not one.has_evidence]

    @property
    def claims(self) -> int:
        return sum(one.is_claim for one in self.steps)

    @property
    def threads(self) -> list[Thread]:
        return [
            Thread(one.status, "", "", one.days_late > 0, one.is_claim, one.is_kept, one.is_late_unreported)
            for one in self.steps
        ]

    @property
    def in_short(self) -> str:
        """How many are kept and how many late; nothing of no step."""
        kept, late = len(self.kept_steps), len(self.reported_late)
        said = ngettext("%(n)s of %(all)s milestone verified", "%(n)s of %(all)s milestones verified", len(self.steps))
        rest = ngettext(", %(n)s overdue", ", %(n)s overdue", late) % {"n": f"{late:,}"} if late else ""
        rest += f"; {format_unreported(len(self.unreported_steps))}" if self.unreported_steps else ""
        return said % {"n": f"{kept:,}", "all": f"{len(self.steps):,}"} + rest if self.steps else ""


@dataclass(kw_only=True)
class Stake(Tally):
    """What an institution has in one commitment: its own steps, if any, and whether it leads."""

    commitment: Commitment
    is_lead: bool = False
    inheritances: list[Inheritance] = field(default_factory=list)

    @cached_property
    def caveat(self) -> Caveat:
        return read_caveat(self.commitment.amended)

    @property
    def caveat_in_words(self) -> str:
        return write_caveat(self.caveat)


@dataclass(kw_only=True)
class Word(Tally):
    """All that an institution answers for or takes part in; the commitment with the most overdue step first."""

    stakes: Sequence[Stake]
    has_ended: bool = False

    @property
    def dye(self) -> str:
        """The colour of the answer, as the loom has them."""
        if self.late or any(one.days_late for one in self.arrears):
            return "late"
        return "accepted" if self.steps and len(self.kept_steps) == len(self.steps) else ""

    @property
    def headline(self) -> str:
        """For how many steps it answers, and how many it kept."""
        count, kept = len(self.steps), len(self.kept_steps)
        if not count:
            return self.arrears_in_words or _("It is not responsible for any milestone.")
        if self.has_ended:
            return _("While it existed: %(count)s.") % {"count": self.in_short}
        if kept == count:
            said = ngettext(
                "It is responsible for one milestone, which is verified.",
                "It is responsible for %(all)s milestones, all verified.",
                count,
            )
        elif kept:
            said = _("It is responsible for %(all)s milestones, with %(n)s verified.")
        else:
            said = ngettext(
                "It is responsible for one milestone, not verified yet.",
                "It is responsible for %(all)s milestones, none verified yet.",
                count,
            )
        return said % {"all": f"{count:,}", "n": f"{kept:,}"}

    @property
    def in_directory(self) -> str:
        """As `in_short`, with a short caveat."""
        return self.in_short and mark_amended(self.in_short, [one.caveat for one in self.stakes])

    @property
    def detail(self) -> str:
        """What is late, unproven or under review, or what else it has to do with the plans; and what was amended."""
        return f"{self._say_detail()} {format_amended(sum(any(one.caveat) for one in self.stakes))}".strip()

    def _say_detail(self) -> str:
        if self.has_ended and any(one.inheritances for one in self.stakes):
            return _("What it left unfinished passed to whoever is responsible today.")
        if not self.steps:
            return (
                _("That delay counts against whoever was responsible then.") if self.arrears else self._say_its_part()
            )
        return f"{self._say_what_lacks()} {self.arrears_in_words}".strip()

    def _say_what_lacks(self) -> str:
        if len(self.kept_steps) == len(self.steps):
            return _("Somebody else accepted the evidence.")
        late, unproven, claimed = len(self.reported_late), len(self.unproven), self.claims
        counted = (
            (late, ngettext("%(n)s is overdue", "%(n)s are overdue", late)),
            (unproven, ngettext("%(n)s has no evidence", "%(n)s have no evidence", unproven)),
            (claimed, ngettext("%(n)s awaits verification", "%(n)s await verification", claimed)),
        )
        parts = [
            (words % {"n": f"{count:,}"}).replace(" ", "\N{NO-BREAK SPACE}", 1) for count, words in counted if count
        ]
        if self.unreported_steps:
            rest = " " + list_words(parts, _("and")) + "." if parts else ""
            return f"{format_unreported(len(self.unreported_steps))}.{rest}"
        in_time = _("None of these is overdue") if self.arrears else _("Nothing is overdue")
        return list_words(parts if late else [in_time, *parts], _("and")) + "."

    def _say_its_part(self) -> str:
        if led := sum(one.is_lead for one in self.stakes):
            said = ngettext(
                "It leads %(n)s commitment, in which no milestone is in its name.",
                "It leads %(n)s commitments, in which no milestone is in its name.",
                led,
            )
            return said % {"n": led}
        if count := len(self.stakes):
            said = ngettext("It takes part in %(n)s commitment.", "It takes part in %(n)s commitments.", count)
            return said % {"n": count}
        return _("No public commitment names it.")


def words_of(institutions: Iterable[Institution], *, at: datetime) -> dict[int, Word]:
    """Return the word of some institutions, with what was merged into them; five queries, whatever their number."""
    ended = {one.pk: one.ended_on is not None for one in institutions}
    stakes: dict[int, dict[int, Stake]] = {key: {} for key in ended}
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
            has_ended=ended[body],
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
    keys: Any = parties.values("commitment").union(shares.values("commitment"), left.values("commitment"))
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
        yield step, {*nearest, *joined.get(step.pk, ())} or leads.get(key, set())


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
