"""A registration is corrected, and four people are four attendees with four certificates however often they came."""

from __future__ import annotations

from functools import partial

import pytest
from django.urls import reverse
from lxml import html

from tequio.gatherings.registration import actions as door
from tequio.gatherings.registration import queries
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.registration.queries import doubles
from tequio.gatherings.tests.worlds_forum import browser, enlist, offer, register
from tequio.kit import clock
from tequio.people.tests.rows import read_columns
from tequio.record import queries as record
from tequio.training.certificates.actions import issue_certificates
from tequio.training.certificates.queries.verifying import seal_name
from tequio.training.invitations.models import Invitee
from tequio.training.seating.actions import arrange_tables
from tequio.training.tests import worlds
from tequio.training.tests.worlds_classroom import read_letters
from tests.refusals import denied, refused

pytestmark = pytest.mark.postgres
NAMES = ("Jose Peres", "Ana Luisa Garza", "Fulana Núñez", "Mengano Ruiz")


@pytest.fixture
def world(db, at):
    with clock.frozen(at):
        world = worlds.nuevo_leon(at)
        world.by, world.workshop = {"actor": world.coordination, "at": at}, worlds.announced(world, at)
        world.met = world.workshop.gathering
        world.list = offer(world, world.met, at)
        world.people, world.tokens = zip(
            *(register(world.list, at, n, name=one) for n, one in enumerate(NAMES)), strict=True
        )
        yield world


def come(world, *walk_ins):
    for one in world.people:
        door.check_in(registration=one, table=None, **world.by)
    return [door.admit_walk_in(seating=world.list, values={"name": one}, **world.by) for one in walk_ins]


def list_valid(world):
    return list(world.workshop.certificates.filter(revoked_for="").values_list("name", flat=True))


def test_names_are_alike_by_accents_case_order_a_letter_or_a_surname_less(world):
    same = ["JOSÉ PÉREZ", "Perez, Jose", "Jsoe Peres", "Josue Perex", "José de Pérez García"]
    others = ["José", "Juan Pérez", "José Paredes", "Ana Pérez"]
    assert [one for one in same + others if doubles.are_alike(one, NAMES[0])] == same
    for name in same + others:
        [new] = enlist(world.list, name=name, email="")
        found = {key: [one.name for one in alike] for key, alike in doubles.find_doubles(world.met).items()}
        assert found == ({world.people[0].public_id: [name], new.public_id: [NAMES[0]]} if name in same else {})
        new.delete()
    [sharing] = enlist(world.list, name="Pepe", email=world.people[0].email)
    assert doubles.count_doubles(world.met) == 2
    door.tell_apart(one=sharing, other=world.people[0], **world.by)
    assert doubles.count_doubles(world.met) == 0


@pytest.mark.slow
def test_the_door_finds_a_misspelt_name_and_asks_before_it_is_written_down_again(world):
    client, url = browser(world.coordination), world.met.address("walk_in")
    assert NAMES[0] in client.get(world.met.address("door"), {"q": "José Pérez"}).text

    asked = worlds.send_form(client, url, name="José Pérez")

    assert (f"?q={world.people[0].code}" in asked.text, world.list.registrations.count()) == (True, 4)
    (form,) = html.fromstring(asked.text).xpath("//main//form")
    client.post(url, dict(form.form_values()) | {form.xpath(".//input[starts-with(@name, 'sure_')]/@name")[0]: "on"})
    assert world.list.registrations.count() == 5
    for name in ("door", "training:certificates"):
        assert "los 2 registros" in client.get(world.met.address(name)).text
    assert client.get(world.met.address("door_list")).text.count("Quizá repetido") == 2


@pytest.mark.slow
def test_six_arrivals_with_six_certificates_are_joined_into_four(world):
    jose, ana = come(world, "José Pérez", "garza ana")
    issue_certificates(workshop=world.workshop, **world.by)
    client = browser(world.coordination)
    read_letters("")
    for right in (jose, world.people[1]):
        listed = html.fromstring(client.get(world.met.address("door"), {"ver": "repetidos"}).text)
        url = listed.xpath(f"//a[contains(@href, '/{right.public_id}/unir/')]/@href")[0]
        assert all(said in client.get(url).text for said in ("Tienen 2 constancias", "la asistencia pasa de"))
        worlds.send_form(client, url, right=right.public_id)

    assert queries.count_attendance(world.met).total == 4
    assert list_valid(world) == [NAMES[1], NAMES[2], "José Pérez", NAMES[3]]
    assert read_columns(world.people[0], "name email standing") == ("José Pérez", "vecina0@nl.example", "placed")
    assert ["revoc" in one.subject for one in read_letters("")] == [True, False] * 2
    assert 'name="again"' not in client.get(world.workshop.address("certificates")).text
    assert list(queries.search_list(world.list, ana.spoken_code)) == [world.people[1]]
    note = {"key": "k" * 10, "code": ana.code, "name": ana.name, "is_undone": False}
    assert (door.take_notes(seating=world.list, notes=[note], **world.by), world.list.registrations.count()) == ([], 4)


