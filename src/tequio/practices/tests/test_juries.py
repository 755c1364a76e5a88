"""Before a jury scores,…"""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.jobs.worker import drain
from tequio.kit.clock import now
from tequio.kit.policy import Denied, Refused
from tequio.people.models import User
from tequio.people.tests import worlds as people
from tequio.people.vocab import INVITATION_DAYS
from tequio.practices.applications.policies import can_read_application
from tequio.practices.juries import actions, policies, queries, slots
from tequio.practices.juries.models import Jury
from tequio.practices.scoring import actions as scoring
from tequio.practices.scoring.models import Scorecard
from tequio.practices.scoring.queries import find_expired_juries
from tequio.practices.scoring.tasks import erase_past_jurors
from tequio.practices.tests import worlds as calls
from tequio.practices.tests import worlds_scoring as worlds
from tequio.practices.tests.worlds_scoring import enter, reread
from tequio.record.queries import entries_of

pytestmark = pytest.mark.django_db


@pytest.mark.postgres
def test_an_outsider_takes_a_seat_by_mail_and_gets_no_other_power(
    client: Client, at: datetime, mailoutbox: list[Any]
) -> None:
    world = people.nuevo_leon(at)
    call, chief = calls.published(world, at, jury_by=at.date() + timedelta(days=20)), enter(world.coordination)
    rules = {"scores_due": now().date() + timedelta(days=9), "least_scores": 1, "outlier_points": 20}
    rules |= {"tie_days": 3, "stalled_days": 30}
    url = chief.post(reverse("practices:form_jury", args=["nl", call.public_id]), rules)["Location"]
    jury = Jury.objects.get()
    assert chief.post(jury.address("publish")).status_code == 422
    seat = {"institution": world.institutions.coordination.public_id, "email": " Nueva@Fuera.example"}
    assert chief.post(jury.address("add"), seat | {"post": "nueva@fuera.example"}).status_code == 422
    assert [chief.post(jury.address("add"), seat).status_code for _twice in range(2)] == [302, 422]
    drain()
    (link,) = re.findall(r"/nl/reconocimientos/invitacion/\S+", mailoutbox[-1].body)

    assert client.get(url).status_code == 404
    assert chief.post(link, {"password": "tres tortugas verdes"}).status_code == 403
    assert client.post(link, {"password": "corta"}).status_code == 422
    assert client.post(link, {"password": "tres tortugas verdes"})["Location"] == url
    assert client.get(link).status_code == 404
    assert url in client.get(reverse("portal:desk"), follow=True).text
    assert not User.objects.get(email="nueva@fuera.example").tenures.exists()
    assert client.post(jury.address("publish")).status_code == 403  # though she sits for the convener
    assert [one.due for one in slots.list_juries_owed(world.coordination, at)] == [call.jury_by]

    chief.post(jury.address("publish"))
    public = Client().get(url).text
    assert "Secretaría de Gobierno Abierto" in public
    assert "fuera.example" not in public + Client().get(jury.address("text")).text
    assert slots.list_juries_owed(world.coordination, at) == []


@pytest.mark.postgres
def test_whoever_is_replaced_takes_their_drafts_along(at: datetime) -> None:
    world = worlds.nearly_in(at)
    seat, newcomer = world.jury.seats.all()[0], worlds.outsider("nueva", at)
    replace = partial(actions.replace_juror, seat=seat, actor=world.coordination, at=at)
    for email, reason in (("nueva@jurado.example", " "), (world.jurors[1].user.email, "Cambio.")):
        with pytest.raises(Refused):
            replace(email=email, reason=reason)
    seat = replace(email="nueva@jurado.example", reason="Cambió de empleo.")
    with pytest.raises(Denied, match="invitación"):
        worlds.accept(seat, newcomer, at + timedelta(days=INVITATION_DAYS))
    worlds.accept(seat, newcomer, at)

    assert not Scorecard.objects.filter(member__seat=seat).exists()
    assert enter(world.jurors[0]).get(world.jury.address("ballot")).status_code == 403
    assert "Cambió de empleo." in Client().get(world.jury.get_absolute_url()).text


