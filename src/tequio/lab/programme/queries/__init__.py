"""What others ask of the programme: its teams, and a place in its pages."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from django.db.models import QuerySet
from django.utils.crypto import salted_hmac

from tequio.kit.actor import Actor
from tequio.kit.slot import Slot
from tequio.lab.programme.models import Booking, Challenge, Member, Mentor, Programme, Team, open_on
from tequio.lab.programme.vocab import INVITATION_LASTS
from tequio.lab.queries import Panel, published_works, works_of
from tequio.lab.vocab import State
from tequio.people.models import Jurisdiction, User
from tequio.people.queries import account_of

# Filled by the pilots: more sections of the programme's site, and of a team's page.
programme_panels: Slot[[Programme, Actor, datetime], Panel | None] = Slot("lab.programme_panels")
team_panels: Slot[[Team, Actor, datetime], Panel | None] = Slot("lab.team_panels")


def open_challenges(place: Jurisdiction, day: date) -> QuerySet[Challenge]:
    """Return the calls that take teams on a day."""
    return works_of(Challenge).filter(open_on(day), jurisdiction=place).order_by("-opens_on", "-pk")


def public_teams(place: Jurisdiction) -> QuerySet[Team]:
    """Return the published teams of a place."""
    return published_works(Team).filter(jurisdiction=place)


def teams_of_account(account: User | None) -> QuerySet[Team]:
    """Return the teams that an account founded or was admitted to, but none that was withdrawn."""
    if account is None:
        return Team.objects.none()
    return works_of(Team).filter(Team.keep_own(account))


def teams_of(actor: Actor, place: Jurisdiction) -> QuerySet[Team]:
    """Return an actor's teams in a place."""
    return teams_of_account(account_of(actor)).filter(jurisdiction=place)


def is_of_team(actor: Actor, team: Team | int) -> bool:
    """Tell whether an actor is of a team. Its mentors are not."""
    return teams_of_account(account_of(actor)).filter(pk=team if isinstance(team, int) else team.pk).exists()


def member_accounts(team: Team) -> set[int]:
    """Return the keys of the accounts of a team."""
    admitted = team.members.filter(is_admitted=True).values_list("account", flat=True)
    return set(filter(None, [team.author_id, *admitted]))


def find_member(actor: Actor, team: Team) -> Member | None:
    """Return what an actor told a team, admitted or not."""
    account = account_of(actor)
    return team.members.filter(account=account).first() if account else None


def list_credits(team: Team) -> list[str]:
    """Return the reviewed names of the members who chose to be credited, while the team is published."""
    named = team.members.filter(is_admitted=True, is_credited=True, is_reviewed=True, team__state=State.PUBLISHED)
    return list(named.values_list("name", flat=True))


def active_mentors() -> QuerySet[Mentor]:
    """Return the published offers whose author still has an account."""
    return published_works(Mentor).exclude(author=None)


def offer_mentors(team: Team) -> QuerySet[Mentor]:
    """Return the offers of its programme that a team does not have yet."""
    return active_mentors().filter(programme=team.challenge.programme_id).exclude(teams=team)


def sign_invitation(team: Team, at: datetime) -> str:
    """Return the secret of a team's invitation; empty if there is none, or it has run out."""
    if not team.invited_at or team.invited_at + INVITATION_LASTS < at:
        return ""
    said = f"{team.public_id} {team.invited_at.timestamp()}"
    return salted_hmac("lab.invitation", said, algorithm="sha256").hexdigest()[:32]


def export_own_data(user: User) -> dict[str, Any]:
    """Return what an account told teams and spaces, for its owner."""
    members = Member.objects.filter(account=user)
    bookings = Booking.objects.filter(account=user).select_related("space__jurisdiction")
    told: dict[str, list[Any]] = {
        "teams": list(members.values("name", "presence", "note", "is_credited", "is_admitted", "team__title")),
        "bookings": [
            {"space": one.space.title, "when": str(one), "people": one.people, "needs": one.needs} for one in bookings
        ],
    }
    return {name: rows for name, rows in told.items() if rows}
