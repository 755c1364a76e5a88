"""What no field of a document took stays beside its draft: it is put into a section, set aside, and put back."""

from __future__ import annotations

from datetime import datetime
from types import SimpleNamespace
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.planreader.tests.documents import HERE
from tequio.plans import actions, document, queries
from tequio.plans.models import Commitment, Leftover
from tequio.plans.tests import worlds

LOOSE = "Al calce: esta línea no es de nadie."


@pytest.fixture
def world(db: None, at: datetime) -> SimpleNamespace:
    world = worlds.drafts(at)
    world.by = {"actor": world.coordination, "at": at}
    return world


def bring(world: SimpleNamespace, name: str = "ficha-revuelta.txt") -> list[Commitment]:
    body = (HERE / name).read_bytes()
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name=name, **world.by)
    return actions.confirm_document(document=document, plan=world.plan, **world.by)


def add(commitment: Commitment, text: str, likely: str = "") -> Leftover:
    return Leftover.objects.create(commitment=commitment, document="ficha.docx", line=7, text=text, likely=likely)


def fresh(commitment: Commitment) -> Commitment:
    return Commitment.objects.get(pk=commitment.pk)


def test_what_no_field_took_is_kept_with_its_line_and_its_likeliest_section(world: SimpleNamespace) -> None:
    [made] = bring(world)

    pieces = list(Leftover.objects.filter(commitment=made))

    assert next((one.line, one.likely) for one in pieces if one.likely != "additional") == (71, "contribution")
    assert pieces[-1].text == LOOSE
    assert {(one.document, one.state) for one in pieces} == {("ficha-revuelta.txt", "waiting")}


@pytest.mark.slow
def test_each_piece_stays_with_the_commitment_in_whose_part_it_stood(world: SimpleNamespace) -> None:
    first, second = bring(world, "eje-parque.txt")

    assert [one.text for one in first.leftovers.all()] == ["DOCUMENTOS ÚNICOS"]
    assert [one.line for one in second.leftovers.all()] == [84, 91]


@pytest.mark.slow
def test_what_cannot_be_seen_is_not_kept(world: SimpleNamespace) -> None:
    body = (HERE / "ficha-revuelta.txt").read_text().replace("Al calce", "Al\x00 cal\u202ece").encode()
    document = actions.keep_document(jurisdiction=world.jurisdiction, body=body, name="a.txt", **world.by)

    [made] = actions.confirm_document(document=document, plan=world.plan, **world.by)

    assert LOOSE in [one.text for one in made.leftovers.all()]


@pytest.mark.postgres
def test_words_are_added_below_what_stands_there_and_taken_back(world: SimpleNamespace) -> None:
    before = world.lab.problem
    piece = add(world.lab, "7. Problema público\nAdemás, hay humedad. Escribe a ana@archivo.example o al 55 1234 5678.")

    actions.place_leftover(leftover=piece, section="problem", **world.by)

    words = "Además, hay humedad. Escribe a [correo] o al [teléfono]."
    assert fresh(world.lab).problem == f"{before}\n\n{words}"
    assert actions.return_leftover(leftover=piece, **world.by)
    assert fresh(world.lab).problem == before
    piece.refresh_from_db()
    assert (piece.state, piece.section, piece.added) == ("waiting", "", "")


