"""A team of the lab…"""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail

from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.kit.policy import Denied, Held, Refused
from tequio.lab.programme import actions, queries, slots
from tequio.lab.programme.models import Mentor, Team
from tequio.lab.queries import waiting_works
from tequio.lab.tests import worlds
from tequio.lab.tests.worlds import browse
from tequio.lab.tests.worlds_programme import join, make_call, make_team
from tequio.people.actions import delete_account
from tequio.people.electoral.models import ElectoralPeriod

AT = datetime(2023, 6, 12, 16, 10, tzinfo=UTC)


@pytest.fixture
def world(db: None) -> Any:
    with clock.frozen(AT):
        world = worlds.build(AT)
        world.team = make_team(world, AT)
        yield world


def admit(world: SimpleNamespace, who: Any, **more: Any) -> None:
    member = join(world.team, who, AT, **more)
    actions.admit_member(member=member, actor=world.citizen, at=AT)
    if member.is_credited:
        actions.review_credit(member=member, name=member.name, actor=world.coordination, at=AT)


def remove(world: SimpleNamespace, whom: Any, by: Any) -> None:
    actions.remove_member(team=world.team, account=whom.user.pk, actor=by, at=AT)


@pytest.mark.postgres
def test_answers_only_a_call_that_is_open_by_the_day_of_its_place(world: SimpleNamespace) -> None:
    call = make_call(world, AT, title="Reto de junio", closes_on=date(2023, 6, 30))
    last = datetime(2023, 7, 1, 5, 59, tzinfo=UTC)
    with clock.frozen(last):
        assert worlds.draft(world, last, Team, world.liaison, title="A tiempo", challenge=call)
    with clock.frozen(last + timedelta(minutes=1)):
        with pytest.raises(Refused):
            worlds.draft(world, last, Team, world.liaison, title="Tarde", challenge=call)
        assert "Formar un equipo" not in browse().get(call.get_absolute_url()).text
    assert [one.title for one in slots.list_open_challenges(world.jurisdiction, date(2030, 1, 1))] == [
        "Datos para tu colonia"
    ]
    with pytest.raises(Refused):
        make_call(world, AT, closes_on=date(2023, 6, 1))


def test_is_not_called_for_during_an_electoral_period(world: SimpleNamespace) -> None:
    days = {"starts_on": date(2023, 6, 1), "ends_on": date(2023, 7, 1)}
    ElectoralPeriod.objects.create(jurisdiction=world.jurisdiction, name="Campañas", **days)
    with pytest.raises(Held):
        make_call(world, AT)


@pytest.mark.slow
def test_shows_its_people_only_to_those_whom_it_admitted(world: SimpleNamespace) -> None:
    team, asker = world.team, browse(world.liaison)
    join(team, world.citizen, AT, name="Fundadora")
    member, roster = join(team, world.liaison, AT, is_credited=True), team.address("roster")
    assert "Fundadora" not in asker.get(roster).text
    assert asker.post(roster, {"step": f"admit:{member.public_id}"}).status_code == 403
    assert (queries.is_of_team(world.liaison, team), queries.list_credits(team)) == (False, [])
    browse(world.citizen).post(roster, {"step": f"admit:{member.public_id}"})
    assert "Fundadora" in asker.get(roster).text
    assert (queries.is_of_team(world.liaison, team), queries.list_credits(team)) == (True, [])
    drain()
    for words, who in (("pide unirse", world.citizen), ("Ya formas parte", world.liaison)):
        assert [one.to for one in mail.outbox if words in one.subject] == [[who.user.email]]


@pytest.mark.slow
def test_names_only_what_the_coordination_read(world: SimpleNamespace) -> None:
    team, roster, staff = world.team, world.team.address("roster"), browse(world.coordination)
    admit(world, world.liaison, is_credited=True)
    key = join(team, world.liaison, AT, name="Yo: Ana", is_credited=True).public_id
    assert browse(world.citizen).post(roster, {"step": f"name:{key}:Yo: Ana"}).status_code == 403
    for step, named, waiting in (
        (f"name:{key}:Cartógrafa", [], 1),
        (f"name:{key}:Yo: Ana", ["Yo: Ana"], 0),
        (f"unname:{key}:Yo: Ana", [], 0),
    ):
        staff.post(roster, {"step": step})
        assert (queries.list_credits(team), waiting_works(world.jurisdiction).count()) == (named, waiting)
    drain()
    assert [one.to for one in mail.outbox if "créditos" in one.subject] == [[world.liaison.user.email]]


