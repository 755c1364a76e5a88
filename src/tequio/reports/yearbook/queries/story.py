"""A year as its page tells it: the answer, the figures beside the year before, and month after month."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from functools import cached_property

from django.utils import dateformat
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from tequio.kit.days import spell_day
from tequio.kit.route import address_of
from tequio.people.models import Jurisdiction
from tequio.plans.models import Milestone
from tequio.reports.yearbook.queries.happenings import NO_MONTH, Happenings, read_happenings
from tequio.reports.yearbook.queries.promises import Due, Promises, find_beginning, judge_year, read_promises
from tequio.tracking.queries import History, format_unreported
from tequio.web.loom import Thread
from tequio.web.templatetags.tequio import WORDS

FIRST_YEAR = 2000  # an earlier day is a slip of somebody's hand
CROWDED = 8  # steps in a month from which its threads are drawn small


@dataclass(frozen=True)
class Figure:
    """A number of the year, the part of the page that lists what it counts, and the same of the year before."""

    value: str
    label: str
    anchor: str
    kind: str = ""
    before: str = ""


@dataclass(frozen=True)
class Month:
    """The steps that fell due in a month, each with its milestone, and what else happened in it."""

    on: date
    steps: Sequence[tuple[Due, Milestone]]
    begun: int
    happenings: Happenings

    @property
    def name(self) -> str:
        return dateformat.format(self.on, "F")

    @property
    def short(self) -> str:
        return spell_day(self.on, "b").rstrip(".")

    @property
    def threads(self) -> list[Thread]:
        return [due.thread for due, _milestone in self.steps]

    @property
    def news(self) -> str:
        """What else happened."""
        begun = ngettext("%(n)s commitment began", "%(n)s commitments began", self.begun) % {"n": f"{self.begun:,}"}
        return " · ".join([begun] * bool(self.begun) + self.happenings.news)

    @property
    def sentence(self) -> str:
        """How many steps were due, and what had become of them."""
        count, threads = len(self.steps), self.threads
        proven, claimed = sum(one.is_accepted for one in threads), sum(one.is_claim for one in threads)
        late, moved = sum(one.is_late for one in threads), sum(due.is_postponed for due, _milestone in self.steps)
        unreported = sum(one.is_late_unreported for one in threads)
        silent = sum(due.is_silent and not (due.thread.is_late or due.is_postponed) for due, _milestone in self.steps)
        rest = count - proven - claimed - late - moved - silent
        fates = (
            (ngettext("%(n)s verified", "%(n)s verified", proven), proven),
            (ngettext("%(n)s awaiting review", "%(n)s awaiting review", claimed), claimed),
            (ngettext("%(n)s still overdue", "%(n)s still overdue", late - unreported), late - unreported),
            (ngettext("%(n)s moved to a later date", "%(n)s moved to a later date", moved), moved),
            (ngettext("%(n)s unfinished", "%(n)s unfinished", rest), rest),
            (ngettext("%(n)s with no report", "%(n)s with no report", silent), silent),
        )
        due = ngettext("%(n)s milestone fell due", "%(n)s milestones fell due", count) % {"n": f"{count:,}"}
        counted = ", ".join(words % {"n": f"{number:,}"} for words, number in fates if number)
        return f"{due}: " + "; ".join(filter(None, [counted, format_unreported(unreported)]))


@dataclass(frozen=True)
class Story:
    """A year of a place. `before` is the year before, where that had anything to tell."""

    place: Jurisdiction
    promises: Promises
    happenings: Happenings
    today: date
    before: Story | None = None
    milestones: Mapping[int, Milestone] = field(default_factory=dict)

    @property
    def year(self) -> str:
        """As text: a number would get its comma."""
        return str(self.promises.year)

    @property
    def url(self) -> str:
        return address_of("reports:year", self.place.slug, self.year)

    @property
    def is_running(self) -> bool:
        return self.promises.year == self.today.year

    @property
    def is_empty(self) -> bool:
        return not (self.promises.lines or self.happenings.by_day or self.happenings.talk)

    @property
    def answer(self) -> tuple[str, str, str]:
        """How many were kept, were late and were only said to be done; of the running year, as they are today."""
        promises, score = self.promises, self.promises.score
        before = _("Those completed in earlier years are not counted.") if promises.has_kept_before else ""
        if self.is_running:
            headline = score.headline if score.count else promises.headline
            return headline, promises.running_lateness, f"{score.waiting} {before}".strip()
        return promises.headline, promises.lateness, f"{promises.waiting} {before}".strip()

    @property
    def debt(self) -> str:
        """How many commitments of earlier years were still owed, and not late."""
        count = len(self.promises.owed)
        said = ngettext(
            "%(n)s commitment from earlier years, neither completed nor overdue.",
            "%(n)s commitments from earlier years, neither completed nor overdue.",
            count,
        )
        return said % {"n": f"{count:,}"}

    @property
    def news(self) -> str:
        """What else happened."""
        return " · ".join(self.happenings.news)

    @property
    def next_year(self) -> str:
        return "" if self.is_running else str(self.promises.year + 1)

    @property
    def threads(self) -> list[Thread]:
        return [one.thread for one in self.promises.due]

    @cached_property
    def figures(self) -> list[Figure]:
        """The numbers that this year or the one before has; that none was kept is told too."""
        now, then = self._count_figures(), self.before._count_figures() if self.before else []
        both = [replace(one, before=old.value) for one, old in zip(now, then, strict=True)] if then else now
        if self.is_empty:
            return [one for one in both if one.anchor == "atrasado" and self.promises.late]
        if self.promises.score.until:  # what a past plan's reports do not tell is no zero
            return [one for one in both if not one.value.startswith("0")]
        always = ("cumplido", "atrasado") if self.promises.lines else ()
        return [one for one in both if one.anchor in always or {one.value, one.before} - {"", "0"}]

    @cached_property
    def months(self) -> list[Month]:
        """All twelve."""
        begun = Counter(day.month for one in self.promises.begun if (day := find_beginning(one.then)))
        return [
            Month(
                date(self.promises.year, number, 1),
                [(one, self.milestones[one.milestone]) for one in self.promises.due if one.on.month == number],
                begun[number],
                self.happenings.pick_days(self.promises.year, number),
            )
            for number in range(1, 13)
        ]

    @property
    def told_months(self) -> list[Month]:
        return [one for one in self.months if one.steps or one.news]

    @property
    def undated_news(self) -> str:
        """What happened in no known month."""
        return " · ".join(self.happenings.pick_days(self.promises.year, NO_MONTH).news)

    @property
    def is_crowded(self) -> bool:
        return any(len(one.steps) > CROWDED for one in self.months)

    @property
    def legend(self) -> list[tuple[str, str]]:
        """The looks of its threads, each with its words and how many have it."""
        moved = sum(one.is_postponed for one in self.promises.due)
        counts = Counter(one.face for one in self.threads) + Counter(
            "late" for one in self.threads if one.is_reported_late
        )
        words = {**WORDS, "not-started": _("Not started or no report"), "late": _("Of all these, overdue")}
        found = [(face, f"{words[face]}: {counts[face]:,}") for face in words if counts[face]]
        return found + [("", _("Of all these, moved to a later date: %(n)s") % {"n": f"{moved:,}"})] * bool(moved)

    def _count_figures(self) -> list[Figure]:
        promises, happenings = self.promises, self.happenings
        begun, kept, late, due = len(promises.begun), promises.score.kept, len(promises.late), len(promises.due)
        met, opened = len(happenings.gatherings), len(happenings.datasets)
        proven = _("%(n)s of %(all)s") % {"n": f"{promises.proven:,}", "all": f"{due:,}"} if due else "0"
        proven = proven.replace(" ", "\N{NO-BREAK SPACE}")
        steps = _("milestones that fell due, verified") if due else _("No milestone fell due")
        return [
            Figure(f"{begun:,}", ngettext("commitment began", "commitments began", begun), "prometido"),
            Figure(
                f"{kept:,}",
                ngettext("commitment completed", "commitments completed", kept),
                "cumplido",
                "done" * bool(kept),
            ),
            Figure(
                f"{late:,}",
                ngettext("commitment overdue or unreported", "commitments overdue or unreported", late),
                "atrasado",
                "late" * bool(late),
            ),
            Figure(proven, steps, "meses", "none" * (not due)),
            Figure(f"{met:,}", ngettext("event reported", "events reported", met), "encuentros"),
            Figure(f"{opened:,}", ngettext("dataset opened", "datasets opened", opened), "abierto"),
        ]


def tell_year(place: Jurisdiction, year: int, *, at: datetime, with_unused: bool = False) -> Story | None:
    """Tell a year beside the one before, in a fixed number of queries; None of one that has not begun."""
    today = place.day_of(at)
    if not FIRST_YEAR <= year <= today.year:
        return None
    past = read_promises(place, at=at)
    happenings = read_happenings(place, date(year - 1, 1, 1), min(date(year, 12, 31), today), with_unused=with_unused)
    before, story = (_write_story(place, past, happenings, one, today) for one in (year - 1, year))
    return replace(story, before=None if before.is_empty or year == FIRST_YEAR else before, milestones=past.milestones)


def list_years(place: Jurisdiction, *, at: datetime) -> list[Story]:
    """Tell every year since the first in which something happened, the newest first; the same queries however many."""
    today = place.day_of(at)
    past, happenings = read_promises(place, at=at), read_happenings(place, date(FIRST_YEAR, 1, 1), today)
    days = [*map(find_beginning, past.today.values()), *(one.on for one in (*happenings.by_day, *happenings.talk))]
    first = max(FIRST_YEAR, min((one.year for one in days if one), default=today.year + 1))
    return [_write_story(place, past, happenings, year, today) for year in range(today.year, first - 1, -1)]


def _write_story(place: Jurisdiction, past: History, happenings: Happenings, year: int, today: date) -> Story:
    return Story(place, judge_year(past, year, today), happenings.pick_days(year), today)
