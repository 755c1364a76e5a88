"""Each invitee is known by their address, written to once, and counted after their erasure."""

from __future__ import annotations

from dataclasses import astuple
from functools import partial
from types import SimpleNamespace

import pytest
from django.core import mail

from tequio.gatherings.registration import actions as door
from tequio.gatherings.registration.models import Registration
from tequio.gatherings.tests.worlds_forum import register
from tequio.kit import clock
from tequio.kit.policy import Denied
from tequio.people import actions as people
from tequio.people.models import Contact
from tequio.people.queries import InstitutionNames
from tequio.people.tests.facts import traces
from tequio.people.tests.rows import DAY, alter, read_columns
from tequio.training.invitations import actions, exports, forms, imports, queries
from tequio.training.invitations.actions import _letters, invitees
from tequio.training.invitations.models import Invitee
from tequio.training.invitations.queries import Mapped
from tequio.training.invitations.views import show_invitees
from tequio.training.tests import worlds
from tequio.training.tests.worlds_school import asking, context_of, manage, school
from tests.refusals import denied, refused


@pytest.fixture
def world(db, at):
    world = school(at)
    with clock.frozen(at):
        yield world


def invite(world, letters, **told):
    listed = [Mapped(f"{one}@example.org", f"Núñez {one}", **told) for one in letters]
    actions.map_people(seating=world.later_list, people=listed, **world.by)
    return [world.later_list.invitees.get(email=one.email) for one in listed]


def test_an_address_that_is_listed_is_corrected_and_counts_once(world, monkeypatch):
    monkeypatch.setattr(invitees, "MOST_INVITEES", 2)
    Invitee.objects.create(seating=world.later_list)
    (first,) = invite(world, "a", institution="Agua", profile="TI")
    again = [Mapped("a@example.org", institution="Salud"), Mapped("g@example.org")]
    assert manage(world, actions.map_people, seating=world.later_list, people=again) == 1
    assert read_columns(first, "name institution profile") == ("Núñez a", "Salud", "TI")
    assert Invitee.objects.get(registration=world.guest).email == "g@example.org"
    assert traces(world.later, "training.people-mapped") == [{"people": 1}, {"people": 2}]
    with refused("at most 2 people"):
        invite(world, "b")
    manage(world, actions.remove_invitee, invitee=first)
    assert (Invitee.objects.count(), traces(world.later, "training.invitees-erased")) == (2, [{"people": 1}])


def test_the_silent_are_invited_once_and_reminded_once_on_a_later_day(world, at, monkeypatch):
    monkeypatch.setattr(invitees, "mail_invitee", SimpleNamespace(enqueue=_letters.mail_invitee.call))
    silent, erased, registered = invite(world, "abg")
    alter(erased, email="")
    shown = context_of(show_invitees, asking(world, world.coordination), world.later.public_id)
    assert (list(shown["people"]), shown["to_invite"], shown["to_remind"]) == ([silent, registered], 1, 0)
    send = partial(actions.send_invitations, seating=world.later_list, **world.by)
    assert [manage(world, send), send(), send(is_reminder=True)] == [1, 0, 0]
    assert [send(is_reminder=True, at=at + n * DAY) for n in (1, 5)] == [1, 0]
    assert read_columns(silent, "invited_on reminded_on") == (at.date(), at.date() + DAY)
    assert traces(world.later, "training.invitations-sent") == [
        {"people": 1, "is_reminder": one} for one in (False, True)
    ]
    with denied("Registration is closed"):
        send(at=at + 6 * DAY)
    for one, days in ((erased, 0), (registered, 0), (silent, 6)):
        with clock.frozen(at + days * DAY):
            _letters.mail_invitee.call(one.pk, False)
    first, second = mail.outbox
    assert (first.to, second.to, first.subject == second.subject) == ([silent.email], [silent.email], False)
    assert all(f"/{way}/{queries.sign_invitation(silent)}/" in first.body for way in ("inscripcion", "no-voy"))


def test_a_newcomer_is_known_by_address_else_by_link_else_by_name_and_institution(world, at):
    listed = [*invite(world, "abc", institution="Agua"), *invite(world, "d")]
    token = queries.sign_invitation(listed[1])

    def join(token="", **said):
        person = Registration.objects.create(seating=world.later_list, standing="placed", **said)
        actions.match_newcomer(person=person, token=token, **world.by)
        return [one.email[0] for one in Invitee.objects.filter(registration=person)]

    namesake = {"plain_name": "nunez c", "other_institution": "Agua"}
    assert join(plain_name="nunez c", other_institution="Salud") == join(plain_name="nunez d") == []
    assert join(plain_name="otra", other_institution="Agua") == []
    assert [join(token, email="a@example.org"), join(token, **namesake), join(token), join(**namesake)] == [
        ["a"],
        ["b"],
        [],
        ["c"],
    ]
    person, _token = register(world.later_list, at, 1, email="d@example.org")
    assert traces(world.later, "training.invitee-registered") == [{"invitee": one.public_id} for one in listed]
    door.cancel_registration(registration=person, has_link=True, actor=worlds.STRANGER, at=at)
    assert list(Invitee.objects.filter(email="", has_declined=True)) == [listed[3]]


