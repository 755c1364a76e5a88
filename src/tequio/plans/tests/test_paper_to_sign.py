"""The Word file to sign is the paper of the PDF."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit.policy import Refused
from tequio.paper import word
from tequio.paper.writing import Paper, Table
from tequio.plans import actions


@pytest.mark.slow
@pytest.mark.postgres
def test_it_says_how_much_is_promised_and_nothing_made_for_reading_it_back(world):
    world.lab.milestones.update(target=777, unit="cajas")
    answer = Client().get(reverse("plans:signing_docx", args=["nl", world.lab.public_id, world.lab.slug]))

    paper = docx.Document(BytesIO(answer.content))

    cells = " ".join(cell.text for table in paper.tables for row in table.rows for cell in row.cells)
    assert "Meta: 777 cajas" in cells
    assert "en el directorio" not in cells
    assert "Pregunta" not in cells
    assert paper.paragraphs[-1].paragraph_format.keep_with_next, "signatures stay with what is signed"


@pytest.mark.slow
def test_a_narrow_column_holds_its_longest_word():
    table = Table(("Comparado con", "Texto"), (("40", "Algo"),), (1, 30))

    [made] = docx.Document(BytesIO(word.write_docx(Paper("Ficha", "es-mx", "2025-01-01", blocks=(table,))))).tables

    assert made.columns[0].width.pt > 55


def bring(world, at, body):
    by = {"actor": world.coordination, "at": at}
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name="ficha.docx", **by)
    return actions.confirm_document(document=document, plan=world.plan, **by)[0]


def test_whoever_brings_it_back_is_told_which_file_to_bring(world, at):
    body = Client().get(reverse("plans:signing_docx", args=["nl", world.lab.public_id, world.lab.slug])).content

    with pytest.raises(Refused, match="Word para editar"):
        bring(world, at, body)


@pytest.mark.slow
def test_a_document_that_only_copies_our_headings_is_read_like_any_other(world, at):
    answers, written, body = {"title": "Agua", "period": "ene-25 a dic-26"}, docx.Document(), BytesIO()
    for one in world.lab.template.sections:
        written.add_heading(f"{one['number']}. {one['label']['es']}")
        written.add_paragraph(answers.get(one["key"], ""))
    written.save(body)

    made = bring(world, at, body.getvalue())

    assert (made.title, str(made.end)) == ("Agua", "2026-12-01")