def test_words_that_somebody_changed_since_stay_where_they_are(world: SimpleNamespace, at: datetime) -> None:
    piece = actions.place_leftover(leftover=add(world.lab, "El agua"), section="problem", **world.by)
    worlds.section(world.lab, "problem", world.coordination, at, problem="El agua no llega.")

    assert not actions.return_leftover(leftover=piece, **world.by)

    assert fresh(world.lab).problem == "El agua no llega."


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("section", ["government", "resources", "milestones"])
def test_each_line_becomes_a_row_of_a_list_and_the_others_stay(world: SimpleNamespace, section: str) -> None:
    def rows() -> list[Any]:
        held = {"government": "parties", "resources": "resources", "milestones": "milestones"}[section]
        found = getattr(world.lab, held).order_by("pk")
        return [str(one) for one in (found.filter(section=section) if held == "parties" else found)]

    before, posts = rows(), world.lab.parties.first().posts.count()
    piece = add(world.lab, "Archivo del Estado\nInstituto del Agua")

    actions.place_leftover(leftover=piece, section=section, **world.by)

    assert len(rows()) == len(before) + 2
    assert set(before) < set(rows())
    assert world.lab.parties.first().posts.count() == posts
    assert actions.return_leftover(leftover=piece, **world.by)
    assert rows() == before


def test_no_person_becomes_a_party(world: SimpleNamespace) -> None:
    with pytest.raises(Refused):
        actions.place_leftover(leftover=add(world.lab, "Ing. Raúl Treviño"), section="government", **world.by)


def test_a_section_that_takes_no_words_refuses_them(world: SimpleNamespace) -> None:
    with pytest.raises(Refused):
        actions.place_leftover(leftover=add(world.lab, "Algo"), section="period", **world.by)


def test_who_may_not_edit_moves_no_piece(world: SimpleNamespace, at: datetime) -> None:
    piece = add(world.lab, "Algo")

    for act in (actions.set_leftover_aside, actions.return_leftover):
        with pytest.raises(Denied):
            act(leftover=piece, actor=world.other_liaison, at=at)
    with pytest.raises(Denied):
        actions.place_leftover(leftover=piece, section="problem", actor=world.other_liaison, at=at)


@pytest.mark.slow
def test_pieces_outlive_publication_and_are_no_part_of_the_public_text(world: SimpleNamespace, at: datetime) -> None:
    piece = add(world.lab, "Xochiquetzal")
    worlds.publish(world, at)

    with pytest.raises(Refused):
        actions.place_leftover(leftover=piece, section="problem", **world.by)
    assert "Xochiquetzal" not in str(document.commitment_document(fresh(world.lab)))

    actions.place_leftover(leftover=piece, section="problem", reason="Faltaba.", **world.by)

    assert "Xochiquetzal" in str(document.commitment_document(fresh(world.lab)))


@pytest.mark.slow
def test_one_click_places_a_piece_from_the_page_where_it_is_shown(world: SimpleNamespace, at: datetime) -> None:
    with clock.frozen(at):
        piece, other = add(world.lab, "Una frase suelta.", "problem"), add(world.lab, "Una firma.")
        client = Client()
        client.force_login(world.liaison.user)
        here = reverse("plans:edit_section", args=["nl", world.lab.public_id, "gender"])
        assert "Una frase suelta." in client.get(here).content.decode()

        def press(name: str, which: Leftover, **data: str) -> Any:
            url = reverse(f"plans:{name}", args=["nl", world.lab.public_id, which.pk])
            return client.post(url, {"back": here} | data)

        answer = press("place_leftover", piece, section="problem")
        press("set_leftover_aside", other)

        assert answer["Location"] == f"{here}#beside"
        assert fresh(world.lab).problem.endswith("Una frase suelta.")
        assert not queries.leftovers_of(world.lab).waiting

        press("return_leftover", piece)
        press("return_leftover", other)

        assert len(queries.leftovers_of(world.lab).waiting) == 2
        assert "Una frase suelta." not in fresh(world.lab).problem


@pytest.mark.slow
def test_a_draft_that_no_document_made_says_nothing(world: SimpleNamespace, at: datetime) -> None:
    client = Client()
    client.force_login(world.coordination.user)

    page = client.get(reverse("plans:edit_commitment", args=["nl", world.lab.public_id]))

    assert page.context["beside"] is None
    assert 'id="beside"' not in page.content.decode()


