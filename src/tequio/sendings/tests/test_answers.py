"""A page that answers a form has an address of its own in a browser: Back and reload send nothing again."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import InterfaceError
from django.http import HttpResponse
from django.test import Client

from tequio.files.models import File
from tequio.kit import clock
from tequio.people.models import Jurisdiction, Organisation
from tequio.people.views import organisations
from tequio.sendings.models import Sending
from tequio.sendings.tests.forms import IMAGE, NAVIGATION, REGISTER, REGISTRATION, logo, look_at, read_name

Enter = Callable[[Any], Client]
WRONG = REGISTRATION | {"contact_email": "no es un correo"}


def test_refusals_stand_at_an_address_from_which_the_form_goes_on(world: SimpleNamespace, enter: Enter) -> None:
    stranger = enter(None)
    answer = stranger.post(REGISTER, WRONG | look_at(stranger, REGISTER), headers=NAVIGATION)

    assert answer.status_code == 303
    assert answer["Location"].startswith(f"{REGISTER}?envio=")
    for _reload in range(2):
        shown = stranger.get(answer["Location"], headers=NAVIGATION)
        assert shown.status_code == 200
        assert "no es un correo" in shown.content.decode()
        assert "envio=" not in shown.content.decode()
    corrected = REGISTRATION | {"sent_once": read_name(shown.content.decode())}
    assert stranger.post(answer["Location"], corrected, headers=NAVIGATION).status_code == 302
    assert Organisation.objects.count() == 1


@pytest.mark.slow
def test_only_the_browser_that_sent_it_sees_it(world: SimpleNamespace, enter: Enter) -> None:
    stranger, officer = enter(None), enter(world.coordination)
    of_stranger = stranger.post(REGISTER, WRONG | look_at(stranger, REGISTER), headers=NAVIGATION)["Location"]
    wrong = {"motto": "Puertas abiertas", "official_url": "no es un correo"}
    of_officer = officer.post(IMAGE, wrong | look_at(officer, IMAGE), headers=NAVIGATION)["Location"]

    for address, others in ((of_stranger, (enter(None), officer)), (of_officer, (stranger, enter(world.liaison)))):
        for other in others:
            assert "no es un correo" not in other.get(address).content.decode()
    shown = officer.get(of_officer)
    assert "no es un correo" in shown.content.decode()
    assert shown["Cache-Control"] == "private, no-store"


def test_programs_get_the_page_itself(world: SimpleNamespace, enter: Enter) -> None:
    stranger = enter(None)
    sent = WRONG | look_at(stranger, REGISTER)

    assert stranger.post(REGISTER, sent).status_code == 422
    assert stranger.post(REGISTER, sent, headers={"Sec-Fetch-Mode": "cors"}).status_code == 422
    assert stranger.post(REGISTER, sent, headers={"Upgrade-Insecure-Requests": "1"}).status_code == 303


def test_a_form_that_the_worker_passes_on_in_firefox_gets_its_address_too(world: SimpleNamespace, enter: Enter) -> None:
    stranger = enter(None)
    headers = {"Sec-Fetch-Mode": "same-origin", "Sec-Fetch-Dest": "empty", "Upgrade-Insecure-Requests": "1"}

    answer = stranger.post(REGISTER, WRONG | look_at(stranger, REGISTER), headers=headers)

    assert (answer.status_code, answer["Location"].partition("=")[0]) == (303, f"{REGISTER}?envio")


def test_a_refusal_at_an_address_that_only_takes_forms_can_be_reloaded(world: SimpleNamespace, enter: Enter) -> None:
    liaison = enter(world.liaison)
    path = "/nl/personas/invitaciones/abcdefghjk/retirar/"
    answer = liaison.post(path, look_at(liaison, REGISTER), headers=NAVIGATION)

    assert answer.status_code == 303
    assert liaison.get(answer["Location"]).status_code == 403
    Sending.objects.all().delete()
    assert liaison.get(answer["Location"])["Location"] == "/"


def test_strangers_do_not_fill_the_disk_with_pages(
    world: SimpleNamespace, enter: Enter, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.sendings.middleware.MOST_OF_STRANGERS", 1)
    stranger = enter(None)
    sent = [WRONG | look_at(stranger, REGISTER) for _ in range(2)]

    assert [stranger.post(REGISTER, one, headers=NAVIGATION).status_code for one in sent] == [303, 422]


def test_what_is_kept_is_readable_to_nobody_who_reads_the_table(world: SimpleNamespace, enter: Enter) -> None:
    officer = enter(world.coordination)
    name = look_at(officer, IMAGE)
    address = officer.post(IMAGE, name | {"official_url": "no es un correo"}, headers=NAVIGATION)["Location"]

    row = Sending.objects.get()
    assert address.rpartition("=")[2] not in f"{row.form} {row.content}"
    assert b"correo" not in bytes(row.sealed)
    assert Jurisdiction.objects.get().motto == ""


def test_looking_at_a_page_costs_no_query_more(
    world: SimpleNamespace, enter: Enter, django_assert_num_queries: Any, django_assert_max_num_queries: Any
) -> None:
    stranger = enter(None)
    name = look_at(stranger, REGISTER)
    with django_assert_max_num_queries(50) as without:
        stranger.post(REGISTER, WRONG)
    with django_assert_max_num_queries(len(without) + 3):
        stranger.post(REGISTER, WRONG | name)


@pytest.mark.postgres
def test_work_that_takes_long_is_waited_for_on_a_page_and_taken_up_if_its_server_was_stopped(
    world: SimpleNamespace, enter: Enter, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.sendings.storage.PATIENCE", 0)
    stranger = enter(None)
    sent = REGISTRATION | look_at(stranger, REGISTER)
    assert stranger.post(REGISTER, sent).status_code == 302
    Organisation.objects.all().delete()
    Sending.objects.update(status=0)  # as if a server were still at it

    assert stranger.post(REGISTER, sent).status_code == 503
    address = stranger.post(REGISTER, sent, headers=NAVIGATION)["Location"]
    waiting = stranger.get(address)
    assert (waiting.status_code, waiting["Refresh"]) == (200, f"3; url={address}")
    assert not Organisation.objects.exists()

    with clock.frozen(clock.now() + timedelta(minutes=3)):
        assert "no es" not in enter(None).get(address).content.decode()
        assert not Organisation.objects.exists()
        assert stranger.get(address)["Location"] == f"{REGISTER}enviado/"
    assert Organisation.objects.count() == 1


@pytest.mark.postgres
def test_what_was_corrected_meanwhile_is_done_after_the_first(
    world: SimpleNamespace, enter: Enter, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tequio.sendings.storage.PATIENCE", 0)
    officer = enter(world.coordination)
    name = look_at(officer, IMAGE)
    officer.post(IMAGE, name | {"motto": "Puertas abiertas"})
    Sending.objects.update(status=0)  # as if a server were still at it

    address = officer.post(IMAGE, logo() | name | {"motto": "Puertas y ventanas"}, headers=NAVIGATION)["Location"]
    assert "Refresh" in officer.get(address)
    assert Jurisdiction.objects.get().motto == "Puertas abiertas"

    Sending.objects.filter(status=0).update(status=302)
    for _twice in range(2):
        assert officer.get(address)["Location"] == "/nl/reglas/"
    assert Jurisdiction.objects.get().motto == "Puertas y ventanas"
    assert File.objects.count() == 1


@pytest.mark.postgres
def test_an_answer_whose_form_was_sent_again_and_interrupted_shows_the_form(
    world: SimpleNamespace, enter: Enter
) -> None:
    officer = enter(world.coordination)
    wrong = look_at(officer, IMAGE) | {"official_url": "no es un correo"}
    address = officer.post(IMAGE, wrong, headers=NAVIGATION)["Location"]

    Sending.objects.update(status=0, at=clock.now() - timedelta(minutes=3))

    assert officer.get(address).status_code == 200


def test_an_answer_of_any_status_is_shown(
    world: SimpleNamespace, enter: Enter, monkeypatch: pytest.MonkeyPatch
) -> None:
    stranger = enter(None)

    def refuse(*args: Any, **context: Any) -> HttpResponse:
        return HttpResponse("no entras", status=401)

    sent = WRONG | look_at(stranger, REGISTER)
    with monkeypatch.context() as other:
        other.setattr(organisations, "page", refuse)
        address = stranger.post(REGISTER, sent, headers=NAVIGATION)["Location"]
    shown = stranger.get(address)
    assert (shown.status_code, shown.content) == (401, b"no entras")


def test_work_that_was_done_is_answered_though_the_database_has_gone(
    world: SimpleNamespace, enter: Enter, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*args: Any, **kwargs: Any) -> None:
        raise InterfaceError("connection already closed")

    monkeypatch.setattr("tequio.sendings.storage.keep_answer", fail)
    stranger = enter(None)
    assert stranger.post(REGISTER, REGISTRATION | look_at(stranger, REGISTER)).status_code == 302
