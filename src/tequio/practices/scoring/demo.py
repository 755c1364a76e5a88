"""How the demo tells a jury: what `demo/juries/` says, by the actions that its convener and its members would use."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from itertools import cycle, islice
from typing import Any

from tequio.kit.actor import SYSTEM
from tequio.people.actions import add_institution, open_account
from tequio.people.queries import Visitor, institution_called
from tequio.plans.models import ActionPlan
from tequio.practices.applications.models import Application
from tequio.practices.applications.queries import admitted_to
from tequio.practices.juries import actions as seating
from tequio.practices.juries import queries as juries
from tequio.practices.scoring import actions


def tell_jury(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Seat some institutions, whose members accept, and publish the list."""
    place, at = plan.jurisdiction, who["at"]
    jury = seating.set_jury_rules(
        call=place.practice_calls.latest("pk"), values={"scores_due": date.fromisoformat(told["scores_due"])}, **who
    )
    for number, (name, short, sector) in enumerate(told["seats"], start=1):
        body = institution_called(place, name) or add_institution(
            jurisdiction=place, name=name, short_name=short, sector=sector, **who
        )
        account = open_account(email=f"jurado{number}@{place.slug}.example", password=None, actor=SYSTEM, at=at)
        seat = seating.add_seat(jury=jury, institution=body, email=account.email, **who)
        seating.take_seat(
            seat=seat, token=seating.write_juror_link(seat=seat, actor=SYSTEM, at=at), actor=Visitor(account), at=at
        )
    seating.publish_jury(jury=jury, **who)


def _gather_jurors(plan: ActionPlan, who: Mapping[str, Any]) -> tuple[list[dict[str, Any]], list[Application]]:
    """Return what each juror hands to an action, and the applications by folio."""
    jury = juries.juries().get(call__jurisdiction=plan.jurisdiction)
    return [{"jury": jury, "actor": Visitor(one.member.account), "at": who["at"]} for one in jury.seats.all()], list(
        admitted_to(jury.call)
    )


def _carry_motion(propose: Callable[..., int], vote: Callable[..., None], jurors: Sequence[Mapping[str, Any]]) -> None:
    number = propose(**jurors[0])
    for one in jurors[1 : len(jurors) // 2 + 1]:
        vote(number=number, is_for=True, **one)


def tell_rubric(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Approve a rubric."""
    _carry_motion(partial(seating.propose_rubric, **told), seating.vote_rubric, _gather_jurors(plan, who)[0])


def tell_ballots(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Score, seal and open. Each application has each seat's marks; none where there is a conflict."""
    jurors, found = _gather_jurors(plan, who)
    for position, juror in enumerate(jurors):
        seating.declare_conflicts(conflicts=(), **juror)
        reasons = islice(cycle(told["reasons"]), position, None)
        drafts = {
            one: {"marks": marks[position], "for_applicant": words}
            for one, marks, words in zip(found, told["marks"], reasons, strict=False)
            if marks[position]
        }
        actions.save_scorecards(drafts=drafts, **juror)
        actions.seal_ballot(**juror)
    actions.reveal_ballots(**jurors[0])


def tell_deliberation(plan: ActionPlan, told: Mapping[str, Any], who: Mapping[str, Any]) -> None:
    """Revise a score, end the calibration, and break a tie without whoever has a conflict."""
    jurors, found = _gather_jurors(plan, who)
    seat, number, marks, reason = told["revision"]
    actions.revise_score(application=found[number - 1], marks=marks, reason=reason, **jurors[seat - 1])
    _carry_motion(actions.propose_closing, actions.vote_decision, jurors)
    del jurors[told["abstains"] - 1]
    order = [found[number - 1].urn for number in told["order"]]
    _carry_motion(partial(actions.propose_order, order=order, reason=told["reason"]), actions.vote_decision, jurors)


TELLERS = {
    "jury": tell_jury,
    "jury_rubric": tell_rubric,
    "jury_ballots": tell_ballots,
    "jury_deliberation": tell_deliberation,
}
