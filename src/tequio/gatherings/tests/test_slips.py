"""A slip about an event or a lesson is asked about or put right, and the monitor accuses nobody for it."""

from __future__ import annotations

from typing import Any

import pytest
from django.urls import reverse

from tequio.gatherings import actions, policies
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.registration import forms, queries
from tequio.gatherings.registration.actions import correct_registration
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser, forum, offer, register
from tequio.people.tests.rows import read_columns
from tests.refusals import denied, refused

SAID = {"kind": "recommendation", "text": "Medir los posos.", "source": "Cierre del plan"}


@pytest.mark.slow
def test_a_lesson_and_what_was_done_are_corrected_with_a_public_reason(world: Any, at: Any, client: Any) -> None:
    lesson = actions.add_lesson(jurisdiction=world.jurisdiction, values=SAID, **world.by)
    url = reverse("gatherings:correct_lesson", args=[world.jurisdiction.slug, lesson.public_id])
    listed, coordination = reverse("gatherings:lessons", args=[world.jurisdiction.slug]), browser(world.coordination)
    assert url in coordination.get(listed).text
    coordination.post(url, SAID | {"text": "Medir los pozos.", "reason": "Errata."})
    assert all(said in client.get(listed).text for said in ("los pozos", "Se corrigió: Errata."))

    actions.assign_recommendation(lesson=lesson, owner=world.liaison.office.institution, due_on=None, **world.by)
    by = {"lesson": lesson, "reason": "Eran más.", "actor": world.liaison, "at": at}
    actions.settle_recommendation(lesson=lesson, outcome="Medimos 3.", actor=world.liaison, at=at)
    with denied("Only coordination"):
        actions.correct_lesson(values=SAID, **by)
    with refused("Only a recommendation", "kind"):
        actions.correct_lesson(values=SAID | {"kind": "learning"}, **by | world.by)
    browser(world.liaison).post(url, {"outcome": "Medimos 30.", "text": "Nada.", "reason": "Eran más."})
    assert list(Lesson.objects.values_list("text", "outcome", "reason")) == [
        ("Medir los pozos.", "Medimos 30.", "Eran más.")
    ]


@pytest.mark.slow
def test_announcing_is_offered_only_with_a_place_and_spells_the_date(world: Any, at: Any) -> None:
    met, coordination = worlds.session(world, at, on=at.date(), precision="day"), browser(world.coordination)
    assert "esta fecha: 12 de junio de 2023?" in coordination.get(met.get_absolute_url()).text
    Gathering.objects.filter(pk=met.pk).update(presence="both", url="")
    assert met.address("announce") not in coordination.get(met.get_absolute_url()).text


@pytest.mark.slow
def test_a_day_that_somebody_changed_meanwhile_is_not_announced_unread(world: Any, at: Any) -> None:
    met, coordination = worlds.session(world, at), browser(world.coordination)
    assert 'name="revision" value="0"' in coordination.get(met.get_absolute_url()).text
    actions.WORKFLOW.change(item=met, values={"on": at.date(), "precision": "day"}, **world.by)

    coordination.post(met.address("announce"), {"revision": 0})
    assert read_columns(met, "state") == "draft"
    coordination.post(met.address("announce"), {"revision": 1})
    assert read_columns(met, "state") == "announced"


def test_a_shorter_time_for_names_is_asked_first_once_somebody_registered(world: Any, at: Any) -> None:
    met = forum(world, at)
    seating, typed = offer(world, met, at), {"places": "5", "closes_on": met.on.isoformat(), "keep_days": "3"}
    assert forms.TermsForm(typed, gathering=met).is_valid()
    register(seating, at, 1)
    form = forms.TermsForm(typed, gathering=met)
    [question], box = form.non_field_errors(), next(iter(form.fields))
    assert "15 de junio de 2023" in question
    assert forms.TermsForm(typed | {box: "on"}, gathering=met).is_valid()


def test_an_arrival_that_was_missed_is_noted_after_the_report_and_moves_no_count(world: Any, at: Any) -> None:
    met = forum(world, at)
    person, _token = register(offer(world, met, at), at, 1)
    met = worlds.report(met, world, at)
    for was_seen, has_link, came in ((True, True, []), (True, False, [person]), (False, False, [])):
        values = {"name": person.name, "email": person.email, "was_seen": was_seen}
        correct_registration(registration=person, values=values, has_link=has_link, **world.by)
        assert (list(queries.find_attendees(met)), read_columns(person, "has_arrived")) == (came, False)


@pytest.mark.slow
def test_a_report_on_the_wrong_event_is_withdrawn_and_its_page_says_so(world: Any, at: Any, client: Any) -> None:
    met = worlds.report(worlds.session(world, at, on=at.date(), precision="day"), world, at)
    url, coordination = met.address("withdraw_report"), browser(world.coordination)
    assert url in coordination.get(met.get_absolute_url()).text
    assert "Personas contadas: 10. Aprendizajes: 16." in coordination.get(url).text

    coordination.post(url, {"reason": "Era del foro."})

    shown = client.get(met.get_absolute_url()).text
    assert all(said in shown for said in ("Tuvo un informe (personas contadas: 10)", "Era del foro."))
    assert "Se revisó el primer año." not in shown
    assert not Lesson.objects.exists()
    met = worlds.report(Gathering.objects.get(), world, at)
    task = met.lessons.filter(kind="recommendation").earliest("pk")
    actions.assign_recommendation(lesson=task, owner=world.liaison.office.institution, due_on=None, **world.by)
    with refused("gave a task"):
        actions.withdraw_report(gathering=met, reason="Otra vez.", **world.by)
    assert 'name="reason"' not in coordination.get(url).text
    shown = coordination.get(met.get_absolute_url()).text
    assert (url in shown, str(policies.find_withdrawal_obstacle(met)) in shown) == (False, True)


@pytest.mark.slow
def test_a_walk_in_who_is_remembered_after_the_report_is_listed_and_moves_no_count(world: Any, at: Any) -> None:
    met = forum(world, at)
    offer(world, met, at)
    met, coordination = worlds.report(met, world, at), browser(world.coordination)
    assert met.address("walk_in") in coordination.get(met.address("door")).text

    shown = coordination.post(met.address("walk_in"), {"name": "Rosa Luna"}, follow=True).text

    [person] = queries.find_attendees(met)
    assert (person.name, person.has_arrived, queries.list_noted_late(met)) == ("Rosa Luna", False, [person])
    assert met.address("report") in shown
