"""Whether commitments were kept and who answers for them: what every page, card and file says of one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any

from django.db.models import F, Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.contributions import queries as contributions
from tequio.kit.cache import cached_in_pages
from tequio.kit.days import write_day
from tequio.kit.figures import write_amount
from tequio.kit.month import Precision, last_day
from tequio.kit.prepared import prepared
from tequio.kit.when import When, when
from tequio.people.models import Jurisdiction
from tequio.plans import queries as plans
from tequio.plans.models import ActionPlan, Commitment, Milestone, Party, Share
from tequio.plans.queries.shares import Part, is_complete
from tequio.plans.vocab import PartyRole, Section, ShareRole
from tequio.tracking.models import Assessment
from tequio.tracking.queries.answering import Answerer, choose_leads
from tequio.tracking.queries.step_counts import DELAYS, StepCount, count_parts, find_part, write_as_of
from tequio.tracking.verdict import DONE, Case, Step, find_end
from tequio.tracking.vocab import ORGANISED_SOCIETY, Completion, Status, Track
from tequio.web.loom import Thread
from tequio.web.ways import Link

ROOM = 70  # letters that a sentence has for those who answer; where they take more, it names one and counts the rest
_BODY = ("institution__jurisdiction", "institution__merged_into__jurisdiction")
_OWN = ("pk", "commitment", "start", "end", "precision", "original_ends_on")
_INHERITED = ("key_action__start", "key_action__end", "key_action__precision")
_STANDING = ("status", "is_claim", "is_confirmed", "finished_on", "finished_at", "since")
STEP_ORDER = ("key_action__order", "key_action", "objective__order", "objective", "order", "pk")


@dataclass(frozen=True, kw_only=True)
class Verdict(Case):
    """The answer for one commitment, with who answers and who disagrees."""

    commitment: Commitment
    answerers: tuple[Link, ...]
    # The rows that name them.
    answering: Sequence[Answerer] = ()
    disputes: tuple[contributions.Dispute, ...] = ()
    # What those who are not the government say of how far it got.
    judged: tuple[str, ...] = ()
    # Its parts by the keys of their milestones, and the keys that each party of a transversal one owes.
    by_milestone: Mapping[int, Step] = field(default_factory=dict, compare=False)
    shares: Mapping[Share, list[int]] = field(default_factory=dict, compare=False)
    names_all: bool = False  # a signed paper leaves out nobody who answers

    def judge_again(self, steps: Mapping[int, Step], *, on: date, at: datetime | None = None) -> Verdict:
        """Return the answer for its steps as they stood on another day, without what others say of it today.

        With `at`, it says nothing of what was amended later.
        """
        then = {"parts": tuple(steps.values()), "by_milestone": steps, **_judge_shares(self.shares, steps)}
        amended = [one for one in self.amendments if at is None or datetime.fromisoformat(one["at"]) <= at]
        return replace(self, on=self.commitment.plan.cap_day(on), disputes=(), judged=(), amendments=amended, **then)

    @property
    def caveat_in_words(self) -> str:
        """For a list that gives its days of delay instead of its headline or its word."""
        return plans.write_caveat(self.caveat)

    @property
    def headline(self) -> str:
        return f"{super().headline} {self.caveat_in_words}".strip()

    @property
    def detail(self) -> str:
        return f"{super().detail} {write_as_of(None, self.until)}".strip()

    @property
    def delay_of(self) -> str:
        """Whose days its delay counts: those of a "milestone", or of the "commitment" since its own end."""
        return "" if not self.delay else "milestone" if self.days_late else "commitment"

    @property
    def delay_in_words(self) -> str:
        """How late it is, and whose days these are; nothing if it is not."""
        said = DELAYS.get((self.delay_of, self.is_delay_unreported))
        return said % {"count": self.delay, "n": write_amount(self.delay)} if said is not None else ""

    @property
    def explanation(self) -> str:
        """What follows the headline in its summary."""
        return " ".join(filter(None, [super().detail, self.delay_in_words, write_as_of(self.on, self.until)]))

    @property
    def summary(self) -> str:
        """The one sentence of a commitment, wherever it stands."""
        return f"{self.headline} {self.explanation}"

    @property
    def step_parts(self) -> list[str]:
        """In which part of a count each of its steps stands."""
        return [
            find_part(
                one.status,
                is_claim=one.is_claim,
                is_reported=one.is_reported,
                is_late=one.days_late(self.on) > 0,
                is_of_past_plan=bool(self.until),
            )
            for one in self.parts
        ]

    @property
    def step_count(self) -> StepCount:
        return count_parts(self.step_parts)

    @property
    def word(self) -> str:
        return self.add_caveat(super().word)

    def add_caveat(self, word: object) -> str:
        """Return a short answer with as short a caveat, if it has one."""
        return mark_amended(word, [self.caveat])

    @property
    def threads(self) -> list[Thread]:
        return [
            Thread(
                one.status,
                "",
                "",
                one.days_late(self.on) > 0,
                one.is_claim,
                one.is_kept,
                one.is_late_unreported(self.on),
            )
            for one in self.parts
        ]

    @property
    def since(self) -> str:
        """From which day its delay counts: that may be long before its own end."""
        said = _("its most overdue milestone was due on %(day)s") if self.days_late else _("it was due on %(day)s")
        if self.days_late and self.is_delay_unreported:
            said = _("its oldest unreported milestone was due on %(day)s")
        return said % {"day": write_day(self.on - timedelta(days=self.delay))}

    @property
    def is_contradicted(self) -> bool:
        """It counts as done, and society or the independent review says that it is not."""
        return self.code in DONE and any(one != Completion.COMPLETE for one in self.judged)

    @property
    def is_disputed(self) -> bool:
        """Another voice contradicts it, or somebody's disagreement waits for an answer."""
        return self.is_contradicted or any(one.is_waiting for one in self.disputes)

    @property
    def named(self) -> tuple[Link, ...]:
        """Those who answer, as many as a sentence holds."""
        fit = self.names_all or sum(len(one.text) for one in self.answerers) <= ROOM
        return self.answerers if fit else self.answerers[:1]

    @property
    def others(self) -> int:
        return len(self.answerers) - len(self.named)

    @property
    def who_answers(self) -> str:
        """Those who answer, as plain text."""
        who = ", ".join(str(one.text) for one in self.named)
        if self.others:
            who += " " + ngettext("and %(n)s more", "and %(n)s more", self.others) % {"n": self.others}
        answers = ngettext("Responsible:", "Responsible:", len(self.answerers))
        return f"{answers} {who.rstrip('.')}."

    @property
    def sentence(self) -> str:
        """All of it as plain text."""
        doubt = _("Somebody disagrees.") if self.is_disputed else ""
        return " ".join(filter(None, [self.headline, self.detail, doubt, self.who_answers]))


