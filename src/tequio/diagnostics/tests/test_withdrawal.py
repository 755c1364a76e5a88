"""A diagnosis that is withdrawn…"""

from __future__ import annotations

import json
from datetime import datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse

from tequio.diagnostics import actions, queries, tasks
from tequio.diagnostics.models import Diagnosis, Recipient
from tequio.diagnostics.needs.queries import read_signals
from tequio.diagnostics.tests import worlds, worlds_briefs
from tequio.jobs import worker
from tequio.kit import clock
from tequio.record import queries as record
from tests.refusals import denied

pytestmark = [pytest.mark.slow, pytest.mark.postgres]

WHY = "Se preguntó por el año equivocado."
ADDRESSES = ["agua@nl.example", "archivo@nl.example"]


@pytest.fixture
def browser(world: SimpleNamespace) -> Client:
    client = Client()
    client.force_login(world.coordination.user)
    return client


def send_mails() -> dict[str, str]:
    mail.outbox.clear()
    worker.drain()
    return {one.to[0]: str(one.body) for one in mail.outbox if one.to[0] in ADDRESSES}


def read(url: str, browser: Any = None) -> str:
    return str((browser or Client()).get(url, follow=True).content.decode())


def test_stops_asking_tells_who_was_asked_and_can_ask_again(
    world: SimpleNamespace, browser: Client, at: datetime
) -> None:
    area = worlds.asking(world, at)
    diagnosis, (first, second, *_others) = area.diagnosis, area.recipients.all()
    worlds.answer(first, at)
    link = reverse("diagnostics:answer_by_link", args=["nl", worlds.token_of(second)])
    assert sorted(send_mails()) == ADDRESSES
    assert queries.list_duties(world.liaison, at)
    assert "ya no podrán hacerlo: 3." in read(reverse("diagnostics:publish", args=["nl", diagnosis.public_id]), browser)
    assert "2 instituciones" in read(diagnosis.get_step_url("withdraw"), browser)

    browser.post(diagnosis.get_step_url("withdraw"), {"reason": WHY})

    assert {to: WHY in body for to, body in send_mails().items()} == dict.fromkeys(ADDRESSES, True)
    assert not Diagnosis.objects.get().questionnaire.is_open
    assert "se retiró" in read(link)
    assert second.name not in read(diagnosis.get_absolute_url())
    assert queries.list_duties(world.liaison, at) == []
    with denied("withdrawn"):
        worlds.answer(second, at)
    with denied("withdrawn"):
        actions.add_recipients(area=area, pasted="Tesorería", **world.by)
    with denied("withdrawn"):
        worlds.publish(world, diagnosis, at)
    with clock.frozen(at + timedelta(days=7)):
        tasks.remind_institutions.call()
        assert send_mails() == {}

    browser.post(diagnosis.get_step_url("publish"), {"reason": "El año era el correcto."})

    mails = send_mails()
    assert (sorted(mails), link in mails[second.email]) == (ADDRESSES, True)
    worlds.answer(second, at)
    assert queries.count_progress(queries.public_diagnoses().get()).answered == 2


def test_keeps_addresses_only_while_it_could_still_ask(world: SimpleNamespace, at: datetime) -> None:
    diagnosis = actions.WORKFLOW.withdraw(item=worlds.asking(world, at).diagnosis, reason=WHY, **world.by)

    for days, kept in ((30, 2), (31, 0)):
        with clock.frozen(late := at + timedelta(days=days)):
            tasks.remind_institutions.call()
        assert Recipient.objects.exclude(email="").count() == kept

    again = actions.WORKFLOW.restore(item=diagnosis, reason="Hace falta.", actor=world.coordination, at=late)
    assert again.state == "asking"


