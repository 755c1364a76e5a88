"""What a diagnosis says…"""

from __future__ import annotations

from datetime import date, datetime
from functools import partial
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse

from tequio.diagnostics import actions, exports, forms, lists, queries
from tequio.diagnostics.models import Recipient
from tequio.diagnostics.needs.queries import read_signals
from tequio.diagnostics.queries.laying import chart_figure, lay_figure
from tequio.diagnostics.tests import worlds
from tequio.diagnostics.tests.test_recipients import asked
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import elsewhere, read_fields, supposing, varying
from tequio.record.queries import entries_of
from tests.refusals import denied, refused


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    return asked(at)


def test_is_written_by_the_coordination_alone(world: SimpleNamespace, at: datetime) -> None:
    writing = (actions.change_diagnosis, actions.save_area, actions.save_note, actions.save_recommendation)
    by = {"actor": world.liaison, "at": at}
    for act in (
        *(partial(one, values={}) for one in writing),
        partial(actions.name_topics, names={}),
        actions.publish_diagnosis,
    ):
        with denied("writes diagnoses"):
            act(diagnosis=world.draft, **by)
    for act in (actions.WORKFLOW.publish, actions.WORKFLOW.delete):
        with denied("writes diagnoses"):
            act(item=world.draft, **by)
    with denied("writes diagnoses"):
        actions.remove_part(part=world.draft.notes.create(), **by)
    with denied("cannot be deleted: it has been public"):
        actions.WORKFLOW.delete(item=world.study, **world.by)


def test_is_found_once_it_is_public(world: SimpleNamespace, at: datetime) -> None:
    both, source = [world.study.urn, world.draft.urn], queries.findable_diagnoses()
    assert [*queries.resolve_urns(both)] == [*source.every()] == both[:1]
    assert varying(
        world.study, lambda: ["Marco" in one.text for one in source.read(both)], "state", "asking", "published"
    ) == [[False], [True]]
    assert [queries.diagnoses_for(who, world.jurisdiction).count() for who in (world.coordination, world.liaison)] == [
        2,
        1,
    ]
    assert not queries.diagnoses_for(world.coordination, elsewhere())
    assert [queries.find_owner(read_fields(one).questionnaire).url for one in (world.study, world.draft)] == [
        world.study.get_absolute_url(),
        "",
    ]
    type(world.draft.questionnaire).objects.update(is_public=True)
    for _twice in range(2):
        actions.WORKFLOW.publish(item=world.draft, **world.by)
    assert (
        entries_of(world.draft.urn).get().stated.data["recipients"],
        read_fields(world.draft, "questionnaire.is_public"),
    ) == (1, False)


def test_needs_a_reason_only_where_the_public_reads_something_else(world: SimpleNamespace) -> None:
    change = partial(actions.change_diagnosis, diagnosis=world.study, **world.by)
    for _twice in range(2):
        change(values={"theory": "Otra.", "reminder_days": 3}, revision=0)
    for act in (
        partial(change, values={"closes_on": date(2023, 8, 1)}),
        partial(actions.remove_part, part=world.town, **world.by),
    ):
        with refused("", "reason"):
            act()
        act(reason="Cambió.")
    assert read_fields(world.study, "theory reminder_days closes_on revision reason") == (
        "Otra.",
        3,
        date(2023, 8, 1),
        2,
        "Cambió.",
    )
    assert last_fact(world.study) == (
        "diagnosis-corrected",
        {"text": queries.write_text(world.study)[1], "why": hash_text("Cambió.")},
    )
    for state, asks in (("draft", [False] * 3), ("asking", [True, True, False]), ("published", [True] * 3)):
        world.study.state = state
        assert [
            "reason" in one(diagnosis=world.study).fields
            for one in (forms.DiagnosisForm, forms.AreaForm, forms.NoteForm)
        ] == asks


