"""Each institution fills in the exercises of a guide, keeps its answers through every draft, and takes them away."""

from __future__ import annotations

import csv
import io
from datetime import UTC, date, datetime, timedelta
from functools import partial

import pytest
from django.test import Client

from tequio.drafting import queries as documents
from tequio.drafting.exercises import actions, exports, queries
from tequio.drafting.exercises.models import Solution
from tequio.drafting.tests import worlds
from tequio.kit.policy import Refused
from tequio.paper.pdf import read_pages
from tequio.paper.writing import Heading, Paragraph
from tequio.people.tests import worlds as places
from tequio.people.tests.facts import trace_row
from tequio.people.tests.kept import kept
from tequio.people.tests.rows import rewrite

AT = datetime(2024, 3, 4, 18, 0, tzinfo=UTC)
FIRST, SECOND = "Escribe las tres preguntas que más recibes.", "Di dónde vas a publicar la respuesta."
TEXT = f"# Escucha\n\nLee las solicitudes.\n\n? {FIRST}\n\n# Publica\n\n? {SECOND}"
pytestmark = pytest.mark.django_db


@pytest.fixture
def world():
    return with_guide(AT)


@kept
def with_guide(at):
    made = places.nuevo_leon(at)
    made.guide = worlds.issued(made, at, TEXT)
    made.url = made.guide.address("exercises")
    made.one, made.two = (one.anchor for one in queries.exercises_of(documents.newest_draft(made.guide)))
    return made


def sign_in(who):
    client = Client()
    client.force_login(who.user)
    return client


def shown(answer):
    """Return what a browser would send of a page's form, untouched."""
    form = answer.context["form"]
    return {one.name: one.value() or "" for one in form} | {"draft": answer.context["draft"].number}


def fill(world, who, **answers):
    client = sign_in(who)
    typed = {getattr(world, name): text for name, text in answers.items()}
    return client.post(world.url, shown(client.get(world.url)) | typed, follow=True)


def saved():
    return sorted(Solution.objects.values_list("text", flat=True))


def test_each_institution_keeps_its_own_answers_and_only_the_coordination_reads_all(world):
    assert "1 de 2 ejercicios" in fill(world, world.liaison, one="Becas <b>y</b> museos").text
    assert "Becas" not in fill(world, world.other_liaison, one="=1+1", two="En el portal").text
    public = Client().get(world.url).text
    assert FIRST in public
    assert "Becas" not in public
    assert Client().post(world.url, {world.one: "Nada"}).status_code in (302, 403)
    culture = world.guide.address("workbook", world.institutions.culture.public_id)
    assert sign_in(world.other_liaison).get(culture).status_code == 403
    assert "Becas &lt;b&gt;y&lt;/b&gt; museos" in sign_in(world.coordination).get(culture).text
    assert "2 de 2 ejercicios" in sign_in(world.coordination).get(world.guide.address("workbooks")).text

    def table(who):
        body = sign_in(who).get(world.guide.address("workbooks_csv")).content.decode("utf-8-sig")
        return sorted(row["answer"] for row in csv.DictReader(io.StringIO(body)))

    assert table(world.other_liaison) == ["'=1+1", "En el portal"]
    assert len(table(world.coordination)) == len(saved()) == 3


def test_the_workbook_prints_the_answers_and_the_blank_one_none(world):
    fill(world, world.liaison, one="Becas #y *museos*")
    own = sign_in(world.liaison).get(world.guide.address("workbook_pdf", world.institutions.culture.public_id))
    blank = sign_in(world.liaison).get(world.guide.address("exercises_pdf"))
    words, none = (" ".join(read_pages(io.BytesIO(one.content))) for one in (own, blank))
    assert "Becas #y *museos*" in words
    assert "no-store" in own["Cache-Control"]
    assert SECOND in none
    assert "Becas" not in none
    assert ("Institución:" in none, "Borrador 1" in none, "___" in none) == (True, True, False)


def test_a_visitor_has_only_so_many_blank_workbooks_typeset(world, monkeypatch):
    monkeypatch.setattr("tequio.drafting.exercises.views.MOST_BLANKS", 1)
    assert [Client().get(world.guide.address("exercises_pdf")).status_code for _ in range(2)] == [200, 429]


