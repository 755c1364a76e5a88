"""A person sees, downloads, corrects and erases her data by one link, and asks an office for the rest."""

import json
import re
from datetime import date, timedelta

import pytest
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from django.contrib.sessions.models import Session
from django.core import mail
from django.urls import reverse

from tequio.jobs import worker
from tequio.jobs.actions import send_mail
from tequio.jobs.queries import Row
from tequio.kit import clock
from tequio.kit.actor import SYSTEM
from tequio.people import actions as people
from tequio.people.models import Contact, Invitation, Leader, User
from tequio.people.rights import actions, queries, slots, tasks
from tequio.people.rights.events import PersonErased, RightsRulesSet
from tequio.people.rights.models import RightsRequest
from tequio.record import queries as record
from tequio.record.actions import audit
from tequio.record.tasks import deliver

HERS = "ana@correo.example"


def work():
    while deliver():
        pass
    worker.drain()


def note_leader(world, at, value):
    return people.note_leader(
        jurisdiction=world.jurisdiction, municipality="Monterrey", neighbourhood="Centro", name="Ana Quiroz",
        channel="visit", value=value, purpose="Invitarla", consent_text="Acepto.", consent_on=at.date(),
        consent_means="spoken", expires_on=at.date() + timedelta(days=9), actor=world.coordination, at=at,
    )  # fmt: skip


def link(name, at, *more, address=HERS):
    return reverse(f"people:{name}", args=[queries.write_token(address, at), *more])


def ask(world, at, right="opposition"):
    person = queries.find_person(HERS)
    said = {"right": right, "text": "No usen mi foto."}
    return actions.send_request(person=person, jurisdiction=world.jurisdiction, **said, actor=SYSTEM, at=at)


def test_a_known_and_an_unknown_address_get_the_same_answer_and_a_link_that_hides_them(world, client_of, at):
    note_leader(world, at, HERS)

    answers = [client_of(None).post(reverse("people:my_data"), {"email": one}) for one in (HERS, "x@correo.example")]
    work()

    assert {(one.status_code, one["Location"]) for one in answers} == {(302, reverse("people:data_link_sent"))}
    known, unknown = (re.search(r"/privacidad/mis-datos/\S+", one.body)[0] for one in mail.outbox[-2:])
    assert mail.outbox[-2].body.replace(known, "") == mail.outbox[-1].body.replace(unknown, "")
    page = client_of(None).get(known)
    assert ("Ana Quiroz" in page.text, page["Cache-Control"], "ana@" in known) == (True, "private, no-store", False)
    assert "Ana Quiroz" not in client_of(None).get(unknown).text


def test_an_address_gets_three_links_an_hour(world, client_of):
    answers = [client_of(None).post(reverse("people:my_data"), {"email": HERS}).status_code for _ in range(4)]

    assert answers == [302, 302, 302, 429]


def test_a_link_ends_after_a_day_and_a_changed_one_opens_nothing(world, client_of, at):
    url = link("own_data", at)

    assert client_of(None).get(link("own_data", at - timedelta(hours=23))).status_code == 200
    for wrong in (link("own_data", at - timedelta(hours=25)), url[:-9] + "/", reverse("people:own_data", args=["ñ"])):
        assert client_of(None).get(wrong).status_code == 404


@pytest.mark.parametrize(
    ("value", "is_hers"),
    [
        ("ANA@Correo.example", True),
        ("81 5555 0000 o ana@correo.example.", True),
        ("mariana@correo.example", False),
        ("rosa.ana@correo.example", False),
        ("ana@correo.example.mx", False),
    ],
)
def test_only_a_whole_address_is_hers(world, at, value, is_hers):
    note_leader(world, at, value)

    assert bool(queries.find_items(queries.find_person(HERS))) == is_hers


def test_a_mail_alone_does_not_go_around_a_second_step(world, client_of, at):
    user = world.citizen.user
    Authenticator.objects.create(user=user, type="totp", data={})

    for client in (client_of(None), client_of(world.liaison)):
        assert client.get(link("own_data", at, address=user.email)).status_code == 403
        assert client.post(link("erase_data", at, address=user.email), {"sure": "on"}).status_code == 403
    assert client_of(world.citizen).get(link("own_data", at, address=user.email)).status_code == 200


def test_adding_her_address_to_an_account_opens_neither_side_to_the_other(world, client_of, at):
    note_leader(world, at, HERS)
    EmailAddress.objects.create(user=world.citizen.user, email=HERS)

    assert "Ana Quiroz" not in client_of(world.citizen).post(reverse("people:export-account")).text
    assert world.citizen.user.email not in client_of(None).post(link("download_data", at)).text
    client_of(None).post(link("erase_data", at), {"sure": "on"})
    assert [one.email for one in EmailAddress.objects.filter(user=world.citizen.user)] == [world.citizen.user.email]


