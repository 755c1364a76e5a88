"""When a milestone really began and ended, and how late that was: by the day on which it happened, as its office says.

A day that is told afterwards is a claim. So beside it stands when it was told, and whether another institution accepted
the evidence.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.days import write_day
from tequio.plans.models import Milestone
from tequio.tracking.models import Standing
from tequio.tracking.verdict import count_days_late, is_late_unreported


def count_days(last_day: date | None, standing: Standing | None, *, on: date) -> int | None:
    """Count the days from a last day to the one on which a milestone was finished or, while it is not, to today.

    Above zero, it is late. None if there was no last day.
    """
    ended_on = standing.finished_day if standing else None
    return ((ended_on or on) - last_day).days if last_day else None


def is_late(milestone: Milestone, standing: Standing | None, *, on: date) -> bool:
    """Tell whether a milestone is past its last day and not finished.

    Late is no status. One reported as finished is not late while its claim is under review.
    """
    return DatedRow(milestone, standing or Standing(), on).days_late > 0


@dataclass(frozen=True)
class DatedRow:
    """A milestone and how it stands on a day of its place: when it began and ended, and how late it is."""

    milestone: Milestone
    standing: Standing
    on: date

    @property
    def judged_on(self) -> date:
        """The day as of which it is judged: `on`, or the last that its plan has information of."""
        return self.milestone.commitment.plan.cap_day(self.on)

    @property
    def is_unknown(self) -> bool:
        """Nobody reported on it, and its plan has a last day of information: it is never late."""
        return not self.standing.is_confirmed and self.milestone.commitment.plan.reported_until is not None

    @property
    def ends_on(self) -> date | None:
        return self.milestone.ends_on

    @property
    def first_ends_on(self) -> date | None:
        """The last day as it was agreed, before anybody moved it."""
        return self.milestone.first_ends_on

    @property
    def slippage(self) -> int:
        """How many days later than agreed it ends now."""
        return self.milestone.slippage

    @property
    def since(self) -> datetime | None:
        return self.standing.since

    @property
    def began_at(self) -> datetime | None:
        return self.standing.began_at

    @property
    def is_undated(self) -> bool:
        """Finished on a day that nobody has said; only a row that knows its evidence can tell."""
        return False

    @property
    def began_on(self) -> date | None:
        """The day, here, on which it began, as its office says; None if it only told of the end."""
        return self.standing.began_day

    @property
    def finished_at(self) -> datetime | None:
        """When it was reported as finished, with the day that stands, if it still is."""
        return self.standing.ended_at

    @property
    def finished_on(self) -> date | None:
        """The day, here, on which it was finished, as its office says, if it still is."""
        return None if self.is_undated else self.standing.finished_day

    @property
    def is_late(self) -> bool:
        return not self.milestone.is_dropped and self.days_late > 0

    @property
    def is_late_unreported(self) -> bool:
        return is_late_unreported(is_late=self.is_late, is_reported=self.standing.is_confirmed)

    @property
    def is_reported_late(self) -> bool:
        return self.is_late and not self.is_late_unreported

    @property
    def is_overdue(self) -> bool:
        """Past the day that was agreed first, and not finished: no move of the date makes it on time."""
        return self.finished_on is None and (self.days_from_agreed or 0) > 0 and not self.milestone.is_dropped

    @property
    def days_late(self) -> int:
        return 0 if self.is_unknown else count_days_late(self.ends_on, self.standing.status, self.judged_on)

    @property
    def days_from_agreed(self) -> int | None:
        """How many days after the date agreed first it was finished, or waits; below zero, before it."""
        if self.is_undated or self.is_unknown:
            return None
        return count_days(self.first_ends_on, self.standing, on=self.judged_on)

    @property
    def is_told_later(self) -> bool:
        """Its office told on another day that it had ended."""
        return self.finished_on is not None and self.finished_on != self._day_of(self.finished_at)

    @property
    def is_in_time_as_told_later(self) -> bool:
        """It ended by the date agreed first only by a day that its office told after that date."""
        told, agreed, ended = self._day_of(self.finished_at), self.first_ends_on, self.finished_on
        return told is not None and agreed is not None and ended is not None and ended <= agreed < told

    @property
    def end_in_words(self) -> str:
        """On which day it ended, and when that was told."""
        return _say_day(
            self.finished_on,
            self._day_of(self.finished_at),
            _("Finished on %(day)s."),
            _("Finished on %(day)s, as reported on %(told)s."),
        )

    @property
    def course_in_words(self) -> str:
        """When it really began and ended, how late that was, and who says so."""
        if self.is_undated:
            return _("Reported as finished, without a day or evidence yet.")
        if not self.began_on and not self.finished_on:
            return _("Nobody has reported that it began.")
        began = _say_day(
            self.began_on,
            self._day_of(self.began_at),
            _("Began on %(day)s."),
            _("Began on %(day)s, as reported on %(told)s."),
        )
        if not self.finished_on:
            return " ".join([began, _("It is not finished.")])
        return " ".join(filter(None, [began, self.end_in_words, *self._explain_delay(), self._say_who_accepted()]))

    def _explain_delay(self) -> list[str]:
        days = self.days_from_agreed or 0
        if days <= 0:
            return []
        late = ngettext("That is %(n)s day after the agreed date.", "That is %(n)s days after the agreed date.", days)
        typed = [] if self.standing.finished_on else [_("This is the date of the report, as no other was given.")]
        return [late % {"n": f"{days:,}"}, *typed]

    def _say_who_accepted(self) -> str:
        if self.standing.is_claim:
            return _("Nobody has accepted its evidence yet.")
        if self.since and self.finished_at and self.finished_at > self.since:
            return _("Its evidence had been accepted before this date was reported.")
        return _("Its evidence was accepted.")

    def _day_of(self, at: datetime | None) -> date | None:
        return self.milestone.commitment.plan.jurisdiction.day_of(at) if at else None


def _say_day(day: date | None, told: date | None, plain: str, dated: str) -> str:
    """Say a day, and when it was told if that was another one."""
    if not day:
        return ""
    said = {"day": write_day(day), "told": write_day(told)}
    return (plain if told in (None, day) else dated) % said
