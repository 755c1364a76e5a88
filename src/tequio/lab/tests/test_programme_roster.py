"""A team admits, names and removes its people, and each is told."""

from __future__ import annotations

import json
from functools import partial
from types import SimpleNamespace

import pytest

from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.lab.actions import WORKFLOW
from tequio.lab.programme import actions, lists, policies, queries, slots
from tequio.lab.programme.actions import teams
from tequio.lab.programme.models import Challenge, Member, Mentor, Programme, Space, Team
from tequio.lab.programme.views.teams import show_roster
from tequio.lab.queries import describe_outgoing, waiting_works
from tequio.lab.tests.worlds_programme import join
from tequio.lab.tests.worlds_running import asking, context_of, manage, place_work, running
from tequio.people.tests.facts import facts
from tequio.people.tests.rows import DAY, SECOND, alter, read_columns
from tequio.people.tests.worlds import STRANGER
from tequio.record.queries import feed
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = running(at)
    with clock.frozen(at):
        yield world


@pytest.fixture
def news(monkeypatch):
    """Return a function that gives the mails of teams since it was last called: to whom, and of what."""
    monkeypatch.setattr(teams, "send_team_news", SimpleNamespace(enqueue=teams.send_team_news.call))
    monkeypatch.setattr(
        "tequio.lab.programme.actions._letters.write_letter",
        lambda to, context, **_more: f"{to.partition('@')[0]} {context['news']}",
    )
    monkeypatch.setattr("tequio.lab.programme.actions._letters.deliver_letter", (sent := []).append)
    return lambda: sorted(sent.pop() for _one in list(sent))


def test_a_name_is_public_once_its_member_is_admitted_and_that_very_name_was_read(world, at, news):
    team, who = world.lab_team, world.liaison
    assert join(team, world.citizen, at).is_admitted
    ask = partial(join, team, who, is_credited=True, name="Ana  Luz", note="Mapas")
    ask(at)
    member = ask(at + DAY)

    def named():
        return queries.list_credits(team), waiting_works(world.jurisdiction).count()

    assert read_columns(member, "name presence note saved_at") == ("Ana Luz", "remote", "Mapas", at + DAY)
    assert (news(), named(), queries.is_of_team(who, team)) == (["ciudadania asked"], ([], 0), False)
    assert "members" not in context_of(show_roster, asking(world, who), team.public_id)
    shown = context_of(show_roster, asking(world, world.citizen), team.public_id)
    assert (shown["requests"], len(shown["members"])) == ([member], 1)
    review = partial(manage, world, actions.review_credit, member=member)
    review(name="Ana Luz")
    assert named() == ([], 0)
    for _twice in range(2):
        manage(world, actions.admit_member, member=member, **world.own)
    ask(at)
    assert (news(), named()) == (["enlace admitted"], (["Ana Luz"], 0))
    with denied("whoever began it"):
        WORKFLOW.withdraw(item=team, actor=who, at=at)
    ask(at, name="Eva")
    assert named() == ([], 1)
    with refused("changed meanwhile"):
        review(name="Ana Luz")
    review(name="Eva", is_shown=False)
    with refused("changed meanwhile"):
        review(name="Eva")
    assert (news(), named()) == (["enlace unnamed"], ([], 0))
    assert [json.loads(bytes(one.entry))["actor"] for one in feed(type="lab.credits-renewed")] == [SYSTEM.handle] * 2
    Member.objects.update(is_credited=True, is_reviewed=True)
    manage(world, actions.hide_credits, team=team, account=who.user.pk, actor=SYSTEM)
    slots.hide_credits_again("lab.work-published", {"subject": team.urn, "at": at.isoformat()})
    assert named() == (["Cartógrafa"], 0)
    ask(at)
    alter(team, state="withdrawn")
    assert (named(), queries.is_of_team(who, team), bool(policies.can_join_team(who, team, "", at))) == (
        ([], 0),
        False,
        False,
    )


