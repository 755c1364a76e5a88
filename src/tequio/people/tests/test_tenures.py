"""Who holds an office on which day, and what becomes of offices and posts when their institution ends."""

from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.urls import reverse

from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.kit.duty import Duty
from tequio.people import actions, events, lists, queries, reactions
from tequio.people.models import Contact, Institution, Invitation, Office, Tenure
from tequio.people.tests import worlds
from tequio.people.tests.facts import stated, traced
from tequio.people.tests.rows import clone, day, listed, put, reread, saved
from tests.refusals import denied, refused


def tenure_of(officer):
    return Tenure.objects.get(user=officer.user, office=officer.office)


def test_two_periods_of_one_office_share_no_day(world, by):
    grant = partial(
        actions.grant_office, user=world.citizen.user, institution=world.institutions.culture, role="liaison", **by
    )
    held = grant(starts_on=day(5), ends_on=day(9))
    assert stated("people.office-granted", "tenure", "starts_on", "ends_on")[-1] == (
        held.public_id,
        "2023-06-17",
        "2023-06-21",
    )
    for period in ({"starts_on": day(9)}, {"ends_on": day(5)}):
        with refused("already holds"):
            grant(**period)
    assert grant(starts_on=day(4), ends_on=day(4)).office == grant(starts_on=day(10)).office == held.office
    assert grant(title=" Enlace suplente ").office.title == "Enlace suplente"
    put(world.institutions.culture, ended_on=day())
    with refused("no longer exists", "institution"):
        grant(title="Enlace de archivo")


def test_the_title_of_an_office_is_corrected_with_a_reason_and_its_holder_stays(world, by):
    office, was = world.liaison.office, world.liaison.office.title
    correct = partial(actions.correct_office, office=office, title="Enlace de Transporte", reason="Errata.", **by)
    actions.invite(institution=office.institution, role=office.role_id, title="Otro", email="a@example.org", **by)
    with denied(""):
        correct(actor=world.liaison)
    for said, words in (({"title": "Otro"}, "already"), ({"title": "a@example.org"}, "never a person")):
        with refused(words, "title"):
            correct(**said)
    with refused("", "reason"):
        correct(reason=" ")

    for _twice in range(2):
        correct()

    assert stated("people.office-corrected", "was", "why") == [(hash_text(was), hash_text("Errata."))]
    assert tenure_of(world.liaison).office.title == "Enlace de Transporte"
    put(office.institution, is_listed=False)
    correct(title="Enlace de Movilidad", reason="")
    assert (len(stated("people.office-corrected", "why")), len(reread(office).corrections)) == (1, 1)
    assert reread(office).title == "Enlace de Movilidad"


@pytest.mark.slow
def test_the_page_of_an_institution_says_what_an_office_was_called(world, client):
    office, slug = world.liaison.office, world.jurisdiction.slug
    address = reverse("people:correct_office", args=[slug, office.public_id])
    client.force_login(world.coordination.user)
    assert address in client.get(reverse("people:people", args=[slug])).text
    assert client.post(address, {"title": "Enlace de Transporte", "reason": "Fue una errata."}).status_code == 302
    client.logout()
    public = client.get(office.institution.get_absolute_url()).text
    assert all(one in public for one in ("Enlace de Transporte", office.title, "Fue una errata."))


def test_a_tenure_counts_on_its_last_day_and_not_on_the_day_it_is_cut(world, at):
    held, user, culture = tenure_of(world.liaison), world.liaison.user, world.institutions.culture
    for ends, cut, holds, runs in (
        (day(), None, 1, 1),
        (day(-1), None, 0, 0),
        (None, day(), 0, 0),
        (None, day(1), 1, 0),
    ):
        put(held, starts_on=day(-9), ends_on=ends, cut_on=cut)
        assert queries.tenures_of(user, on=day()) == queries.tenures_at(user, at) == [held] * holds
        assert (
            queries.running_tenures_of(user, at) == list(queries.running_tenures_in(culture, on=day())) == [held] * runs
        )
    clone(held, cut_on=day(-3))
    assert [queries.last_left(one.office) for one in (world.liaison, world.monitoring)] == [held, None]


