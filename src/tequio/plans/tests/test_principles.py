"""An axis of open parliament carries its principle (R167)."""

from __future__ import annotations

from datetime import datetime
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse

from tequio.kit.ordinal import write_ordinal
from tequio.planreader.recognise import read
from tequio.planreader.tests.documents import HERE, reference
from tequio.plans import actions, document
from tequio.plans.forms.sections import SectionForm
from tequio.plans.models import Commitment, Template, Term
from tequio.plans.tests import worlds

pytestmark = pytest.mark.slow

SECOND = "Principio 2: Participación ciudadana y rendición de cuentas"


def write_sheet(words: str) -> bytes:
    text = (HERE / "eje-parque.txt").read_text(encoding="utf-8")
    return text.replace("Nació en una mesa de vecinas.", f"Atiende {words} de Parlamento Abierto.").encode()


def test_of_the_five_axes_of_the_source_that_of_the_congress_names_the_second() -> None:
    found = [(one.title and one.title.text, each.code) for one in reference("001").drafts for each in one.principles]

    assert found == [("Parlamento Abierto", "2")]


def test_a_principle_is_read_however_it_is_numbered() -> None:
    wordings = {f"el principio {write_ordinal(n)}": [str(n)] for n in range(1, 11)} | {
        "el TERCER principio": ["3"],
        "el 2.º principio": ["2"],
        "el principio número 10": ["10"],
        "los principios 1, 7 y 8": ["1", "7", "8"],
        "los 10 principios": [],
        "el principio": [],
    }

    assert {
        words: [one.code for one in read(write_sheet(words), "eje.txt").drafts[0].principles] for words in wordings
    } == wordings


def test_an_imported_sheet_brings_it(drafts: SimpleNamespace, at: datetime) -> None:
    by, body = {"actor": drafts.coordination, "at": at}, write_sheet("el segundo principio")
    kept = actions.keep_document(jurisdiction=drafts.jurisdiction, body=body, name="eje.txt", **by)

    axes = actions.confirm_document(document=kept, plan=drafts.plan, **by)

    assert [[str(one.term) for one in axis.classifications.all()] for axis in axes] == [[SECOND], []]


@pytest.mark.postgres
def test_an_axis_published_before_keeps_its_text_until_it_chooses_one(
    drafts: SimpleNamespace, at: datetime, client: Client
) -> None:
    by, new = {"actor": drafts.coordination, "at": at}, Template.objects.get(code="thematic-axis")
    Template.objects.filter(pk=new.pk).update(sections=new.sections[:-1])
    actions.publish_plan(plan=drafts.plan, **by)
    axis = worlds.section(
        worlds.axis(drafts, drafts.plan, at), "approval", drafts.coordination, at, approval="Sesión I"
    )
    actions.publish_commitment(commitment=axis, **by)
    before = document.commitment_document(Commitment.objects.get(pk=axis.pk))
    for _twice in range(2):
        import_module("tequio.plans.migrations.0011_principles_of_open_parliament").ask_for_principles(apps, None)
    axis = Commitment.objects.get(pk=axis.pk)
    assert (axis.template.sections, document.commitment_document(axis)) == (new.sections, before)

    typed = {"revision": axis.revision, "seen": "-", "terms": [Term.objects.get(name_es=SECOND).pk]}
    form = SectionForm(typed, commitment=axis, asked=new.sections[-1], on=at.date())
    assert (form.is_valid(), len(form.terms)) == (True, 10)
    actions.edit_section(
        commitment=axis,
        key="principles",
        values={},
        rows=[form.chosen_rows or []],
        revision=axis.revision,
        reason="Faltaba.",
        **by,
    )

    for page in (axis.get_absolute_url(), reverse("plans:sheet", args=["nl", axis.public_id, axis.slug])):
        assert SECOND in client.get(page).text
    told = client.get(f"/api/v1/commitments/{axis.public_id}").json()
    assert told["now"]["classifications"] == [{"scheme": "open-parliament", "code": "2", "name": SECOND}]
