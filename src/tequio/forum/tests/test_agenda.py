"""An agenda is written freely, keeps its numerals once it is called, and takes in what waits for it."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from tequio.files.models import File
from tequio.files.tests import makers, people
from tequio.forum.floor import actions as floor
from tequio.forum.sessions import actions, queries
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds, worlds_calling, worlds_floor
from tequio.forum.tests.worlds_calling import lettered
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.ordinal import write_alphabetic, write_roman
from tequio.kit.policy import Denied, Refused
from tequio.people.tests.kept import kept
from tests.chance import tries

AT = datetime(2020, 1, 9, 18, tzinfo=UTC)
SHAPES = (
    "fracción {numeral}, inciso {letter})",
    "en la Fracc. {numeral} inciso {letter} del orden del día",
    "inciso {letter}) de la fracción {numeral}",
    "{numeral}.{letter}",
    "PUNTO {number}\xa0{letter})",
)


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.board = worlds.secretariat(made, at)
    return made


@pytest.fixture
def world(db: None) -> SimpleNamespace:
    made = _build(AT)
    made.who = {"actor": made.coordination, "at": AT}
    made.session = worlds_calling.drafted(made.board, AT)
    return made


def letters(session: Session) -> list[str]:
    return [f"{one.mark} {one.text}" for point in queries.read_agenda(session)[0] for one in point.subitems]


@pytest.mark.slow
@tries(150)
@given(st.integers(1, 99), st.integers(1, 99), st.sampled_from(SHAPES))
def test_a_citation_is_read_however_it_is_spelled(point: int, letter: int, shape: str) -> None:
    said = shape.format(numeral=write_roman(point), number=point, letter=write_alphabetic(letter))
    assert queries.read_cite(said) == queries.read_cite(said.upper()) == (point, letter)
    assert queries.read_cite(f"fracción {write_roman(point)}") == (point, None)


@pytest.mark.slow
@tries(150)
@given(st.text("IVXLcinsofraó).,0149٣ \n", max_size=30) | st.text(max_size=200))
def test_other_words_cite_nothing_or_a_point_that_could_be(text: str) -> None:
    read = queries.read_cite(text)
    assert read is None or (0 < read[0] < 100 and 0 < (read[1] or 1) < 100)


@pytest.mark.parametrize("text", ["", "inciso c)", "fracción IIII", "fracción 0", "artículo 13", "IV c y d"])
def test_what_is_no_citation_is_not_guessed(text: str) -> None:
    assert queries.read_cite(text) is None


@pytest.mark.postgres
def test_a_draft_is_ordered_freely_between_roll_call_and_act(world: SimpleNamespace) -> None:
    session, client = world.session, browser(world.coordination)
    one, _two, three = (lettered(world.board, session, AT, text) for text in ("Uno", "Dos", "Tres"))
    assert lettered(world.board, session, AT, " tres ") == three
    with clock.frozen(AT):
        client.post(f"{session.address('agenda')}{three.public_id}/mover/", {"way": "up"})
        client.post(f"{session.address('agenda')}{one.public_id}/quitar/")
    assert letters(session) == ["a Tres", "b Dos"]
    point = actions.save_item(session=session, values={"text": "Informe"}, **world.who)
    kinds = ["roll", "proposals", "agenda", "specific", "other", "general", "act"]
    assert [one.kind for one in queries.read_agenda(session)[0]] == kinds
    for by in (-9, 9):
        with pytest.raises(Refused):
            actions.move_item(item=point, by=by, **world.who)
    with pytest.raises(Refused):
        actions.remove_item(item=session.items.get(kind="roll"), **world.who)


@pytest.mark.postgres
def test_after_the_call_no_numeral_shifts(world: SimpleNamespace) -> None:
    one, two = (lettered(world.board, world.session, AT, text) for text in ("Uno", "Dos"))
    session = actions.call_session(session=world.session, **world.who)
    with pytest.raises(Denied):
        actions.move_item(item=two, by=-1, **world.who)
    with pytest.raises(Denied):
        actions.save_item(session=session, values={"text": "Otro punto"}, **world.who)
    with pytest.raises(Refused):
        actions.save_item(session=session, item=two, values={"text": "Sin razón"}, **world.who)
    actions.remove_item(item=one, reason="Falta el dictamen", **world.who)
    lettered(world.board, session, AT, "Tres")
    assert letters(session) == ["a Uno", "b Dos", "c Tres"]
    assert queries.find_item(session, "fracción IV, inciso b)") == two
    assert "Falta el dictamen" in Client().get(session.get_absolute_url()).text
    assert Client().get(session.get_absolute_url(), {"cita": "IV b"})["Location"].endswith("#fraccion-iv-b")


@pytest.mark.slow
@pytest.mark.postgres
def test_once_approved_it_takes_general_matters_and_once_closed_nothing(world: SimpleNamespace) -> None:
    board = world.board
    session = worlds_floor.opened(board, AT, number=7)
    item = lettered(board, session, AT, "A tiempo")
    worlds_floor.voted(board, session, AT, purpose="agenda")
    with pytest.raises(Denied):
        lettered(board, session, AT, "Tarde")
    with pytest.raises(Denied):
        actions.remove_item(item=item, reason="Tarde", **world.who)
    general = lettered(board, session, AT, "Un oficio", under="general")
    floor.take_item(item=general, session=session, **world.who)
    with pytest.raises(Refused):
        actions.remove_item(item=general, reason="Ya se trató", **world.who)
    floor.close_session(session=session, **world.who)
    with pytest.raises(Denied):
        lettered(board, session, AT, "Después", under="general")
    with pytest.raises(Denied):
        actions.add_paper(session=session, title="Después", url="/nl/", **world.who)


@pytest.mark.slow
@pytest.mark.postgres
def test_papers_are_private_until_the_call_and_screened_for_ever(world: SimpleNamespace) -> None:
    sent = {"informe.pdf": makers.pdf(), "padron.pdf": people.pdf(people.listed(people.neighbours()))}
    report, roll = (
        actions.add_paper(session=world.session, title=name, upload=makers.upload(name, data), **world.who)
        for name, data in sent.items()
    )
    assert Client().get(report.link).status_code != 200
    session = actions.call_session(session=world.session, **world.who)
    assert Client().get(report.link).getvalue().startswith(b"%PDF")
    assert Client().get(roll.link).status_code != 200
    assert roll.link not in Client().get(session.get_absolute_url()).text
    with clock.frozen(AT + timedelta(hours=1)):
        assert (
            File.objects.get(is_private=True).screening.get_absolute_url()
            in browser(world.coordination).get(session.address("agenda")).text
        )
    actions.remove_paper(paper=report, reason="Era un borrador", **world.who)
    assert (Client().get(report.link).status_code, File.objects.count()) == (404, 1)


@pytest.mark.slow
@pytest.mark.parametrize("url", ["", "https://otro.example/nl/", "//otro.example/", "javascript:alert(1)", "/\\x.mx"])
def test_a_page_among_the_papers_is_one_of_this_site(world: SimpleNamespace, url: str) -> None:
    with pytest.raises(Refused):
        actions.add_paper(session=world.session, title="Página", url=url, **world.who)
