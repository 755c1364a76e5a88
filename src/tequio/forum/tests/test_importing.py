"""Acts that are written already become sessions (R188), through the pages that a keeper uses."""

from __future__ import annotations

import os
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.formalities.correspondence.actions import register_letter
from tequio.formalities.correspondence.models import Letter
from tequio.formalities.tests import worlds_letters
from tequio.forum import actions as bodies
from tequio.forum.acts.models import Act
from tequio.forum.charter.actions import REFORM_WORKFLOW, open_reform
from tequio.forum.floor.queries import read_floor
from tequio.forum.followup.queries import open_agreements
from tequio.forum.importing.models import BroughtAct
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.people.queries import duties_of
from tequio.people.tests.kept import kept
from tequio.planreader.tests.documents import ACTS
from tequio.planreader.tests.test_acts import KINDS, make_scan

AT = datetime(2025, 3, 10, 18, 0, tzinfo=UTC)
pytestmark = pytest.mark.django_db
ACT = ACTS["secretariado"]


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.board = worlds.secretariat(made, at - timedelta(days=1500), seats=6)
    return made


@pytest.fixture
def world() -> Iterator[Any]:
    made = _build(AT)
    made.body, made.client = made.board.body, browser(made.coordination)
    made.board.seats[5].label = "Universidad del Valle"
    made.board.seats[5].save()
    with clock.frozen(AT):
        yield made


def bring(world: Any, data: bytes = ACT.encode(), name: str = "acta.txt") -> Any:
    upload = SimpleUploadedFile(name, data)
    return world.client.post(world.body.address("import_acts"), {"document": upload}, follow=True)


def send(world: Any, review: Any, button: str = "import", **changes: str) -> Any:
    """Send a review as a browser does, with some fields changed."""
    form = next(one for one in html.fromstring(review.content.decode()).forms if "act-review" in one.classes)
    typed = {name: value for name, value in form.form_values() if name != "csrfmiddlewaretoken"} | {button: ""}
    typed |= changes
    return world.client.post(BroughtAct.objects.get(session=None).get_absolute_url(), typed, follow=True)


def list_errors(answer: Any) -> list[str]:
    return [one.text_content() for one in html.fromstring(answer.content.decode()).xpath("//*[@id='errors']//li")]


def import_act(world: Any, data: bytes = ACT.encode(), /, **changes: str) -> Any:
    assert list_errors(send(world, bring(world, data), **changes)) == []
    return Session.objects.get()


OWED: dict[str, Any] = {"agreements-2-due_on": ""}


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["windows", "pdf"])
def test_an_act_becomes_its_session_with_attendance_votes_agreements_and_letters(world: Any, kind: str) -> None:
    data = KINDS[kind](ACT)
    owed = {"agreements-2-responsible": world.liaison.office.institution.public_id, "lapsed": "followed"}
    session = import_act(world, data, **owed)
    floor: Any = read_floor(session)
    act: Any = Act.objects.get()
    letter = Letter.objects.get()

    assert (session.number, session.state, session.is_retold, session.called_at) == (7, "closed", True, None)
    assert (session.on, session.closed_at - session.opened_at) == (date(2021, 6, 18), timedelta(minutes=75))
    assert [one.capacity for one in floor.attendees] == ["titular"] * 5 + ["guest"]
    assert [(one.kind, one.item.mark) for one in floor.agreements] == [
        ("decision", "II"),
        ("decision", "a"),
        ("decision", "b"),
        ("informative", "IV"),
    ]
    assert [(one.purpose, one.yes, one.no) for one in floor.votes] == [
        ("agenda", 5, 0),
        ("matter", 5, 0),
        ("matter", 4, 1),
        ("act", 5, 0),
    ]
    assert floor.agreements[2].due_on == date(2021, 6, 30)
    assert [one.attendee.title for one in floor.of_kind("intervention")] == ["Representante 4"]
    assert (letter.number, letter.is_public) == ("UV/015/2021", True)
    assert [one.letter for one in floor.agreements[1].papers.all()] == [letter]
    assert [(one.holder.letter, one.holder.seat) for one in floor.of_kind("accreditation")] == [
        (letter, world.board.seats[5])
    ]
    assert (act.kind, act.original.original.size) == ("paper", len(data))
    assert "comunidades rurales" in Client().get(session.address("act")).content.decode()
    assert (bytes(BroughtAct.objects.get().data), mail.outbox) == (b"", [])


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("choice", "late"), [("on-record", 0), ("followed", 1)])
def test_terms_that_ended_long_ago_remind_nobody_unless_she_says_so(world: Any, choice: str, late: int) -> None:
    owing = world.liaison.office.institution.public_id
    terms = {"agreements-2-responsible": owing, "agreements-0-observations_until": "2021-07-01"}
    terms |= {"agreements-3-responsible": owing, "agreements-3-due_on": "2030-01-01"}
    asked = send(world, bring(world), **terms)

    assert ["ya vencieron" in one for one in list_errors(asked)] == [True]
    assert list_errors(send(world, asked, lapsed=choice)) == []
    assert sum(one.is_late(AT.date()) for one in duties_of(world.liaison, AT) if "agreement" in one.uid) == late
    assert [one.number for one in open_agreements()] == ([1, 3, 4] if late else [4])


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("year", "stays"), [("2021", False), ("2024", True)])
def test_only_a_recent_act_leaves_its_substitute_in_the_seat(world: Any, year: str, stays: bool) -> None:
    session = import_act(world, ACT.replace("2021", year).encode(), lapsed="on-record")
    holder = Holder.objects.exclude(letter=None).get()

    assert holder.sits_at(session.starts_at, world.jurisdiction)
    assert holder.sits_at(AT, world.jurisdiction) == stays