def test_a_link_fills_the_form_until_its_invitee_is_erased(world, at, client):
    culture, seating = world.institutions.culture, world.later_list
    first, second = invite(world, "ab", institution=culture.name, profile="TI")
    token, known = queries.sign_invitation(first), {"name": "Núñez a", "email": "a@example.org"}
    assert queries.prefill_registration(seating, token) == known | {"institution": culture.public_id}
    alter(culture, is_listed=False)
    assert queries.prefill_registration(seating, token) == known | {"other_institution": culture.name}
    assert queries.invitee_by_token(world.class_list, token) is queries.invitee_by_token(seating, token[:-1]) is None
    with pytest.raises(Denied):
        actions.erase_invitees(seating=seating, actor=worlds.STRANGER, at=at)
    client.post(f"{world.later.address('workshop')}no-voy/{token}/")
    assert queries.prefill_registration(seating, token) is None
    door.erase_names(seating=seating, actor=world.coordination, at=at + 6 * DAY)
    assert [read_columns(one, "name email institution profile has_declined") for one in (first, second)] == [
        ("", "", "", "TI", True),
        ("", "", "", "TI", False),
    ]
    assert traces(world.later, "training.invitees-erased") == [{"people": 1}] * 2


def test_replies_are_counted_by_profile_and_the_erased_are_only_counted(at):
    make = partial(Invitee, email="a@example.org", profile="TI", invited_on=at.date())
    listed = [
        make(invited_on=None),
        make(name="Núñez"),
        make(registration=Registration()),
        make(registration=Registration(has_arrived=True), profile="Archivo"),
        make(email="", has_declined=True),
    ]
    assert [one.reply for one in listed] == ["mapped", "silent", "registered", "came", "declined"]
    assert [
        [row[step] for step in ("mapped", "invited", "registered", "came")]
        for _name, row in queries.count_replies(listed)
    ] == [[1, 1, 1, 1], [4, 3, 1, 0], [5, 4, 2, 1]]
    assert [one["reply"] for one in exports.list_replies(listed)] == ["mapped", "silent", "registered", "came"]
    for asked, shown in (({}, listed[:4]), ({"q": "nunez"}, [listed[1]]), ({"ver": "came"}, [listed[3]])):
        assert list(filter(forms.InviteeFilter(asked).admits, listed)) == shown


def test_the_directory_gives_the_addresses_in_use_of_the_posts_in_use(world, at):
    today, post = at.date(), world.post

    def find(place=world.jurisdiction, on=today, word="datos"):
        return [one.name for one in queries.map_directory(place, on, {"TI": [word]}, public_only=False)]

    assert find(world.elsewhere.jurisdiction) == find(word="transparencia") == []
    alter(post.institution, transparency_post=post)
    assert find(word="transparencia") == ["Persona de Prueba"]
    for row in (post, Contact.objects.get(post=post, kind="email")):
        alter(row, ends_on=today)
        assert (len(find()), find(on=today + DAY)) == (1, [])
        alter(row, ends_on=None)
    Contact.objects.filter(post=post, kind="phone").update(kind="name")
    assert find() == [""]
    alter(post, merged_into=people.add_post(institution=post.institution, title="Archivo", **world.by))
    assert find() == []
    manage(world, actions.set_profiles, jurisdiction=world.jurisdiction, profiles={f"P{n}": [] for n in range(20)})
    assert [len(queries.profiles_of(one.jurisdiction)) for one in (world, world.elsewhere)] == [20, 3]


def test_a_profile_is_known_by_its_name_before_a_whole_word():
    profiles = {"Datos": ["TI", "archivo"], "Archivo": []}
    assert [queries.match_profile(one, profiles) for one in ("ARCHIVO", "Jefa de archivo", "Titular")] == [
        "Archivo",
        "Datos",
        "",
    ]


def test_pasted_columns_go_by_their_headings_or_by_what_they_hold(world, at):
    names, culture = InstitutionNames(world.jurisdiction), world.institutions.culture.name

    def read(text):
        reading = imports.Reading(names, {"TI": ["sistemas"], "UT": []})
        reading.read_pasted(text)
        return [astuple(one)[1:] for one in reading.people], reading.skipped, len(reading.problems)

    assert read(f"Jefa de sistemas | {culture.upper()} | 1. Ana | a@example.org") == ([("Ana", culture, "TI")], [], 0)
    assert read("7, Ana, a@example.org, Agua\n12\nLuis") == ([("Ana", "Agua", "")], [3], 0)
    assert read("Lista\nDependencia;Nombre;Correo;Cargo;Perfil\nAgua;Ana;a@example.org;Sistemas;UT;b@example.org") == (
        [("Ana", "Agua", "UT")],
        [],
        0,
    )
    assert read(f"Luis, luis@\nAna\ta@example.org / b@example.org\nAna;a@example.org;{'a' * 300}") == ([], [], 3)
    typed = {"pasted": "a@example.org\nAna;b@example.org;UT", "profile": "Toma de decisiones"}
    form = forms.MappingForm(typed, None, place=world.jurisdiction, actor=world.coordination, on=at.date())
    assert form.is_valid()
    assert [one.profile for one in form.arguments["people"]] == ["Toma de decisiones", "Unidad de transparencia"]
