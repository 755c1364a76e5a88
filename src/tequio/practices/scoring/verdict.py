"""From opened envelopes to the ranking, in exact fractions. Pure: it reads what the public file holds, and no table."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import cached_property
from itertools import groupby
from statistics import median
from typing import Any

from tequio.kit.canonical import hash_text
from tequio.practices.juries.vocab import Matter
from tequio.practices.scoring.vocab import BALLOT, LEAST_FOR_OUTLIERS, REVISION

# By the urn of an application, then by that of a seat.
Marks = dict[str, dict[str, list[int]]]


def round_points(exact: Fraction) -> Decimal:
    """Return a figure as it is read: two decimals, a half away from zero. Nothing is decided by it."""
    cents = int(abs(exact) * 100 + Fraction(1, 2))
    return Decimal(cents if exact >= 0 else -cents).scaleb(-2)


def weigh_marks(rubric: Mapping[str, Any], marks: Sequence[int]) -> Fraction:
    """Return what one juror gives one application, out of 100."""
    weights = [one["weight"] for one in rubric["criteria"]]
    total = sum(weight * mark for weight, mark in zip(weights, marks, strict=True))
    return Fraction(100 * total, rubric["best_mark"] * sum(weights))


@dataclass(frozen=True)
class Placing:
    """Where an application stands. One that `waits` for a tie-break has neither prize nor mention yet."""

    urn: str
    score: Fraction
    rank: int
    prize: int | None
    is_mention: bool
    waits: bool

    @property
    def points(self) -> Decimal:
        """Its score as it is read."""
        return round_points(self.score)


@dataclass(frozen=True)
class Count:
    """All that a ranking follows from. `applications` are those that still compete; `envelopes` are in their order.

    `set_aside` are the scores, each a seat and an application, that a conflict took out. Once a jury has ruled it votes
    no more, and `has_lots`: they break the ties of a recount.
    """

    rubric: Mapping[str, Any]
    prizes: int
    mentions: int
    applications: Sequence[str]
    envelopes: Sequence[Mapping[str, Any]]
    set_aside: Sequence[tuple[str, str]] = ()
    has_lots: bool = False

    def of_kind(self, *kinds: str) -> list[Mapping[str, Any]]:
        """Return some of the envelopes."""
        return [one for one in self.envelopes if one["kind"] in kinds]

    def _gather_marks(self, *kinds: str) -> Marks:
        found: Marks = defaultdict(dict)
        for envelope in self.of_kind(*kinds):
            for urn, marks in envelope["marks"].items():
                if (envelope["seat"], urn) not in self.set_aside:
                    found[urn][envelope["seat"]] = marks
        return {urn: found[urn] for urn in self.applications if urn in found}

    @property
    def scored(self) -> set[str]:
        """Every application of the ballots, also those that were withdrawn since."""
        return {urn for one in self.of_kind(BALLOT) for urn in one["marks"]}

    @cached_property
    def first_marks(self) -> Marks:
        """The marks of the sealed round."""
        return self._gather_marks(BALLOT)

    @cached_property
    def marks(self) -> Marks:
        """The marks that count: each juror's last."""
        return self._gather_marks(BALLOT, REVISION)

    @cached_property
    def closing(self) -> Mapping[str, Any]:
        """The decision that ended the calibration; empty before."""
        return next(iter(self.of_kind(Matter.CLOSE)), {})

    def weigh_seats(self, by_seat: Mapping[str, Sequence[int]]) -> dict[str, Fraction]:
        """Return what each seat gives an application."""
        return {seat: weigh_marks(self.rubric, marks) for seat, marks in by_seat.items()}

    def _list_awards(self) -> list[tuple[int | None, bool]]:
        """Return what each position gets: its prize, and whether a mention."""
        void = self.closing.get("void_prizes", ())
        awards: list[tuple[int | None, bool]] = [(one, False) for one in range(1, self.prizes + 1) if one not in void]
        awards += [(None, True)] * (self.mentions - self.closing.get("void_mentions", 0))
        return awards + [(None, False)] * len(self.marks)

    def _stands(self, tie: Mapping[str, Any]) -> bool:
        """Tell whether no tie-break was voted for by somebody whose conflict in it was found later."""
        tainted = any(seat in tie["for"] and urn in tie["order"] for seat, urn in self.set_aside)
        return not tainted or bool(tie["by_lot"])

    @cached_property
    def placings(self) -> list[Placing]:
        """Every application, the best first."""
        scores = {urn: _mean(list(self.weigh_seats(given).values())) for urn, given in self.marks.items()}
        awards, orders = self._list_awards(), [one["order"] for one in self.of_kind(Matter.TIE) if self._stands(one)]
        rows: list[Placing] = []
        for score, group in groupby(sorted(scores, key=scores.__getitem__, reverse=True), scores.__getitem__):
            tied, above = list(group), len(rows)
            waits = awards[above] != awards[above + len(tied) - 1]
            drawn = self.draw_lots(tied) if waits and self.has_lots else None
            if order := next((one for one in orders if set(tied) <= set(one)), drawn):
                for position, urn in enumerate(sorted(tied, key=order.index), start=above):
                    rows.append(Placing(urn, score, position + 1, *awards[position], waits=False))
            else:
                prize, is_mention = (None, False) if waits else awards[above]
                rows += [Placing(urn, score, above + 1, prize, is_mention, waits) for urn in tied]
        return rows

    @property
    def ties(self) -> list[list[str]]:
        """The ties on which a prize or a mention depends, and that nobody has decided."""
        waiting = (one for one in self.placings if one.waits)
        return [[one.urn for one in group] for _rank, group in groupby(waiting, lambda one: one.rank)]

    def find_impartial(self, tied: Sequence[str]) -> list[str]:
        """Return the seats that scored every one of some applications: the others have a conflict."""
        barred = {seat for seat, urn in self.set_aside if urn in tied}
        seats = [one["seat"] for one in self.of_kind(BALLOT) if all(urn in one["marks"] for urn in tied)]
        return [one for one in seats if one not in barred]

    def draw_lots(self, tied: Sequence[str]) -> list[str]:
        """Order a tie that no vote breaks, by the salts of the ballots, which none of them chose."""
        salts = "".join(one["salt"] for one in self.of_kind(BALLOT))
        return sorted(tied, key=lambda urn: hash_text(salts + urn))

    def measure_severity(self) -> dict[str, Fraction]:
        """Say by how many points each seat's first round lies above that of the others, on the same applications."""
        gaps = defaultdict(list)
        for given in self.first_marks.values():
            scores = self.weigh_seats(given)
            total, others = sum(scores.values()), len(scores) - 1
            for seat, own in scores.items() if others else ():
                gaps[seat].append(own - (total - own) / others)
        return {seat: _mean(found) for seat, found in gaps.items()}

    def find_outliers(self, urn: str, points: int) -> list[str]:
        """Return the seats whose score of an application lies so many points, or more, from the median."""
        scores = self.weigh_seats(self.marks[urn])
        if len(scores) < LEAST_FOR_OUTLIERS:
            return []
        middle = median(scores.values())
        return [seat for seat, own in scores.items() if abs(own - middle) >= points]


def _mean(values: Sequence[Fraction]) -> Fraction:
    return Fraction(sum(values), len(values))
