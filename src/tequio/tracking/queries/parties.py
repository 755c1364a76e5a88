"""Who is responsible for each milestone, and how each institution is doing."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace

from tequio.kit.month import Precision
from tequio.kit.text import fold
from tequio.people.models import Institution
from tequio.plans.models import Party, Share
from tequio.tracking import progress
from tequio.tracking.models import Standing
from tequio.tracking.progress import Figures, Line
from tequio.tracking.queries.figures import CommitmentProgress
from tequio.tracking.queries.inherited import Turn, credit_step
from tequio.tracking.queries.rows import LeafRow
from tequio.tracking.queries.step_counts import StepCount, count_parts, find_part
from tequio.tracking.verdict import format_late_steps
from tequio.tracking.vocab import Status


@dataclass
class Workload:
    """What one party answers for: an institution, or a name that is none."""

    name: str
    institution: Institution | None
    rows: list[LeafRow] = field(default_factory=list)
    lines: list[Line] = field(default_factory=list)
    arrears: list[LeafRow] = field(default_factory=list)  # inherited late: they count for whoever left them so

    @property
    def count(self) -> int:
        return len(self.rows)

    @property
    def step_count(self) -> StepCount:
        return count_parts(
            find_part(
                row.status,
                is_claim=row.is_claim,
                is_reported=row.is_confirmed,
                is_late=row.is_late,
                is_of_past_plan=bool(row.milestone.commitment.plan.reported_until),
            )
            for row in self.rows
        )

    @property
    def finished_count(self) -> int:
        return sum(row.status == Status.FINISHED for row in self.rows)

    @property
    def late_count(self) -> int:
        return sum(row.is_late for row in self.rows)

    @property
    def late_unreported_count(self) -> int:
        return sum(row.is_late_unreported for row in self.rows)

    @property
    def due_count(self) -> int:
        """Of how many its punctuality is shown: leaving a late end unreported must not improve it."""
        return self.punctuality.finished + self.late_count

    @property
    def unproven_count(self) -> int:
        return sum(not row.has_evidence for row in self.rows)

    @property
    def unreported_count(self) -> int:
        return sum(not row.is_confirmed for row in self.rows)

    @property
    def moved_count(self) -> int:
        """How many end later than was agreed."""
        return sum(row.slippage > 0 for row in self.rows)

    @property
    def figures(self) -> Figures:
        """Its milestones as if they were the whole, each by its share of its own commitment."""
        return progress.measure_lines(self.lines)

    @property
    def punctuality(self) -> Punctuality:
        return punctuality(self.rows)


@dataclass(frozen=True)
class Punctuality:
    """Planned against actual: of what is finished, how much ended by the date that was agreed first."""

    finished: int
    on_time: int
    days: int
    # Of those on time, how many only by a day that was told after that date.
    told_later: int = 0
    # What is past its date and not finished, in sentences.
    unfinished: str = ""

    @property
    def percent(self) -> int | None:
        return None if not self.finished else round(100 * self.on_time / self.finished)

    @property
    def mean_days(self) -> int | None:
        """The mean of days between the agreed end and the actual one; below zero, before it."""
        return None if not self.finished else round(self.days / self.finished)

    @property
    def days_late(self) -> int:
        return max(self.mean_days or 0, 0)

    @property
    def days_early(self) -> int:
        return max(-(self.mean_days or 0), 0)


def punctuality(rows: Iterable[LeafRow]) -> Punctuality:
    """Compare agreed and actual ends of what is finished and had a date."""
    rows = list(rows)
    unfinished = format_late_steps(sum(row.is_late for row in rows), sum(row.is_late_unreported for row in rows))
    ended = [(row, row.days_from_agreed) for row in rows if row.finished_on]
    days = [one for _row, one in ended if one is not None]
    later = sum(row.is_in_time_as_told_later for row, _days in ended)
    return Punctuality(len(days), sum(one <= 0 for one in days), sum(days), later, unfinished)


def workloads(
    rows: Sequence[LeafRow], measured: Iterable[CommitmentProgress], parties: Mapping[int, Sequence[Party | Share]]
) -> list[Workload]:
    """Gather milestones by who is responsible, whoever has most first; a milestone of several counts for each."""
    lines = {line.leaf: line for one in measured for line in one.lines if line.leaf}
    found: dict[object, Workload] = {}
    for row in rows:
        named: dict[object, Workload] = {}
        for party in parties.get(row.milestone.pk, ()):
            body = party.institution.current if party.institution else None
            named.setdefault(body.pk if body else fold(party.name), Workload(body.name if body else party.name, body))
        credit = credit_step((key for key in named if isinstance(key, int)), row.turns)
        named |= {one.pk: Workload(one.name, one) for turn in row.turns for one in (turn.former, turn.successor)}
        for key, empty in named.items():
            if key in credit.arrears:
                found.setdefault(key, empty).arrears.append(row)
            elif empty.institution is None or key in credit.bodies:
                left = credit.left_late.get(empty.institution.pk) if empty.institution else None
                _add_step(found.setdefault(key, empty), row, lines.get(row.milestone.public_id), left)
    return sorted(found.values(), key=lambda one: (-one.count, one.name))


def _add_step(load: Workload, row: LeafRow, line: Line | None, left: Turn | None) -> None:
    """Count a step; one that was left late, as it stood then."""
    if left:
        then = copy(row.milestone)
        then.end, then.precision = left.ends_on, Precision.DAY
        standing = Standing(milestone=then, status=left.open_status, is_confirmed=bool(left.status))
        row = replace(row, milestone=then, standing=standing, on=left.inheritance.since)
        line = line and replace(line, reported=left.reported, verified=left.verified, is_known=bool(left.status))
    load.rows.append(row)
    if line:
        load.lines.append(line)
