"""How many took part, and by which channel, as everybody may be told (C18)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from fractions import Fraction
from math import gcd
from typing import Any

from django.db.models import Count, Q

from tequio.consultations.models import Consultation
from tequio.kit.bounds import Bounds, bound_count, bound_floor, bound_steps
from tequio.kit.cache import cached_in_pages
from tequio.kit.figures import write_amount
from tequio.kit.slot import Slot
from tequio.kit.suppression import LEAST, count_in_steps, round_count
from tequio.questionnaires.models import Response
from tequio.questionnaires.queries import rules_of
from tequio.questionnaires.results import queries as sums
from tequio.questionnaires.vocab import Channel

Counted = tuple[Any, int | None]  # what was counted, in words, and how many; None where they are too few to tell

# Filled by the subjects: for some calls, by their keys, what else people did there, as the public reads it; one query.
turnouts: Slot[[Sequence[Consultation]], Mapping[int, Sequence[Counted]]] = Slot("consultations.turnouts")


@dataclass(frozen=True)
class Turnout:
    """The answers to a call. None is too few to tell; while it `is_growing`, the newest are not counted yet."""

    call: Consultation
    responses: int | None = None
    on_paper: int | None = None
    is_growing: bool = False
    others: Sequence[Counted] = ()
    least: int = LEAST
    paper_rounded: int | None = None  # of a closed call, where `on_paper` was cut down to a step of the whole

    @property
    def people(self) -> Bounds:
        """How many answered, as `bound_received` tells it of its questionnaire."""
        if self.is_growing:
            return bound_steps(self.responses or 0, self.least)
        return bound_count(self.responses) if self.responses else bound_floor(0, self.least)

    @property
    def paper_people(self) -> Bounds:
        """How many of them answered on paper. While they grow, `on_paper` stops at `responses`: they may be all."""
        most = int(self.people.high)
        ends = bound_count(self.paper_rounded or self.on_paper, self.least, total=most)
        return Bounds(ends.low, most) if self.is_growing and self.on_paper == self.responses else ends

    @property
    def site_people(self) -> Bounds:
        """How many are left, who answered on the site."""
        return Bounds(max(self.people.low - self.paper_people.high, 0), self.people.high - self.paper_people.low)

    @property
    def on_site(self) -> int | None:
        """What is left of the numbers that are told, so that it says nothing more than they do."""
        return max((self.responses or 0) - (self.on_paper or 0), 0) // self.least * self.least or None

    @property
    def rate(self) -> Fraction | None:
        """Answers for each person who was invited, once all are counted; more may answer than were."""
        return Fraction(self.rate_bounds.low) if self.rate_bounds and not self.is_growing else None

    @property
    def rate_bounds(self) -> Bounds | None:
        """The least and the most that its rate can be."""
        return bound_rate([self])

    @property
    def in_words(self) -> str:
        """How many answered; nothing of a call without a questionnaire."""
        return write_amount(self.people) if self.call.questionnaire_id else ""


def add_people(rows: Sequence[Turnout]) -> Bounds:
    """Return the answers of some calls together."""
    asked = [one.people for one in rows if one.call.questionnaire_id]
    return Bounds(sum(one.low for one in asked), sum(one.high for one in asked))


def bound_rate(rows: Sequence[Turnout]) -> Bounds | None:
    """Return the response rate of those calls that have one."""
    rated = [one for one in rows if one.responses and one.call.invited]
    people, invited = add_people(rated), sum(one.call.invited or 0 for one in rated)
    return Bounds(Fraction(people.low, invited), Fraction(people.high, invited)) if rated else None


def find_step(results: Mapping[str, Any], least: int) -> int:
    """Return what some published results were rounded to: they keep their counts when the place changes its rule."""
    common = gcd(results.get("on_paper") or 0, *(one["mentions"] or 0 for one in results.get("needs", ())))
    return int(results.get("rounded_to") or (common if common % least else least))


@cached_in_pages
def count_turnouts(calls: Sequence[Consultation]) -> list[Turnout]:
    """Count the answers to some calls of a place, in the same queries however many; published results keep theirs."""
    asked = [one.questionnaire for one in calls if one.questionnaire and not one.is_concluded]
    sent = Response.objects.filter(version__questionnaire__in=asked).only_submitted().order_by()
    rows = sent.values_list("version__questionnaire").annotate(Count("pk"), n=Count("pk", Q(channel=Channel.PAPER)))
    counts = {key: (total, paper) for key, total, paper in rows}
    others, found = turnouts.ask(calls), []
    least = rules_of(calls[0].jurisdiction).least if calls else LEAST
    for call in calls:
        more = [line for answer in others for line in answer.get(call.pk, ())]
        if call.is_concluded or not (survey := call.questionnaire):
            step = find_step(call.results, least)
            found.append(Turnout(call, call.results.get("responses"), call.results.get("on_paper"), False, more, step))
            continue
        total, paper = counts.get(survey.pk, (0, 0))
        told = count_in_steps(total, least) if survey.is_open else total
        # Rounded as the questionnaire's own results round it: two roundings of one crowd would tell more than one.
        rounded = round_count(paper, sums.secret_of(survey), "paper", least)
        on_paper, whole = min(rounded or 0, told // least * least) or None, told if told >= least else None
        closed = rounded if whole and not survey.is_open else None
        found.append(Turnout(call, whole, on_paper, survey.is_open, more, least, closed))
    return found


def read_public_sums(call: Consultation) -> sums.Results | None:
    """Return the rounded sums of its questionnaire against its population, also where that has no page of results."""
    if call.questionnaire is None:
        return None
    survey = copy(call.questionnaire)
    survey.shows_results, survey.population_id = True, call.population_id or survey.population_id
    return sums.results_of(survey, None)
