"""Juries for tests, built by calling actions.

world = worlds_scoring.scoring(at)        # `closed_call`, whose `jury` of four `jurors` may begin to score
judge(world, call, at, marks={one: 9})    # takes a closed call to its final ranking
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

from django.test import Client

from tequio.kit.actor import SYSTEM
from tequio.people.models import Institution
from tequio.people.queries import Visitor, claimed_account
from tequio.people.tests import worlds as people
from tequio.people.tests.kept import kept
from tequio.practices.applications.models import Application
from tequio.practices.juries import actions as seating
from tequio.practices.juries import queries as juries
from tequio.practices.juries.models import Jury, JurySeat
from tequio.practices.models import Call
from tequio.practices.scoring import actions, queries
from tequio.practices.tests import worlds

CRITERIA = (("Impacto", 3), ("Participación", 1))
REASON = "Se entiende bien y se puede repetir."
NOTE = "Conviene revisar su evidencia."


def reread(jury: Jury) -> Jury:
    """Return a jury as it stands now."""
    return juries.juries().get(pk=jury.pk)


def enter(who: Any) -> Client:
    """Return a browser in which somebody has signed in."""
    client = Client()
    client.force_login(who.user)
    return client


def accept(seat: JurySeat, juror: Any, at: datetime) -> None:
    """Open the link of an invitation, and accept."""
    seating.take_seat(seat=seat, token=seating.write_juror_link(seat=seat, actor=SYSTEM, at=at), actor=juror, at=at)


def outsider(name: str, at: datetime) -> Visitor:
    """Return somebody with an account and no office."""
    return Visitor(claimed_account(f"{name}@jurado.example") or people.account(f"{name}@jurado.example", at))


def form_jury(world: SimpleNamespace, call: Call, at: datetime, seats: Mapping[Institution, Any], **rules: Any) -> Jury:
    """Seat some people, who accept, and publish the list."""
    by: dict[str, Any] = {"actor": world.coordination, "at": at}
    due = max(at, call.closes_at).date() + timedelta(days=10)
    jury = seating.set_jury_rules(call=call, values={"scores_due": due, "least_scores": 2} | rules, **by)
    for body, juror in seats.items():
        accept(seating.add_seat(jury=jury, institution=body, email=juror.user.email, **by), juror, at)
    return seating.publish_jury(jury=jury, **by)


def carry(vote: Callable[..., None], jury: Jury, number: int, jurors: Sequence[Any], at: datetime) -> None:
    """Let just enough of those who may vote join the first, who proposed."""
    for one in jurors[1 : len(jurors) // 2 + 1]:
        vote(jury=jury, number=number, is_for=True, actor=one, at=at)


def prepare(jury: Jury, jurors: Sequence[Any], at: datetime, **rubric: Any) -> Jury:
    """Approve a rubric, and let everybody declare no conflict."""
    rubric = {"criteria": CRITERIA, "best_mark": 10} | rubric
    carry(seating.vote_rubric, jury, seating.propose_rubric(jury=jury, **rubric, actor=jurors[0], at=at), jurors, at)
    for one in jurors:
        seating.declare_conflicts(jury=jury, conflicts=(), actor=one, at=at)
    return reread(jury)


def fill_in(jury: Jury, juror: Any, at: datetime, marks: Mapping[Application, Any] | None = None) -> None:
    """Score all that a juror may: one mark for both criteria, or a list; unless told, less with each folio."""
    drafts = {}
    for task in queries.list_tasks(juries.own_seat(juror, reread(jury))):
        if not task.is_conflict:
            mark = marks.get(task.application, 0) if marks else max(0, 10 - (task.application.number or 0))
            given = [mark] * 2 if isinstance(mark, int) else mark
            drafts[task.application] = {"marks": given, "for_applicant": REASON, "for_jury": NOTE}
    actions.save_scorecards(jury=jury, drafts=drafts, actor=juror, at=at)


def seal(jury: Jury, jurors: Sequence[Any], at: datetime, marks: Mapping[Application, Any] | None = None) -> None:
    """Let some jurors score alike, and seal."""
    for one in jurors:
        fill_in(jury, one, at, marks)
        actions.seal_ballot(jury=jury, actor=one, at=at)


def close(jury: Jury, jurors: Sequence[Any], at: datetime, **void: Any) -> None:
    """End the calibration."""
    reason = "Ninguna llega a lo que se pedía." if any(void.values()) else ""
    carry(
        actions.vote_decision,
        jury,
        actions.propose_closing(jury=jury, **void, reason=reason, actor=jurors[0], at=at),
        jurors,
        at,
    )


def break_ties(jury: Jury, at: datetime, arrange: Callable[[list[str]], list[str]] = list) -> None:
    """Decide every tie that matters; unless told, by folio."""
    jury = reread(jury)
    count = queries.open_count(jury)
    for tied in count.ties:
        voters = [Visitor(one.member.account) for one in queries.list_voters(jury, count, tied)]
        number = actions.propose_order(
            jury=jury, order=arrange(tied), reason="Llega a más gente.", actor=voters[0], at=at
        )
        carry(actions.vote_decision, jury, number, voters, at)


def judge(
    world: SimpleNamespace, call: Call, at: datetime, marks: Mapping[Application, Any] | None = None, **void: Any
) -> Jury:
    """Take a closed call to its final ranking, by two outsiders: `world.jurors`."""
    world.jurors = jurors = [outsider(name, at) for name in ("una", "otra")]
    seats = dict(zip((world.institutions.monitoring, world.institutions.civil_society), jurors, strict=True))
    jury = prepare(form_jury(world, call, at, seats, least_scores=1), jurors, at)
    seal(jury, jurors, at, marks)
    actions.reveal_ballots(jury=jury, actor=jurors[0], at=at)
    close(jury, jurors, at, **void)
    break_ties(jury, at)
    return reread(jury)


@kept
def seated(at: datetime) -> SimpleNamespace:
    """A closed call with a public jury of four outsiders. The last sits for Culture, whose is the first application."""
    world = worlds.closed_call(at)
    world.jurors = [outsider(f"integrante{n}", at) for n in range(4)]
    bodies = [getattr(world.institutions, name) for name in ("monitoring", "civil_society", "participation", "culture")]
    world.jury = form_jury(world, world.call, at, dict(zip(bodies, world.jurors, strict=True)))
    return world


@kept
def scoring(at: datetime) -> SimpleNamespace:
    """The same, with a rubric and everybody's declaration."""
    world = seated(at)
    world.jury = prepare(world.jury, world.jurors, at)
    return world


@kept
def nearly_in(at: datetime) -> SimpleNamespace:
    """The same, where all but the first juror sealed; the first application ties with the fourth for third place."""
    world = scoring(at)
    world.marks = dict(zip(world.applications, ([7, 8], 10, 9, [8, 5], 5, 4), strict=True))
    seal(world.jury, world.jurors[1:], at, world.marks)
    fill_in(world.jury, world.jurors[0], at, world.marks)
    world.jury = reread(world.jury)
    return world


@kept
def revealed(at: datetime) -> SimpleNamespace:
    """The same, with all ballots in and opened."""
    world = nearly_in(at)
    actions.seal_ballot(jury=world.jury, actor=world.jurors[0], at=at)
    actions.reveal_ballots(jury=world.jury, actor=world.jurors[0], at=at)
    world.jury = reread(world.jury)
    return world