def mark_amended(word: object, caveats: Collection[plans.Caveat]) -> str:
    """Return some short words about commitments, with the worst that amendments did to these."""
    if dropped := sum(one.dropped for one in caveats):
        said = ngettext("%(word)s (a milestone was dropped)", "%(word)s (milestones were dropped)", dropped)
    elif any(one.is_changed_late for one in caveats):
        said = _("%(word)s (amended when behind)")
    else:
        said = _("%(word)s (given more time)") if any(one.is_extended for one in caveats) else "%(word)s"
    return said % {"word": word}


def format_amended(count: int) -> str:
    """Write, beside a sum, how many of its commitments have a caveat in their headline; nothing of none."""
    said = ngettext(
        "In %(n)s commitment, pending milestones were dropped, more time was given, or it was amended when behind.",
        "In %(n)s commitments, pending milestones were dropped, more time was given, or they were amended when behind.",
        count,
    )
    return said % {"n": f"{count:,}"} if count else ""


def verdicts_of(commitments: Iterable[Commitment], *, at: datetime) -> dict[int, Verdict]:
    """Judge some commitments, each on the day of its place (which must be at hand); five queries, however many."""
    rows = {one.pk: one for one in commitments}
    if not rows:
        return {}
    steps, (parties, shares) = _read_steps(rows), _read_named(list(rows))
    names = {one.urn: key for key, one in rows.items()}
    disputes, judged = defaultdict(list), defaultdict(list)
    for dispute in contributions.disputes_in(names):
        disputes[names[dispute.subject]].append(dispute)
    for key, completion in _select_judgements(list(rows)):
        judged[key].append(completion)
    answering = {key: _choose_answerers(parties[key], list(shares[key])) for key in rows}
    return {
        key: Verdict(
            parts=tuple(steps[key].values()),
            on=one.plan.cap_day(one.plan.jurisdiction.day_of(at)),
            begins_on=one.start,
            end=when(one.end, one.precision),
            **_judge_shares(shares[key], steps[key]),
            commitment=one,
            until=one.plan.reported_until,
            answerers=link_answerers(answering[key], one.plan.jurisdiction),
            answering=answering[key],
            disputes=tuple(disputes[key]),
            judged=tuple(judged[key]),
            by_milestone=steps[key],
            shares=shares[key],
            amendments=one.amended,
        )
        for key, one in rows.items()
    }