def test_two_colleagues_undo_nothing_of_each_other(world):
    client = sign_in(world.liaison)
    stale = shown(client.get(world.url))
    fill(world, world.liaison, one="De quien llegó primero")
    assert client.post(world.url, stale | {world.two: "Otra respuesta"}).status_code == 302
    assert saved() == ["De quien llegó primero", "Otra respuesta"]
    refused = client.post(world.url, stale | {world.one: "De quien llegó después"}, follow=True)
    assert "«De quien llegó primero»" in refused.text
    assert saved() == ["De quien llegó primero", "Otra respuesta"]
    client.post(world.url, shown(refused))
    assert saved() == ["De quien llegó después", "Otra respuesta"]


def test_answers_outlive_the_next_draft_even_if_it_comes_while_they_are_typed(world):
    client = sign_in(world.liaison)
    typed = shown(client.get(world.url)) | {world.one: "Becas", world.two: "En el portal"}
    worlds.reissue(world, world.guide, AT, TEXT.replace(f"\n\n? {SECOND}", "").replace("las tres", "las cinco"))
    page = client.post(world.url, typed, follow=True).text
    assert "1 de 1 ejercicio" in page
    assert all(words in page for words in ("las cinco", FIRST, "Becas", SECOND, "En el portal"))


@pytest.mark.postgres
def test_an_answer_that_is_too_long_saves_none_and_an_empty_one_deletes(world):
    page = fill(world, world.liaison, one="Breve", two="a" * 6001).text
    assert "Breve" in page
    assert not saved()
    fill(world, world.liaison, one="Breve")
    fill(world, world.liaison, one="  ")
    assert not saved()


def test_the_working_copy_has_no_exercises_for_anybody(world):
    private = worlds.written(world, AT, TEXT, title="Otra")
    assert sign_in(world.other_liaison).get(private.address("exercises")).status_code == 404
    copy = documents.working_copy(worlds.rewrite(world, world.guide, AT, TEXT + "\n\n? Un ejercicio secreto."))
    assert "secreto" not in sign_in(world.other_liaison).post(world.url, {"draft": copy.number}, follow=True).text
    with pytest.raises(Refused):
        actions.save_solutions(draft=copy, answers={world.one: "No"}, actor=world.liaison, at=AT)


def test_answers_are_counted_and_laid_out_by_guide_and_institution(reviews, at):
    guide, culture, (one, two) = reviews.guide, reviews.institutions.culture, reviews.anchors[3:]
    save = partial(actions.save_solutions, draft=reviews.draft, actor=reviews.liaison, at=at)
    other = documents.newest_draft(reviews.other)
    save(draft=other, answers={queries.exercises_of(other)[0].anchor: "Ajena"})
    assert [save(answers={one: "a" * 6000, two: "Portal"}) for _ in range(2)] == [2, 0]
    assert save(answers={one: "Becas", two: "Portal"}, at=at + timedelta(hours=36)) == 1
    assert (trace_row(guide).before, trace_row(guide).after) == ({one: "a" * 6000}, {one: "Becas"})
    asked = queries.exercises_of(reviews.draft)[:1]
    assert queries.list_efforts(guide, asked) == [queries.Effort(culture, 1, date(2023, 6, 13))]
    assert [tuple(row.values()) for row in exports.read_solutions(guide, asked, queries.solutions_in(guide))] == [
        (culture.name, 1, "Anota dudas.", "Becas", date(2023, 6, 13)),
        (culture.name, None, "Di dónde.", "Portal", date(2023, 6, 12)),
    ]
    blocks = exports.build_workbook(
        reviews.draft, asked, queries.solutions_of(guide, culture.pk), whose="", on=at.date()
    ).blocks
    assert blocks[1:4] == (Heading("Agua"), Heading("1. Anota dudas.", 2), Paragraph("Becas"))
    assert blocks[5:] == (Heading("Di dónde.", 2), Paragraph("Portal"))


def test_the_exercises_on_offer_are_those_of_the_newest_public_drafts_of_a_place(reviews, at, client):
    worlds.reissue(reviews, reviews.guide, at, "Lee.\n? Suma.\n? Resta.")
    worlds.rewrite(reviews, reviews.guide, at, "? Secreto.")
    rewrite(reviews.other, jurisdiction=reviews.elsewhere)
    assert [(one.guide, one.text) for one in queries.offer_exercises([reviews.jurisdiction.pk])] == [
        ("Guía", "Suma."),
        ("Guía", "Resta."),
    ]
    assert client.get(reviews.other.address("exercises")).status_code == 404
