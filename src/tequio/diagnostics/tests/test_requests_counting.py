"""Requests for information, from their import to their report."""

from __future__ import annotations

import json
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import partial
from io import BytesIO
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from cryptography.fernet import InvalidToken

from tequio.diagnostics.requests import actions, forms, intake, lists, sealing, tasks, vocab
from tequio.diagnostics.requests.actions import importing
from tequio.diagnostics.requests.imports.rows import RowReader
from tequio.diagnostics.requests.models import (
    InformationRequest,
    RequestAddressee,
    RequestImport,
    RequestReport,
    RequestTally,
    RequestTopic,
)
from tequio.diagnostics.requests.queries import counting, reports
from tequio.diagnostics.requests.words import Sieve
from tequio.diagnostics.tests.worlds_requests import (
    CULTURE,
    HEADER,
    bring,
    draft,
    make_rows,
    name_topic,
    published,
    write_csv,
)
from tequio.jobs.worker import drain
from tequio.kit.actor import SYSTEM
from tequio.kit.canonical import hash_text
from tequio.people.tests.facts import last_fact
from tequio.people.tests.rows import DAY, SECOND, elsewhere, pick, read_fields, supposing, varying
from tequio.plans.tests import worlds as plans
from tequio.record.queries import entries_of
from tests.refusals import denied, refused


def test_a_row_is_known_by_its_folio_and_dated_from_2002_until_today(world: SimpleNamespace, at: datetime) -> None:
    reader = RowReader("secret", Sieve(["beca"]), world.jurisdiction, at.date())

    def sift(**cells: Any) -> Any:
        return reader.sift_row(
            "2", {"folio": "123456789", "day": "12/06/2023", "addressee": CULTURE, "text": "Becas"} | cells
        )

    assert [sift(day=one) == "untimely" for one in ("31/12/2001", "01/01/2002", "12/06/2023", "13/06/2023")] == [
        True,
        False,
        False,
        True,
    ]
    assert (sift(day="06/2023"), sift(day="20230612").day) == ("day", at.date())
    assert sift().mark == sift(folio="0123456789.0", addressee="Otra", day="01/01/2022").mark
    assert len({sift(folio="12345678", **one).mark for one in ({}, {"addressee": "Otra"}, {"day": "01/01/2022"})}) == 3
    assert [pick(sift(kind=one), "is_personal terms") for one in ("", "Pública", "ARCO")] == [
        (None, "|beca|"),
        (False, "|beca|"),
        (True, ""),
    ]