def test_takes_its_recommendations_and_topics_along_and_hides_nothing(
    world: SimpleNamespace, browser: Client, at: datetime
) -> None:
    area = worlds.asking(world, at)
    worlds.answer(area.recipients.all()[0], at)
    diagnosis = worlds.publish(world, area.diagnosis, at)
    need = worlds_briefs.candidate(world, at, "sueldos", diagnosis=diagnosis)
    page, cited = diagnosis.get_absolute_url(), json.loads(bytes(record.feed().latest("pk").entry))["data"]["text"]
    lists = ["/nl/diagnosticos/", "/nl/recomendaciones/", "/api/v1/diagnoses", "/nl/buscar/?q=jurídico"]
    send_mails()
    assert [url for url in lists if diagnosis.public_id in read(url)] == lists
    assert "1 recomendación" in read(diagnosis.get_step_url("withdraw"), browser)

    browser.post(diagnosis.get_step_url("withdraw"), {"reason": WHY})

    assert send_mails() == {}
    assert [url for url in lists if diagnosis.public_id in read(url)] == []
    assert read_signals(world.jurisdiction) == {}
    assert "un diagnóstico que se retiró" in read(need.get_absolute_url(), browser)
    assert f'value="{diagnosis.pk}" selected' in read(need.change_url, browser)
    assert [words for words in (WHY, "Falta tiempo", "Capacitar cada año.") if words not in read(page)] == []
    assert queries.write_text(diagnosis)[1] == cited
    assert browser.get(reverse("diagnostics:report", args=["nl", diagnosis.public_id])).status_code == 404
    assert browser.get(diagnosis.recommendations.get().edit_link.url).status_code == 403

    browser.post(diagnosis.get_step_url("publish"), {"reason": "El año era el correcto."})

    send_mails()
    assert [url for url in lists if diagnosis.public_id in read(url)] == lists
    assert not Diagnosis.objects.get().questionnaire.is_open
    assert "un diagnóstico que se retiró" not in read(need.get_absolute_url(), browser)


def test_a_last_day_far_away_is_asked_about(world: SimpleNamespace, browser: Client, at: datetime) -> None:
    draft, today = worlds.draft(world, at), at.date()
    typed = {"title": "Lejano", "scope": "Todo.", "starts_on": today, "ends_on": today, "reminder_days": 7}
    typed |= {"closes_on": today + timedelta(days=335), "revision": draft.revision}

    for url in (reverse("diagnostics:draft", args=["nl"]), draft.get_step_url("change")):
        assert "335 días" in browser.post(url, typed).text
    assert not Diagnosis.objects.filter(title="Lejano").exists()


def test_one_that_was_published_too_early_asks_again_and_says_so(
    world: SimpleNamespace, browser: Client, at: datetime
) -> None:
    area = worlds.asking(world, at)
    first, second, *_others = area.recipients.all()
    worlds.answer(first, at)
    diagnosis = worlds.publish(world, area.diagnosis, at)
    url = reverse("diagnostics:reopen", args=["nl", diagnosis.public_id])
    assert url in read(diagnosis.workbench_url, browser)
    typed = {"closes_on": at.date() - timedelta(days=1), "reason": "Faltaba el agua."}
    assert "nadie podría responder" in browser.post(url, typed).text

    browser.post(url, typed | {"closes_on": at.date() + timedelta(days=5)})

    assert "1 de 4 instituciones y se reabrió: Faltaba el agua." in read(diagnosis.get_absolute_url())
    assert Diagnosis.objects.get().figures == []
    with denied("not published"):
        actions.reopen_diagnosis(diagnosis=diagnosis, closes_on=at.date(), reason=WHY, **world.by)
    actions.add_recipients(area=area, pasted=worlds.LIST, **world.by)
    assert sorted(send_mails()) == ADDRESSES
    worlds.answer(second, at)
    again = worlds.publish(world, diagnosis, at)
    assert (again.is_published, queries.count_progress(queries.diagnoses().get()).answered) == (True, 2)
    assert "se reabrió" in read(diagnosis.get_absolute_url())
