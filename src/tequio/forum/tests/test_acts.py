"""An act says what happened, is frozen only as it was approved, and then changes no more."""

from __future__ import annotations

import hashlib
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import translation

from tequio.files.models import File
from tequio.files.tasks import remove_leftovers
from tequio.formalities.signing.policies import can_keep_sheet
from tequio.formalities.signing.queries import read_pdf
from tequio.forum.acts import actions, queries
from tequio.forum.acts.vocab import Standing
from tequio.forum.floor import actions as floor
from tequio.forum.models import Body, Holder, Seat
from tequio.forum.sessions.actions import add_paper, remove_paper, save_item
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds, worlds_acts, worlds_floor
from tequio.forum.tests.worlds_acts import CORRECTION, read_draft, read_words
from tequio.forum.tests.worlds_floor import noting
from tequio.kit.policy import Denied, Refused

AT = datetime(2024, 6, 24, 16, 0, tzinfo=UTC)  # ten in the morning there
pytestmark = pytest.mark.django_db


@pytest.fixture
def world(board: SimpleNamespace) -> SimpleNamespace:
    return board.world


@pytest.fixture
def board() -> SimpleNamespace:
    return worlds.governed(AT)


def later(minutes: int) -> datetime:
    return AT + timedelta(minutes=minutes)


def standing(session: Session) -> Standing:
    return queries.find_approval(queries.find_act(session)).standing


def hold_eventful(world: Any, board: Any) -> Session:
    """Hold a session of two days, with a step of nearly every kind."""
    session = worlds_floor.opened(board, AT)
    item, came = session.items.get(order=4), list(session.attendees.all())
    seats = [one.public_id for one in board.seats]

    def by(minutes: int) -> dict[str, Any]:
        return noting(board, session, later(minutes))

    floor.take_item(item=item, **by(1))
    floor.note_arrival(holder=board.titulars[7], is_remote=True, **by(5))
    floor.note_recusal(attendee=came[4], text="Tiene interés en el asunto.", **by(6))
    floor.keep_intervention(attendee=came[5], text="<b>100%</b> de acuerdo.", **by(7))
    floor.strike_step(step=floor.keep_intervention(attendee=came[5], text="Anotado por error.", **by(7)), **by(7))
    vote = floor.open_vote(question="Gastar el 50%", method="roll-call", **by(8)).vote
    ballots = dict.fromkeys(seats[:4] + seats[7:8], "yes") | {seats[5]: "no", seats[6]: "abstain"}
    floor.close_vote(vote=vote, ballots=ballots, **by(9))
    owed = {"responsible": world.liaison.office.institution, "due_on": later(60 * 24 * 7).date()}
    floor.take_agreement(values={"text": "Se aprueba el gasto.", **owed}, vote=vote, **by(10))
    floor.suspend_session(text="Receso.", **by(20))
    for holder in board.titulars[:8]:
        floor.note_arrival(holder=holder, **by(60 * 24 - 5))
    for holder in board.titulars[:8]:
        floor.note_arrival(holder=holder, **by(60 * 24))
    floor.resume_session(**by(60 * 24))
    floor.note_departure(attendee=came[6], **by(60 * 24 + 1))
    secret = floor.open_vote(question="Otra sede", method="secret", **by(60 * 24 + 2)).vote
    floor.close_vote(vote=secret, totals={"yes": 1, "no": 5}, **by(60 * 24 + 2))
    actions.write_act(
        words={item.public_id: "Hubo debate.", "legal_basis": "el art. 13,  fracc. II"}, **by(60 * 24 + 3)
    )
    return worlds_acts.close(board, session, later(60 * 24 + 4))


@pytest.mark.slow
@pytest.mark.postgres
def test_it_tells_all_that_happened_in_the_language_of_the_place(world: Any, board: Any) -> None:
    session = hold_eventful(world, board)

    with translation.override("en"):
        document = read_draft(session)

    said = read_words(document)
    expected = [
        "presencia de 7 de sus 9 integrantes; se requerían 5.",
        "Integrantes sin representación al pasar lista: Asiento 8; Asiento 9.",
        "Hubo debate.",
        "A las 10:05 horas se incorporó a distancia la persona Representante 8 (Asiento 8), con carácter de titular.",
        "Representante 5 (Asiento 5) se excusó de intervenir y de votar en la fracción IV del orden del día.",
        "manifestó:\n<b>100%</b> de acuerdo.",
        "«Gastar el 50%» se aprobó por mayoría de votos.",
        "Votación nominal, a las 10:09 horas: a favor, 5; en contra, 1; abstenciones, 1.\nQuórum: 8 de 9",
        "En contra: Asiento 6.",
        "Con excusa: Asiento 5.",
        "Acuerdo Primero. Se aprueba el gasto.",
        "Responsable: Secretaría de Cultura.\nPlazo: 1 de julio de 2024.",
        "A las 10:20 horas se suspendió la sesión.\nReceso.",
        "A las 09:55 horas del 25 de junio de 2024 se incorporó",
        "A las 10:00 horas del 25 de junio de 2024 se reanudó la sesión.",
        "se retiró la persona Representante 7",
        "se desechó por no reunir los votos requeridos.\nVotación secreta",
        "Lo anterior, con fundamento en el art. 13,  fracc. II.",
        "Se dio por concluida la sesión a las 10:04 horas del 25 de junio de 2024.",
    ]
    assert [one for one in expected if one not in said] == []
    assert sorted(expected, key=said.index) == expected
    assert "Anotado por error" not in str(document)
    assert [bool(one["ballots"]) for one in document["votes"]] == [True, False, False]
    assert (document["quorum"]["present"], len(document["signatories"])) == (7, 8)