def test_an_office_ends_until_its_last_day_and_its_successor_is_invited_to_the_same(world, by, at):
    held, office = put(tenure_of(world.liaison), ends_on=day()), put(world.liaison.office, title="Enlace de datos")
    end = partial(actions.end_office, tenure=held, reason="Se va.", **by)
    with refused("already ended"):
        end(at=at + timedelta(1))
    with refused("the person who is leaving", "successor"):
        end(successor=held.user.email.upper())
    end(successor="sigue@example.org")
    assert saved(Invitation.objects.get(), "office", "email") == (office, "sigue@example.org")
    assert stated("people.office-ended", "office", "role", "institution", "ended_on") == [
        (office.urn, "liaison", office.institution.urn, "2023-06-12")
    ]


def test_a_coordination_to_come_or_of_another_place_does_not_relieve_the_last(world, other, by):
    own = tenure_of(world.coordination)
    coming = clone(own, user=world.citizen.user, starts_on=day(1))
    with refused("only coordination"):
        actions.end_office(tenure=own, reason="", **by)
    put(own, cut_on=day())
    assert actions.end_office(tenure=coming, reason="", **by).cut_on == day()


def test_an_invitation_keeps_its_first_day_and_its_seat_until_it_is_taken(world, other, by, at):
    user, last = world.citizen.user, at + timedelta(14)
    sent = actions.invite(
        institution=world.institutions.culture, role="liaison", email=user.email, starts_on=day(3), **by
    )
    for when, is_open in ((last - timedelta(seconds=1), True), (last, False)):
        assert sent.is_open(at=when) is Invitation.objects.open(at=when).exists() is is_open
    actions.resend_invitation(invitation=sent, actor=SYSTEM, at=at + timedelta(1))
    assert saved(sent, "invited_at", "expires_at") == (at, at + timedelta(15))
    seats = partial(queries.seats_of, world.jurisdiction, on=day(), text="CULTURA")
    assert [one.emails for one in seats()] == [[world.liaison.user.email, user.email]]
    assert actions.accept_invitation(invitation=sent, password=None, actor=world.citizen, at=at).starts_on == day(3)
    assert [one.emails for one in seats()] == [[world.liaison.user.email]]
    assert not reread(sent).is_open(at=at)
    with denied("already accepted"):
        actions.withdraw_invitation(invitation=sent, **by)


def test_mails_tell_of_an_invitation_that_stands_and_of_an_office_that_ended(world, by, that_day, monkeypatch):
    monkeypatch.setattr(reactions, "queue_letter", queue := Mock())
    held = actions.end_office(
        tenure=tenure_of(world.liaison), reason="Cambió de área.", successor="sigue@example.org", **by
    )
    sent = Invitation.objects.get()
    for one in (sent, clone(sent, withdrawn_at=that_day), Invitation()):
        reactions.send_invitation(SimpleNamespace(data={"invitation": one.public_id}))
    for one in (held, Tenure()):
        reactions.tell_office_ended(SimpleNamespace(data={"tenure": one.public_id}))
    invited, ended = (one.args[0] for one in queue.call_args_list)
    assert (invited.to, ended.to) == ("sigue@example.org", held.user.email)
    assert queue.call_args_list[0].kwargs == {"is_asked": True, "until": sent.expires_at}
    assert queries.invitation_by_token(invited.text.split("/invitacion/")[1].split("/")[0]) == sent
    assert "Cambió de área." in ended.text
    assert (
        reactions.REACTIONS[events.InvitationMade]
        == reactions.REACTIONS[events.InvitationResent]
        == [reactions.send_invitation]
    )


