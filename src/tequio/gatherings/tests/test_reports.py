"""A report tells all that was written, in the record, the lists and on paper; its recommendations are seen to."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from functools import partial
from typing import Any
from unittest.mock import patch

import pytest
from django.utils import translation

from tequio.gatherings import actions, events, exports, forms, policies, queries, slots
from tequio.gatherings.lists import GATHERINGS, LESSONS
from tequio.gatherings.models import Gathering, Lesson
from tequio.gatherings.queries import laying
from tequio.gatherings.queries.findable import findable_gatherings
from tequio.gatherings.tests import worlds
from tequio.gatherings.tests.worlds_places import row_of
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, put, read_columns
from tequio.record import queries as record
from tests.refusals import denied, refused

TODAY = date(2023, 6, 12)
NIGHT = timedelta(hours=12)  # the same day in the place, and the next in UTC
MEDIA = {"sector": "media", "women": 1, "men": 2, "other": 4, "unsaid": 8}
UNSORTED = {"sector": "unsorted", "women": 100_000, "men": 0, "other": 0, "unsaid": 0}
MOMENTS = [{"title": "Inicio", "text": "Saludo"}, {"title": "Cierre", "text": ""}]
LEARNED = {"kind": "learning", "text": "Escuchar", "addressee": "Todos"}
TOLD = {
    "summary": "Se habló.",
    "links": "https://example.org/a\n\nhttps://example.org/b",
    "attendance": [MEDIA, {"sector": "academia"}, UNSORTED],
    "moments": [{"title": " ", "text": "Suelto"}, *MOMENTS],
    "lessons": [{"text": " "}, LEARNED],
    "minute": {"parties": "- Comité\n- Núcleo", "decisions": "Abrir", "practices": "Contratos"},
}


@pytest.fixture
def met(world: Any, at: datetime) -> Gathering:
    """Yesterday's meeting, with its minute and one task."""
    culture = world.institutions.culture
    draft = worlds.session(world, at, kind="meeting", on=TODAY - DAY, precision="day", convener=culture, region="Sur")
    tasks = [{"text": ""}, {"text": "Enviar", "owner": culture, "due_on": TODAY}]
    worlds.report(draft, world, at + NIGHT, **TOLD, tasks=tasks)
    return Gathering.objects.get()


def test_the_record_and_the_lists_tell_what_was_written_without_its_blank_lines(
    world: Any, at: datetime, met: Any
) -> None:
    text, (learned, task) = queries.gathering_document(met), met.lessons.all()

    assert (met.revision, met.changed_at, text["summary"], text["links"]) == (
        1,
        at + NIGHT,
        "Se habló.",
        TOLD["links"].split(),
    )
    assert (text["attendance"], text["moments"], text["parties"]) == ([MEDIA, UNSORTED], MOMENTS, ["Comité", "Núcleo"])
    assert text["lessons"][0] == LEARNED | {"id": learned.urn}
    assert list(met.lessons.values_list("order", "said_on", "due_on")) == [(1, met.on, None), (2, met.on, TODAY)]
    fact = record.feed(type="gatherings.gathering-reported").get().stated.data
    assert fact == {
        "kind": "meeting",
        "on": "2023-06-11",
        "people": 100_015,
        "lessons": 2,
        "text": queries.write_text(met)[1],
    }
    assert events._count_people(text) == 100_015
    assert last_fact(met) == (
        "recommendation-assigned",
        {"lesson": task.urn, "institution": met.convener.urn, "due": "2023-06-12"},
    )
    row = row_of(GATHERINGS, met)
    assert [row[one] for one in ("women", "men", "other", "unsaid", "people", "summary")] == [
        100_001,
        2,
        4,
        8,
        100_015,
        "Se habló.",
    ]
    assert [one.dict() for one in row["attendance"]] == [MEDIA, UNSORTED]
    assert (
        row_of(LESSONS, task).items() >= {"gathering": met.urn, "owner": met.convener.urn, "precision": "day"}.items()
    )
    assert [(one.kind, one.what, one.about, one.due) for one in slots.duties(world.liaison, at)] == [
        ("Tarea", "Enviar", met.title, TODAY)
    ]


def test_a_correction_keeps_its_tasks_and_drops_the_lessons_that_it_leaves_out(
    world: Any, at: datetime, met: Any
) -> None:
    attendance, moments, lessons = (one.initial for one in forms.rows_of(met, None, {"media": {"men": 9}}))
    correct = partial(
        worlds.report, met, world, at, **TOLD | {"attendance": attendance, "moments": moments}, reason="Sobra."
    )
    assert correct(lessons=lessons).revision == 1

    correct(lessons=lessons[1:])

    assert list(met.lessons.values_list("pk", "order", "owner")) == [(lessons[1]["pk"], 1, met.convener_id)]
    assert (read_columns(met, "reason revision"), last_fact(met)[0]) == (("Sobra.", 2), "gathering-corrected")
    with refused("saved this meanwhile"):
        correct(lessons=lessons)
    assert actions.WORKFLOW.change(item=met, values={"on": TODAY}, revision=2, reason="Hoy.", **world.by).on == TODAY
    form = forms.ReportForm(gathering=met)
    assert set(form.initial) == {"summary", "links", "parties", "decisions", "practices"}
    assert set(form.fields) == {*form.initial, "revision", "reason"}


