"""The facts of reporting periods, and of the rules by which a place follows its plans."""

from __future__ import annotations

from datetime import date

from django.utils.translation import gettext_lazy as _

from tequio.kit.event import Fact
from tequio.kit.shown import (
    SUBJECT,
    Plus,
    Shown,
    Text,
    at,
    just,
)
from tequio.kit.topic import Topic


class PeriodsLaid(Fact):
    """The reporting periods of a plan were fixed: their ids, in order."""

    name = "tracking.periods-laid"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s set reporting periods from %(first)s to %(last)s.")
    shown = (
        Shown(
            "periods",
            key={"urn": "periods"},
            is_listed=True,
            says={"plan": SUBJECT, "closed_at": just(None), "snapshot_sha256": just(""), "reports.#": Plus(0)},
        ),
    )

    periods: tuple[str, ...]
    first: date
    last: date


class PeriodCorrected(Fact):
    """A period has another name or other days; `corrections` is the SHA-256 of all that it said before, and why."""

    name = "tracking.period-corrected"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s corrected a reporting period: from %(first)s to %(last)s, reports due by %(closes_on)s.")
    shown = (
        Shown(
            "periods",
            key={"urn": "period"},
            says={"starts_on": "first", "ends_on": "last", "opens_on": "opens_on", "closes_on": "closes_on"},
            cites={"corrections": "corrections"},
        ),
    )

    period: str
    first: date
    last: date
    opens_on: date
    closes_on: date
    corrections: str


class PeriodReported(Fact):
    """An institution sent its report of a period; `reasons` is how many milestones it explains."""

    name = "tracking.period-reported"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s sent the report of its institution for the period from %(first)s to %(last)s.")
    shown = (
        Shown(
            "periods",
            key={"urn": "period"},
            says={
                "reports.#": Plus(1),
                "reports.last.at": at,
                **{f"reports.last.{name}": name for name in ("institution", "is_late")},
                "reports.last.sha256": "text",
            },
        ),
    )

    period: str
    institution: str
    first: date
    last: date
    reasons: int
    is_late: bool
    text: str


class PeriodClosed(Fact):
    """A period closed: `document` is the SHA-256 of its snapshot, `missing` who had not reported."""

    name = "tracking.period-closed"
    topic = Topic.PROGRESS
    sentence = _("%(actor)s closed the period from %(first)s to %(last)s. Its snapshot no longer changes.")
    shown = (
        Shown(
            "periods",
            key={"urn": "period"},
            says={"starts_on": "first", "ends_on": "last", "closed_at": at, "snapshot_sha256": "document"},
            text=Text(cited="document", at="{snapshot_url}"),
        ),
    )

    period: str
    first: date
    last: date
    document: str
    missing: tuple[str, ...]
    why: str | None


class RulesChanged(Fact):
    """A place changed the rules by which it follows its plans."""

    name = "tracking.rules-changed"
    topic = Topic.RULES
    sentence = _("%(actor)s changed the tracking rules: substantial from %(substantial_from)s per cent.")
    shown = ()

    substantial_from: int
    complete_from: int
    quiet_days: int
    period_months: int
    report_days: int


class LinkRulesChanged(Fact):
    """A place changed how often links are followed and when one is called broken."""

    name = "tracking.link-rules-changed"
    topic = Topic.RULES
    sentence = _(
        "%(actor)s changed how links are checked: a link counts as broken after it fails on %(failing_days)s "
        "different days, and one that works is checked again after %(recheck_days)s days."
    )
    shown = ()

    failing_days: int
    recheck_days: int


class AnswerersChanged(Fact):
    """A place decided who answers for milestones, and so reports on them: codes of lists of a form and parts in it."""

    name = "tracking.answerers-changed"
    topic = Topic.RULES
    sentence = _("%(actor)s decided who is responsible for milestones, and so reports on them.")
    shown = ()

    answerers: tuple[str, ...]
