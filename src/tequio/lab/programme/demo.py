"""How the demo tells the programme."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import time, timedelta
from typing import Any

from tequio.gatherings.actions import WORKFLOW as GATHERING_WORKFLOW
from tequio.kit import clock
from tequio.lab.actions import WORKFLOW, send_work
from tequio.lab.models import list_kinds
from tequio.lab.programme import actions
from tequio.lab.programme.models import Challenge, Mentor, Programme, Space, Team
from tequio.people.models import Institution, User
from tequio.people.queries import Visitor
from tequio.plans.models import ActionPlan, Commitment

Told = Mapping[str, Any]


def tell_programme(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish the programme of a commitment."""
    roots = {
        "commitment": Commitment.objects.filter(plan=plan).order_by("pk")[told["commitment"] - 1],
        "institution": Institution.objects.listed().get(jurisdiction=plan.jurisdiction, name=told["institution"]),
    }
    _publish_told(plan, Programme, {**told, **roots}, who)


def tell_part(plan: ActionPlan, told: Told, who: Told) -> None:
    """Publish a call, a space or an offer of the programme."""
    programme = Programme.objects.get(jurisdiction=plan.jurisdiction)
    made = _publish_told(plan, list_kinds()[told["kind"]], {**told, "programme": programme}, who)
    if "link" in told:
        actions.set_link(space=made, link=told["link"], **who)


def tell_team(plan: ActionPlan, told: Told, who: Told) -> None:
    """Answer the newest call with a team, and give it the newest mentor."""
    call = Challenge.objects.filter(jurisdiction=plan.jurisdiction).latest("pk")
    mentor = Mentor.objects.filter(jurisdiction=plan.jurisdiction).latest("pk")
    with clock.frozen(who["at"]):  # the call was open then
        team = _publish_told(plan, Team, {**told, "challenge": call}, who)
    for email, said in told["members"].items():
        member = actions.join_team(team=team, **said, **_act_as(email, who))
        actions.admit_member(member=member, **who)
        if member.is_credited:
            actions.review_credit(member=member, name=member.name, **who)
    actions.assign_mentor(team=team, mentor=mentor, **who)


def tell_launch(plan: ActionPlan, told: Told, who: Told) -> None:
    """Announce the launch for that month, and tie the programme to it."""
    place = plan.jurisdiction
    values = {**told["gathering"], "on": place.day_of(who["at"]).replace(day=1), "precision": "month"}
    launch = GATHERING_WORKFLOW.publish(item=GATHERING_WORKFLOW.draft(jurisdiction=place, values=values, **who), **who)
    WORKFLOW.change(
        item=Programme.objects.get(jurisdiction=place), values={"gathering": launch}, reason=told["why"], **who
    )


def tell_booking(plan: ActionPlan, told: Told, who: Told) -> None:
    """Book a space on the first day that it opens, some days ahead."""
    space = Space.objects.get(jurisdiction=plan.jurisdiction, title=told["space"])
    days = (plan.jurisdiction.day_of(who["at"]) + timedelta(days=one) for one in range(4, 30))
    hours: Told = {name: time.fromisoformat(told[name]) for name in ("starts", "ends")}
    on = next(filter(space.list_openings, days))
    actions.book_space(space=space, on=on, people=told["people"], **hours, **_act_as(told["by"], who))


def _act_as(email: str, who: Told) -> Told:
    return {"actor": Visitor(User.objects.get(email=email)), "at": who["at"]}


def _publish_told(plan: ActionPlan, kind: Any, told: Told, who: Told) -> Any:
    author = _act_as(told["by"], who) if "by" in told else who
    work = WORKFLOW.draft(kind=kind, jurisdiction=plan.jurisdiction, values=told, **author)
    return WORKFLOW.publish(item=send_work(work=work, **author) if "by" in told else work, **who)


TELLERS = {
    "lab_programme": tell_programme,
    "programme_part": tell_part,
    "lab_team": tell_team,
    "programme_launch": tell_launch,
    "space_booking": tell_booking,
}
