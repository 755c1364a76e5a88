"""Lies about attendance, verdicts, scores and days, which pages read from other rows than the signed texts."""

from __future__ import annotations

import json
from datetime import date, timedelta
from typing import Any

from tequio.drafting.groups.models import FocusGroup
from tequio.forum.floor.models import Step
from tequio.forum.ledger.models import Justification
from tequio.gatherings.registration.models import Seating
from tequio.practices.scoring.models import ScoreFile
from tequio.training.certificates.models import CertificateList
from tequio.training.surveys.models import Survey
from tests.scenarios.altering import Change, add, drop, edit, invent
from tests.scenarios.lies import Lie, one

EARLIER = timedelta(days=2)


def edit_note(w: Any, kind: str, **values: Any) -> Change:
    """Change the first note of a kind in the session that has a signed act."""
    return edit(one(Step, session=w.act.session, kind=kind), w.act.urn, **values)


def invent_words(w: Any) -> Change:
    """Let somebody speak in the session that has a signed act."""
    arrival = one(Step, session=w.act.session, kind="arrival")
    return invent(arrival, w.act.urn, kind="intervention", number=900, key="x", text="Todo va bien.", is_struck=False)


def edit_roll_call(w: Any, **counts: int) -> Change:
    """Change the quorum of a session that has no act yet."""
    opening = one(Step, session=w.act_draft, kind="opening")
    return edit(opening, w.act_draft.urn, frozen=opening.frozen | counts)


def raise_score(w: Any) -> Change:
    """Change one mark among the scores that a jury published."""
    kept = one(ScoreFile)
    told = json.loads(kept.text)
    marks = next(iter(next(it["marks"] for it in told["envelopes"] if it.get("marks")).values()))
    marks[0] -= 1
    return edit(kept, kept.jury.urn, text=json.dumps(told))


def edit_absence(w: Any, **values: Any) -> Change:
    """Change the justification of an absence."""
    return edit(one(Justification, seat=w.absent_seat), w.attended_body.urn, **values)


SESSIONS = (
    Lie(
        "somebody was absent, whatever the act says",
        lambda w: edit_note(w, "arrival", is_struck=True),
        field="attendance",
    ),
    Lie("a vote was never taken", lambda w: edit_note(w, "result", is_struck=True), field="votes"),
    Lie("nothing was agreed", lambda w: edit_note(w, "agreement", is_struck=True), field="agreements"),
    Lie("somebody spoke who did not", lambda w: invent_words(w), field="interventions"),
    Lie("a session was shorter", lambda w: edit(w.act.session, w.act.urn, closed_at=w.at - EARLIER), field="closed_at"),
    Lie("an addendum says more", lambda w: edit(w.act.addenda.get(), w.act.urn, text="{}"), field="addenda"),
    Lie("more seats made the quorum", lambda w: edit_roll_call(w, present=99), field="quorum.present"),
    Lie(
        "a seat that made the quorum was empty, before there is an act",
        lambda w: edit(one(Step, session=w.missed_session, kind="arrival"), w.missed_session.urn, is_accredited=False),
        field="quorum.attended",
    ),
    Lie("a session was called earlier", lambda w: edit(w.session_coming, called_at=w.at - EARLIER), field="called_at"),
    Lie("an absence had another reason", lambda w: edit_absence(w, reason="No quiso."), field="justifications"),
    Lie(
        "an absence was justified in silence",
        lambda w: add(
            Justification, w.act.session.body.urn, session=w.act.session, seat=w.act.session.body.seats.last()
        ),
        field="justifications",
    ),
    Lie(
        "an act was put to signature earlier",
        lambda w: edit(w.act.instrument, frozen_at=w.at - EARLIER),
        field="frozen_at",
    ),
)
VERDICTS = (
    Lie("a site that lied agrees with its record", lambda w: edit(w.observed_site, standing="sound"), field="standing"),
    Lie("nothing was found on a site", lambda w: edit(w.observed_site, findings=[]), field="findings"),
    Lie("a site lied since earlier", lambda w: edit(w.observed_site, since=w.at - EARLIER), field="since"),
    Lie("another site lied", lambda w: edit(w.observed_site, address="https://otro.example"), field="address"),
    Lie("a site never lied before", lambda w: drop(w.observed_fork, thing=w.observed_site.urn), field="times_accused"),
    Lie("a juror gave another mark", raise_score, field="scores_sha256"),
    Lie("results came out earlier", lambda w: edit(w.ruling, published_on=w.at.date() - EARLIER), field="published_on"),
    Lie("a late report came in time", lambda w: edit(w.report, w.period.urn, is_late=False), field="reports.0.is_late"),
    Lie(
        "a period's report is another", lambda w: edit(w.report, w.period.urn, summary="Ya."), field="reports.0.sha256"
    ),
)
COUNTS = (
    Lie(
        "a forum had more places",
        lambda w: edit(it := one(Seating), it.gathering.urn, places=900),
        field="registration.places",
    ),
    Lie(
        "registration closed sooner",
        lambda w: edit(it := one(Seating), it.gathering.urn, closes_on=date(2020, 1, 1)),
        field="registration.closes_on",
    ),
    Lie(
        "more people came to a group",
        lambda w: edit(it := one(FocusGroup), it.document.urn, participants=[["Prensa", 90]]),
        field="focus_groups",
    ),
    Lie(
        "a survey closed sooner",
        lambda w: edit(it := one(Survey), it.workshop.urn, closes_on=date(2020, 1, 1)),
        field="survey_closes_on",
    ),
    Lie(
        "certificates say more hours",
        lambda w: edit(it := one(CertificateList), it.workshop.urn, document=it.document.replace('"2"', '"20"')),
        field="certificates",
    ),
    Lie(
        "a workshop was reported earlier",
        lambda w: edit(w.workshop_report, w.workshop_reported.urn, issued_on=w.at.date() - EARLIER),
        field="issued_on",
    ),
    Lie("it was seen to earlier", lambda w: edit(w.lesson, settled_on=w.at.date() - EARLIER), field="settled_on"),
    Lie("data were asked for later", lambda w: edit(w.want, created_at=w.at + EARLIER), field="asked_on"),
)
FIGURES = (*SESSIONS, *VERDICTS, *COUNTS)
