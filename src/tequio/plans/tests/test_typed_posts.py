"""A post that is named as who answers stays a post of its institution, and a new institution gets a likely sector."""

from __future__ import annotations

import pytest

from tequio.people import actions as people
from tequio.people.models import Institution
from tequio.plans.actions._directory import Directory
from tequio.plans.tests import worlds
from tequio.plans.tests.test_import_to_public import MAIL, bring
from tequio.plans.tests.test_steps import ROWS
from tequio.plans.tests.test_typed_names import party_of, type_party
from tequio.plans.tests.test_writing import as_officer, page_of


@pytest.fixture
def post(drafts, at):
    before = Institution.objects.with_unlisted().count()
    yield people.add_post(
        institution=drafts.institutions.culture,
        unit="Acervos",
        title="Jefa de Archivo",
        actor=drafts.coordination,
        at=at,
    )
    assert Institution.objects.with_unlisted().count() == before


def type_step(world, actor, name, meant=""):
    return as_officer(actor).post(
        page_of(world.lab, "tree"), ROWS | {"hito-0-title": "Abrir", "hito-0-name": name, "hito-0-meant": meant}
    )


def who_answers(commitment):
    party = commitment.parties.get(milestone__title="Abrir")
    return party.institution, party.unit, [one.label for one in party.posts.all()]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "{post}",
        "Secretaría de Cultura, Jefa de Archivo",
        "jefa de archivo (Secretaría de Cultura)",
        "Jefa de Archivo de la Secretaría de Cultura",
    ],
)
def test_a_post_with_its_institution_is_found(drafts, post, name):
    assert str(post) in as_officer(drafts.liaison).get(page_of(drafts.lab, "tree")).context["names"]

    type_step(drafts, drafts.coordination, name.format(post=post))
    type_party(as_officer(drafts.coordination), drafts.lab, name.format(post=post))

    assert who_answers(drafts.lab) == (post.institution, "", [post.label])
    assert party_of(drafts.lab).posts.get() == post


@pytest.mark.slow
def test_a_title_alone_is_asked_about(drafts, post):
    assert "Esto es un puesto" in type_step(drafts, drafts.coordination, "Director de Museos").text
    assert post.public_id in type_step(drafts, drafts.coordination, post.title).text

    type_step(drafts, drafts.coordination, post.title, meant=post.public_id)

    assert who_answers(drafts.lab) == (post.institution, "", [post.label])


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(
    ("role", "kept"), [("coordination", ("", ["Director de Museos"])), ("liaison", ("Director de Museos", []))]
)
def test_a_new_post_is_added_or_stays_in_words_typed_or_imported(drafts, at, post, role, kept):
    actor, name = getattr(drafts, role), "Director de Museos de la Secretaría de Cultura"

    made = bring(drafts, at, f"{MAIL}Hitos:\n1. Abrir. Responsable: {name}\n", actor)
    made.milestones.update(title="Abrir")
    type_step(drafts, actor, name)

    assert who_answers(drafts.lab) == who_answers(made) == (post.institution, *kept)


def test_a_sector_follows_from_what_something_is_and_not_from_what_it_is_about(drafts, at):
    sectors = {
        "Coordinación de Escuelas de Tiempo Completo": "government",
        "Instituto Municipal de Atención Ciudadana": "government",
        "Unidad de Transparencia, Acceso y Archivos": "government",
        "Archivo General del Estado": "government",
        "Amigas de la Universidad, A.C.": "civil-society",
        "Red de Escuelas del Río": "civil-society",
        "Universidad del Río": "academia",
        "Instituto Estatal de Transparencia": "oversight",
        "Tubos del Norte, S.A. de C.V.": "private",
    }
    directory = Directory(drafts.plan, drafts.coordination, at)

    assert {name: directory.find_or_add_institution(name, "coresponsible").sector for name in sectors} == sectors


@pytest.mark.postgres
def test_the_subject_of_a_post_is_not_its_institution(drafts, at, post):
    Institution.objects.with_unlisted().filter(pk=post.institution_id).update(short_name="Cultura")

    assert "Esto es un puesto" in type_step(drafts, drafts.coordination, "Regidora de Cultura").text
    party = bring(drafts, at, f"{MAIL}Hitos:\n1. Abrir. Responsable: Regidora de Cultura\n").parties.get()
    assert (party.name, party.institution) == ("Regidora de Cultura", None)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "body"), [("Secretaria Técnica", "Secretaría de Cultura"), ("Gerente de Acervos", "Instituto del Libro")]
)
def test_half_a_known_pair_is_asked_about_and_told_before_it_is_public(drafts, title, body):
    assert f"El puesto «{title}» de «{body}»" in type_step(drafts, drafts.coordination, f"{title}, {body}").text

    type_step(drafts, drafts.coordination, f"{title}, {body}", meant="as-post")

    institution, _unit, posts = who_answers(drafts.lab)
    assert (institution.name, posts) == (body, [title])
    for name in ("open_review", "publish_commitment"):
        assert f"{title}, {institution}" in as_officer(drafts.coordination).get(page_of(drafts.lab, name)).text


@pytest.mark.slow
@pytest.mark.parametrize("name", ["Jefa de Sala (sala@cultura.example), Secretaría de Cultura", "Museo, 81 1234 5678"])
def test_no_contact_becomes_part_of_a_name(drafts, post, name):
    assert "quita el correo" in type_step(drafts, drafts.coordination, name, meant="as-typed").text


def test_no_post_follows_its_row_into_another_institution(drafts, at, post):
    type_party(as_officer(drafts.coordination), drafts.lab, str(post))
    row = {"pk": party_of(drafts.lab).pk, "name": "Secretaría de Participación"}

    worlds.section(drafts.lab, "coresponsible", drafts.coordination, at, rows=[[row]])

    assert not party_of(drafts.lab).posts.exists()
