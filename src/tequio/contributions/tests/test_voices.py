"""One page and one mail for all that somebody said in a review; and nobody else gets in."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.apps import apps
from django.core import mail
from django.core.cache import cache
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.contributions import actions, queries
from tequio.contributions.models import Contribution, Point, Voice
from tequio.contributions.tests import worlds
from tequio.contributions.voices import reactions
from tequio.jobs import worker
from tequio.jobs.queries import Row
from tequio.kit import clock
from tequio.kit.heard import Heard
from tequio.kit.policy import Denied
from tequio.people import queries as people
from tequio.record.tasks import deliver

pytestmark = [pytest.mark.postgres, pytest.mark.django_db, pytest.mark.usefixtures("that_day")]
ADDRESS = "vecina@example.org"
FIRST, SECOND = "Que haya talleres por la tarde.", "Que se publique en lengua náhuatl."


@pytest.fixture
def world(at: datetime) -> SimpleNamespace:
    """A promise under review."""
    cache.clear()
    made = worlds.nuevo_leon(at)
    about = {"thing": made.lab.urn, "subject": made.lab.urn, "jurisdiction": made.jurisdiction}
    made.thread = actions.open_thread(**about, deadline=None, actor=made.coordination, at=at)
    made.url = reverse("contributions:review", args=["nl", "commitment", made.lab.public_id])
    made.at = at
    return made


def say(world: Any, text: str, **more: Any) -> tuple[Contribution, str]:
    return worlds.ask(world, world.lab, world.at, kind="comment", purpose="review", text=text, **more)


def send(browser: Client, world: Any, text: str, **more: str) -> Any:
    """Comment on the page, and return the page that follows."""
    return browser.post(world.url, {"kind": "comment", "text": text, **more}, follow=True)


def read(answer: Any) -> str:
    assert answer.status_code == 200
    return str(answer.content.decode())


def page_of(token: str) -> str:
    return reverse("contributions:voice", args=[token])


def new_mails() -> list[str]:
    """Let the worker work, and return what it sent to whoever commented."""
    mail.outbox.clear()
    while deliver():
        pass
    worker.drain()
    return [str(one.body) for one in mail.outbox if one.to == [ADDRESS]]


def link_in(text: str) -> str:
    return str(re.findall(r"/aportes/\S+", text)[0])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("second", "is_joined"),
    [
        ({"same_voice": "1"}, True),
        ({"email": ADDRESS.title(), "name": "vecina"}, True),
        ({"email": ADDRESS}, True),
        ({}, False),
        ({"name": "Vecina"}, False),
        ({"email": "otro@example.org"}, False),
        ({"email": ADDRESS, "name": "Otro seudónimo"}, False),
    ],
)
def test_the_next_at_a_computer_joins_only_by_saying_so_or_signing_alike(
    world: Any, second: dict[str, str], is_joined: bool
) -> None:
    browser = Client()
    assert "same_voice" not in read(browser.get(world.url))
    send(browser, world, FIRST, name="Vecina", email=ADDRESS)
    assert "same_voice" in read(browser.get(world.url))

    shown = read(send(browser, world, SECOND, **second))

    assert SECOND in shown
    assert (FIRST in shown) is is_joined
    assert ADDRESS not in shown


@pytest.mark.slow
def test_an_address_opens_nothing_from_elsewhere_later_or_once_the_browser_forgot(world: Any, at: datetime) -> None:
    signed = {"name": "Vecina", "email": ADDRESS, "same_voice": "1"}
    slow, tidy = Client(), Client()
    send(slow, world, FIRST, **signed)
    own = send(tidy, world, FIRST, **signed).request["PATH_INFO"]
    tidy.post(own, {"do": "leave"})

    assert FIRST not in read(send(Client(), world, SECOND, **signed))
    assert FIRST not in read(send(tidy, world, SECOND, **signed))
    with clock.frozen(at + timedelta(minutes=61)):
        assert FIRST not in read(send(slow, world, SECOND, **signed))


def test_the_link_lets_another_browser_go_on_but_only_by_its_button(world: Any) -> None:
    _made, token = say(world, FIRST)
    browser = Client()
    browser.get(page_of(token))
    assert "same_voice" not in read(browser.get(world.url))

    assert browser.post(page_of(token), {"do": "write"}).url == world.url

    assert FIRST in read(send(browser, world, SECOND, same_voice="1"))


def test_the_page_tells_ruling_answer_office_fate_and_outcome(world: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    made, token = say(world, FIRST, passage=world.leaves[1].urn, quote="las palabras del texto")
    say(world, SECOND, voice=made.voice)
    say(world, "De otra persona.")
    worlds.answer(made, world.liaison, world.at, ruling="partly", text="Solo los jueves.")
    Point.objects.filter(contribution=made).update(outcome=world.leaves[2].urn)
    monkeypatch.setattr(queries.fates, "_fillers", [lambda _thing, keys: dict.fromkeys(keys, "Se reescribió")])

    shown = read(Client().get(page_of(token)))

    ruling = made.points.get().ruling_words
    told = (FIRST, SECOND, ruling, "Solo los jueves.", world.liaison.office.title, "las palabras del texto")
    assert [one for one in (*told, "Paso 1", "Se reescribió", "Paso 2") if one not in shown] == []
    assert "De otra persona." not in shown


@pytest.mark.slow
def test_the_page_costs_the_same_however_much_was_said(world: Any) -> None:
    made, token = say(world, FIRST, passage=world.leaf.urn)
    worlds.answer(made, world.liaison, world.at)

    def count() -> int:
        with CaptureQueriesContext(connection) as asked:
            read(Client().get(page_of(token)))
        return len(asked)

    count()
    before = count()
    for leaf in world.leaves:
        worlds.answer(say(world, SECOND, voice=made.voice, passage=leaf.urn)[0], world.coordination, world.at)

    assert count() == before


@pytest.mark.slow
def test_all_answers_leave_in_one_mail_told_twice_or_not_and_a_correction_is_told(world: Any) -> None:
    first, _token = say(world, FIRST, email=ADDRESS)
    second, _token = say(world, SECOND, email=ADDRESS, voice=first.voice)
    assert len(new_mails()) == 1, "one receipt"
    worlds.answer(first, world.liaison, world.at, text="Habrá talleres.")
    assert new_mails() == []
    worlds.answer(second, world.coordination, world.at, text="Se traducirá.")

    (told,) = new_mails()

    assert told.index(FIRST) < told.index("Habrá talleres.") < told.index(SECOND) < told.index("Se traducirá.")
    reactions.tell_voice(Heard("again", "", world.at, "", "", "", {"contribution": second.urn}))
    assert new_mails() == []
    worlds.answer(first, world.liaison, world.at, text="Serán los sábados.")
    (corrected,) = new_mails()
    assert "Serán los sábados." in corrected
    assert "Se traducirá." not in corrected
    for text in (told, corrected):
        assert "Serán los sábados." in read(Client().get(link_in(text))), "every mail's link goes on working"
    actions.close_thread(thread=world.thread, actor=world.coordination, at=world.at)
    assert new_mails() == []


@pytest.mark.slow
@pytest.mark.parametrize("how", ["hidden", "erased"])
def test_what_will_never_be_answered_holds_no_mail_back_and_is_not_in_it(world: Any, how: str) -> None:
    first, _token = say(world, FIRST, email=ADDRESS)
    second, token = say(world, SECOND, voice=first.voice)
    worlds.answer(first, world.liaison, world.at)
    new_mails()

    if how == "hidden":
        worlds.hide(second, world.coordination, world.at)
    else:
        actions.erase_contribution(
            contribution=second, token=token, keeps_text=False, actor=worlds.STRANGER, at=world.at
        )

    (told,) = new_mails()
    assert FIRST in told
    assert SECOND not in told


def test_the_address_waits_for_the_last_answer_of_its_voice(world: Any, at: datetime) -> None:
    first, _token = say(world, FIRST, email=ADDRESS)
    second, _token = say(world, SECOND, voice=first.voice)
    worlds.answer(first, world.liaison, at)
    assert queries.with_expired_email(at + timedelta(days=40)) == []

    worlds.answer(second, world.liaison, at + timedelta(days=40))

    assert queries.with_expired_email(at + timedelta(days=69)) == []
    assert queries.with_expired_email(at + timedelta(days=70)) == [first]


@pytest.mark.slow
def test_stopping_mail_also_stops_one_that_waits_in_line(world: Any) -> None:
    first, token = say(world, FIRST, email=ADDRESS)
    second, _token = say(world, SECOND, email=ADDRESS, voice=first.voice)
    new_mails()
    for one in (first, second):
        worlds.answer(one, world.liaison, world.at)
    deliver()
    waiting = [str(row.args_kwargs) for row in Row.objects.filter(task_path__endswith="send_answers")]
    assert len(waiting) == 1
    assert not re.search("vecina|talleres", waiting[0])

    Client().post(page_of(token), {"do": "quiet"})

    assert new_mails() == []
    assert not Contribution.objects.exclude(email="").exists()


@pytest.mark.slow
def test_one_or_all_are_erased_from_the_page_and_never_those_of_others(world: Any) -> None:
    first, token = say(world, FIRST, name="Vecina", email=ADDRESS)
    second, _token = say(world, SECOND, name="Vecina", voice=first.voice)
    other, _token = say(world, "De otra persona.")
    browser = Client()

    assert browser.post(page_of(token), {"which": other.public_id, "what": "all"}).status_code == 422
    with pytest.raises(Denied):
        actions.erase_contribution(
            contribution=other, token=token, keeps_text=False, actor=worlds.STRANGER, at=world.at
        )
    browser.post(page_of(token), {"which": second.public_id, "what": "name"})
    assert [(one.name, one.text) for one in map(worlds.again, (first, second))] == [("Vecina", FIRST), ("", SECOND)]
    shown = read(browser.post(page_of(token), {"which": "all", "what": "all"}, follow=True))

    assert not re.search("talleres|náhuatl|Vecina", shown)
    assert list(Contribution.objects.order_by("pk").values_list("text", "email")) == [
        ("", ""),
        ("", ""),
        (other.text, ""),
    ]


@pytest.mark.slow
def test_an_account_finds_its_page_and_no_other_account_does(world: Any, client_of: Callable[[Any], Client]) -> None:
    send(client_of(world.citizen), world, FIRST)
    send(client_of(world.citizen), world, SECOND)
    own = reverse("contributions:my_voice", args=[world.thread.public_id])
    browser = client_of(world.citizen)

    assert own in read(browser.get(reverse("contributions:my_voices")))
    assert FIRST in read(browser.get(own))
    assert SECOND in read(browser.get(own))
    assert client_of(world.coordination).get(own).status_code == 404
    assert FIRST in str(people.personal_data.ask(world.citizen.user))
    browser.post(own, {"which": "all", "what": "name"})
    assert not Contribution.objects.filter(voice__user=world.citizen.user).exists()
    assert FIRST in read(browser.get(world.url))


def test_a_link_erases_all_that_an_account_said_and_then_opens_only_its_own(world: Any) -> None:
    _first, token = say(world, FIRST, actor=world.citizen)
    say(world, SECOND, actor=world.citizen)

    shown = read(Client().post(page_of(token), {"which": "all", "what": "name"}, follow=True))

    assert not Contribution.objects.exclude(voice=None).exists()
    assert FIRST in shown
    assert SECOND not in shown


@pytest.mark.slow
def test_no_private_link_can_be_guessed_or_is_kept_or_told(world: Any) -> None:
    made, own = say(world, FIRST, email=ADDRESS)
    new_mails()
    worlds.answer(made, world.liaison, world.at)
    mailed = link_in(new_mails()[0]).split("/")[2]
    kept = str([list(model._base_manager.values()) for model in apps.get_models()])

    assert own != mailed
    for token in (own, mailed):
        assert len(base64.urlsafe_b64decode(token + "=")) == 32, "256 bits"
        assert token not in kept
        answer = Client().get(page_of(token))
        assert "no-store" in answer["Cache-Control"]
        assert (answer["X-Robots-Tag"], answer["Referrer-Policy"]) == ("noindex", "same-origin")
        assert not re.search(r"\?de=|canonical|og:url", read(answer))
    for guess in (own[:-1], own.swapcase(), made.token_hash, made.public_id, str(Voice.objects.get().pk)):
        assert Client().get(page_of(str(guess))).status_code == 404


@pytest.mark.slow
def test_a_comment_from_before_there_were_voices_keeps_its_link_and_gets_its_answer(world: Any) -> None:
    old, token = say(world, FIRST, email=ADDRESS)
    Contribution.objects.update(voice=None)
    new_mails()

    actions.answer_point(point=old.points.get(), ruling="viable", text="Habrá.", actor=world.coordination, at=world.at)

    assert ["Habrá." in one for one in new_mails()] == [True]
    assert "Habrá." in read(Client().get(reverse("contributions:follow_up", args=[token])))
