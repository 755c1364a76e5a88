"""A body's rules in versions (R067), and their reform (R081)."""

from __future__ import annotations

import hashlib
import random
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tequio.formalities.signing.actions import note_unsigned
from tequio.formalities.signing.queries import read_pdf
from tequio.formalities.tests.worlds_signing import scan
from tequio.forum.charter import actions, exports
from tequio.forum.charter.models import Charter, Reform
from tequio.forum.charter.queries import rules_in_force
from tequio.forum.charter.queries.clauses import read_clauses
from tequio.forum.floor import actions as floor
from tequio.forum.floor.models import Agreement
from tequio.forum.sessions.queries import waiting_matters
from tequio.forum.tests import worlds
from tequio.forum.tests.worlds_floor import noting, opened
from tequio.forum.tests.worlds_governance import CLAUSES, begin_reform, draft_rules, enact_rules, propose_rules
from tequio.gatherings.tests import worlds as gatherings
from tequio.gatherings.tests.worlds_forum import browser
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.paper.pdf import read_pages
from tequio.people.tests.kept import kept
from tequio.record import queries as record

AT = datetime(2024, 3, 11, 18, 0, tzinfo=UTC)
pytestmark = pytest.mark.django_db


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.board, made.by = worlds.secretariat(made, at, seats=4), {"actor": made.coordination, "at": at}
    return made


@pytest.fixture
def world() -> Iterator[Any]:
    made = _build(AT)
    with clock.frozen(AT):
        yield made


def words_of(pdf: bytes) -> str:
    return " ".join(" ".join(read_pages(BytesIO(pdf))).split())


def file_of(thing: Charter | Reform, shape: str) -> Any:
    return Client().get(f"{thing.get_absolute_url().rstrip('/')}.{shape}")


def is_cited(thing: Charter | Reform) -> bool:
    newest = max((one for one in record.feed() if one.subject == thing.urn), key=lambda one: one.seq)
    return bool(hashlib.sha256(file_of(thing, "json").content).hexdigest().encode() in bytes(newest.entry))


def vote_on(world: Any, charter: Charter, ballot: str, purpose: str = "matter") -> dict[str, Any]:
    """Open a session that votes on a version, and agrees if it passes; return what closes it."""
    session = opened(world.board, AT)
    item = session.items.create(order=7, text="Reglas", matter=charter.urn)
    by = noting(world.board, session, AT)
    vote: Any = floor.open_vote(question="¿Se aprueban?", method="roll-call", purpose=purpose, item=item, **by).vote
    vote = floor.close_vote(vote=vote, ballots={one.public_id: ballot for one in world.board.seats}, **by).vote
    if ballot == "yes":
        floor.take_agreement(values={"text": "Se aprueban las reglas.", "item": item}, vote=vote, **by)
    return by


@pytest.mark.slow
def test_a_draft_is_private_and_what_was_proposed_never_changes(world: Any, client: Client) -> None:
    charter = draft_rules(world.board, AT, clauses=f"{CLAUSES}\n<script>Artículo 9.")
    assert [client.get(charter.get_absolute_url()).status_code, file_of(charter, "pdf").status_code] == [404, 404]
    assert charter.title not in client.get(world.board.body.get_absolute_url()).content.decode()
    with pytest.raises(Denied):
        actions.CHARTER_WORKFLOW.publish(item=charter, actor=world.liaison, at=AT)

    actions.CHARTER_WORKFLOW.publish(item=charter, **world.by)

    page = client.get(charter.get_absolute_url()).content.decode()
    assert all(one in page for one in ("<h2>Capítulo I. Integración</h2>", "Artículo 2.</a>", "&lt;script&gt;"))
    assert is_cited(charter)
    with pytest.raises(Denied):
        actions.change_charter(charter=charter, values={"title": "Otras", "clauses": "x", "revision": 0}, **world.by)
    with pytest.raises(Refused):
        draft_rules(world.board, AT)


def test_rules_are_in_force_once_all_the_parties_have_signed_the_very_clauses(world: Any) -> None:
    charter = actions.ask_signatures(charter=propose_rules(world.board, AT), **world.by)
    assert charter.instrument
    assert [one.office for one in charter.instrument.signatories.all()] == [one.office for one in world.board.titulars]
    assert "Artículo 2. Sesiona cada mes." in words_of(read_pdf(charter.instrument.pdf))
    with pytest.raises(Refused):
        actions.enact_charter(charter=charter, in_force_on=AT.date(), **world.by)

    scan(charter.instrument, world.coordination, AT)
    actions.enact_charter(charter=charter, in_force_on=AT.date(), **world.by)

    assert rules_in_force(world.board.body) == charter
    assert rules_in_force(world.board.body, date(2024, 3, 10)) is None
    assert is_cited(charter)


@pytest.mark.slow
def test_signatures_put_no_rules_in_force_while_a_party_has_declined(world: Any) -> None:
    charter = actions.ask_signatures(charter=propose_rules(world.board, AT), **world.by)
    *signers, last = charter.sheet.signatories.all()
    scan(charter.sheet, world.coordination, AT, [one.order for one in signers])
    assert note_unsigned(signatory=last, reason="No está de acuerdo.", **world.by).instrument.completed_at

    with pytest.raises(Refused):
        actions.enact_charter(charter=charter, in_force_on=AT.date(), **world.by)


