"""Joining and leaving a team, its mentors, and the end of personal data."""

from __future__ import annotations

from datetime import datetime

from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from tequio.kit.actor import SYSTEM, Actor
from tequio.kit.policy import Refused, require
from tequio.kit.text import tidy
from tequio.lab.policies import can_run_lab
from tequio.lab.programme import events, policies, queries, vocab
from tequio.lab.programme.actions._letters import send_team_news
from tequio.lab.programme.models import Booking, Member, Mentor, Team
from tequio.lab.queries import lock_work
from tequio.lab.vocab import State
from tequio.people.policies import can_sweep_directories
from tequio.people.queries import account_of
from tequio.record.actions import audit, record
from tequio.record.queries import site, urn


@transaction.atomic
def join_team(
    *,
    team: Team,
    name: str,
    presence: str,
    note: str = "",
    is_credited: bool = False,
    invitation: str = "",
    actor: Actor,
    at: datetime,
) -> Member:
    """Ask to join a team, come in by its invitation, or change one's own data there."""
    team = lock_work(team)
    require(policies.can_join_team(actor, team, invitation, at))
    before, whose = _read_credits(team), {"team": team, "account": account_of(actor)}
    member = queries.find_member(actor, team) or Member(**whose)
    name = " ".join(name.split())
    member.is_reviewed &= name == member.name
    member.name, member.presence, member.note = name, presence, tidy(note)
    member.is_credited, member.saved_at = is_credited, at
    member.is_admitted |= bool(invitation) or member.account_id == team.author_id
    _check_room(member)
    for account in () if member.pk or member.is_admitted else queries.member_accounts(team):
        send_team_news.enqueue(team.pk, account, "asked")
    member.save()
    _state_roster(team, before, actor, at)
    return member


@transaction.atomic
def admit_member(*, member: Member, actor: Actor, at: datetime) -> None:
    """Say yes to a request. One that was answered or taken back meanwhile changes nothing."""
    team = lock_work(member.team)
    require(policies.can_keep_team(actor, team))
    before, member.is_admitted = _read_credits(team), True
    _check_room(member)
    if not team.members.filter(pk=member.pk, is_admitted=False).update(is_admitted=True):
        return
    send_team_news.enqueue(team.pk, member.account_id, "admitted")
    _state_roster(team, before, actor, at)


@transaction.atomic
def review_credit(*, member: Member, name: str, is_shown: bool = True, actor: Actor, at: datetime) -> None:
    """Publish a member's name, or keep it from the public and tell them. Raises Refused unless it is the one read."""
    team = lock_work(member.team)
    require(can_run_lab(actor, team.jurisdiction))
    before, asked = _read_credits(team), team.members.filter(pk=member.pk, name=name, is_credited=True)
    if not asked.update(is_reviewed=is_shown, is_credited=is_shown):
        raise Refused(None, _("That credit changed meanwhile: read it again."))
    if not is_shown:
        send_team_news.enqueue(team.pk, member.account_id, "unnamed")
    _state_roster(team, before, actor, at)


@transaction.atomic
def remove_member(*, team: Team, account: int, actor: Actor, at: datetime) -> None:
    """Erase somebody from a team: they leave, are declined, or are taken out, which also ends its invitation."""
    team = lock_work(team)
    require(policies.can_remove_member(actor, team, account))
    before, accounts = _read_credits(team), queries.member_accounts(team)
    if account == team.author_id:
        if accounts == {account} and team.state != State.WITHDRAWN:
            raise Refused(None, _("Nobody would be left. Withdraw the team instead, or delete its draft."))
        team.author = None
    if not team.members.filter(account=account).delete()[0] and account not in accounts:
        return
    if not policies.is_account(actor, account):
        send_team_news.enqueue(team.pk, account, "removed" if account in accounts else "declined")
        team.invited_at = None if account in accounts else team.invited_at
    team.save()
    _state_roster(team, before, actor, at)