def test_is_corrected_once_published_but_for_its_asking(world: SimpleNamespace, at: datetime) -> None:
    others = Recipient.objects.filter(area__diagnosis=world.draft)
    others.update(email="otra@example.org")
    study = worlds.publish(world, world.study, at)
    actions.publish_diagnosis(diagnosis=study, **world.by)
    assert entries_of(study.urn).get(type__endswith="published").stated.data == {
        "asked": 4,
        "answered": 1,
        "text": queries.write_text(study)[1],
    }
    assert [
        one.read_value(queries.public_diagnoses().get())
        for one in lists.DIAGNOSES.columns
        if one.name in ("asked", "answered")
    ] == [4, 1]
    assert (read_fields(study, "questionnaire.is_open"), others.get().email) == (False, "otra@example.org")
    with denied("is published"):
        actions.remove_part(part=world.town, reason="Sobra.", **world.by)
    note, key = (
        {"kind": "source", "title": "Ley", "text": "Su texto.", "url": "https://example.org/"},
        queries.list_wordings(study)[0].key,
    )
    for act in (
        partial(
            actions.change_diagnosis,
            values={"theory": "Otra.", "closes_on": at.date(), "topics_code": "", "reasons_code": ""},
        ),
        partial(actions.save_note, values=note),
        partial(actions.save_recommendation, recommendation=study.recommendations.get(), values={"state": "fulfilled"}),
        partial(actions.name_topics, names={key: "a" * 120}),
    ):
        before = last_fact(study)
        act(diagnosis=study, reason="Errata.", **world.by)
        assert last_fact(study) != before
    told = queries.describe_diagnosis(read_fields(study))
    assert read_fields(study, "closes_on topics_code reasons_code") == (world.study.closes_on, "temas", "razones")
    assert (told["notes"][1], told["recommendations"]) == (
        note,
        [worlds.ADVICE | {"state": "fulfilled", "institution": world.institutions.culture.urn}],
    )
    assert [one["rows"] for one in told["figures"] if one not in study.figures] == [
        [{"label": "a" * 120, "count": 1, "of": 1, "rank": 1}]
    ]
    assert [(one.kind, one.count) for one in read_signals(world.jurisdiction).values()] == [("diagnosis", 1)]
    actions.name_topics(diagnosis=study, names={key: ""}, reason="Sobra.", **world.by)
    assert read_signals(world.jurisdiction) == {}


def test_stands_on_paper_each_thing_under_its_heading(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(exports.typeset, "pdf", lambda paper: repr(paper.blocks))
    for kind in ("source", "practice"):
        world.study.notes.create(kind=kind, title=f"Nota {kind}")
    worlds.publish(world, world.study, at)
    paper = exports.write_report(queries.public_diagnoses().get())
    said = [
        "Pocas.",
        "Se sumó.",
        "Marco jurídico",
        "Nota source",
        "Villa",
        "Sueldos",
        "Falta tiempo",
        "Nota practice",
        "Capacitar cada año",
        "Parque",
    ]
    assert (sorted(said, key=paper.index), paper.count("Nota source")) == (said, 1)
    table = {"role": "annex", "rows": [{"label": "Sí", "count": 1, "of": 4, "rank": 2}] * 21}
    assert [one.svg.count('width="125"') for one in chart_figure(table)] == [20, 1]
    assert lay_figure(table).rows[0][:3] == ("2", "Sí", "1 de 4")


def test_is_worked_on_in_the_pages_of_its_coordination(world: SimpleNamespace, client: Client) -> None:
    study, note = world.study, world.study.notes.create(kind="source", title="Ley")
    client.force_login(world.coordination.user)
    shown = client.get(study.workbench_url).context
    assert shown["unread"] == 1
    client.post(
        reverse("diagnostics:topics", args=["nl", study.public_id]), {queries.list_wordings(study)[0].key: "Pagos"}
    )
    assert [one.name for one in queries.list_wordings(read_fields(study))] == ["Pagos"]
    change, remove = (reverse(f"diagnostics:{one}", args=["nl", "notas", note.public_id]) for one in ("part", "remove"))
    client.post(change, {"kind": "finding", "title": "Falta"})
    assert read_fields(note, "kind title") == ("finding", "Falta")
    assert supposing(study, partial(client.get, change), jurisdiction=elsewhere()).status_code == 404
    client.post(remove)
    assert not study.notes.exists()