@pytest.mark.slow
def test_it_says_no_more_of_a_vote_than_was_noted(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    worlds_floor.agreed(board, session, AT)
    floor.take_agreement(values={"text": "Se da la bienvenida."}, **noting(board, session, AT))

    said = read_words(read_draft(session))

    assert "Votación, a las 10:00 horas: a favor, 7;" in said
    assert "de seguimiento.\nAcuerdo Segundo. Se da la bienvenida.\nDe carácter informativo, sin votación." in said


@pytest.mark.postgres
def test_only_what_was_approved_is_frozen(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    by = noting(board, session, AT)
    actions.write_act(words={"opening": "Bienvenida."}, **by)
    assert standing(session) == Standing.UNVOTED
    with pytest.raises(Denied):
        actions.freeze_act(**by)
    worlds_acts.close(board, session, AT)

    with pytest.raises(Refused, match="votarla de nuevo"):
        actions.write_act(words={"opening": "Otra cosa."}, **by)
    actions.write_act(words={"opening": "Otra cosa."}, knows_approval=True, **by)
    with pytest.raises(Refused, match="cambió después"):
        actions.freeze_act(**by)
    actions.restore_act(**by)
    with pytest.raises(Refused, match="mientras la veías"):
        actions.freeze_act(seen="0" * 64, **by)
    assert Session.objects.get(pk=session.pk).sealed_at is None

    assert "Bienvenida." in read_words(actions.freeze_act(**by).document)


@pytest.mark.slow
def test_whatever_is_added_corrected_or_struck_after_the_vote_needs_another(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    by, agreement = noting(board, session, AT), worlds_floor.agreed(board, session, AT)
    spoken = floor.keep_intervention(attendee=session.attendees.first(), text="Pido que conste.", **by)
    for change in (
        lambda: floor.correct_agreement(agreement=agreement, values={"text": "Otra cosa."}, **by),
        lambda: floor.take_agreement(values={"text": "Uno más."}, **by),
        lambda: floor.strike_step(step=spoken, **by),
    ):
        worlds_acts.approve(board, session, AT)
        assert standing(session) == Standing.APPROVED
        change()
        assert standing(session) == Standing.CHANGED
    vote = floor.open_vote(question="El acta", method="totals", purpose="act", **by).vote
    floor.close_vote(vote=vote, totals={"no": 7}, **by)
    assert standing(session) == Standing.REJECTED


@pytest.mark.slow
def test_a_vote_that_reaches_the_site_late_does_not_approve_what_was_written_meanwhile(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    actions.write_act(words={"closing": "Sin que nadie lo oyera."}, **noting(board, session, later(10)))
    worlds_acts.approve(board, session, later(20), when=later(5))

    assert standing(session) == Standing.CHANGED


@pytest.mark.slow
@pytest.mark.postgres
def test_a_later_session_approves_it(board: Any) -> None:
    first, next_month = worlds_floor.held(board, AT), later(60 * 24 * 30)
    (waiting,) = queries.find_unapproved(board.body, next_month)
    with pytest.raises(Refused, match="aún no aprueba"):
        actions.freeze_act(**noting(board, first, AT))
    second = worlds_floor.opened(board, next_month)
    second.items.filter(order=4).update(matter=waiting.urn)
    worlds_acts.approve(board, second, next_month, item=second.items.get(order=4))

    assert queries.find_unapproved(board.body, next_month) == []
    assert standing(second) == Standing.UNVOTED
    said = read_words(actions.freeze_act(**noting(board, first, next_month)).document)
    assert "se aprobó por unanimidad de votos en la II sesión ordinaria, del 24 de julio de 2024." in said
    with pytest.raises(Refused, match="ya se publicó"):
        floor.strike_step(step=second.log.get(kind="result"), text="Error.", **noting(board, second, next_month))


@pytest.mark.slow
def test_an_agenda_that_changes_after_the_vote_needs_another(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    worlds_acts.approve(board, session, AT)
    general = session.items.get(kind="general")

    save_item(values={"text": "Algo que nadie oyó"}, parent=general, **noting(board, session, later(1)))

    assert standing(session) == Standing.CHANGED
    worlds_acts.approve(board, session, later(2))
    assert standing(session) == Standing.APPROVED


@pytest.mark.slow
@pytest.mark.postgres
def test_the_secretary_keeps_the_sheet_whoever_published_the_act(world: Any, board: Any) -> None:
    Body.objects.update(secretary=world.liaison.office)
    instrument = worlds_acts.frozen(board, AT).instrument

    assert can_keep_sheet(world.liaison, instrument)
    assert not can_keep_sheet(world.other_liaison, instrument)


@pytest.mark.slow
@pytest.mark.postgres
def test_its_pdf_outlasts_a_file_with_the_same_bytes_that_is_taken_back(board: Any) -> None:
    frozen = worlds_acts.frozen(board, AT).instrument.pdf
    data, by = read_pdf(frozen), {"actor": board.keeper, "at": AT}
    upload = SimpleUploadedFile("acta.pdf", data)
    paper = add_paper(session=worlds.called(board, AT), title="Acta anterior", upload=upload, **by)

    remove_paper(paper=paper, reason="Se subió por error.", **by)

    assert not File.objects.filter(pk=paper.file_id).exists()
    remove_leftovers(datetime.max.replace(tzinfo=UTC))
    assert read_pdf(frozen) == data


@pytest.mark.postgres
def test_a_frozen_act_changes_no_more_and_is_corrected_beside(world: Any, board: Any) -> None:
    act = worlds_acts.frozen(board, AT)
    text, by = act.text, noting(board, act.session, AT)
    assert hashlib.sha256(text.encode()).hexdigest() == act.sha256
    for change in (
        actions.freeze_act,
        actions.restore_act,
        lambda **by: actions.write_act(words={"opening": "x"}, **by),
    ):
        with pytest.raises(Denied):
            change(**by)
    with pytest.raises(Refused):
        floor.correct_agreement(agreement=act.session.agreements.get(), values={"text": "Otra."}, **by)
    Body.objects.update(name="Otro nombre")
    Seat.objects.update(label="Otro cargo")
    Holder.objects.update(title="Otro cargo")
    with pytest.raises(Refused, match="no dice esto"):
        actions.add_addendum(act=act, values=CORRECTION | {"says": "lo que nadie dijo"}, actor=board.keeper, at=AT)
    with pytest.raises(Denied):
        actions.add_addendum(act=act, values=CORRECTION, actor=world.liaison, at=AT)

    made = actions.add_addendum(act=act, values=CORRECTION, number=1, actor=board.keeper, at=AT)

    with pytest.raises(Refused, match="Alguien más"):
        actions.add_addendum(act=act, values=CORRECTION, number=1, actor=board.keeper, at=AT)
    assert queries.find_act(act.session).text == text
    assert "Dice\nel formato de\nDebe decir\nla ficha de\nMotivo\nErrata." in read_words(made.document)
    assert "Otro" not in made.text
    lines = [list(one.instrument.signatories.values_list("title", "office")) for one in (act, made)]
    assert lines[0] == lines[1]
    assert lines[0][0] == ("Representante 1", board.keeper.office.pk)


@pytest.mark.slow
@pytest.mark.postgres
def test_the_keeper_adjusts_the_sheet_and_not_the_quorum(board: Any) -> None:
    session = worlds_floor.opened(board, AT)
    by = noting(board, session, AT)
    guest = floor.note_arrival(capacity="guest", title="Testigo", **by).attendee
    worlds_acts.close(board, session, AT)
    with pytest.raises(Refused):
        actions.adjust_sheet(signers=["nadie"], **by)

    actions.adjust_sheet(signers=[guest.key, session.attendees.first().key], **by)

    act = actions.freeze_act(**by)
    assert [one.title for one in act.instrument.signatories.all()] == ["Representante 1", "Testigo"]
    assert act.document["quorum"]["present"] == 7


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize(("came", "signer"), [(2, "Representante 1"), (0, "Secretaría de la sesión")])
def test_a_session_that_was_not_held_gets_its_record_without_a_vote(board: Any, came: int, signer: str) -> None:
    by = noting(board, worlds.called(board, AT), later(30))
    for holder in board.titulars[:came]:
        floor.note_arrival(holder=holder, **by)
    floor.declare_not_held(**by)
    assert len(queries.list_duties(board.keeper, AT)) == 1

    act = actions.freeze_act(**by)

    assert act.title == "Constancia de que no se celebró la I sesión ordinaria"
    assert "Por falta de quórum, a las 10:30 horas se declaró" in read_words(act.document)
    assert "Acuerdos" not in read_words(act.document)
    assert act.instrument.signatories.first().title == signer
    assert queries.list_duties(board.keeper, AT) == []


@pytest.mark.slow
@pytest.mark.postgres
def test_assembling_costs_the_same_queries_however_much_happened(board: Any) -> None:
    session, counts = worlds_floor.opened(board, AT), []
    for more in (1, 5):
        for _ in range(more):
            worlds_floor.agreed(board, session, AT, item=session.items.get(order=more))
        with CaptureQueriesContext(connection) as caught:
            read_draft(session)
        counts.append(len(caught))

    assert counts[0] == counts[1]