@pytest.mark.slow
def test_is_withdrawn_by_its_founder_and_not_by_each_member(world: SimpleNamespace) -> None:
    admit(world, world.liaison)
    url = world.team.address("withdraw_work")
    for who, answer in ((world.liaison, (False, 403)), (world.citizen, (True, 302))):
        theirs = browse(who)
        assert (url in theirs.get(world.team.get_absolute_url()).text, theirs.post(url).status_code) == answer


@pytest.mark.postgres
def test_stops_naming_somebody_at_once_however_they_take_it_back(world: SimpleNamespace) -> None:
    who, url = world.liaison, world.team.get_absolute_url()
    ways: list[Any] = [
        lambda: join(world.team, who, AT),
        lambda: remove(world, who, who),
        lambda: slots.hide_credits_again("lab.credits-renewed", {"subject": world.team.urn, "at": AT.isoformat()}),
        lambda: delete_account(user=who.user, actor=who, at=AT),
    ]
    for take_back in ways:
        admit(world, who, is_credited=True)
        before = browse().get(url)
        assert "Cartógrafa" in before.text
        take_back()
        after = browse().get(url, headers={"if-none-match": before["ETag"]})
        assert (after.status_code, "Cartógrafa" in after.text) == (200, False)


@pytest.mark.slow
@pytest.mark.postgres
def test_invites_by_a_link_that_ends(world: SimpleNamespace) -> None:
    world.team = team = make_team(world, AT, seeks="")
    secret = queries.sign_invitation(actions.renew_invitation(team=team, actor=world.citizen, at=AT), AT)
    for invitation, days in (("", 0), ("ñ", 0), (secret, 15)):
        with pytest.raises(Denied):
            join(team, world.liaison, AT + timedelta(days=days), invitation=invitation)
    assert join(team, world.liaison, AT, invitation=secret).is_admitted
    with pytest.raises(Denied):
        remove(world, world.citizen, world.liaison)
    remove(world, world.liaison, world.citizen)
    with pytest.raises(Denied):
        join(team, world.liaison, AT, invitation=secret)


@pytest.mark.postgres
def test_goes_on_without_its_founder(world: SimpleNamespace) -> None:
    with pytest.raises(Refused):
        remove(world, world.citizen, world.citizen)
    admit(world, world.liaison)
    remove(world, world.citizen, world.citizen)
    url = world.team.address("change_work")
    assert [browse(one).get(url).status_code for one in (world.citizen, world.liaison)] == [403, 200]


@pytest.mark.slow
@pytest.mark.postgres
def test_gets_a_mentor_who_reads_it_and_does_not_write_for_it(world: SimpleNamespace) -> None:
    team, roster, theirs = world.team, world.team.address("roster"), browse(world.monitoring)
    mentor = worlds.publish(world, AT, Mentor, world.monitoring, title="Mapas", programme=team.challenge.programme)
    admit(world, world.liaison)
    assert theirs.post(roster, {"mentor": mentor.pk}).status_code == 403
    browse(world.coordination).post(roster, {"mentor": mentor.pk})
    assert "Cartógrafa" in theirs.get(roster).text
    assert [one.url for one in slots.lead_to_teams(world.monitoring.user)] == [roster]
    assert not queries.is_of_team(world.monitoring, team)
    assert "Cartógrafa" not in theirs.post(roster, {"step": f"release:{mentor.public_id}"}, follow=True).text
    assert "ya no está" in theirs.post(roster, {"step": f"release:{mentor.public_id}"}, follow=True).text


@pytest.mark.slow
def test_keeps_personal_data_as_long_as_the_notice_says(world: SimpleNamespace) -> None:
    admit(world, world.liaison, name="Con crédito", is_credited=True)
    admit(world, world.other_liaison, name="Sin crédito")
    join(world.team, world.monitoring, AT, name="Espera")
    assert queries.export_own_data(world.monitoring.user)["teams"][0]["name"] == "Espera"
    for days, left in ((60, 3), (61, 2), (731, 1)):
        actions.sweep_programme(actor=SYSTEM, at=AT + timedelta(days=days))
        assert [one.name for one in world.team.members.all()] == ["Con crédito", "Sin crédito", "Espera"][:left]
