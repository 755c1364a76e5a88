"""Back and Save again does nothing twice for an official, and what is repeated on purpose is done."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.contrib import messages
from django.shortcuts import redirect
from django.test import Client

from tequio.files.models import File
from tequio.kit import clock
from tequio.people.models import Jurisdiction, Organisation
from tequio.people.views import organisations
from tequio.sendings.tests.forms import IMAGE, NAVIGATION, REGISTER, REGISTRATION, logo, look_at, read_name

Enter = Callable[[Any], Client]
QUESTION = "Ya habías enviado esto"


@pytest.fixture
def browser(world: SimpleNamespace, enter: Enter) -> Client:
    return enter(world.coordination)


def send(browser: Client, path: str, typed: dict[str, Any]) -> Any:
    """Fetch a form anew, as Back does, and send it."""
    answer = browser.post(path, look_at(browser, path) | typed, headers=NAVIGATION)
    while "Location" in answer:
        address = answer["Location"]
        answer = browser.get(address, headers=NAVIGATION)
        answer.address = address
    return answer


def say_yes(browser: Client, path: str, question: Any) -> Any:
    (name,) = re.findall(r'name="sent_again" value="([^"]+)"', question.text)
    return send(browser, path, {"sent_again": name})


@pytest.mark.slow
def test_the_same_in_a_form_fetched_anew_is_asked_about_and_no_leads_to_the_first_answer(browser: Client) -> None:
    send(browser, REGISTER, REGISTRATION | {"revision": "1", "row-seen": "1"})

    question = send(browser, REGISTER, REGISTRATION | {"revision": "2", "row-seen": "2"})

    assert QUESTION in question.text
    assert question["Cache-Control"] == "private, no-store"
    (no,) = re.findall(r'href="([^"]+)">No, con una vez basta', question.text)
    assert browser.get(no)["Location"] == f"{REGISTER}enviado/"
    send(browser, IMAGE, {"motto": "Otra cosa"})
    assert QUESTION in browser.get(question.address).text
    assert Organisation.objects.count() == 1


def test_yes_does_it_once_more_with_its_file_however_often_it_is_clicked(browser: Client) -> None:
    send(browser, IMAGE, logo())
    question = send(browser, IMAGE, logo())
    assert File.objects.count() == 1

    for _ in range(2):
        assert say_yes(browser, IMAGE, question).address == "/nl/reglas/"

    assert File.objects.count() == 2


@pytest.mark.slow
def test_nobody_else_says_yes(world: SimpleNamespace, browser: Client, enter: Enter) -> None:
    send(browser, REGISTER, REGISTRATION)
    question = send(browser, REGISTER, REGISTRATION)

    say_yes(enter(world.liaison), REGISTER, question)

    assert QUESTION in browser.get(question.address).text
    assert Organisation.objects.count() == 1


def test_going_back_to_what_was_said_before_is_done_without_a_question(browser: Client) -> None:
    for motto in ("Puertas abiertas", "Puertas y ventanas", "Puertas abiertas"):
        send(browser, IMAGE, {"motto": motto})
        assert Jurisdiction.objects.get().motto == motto


@pytest.mark.slow
@pytest.mark.postgres
def test_an_old_form_that_is_sent_again_after_another_is_not_swallowed(browser: Client) -> None:
    old = look_at(browser, IMAGE) | {"motto": "Puertas abiertas"}
    send(browser, IMAGE, old)
    send(browser, IMAGE, {"motto": "Puertas y ventanas"})

    say_yes(browser, IMAGE, send(browser, IMAGE, old))

    assert Jurisdiction.objects.get().motto == "Puertas abiertas"


@pytest.mark.slow
def test_the_same_click_on_the_page_that_answered_is_done_at_once_and_after_back_it_is_not(
    browser: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(organisations, "redirect", lambda *args, **kwargs: redirect(REGISTER))
    answer = send(browser, REGISTER, REGISTRATION)
    for _ in range(2):
        answer = send(browser, REGISTER, REGISTRATION | {"sent_once": read_name(answer.text)})

    assert QUESTION in send(browser, REGISTER, REGISTRATION).text
    assert Organisation.objects.count() == 3


def test_what_a_message_refused_is_tried_again(browser: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(self: Any, request: Any, *more: Any) -> Any:
        messages.error(request, "Todavía no")
        return redirect(REGISTER)

    sent = REGISTRATION | look_at(browser, REGISTER)
    with monkeypatch.context() as refusing:
        refusing.setattr("tequio.people.middleware.WhoAndWhereMiddleware.process_view", refuse)
        tab = Client()
        tab.cookies = browser.cookies
        tab.post(REGISTER, sent, headers=NAVIGATION)
    assert "Todavía no" in browser.get(REGISTER).text

    send(browser, REGISTER, REGISTRATION)

    assert Organisation.objects.count() == 1


def test_a_day_later_it_is_new_work(browser: Client) -> None:
    send(browser, REGISTER, REGISTRATION)
    with clock.frozen(clock.now() + timedelta(days=1, minutes=1)):
        send(browser, REGISTER, REGISTRATION)

    assert Organisation.objects.count() == 2