@pytest.mark.postgres
@pytest.mark.parametrize("section", ["resources", "government", "milestones"])
def test_a_row_that_holds_more_than_the_words_is_not_taken_back(
    world: SimpleNamespace, at: datetime, section: str
) -> None:
    piece = actions.place_leftover(leftover=add(world.lab, "Instituto del Agua"), section=section, **world.by)
    lab = fresh(world.lab)
    if section == "milestones":
        leaf = lab.milestones.get(title="Instituto del Agua")
        more = {"values": {"end": at.date()}, "means": [{"text": "Acta"}], "revision": None}
        actions.save_milestone(commitment=lab, milestone=leaf, **more, **world.by)
    else:
        row = getattr(lab, "parties" if section == "government" else section).order_by("pk").last()
        row.unit = "Algo que alguien escribió"
        row.save()

    with pytest.raises(Refused, match="Instituto del Agua"):
        actions.return_leftover(leftover=piece, **world.by)

    piece.refresh_from_db()
    assert piece.state == "placed"


@pytest.mark.parametrize("section", ["resources", "milestones"])
def test_only_the_row_that_was_added_is_taken_back(world: SimpleNamespace, section: str) -> None:
    first, second = (
        actions.place_leftover(leftover=add(world.lab, "Falta dinero"), section=section, **world.by) for _n in "12"
    )

    assert actions.return_leftover(leftover=second, **world.by)

    assert [str(one) for one in getattr(world.lab, section).all()].count("Falta dinero") == 1
    assert actions.return_leftover(leftover=first, **world.by)
    assert "Falta dinero" not in [str(one) for one in getattr(world.lab, section).all()]


@pytest.mark.slow
@pytest.mark.parametrize("section", ["problem", "resources", "milestones"])
def test_the_name_of_a_person_is_left_out_unless_somebody_keeps_it(world: SimpleNamespace, section: str) -> None:
    text = "Lo coordina la Lic. Juana Pérez López desde 2020.\nRegidora de Cultura Juana Pérez"

    def words() -> str:
        return str(document.commitment_document(fresh(world.lab)))

    piece = actions.place_leftover(leftover=add(world.lab, text), section=section, **world.by)

    assert piece.added == "Lo coordina la [nombre] desde 2020.\nRegidora de Cultura [nombre]"
    assert "Juana" not in words()

    actions.return_leftover(leftover=piece, **world.by)
    actions.place_leftover(leftover=piece, section=section, keeps_names=True, **world.by)

    assert "la Lic. Juana Pérez López desde" in words()


@pytest.mark.parametrize(
    ("text", "left"),
    [
        ("Responsable\tLic. Ana Ruiz López\tDirectora de Archivo", "Responsable\t[nombre]\tDirectora de Archivo"),
        ("Pérez López, Juan", "[nombre]"),
        ("Escuela Lic. Benito Juárez García, Calle Francisco Villa", ""),
        ("Secretaría de Cultura del Estado de Nuevo León", ""),
    ],
)
def test_only_the_name_is_left_out(text: str, left: str) -> None:
    assert queries.leave_names_out(text) == (left or text)


def test_the_page_warns_beside_a_piece_that_names_a_person(world: SimpleNamespace, at: datetime) -> None:
    piece, other = add(world.lab, "Firma: Juana Pérez López", "problem"), add(world.lab, "Nada más.")
    client = Client()
    client.force_login(world.coordination.user)
    ways = [reverse("plans:place_leftover", args=["nl", world.lab.public_id, one.pk]) for one in (piece, other)]

    with clock.frozen(at):
        shown = client.get(reverse("plans:edit_commitment", args=["nl", world.lab.public_id]), follow=True)
        assert [f'href="{way}"' in shown.content.decode() for way in ways] == [True, False]
        assert ["keeps_names" in client.get(way).content.decode() for way in ways] == [True, False]
        client.post(ways[0], {"section": "problem", "keeps_names": "on"})

    assert fresh(world.lab).problem.endswith("Juana Pérez López")