def test_she_corrects_and_erases_her_own_item_and_nobody_elses(world, client_of, at):
    hers, other = note_leader(world, at, HERS), note_leader(world, at, "otra@correo.example")
    typed = {"name": "Ana Quirós", "municipality": "García", "neighbourhood": "Sur", "value": "x", "purpose": "x"}

    for one in (hers, other):
        client_of(None).post(link("correct_own_item", at, f"leader.{one.pk}"), typed)
    (item,) = client_of(None).post(link("download_data", at)).json()["items"]
    for one in (hers, other):
        client_of(None).post(link("erase_own_item", at, f"leader.{one.pk}"))

    values = {one["column"]: one["value"] for one in item["values"]}
    assert (values["name"], values["value"], values["purpose"]) == ("Ana Quirós", HERS, "Invitarla")
    assert list(Leader.objects.values_list("name", "value")) == [("Ana Quiroz", "otra@correo.example")]
    assert sorted(RightsRequest.objects.values_list("right", "outcome", "email")) == [
        (right, "automatic", "") for right in ("access", "cancellation", "rectification")
    ]


def test_deleting_an_account_erases_all_that_its_address_leads_to(world, client_of, by, at):
    address, client, elsewhere = world.citizen.user.email, client_of(world.citizen), client_of(world.citizen).session
    elsewhere["account_authentication_methods"] = [{"email": address}]
    elsewhere.save()
    note_leader(world, at, address)
    people.invite(institution=world.institutions.monitoring, role="liaison", email=address, **by)
    said = {"to": f"A\n{address.upper()}.", "also": f"x{address}"}
    trace = audit(
        RightsRulesSet(tenant=world.jurisdiction.urn, subject=world.jurisdiction.urn, days=1, after=said), **by
    )
    send_mail.enqueue(to=address.upper(), subject="Hola", text="Hola")

    assert client.post(reverse("people:delete-account"), {"sure": "on"}).status_code == 302

    assert not User.objects.filter(email=address).exists()
    assert [one.count() for one in (Leader.objects, Row.objects, Invitation.objects.filter(email=address))] == [0, 0, 0]
    assert not Session.objects.filter(pk=elsewhere.session_key).exists()
    assert record.trail_of(world.jurisdiction.urn).get(pk=trace.pk).after == {"to": "A\n….", "also": f"x{address}"}
    assert address not in bytes(record.feed(type=PersonErased.name).get().entry).decode()


def test_the_last_coordination_erases_nothing(world, client_of, at):
    note_leader(world, at, world.coordination.user.email)

    answer = client_of(world.coordination).post(reverse("people:delete-account"), {"sure": "on"})

    assert (answer.status_code, Leader.objects.count()) == (422, 1)


def test_erasing_nothing_states_nothing(world, client_of, at):
    client_of(None).post(link("erase_data", at), {"sure": "on"})

    assert not record.feed(type=PersonErased.name).exists()


def test_what_the_office_must_decide_becomes_one_request_which_stays_as_its_proof(world, client_of, by, at):
    Contact.objects.create(post=world.post, kind="email", value=HERS, is_public=True)
    note_leader(world, at, HERS)

    for _twice in range(2):
        client_of(None).post(link("erase_data", at), {"sure": "on"})

    asked = RightsRequest.objects.get(outcome="")
    assert (asked.right, asked.email, world.post.title in asked.text) == ("cancellation", HERS, True)
    assert (Leader.objects.count(), Contact.objects.filter(value=HERS).count()) == (0, 1)
    actions.answer_request(request=asked, outcome="denied", answer="Es público.", is_done=False, **by)
    client_of(None).post(link("erase_own_item", at, f"rights_request.{asked.pk}"))
    assert RightsRequest.objects.filter(pk=asked.pk).values_list("email", "answer").get() == (HERS, "Es público.")


def test_her_pages_offer_to_erase_what_can_be_and_name_what_goes(world, client_of, at):
    leader, asked = note_leader(world, at, HERS), ask(world, at)

    data, question = (client_of(None).get(link(name, at)).text for name in ("own_data", "erase_data"))

    assert re.findall(r'/([\w-]+\.\d+)/borrar/"', data) == [f"leader.{leader.pk}"]
    assert f"rights_request.{asked.pk}/corregir/" in data
    goes, stays = question.split("Esto se conserva")
    assert ("Líderes vecinales" in goes, "Solicitudes sobre datos personales" in stays) == (True, True)


def test_does_not_offer_to_erase_everything_when_nothing_can_be(world, client_of, at):
    ask(world, at)
    assert "Borrar todo" not in client_of(None).get(link("own_data", at)).text
    note_leader(world, at, HERS)
    assert "Borrar todo" in client_of(None).get(link("own_data", at)).text