@pytest.mark.slow
@pytest.mark.parametrize(("point", "claims"), [("Calendario de talleres", False), ("Avances del plan de acción", True)])
def test_a_session_is_said_to_deal_with_the_plan_only_if_its_act_does(world: Any, point: str, claims: bool) -> None:
    assert import_act(world, ACT.replace("Calendario de talleres", point).encode(), **OWED).on_implementation == claims


@pytest.mark.slow
def test_a_review_proposes_those_who_sign_and_hides_no_doubt(world: Any) -> None:
    page = html.fromstring(bring(world, ACTS["transparencia"].encode()).content.decode())
    (form,) = page.find_class("act-review")

    assert form.fields["people-2-name"] == "Zutana Tres Ejemplo"
    assert len(form.find_class("doubt")) >= len(page.xpath("//details//a[starts-with(@href, '#l')]"))
    assert "no está en ningún acuerdo" in form.text_content()


@pytest.mark.slow
def test_a_name_is_no_post_and_observations_of_others_open_no_period(world: Any) -> None:
    text = ACT.replace(", Representante 2;", ";").replace("que se entregará", "que atenderá las observaciones")
    (form,) = html.fromstring(bring(world, text.encode()).content.decode()).find_class("act-review")

    assert (form.fields["people-1-title"], form.fields["people-1-name"]) == ("Asistente", "Mengano Dos Ejemplo")
    assert form.fields["agreements-2-due_on"] == "2021-06-30"


@pytest.mark.slow
def test_the_review_is_private_shows_each_doubt_beside_its_line_and_writes_nothing(world: Any) -> None:
    review = world.client.post(world.body.address("import_acts"), {"pasted": ACT + "<script>"}, follow=True)
    page, address = html.fromstring(review.content.decode()), BroughtAct.objects.get().get_absolute_url()

    assert "probablemente es 11" in page.get_element_by_id("l5").text_content()
    assert "nombres del acta" in page.text_content()
    assert b"<script>" not in review.content
    assert (Session.objects.count(), Letter.objects.count()) == (0, 0)
    assert (Client().get(address).status_code, browser(world.liaison).get(address).status_code) == (302, 403)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_refusal_stands_in_its_row_keeps_what_was_typed_and_leaves_nothing(world: Any) -> None:
    holders = Holder.objects.count()
    answer = send(world, bring(world), venue="Otra sala", **OWED, **{"agreements-2-yes": "9"})

    (error,) = list_errors(answer)
    assert "3." in error
    assert b'href="#id_agreements-2-yes"' in answer.content
    assert b"Otra sala" in answer.content
    assert (Session.objects.count(), Letter.objects.count(), Holder.objects.count()) == (0, 0, holders)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_quorum_rule_that_contradicts_the_act_is_said_before_confirming(world: Any) -> None:
    review = bring(world)
    fewer = send(world, review, "save", **{"people-0-title": "", "people-1-who": "guest"})

    assert "Integrantes presentes" not in review.content.decode()
    assert "Integrantes presentes: 3 de 6; la regla pide 4" in fewer.content.decode()
    assert list_errors(send(world, fewer, **OWED))
    assert not Session.objects.exists()


