"""A year as a table: a row for each thing that its page counts."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django.conf import settings
from django.utils.translation import gettext_lazy as _

from tequio.kit.dictionary import Field
from tequio.reports.yearbook.queries.promises import Due, find_beginning
from tequio.reports.yearbook.queries.story import Story
from tequio.tracking.queries import Verdict
from tequio.tracking.vocab import Outcome

_FILE = "anuario/<año>.csv"
_KINDS = (
    ("commitment", _("Commitment")),
    ("earlier-commitment", _("Commitment from earlier years")),
    ("milestone", _("Milestone")),
    ("plan", _("Plan")),
    ("gathering", _("Event")),
    ("session", _("Session")),
    ("consultation", _("Consultation")),
    ("talk", _("Questions and comments")),
    ("dataset", _("Dataset")),
)
_STANDINGS = (
    ("verified", _("Verified")),
    ("claimed", _("Reported as finished, not verified")),
    ("late", _("Overdue")),
    ("late-unreported", _("Past its date, no report")),
    ("moved", _("Its date was moved")),
    ("unknown", _("No report")),
    ("open", _("Neither completed nor overdue")),
    ("no-quorum", _("Without quorum")),
)
FIELDS = (
    Field(_FILE, "kind", "string", "Qué es", "What it is", _KINDS),
    Field(_FILE, "title", "string", "Título", "Title"),
    Field(_FILE, "on", "date", "Día: en que empezó, venció u ocurrió", "Day: when it began, fell due or took place"),
    Field(_FILE, "standing", "string", "Cómo estaba al cerrar el año", "How it stood when the year ended", _STANDINGS),
    Field(_FILE, "note", "string", "Lo que dice la página", "What the page says"),
    Field(_FILE, "url", "string", "Página", "Page"),
)


def list_rows(story: Story) -> Iterator[dict[str, Any]]:
    """Yield the commitments of a year, the milestones that fell due in it, and what else happened."""
    promises, held = story.promises, story.happenings
    for kind, lines in (("commitment", promises.lines), ("earlier-commitment", promises.older)):
        for then in (one.then for one in lines):
            yield _write_row(kind, then.commitment, find_beginning(then), _judge_commitment(then), then.detail)
    for due in promises.due:
        yield _write_row("milestone", story.milestones[due.milestone], due.on, _judge_milestone(due))
    kinds = (held.plans, held.gatherings, held.sessions, held.consultations, held.talk, held.datasets)
    for (kind, _words), happenings in zip(_KINDS[3:], kinds, strict=True):
        for one in happenings:
            standing = "no-quorum" if kind == "session" and one.is_bad else ""
            row = {"kind": kind, "title": one.title, "on": one.on if one.has_month else None, "standing": standing}
            yield row | {"note": one.note, "url": settings.BASE_URL + one.url}


def _write_row(kind: str, thing: Any, on: object, standing: str, note: str = "") -> dict[str, Any]:
    url = settings.BASE_URL + thing.get_absolute_url()
    return {"kind": kind, "title": thing.title, "on": on, "standing": standing, "note": note, "url": url}


def _judge_commitment(then: Verdict) -> str:
    is_claimed = then.code == Outcome.CLAIMED
    is_late = then.delay > 0 and not then.is_late_unreported
    return _choose_standing(then.is_kept, is_claimed, is_late, then.is_late_unreported, False, then.is_unknown)


def _judge_milestone(due: Due) -> str:
    one = due.thread
    return _choose_standing(
        one.is_accepted, one.is_claim, one.is_reported_late, one.is_late_unreported, due.is_postponed, due.is_silent
    )


def _choose_standing(*holds: bool) -> str:
    """Return the first of the standings that holds, in their order."""
    return next((code for (code, _words), is_so in zip(_STANDINGS, holds, strict=False) if is_so), "open")
