"""The mails of a hand-over, and of what testers say."""

from __future__ import annotations

from collections.abc import Iterable

from tequio.contributions.events import ContributionSubmitted
from tequio.jobs.actions import queue_letter
from tequio.kit.heard import Heard, Reactions
from tequio.kit.urn import parse
from tequio.lab.events import WorkPublished
from tequio.lab.pilots.events import HandoverAnswered
from tequio.lab.pilots.models import Handover, Prototype
from tequio.lab.pilots.queries.telling import receivers_of
from tequio.lab.programme.queries import member_accounts
from tequio.lab.queries import published_works
from tequio.people.models import User
from tequio.people.queries import coordination_of
from tequio.web.letters import write_letter


def tell_receivers(heard: Heard) -> None:
    """Tell an institution that it is offered a pilot."""
    for offer in published_works(Handover).filter(public_id=parse(heard.subject).id):
        holders = receivers_of(offer, offer.jurisdiction.day_of(heard.at))
        _write_about(offer, "lab/pilots/mail/offered", holders.values_list("user", flat=True))


def tell_makers(heard: Heard) -> None:
    """Tell the team and the coordination what the institution answered."""
    for offer in published_works(Handover).filter(public_id=parse(heard.subject).id):
        staff = coordination_of(offer.jurisdiction, on=offer.jurisdiction.day_of(heard.at)).values_list(
            "user", flat=True
        )
        _write_about(offer, "lab/pilots/mail/answered", [*staff, *member_accounts(offer.pilot.team)])


def tell_team(heard: Heard) -> None:
    """Lead a team to what somebody said of its prototype; without the words, which may yet be erased."""
    if (about := parse(heard.subject)).kind != "work":
        return
    for work in published_works(Prototype).filter(public_id=about.id):
        told, place = {"work": work}, work.jurisdiction
        for one in User.objects.filter(pk__in=member_accounts(work.pilot.team)):
            queue_letter(write_letter(to=one.email, template="lab/pilots/mail/commented", context=told, place=place))


def _write_about(offer: Handover, template: str, accounts: Iterable[int | None]) -> None:
    for one in User.objects.filter(pk__in=[pk for pk in accounts if pk is not None]):
        queue_letter(write_letter(to=one.email, template=template, context={"offer": offer}, place=offer.jurisdiction))


REACTIONS: Reactions = {
    WorkPublished: [tell_receivers],
    HandoverAnswered: [tell_makers],
    ContributionSubmitted: [tell_team],
}