@pytest.mark.slow
def test_a_review_that_is_saved_with_gaps_does_not_say_that_nothing_was_saved(world: Any) -> None:
    saved = send(world, bring(world), "save", number="").content.decode()

    assert ("Se guardaron" in saved, "Antes de importar" in saved, "no se guardó" in saved) == (True, True, False)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_holder_who_is_missing_is_added_for_that_day_alone(world: Any) -> None:
    seat = world.board.seats[0]
    review = send(world, bring(world), "more", more="people")
    added = {"people-6-title": "Enlace", "people-6-who": f"{seat.public_id}:substitute"}

    assert list_errors(send(world, review, **added, **OWED)) == []
    holder, session = seat.holders.get(title="Enlace"), Session.objects.get()
    assert holder.sits_at(session.starts_at, world.jurisdiction)
    assert not holder.sits_at(session.starts_at + timedelta(days=1), world.jurisdiction)
    assert read_floor(session).of_kind("opening")[0].frozen["present"] == 5


@pytest.mark.slow
@pytest.mark.postgres
def test_nobody_is_noted_in_the_place_of_another_person(world: Any) -> None:
    Holder.objects.filter(pk=world.board.titulars[0].pk).update(name="Otra Persona Distinta")

    (error,) = list_errors(send(world, bring(world), **OWED))
    assert "Otra Persona Distinta" in error


@pytest.mark.slow
@pytest.mark.postgres
def test_a_letter_of_the_register_is_linked_as_it_is(world: Any) -> None:
    said = {"number": "uv-15-2021", "subject": "Suplencia", "sender": "Rectoría"}
    known = register_letter(jurisdiction=world.jurisdiction, values=said, actor=world.coordination, at=AT)

    assert import_act(world, **OWED).papers.get().letter == known == Letter.objects.get()


@pytest.mark.slow
@pytest.mark.postgres
def test_a_private_letter_that_she_may_not_read_is_not_linked_by_its_number(world: Any) -> None:
    private = worlds_letters.registered(world, AT, number="UV/015/2021", dated_on=None)
    who = {"actor": world.coordination, "at": AT}
    bodies.change_body(body=world.body, values={"secretary": world.liaison.office}, reason="Relevo.", **who)
    world.client = browser(world.liaison)

    session = import_act(world, **OWED)

    assert [one.letter.number for one in session.papers.exclude(letter=private)] == ["UV/015/2021"]
    assert not session.papers.filter(letter=private).exists()


@pytest.mark.slow
def test_the_same_act_is_noticed_as_the_same_file_and_as_another(world: Any) -> None:
    session = import_act(world, **OWED)

    assert bring(world).redirect_chain[-1][0] == session.get_absolute_url()
    again = bring(world, KINDS["odt"](ACT), "acta.odt")
    assert "ya tiene una sesión" in again.content.decode()
    assert list_errors(send(world, again, **OWED))
    assert Session.objects.count() == 1


def test_a_session_without_quorum_is_recorded_as_not_held(world: Any) -> None:
    places = {f"people-{n}-who": f"{world.board.seats[n].public_id}:titular" for n in range(2)}

    assert import_act(world, ACTS["sin_quorum"].encode(), **places).state == "not-held"


@pytest.mark.slow
@pytest.mark.postgres
def test_a_vote_that_failed_is_kept_and_decides_nothing(world: Any) -> None:
    places = {f"people-{n}-who": f"{world.board.seats[n].public_id}:titular" for n in range(6)}
    changes = places | {"agreements-1-due_on": "", "remarks-0-who": places["people-3-who"]}
    floor = read_floor(import_act(world, ACTS["comite"].encode(), **changes, **{"letters-0-received_by": "Comité"}))

    assert [one.result for one in floor.votes] == ["approved", "approved", "rejected"]
    assert (floor.agreements[2].kind, floor.agreements[2].text[:12]) == ("informative", "STL/05/2023.")
    assert Letter.objects.get().stamps.get().on == date(2023, 3, 3)


