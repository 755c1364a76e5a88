"""The steps that an institution answers for, counted and put in words. Runs no query."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.plans.models import Commitment, Inheritance, Milestone
from tequio.plans.queries import Caveat, read_caveat, write_caveat
from tequio.tracking.queries.inherited import Turn
from tequio.tracking.queries.step_counts import StepCount, count_parts, find_part, find_until, write_as_of
from tequio.tracking.queries.verdicts import format_amended, mark_amended
from tequio.tracking.verdict import format_unreported, is_late_unreported
from tequio.tracking.vocab import Status
from tequio.web.loom import Thread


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
    is_shared: bool = False  # somebody else answers for it too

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

    @cached_property
    def step_count(self) -> StepCount:
        return count_parts(
            find_part(
                one.status,
                is_claim=one.is_claim,
                is_reported=not one.is_silent,
                is_late=one.days_late > 0,
                is_of_past_plan=one.is_silent and bool(one.commitment.plan.reported_until),
            )
            for one in self.steps
        )

    @property
    def in_short(self) -> str:
        """How many are kept and how many late; nothing of no step."""
        if self.steps and self.step_count.is_unknown:
            return self.step_count.headline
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
    on: date | None = None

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
        if self.step_count.is_unknown:
            said = ngettext(
                "It is responsible for one milestone, of which this site has no report.",
                "It is responsible for %(all)s milestones, of which this site has no report.",
                count,
            )
        elif kept == count:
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

    @property
    def explanation(self) -> str:
        """What follows the headline in its summary."""
        return f"{self.detail} {write_as_of(self.on, self.until)}".strip()

    @property
    def until(self) -> date | None:
        return find_until(one.commitment.plan.reported_until for one in self.stakes)

    @property
    def summary(self) -> str:
        """The one sentence of an institution, wherever it stands."""
        return f"{self.headline} {self.explanation}"

    def _say_detail(self) -> str:
        if self.has_ended and any(one.inheritances for one in self.stakes):
            return _("What it left unfinished passed to whoever is responsible today.")
        if not self.steps:
            return (
                _("That delay counts against whoever was responsible then.") if self.arrears else self._say_its_part()
            )
        is_shared = all(one.is_shared and not one.inherited for one in self.steps)
        shared = _("It shares that responsibility with others.") if is_shared else ""
        return " ".join(filter(None, [self._say_what_lacks(), shared, self.arrears_in_words]))

    def _say_what_lacks(self) -> str:
        return (
            _("Somebody else accepted the evidence.")
            if len(self.kept_steps) == len(self.steps)
            else self.step_count.others
        )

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
