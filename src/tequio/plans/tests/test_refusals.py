"""Whoever writes or imports a plan is told that…"""

from __future__ import annotations

from datetime import date, timedelta
from functools import partial
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import translation

from tequio.people.tests import worlds as people
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions
from tequio.plans.models import ImportedDocument, Leftover
from tequio.plans.papers import cells, workbook
from tequio.plans.papers.contents import Contents
from tequio.plans.tests import worlds
from tests.refusals import denied, refused


@pytest.fixture
def by(drafts, at):
    return {"actor": drafts.coordination, "at": at}


def keep(world, at, body):
    return actions.keep_document(
        jurisdiction=world.jurisdiction, body=body, name="ficha", actor=world.coordination, at=at
    )


def test_only_what_is_offered_can_be_chosen(drafts, by):
    with refused("who may move its dates", "movers"):
        actions.change_plan(plan=drafts.plan, values={"movers": "anybody"}, revision=drafts.plan.revision, **by)
    with refused("one of the forms", "default_form"):
        actions.change_form_rules(jurisdiction=drafts.jurisdiction, default_form="unknown", is_strict=True, **by)
    share = {"name": "Municipio", "milestones": [worlds.milestone(drafts.lab, "Reglas")]}
    with refused("of the same commitment", "milestones"):
        actions.save_shares(commitment=drafts.sheet, rows=[share], revision=None, **by)


def test_authors_plans_and_reviews_stay_in_their_place(drafts, by, at, client):
    other = people.mexico(at)
    with refused("of the same state or municipality", "author"):
        actions.change_author(commitment=drafts.lab, author=other.institutions.culture, **by)
    with refused("of the same government", "plan"):
        actions.confirm_document(document=keep(drafts, at, b"Cien plazas"), plan=worlds.plan(other, at), **by)
    review = actions.open_review(thing=drafts.plan, **by)
    client.force_login(drafts.coordination.user)
    for place, status in (("nl", 200), ("mexico", 404)):
        assert client.get(reverse("plans:extend_review", args=[place, review.public_id])).status_code == status


def test_an_official_form_is_written_by_its_own_sections(drafts, by, client):
    with refused("no such section"):
        actions.save_plain_commitment(plan=drafts.plan, commitment=drafts.lab, values={"title": "Otro"}, **by)
    client.force_login(drafts.coordination.user)
    for key in ("unknown", "milestones"):
        assert client.get(reverse("plans:edit_section", args=["nl", drafts.lab.public_id, key])).status_code == 404


def test_a_review_is_of_a_draft_and_for_days_to_come_until_it_is_taken_back(drafts, by, at):
    with refused("already gone by", "closes_on"):
        actions.open_review(thing=drafts.plan, closes_on=at.date() - timedelta(days=1), **by)
    review = actions.open_review(thing=drafts.plan, closes_on=at.date(), **by)
    actions.withdraw_review(review=review, reason="Faltaba una parte.", **by)
    with denied("was withdrawn"):
        actions.extend_review(review=review, closes_on=date(2023, 7, 1), reason="Lo pidieron.", **by)
    actions.publish_plan(plan=drafts.plan, **by)
    with denied("public already"):
        actions.open_review(thing=drafts.plan, **by)


def test_a_public_tree_gains_no_goals_and_never_loses_a_milestone_that_moved(db, at):
    world = worlds.nuevo_leon(at)
    by, leaf = {"actor": world.coordination, "at": at}, worlds.milestone(world.lab, "Convenios")
    with refused("they change only by an amendment"):
        actions.add_goals_as_milestones(commitment=world.lab, revision=None, **by)
    actions.move_milestone(milestone=leaf, start=leaf.start, end=date(2023, 7, 1), reason="Falta una firma.", **by)
    actions.withdraw_commitment(commitment=world.lab, reason="Se revisa.", **by)
    with refused("cannot be removed because something was reported"):
        actions.remove_milestone(milestone=leaf, revision=None, **by)


def test_a_correction_does_not_empty_what_the_plain_form_requires(drafts, by, at):
    actions.publish_plan(plan=drafts.plan, **by)
    public = actions.publish_commitment(commitment=worlds.plain(drafts, at), **by)
    with refused("What is promised: it is empty"):
        actions.save_plain_commitment(plan=drafts.plan, commitment=public, values={"text": ""}, reason="Sobra.", **by)


def test_loose_words_are_placed_once_and_where_they_fit(drafts, by):
    piece = Leftover.objects.create(commitment=drafts.lab, document="ficha.docx", line=7, text="y más datos " * 30)
    with refused("longer than the name of an institution", "section"):
        actions.place_leftover(leftover=piece, section="government", **by)
    actions.place_leftover(leftover=piece, section="problem", **by)
    with refused("This text has already been added"):
        actions.place_leftover(leftover=piece, section="problem", **by)


def test_a_document_has_at_most_five_megabytes_and_is_undone_only_once_imported(drafts, by, at):
    with refused("larger than 5 MB", "document"):
        keep(drafts, at, b"a" * (5 * 2**20 + 1))
    with denied("not imported yet"):
        actions.undo_import(document=keep(drafts, at, b"Cien plazas"), **by)


def test_one_file_of_a_zip_is_damaged_while_the_other_is_kept(drafts, client):
    file = BytesIO()
    with ZipFile(file, "w") as package:
        package.writestr("entera.txt", "Cien plazas")
        package.writestr("rota.txt", "Calles con luz")
    upload = SimpleUploadedFile("fichas.zip", file.getvalue().replace(b"con luz", b"sin luz"))
    client.force_login(drafts.coordination.user)

    answer = client.post(reverse("plans:import", args=["nl"]), {"documents": upload})

    [error] = answer.context["form"].errors["documents"]
    assert error.startswith("rota.txt: ")
    assert "dañado" in error
    assert ImportedDocument.objects.get().name == "entera.txt"


@pytest.mark.slow
def test_nothing_is_imported_before_the_forms_are_loaded(db, at):
    world = people.nuevo_leon(at)
    plan = worlds.plan(world, at)
    for name in ("eje-parque.txt", "ruta-becas.txt"):
        document = keep(world, at, (HERE / name).read_bytes())
        with refused("is not loaded"):
            actions.confirm_document(document=document, plan=plan, actor=world.coordination, at=at)


@pytest.mark.slow
def test_only_the_plain_form_takes_other_sections_from_a_workbook(drafts, by, at):
    said = Contents("form-21", {"title": "Cien plazas"}, {"sections": [{"heading": "Para quién", "text": "Todas."}]})
    document = keep(drafts, at, workbook.write_workbook("Plan", [said]))
    with refused("“Cien plazas” has other sections"):
        actions.confirm_document(document=document, plan=drafts.plan, **by)


def test_a_cell_holds_what_its_column_asks_for(drafts):
    read, column = cells.Words().read_cell, partial(cells.Field, "key", "unit")
    for asked, wrong, words in (
        (column(is_needed=True), " ", "Write something"),
        (column(longest=4), "Datos", "5 characters; at most 4"),
        (column("integer"), "1.5", "without decimals"),
        (column("orders"), "1, 2.3", "without decimals"),
        (column("term", scheme="ogp-value"), "Prisa", "“Prisa” is not in the list"),
        (column("lines", parts=(column(), column())), "Cultura · piso: 2", "“piso” is not one of: unit"),
    ):
        with translation.override("en"), pytest.raises(cells.Unreadable, match=words):
            read(asked, wrong)