def test_the_last_main_successor_answers_and_every_successor_knows_its_predecessors(world, other, by):
    last, old, main, lesser, apart = vars(world.institutions).values()
    end = partial(actions.end_institution, institution=old, day=day(-1), **by)
    with refused("same directory", "successor"):
        end(successors=[main, other.institutions.culture])
    with refused("no longer exists"):
        end(successors=[clone(apart, name="Unida", merged_into=apart)])
    with denied("Only the coordination"):
        end(successors=[main], actor=world.liaison)
    end(successors=[main, lesser])
    assert stated("people.institution-ended", "institution", "ended_on", "successor", "successors") == [
        (old.urn, "2023-06-11", main.urn, [main.urn, lesser.urn])
    ]
    assert listed(lists.INSTITUTIONS, reread(old), "ended_on", "successor") == (day(-1), main.urn)
    end(institution=main, successors=[last])
    assert queries.answering_today(clone(old, name="Otra", merged_into=reread(old))) == last
    assert [queries.predecessors_of(one) for one in (last, lesser, old)] == [{old.pk, main.pk}, {old.pk}, set()]
    assert [queries.is_in_succession(reread(one)) for one in (old, lesser, apart)] == [True, True, False]
    for named in (old, old.pk):
        assert set(Institution.objects.existing(named)) & {old, main, last} == {old, last}
    assert set(Office.objects.all()) - set(Office.objects.existing(world.liaison.office.pk)) == {
        world.other_liaison.office
    }


def test_a_post_ends_on_the_eve_and_goes_on_in_the_successor_without_its_contacts(world, other, by):
    post, heir = put(world.post, level="Mando", starts_on=day(2)), world.institutions.participation
    put(post.contacts.get(kind="email"), ends_on=day(-5))
    put(post.contacts.get(kind="name"), ends_on=day())
    go_on = partial(actions.continue_post, post=post, successor=heir, day=day(), **by)
    new = go_on()
    assert saved(new, "institution", "label", "level", "starts_on", "is_listed") == (
        heir,
        post.label,
        "Mando",
        day(),
        True,
    )
    assert saved(post, "starts_on", "ends_on") == (day(-1), day(-1))
    assert [one.ends_on for one in Contact.objects.exclude(ends_on=None).order_by("kind")] == [
        day(-5),
        day(-1),
        day(-1),
    ]
    put(post, starts_on=day(-9), ends_on=day(-4), is_listed=False)
    for ended, ends in ((day(-1), None), (day(), day())):
        put(new, ends_on=ended)
        assert saved(go_on(), "pk", "ends_on", "is_listed") == (new.pk, ends, True)
    assert saved(post, "starts_on", "ends_on") == (day(-9), day(-4))
    assert not go_on(successor=world.institutions.monitoring).is_listed


def test_offices_close_with_their_institution_but_the_place_keeps_a_coordination(world, by, at):
    old, heir, chief = world.institutions.coordination, world.institutions.culture, world.coordination.user
    second = worlds.officer(heir, "coordination", "segunda@example.org", at)
    assert queries.caretakers_of(old, on=day()) == []
    for is_active, ends_on in ((False, None), (True, day(9))):
        put(second.user, is_active=is_active)
        put(tenure_of(second), ends_on=ends_on)
        assert queries.caretakers_of(old, on=day()) == [chief]
    sent = [actions.invite(institution=one, role="liaison", email="a@example.org", **by) for one in (old, heir)]
    actions.close_offices(institution=old, **by)
    assert traced(old, "people.offices-closed") == []
    actions.close_offices(institution=put(old, ended_on=day(), successor=heir), **by)
    assert [(one.office.institution, one.office.role_id) for one in queries.tenures_at(chief, at)] == [
        (heir, "coordination")
    ]
    assert [saved(one, "withdrawn_at", "email") for one in sent] == [(at, ""), (None, "a@example.org")]
    assert traced(old, "people.offices-closed", "caretakers") == [1]


def test_duties_are_told_once_and_by_their_day(at, monkeypatch):
    owed = [Duty(uid, "", "", "", due) for uid, due in (("a", None), ("b", day(2)), ("c", day(1)))]
    monkeypatch.setattr(queries.duties, "_fillers", [lambda *_: owed, lambda *_: owed[:1]])
    assert queries.duties_of(None, at) == owed[::-1]
