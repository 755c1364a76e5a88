"""A row of a page or of a workbook says what was typed in it, and only what is new."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

import pytest
from openpyxl import Workbook

from tequio.people.tests.rows import DAY, assert_has
from tequio.plans.models import Milestone
from tequio.tracking import actions, forms, imports, queries
from tequio.tracking.imports.reading import Line
from tequio.tracking.models import Period
from tequio.tracking.tests import worlds
from tequio.tracking.tests.checks import make_row
from tequio.tracking.tests.worlds_under_way import TODAY


def read(*rows):
    book, held = Workbook(), io.BytesIO()
    for row in rows:
        book.active.append(row)
    book.save(held)
    return imports.read_workbook(held.getvalue())


def test_cells_are_read_under_their_headings_and_faults_are_named():
    head = ["Estado", "ID", "Nota", "Motivo", "Fecha", "Mío"]
    found = read(
        ["ID"],
        head,
        ["En progreso", "a", "x" * 5000, None, TODAY, "algo"],
        head,
        ["=1+1", "b", "x" * 5001],
        [None, "c", "Uno", "Otro"],
    )
    assert_has(found.lines[0].said, status="in-progress", happened_on="2023-06-12")
    assert [(one.place("note"), set(one.faults)) for one in found.lines] == [
        ("C3", set()),
        ("C5", {"status", "note"}),
        ("C6", {"note"}),
    ]
    assert ["Mío" in one for one in found.unread] == [True]


def test_a_line_is_compared_with_how_its_milestone_stands():
    rows = {"a": make_row("stuck", pk=1, end=TODAY, target=Decimal(9), told={"value": Decimal(3)}), "b": make_row(pk=2)}
    blank = dict.fromkeys(("until", "status", "value", "note", "happened_on"), "") | {"id": "a", "seen": "4"}

    def compare(*typed):
        lines = [Line(number, blank | one, {}, {}) for number, one in enumerate(typed)]
        return imports.compare_workbook(imports.Reading(lines, []), rows, {1: 4})

    assert compare({"status": "stuck", "value": "3", "until": "2023-06-12"})[0].became == "same"
    assert compare({"seen": "0"})[0].became == "kept"
    for new in (
        {"status": "finished"},
        {"note": "Va."},
        {"happened_on": "2023-06-01"},
        {"value": "4"},
        {"value": "x"},
        {"id": "b", "status": "not-started"},
    ):
        assert_has(compare(new)[0], became="changes", is_open=True)
    for name, value in (("id", ""), ("id", "z"), ("seen", "x"), ("until", "2023-06-13"), ("value", "1")):
        (one,) = compare({"id": "b", name: value})
        assert (one.became, [key for key, _why in one.faults]) == ("refused", [name])
    assert [(one.became, one.is_open) for one in compare({}, {})] == [("refused", False)] * 2
    assert imports.fields_of(compare({"note": "Va."}, {"id": "z"})) == {
        "a-status": "stuck",
        "a-value": "3",
        "a-note": "Va.",
        "a-happened_on": "",
        "a-seen": "4",
    }


def board(story, row, **typed):
    seen = queries.last_changes([row.milestone.pk])[row.milestone.pk]
    data = {f"{row.milestone.public_id}-{name}": value for name, value in ({"seen": seen} | typed).items()}
    return forms.make_board([row], data | {"all-credit": "Archivo"}, actor=story.liaison)


def test_what_was_kept_today_or_since_the_page_was_shown_is_no_report(story, at):
    row, same = queries.leaf(story.counted, at=at), {"status": "in-progress", "note": "Van sesenta.", "value": "60"}
    tomorrow = replace(row, on=TODAY + DAY)
    for shown, typed, is_new in (
        (row, {}, False),
        (row, {"value": "61"}, True),
        (row, {"happened_on": "2023-06-01"}, True),
        (tomorrow, {}, True),
        (tomorrow, {"seen": 0}, False),
    ):
        assert_has(board(story, shown, **same | typed).forms[0], is_changed=is_new, is_repeated=not is_new)
    assert board(story, row, note="Sin estatus.").reports() == []


def test_a_piece_takes_the_day_and_value_of_its_row_and_mends_what_came_back(story, at):
    row = queries.leaf(worlds.counted(story.stuck, "9"), at=at)
    typed = {"status": "in-progress", "value": "3", "note": "Va.", "happened_on": "2023-06-12"}
    typed |= {
        "call-url": "https://example.org/a",
        "call-value": "0",
        "call-dated_on": "2023-06-01",
        "link-url": "https://example.org/b",
    }
    save = partial(
        actions.report_statuses, reports=board(story, row, **typed).reports(), way="page", **story.by_liaison
    )
    with pytest.raises(actions.Rehearsed):
        save(is_rehearsal=True)
    assert story.stuck.evidence.count() == 1
    save()
    _returned, link, call = story.stuck.evidence.all()
    assert_has(
        link, supersedes=story.returned, dated_on=TODAY, value=3, credit="Archivo", title=f"Link: {story.stuck.title}"
    )
    assert_has(call, supersedes=None, dated_on=date(2023, 6, 1), value=0)
    assert_has(queries.history_of(story.stuck)[0], status="in-progress", value=3, note="Va.", happened_on=TODAY)


def test_a_piece_alone_reports_nothing_and_mends_only_its_own_kind_and_milestone(story):
    seen = queries.last_changes([story.stuck.pk])
    for leaf, kind in ((story.silent, "link"), (story.stuck, "call")):
        piece = actions.Attachment(kind, kind, "Portal", "Cultura", "cc-by-4.0", url="https://example.org/")
        actions.report_statuses(
            reports=[actions.Report(leaf, "", seen.get(leaf.pk, 0), evidence=[piece])], way="page", **story.by_liaison
        )
        assert leaf.evidence.get(kind=kind).supersedes is None
    assert queries.last_changes([story.silent.pk, story.stuck.pk]) == seen


def test_forms_ask_only_what_applies():
    for form in (forms.QuickReportForm, forms.EvidenceForm):
        assert ["value" in form(milestone=Milestone(target=one)).fields for one in (Decimal(5), None)] == [True, False]
    assert [forms.CloseForm({}, has_gaps=one).is_valid() for one in (True, False)] == [False, True]
    asked = [forms.AssessmentForm(track=one, periods=Period.objects.none()).fields for one in ("irm", "society")]
    assert ["source_url" in one for one in asked] == [True, False]
    reviews = [forms.ReviewForm({"decision": one, "shows_personal_data": ""}) for one in ("accepted", "returned")]
    assert [one.is_valid() for one in reviews] == [False, True]