@pytest.mark.postgres
def test_a_scan_is_refused_and_a_draft_can_be_discarded(world: Any) -> None:
    assert "imagen del acta" in list_errors(bring(world, make_scan(2), "acta.pdf"))[0]
    bring(world)
    world.client.post(BroughtAct.objects.get().get_absolute_url() + "descartar/")

    assert not BroughtAct.objects.exists()


@pytest.mark.slow
def test_a_review_costs_the_same_however_long_the_act_is(world: Any) -> None:
    more = "".join(f"{n}. Se informa del asunto.\n" for n in range(5, 45))
    costs = []
    for text in (ACT, ACT.replace("Siendo las 12:15", f"{more}Siendo las 12:15")):
        address = bring(world, text.encode()).redirect_chain[-1][0]
        with CaptureQueriesContext(connection) as asked:
            world.client.get(address)
        costs.append(len(asked))

    assert costs[0] == costs[1]


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("kind", ["text", "pdf"])
def test_the_eighteenth_session_of_guanajuato_needs_no_correction(world: Any, kind: str) -> None:
    if not (folder := os.environ.get("TEQUIO_REFERENCE")):
        pytest.skip("TEQUIO_REFERENCE is not set: the reference documents are NOT tested here")
    (path,) = Path(folder).glob("spec/sources/001*.txt")
    by = {"actor": world.coordination, "at": AT}
    body = bodies.found_body(jurisdiction=world.jurisdiction, values={"kind": "secretariat", "name": "STL"}, **by)
    labels = (
        "Instituto de Acceso a la Información Pública",
        "Poder Ejecutivo",
        "Congreso del Estado",
        "Poder Judicial",
        "Universidad de Guanajuato",
        "Municipio de León",
        "Gentileza es Unión",
        "Colores del Rincón",
        "Facilitación",
    )
    for label in labels:
        values = {"label": label, "sector": "academia", "facilitates": label == labels[-1]}
        bodies.add_seat(body=body, values=values, **by)
    world.body = bodies.WORKFLOW.publish(item=body, **by)
    floor: Any = read_floor(import_act(world, KINDS[kind](path.read_text()), lapsed="followed"))

    assert (floor.opening.frozen["present"], floor.opening.frozen["seats"], floor.quorum.present) == (7, 9, 8)
    assert [one.number for one in floor.agreements if one.kind == "informative"] == [2, 6, 7, 8]
    assert [one.yes for one in floor.votes] == [7, 7, 7, 7, 7, 8]
    assert floor.agreements[4].observations_until == date(2020, 1, 31)
    assert (len(floor.of_kind("accreditation")), Letter.objects.count(), floor.session.items.count()) == (2, 3, 13)


@pytest.mark.slow
@pytest.mark.postgres
def test_an_agreement_annexes_public_pages_and_the_act_keeps_its_legal_basis(world: Any) -> None:
    by = {"actor": world.coordination, "at": AT}
    reform = open_reform(body=world.body, values={"title": "Reforma", "topics": "Suplencias."}, **by)
    said = OWED | {"agreements-1-pages": reform.get_absolute_url(), "legal_basis": "el artículo 9 del reglamento"}
    for url in (reform.get_absolute_url(), "/nada/", f"https://otro.example{reform.get_absolute_url()}"):
        (error,) = list_errors(send(world, bring(world), **said | {"agreements-1-pages": url}))
        assert "no es una página pública" in error
        if not reform.is_public:
            reform = REFORM_WORKFLOW.publish(item=reform, **by)

    told = import_act(world, **said).act.document

    (annex,) = (one for one in told["annexes"] if one["kind"] == "page")
    assert annex["title"] == "Reforma"
    assert annex["number"] in told["agreements"][1]["annexes"]
    assert told["legal_basis"] == "el artículo 9 del reglamento"
