"""Every value comes back from our own Word form and workbook, and each cell that cannot is named."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date

import pytest
from openpyxl import Workbook

from tequio.contributions import actions as contributions
from tequio.paper import word
from tequio.paper.writing import Paragraph, Table
from tequio.people.tests.rows import rewrite
from tequio.people.tests.worlds import STRANGER
from tequio.plans import actions
from tequio.plans.actions._rebuilding import rebuild_commitment
from tequio.plans.models import Commitment, ImportedDocument, Term
from tequio.plans.papers import comments, contents, editable, workbook
from tequio.plans.papers.cells import Field, Words, escape_words, unescape_words
from tequio.plans.papers.received import read_own_file
from tequio.plans.tests import worlds
from tequio.plans.tests.test_papers import said_again
from tequio.plans.tests.worlds_full import MARCH, whole
from tests.refusals import refused


def gather(commitment):
    return contents.list_contents(Commitment.objects.filter(pk=commitment.pk))[0]


def test_a_workbook_gives_the_same_draft(rich):
    read = read_own_file(workbook.write_workbook("Plan", [gather(rich.full)]))
    assert read.faults == ()
    assert said_again(rebuild_commitment(*read.contents, plan=rich.plan, **rich.by)) == said_again(rich.full)


def test_a_word_form_gives_the_same_draft_and_its_comments_but_no_hidden_one(rich, at):
    full, place = rich.full, rich.jurisdiction
    full.values.create(term=Term.objects.in_scheme("ogp-value")[1], why="Abre")
    actions.open_review(thing=full, **rich.by)
    said = {
        "thing": full.urn,
        "jurisdiction": place,
        "purpose": "review",
        "kind": "comment",
        "actor": STRANGER,
        "at": at,
    }
    first, _second, hidden = (
        contributions.submit_contribution(text=one, name="Vecina", **said)[0]
        for one in ("Falta.", "Sobra.", "Insulto.")
    )
    contributions.answer_point(point=first.points.get(), ruling="viable", text="Se agrega.", **rich.by)
    rewrite(hidden, state="hidden")
    annex = comments.annex(full)
    answered, waiting = annex[2].rows
    assert (answered[4].split("\n")[0], waiting) == (
        "Se agrega.",
        ("Sobra.", "Vecina", "12/06/2023", "Without an answer", ""),
    )
    body = word.write_docx(editable.build_form(whole(full), dated="2023-06-12", comments=annex))
    kept = ImportedDocument.objects.create(jurisdiction=place, body=body, uploaded_at=at)
    (made,) = actions.confirm_document(document=kept, plan=rich.plan, **rich.by)
    assert said_again(made) == said_again(full)
    assert [row[0] for row in comments.annex(made)[2].rows] == ["Falta.", "Sobra."]


def test_a_national_sheet_keeps_what_stands_outside_its_key_actions_and_names_its_faults(rich):
    sheet = rich.sheet
    sheet.milestones.exclude(label="2.1").delete()
    sheet.milestones.create(title="Suelto", order=99)
    sheet.milestones.update(objective=sheet.objectives.create(horizon="short", text="Saber"))
    paper = editable.build_form(whole(sheet), dated="2023-06-12")
    wrong = (
        Paragraph("Suelto"),
        Table(("Question", "Answer"), (("Color", "Azul"), ("Number", "1" * 13))),
        Table(("A", "B"), (("a", "b"),)),
    )
    read = read_own_file(word.write_docx(replace(paper, blocks=(paper.blocks[0], *wrong, *paper.blocks[1:]))))
    assert [(one.objective, one.group, one.key_action) for one in read.contents[0].leaves] == [
        (1, None, 2),
        (1, None, None),
    ]
    assert [one.where.split(", ")[1:] for one in read.faults] == [[], ["row 2"], ["row 3", "Number"], []]


def test_each_fault_of_a_workbook_is_named_and_nothing_is_imported(rich, at):
    book, file = Workbook(), io.BytesIO()
    for name, rows in {
        "Commitments": [("Template", "Title"), ("C1", "plain", "=1+1"), ("C1", "plain"), ("", "plain")],
        "Headings": [("No.", "Color"), ("C1", 1), ("C1", 1), ("C9", 2)],
        "Key actions": [("Title",)],
        "Milestones": [("No.", "Heading no."), ("C1", 2, 1), ("C1", 1, 5), ("C1", 2), ("C1", 3, "x")],
    }.items():
        sheet = book.create_sheet(name)
        for row in [("Commitment", *rows[0]), *rows[1:]]:
            sheet.append(row)
    book.save(file)
    read = read_own_file(file.getvalue())
    assert [one.where.split("!")[-1] for one in read.faults] == [
        "C2",
        "A3",
        "A4",
        "C1",
        "A3",
        "A4",
        "A1",
        "A3",
        "A4",
        "C5",
        "Sheet",
    ]
    assert [one.order for one in read.contents[0].leaves] == [1, 2, 2, 3]
    kept = actions.keep_document(jurisdiction=rich.jurisdiction, body=file.getvalue(), name="plan.xlsx", **rich.by)
    assert kept.account == {"template": "workbook", "commitments": 1, "error": 11}
    with refused("and 10 more"):
        actions.confirm_document(document=kept, plan=rich.plan, **rich.by)


def test_only_a_plain_draft_takes_other_sections_and_is_its_own_step_again(rich, at):
    said = gather(worlds.plain(rich, at, is_bare=True))
    said.answers["number"], said.lists["sections"] = "", [{"heading": "Eje", "text": "Ciudad"}]
    said.lists["phases"] = [{"depth": n} for n in (1, 5, -1)]
    made = rebuild_commitment(said, plan=rich.plan, **rich.by)
    assert (made.number, made.milestones.get().is_single_step, made.sections.get().text) == ("5", True, "Ciudad")
    assert [one.depth for one in made.phases.all()] == [0, 1, 0]
    with refused("only the plain form"):
        rebuild_commitment(replace(said, template="form-21"), plan=rich.plan, **rich.by)
    with refused("form-99 is not loaded"):
        rebuild_commitment(replace(said, template="form-99"), plan=rich.plan, **rich.by)


def test_a_cell_takes_what_a_spreadsheet_holds_and_no_person():
    read = Words(None).read_cell
    assert [read(Field("", "", "flag"), one) for one in (True, False)] == [True, False]
    assert read(Field("", "", "date"), MARCH).on == MARCH
    assert read(Field("", "", "date", is_end=True), "2023").last == date(2023, 12, 31)
    assert read(Field("", "", longest=4), "Agua") == "Agua"
    assert unescape_words(escape_words("a · b\n\\n")) == "a · b\n\\n"
    with pytest.raises(ValueError, match="person"):
        read(Field("", "", is_impersonal=True), "Lic. Juana Pérez López")