@transaction.atomic
def erase_member(*, team: Team, account: int, actor: Actor, at: datetime) -> None:
    """Erase what a team keeps of somebody who asked for that, and write to nobody. Who founded it stays its author."""
    team = lock_work(team)
    require(can_sweep_directories(actor))
    before = _read_credits(team)
    if not team.members.filter(account=account).delete()[0]:
        return
    _state_roster(team, before, actor, at)


@transaction.atomic
def renew_invitation(*, team: Team, is_open: bool = True, actor: Actor, at: datetime) -> Team:
    """End a team's link to join, and make another unless told."""
    team = lock_work(team)
    require(policies.can_keep_team(actor, team))
    team.invited_at = at if is_open else None
    team.save(update_fields=["invited_at"])
    audit(events.RosterChanged(**team.envelope), actor=actor, at=at)
    return team


@transaction.atomic
def assign_mentor(*, team: Team, mentor: Mentor, actor: Actor, at: datetime) -> None:
    """Give a published team a mentor of its programme, and write to both."""
    team = lock_work(team)
    require(can_run_lab(actor, team.jurisdiction))
    if not (team.stands and mentor.author_id and queries.offer_mentors(team).filter(pk=mentor.pk).exists()):
        raise Refused(
            "mentor", _("Choose a published offer from its programme, for a published team that does not have it yet.")
        )
    before = _read_credits(team)
    mentor.teams.add(team)
    for account in {mentor.author_id, *queries.member_accounts(team)}:
        send_team_news.enqueue(team.pk, account, "mentored")
    _state_roster(team, before, actor, at)


@transaction.atomic
def end_mentoring(*, team: Team, mentor: Mentor, actor: Actor, at: datetime) -> None:
    """Take a mentor from a team."""
    team = lock_work(team)
    require(policies.can_end_mentoring(actor, team, mentor))
    before = _read_credits(team)
    mentor.teams.remove(team)
    _state_roster(team, before, actor, at)


@transaction.atomic
def sweep_programme(*, actor: Actor, at: datetime) -> None:
    """Erase the bookings, requests and members whose time is over. None of them stands in a public page."""
    require(can_sweep_directories(actor))
    unanswered = Q(is_admitted=False, saved_at__lt=at - vocab.KEEP_REQUEST)
    silent = ~Q(is_credited=True, is_reviewed=True) & Q(saved_at__lt=at - vocab.KEEP_MEMBER)
    counts = {
        "members": Member.objects.filter(unanswered | silent | Q(team__state=State.WITHDRAWN)).delete()[0],
        "bookings": Booking.objects.filter(ends_at__lt=at - vocab.KEEP_BOOKING).delete()[0],
    }
    if not any(counts.values()):
        return
    here = urn("site", site())
    audit(events.ProgrammeSwept(tenant=here, subject=here, before=counts), actor=actor, at=at)


@transaction.atomic
def hide_credits(*, team: Team, account: int | None = None, actor: Actor, at: datetime) -> None:
    """Stop naming an account in a team, as member or mentor; without one, every member until each chooses again."""
    team = lock_work(team)
    require(can_sweep_directories(actor))
    before = _read_credits(team)
    team.members.filter(Q(account=account) if account else Q()).update(is_credited=False)
    team.mentors.remove(*team.mentors.filter(author=account))
    _state_roster(team, before, actor, at)


def _check_room(member: Member) -> None:
    if member.team.members.filter(is_admitted=member.is_admitted).exclude(pk=member.pk).count() >= vocab.MOST_MEMBERS:
        said = _("A team has at most %(most)s members, and as many requests. Form another team.")
        raise Refused(None, said % {"most": vocab.MOST_MEMBERS})


def _read_credits(team: Team) -> object:
    return queries.list_credits(team), set(team.mentors.values_list("pk"))


def _state_roster(team: Team, before: object, actor: Actor, at: datetime) -> None:
    """State in public only that credits changed, and in nobody's name: an office would tell who it was."""
    if team.is_public and _read_credits(team) != before:
        record(events.CreditsRenewed(**team.envelope), actor=SYSTEM, at=at)
    else:
        audit(events.RosterChanged(**team.envelope), actor=actor, at=at)
