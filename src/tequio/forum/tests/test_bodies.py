"""A body is founded, seated and published; it says how it decides; its terms end and are renewed."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from tequio.forum import actions
from tequio.forum.models import Body, Holder
from tequio.forum.queries import findable
from tequio.forum.sessions.actions import draft_session
from tequio.forum.tests import worlds_acts
from tequio.forum.tests import worlds_bodies as worlds
from tequio.forum.tests.worlds import secretariat
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.people.queries import duties_of
from tequio.people.tests import worlds as places
from tequio.record import queries as record

AT = datetime(2024, 6, 24, 18, tzinfo=UTC)
DAY = timedelta(days=1)
pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> Iterator[SimpleNamespace]:
    made = places.nuevo_leon(AT)
    made.who = {"actor": made.coordination, "at": AT}
    with clock.frozen(AT):
        yield made


def browse(who: Any = None) -> Client:
    client = Client(headers={"accept-language": "en"})
    if who:
        client.force_login(who.user)
    return client


def read(address: str, who: Any = None) -> str:
    answer = browse(who).get(address)
    assert answer.status_code == 200
    return " ".join(answer.content.decode().split())


def facts_of(body: Body) -> list[dict[str, Any]]:
    return [fact for one in record.feed() if (fact := json.loads(bytes(one.entry)))["subject"] == body.urn]


@pytest.mark.postgres
def test_a_body_is_written_in_forms_and_is_private_until_it_is_published(world: SimpleNamespace) -> None:
    keeper = browse(world.coordination)
    keeper.post("/nl/organos/nuevo/", {"kind": "secretariat", "name": "Secretariado <b>"})
    body = Body.objects.get()
    keeper.post(body.address("add_seat"), {"institution": world.institutions.culture.pk, "counts": "on"})
    seat = body.seats.get()
    said = {
        "capacity": "titular",
        "title": "Dirección",
        "name": "Persona Uno",
        "sex": "women",
        "email": "una@x.example",
    }
    keeper.post(seat.address("seat_holder"), said)
    assert {browse().get(one.get_absolute_url()).status_code for one in (body, seat)} == {404}
    assert "Dirección" not in read("/nl/integrantes.csv")
    assert (facts_of(body), findable.resolve_urns([body.urn, seat.urn])) == ([], {})

    keeper.post(body.address("publish_body"))

    page, text = read(body.get_absolute_url()), browse().get(body.get_absolute_url()[:-1] + ".json").content
    assert all(
        one in page for one in ("Secretariado &lt;b&gt;", "Persona Uno", "Government", "Women", "Without a vote")
    )
    assert [one["data"]["text"] for one in facts_of(body)] == [hashlib.sha256(text).hexdigest()]
    files = read("/nl/integrantes.csv") + read("/api/v1/members") + text.decode()
    assert "Dirección" in files
    assert "Persona Uno" not in files
    assert "una@" not in files + page + read(seat.get_absolute_url())
    assert [one.title for one in findable.findable_bodies().read([body.urn])] == [body.name]


def test_the_procedure_says_five_of_nine_and_what_the_default_would_be(world: SimpleNamespace) -> None:
    body = worlds.coalition(world, AT).body
    for n in range(7):
        actions.add_seat(
            body=body, values={"label": f"Asiento {n}", "sector": "citizens", "counts": n > 0}, **world.who
        )
    assert "5 of 9" in read(body.get_absolute_url())
    with pytest.raises(Refused):
        actions.change_procedure(body=body, values={"quorum": "two-thirds"}, **world.who)

    actions.change_procedure(body=body, values={"quorum": "two-thirds"}, reason="Reforma de junio.", **world.who)

    page = read(body.address("procedure"))
    assert "At least two thirds of the seats: 6 of 9." in page
    assert "The default would be: More than half of the seats: 5 of 9." in page
    assert "Not counted for quorum: Asiento 0." in page
    assert "Reforma de junio." in read(body.get_absolute_url())
    with pytest.raises(Refused, match="."):
        actions.change_procedure(body=body, values={"tie": "casting"}, reason="Otra.", revision=0, **world.who)


@pytest.mark.postgres
def test_a_form_that_is_saved_as_it_came_states_nothing(world: SimpleNamespace) -> None:
    board, keeper = worlds.coalition(world, AT, term_months=12), browse(world.coordination)
    pages = [board.body.address("change_body"), board.body.address("change_procedure")]
    for address in [*pages, board.seats[0].address("change_seat"), board.titulars[0].address("correct_holder")]:
        shown = {one.name: one.value() for one in keeper.get(address).context["form"]}
        said = {name: value for name, value in shown.items() if value is not None and value is not False}
        why = "why" if "why" in shown else "reason"
        assert keeper.post(address, said | {why: "Nada."}).status_code == 302
    assert len(facts_of(board.body)) == 1


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"label": "SECRETARIA de cultura", "sector": "government"}, "label"),
        ({"label": "Otra", "sector": "government", "presides": True}, "presides"),
        ({"label": "Otra"}, "sector"),
        ({"label": "Otra", "sector": "media", "ends_on": date(2020, 1, 1)}, "ends_on"),
    ],
)
def test_a_seat_that_cannot_be_is_refused_by_its_field(world: SimpleNamespace, values: Any, field: str) -> None:
    body = worlds.coalition(world, AT).body
    with pytest.raises(Refused) as refused:
        actions.add_seat(body=body, values=values, **world.who)
    assert refused.value.field == field


@pytest.mark.slow
@pytest.mark.postgres
def test_a_term_stands_on_the_desk_before_it_ends_and_is_renewed_as_often_as_allowed(world: SimpleNamespace) -> None:
    board = worlds.coalition(world, AT, term_months=12, most_renewals=1)
    titular, late = board.titulars[0], AT + 300 * DAY
    assert titular.term_ends_on == date(2025, 5, 24)

    def owed(officer: Any, at: datetime) -> list[date | None]:
        return [one.due for one in duties_of(officer, at) if one.uid.startswith(titular.urn)]

    assert (owed(world.coordination, AT), owed(world.other_liaison, late)) == ([], [])
    assert owed(world.coordination, late) == [date(2025, 5, 24)]
    with pytest.raises(Refused):
        actions.renew_term(holder=titular, until=date(2026, 5, 25), reason="De más.", **world.who)
    assert actions.renew_term(holder=titular, reason="Se acordó.", **world.who).term_ends_on == date(2026, 5, 24)
    assert owed(world.coordination, late) == []
    with pytest.raises(Refused):
        actions.renew_term(holder=titular, reason="Otra vez.", **world.who)
    with clock.frozen(AT + 400 * DAY):
        assert read(board.body.get_absolute_url()).count("Vacant") == 2
        calendar = read(board.body.address("terms"))
    assert calendar.index("Term expired") < calendar.index("24 May 2026")


@pytest.mark.postgres
def test_a_name_is_erased_from_every_page_and_an_address_changes_in_private(world: SimpleNamespace) -> None:
    board = worlds.coalition(world, AT)
    holder = actions.seat_holder(seat=board.seats[1], values={"title": "Nueva", "name": "Persona Dos"}, **world.who)
    stated = len(facts_of(board.body))
    actions.correct_holder(holder=holder, values={"email": "dos@x.example"}, **world.who)
    assert len(facts_of(board.body)) == stated
    pages = (board.body.get_absolute_url(), holder.get_absolute_url(), "/nl/integrantes/")
    assert all("Persona Dos" in read(one) for one in pages)

    actions.correct_holder(holder=holder, values={"name": ""}, why="Lo pidió.", **world.who)

    assert not any("Persona Dos" in read(one) for one in pages)
    assert Holder.objects.get(pk=board.titulars[1].pk).ended_at == AT


@pytest.mark.slow
@pytest.mark.postgres
def test_a_misspelt_name_is_mended_in_a_draft_act_and_in_no_frozen_one(world: SimpleNamespace) -> None:
    board = secretariat(world, AT)
    who = {"holder": board.titulars[1], "why": "Errata.", **world.who}
    actions.correct_holder(values={"name": "Presona Dos"}, **who)
    act, later = worlds_acts.frozen(board, AT), worlds_acts.approved(board, AT + DAY)

    actions.correct_holder(values={"name": "Persona Dos", "title": "Vocalía Segunda"}, **who)

    draft = worlds_acts.read_words(worlds_acts.read_draft(later))
    assert "Persona Dos Vocalía Segunda" in draft
    assert "Presona" not in draft
    assert act.session.attendees.get(holder=board.titulars[1]).name == "Presona Dos"


@pytest.mark.slow
@pytest.mark.postgres
def test_the_presidency_adds_a_commission_and_a_place_can_do_without_them(world: SimpleNamespace) -> None:
    body, presiding = worlds.coalition(world, AT, quorum="all").body, browse(world.liaison)
    assert browse(world.other_liaison).get(body.address("found_commission")).status_code == 403
    presiding.post(body.address("found_commission"), {"name": "Comisión de Datos", "tasks": "Revisar\n\nProponer"})
    commission = body.commissions.get()
    assert commission.name not in read(body.get_absolute_url())
    presiding.post(commission.address("publish_body"))

    assert commission.quorum == "all"
    assert "<li>Revisar</li><li>Proponer</li>" in read(commission.get_absolute_url())
    assert all(commission.name in read(one) for one in (body.get_absolute_url(), "/nl/comisiones/"))
    with pytest.raises(Refused, match="Comisión de Datos"):
        actions.dissolve_body(body=body, reason="Terminó.", **world.who)

    type(world.jurisdiction).objects.update(unused_parts=["commissions"])
    assert "/comisiones/" not in read(body.get_absolute_url(), world.coordination) + read("/nl/organos/")
    assert browse().get(commission.get_absolute_url()).status_code == 404


@pytest.mark.slow
def test_a_national_space_joins_bodies_of_other_places_and_the_core_leads_to_its_projects(
    world: SimpleNamespace,
) -> None:
    core, country = worlds.coalition(world, AT, kind="core").body, places.mexico(AT)
    with pytest.raises(Refused):
        worlds.draft_body(country, AT, joined=[core])
    space = worlds.draft_body(country, AT, kind="national", name="Espacio Nacional", joined=[core])
    assert space.name not in read(core.get_absolute_url(), world.coordination)

    actions.WORKFLOW.publish(item=space, actor=country.coordination, at=AT)

    assert core.get_absolute_url() in read(space.get_absolute_url())
    assert all(one in read(core.get_absolute_url()) for one in (space.name, "/nl/proyectos-del-nucleo/"))


@pytest.mark.postgres
def test_a_dissolved_body_shows_how_it_ended_and_changes_no_more(world: SimpleNamespace) -> None:
    board = worlds.coalition(world, AT)
    actions.dissolve_body(body=board.body, reason="Terminó el plan.", **world.who)

    with clock.frozen(AT + 9 * DAY):
        assert all(
            one in read(board.body.get_absolute_url()) for one in ("was dissolved", "Titular 3", "Terminó el plan.")
        )
    with pytest.raises(Denied):
        actions.seat_holder(seat=board.seats[0], values={"title": "Otra"}, **world.who)


@pytest.mark.slow
def test_ten_times_the_seats_cost_the_same_queries(world: SimpleNamespace) -> None:
    board = worlds.coalition(world, AT)
    pages = (board.body.get_absolute_url(), board.body.address("terms"), "/nl/integrantes/", "/nl/organos/")

    def count() -> int:
        with CaptureQueriesContext(connection) as made:
            assert all(read(one) for one in pages)
        return len(made)

    count()
    few = count()
    for n in range(27):
        said = {"label": f"Asiento {n}", "institution": world.institutions.monitoring}
        actions.seat_holder(
            seat=actions.add_seat(body=board.body, values=said, **world.who), values={"title": "T"}, **world.who
        )
    assert count() == few


def test_a_call_of_a_private_body_leads_to_publishing_it_which_asks_first(world: SimpleNamespace) -> None:
    body = actions.found_body(jurisdiction=world.jurisdiction, values={"kind": "jury", "name": "Jurado"}, **world.who)
    session = draft_session(body=body, values={"starts_at": AT + 20 * DAY}, **world.who)

    page = browse(world.coordination).get(session.address("call_session"), follow=True)

    assert (page.status_code, page.request["PATH_INFO"]) == (200, body.address("publish_body"))
    assert "It can no longer be deleted" in page.text
    assert not Body.objects.get().is_public


@pytest.mark.slow
@pytest.mark.parametrize(("said", "words"), [({}, "Choose its institution"), ({"label": "Vecinas"}, "needs a sector")])
def test_a_seat_of_no_institution_is_told_what_it_lacks(world: SimpleNamespace, said: Any, words: str) -> None:
    body = secretariat(world, AT, seats=1).body

    assert words in browse(world.coordination).post(body.address("add_seat"), said | {"reason": "Se suma."}).text


def test_a_seat_names_its_body_and_its_institution_once(world: SimpleNamespace) -> None:
    board = secretariat(world, AT, seats=1)

    page = read(board.seats[0].get_absolute_url()).partition("<h1>")[2].partition("<h2>")[0]

    assert [page.count(one.name) for one in (board.body, board.seats[0].institution)] == [1, 1]


@pytest.mark.postgres
def test_a_national_space_seats_institutions_of_the_places_that_it_joins(world: SimpleNamespace) -> None:
    core, country = worlds.coalition(world, AT).body, places.mexico(AT)
    who, whose = {"actor": country.coordination, "at": AT}, {"institution": world.institutions.culture}
    with pytest.raises(Refused):
        actions.add_seat(body=worlds.draft_body(country, AT), values=whose, **who)
    space = worlds.draft_body(country, AT, kind="national", name="Espacio Nacional", joined=[core])
    assert "Secretaría de Cultura (Nuevo León)" in read(space.address("add_seat"), country.coordination)

    seat = actions.add_seat(body=space, values=whose, **who)
    actions.seat_holder(seat=seat, values={"title": "Titular", "office": world.liaison.office}, **who)
    actions.WORKFLOW.publish(item=space, **who)

    assert world.institutions.culture.get_absolute_url() in read(seat.get_absolute_url())
    assert "Name a substitute" in read(seat.get_absolute_url(), world.liaison)