def find_open_steps(commitment: Commitment, at: datetime) -> plans.OpenSteps:
    """Say which steps of a commitment an amendment finds pending, and which late.

    Late is what passed the day agreed first, unless it was verified; a verified one, if it made the commitment late.
    """
    verdict = verdicts_of([commitment], at=at)[commitment.pk]
    late = set()
    for key, step in verdict.by_milestone.items():
        due = verdict.promised if step.is_kept else step.first_end or step.end or verdict.promised
        if due and due.last < (step.finished_on or verdict.on):
            late.add(key)
    pending = (key for key, step in verdict.by_milestone.items() if not step.is_kept)
    return plans.OpenSteps(frozenset(pending), frozenset(late))


def link_answerers(parties: Iterable[Answerer], place: Jurisdiction) -> tuple[Link, ...]:
    """Name some parties once each, with the way to their pages; without any, the coordination of the place answers."""
    found: dict[object, Link] = {}
    for party in parties:
        url = party.name_url
        found.setdefault(
            url or party.name, Link(party.institution.current.name if party.institution and url else party.name, url)
        )
    if found:
        return tuple(found.values())
    coordination = _("the coordination of %(place)s") % {"place": place.name}
    return (Link(coordination, reverse("people:institutions", args=[place.slug])),)


def _choose_answerers(parties: Sequence[Party], shares: Sequence[Share]) -> Sequence[Answerer]:
    """Choose whoever leads; else the parties of a transversal commitment; else the officials that its steps name."""
    of_steps = [
        one
        for one in parties
        if (one.milestone_id or one.key_action_id)
        and one.role != PartyRole.SUPERVISION
        and not (one.institution and one.institution.sector in ORGANISED_SOCIETY)
    ]
    return choose_leads(parties) or shares or of_steps


@prepared
def _select_steps(commitments: list[int]) -> QuerySet[Any, tuple[Any, ...]]:
    columns = (*_OWN, *_INHERITED, *(f"standing__{one}" for one in _STANDING))
    return Milestone.objects.filter(commitment__in=commitments).order_by(*STEP_ORDER).values_list(*columns)


@prepared
def _select_parties(commitments: list[int]) -> QuerySet[Party]:
    """Select those of the government; the others only where a commitment names none."""
    named = Party.objects.filter(commitment__in=commitments)
    led = named.filter(section=Section.GOVERNMENT).exclude(role=PartyRole.SUPERVISION).values("commitment")
    wanted = Q(section=Section.GOVERNMENT) | ~Q(commitment__in=led)
    return named.filter(wanted).select_related(*_BODY).order_by("order", "pk")