@pytest.mark.slow
@pytest.mark.postgres
def test_rules_return_to_each_agenda_until_a_session_approves_them(world: Any, client: Client) -> None:
    charter = propose_rules(world.board, AT)

    def is_waiting() -> bool:
        return any(one.urn == charter.urn for answer in waiting_matters.ask(world.board.body, AT) for one in answer)

    floor.close_session(**vote_on(world, charter, "no"))
    assert is_waiting()
    closing = vote_on(world, charter, "yes")
    agreement = Agreement.objects.get()
    with pytest.raises(Refused):
        actions.enact_charter(charter=charter, in_force_on=AT.date(), agreement=agreement, **world.by)
    floor.close_session(**closing)
    assert not is_waiting()

    keeper, form = browser(world.coordination), charter.address("enact_charter")
    assert f'value="{agreement.pk}" selected' in keeper.get(form).content.decode()
    assert keeper.post(form, {"in_force_on": "2024-03-10", "agreement": agreement.pk}).status_code == 422
    keeper.post(form, {"in_force_on": "2024-03-12", "agreement": agreement.pk})

    page = client.get(charter.get_absolute_url()).content.decode()
    assert agreement.get_absolute_url() in page
    assert "Vigentes a partir del 12 de marzo de 2024" in page


@pytest.mark.slow
def test_the_agreement_by_which_rules_are_in_force_is_not_struck_out(world: Any) -> None:
    charter = propose_rules(world.board, AT)
    noted = vote_on(world, charter, "yes")
    closing, agreement = floor.close_session(**noted), Agreement.objects.get()
    actions.enact_charter(charter=charter, in_force_on=AT.date(), agreement=agreement, **world.by)
    floor.strike_step(step=closing, **noted)

    with pytest.raises(Refused, match="versión 1"):
        floor.strike_step(step=agreement.steps.get(), text="Error.", **noted)


@pytest.mark.slow
def test_a_vote_that_postpones_rules_does_not_approve_them(world: Any) -> None:
    charter = propose_rules(world.board, AT)
    floor.close_session(**vote_on(world, charter, "yes", purpose="other"))

    assert charter.urn in {one.urn for answer in waiting_matters.ask(world.board.body, AT) for one in answer}
    with pytest.raises(Refused):
        actions.enact_charter(charter=charter, in_force_on=AT.date(), agreement=Agreement.objects.get(), **world.by)


def test_an_earlier_version_stays_and_the_new_one_says_what_changed(world: Any, client: Client) -> None:
    first = enact_rules(world.board, AT, date(2023, 1, 30))
    second = draft_rules(world.board, AT, clauses=CLAUSES.replace("cada mes", "cada semestre"))
    with pytest.raises(Refused):
        actions.CHARTER_WORKFLOW.publish(item=second, **world.by)
    said = {"title": second.title, "clauses": second.clauses, "changes": "Menos sesiones.", "revision": 0}
    actions.change_charter(charter=second, values=said, **world.by)
    with pytest.raises(Refused):
        actions.change_charter(charter=second, values=said, **world.by)
    actions.CHARTER_WORKFLOW.publish(item=second, **world.by)
    with pytest.raises(Refused):
        actions.enact_charter(charter=second, in_force_on=date(2022, 1, 1), basis="En sesión.", **world.by)

    actions.enact_charter(charter=second, in_force_on=AT.date(), basis="En sesión.", **world.by)

    assert [rules_in_force(world.board.body, AT.date() - timedelta(days=n)) for n in (0, 1)] == [second, first]
    page = client.get(second.get_absolute_url()).content.decode()
    assert "Sesiona cada <del>mes</del><ins>semestre</ins>." in page
    assert page.count('class="amended"') == 1
    assert "Sustituidas el 11 de marzo de 2024" in client.get(first.get_absolute_url()).content.decode()
    with pytest.raises(Refused):
        actions.enact_charter(charter=second, in_force_on=date(2024, 3, 1), basis="En sesión.", **world.by)


@pytest.mark.postgres
def test_a_withdrawn_version_says_why_is_signed_no_more_and_makes_way(world: Any, client: Client) -> None:
    charter = actions.ask_signatures(charter=propose_rules(world.board, AT), **world.by)

    actions.CHARTER_WORKFLOW.withdraw(item=charter, reason="Faltó un capítulo.", **world.by)

    assert "Faltó un capítulo." in client.get(charter.get_absolute_url()).content.decode()
    assert Charter.objects.get().sheet is None
    with pytest.raises(Denied):
        actions.enact_charter(charter=charter, in_force_on=AT.date(), basis="En sesión.", **world.by)
    assert draft_rules(world.board, AT).number == 2


