"""Asking institutions: lists, activation, links, paper, reminders and duplicates."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from tequio.diagnostics import actions, queries, tasks
from tequio.diagnostics.models import Recipient
from tequio.diagnostics.tests import worlds
from tequio.jobs import worker
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people import actions as people
from tequio.questionnaires.actions import Given, add_language
from tequio.questionnaires.models import Response

ANSWER = {"temas": "Sueldos", "practica": "nunca", "send": "1"}


def new_mails() -> dict[str, str]:
    """Let the worker send, and return each mail of a diagnosis by its address."""
    mail.outbox.clear()
    worker.drain()
    sent = [one for one in mail.outbox if "/diagnosticos/enlace/" in one.body]
    assert len({one.to[0] for one in sent}) == len(sent)
    return {one.to[0]: str(one.body) for one in sent}


def link_of(recipient: Recipient) -> str:
    return reverse("diagnostics:answer_by_link", args=["nl", worlds.token_of(recipient)])


@pytest.mark.postgres
def test_a_list_pasted_twice_adds_nobody_twice_and_finds_the_directory(world: SimpleNamespace, at: datetime) -> None:
    people.name_transparency_liaison(institution=world.institutions.culture, post=world.post, **world.by)
    area = worlds.draft(world, at).areas.get()
    pasted = "ARCHIVO GENERAL.\nparque central\tparque@nl.example\nsecretaria de cultura\nSecretaría de Cultura"

    assert actions.add_recipients(area=area, pasted=pasted, **world.by) == (1, 3)
    assert area.recipients.get(name="Parque Central").email == "parque@nl.example"
    assert area.recipients.get(institution=world.institutions.culture).email == "datos@nl.example"
    with pytest.raises(Refused):
        actions.add_recipients(area=area, pasted="Museo\nTeatro, mal@", **world.by)
    assert area.recipients.count() == 5


@pytest.mark.slow
def test_nothing_leaves_until_the_comptroller_activates_and_only_its_own(world: SimpleNamespace, at: datetime) -> None:
    diagnosis = actions.WORKFLOW.publish(item=worlds.draft(world, at), **world.by)
    area = diagnosis.areas.get()
    first = area.recipients.all()[0]
    assert new_mails() == {}
    assert [one.step for one in queries.list_duties(world.liaison, at)] == ["Activar el formulario"]
    assert queries.list_duties(world.other_liaison, at) == []
    with pytest.raises(Denied):
        worlds.answer(first, at)
    with pytest.raises(Denied):
        actions.activate_area(area=area, actor=world.other_liaison, at=at)
    with pytest.raises(Refused, match="oficio"):
        actions.activate_area(area=area, **world.by)

    actions.activate_area(area=area, letter="Oficio 7", **world.by)
    sent = new_mails()
    assert set(sent) == {"archivo@nl.example", "agua@nl.example"}
    assert link_of(first) in sent["archivo@nl.example"]
    assert [str(one.what) for one in queries.list_duties(world.liaison, at)] == [
        "4 instituciones de Estado no han respondido."
    ]
    (owed,) = queries.list_duties(world.other_liaison, at)
    client = Client()
    client.force_login(world.other_liaison.user)
    assert client.post(owed.url, ANSWER).status_code == 302
    assert queries.list_duties(world.other_liaison, at) == []
    (late,) = queries.list_duties(world.coordination, at + timedelta(days=31))
    assert late.url == diagnosis.workbench_url


@pytest.mark.slow
@pytest.mark.postgres
def test_reminders_wait_their_days_and_never_leave_twice_on_one(world: SimpleNamespace, at: datetime) -> None:
    area = worlds.asking(world, at)
    assert actions.remind_recipients(area=area, **world.by) == 0
    worlds.answer(area.recipients.all()[0], at)
    new_mails()
    reached = []
    for days in (1, 6, 7, 7, 8, 13, 14, 28, 30, 31):
        with clock.frozen(at + timedelta(days=days)):
            tasks.remind_institutions.call()
            reached += [(days, address) for address in new_mails()]
            if days == 7:
                assert actions.remind_recipients(area=area, actor=world.liaison, at=clock.now()) == 0
    assert reached == [(days, "agua@nl.example") for days in (7, 14, 28, 30)]


def test_by_hand_a_reminder_leaves_on_the_next_day_of_the_place(world: SimpleNamespace, at: datetime) -> None:
    area = worlds.asking(world, at)
    sent = [actions.remind_recipients(area=area, actor=world.liaison, at=at + timedelta(hours=n)) for n in (14, 15, 16)]
    assert sent == [0, 2, 0]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_second_answer_is_merged_and_counted_once(world: SimpleNamespace, at: datetime) -> None:
    area = worlds.asking(world, at)
    first = worlds.answer(area.recipients.all()[0], at, reasons=["carga"])
    given = {"razones": Given(choices=["recursos"])}
    again = actions.answer_diagnosis(recipient=first, given=given, channel="paper", actor=world.liaison, at=at)

    assert (again.duplicates, again.response and again.response.channel) == (1, "paper")
    assert Response.objects.get(pk=first.response_id or 0).merged_into == again.response
    whole = queries.diagnoses().get()
    assert (queries.count_progress(whole).answered, queries.count_progress(whole).on_paper) == (1, 1)
    (reasons,) = (one for one in queries.count_figures(whole) if one["role"] == "reasons")
    assert [(one["label"][:8], one["count"]) for one in reasons["rows"] if one["count"]] == [("Falta de", 1)]


@pytest.mark.postgres
def test_two_lines_of_one_institution_are_joined_with_the_newest_answer(world: SimpleNamespace, at: datetime) -> None:
    area = worlds.asking(world, at)
    kept, twin = (worlds.answer(one, at) for one in area.recipients.all()[:2])
    with pytest.raises(Refused):
        actions.remove_recipient(recipient=twin, **world.by)

    kept = actions.join_recipients(recipient=twin, kept=kept, **world.by)

    assert (kept.response_id, kept.duplicates, area.recipients.count()) == (twin.response_id, 1, 3)
    assert Response.objects.only_submitted().count() == 1
    assert Client().get(link_of(twin)).status_code == 404


@pytest.mark.slow
def test_a_link_is_private_ends_when_renewed_and_loses_no_typing(world: SimpleNamespace, at: datetime) -> None:
    one, other = worlds.asking(world, at).recipients.all()[:2]
    client, link = Client(), link_of(one)
    assert "no-store" in client.get(link)["Cache-Control"]
    assert client.get(link.replace(one.public_id, other.public_id)).status_code == 404

    refused = client.post(link, ANSWER | {"temas": "Lo que pidió alguien@correo.example"})
    assert (refused.status_code, Response.objects.count()) == (422, 0)
    assert "alguien@correo.example" in refused.text
    with clock.frozen(at + timedelta(days=31)):
        late = client.post(link, ANSWER)
    assert (late.status_code, "Sueldos" in late.text, Response.objects.count()) == (422, True, 0)
    assert "Sueldos" in client.post(link, ANSWER, follow=True).text

    new_mails()
    one = actions.change_recipient(recipient=one, name=one.name, email="Otra@nl.example", **world.by)
    assert client.get(link).status_code == 404
    assert link_of(one) in new_mails()["otra@nl.example"]


@pytest.mark.slow
@pytest.mark.postgres
def test_pages_cost_the_same_with_ten_times_the_institutions(world: SimpleNamespace, at: datetime) -> None:
    area, client = worlds.asking(world, at), Client()
    worlds.answer(area.recipients.all()[0], at)
    client.force_login(world.coordination.user)

    def count_queries() -> int:
        with CaptureQueriesContext(connection) as asked:
            for url in (area.get_absolute_url(), area.diagnosis.get_absolute_url(), area.diagnosis.workbench_url):
                assert client.get(url).status_code == 200
        return len(asked)

    count_queries()
    few = count_queries()
    actions.add_recipients(area=area, pasted="\n".join(f"Museo {n}" for n in range(960)), **world.by)
    worlds.answer(area.recipients.all()[1], at, "Agua\nLuz")
    assert count_queries() == few


def test_its_form_follows_conditions_and_another_language_loses_and_sends_nothing(
    world: SimpleNamespace, at: datetime
) -> None:
    made = worlds.draft(world, at)
    add_language(version=made.questionnaire.versions.get(), code="nah", name="Náhuatl", **world.by)
    actions.WORKFLOW.publish(item=made, **world.by)
    asked = actions.activate_area(area=made.areas.get(), actor=world.liaison, at=at).recipients.earliest("pk")
    client, link = Client(), link_of(asked)

    assert re.search(r"answering\S*\.js.*<form[^>]* data-answering", client.get(link).text, re.DOTALL)
    for typed in (ANSWER, ANSWER | {"practica": ""}):
        shown = client.post(f"{link}?lengua=nah", typed | {"step.language": "nah"}, follow=True).text
        assert "Sueldos</textarea>" in shown
        assert re.search(r'lang="nah"\s+aria-current', shown)
        assert 'id="errors"' not in shown
    assert not Response.objects.exists()
    client.post(f"{link}?lengua=nah", ANSWER)
    assert Response.objects.get().language == "nah"