def test_only_taking_a_member_out_ends_the_invitation(world, at, news, monkeypatch):
    monkeypatch.setattr("tequio.lab.programme.vocab.MOST_MEMBERS", 1)
    team = manage(world, actions.renew_invitation, team=world.lab_team)
    secret = queries.sign_invitation(team, at)
    assert [queries.sign_invitation(team, at + 14 * DAY + n * SECOND) for n in (0, 1)] == [secret, ""]
    join(team, world.liaison, at, invitation=secret)
    asked = join(team, world.other_liaison, at)
    assert news() == ["ciudadania asked", "enlace asked"]
    join(alter(team, seeks=""), world.other_liaison, at)
    with refused("at most 1 members"):
        actions.admit_member(member=asked, **world.own)

    def remove(whom, actor):
        manage(world, actions.remove_member, team=team, account=whom.user.pk, actor=actor)
        return news(), read_columns(team, "invited_at")

    assert remove(world.other_liaison, world.liaison) == (["otro.enlace declined"], at)
    assert remove(world.other_liaison, world.liaison) == remove(world.citizen, world.citizen) == ([], at)
    assert remove(world.liaison, world.coordination) == (["enlace removed"], None)
    assert not policies.is_invited(
        actions.renew_invitation(team=team, actor=world.coordination, at=at + DAY), secret, at
    )
    assert read_columns(actions.renew_invitation(team=team, is_open=False, **world.by), "invited_at") is None


def test_a_programme_offers_its_own_mentors_and_its_open_calls(world, at, news):
    team, today = world.lab_team, at.date()
    programme, other = team.challenge.programme, place_work(world, Programme)
    make = partial(place_work, world, Mentor, programme=programme, author=world.liaison.user)
    mentor, *_unfit = make(), make(author=None), make(state="draft"), make(programme=other)
    assert list(queries.offer_mentors(team)) == [mentor]
    with refused("published team", "mentor"):
        actions.assign_mentor(
            team=place_work(world, Team, challenge=team.challenge, state="draft"), mentor=mentor, **world.by
        )
    manage(world, actions.assign_mentor, team=team, mentor=mentor)
    assert news() == ["ciudadania mentored", "enlace mentored"]
    join(team, world.monitoring, at)
    shown = context_of(show_roster, asking(world, world.liaison), team.public_id)
    assert (shown["requests"], "invitation" in shown) == ([], False)
    call = partial(place_work, world, Challenge, programme=other, opens_on=today)
    brief = call(closes_on=today)
    brief.clean()
    for more in ({"opens_on": today + DAY}, {"state": "draft"}, {"jurisdiction": world.elsewhere}):
        call(**more)
    assert list(queries.open_challenges(world.jurisdiction, today)) == [brief, team.challenge]
    assert (describe_outgoing(brief).on, describe_outgoing(brief).until) == (today, today)
    alter(other, state="withdrawn")
    second, request = place_work(world, Team, challenge=brief), asking(world, STRANGER)
    place_work(world, Space, programme=other, capacity=1)
    site, closed = lists.read_programme(request, programme), lists.read_challenge(request, brief)
    assert [list(site[one]) for one in ("calls", "spaces", "teams", "mentors")] == [
        [team.challenge],
        [world.space],
        [team],
        [mentor],
    ]
    assert (closed["is_open"], list(closed["teams"]), list(lists.read_mentor(request, mentor)["teams"])) == (
        False,
        [second],
        [team],
    )
    assert not any(lists.read_team(request, second).values())
    assert not queries.is_of_team(world.citizen, second)
    assert (slots.show_programmes(world.elsewhere, STRANGER, at), list(queries.public_teams(world.elsewhere))) == (
        None,
        [],
    )
    slots.forget_member(world.liaison.user, SYSTEM, at)
    assert (team.mentors.count(), len(facts("lab.credits-renewed"))) == (0, 2)


def test_requests_last_sixty_days_and_members_who_are_not_named_two_years(world, at):
    named, unread, asked = (
        join(world.lab_team, one, at, is_credited=True) for one in (world.citizen, world.liaison, world.monitoring)
    )
    alter(named, is_reviewed=True)
    alter(unread, is_admitted=True)
    assert len(queries.export_own_data(world.liaison.user)["teams"]) == 1
    for later, left in ((60 * DAY, 3), (60 * DAY + SECOND, 2), (730 * DAY, 2), (730 * DAY + SECOND, 1)):
        manage(world, actions.sweep_programme, actor=SYSTEM, at=at + later)
        assert list(Member.objects.all()) == [named, unread, asked][:left]
    alter(world.lab_team, state="withdrawn")
    actions.sweep_programme(actor=SYSTEM, at=at)
    assert not Member.objects.exists()