@pytest.mark.postgres
def test_a_brought_pdf_is_private_until_it_is_proposed_and_is_what_the_parties_sign(world: Any, client: Client) -> None:
    written = draft_rules(world.board, AT, clauses="Primera. Lo que dice el archivo.")
    pdf = exports.write_rules(written)
    actions.CHARTER_WORKFLOW.delete(item=written, **world.by)
    keeper, form = browser(world.coordination), world.board.body.address("draft_charter")
    refused = keeper.post(form, {"title": "Lineamientos", "upload": SimpleUploadedFile("reglas.txt", b"Reglas")})
    assert "guarda el archivo como PDF" in refused.content.decode()

    keeper.post(form, {"title": "Lineamientos", "upload": SimpleUploadedFile("reglas.pdf", pdf)})

    charter = Charter.objects.get()
    assert charter.file
    assert client.get(charter.file.get_absolute_url()).status_code == 404
    signed = actions.ask_signatures(
        charter=actions.CHARTER_WORKFLOW.publish(item=charter, **world.by), **world.by
    ).instrument
    assert client.get(charter.file.get_absolute_url()).getvalue().startswith(b"%PDF")
    assert signed
    assert signed.sha256 == charter.file.public_copy_id


def test_a_reform_has_its_meeting_topics_proposals_and_state_as_a_page_and_a_paper(world: Any, client: Client) -> None:
    draft = gatherings.session(world, AT, kind="meeting", title="Reunión", on=date(2020, 1, 15), precision="day")
    with pytest.raises(Refused):
        begin_reform(world.board, AT, meetings=[draft])
    meeting = gatherings.report(draft, world, AT)
    reform = begin_reform(world.board, AT, meetings=[meeting])
    assert file_of(reform, "pdf").status_code == 404
    assert reform.title not in client.get(meeting.get_absolute_url()).content.decode()

    reform = actions.REFORM_WORKFLOW.publish(item=reform, **world.by)
    said = {"text": "Fijar la asistencia.", "proposal": "Tres faltas se avisan.", "state": "taken"}
    browser(world.coordination).post(f"{reform.get_absolute_url()}temas/2/", said | {"revision": reform.revision})

    for text in (client.get(reform.get_absolute_url()).content.decode(), words_of(file_of(reform, "pdf").content)):
        for words in (
            "15 de enero de 2020",
            "Crear comisiones.",
            "Tres faltas se avisan.",
            "Entra en las reglas",
            "En estudio",
        ):
            assert words in text
    assert reform.get_absolute_url() in client.get(meeting.get_absolute_url()).content.decode()
    assert is_cited(reform)


@pytest.mark.postgres
def test_a_topic_leaves_a_draft_but_not_a_public_reform_and_none_is_added_twice(world: Any) -> None:
    reform = begin_reform(world.board, AT)
    gone = {"text": "", "proposal": "", "state": "open"}

    reform = actions.change_topic(reform=reform, number=1, values=gone | {"revision": reform.revision}, **world.by)
    more = {"title": reform.title, "topics": "FIJAR la asistencia.\n• Foros", "revision": reform.revision}
    reform = actions.REFORM_WORKFLOW.publish(
        item=actions.change_reform(reform=reform, values=more, **world.by), **world.by
    )

    assert list(reform.topics.values_list("number", "text")) == [(1, "Fijar la asistencia."), (2, "Foros")]
    with pytest.raises(Refused):
        actions.change_topic(reform=reform, number=1, values=gone | {"revision": reform.revision}, **world.by)


@pytest.mark.parametrize(
    ("line", "label"),
    [
        ("ARTÍCULO 12 Bis.- Sesiona.", "ARTÍCULO 12 Bis.-"),
        ("Articulo 1o. Sesiona.", "Articulo 1o."),
        ("DÉCIMA SEGUNDA: Sesiona.", "DÉCIMA SEGUNDA:"),
        ("Primero se pasa lista.", ""),
        ("Artículo 3.2 de la ley.", ""),
    ],
)
def test_an_article_is_known_by_how_it_begins(line: str, label: str) -> None:
    assert [one.label for one in read_clauses(line)] == [label]


def test_reading_clauses_loses_no_letter() -> None:
    dice = random.Random(21)
    parts = ("Artículo", "Capítulo", "IV", "7", "º", ".", "-", ":", " ", " ", "\n", "\r\n", "ÚNICA", "bis", "<b>", "\t")
    for _case in range(500):
        text = "".join(dice.choices(parts, k=dice.randrange(30)))

        read = "".join(one.label + one.text for one in read_clauses(text))

        assert "".join(read.split()) == "".join(text.split())


def test_rules_in_force_offer_to_correct_their_day_and_not_to_say_it(world: Any) -> None:
    charter, keeper = propose_rules(world.board, AT), browser(world.coordination)
    assert "Indicar desde cuándo rige" in keeper.get(charter.get_absolute_url()).text

    actions.enact_charter(charter=charter, in_force_on=AT.date(), basis="En su instalación.", **world.by)

    page = keeper.get(charter.get_absolute_url()).text
    assert ("Indicar desde cuándo rige" in page, "Corregir desde cuándo rige" in page) == (False, True)
