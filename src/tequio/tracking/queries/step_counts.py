"""Milestones counted in parts that add up: each stands in exactly one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, ngettext_lazy

from tequio.kit.days import write_day
from tequio.kit.figures import Figure, split_percent, write_amount
from tequio.kit.text import list_words
from tequio.tracking.vocab import Status

VERIFIED = "verified"
# The other parts, in the order in which they are told.
OTHERS = {
    "claimed": ngettext_lazy(
        "%(n)s reported as finished, not verified", "%(n)s reported as finished, not verified", "count"
    ),
    "incomplete": ngettext_lazy("%(n)s left incomplete", "%(n)s left incomplete", "count"),
    "late": ngettext_lazy("%(n)s running overdue", "%(n)s running overdue", "count"),
    "late_unreported": ngettext_lazy(
        "%(n)s past its date with no report", "%(n)s past their date with no report", "count"
    ),
    "open": ngettext_lazy("%(n)s pending, not overdue", "%(n)s pending, not overdue", "count"),
    "not_due": ngettext_lazy("%(n)s neither due nor reported on yet", "%(n)s neither due nor reported on yet", "count"),
    "unreported": ngettext_lazy("%(n)s with no report", "%(n)s with no report", "count"),
}
# By whose days a commitment's delay counts, and whether nobody reported on that.
DELAYS = {
    ("milestone", False): ngettext_lazy(
        "Its oldest unfinished milestone is %(n)s day overdue.",
        "Its oldest unfinished milestone is %(n)s days overdue.",
        "count",
    ),
    ("milestone", True): ngettext_lazy(
        "Its oldest unreported milestone was due %(n)s day ago.",
        "Its oldest unreported milestone was due %(n)s days ago.",
        "count",
    ),
    ("commitment", False): ngettext_lazy(
        "The commitment is %(n)s day overdue.", "The commitment is %(n)s days overdue.", "count"
    ),
    ("commitment", True): ngettext_lazy(
        "The commitment was due %(n)s day ago.", "The commitment was due %(n)s days ago.", "count"
    ),
}


def find_part(status: str, *, is_claim: bool, is_reported: bool, is_late: bool, is_of_past_plan: bool) -> str:
    """Return the one part in which a milestone is counted. Late is whatever the lists of late ones hold."""
    if status == Status.FINISHED:
        return "claimed" if is_claim else VERIFIED
    if not is_reported:
        return "late_unreported" if is_late else "unreported" if is_of_past_plan else "not_due"
    if is_late:
        return "late"
    return "incomplete" if status == Status.INCOMPLETE else "open"


@dataclass(frozen=True)
class StepCount:
    """How many milestones stand in each part."""

    parts: Mapping[str, int]

    @property
    def total(self) -> int:
        return sum(self.parts.values())

    @property
    def headline(self) -> str:
        """“10 of 32 milestones verified”; where nothing was reported, only that: it is no zero."""
        if self.is_unknown:
            said = ngettext("%(n)s milestone, with no report", "%(n)s milestones, all with no report", self.total)
            return said % {"n": write_amount(self.total)}
        what = ngettext("milestone verified", "milestones verified", self.total)
        return str(Figure(self.parts[VERIFIED], what, self.total))

    @property
    def is_unknown(self) -> bool:
        return self.parts["unreported"] + self.parts["not_due"] == self.total

    @property
    def others(self) -> str:
        """Those that are not verified, as a sentence; nothing where there is no more to say."""
        found = [(words, self.parts[name]) for name, words in OTHERS.items() if self.parts[name]]
        if not found or self.is_unknown:
            return ""
        said = list_words([words % {"count": count, "n": write_amount(count)} for words, count in found], _("and"))
        return (_("The rest: %(parts)s.") if self.parts[VERIFIED] else _("Status: %(parts)s.")) % {"parts": said}

    @property
    def widths(self) -> dict[str, int]:
        """The per cents of a bar: what is verified, what is reported as finished with it, what has no report."""
        share = dict(zip(self.parts, split_percent(list(self.parts.values())), strict=True))
        return {
            "verified": share[VERIFIED],
            "reported": share[VERIFIED] + share["claimed"],
            "unknown": share["unreported"] + share["not_due"] + share["late_unreported"],
        }

    def __str__(self) -> str:
        return f"{self.headline}. {self.others}".strip()


def count_parts(parts: Iterable[str]) -> StepCount:
    """Count some answers of `find_part`."""
    counts = Counter(parts)
    return StepCount({name: counts[name] for name in (VERIFIED, *OTHERS)})


def write_as_of(on: date | None, until: date | None = None) -> str:
    """Say as of when a sentence holds: a day, or the last that a past plan has information of."""
    if until:
        return _("With information up to %(day)s.") % {"day": write_day(until)}
    return _("Counted on %(day)s.") % {"day": write_day(on)} if on else ""


def find_until(days: Iterable[date | None]) -> date | None:
    """Return the last day of information of some plans, if all of them are past ones."""
    found = set(days)
    return None if None in found else max(filter(None, found), default=None)