def test_a_new_report_begins_with_the_counts_offered_and_waits_for_the_day_of_the_place(
    world: Any, at: datetime
) -> None:
    draft = worlds.session(world, at, on=TODAY + DAY)
    attendance, moments, _lessons = forms.rows_of(draft, None, {"media": {"men": 9}})
    assert ({"sector": "media", "men": 9} in attendance.initial, len(moments.initial)) == (True, 4)
    assert not policies.can_report_gathering(SYSTEM, draft, at + NIGHT)
    with refused("not taken place"):
        worlds.report(draft, world, at + NIGHT)
    for draft.kind, draft.state in (("forum", "draft"), ("accountability", "reported")):
        assert forms.rows_of(draft, None)[1].initial == forms.task_rows(draft, None) == []


def test_its_paper_and_the_search_hold_its_words(world: Any, at: datetime, met: Any) -> None:
    with patch.object(exports.typeset, "pdf", lambda paper: paper), translation.override("en"):
        blocks = exports.write_report(met).blocks
    counts, tasks = (one.rows for one in blocks if hasattr(one, "rows"))
    lists = [one.items for one in blocks if hasattr(one, "items")]
    learned, task = met.lessons.all()

    assert [row[1:] for row in counts[::2]] == [("1", "2", "4", "8", "15"), ("100,001", "2", "4", "8", "100,015")]
    assert [(text, owner, "12" in due) for text, owner, due in tasks] == [("Enviar", met.convener.name, True)]
    assert lists == [
        ("Comité", "Núcleo"),
        ("Inicio\nSaludo", "Cierre"),
        ("Contratos",),
        ("Abrir",),
        ("Escuchar",),
        tuple(met.addresses),
    ]
    assert all(one in blocks[0].text for one in ("Sur", met.venue, met.convener.name))
    assert ("Todos" in laying.say_lesson(learned), met.convener.name in laying.say_lesson(task)) == (True, True)
    met.tables.create(number=1, theme="Agua", conclusions="Poca", proposals="Pozos", wording="Medir", is_public=True)
    met.tables.create(number=2, theme="Reservada")
    [found] = findable_gatherings().read([met.urn])
    words = "Sur Agua Poca Pozos Medir Se habló. Comité Núcleo Abrir Contratos Inicio Saludo Cierre Escuchar Enviar"
    assert " ".join(found.text.split()).endswith(f"{met.venue} {words}")
    assert queries.split_tasks(put(met, kind="forum")) == ([], [learned, task])


def test_a_recommendation_is_given_settled_and_opened_again(world: Any, at: datetime) -> None:
    place, culture, night = world.jurisdiction, world.institutions.culture, world.by | {"at": at + NIGHT}
    said = LEARNED | {"kind": "recommendation", "source": "Informe"}
    lesson = actions.add_lesson(jurisdiction=place, values=said, **night)
    assign = partial(actions.assign_recommendation, lesson=lesson, owner=culture, due_on=TODAY, **night)
    settle = partial(actions.settle_recommendation, lesson=lesson, outcome=" Hecho. ", **night)
    assert read_columns(lesson, "addressee source said_on") == ("Todos", "Informe", TODAY)
    assert last_fact(place) == (
        "lesson-added",
        {"lesson": lesson.urn, "kind": "recommendation", "text": hash_text("Escuchar")},
    )
    with denied("This is not waiting"):
        settle()
    for act in (assign, partial(actions.add_lesson, jurisdiction=place, values=said, at=at)):
        with denied("Only coordination"):
            act(actor=world.liaison)

    assert [assign().is_late(day) for day in (TODAY, TODAY + DAY)] == [False, True]
    assert record.count_entries("gatherings.recommendation-assigned") == 1
    assert not settle().is_late(TODAY + DAY)
    assert read_columns(lesson, "outcome settled_on") == ("Hecho.", TODAY)
    assert last_fact(place) == ("recommendation-settled", {"lesson": lesson.urn, "text": hash_text("Hecho.")})
    with denied("This is not waiting"):
        settle()
    assert read_columns(assign(), "outcome settled_on") == ("", None)


def test_only_a_public_recommendation_is_owed_and_by_whoever_answers_for_its_owner(
    world: Any, at: datetime, met: Any
) -> None:
    (learned, task), other = met.lessons.all(), world.institutions.participation
    put(learned, owner=task.owner)
    assert not queries.lessons_owed(other.pk)
    assert not queries.lessons_of(world.far.jurisdiction)
    assert not policies.can_assign_recommendation(SYSTEM, learned)

    put(task.owner, merged_into=other)
    assert list(queries.lessons_owed(other.pk)) == [task]
    assert policies.can_settle_recommendation(world.other_liaison, task)
    assert (task.names_in_public, Lesson().names_in_public) == (True, True)

    put(met, state="announced")
    assert not [*queries.lessons_owed(other.pk), *queries.lessons_of(world.jurisdiction), *LESSONS.rows()]
    assert (bool(policies.can_assign_recommendation(SYSTEM, task)), task.names_in_public) == (False, False)