def test_a_corrected_answer_has_its_own_day_and_keeps_the_first(world, client_of, by, at):
    asked, later = ask(world, at), at + timedelta(days=40)
    actions.answer_request(request=asked, outcome="denied", answer="No.", is_done=False, **by)
    url = reverse("people:rights_request", args=["nl", asked.public_id])
    assert not client_of(world.coordination).get(url).context["form"]["is_done"].value()

    actions.answer_request(request=asked, outcome="granted", answer="Sí.", is_done=False, **by | {"at": later})

    asked.refresh_from_db()
    assert (asked.answered_on, asked.effect_due_on) == (date(2023, 7, 22), date(2023, 8, 11))
    assert asked.earlier.endswith("Improcedente: No.\n")


@pytest.mark.parametrize("day", ["0026-12-20", "2023-06-13"])
def test_a_noted_request_was_received_within_the_last_year(world, client_of, day):
    typed = {"right": "access", "received_on": day, "text": "Oficio"}

    answer = client_of(world.coordination).post(reverse("people:note_rights_request", args=["nl"]), typed)

    assert list(answer.context["form"].errors) == ["received_on"]


def test_an_erasure_is_repeated_for_her_alone_also_after_the_secret_key_changed(world, at, settings):
    one, whole = note_leader(world, at, HERS), note_leader(world, at, "eva@correo.example")
    kept = [note_leader(world, at, address) for address in (HERS, "otra@correo.example")]
    backup = list(Leader.objects.filter(pk__in=[one.pk, whole.pk]))
    actions.erase_person(person=queries.find_person(HERS), key=f"leader.{one.pk}", actor=SYSTEM, at=at)
    actions.erase_person(person=queries.find_person(whole.value), actor=SYSTEM, at=at)
    Leader.objects.bulk_create(backup)
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another", [settings.SECRET_KEY]

    slots.erase_again(record.feed(), at)

    assert list(Leader.objects.all()) == kept


def test_a_request_runs_by_the_working_days_of_its_place(world, client_of, at):
    world.jurisdiction.holidays = ["2023-06-19"]
    world.jurisdiction.save()
    typed = {"jurisdiction": "nl", "right": "opposition", "text": "No usen mi foto."}
    office = client_of(world.coordination)

    client_of(None).post(link("send_rights_request", at), typed)
    asked = RightsRequest.objects.get()
    owed = []
    for name, form in (
        ("extend_rights_request", {"reason": "Falta un informe."}),
        ("rights_request", {"outcome": "granted", "answer": "Se retirará."}),
        ("complete_rights_request", {}),
    ):
        work()
        owed += [one.due for one in slots.list_owed_answers(world.coordination, at)]
        assert office.post(reverse(f"people:{name}", args=["nl", asked.public_id]), form).status_code == 302

    assert (asked.received_on, owed) == (date(2023, 6, 12), [date(2023, 7, 11), date(2023, 7, 25), date(2023, 7, 4)])
    assert slots.list_owed_answers(world.coordination, at) == []
    receipt, extension, answer = (one for one in mail.outbox if one.to == [HERS])
    assert (str(asked) in receipt.subject, "11 de julio" in receipt.body) == (True, True)
    assert ("Falta un informe." in extension.body, "Se retirará." in answer.body) == (True, True)


def test_a_deadline_is_extended_once_and_not_after_it_ended(world, client_of, at):
    first, late = ask(world, at), ask(world, at - timedelta(days=40), "access")
    extend = lambda one: client_of(world.coordination).post(  # noqa: E731
        reverse("people:extend_rights_request", args=["nl", one.public_id]), {"reason": "Falta un informe."}
    )

    assert [extend(one).status_code for one in (first, first, late)] == [302, 302, 302]
    assert list(RightsRequest.objects.filter(is_extended=True).values_list("due_on", flat=True)) == [date(2023, 7, 24)]
    assert list(queries.list_requests(world.jurisdiction)) == [late, first]


def test_the_office_notes_what_came_on_paper_by_its_own_deadline_and_deletes_only_that(world, client_of, at):
    office, sent = client_of(world.coordination), ask(world, at)
    office.post(reverse("people:set_rights_days", args=["nl"]), {"days": "10"})

    office.post(
        reverse("people:note_rights_request", args=["nl"]),
        {"right": "access", "received_on": "2023-06-09", "text": "Oficio"},
    )

    noted = RightsRequest.objects.get(is_proven=False)
    assert noted.due_on == date(2023, 6, 23)
    for one in (noted, sent):
        office.post(reverse("people:delete_rights_request", args=["nl", one.public_id]))
    assert RightsRequest.objects.get() == sent


def test_a_year_after_its_answer_a_request_names_nobody(world, by, at):
    answered, waiting = ask(world, at), ask(world, at, "access")
    actions.answer_request(request=answered, outcome="granted", answer="Hecho.", is_done=True, **by)

    for days, left in ((365, {answered, waiting}), (366, {waiting})):
        with clock.frozen(at + timedelta(days=days)):
            tasks.clear_old_requests.call()
        assert set(RightsRequest.objects.filter(email=HERS)) == left
    assert HERS not in json.dumps(list(record.trail_of(world.jurisdiction.urn).values_list("data", "before", "after")))