def test_a_join_loses_no_arrival_seat_invitation_or_need_and_frees_a_place(world, at):
    first, (second, token) = world.people[0], register(world.list, at, 7, name="José Pérez", needs="Rampa", sex="men")
    waiting, _token = register(world.list, at, 8)
    invitee = Invitee.objects.create(seating=world.list, email=second.email, registration=second)
    door.check_in(registration=second, table=None, **world.by)
    arrange_tables(workshop=world.workshop, crowd="arrived", **world.by)
    with denied("Only coordination"):
        door.join_doubles(right=second, wrong=first, actor=world.liaison, at=at)
    with refused("two registrations"):
        door.join_doubles(right=first, wrong=first, **world.by)

    kept = door.join_doubles(right=second, wrong=first, **world.by)

    assert read_columns(first, "email needs sex has_arrived") == (second.email, "Rampa", "men", True)
    assert (list(queries.find_seats(world.list)), read_columns(invitee, "registration_id")) == ([kept.pk], kept.pk)
    assert [queries.registration_by_token(one, world.jurisdiction) for one in (token, world.tokens[0])] == [kept, None]
    assert read_columns(waiting, "standing") == "placed"
    with refused("cancelled or erased"):
        door.join_doubles(right=second, wrong=first, **world.by)


@pytest.mark.slow
def test_after_the_report_a_join_moves_no_public_count_and_leads_to_its_correction(world, at):
    (jose,) = come(world, "José Pérez")
    worlds.report(world, world.workshop, at)
    jose = Registration.objects.get(pk=jose.pk)

    door.join_doubles(right=jose, wrong=Registration.objects.get(pk=world.people[0].pk), **world.by)

    assert queries.count_attendance(world.met).total == 5
    assert len(issue_certificates(workshop=world.workshop, **world.by)) == 4
    page = browser(world.coordination).get(world.met.address("door")).text
    assert ("ya se unieron: 1" in page, world.met.address("report") in page) == (True, True)


@pytest.mark.slow
def test_a_person_corrects_name_and_address_and_the_wrong_address_loses_its_link(world, client):
    ticket = reverse("gatherings:ticket", args=[world.jurisdiction.slug, world.tokens[0]])
    Registration.objects.filter(pk=world.people[0].pk).update(sex="men")
    assert f'href="{ticket}corregir/"' in client.get(ticket).text
    read_letters("")

    page = worlds.send_form(client, f"{ticket}corregir/", name="José Pérez", email="Jose@nl.example")

    assert (page.status_code, "José Pérez" in page.text, client.get(ticket).status_code) == (200, True, 404)
    assert read_columns(world.people[0], "code standing sex") == (world.people[0].code, "placed", "men")
    assert [one.to for one in read_letters("")] == [["jose@nl.example"]]


def test_a_certificate_follows_the_name_but_its_holder_cannot_hand_it_on(world, at):
    come(world)
    issue_certificates(workshop=world.workshop, **world.by)
    person = world.people[0]

    def correct(name, **by):
        door.correct_registration(registration=person, values={"name": name, "email": person.email}, **by)

    own = partial(correct, has_link=True, actor=worlds.STRANGER, at=at)
    with denied("Only coordination"):
        correct("José Pérez", actor=worlds.STRANGER, at=at)
    with refused("ask the organisers", "name"):
        own("Zutano López")
    own("Jose Perez")
    own("José Pérez")
    with refused("ask the organisers", "name"):
        own("Josué Pérez")
    assert "José Pérez" in list_valid(world)
    correct("Zutano López", **world.by)

    fact = record.feed().filter(subject=world.met.urn)[0].stated
    assert fact.data["seal"] == seal_name(person.certificates.get().code, "Zutano López")