@pytest.mark.slow
def test_it_approves_its_own_rubric_which_then_is_frozen(at: datetime) -> None:
    world = worlds.seated(at)
    jury, (one, two, three, four) = world.jury, map(enter, world.jurors)
    rubric = {"criteria": "Impacto: 60 %\r\nAlcance\t40", "best_mark": "5"}
    assert enter(world.coordination).post(jury.address("rubric"), rubric).status_code == 403
    one.post(jury.address("conflicts"), {"is_whole": "on"})
    assert one.get(jury.address("ballot")).status_code == 403
    one.post(jury.address("rubric"), rubric | {"best_mark": "3"})
    two.post(jury.address("vote", 1), {"aye": 1})
    one.post(jury.address("rubric"), rubric)  # no vote for the first passes to this one
    for who, number, vote in ((two, 1, "aye"), (three, 2, "aye"), (three, 2, "aye"), (four, 2, "nay")):
        who.post(jury.address("vote", number), {vote: 1})
    assert reread(jury).rubric == {}

    two.post(jury.address("vote", 2), {"aye": 1})

    approved = reread(jury).rubric
    assert approved["criteria"] == [{"name": "Impacto", "weight": 60}, {"name": "Alcance", "weight": 40}]
    assert (approved["best_mark"], approved["version"], len(approved["for"]), len(approved["against"])) == (5, 2, 3, 1)
    assert one.post(jury.address("rubric"), rubric).status_code == 403
    assert [who.get(jury.address("ballot")).status_code for who in (one, two)] == [200, 403]  # two declared nothing yet
    for values in ({"quorum": 1}, {"least_scores": 1}, {"scores_due": jury.scores_due - timedelta(days=1)}):
        with pytest.raises(Refused):
            actions.set_jury_rules(call=world.call, values=values, reason="Prisa.", actor=world.coordination, at=at)


@pytest.mark.slow
@pytest.mark.postgres
def test_nobody_gets_their_own_their_institutions_or_what_they_declared(at: datetime) -> None:
    world = calls.closed_call(at)
    bodies, found = world.institutions, world.applications
    colleague = people.officer(bodies.culture, "liaison", "colega@nl.example", at)
    seats = {
        bodies.culture: worlds.outsider("una", at),
        bodies.monitoring: world.citizen,
        bodies.participation: colleague,
    }
    jury = worlds.prepare(worlds.form_jury(world, world.call, at, seats), list(seats.values()), at)
    said = {"conflicts": found[4].public_id, "is_whole": "on"}
    assert enter(colleague).post(jury.address("conflicts"), said).status_code == 422
    enter(colleague).post(jury.address("conflicts"), said | {"explanation": "La asesoré."})
    jury = reread(jury)

    barred = [[one.number for one in found if not policies.is_impartial(who, jury, one)] for who in seats.values()]

    assert barred == [[1], [2], [1, 5]]
    assert not policies.is_impartial(world.coordination, jury, found[3])
    assert [bool(can_read_application(colleague, one)) for one in found[3:5]] == [True, False]
    assert "La asesoré." not in Client().get(jury.get_absolute_url()).text
    assert not entries_of(jury.urn).filter(actor=colleague.handle).exists()
    worlds.seal(jury, list(seats.values()), at)
    with pytest.raises(Denied, match="P-0001"):
        scoring.reveal_ballots(jury=jury, actor=colleague, at=at)
    actions.add_seat(
        jury=jury,
        institution=bodies.civil_society,
        email="mas@jurado.example",
        reason="Faltan.",
        actor=world.coordination,
        at=at,
    )
    assert not policies.can_add_seat(world.coordination, reread(jury))


def test_an_absence_waits_for_the_last_day_and_keeps_the_quorum(at: datetime) -> None:
    world = worlds.scoring(at)
    seats, late = world.jury.seats.all(), at + timedelta(days=11)
    note = partial(actions.note_absence, reason="No respondió.")
    for actor, when in ((world.coordination, late - timedelta(days=1)), (world.jurors[1], late)):
        with pytest.raises(Denied):
            note(seat=seats[0], actor=actor, at=when)
    note(seat=seats[0], actor=world.coordination, at=late)
    with pytest.raises(Refused, match="quórum"):
        note(seat=seats[1], actor=world.coordination, at=late)

    worlds.seal(world.jury, world.jurors[:1], late)

    assert not reread(world.jury).seats.all()[0].is_absent
    assert note(seat=seats[1], actor=world.jurors[1], at=late).is_absent


@pytest.mark.postgres
def test_jurors_are_promised_to_be_forgotten_and_are(at: datetime) -> None:
    world = worlds.revealed(at)
    assert not find_expired_juries(at + timedelta(days=375)).exists()

    erase_past_jurors.call()

    assert queries.member_of(world.jurors[0], reread(world.jury)) is None
    assert set(Scorecard.objects.values_list("for_jury", "for_applicant")) == {("", worlds.REASON)}
    assert not find_expired_juries(now()).exists()
