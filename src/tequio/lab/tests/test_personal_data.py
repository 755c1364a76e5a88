"""What the register erases of authors, members, mentors and those who book."""

from __future__ import annotations

from datetime import UTC, date, datetime, time

import pytest
from django_tasks_db.models import DBTaskResult

from tequio.lab import actions
from tequio.lab.initiatives.models import Initiative
from tequio.lab.models import Work
from tequio.lab.personal import REGISTER
from tequio.lab.programme import actions as programme
from tequio.lab.programme.models import Booking, Mentor
from tequio.lab.stories.models import Story
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds_programme import find_programme, join, make_space, make_team
from tequio.people.tests.rows import reread
from tequio.record.queries import entries_of
from tests.personal_rows import erase_address, find_words

pytestmark = [pytest.mark.django_db, pytest.mark.postgres]
AT = datetime(2023, 6, 12, 16, tzinfo=UTC)
HERS = {"title": "De Zenaida", "summary": "Lo hizo Zenaida.", "credit": "Zenaida"}


def list_facts(work):
    return [one.type.removeprefix("lab.") for one in entries_of(work.urn).order_by("seq")]


def test_her_own_works_go_with_all_their_words_and_the_record_says_so_once():
    world = worlds.build(AT)
    worlds.draft(world, AT, Story, world.citizen, text="Soy Zenaida.", **HERS)
    public = worlds.publish(world, AT, Initiative, world.citizen, sort="application", other_data="Zenaida", **HERS)
    actions.WORKFLOW.change(item=public, values={"outcome": "Zenaida"}, reason="Zenaida", actor=world.citizen, at=AT)
    team = make_team(world, AT, **HERS)
    join(team, world.citizen, AT, name="Zenaida", note="Zenaida")

    assert erase_address(REGISTER, world.citizen.user.email, AT) == ["works"] * 3
    REGISTER[0].erase(Work.objects.get(pk=public.pk), AT)

    assert (find_words("Zenaida"), Story.objects.count(), reread(team).is_withdrawn) == ([], 0, True)
    assert list_facts(public) == ["work-published", "credit-erased", "work-withdrawn"]
    assert worlds.browse().get(public.get_absolute_url()).status_code in (200, 410)


def test_a_team_of_others_stays_without_its_founder_its_mentor_or_a_member():
    world = worlds.build(AT)
    team = make_team(world, AT, credit="Zenaida")
    for who, name in ((world.liaison, "Otra"), (world.other_liaison, "Zenaida")):
        programme.admit_member(member=join(team, who, AT, name=name), actor=world.citizen, at=AT)
    mentor = worlds.publish(world, AT, Mentor, world.civil_society, programme=find_programme(world, AT), **HERS)
    programme.assign_mentor(team=team, mentor=mentor, actor=world.coordination, at=AT)
    mails = DBTaskResult.objects.count()

    gone = (world.citizen, world.other_liaison, world.civil_society)
    assert [erase_address(REGISTER, one.user.email, AT) for one in gone] == [["works"], ["team-members"], ["works"]]

    team = reread(team)
    assert (team.stands, team.title, team.members.get().name) == (True, "Las del agua", "Otra")
    assert (find_words("Zenaida"), team.mentors.count(), DBTaskResult.objects.count()) == ([], 0, mails)
    assert "credit-erased" in list_facts(team)


def test_whoever_sent_the_work_of_her_team_erases_only_that_tie():
    world = worlds.build(AT)
    team = make_team(world, AT)
    programme.admit_member(member=join(team, world.liaison, AT), actor=world.citizen, at=AT)
    actions.WORKFLOW.change(item=team, values={"seeks": "Nadie."}, reason="Ya somos.", actor=world.liaison, at=AT)

    assert erase_address(REGISTER, world.liaison.user.email, AT) == ["sent-works", "team-members"]

    assert (reread(team).stands, reread(team).author) == (True, world.citizen.user)


def test_a_booking_goes_whole_and_frees_its_hours():
    world = worlds.build(AT)
    hours = {"space": make_space(world, AT), "on": date(2023, 6, 13), "starts": time(10), "ends": time(11), "people": 2}
    programme.book_space(**hours, needs="Rampa para Zenaida", actor=world.citizen, at=AT)

    assert erase_address(REGISTER, world.citizen.user.email, AT) == ["bookings"]

    programme.book_space(**hours, actor=world.liaison, at=AT)
    assert (find_words("Zenaida"), Booking.objects.count()) == ([], 1)