@prepared
def _select_shares(commitments: list[int]) -> QuerySet[Any]:
    shares = Share.objects.filter(commitment__in=commitments, role=ShareRole.PARTY)
    return shares.select_related(*_BODY).annotate(leaf=F("milestones"))


@prepared
def _select_judgements(commitments: list[int]) -> QuerySet[Any, tuple[int, str]]:
    said = Assessment.objects.filter(commitment__in=commitments, successor__isnull=True)
    return said.exclude(track=Track.GOVERNMENT).order_by().values_list("commitment", "completion")


def _read_steps(commitments: Mapping[int, Commitment]) -> Mapping[int, dict[int, Step]]:
    found: dict[int, dict[int, Step]] = defaultdict(dict)
    for key, commitment, *values in _select_steps(list(commitments)):
        found[commitment][key] = _make_step(commitments[commitment].plan, *values)
    return found


def _make_step(plan: ActionPlan, *values: Any) -> Step:
    place = plan.jurisdiction
    start, end, precision, first, above_start, above_end, above_precision = values[:7]
    status, is_claim, is_confirmed, finished_on, finished_at, since = values[7:]
    last = find_end(end, precision, above_end, above_precision)
    is_month = first and last and last.precision == Precision.MONTH and first == last_day(first.year, first.month)
    told = (finished_at or since) if status == Status.FINISHED else None
    return Step(
        status=status or Status.NOT_STARTED,
        is_claim=bool(is_claim),
        is_reported=bool(is_confirmed),
        begins_on=start or above_start,
        end=last,
        first_end=When(first, Precision.MONTH if is_month else Precision.DAY) if first else None,
        finished_on=finished_on or (place.day_of(told) if told else None),
        accepted_on=place.day_of(since) if since and status == Status.FINISHED and not is_claim else None,
        is_unknown=plan.reported_until is not None and not is_confirmed,
    )


@cached_in_pages
def _read_named(commitments: list[int]) -> tuple[Mapping[int, list[Party]], Mapping[int, dict[Share, list[int]]]]:
    return _read_parties(commitments), _read_shares(commitments)


def _read_parties(commitments: Collection[int]) -> Mapping[int, list[Party]]:
    found: dict[int, list[Party]] = defaultdict(list)
    for party in _select_parties(list(commitments)):
        found[party.commitment_id].append(party)
    return found


def _read_shares(commitments: Collection[int]) -> Mapping[int, dict[Share, list[int]]]:
    """Read the parties of transversal commitments, each with the keys of its milestones."""
    found: dict[int, dict[Share, list[int]]] = defaultdict(dict)
    for share in _select_shares(list(commitments)):
        found[share.commitment_id].setdefault(share, []).extend([share.leaf] if share.leaf else [])
    return found


def _judge_shares(shares: Mapping[Share, list[int]], steps: Mapping[int, Step]) -> dict[str, Any]:
    """Return what a Case is told of the parties of a transversal commitment; nothing of any other."""
    if not shares:
        return {}
    kept = {key: one.finished_on or date.min for key, one in steps.items() if one.is_kept}
    by_day = ((day, {key for key in kept if kept[key] <= day}) for day in sorted(set(kept.values()) - {date.min}))
    is_kept = _is_enough(shares, steps, set(kept))
    return {
        "is_enough_kept": is_kept,
        "is_enough_claimed": _is_enough(shares, steps, {key for key, one in steps.items() if one.is_finished}),
        "enough_on": next((day for day, done in by_day if _is_enough(shares, steps, done)), None) if is_kept else None,
    }


def _is_enough(shares: Mapping[Share, list[int]], steps: Mapping[int, Step], done: set[int]) -> bool:
    """Tell whether each party did as many steps as it must, and every step that is nobody's is done too."""
    taken = {key for keys in shares.values() for key in keys}
    parts = [
        Part(share.name, tuple(key in done for key in keys if key in steps), share.minimum)  # not what was dropped
        for share, keys in shares.items()
    ]
    return is_complete(parts) and done >= steps.keys() - taken
