"""How far a pilot is. Nobody types that in: a stage is done when its proof is public."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from tequio.lab.models import Work
from tequio.lab.pilots.models import Handover, Pilot, PilotReport, Prototype
from tequio.lab.pilots.vocab import DAYS, Answer
from tequio.lab.queries import published_works
from tequio.tracking import queries as tracking

# The anchor of each stage, its name, and what is said while it is the one that the pilot is in.
_STAGES = (
    ("inicio", _("The question"), _("It has not begun yet.")),
    ("prototipo", _("Prototype"), _("The team is building a prototype and trying it with people.")),
    ("resultados", _("Results"), _("People have tried a prototype; the results are still to come.")),
    ("evaluacion", _("Evaluation"), _("It has results; several sectors have yet to evaluate them.")),
    ("adopcion", _("Adoption"), _("It was evaluated; no institution has adopted it yet.")),
)


@dataclass(frozen=True)
class Stage:
    """One of the five, with the day that was planned and the day on which it was done."""

    anchor: str
    name: Any
    sentence: Any
    due: date
    done_on: date | None
    is_now: bool
    is_late: bool

    @property
    def dye(self) -> str:
        return "finished" if self.done_on else "in-progress" if self.is_now else "not-started"


def works_of_pilot(pilot: Pilot, kind: type[Work]) -> QuerySet[Any]:
    """Return what a pilot has published of a kind, the oldest first."""
    return published_works(kind).filter(pilot=pilot).order_by("published_at", "pk")


class Course:
    """All that is public of a pilot at an instant."""

    def __init__(self, pilot: Pilot, at: datetime) -> None:
        self.pilot, self.today = pilot, pilot.jurisdiction.day_of(at)
        self.prototypes: list[Prototype] = list(works_of_pilot(pilot, Prototype))
        self.report: PilotReport | None = works_of_pilot(pilot, PilotReport).first()
        self.handovers: list[Handover] = list(works_of_pilot(pilot, Handover))
        self.offer = next((one for one in self.handovers if one.answer != Answer.DECLINED), None)

    @cached_property
    def stages(self) -> list[Stage]:
        """The stages in their order. The pilot is in the one after the last that was done."""
        done, runs = self._list_days_done(), bool(self.pilot.is_running)
        reached = max((number for number, day in enumerate(done, start=1) if day), default=0)
        dues = [getattr(self.pilot, name) for name in DAYS]
        return [
            Stage(*words, due, day, runs and number == reached, runs and number >= reached and due < self.today)
            for number, (words, due, day) in enumerate(zip(_STAGES, dues, done, strict=True))
        ]

    @property
    def present(self) -> Stage | None:
        """The stage that it is in; none once it is adopted or stopped."""
        return next((one for one in self.stages if one.is_now), None)

    def _list_days_done(self) -> list[date | None]:
        pilot, day_of = self.pilot, self.pilot.jurisdiction.day_of
        tried = (date.fromisoformat(one["on"]) for made in self.prototypes for one in made.editions if one["feedback"])
        reported = self.report.published_at if self.report else None
        judged = pilot.evaluation.published_at if pilot.evaluation and pilot.was_evaluated() else None
        return [
            pilot.starts_on if pilot.stands and pilot.starts_on <= (pilot.stopped_on or self.today) else None,
            min(tried, default=None),
            day_of(reported) if reported else None,
            day_of(judged) if judged else None,
            self.offer.answered_on if self.offer else None,
        ]


def follow_promise(handover: Handover | None, at: datetime) -> dict[str, Any]:
    """Return how what a hand-over became stands, as its own page says it; nothing while that is not public."""
    if not (handover and handover.commitment and handover.is_promised):
        return {}
    if handover.milestone:
        row = tracking.leaf(handover.milestone, at=at)
        return {"promise": row.milestone, "row": row}
    (verdict,) = tracking.verdicts_of([handover.commitment], at=at).values()
    return {"promise": handover.commitment, "verdict": verdict}