def test_the_newest_import_counts_until_it_is_undone(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(importing, "MOST_PLACES", 1)
    monkeypatch.setattr(vocab, "MOST_ROWS", 5)
    rows, place = make_rows(1, "Becas") + make_rows(1, "Becas", kind="ARCO"), world.jurisdiction
    first = bring(world, at, rows)
    second = bring(world, at, [[*row[:3], "", "Museos"] for row in rows] + make_rows(1, "Becas", to="Archivo") * 3)
    terms = counting.standing_requests(place).order_by("pk").values_list("terms", flat=True)
    assert read_fields(second, "read taken known new personal unsorted skipped") == (
        5,
        3,
        2,
        1,
        1,
        2,
        {"repeated": {"count": 2, "rows": ["5"]}},
    )
    assert (list(terms.all()), [one.is_decided for one in counting.list_addressees(place)]) == (
        ["|museo|", "", "|beca|"],
        [False, True],
    )
    assert not any(
        (
            counting.standing_requests(elsewhere()),
            counting.list_addressees(elsewhere()),
            actions.begin_reading(batch=first, **world.by),
            actions.clear_rows(batch=first, **world.by),
        )
    )
    actions.undo_import(batch=second, **world.by)
    assert (list(terms.all()), counting.list_addressees(place).count()) == (["|beca|", ""], 1)
    tasks.sweep_imports.call()
    assert (InformationRequest.objects.count(), RequestAddressee.objects.count()) == (2, 1)
    actions.undo_import(batch=first, **world.by)
    assert bring(world, at, rows).new == 2


def test_a_sealed_file_is_read_by_the_worker_and_then_gone(
    world: SimpleNamespace, settings: Any, tmp_path: Path, django_capture_on_commit_callbacks: Any
) -> None:
    settings.HOME, settings.FILES_ROOT = tmp_path, tmp_path / "files"
    batch = tasks.queue_import(
        jurisdiction=world.jurisdiction, file=BytesIO(write_csv(make_rows(2, "Becas"))), **world.by
    )
    with django_capture_on_commit_callbacks(execute=True):
        drain()
    assert (read_fields(batch, "stage taken sealed salt"), list(tmp_path.rglob(f"*{batch.sealed[-20:]}*"))) == (
        ("done", 2, "", ""),
        [],
    )
    lines = list(sealing.seal_pieces("salt", BytesIO(b"words")))
    for salt, given in (("other", lines), ("salt", lines[:-1])):
        with pytest.raises(InvalidToken):
            list(sealing.open_pieces(salt, given))


def test_an_import_that_nobody_works_on_is_ended_with_its_folder(
    world: SimpleNamespace, at: datetime, settings: Any, tmp_path: Path
) -> None:
    settings.HOME, settings.FILES_ROOT = tmp_path, tmp_path / "files"
    batch = actions.open_import(jurisdiction=world.jurisdiction, **world.by)
    folder = intake.files.incoming_folder() / f"requests-{batch.public_id}"

    def sweep() -> Any:
        folder.mkdir(exist_ok=True)
        tasks.sweep_imports.call()
        return read_fields(batch).failure, folder.exists()

    wait, silence = timedelta(hours=12), timedelta(minutes=30)
    assert varying(batch, sweep, "moved_at", at - wait, at - wait - SECOND) == [("", False), ("interrupted", False)]
    assert read_fields(actions.begin_reading(batch=batch, actor=SYSTEM, at=at + SECOND)).moved_at == at + SECOND
    assert varying(batch, sweep, "moved_at", at - silence, at - silence - SECOND) == [
        ("", True),
        ("interrupted", False),
    ]
    intake.read_import(batch)
    assert pick(actions.undo_import(batch=batch, **world.by), "stage failure") == ("failed", "interrupted")


def test_a_period_counts_each_request_once_for_each_of_its_topics(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(counting, "round_count", lambda count, *_cell: count)
    for said in (("Pagos", "sueldo", "nómina"), ("Museos",), ("Becas",)):
        name_topic(world, at, *said)
    RequestTopic.objects.create(jurisdiction=elsewhere(), name="Ajeno", words=["beca"])
    rows = [row for day in (14, 15, 16, 17) for row in make_rows(1, "Sueldos, nóminas, becas", day=f"{day}/03/2023")]
    bring(
        world,
        at,
        rows + make_rows(5, "Museos", to="Archivo") + make_rows(3, "Becas", kind="ARCO") + make_rows(1, "Nada"),
    )
    count = partial(counting.count_period, world.jurisdiction, date(2023, 3, 15), date(2023, 3, 16))
    report = actions.save_report(
        jurisdiction=world.jurisdiction, title="Marzo", caveat=" Pocas. ", counted=count(), **world.by
    )
    assert read_fields(report, "starts_on.day ends_on.day caveat") == (15, 16, "Pocas.")
    assert [
        (one["received"], one["personal"], one["without_topic"]) for one in lists.list_records("carga", report)
    ] == [(11, 3, 1), (6, 3, 1)]
    assert [(one["rank"], one["topic"], one["requests"]) for one in lists.list_records("temas", report)] == [
        (1, "Museos", 5),
        (2, "Becas", 2),
        (2, "Pagos", 2),
        (1, "Becas", 2),
        (1, "Pagos", 2),
    ]
    assert [n for _topic, n in counting.survey_topics(counting.find_rules(world.jurisdiction)).topics] == [5, 4, 4]
    monkeypatch.setattr(counting, "round_count", lambda *_cell: 10)
    assert [one.personal for one in count().tallies] == [10, 6]
    assert RequestTally(received=1, staff=Decimal(4)).load == Decimal("0.3")
    for most, is_sample in ((13, False), (12, True)):
        monkeypatch.setattr(vocab, "SAMPLE", most)
        assert counting.survey_topics(counting.find_rules(world.jurisdiction)).is_sample == is_sample


def test_added_words_are_sought_and_suggested_until_a_topic_takes_them(world: SimpleNamespace, at: datetime) -> None:
    place = world.jurisdiction
    actions.extend_vocabulary(jurisdiction=place, words=["Metro", "metros", "beca"], **world.by)
    rules = counting.find_rules(place)
    assert (rules.words, ["metro" in counting.list_terms(one) for one in (place, elsewhere())]) == (
        ["metro", "beca"],
        [True, False],
    )
    topic, other = name_topic(world, at, "Metro", is_suggested=True), name_topic(world, at, "Tren")
    assert [counting.list_groups(rules, some)["Metro"] for some in ([], [topic])] == [["metro"], []]
    name_topic(world, at, "Tren", "vía", topic=other)
    actions.remove_topic(topic=topic, into=other, **world.by)
    assert pick(RequestTopic.objects.get(), "words is_suggested") == (["vía", "metro"], True)


def test_a_name_is_decided_by_its_own_place(world: SimpleNamespace, at: datetime) -> None:
    bring(world, at, make_rows(1, "Becas"))
    name = RequestAddressee.objects.get()
    for said, kept_as in (("out", (None, True, True)), ("", (None, False, False)), ("total", (None, True, False))):
        actions.decide_addressees(jurisdiction=world.jurisdiction, decisions={name.pk: said}, **world.by)
        actions.decide_addressees(jurisdiction=elsewhere(), decisions={name.pk: ""}, actor=SYSTEM, at=at)
        assert read_fields(name, "institution is_decided is_left_out") == kept_as
        assert forms.AddresseesForm(None, world.jurisdiction, [read_fields(name)])[f"n{name.pk}"].initial == said


def test_a_public_report_cites_each_change_and_a_draft_is_found_nowhere(world: SimpleNamespace, at: datetime) -> None:
    report, place, culture = published(world, at, {"Becas": 10}), world.jurisdiction, world.institutions.culture
    hidden, source = draft(world, at), reports.findable_reports()
    both, by = [report.urn, hidden.urn], world.by | {"report": report}
    for _twice in range(2):
        actions.WORKFLOW.publish(item=report, **world.by)
        actions.save_report(jurisdiction=place, title=report.title, counted=None, **by)
        actions.set_staff(staff={culture.pk: Decimal(4)}, reason="Faltaba.", **by)
    text, digest = reports.write_text(report)
    assert (entries_of(*both).count(), read_fields(report).reason, last_fact(report)[1]) == (
        2,
        "Faltaba.",
        {"text": digest, "why": hash_text("Faltaba.")},
    )
    assert [json.loads(text)["figures"][1][name] for name in ("institution", "received", "ranking")] == [
        culture.urn,
        10,
        [{"topic": "Becas", "requests": 10}],
    ]
    assert [*source.every()] == [one.urn for one in source.read(both)] == [*reports.resolve_urns(both)] == both[:1]
    assert [reports.reports_for(who, place).count() for who in (world.coordination, world.liaison)] == [2, 1]
    assert not any(
        (
            reports.reports_for(world.coordination, elsewhere()),
            reports.rank_topics(elsewhere()),
            actions.WORKFLOW.can_delete(world.coordination, report),
            actions.WORKFLOW.can_withdraw(world.coordination, hidden),
        )
    )
    for days, first in ((-1, report), (1, hidden)):
        assert (
            supposing(hidden, partial(reports.rank_topics, place), state="published", ends_on=at.date() + days * DAY)[
                0
            ].url
            == first.get_absolute_url()
        )
    for again in (False, True):
        form = forms.ReportForm(
            {"title": "Otro", "starts_on": "2019", "ends_on": "12/06/2023", "again": again}, place, hidden
        )
        assert (form.is_valid(), bool(form.arguments["counted"])) == (True, again)
    actions.WORKFLOW.delete(item=hidden, **world.by)
    actions.WORKFLOW.withdraw(item=report, reason="Sobra.", **world.by)
    assert (RequestReport.objects.get().reason, last_fact(report)[1], [*source.every(), *source.read(both)]) == (
        "Sobra.",
        {"why": hash_text("Sobra.")},
        [],
    )


def test_nobody_but_the_coordination_works_on_them(world: SimpleNamespace, at: datetime) -> None:
    public, place = {"report": published(world, at, {"Becas": 1})}, {"jurisdiction": world.jurisdiction}
    for act, said in (
        (actions.open_import, place),
        (actions.undo_import, {"batch": RequestImport.objects.get()}),
        (actions.match_columns, {"batch": RequestImport.objects.get(), "matching": ""}),
        (actions.save_topic, place | {"name": "Agua", "words": ["agua"]}),
        (actions.remove_topic, {"topic": RequestTopic.objects.get()}),
        (actions.dismiss_suggestion, place | {"name": ""}),
        (actions.extend_vocabulary, place | {"words": []}),
        (actions.decide_addressees, place | {"decisions": {}}),
        (actions.save_report, place | {"title": "Otro", "counted": None}),
        (actions.set_staff, public | {"staff": {}}),
        (actions.WORKFLOW.withdraw, {"item": public["report"], "reason": "No."}),
        (actions.WORKFLOW.delete, {"item": draft(world, at)}),
    ):
        with denied("Only the coordination"):
            act(**said, actor=world.liaison, at=at)


def test_an_axis_counts_its_own_topics_at_its_own_institution(db: None, at: datetime) -> None:
    world = plans.nuevo_leon(at)
    topic, heir = name_topic(world, at, "Becas", axes=[world.lab]), name_topic(world, at, "Apoyos", "beca")
    actions.remove_topic(topic=topic, into=heir, actor=world.coordination, at=at)
    name_topic(world, at, "Museos")
    bring(world, at, make_rows(2, "Becas") + make_rows(1, "Museos") + make_rows(1, "Becas", to="Archivo"))
    for first, counts in ((world.lab.start, [": 2."]), (date(2023, 3, 15), [": 2."] * 2)):
        assert [one[-4:] for one in counting.count_for_axis(world.lab, first, at.date())[0].says[:-1]] == counts
    offered = forms.TopicForm(None, world.jurisdiction, heir).fields["axes"].queryset.count
    assert [supposing(one, offered, state="draft") for one in (world.lab, world.plan)] == [1, 0]
    away = {"jurisdiction": elsewhere(), "actor": SYSTEM, "at": at}
    with refused("this government's public commitments", "axes"):
        actions.save_topic(name="Agua", words=["agua"], axes=[world.lab], **away)
    with refused("public commitments", "axes"):
        name_topic(world, at, "Plazas", axes=[plans.plain(world, at)])
    with refused("from this government's directory"):
        actions.decide_addressees(decisions={0: world.institutions.culture.public_id}, **away)


def test_a_folio_counts_once_however_far_apart_its_rows_stand(
    world: SimpleNamespace, at: datetime, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(vocab, "AT_ONCE", 1)
    batch = bring(world, at, [*make_rows(1, "Becas", to="Archivo") * 2, HEADER, [" "] * 6])
    assert (batch.taken, list(batch.skipped), RequestAddressee.objects.get().row) == (1, ["repeated"], "2")
