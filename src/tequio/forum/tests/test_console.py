"""The secretary's page by its plain forms, and what followers are told."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core.cache.backends.locmem import LocMemCache
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from tequio.forum.console.answering import pulse
from tequio.forum.console.queries import read_board
from tequio.forum.floor.queries import read_floor
from tequio.forum.models import Holder
from tequio.forum.sessions.models import Session
from tequio.forum.tests import worlds, worlds_floor
from tequio.kit import clock, ids
from tequio.people.tests.kept import kept

pytestmark = pytest.mark.django_db
AT = datetime(2023, 6, 12, 16, 0, tzinfo=UTC)


@kept
def _build(at: datetime) -> SimpleNamespace:
    world = worlds.nuevo_leon(at)
    return SimpleNamespace(**vars(worlds.secretariat(world, at, tie="casting")), world=world)


@pytest.fixture
def board(client: Client) -> Iterator[SimpleNamespace]:
    """A secretariat whose keeper is signed in."""
    with clock.frozen(AT):
        made = _build(AT)
        client.force_login(made.keeper.user)
        yield made


def note(client: Client, session: Session, do: str, **said: Any) -> str:
    """Send a plain form that is accepted; return its key."""
    said = {"do": do, "key": ids.public_id()} | said
    answer = client.post(session.address("console"), said)
    assert answer.status_code == 302, re.findall(r"error-summary.*?</div>", answer.text, re.DOTALL)
    return str(said["key"])


def send(client: Client, session: Session, do: str, **said: Any) -> str:
    """Send a note as the script does; return why it is refused."""
    said = {"do": do, "key": ids.public_id()} | said
    return str(client.post(session.address("console"), said, headers={"Accept": "application/json"}).json()["refusal"])


def words_of(client: Client, address: str) -> str:
    return " ".join(re.sub(r"<[^>]+>", "", client.get(address).text).split())


@pytest.mark.slow
def test_a_whole_session_is_run_without_a_script(board: SimpleNamespace, client: Client) -> None:
    session = worlds.called(board, AT)
    substitute = Holder.objects.create(seat=board.seats[8], capacity="substitute", title="Suplente del noveno")
    for one in (*board.titulars[:7], substitute):
        note(client, session, "arrive", who=one.public_id)
    guest = note(client, session, "guest", title="Integrante", institution="CPC", capacity="guest")
    assert "7 de 9, se necesitan 5" in words_of(client, session.address("console"))

    note(client, session, "open")
    note(client, session, "matter", text="Oficio del  Congreso")
    note(client, session, "item", item=session.items.get(kind="agenda").public_id)
    vote = note(client, session, "unanimity")
    first = note(client, session, "agree", text="Se aprueba el orden del día.", vote=vote)
    note(client, session, "item", item="=Oficio del Congreso")
    note(client, session, "speak", who=guest, text="Pide <b>informes</b>.")
    note(client, session, "accredit", who=substitute.public_id, vote=note(client, session, "unanimity"))
    note(client, session, "suspend", text="Receso")
    note(client, session, "resume")
    note(client, session, "recuse", who=board.titulars[1].public_id)
    note(client, session, "depart", who=board.titulars[2].public_id)
    vote = note(client, session, "vote", question="¿Se contesta?", method="secret")
    note(client, session, "count", vote=vote, yes=3, no=3, casting="yes")
    owed = {"responsible": board.seats[1].institution.public_id, "due_on": "2023-07-01"}
    note(client, session, "agree", text="Se contesta.", vote=vote, cites=[first], **owed)
    note(client, session, "strike", step=note(client, session, "agree", text="Sobra."), text="Por error")
    note(client, session, "close")

    session.refresh_from_db()
    floor = read_floor(session)
    assert (session.state, session.agenda_approved_at) == ("closed", AT)
    assert [(one.yes, one.no, one.result) for one in floor.votes] == [(7, 0, "approved")] * 2 + [(3, 3, "approved")]
    assert [(one.kind, one.cites.count(), one.item.text[:6]) for one in floor.agreements] == [
        ("decision", 0, session.items.get(kind="agenda").text[:6]),
        ("decision", 1, "Oficio"),
    ]
    public = words_of(Client(), session.address("live"))
    assert "Voto de calidad de la presidencia: a favor" in public
    assert "Pide &lt;b&gt;informes&lt;/b&gt;." in public
    assert "Sobra" not in public


@pytest.mark.slow
@pytest.mark.postgres
def test_a_point_that_names_a_substitute_accredits_her_by_its_vote(board: SimpleNamespace, client: Client) -> None:
    session = worlds_floor.opened(board, AT)
    substitute = Holder.objects.create(seat=board.seats[8], capacity="substitute", title="Suplente del noveno")
    session.items.filter(kind="specific").update(matter=substitute.urn)

    def read_shown() -> set[str]:
        hide = read_board(Session.objects.get(pk=session.pk)).hide
        return {one for one in ("nominated", "unanimous", "settled") if not hide[one]}

    note(client, session, "item", item=session.items.get(kind="specific").public_id)
    assert read_shown() == {"nominated", "unanimous"}
    vote = note(client, session, "unanimity")
    assert read_shown() == {"settled"}
    assert session.log.get(kind="accreditation").holder == substitute
    note(client, session, "strike", step=f"{vote}-a", text="Se anotó por error.")
    note(client, session, "agree", text="Se reconoce a la suplente.", vote=vote)
    assert read_shown() == {"nominated", "settled"}
    chosen = re.findall(r'value="([^"]+)" selected', client.get(session.address("console")).text)
    assert {substitute.public_id, vote} <= set(chosen)
    note(client, session, "accredit", who=substitute.public_id, vote=vote)
    assert read_shown() == {"settled"}
    note(client, session, "item", item=session.items.get(kind="act").public_id)
    note(client, session, "unanimity")
    assert read_shown() == {"unanimous"}


@pytest.mark.postgres
def test_what_is_refused_stays_in_its_form_and_leaves_nothing(board: SimpleNamespace, client: Client) -> None:
    session = worlds_floor.opened(board, AT)
    said = {"do": "agree", "key": "k", "text": "Palabras que costaron", "due_on": "2023-07-01"}

    answer = client.post(session.address("console"), said)

    assert (answer.status_code, "Palabras que costaron</textarea>" in answer.text) == (422, True)
    assert send(client, session, "unanimity", question="¿Sí?", seen=board.seats[0].public_id)
    assert send(client, session, "nothing")
    assert send(client, session, "depart", who=board.titulars[8].public_id)
    assert (session.votes.count(), session.agreements.count(), session.log.count()) == (0, 0, 8)


@pytest.mark.slow
@pytest.mark.postgres
def test_a_note_sent_again_is_one_and_keeps_its_hour(board: SimpleNamespace, client: Client) -> None:
    session, then = worlds_floor.opened(board, AT - timedelta(hours=1)), AT - timedelta(minutes=20)
    said = {"key": "once", "question": "¿Sí?", "when": then.isoformat()}

    assert [send(client, session, "unanimity", **said) for _ in range(2)] == ["", ""]

    assert [one.closed_at for one in session.votes.all()] == [then]


@pytest.mark.slow
def test_too_few_are_recorded_and_an_agreement_is_corrected(board: SimpleNamespace, client: Client) -> None:
    empty = worlds.called(board, AT)
    note(client, empty, "fail")
    assert Session.objects.get(pk=empty.pk).state == "not-held"
    session = worlds_floor.held(board, AT)
    agreement = session.agreements.get()
    address = f"{session.address('console')}acuerdos/{agreement.public_id}/"
    assert agreement.text in client.get(address).text

    client.post(address, {"text": "Se aprueba, con cambios."})

    assert "Se aprueba, con cambios." in Client().get(session.address("pulse")).json()["html"]


@pytest.mark.slow
def test_a_page_costs_the_same_however_much_happened(board: SimpleNamespace, client: Client) -> None:
    session, costs = worlds_floor.opened(board, AT), []
    for _ in range(3):
        worlds_floor.agreed(board, session, AT)
        note(client, session, "guest", title="Invitada", capacity="guest")
        with CaptureQueriesContext(connection) as asked:
            assert {client.get(session.address(one)).status_code for one in ("console", "live")} == {200}
        costs.append(len(asked))

    assert costs[1] == costs[2]


@pytest.mark.postgres
def test_followers_share_one_answer_and_one_query(board: SimpleNamespace, monkeypatch: pytest.MonkeyPatch) -> None:
    session, follower, seconds = worlds_floor.opened(board, AT), Client(), [0.0]
    monkeypatch.setattr(pulse, "caches", {"pages": LocMemCache(session.public_id, {})})
    monkeypatch.setattr(pulse, "time", SimpleNamespace(monotonic=lambda: seconds[0]))
    follower.force_login(board.keeper.user)
    tag = follower.get(session.address("pulse"))["ETag"]

    def ask(later: float) -> tuple[int, int]:
        seconds[0] += later
        with CaptureQueriesContext(connection) as asked:
            answer = follower.get(session.address("pulse"), headers={"If-None-Match": tag})
        assert not answer.cookies
        return answer.status_code, len(asked)

    assert [ask(0.1), ask(0.5), ask(0.1)] == [(304, 0), (304, 1), (304, 0)]
    worlds_floor.voted(board, session, AT)
    assert (ask(0.5)[0], ask(0.1)) == (200, (200, 0))
    assert "unanimidad" in follower.get(session.address("pulse")).json()["news"][-1][1]


@pytest.mark.postgres
def test_nobody_follows_a_draft(board: SimpleNamespace) -> None:
    session = worlds.called(board, AT)
    Session.objects.filter(pk=session.pk).update(state="draft")

    assert [Client().get(session.address(one)).status_code for one in ("live", "pulse")] == [404, 404]


@pytest.mark.slow
def test_a_session_that_ended_tells_its_quorum_in_the_past_and_its_true_hour(
    board: SimpleNamespace, client: Client
) -> None:
    session, empty = worlds_floor.opened(board, AT - timedelta(hours=2)), worlds.called(board, AT)
    for one in board.titulars[:4]:
        note(client, session, "depart", who=one.public_id, when=(AT - timedelta(hours=1)).isoformat())
    note(client, session, "strike", step=note(client, session, "close"), text="Fue antes")
    note(client, session, "close", ended_at="2023-06-12T09:15")
    note(client, empty, "fail")

    assert Session.objects.get(pk=session.pk).closed_at == AT - timedelta(minutes=45)
    for one, said in ((session, "Hubo quórum al abrir: 7 de 9"), (empty, "No hubo quórum: 0 de 9")):
        for address in (one.get_absolute_url(), one.address("live")):
            page = Client().get(address).text
            assert (said in page, 'id="quorum"' in page) == (True, False)


@pytest.mark.slow
def test_whoever_came_after_the_roll_call_is_named_beside_its_count(board: SimpleNamespace, client: Client) -> None:
    session, late = worlds_floor.opened(board, AT - timedelta(hours=2)), board.titulars[7]
    note(client, session, "arrive", who=late.public_id)
    note(client, session, "close")

    said = words_of(Client(), session.get_absolute_url())

    assert "Hubo quórum al abrir: 7 de 9" in said
    assert f"Sin contar para el quórum al abrir: {late.seat.label}." in said


@pytest.mark.slow
@pytest.mark.postgres
def test_too_few_lead_to_the_record_and_to_a_second_call_that_waits_for_its_hour(
    board: SimpleNamespace, client: Client
) -> None:
    first, hour = worlds.called(board, AT), AT + timedelta(hours=1)
    note(client, first, "fail")

    def list_ways(session: Session) -> list[str]:
        page = html.fromstring(client.get(session.address("console")).text)
        return list(page.xpath("//*[@id='form-now']/*[not(@hidden)]/@*[name()='href' or ../@name='do' and .='open']"))

    assert list_ways(first) == [first.address("second_call"), first.address("act")]
    assert "no necesita votación" in words_of(client, first.address("act"))
    second = worlds.called(board, AT, starts_at=hour)
    Session.objects.filter(pk=second.pk).update(first_call=first)
    assert list_ways(first) == [second.get_absolute_url(), first.address("act")]
    for one in board.titulars[:3]:
        note(client, second, "arrive", who=one.public_id)
    assert ("antes de su hora" in send(client, second, "open"), list_ways(second)) == (True, [])
    with clock.frozen(hour):
        assert list_ways(second) == ["open"]
        note(client, second, "open")
    assert "en segunda convocatoria" in words_of(client, second.address("live"))
