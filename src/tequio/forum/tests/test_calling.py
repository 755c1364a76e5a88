"""A session is drafted, called with its notice, mailed to the seats, moved, cancelled, and called again."""

from __future__ import annotations

import email.policy
from datetime import UTC, date, datetime, timedelta
from io import BytesIO
from types import SimpleNamespace
from typing import Any
from zoneinfo import ZoneInfo

import pikepdf
import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st
from icalendar import Calendar

from tequio.formalities.tests import worlds_letters
from tequio.forum.actions import change_body
from tequio.forum.floor import actions as floor
from tequio.forum.models import Body, Holder
from tequio.forum.sessions import actions, queries
from tequio.forum.sessions.models import Session
from tequio.forum.sessions.vocab import QUIET
from tequio.forum.tests import worlds, worlds_calling
from tequio.forum.tests.worlds_governance import rotate
from tequio.gatherings.tests.worlds_forum import browser
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Denied, Refused
from tequio.notices.actions import open_calendar
from tequio.paper.pdf import read_pages
from tequio.people.models import Jurisdiction
from tequio.people.queries import duties_of
from tequio.people.tests.kept import kept
from tequio.replay.papers import read_letters
from tests.chance import tries

AT = datetime(2020, 1, 9, 18, tzinfo=UTC)  # a Thursday
SATURDAY = datetime(2020, 1, 18, 10, tzinfo=ZoneInfo("America/Monterrey"))
DAY = timedelta(days=1)
VIDEO = "https://video.example/sala-secreta"


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.board = worlds.secretariat(made, at)
    return made


@pytest.fixture
def world(db: None) -> SimpleNamespace:
    made = _build(AT)
    made.who = {"actor": made.coordination, "at": AT}
    said = {"capacity": "substitute", "title": "Suplente", "email": "suplente@nl.example", "since": AT - DAY}
    Holder.objects.create(seat=made.board.seats[4], **said)
    return made


def deliver(at: datetime) -> dict[str, Any]:
    """Return the calls that leave by an instant, by their address."""
    mail.outbox.clear()
    with clock.frozen(at):
        drain()
    calls = [one for one in mail.outbox if "text/calendar" in one.message().as_string()]
    assert len({one.to[0] for one in calls}) == len(calls)
    return {one.to[0]: one for one in calls}


def read_invitation(message: Any) -> tuple[str, Any]:
    parts = email.message_from_bytes(message.message(policy=email.policy.SMTP).as_bytes()).walk()
    part: Any = next(one for one in parts if one.get_content_type() == "text/calendar")
    calendar = read_calendar(part.get_payload(decode=True))
    assert part.get_param("method") == calendar["method"]
    return str(calendar["method"]), calendar.events[0]


def read_calendar(data: bytes) -> Any:
    """Hold a calendar against the octet rules of RFC 5545, 3.1, and read it."""
    assert data.endswith(b"\r\n")
    for line in data.split(b"\r\n"):
        assert len(line) <= 75
        assert not {"\r", "\n"} & set(line.decode())
    calendar: Any = Calendar.from_ical(data)
    assert all({"UID", "DTSTAMP", "DTSTART"} <= set(one) and not one.errors for one in calendar.events)
    assert calendar.subcomponents
    assert calendar.get_used_tzids() <= {one.tz_name for one in calendar.timezones}
    return calendar


def test_the_presidency_calls_the_eighteenth_for_a_saturday(world: SimpleNamespace) -> None:
    client, visitor = browser(world.coordination), Client()
    typed = {"kind": "ordinary", "number": "18", "on": "2020-01-18", "hour": "10:00", "minutes": "120", "mode": "both"}
    typed |= {"venue": "Universidad de La Salle Bajío", "room": "salón J-30", "remote_url": VIDEO}
    with clock.frozen(AT):
        assert client.post(world.board.body.address("draft_session"), typed).status_code in (302, 303)
        session = Session.objects.get()
        specific = session.items.get(kind="specific")
        for letter in "abcdef":
            client.post(f"{session.address('agenda')}{specific.public_id}/inciso/", {"text": f"Asunto {letter}"})
        assert visitor.get(session.get_absolute_url()).status_code == 404
        assert client.get(session.address("agenda")).text.count("Asunto ") == 6
        assert "Asiento 6; Asiento 7" in client.get(session.address("call_session")).text
        client.post(session.address("call_session"), {"call": "1"})
        page = visitor.get(session.get_absolute_url()).text
        assert VIDEO in browser(world.liaison).get(session.get_absolute_url()).text
        assert VIDEO not in browser(world.monitoring).get(session.get_absolute_url()).text
        assert client.get(session.address("dispatches")).text.count("09/01/2020 12:00") == 5
    assert Session.objects.get().starts_at == SATURDAY
    for words in ("XVIII", "18 de enero de 2020, 10", "salón J-30", 'id="fraccion-iv-f"'):
        assert words in page
    urls = map(session.address, ("session_text", "session_calendar"))
    files = [visitor.get(url).text for url in (*urls, "/nl/sesiones.csv", "/api/v1/sessions")]
    assert all(session.public_id in one and "sala-secreta" not in one for one in (page, *files))
    with pikepdf.open(BytesIO(visitor.get(session.address("call_pdf")).content)) as paper:
        assert "XVIII" in str(paper.open_metadata()["dc:title"])
    sent = deliver(AT)
    assert len(sent) == 5
    assert "c) Asunto c" in sent["suplente@nl.example"].body
    method, event = read_invitation(sent["suplente@nl.example"])
    assert (method, event["uid"], event["sequence"], event.start) == ("REQUEST", session.urn, 0, SATURDAY)
    assert (event["attendee"], VIDEO in event["description"]) == ("mailto:suplente@nl.example", True)


@pytest.mark.slow
def test_numbers_are_offered_by_body_and_kind_and_used_once_a_year(world: SimpleNamespace) -> None:
    worlds_calling.drafted(world.board, AT, number=18)
    assert worlds_calling.drafted(world.board, AT).number == 19
    assert worlds_calling.drafted(world.board, AT, kind="extraordinary").number == 1
    with pytest.raises(Refused):
        worlds_calling.drafted(world.board, AT, number=18)
    worlds_calling.drafted(world.board, AT, number=1, starts_at=AT + 400 * DAY)
    assert queries.offer_number(world.board.body, "ordinary") == 2
    with pytest.raises(Denied):
        actions.draft_session(body=world.board.body, values={"starts_at": AT}, actor=world.liaison, at=AT)


@pytest.mark.slow
@tries(60)
@given(st.integers(0, 12), st.integers(0, 25), st.sets(st.integers(1, 7), min_size=1), st.booleans())
def test_a_call_is_short_exactly_after_its_last_day(owed: int, ahead: int, week: set[int], is_working: bool) -> None:
    place = Jurisdiction(time_zone="America/Monterrey", working_days=sorted(week), holidays=["2020-01-15"])
    body = Body(jurisdiction=place, notice_days=owed, notice_in_working_days=is_working)
    today = date(2020, 1, 18) - ahead * DAY
    notice = queries.reckon_notice(Session(body=body, starts_at=SATURDAY), on=today)
    days = [today + n * DAY for n in range(1, ahead + 1)]
    assert notice.given == sum(not is_working or place.is_working_day(one) for one in days)
    assert notice.is_short == (today > notice.last_day)


@pytest.mark.slow
def test_short_notice_needs_a_reason_that_is_published(world: SimpleNamespace) -> None:
    session = worlds_calling.drafted(world.board, AT, starts_at=SATURDAY)
    late = world.who | {"at": AT + 4 * DAY}  # Monday: four working days are left
    with pytest.raises(Refused) as refusal:
        actions.call_session(session=session, **late)
    assert (refusal.value.field, deliver(AT)) == ("short_notice", {})
    session = actions.call_session(session=session, short_notice="Vence el plazo <b>federal</b>", **late)
    assert (session.notice_given, session.notice_owed) == (4, 5)
    assert "Vence el plazo &lt;b&gt;federal" in Client().get(session.get_absolute_url()).text


@pytest.mark.slow
@pytest.mark.postgres
def test_a_move_raises_the_sequence_and_cancelled_stays_cancelled(world: SimpleNamespace) -> None:
    session = worlds_calling.convened(world.board, AT, objective="Revisión; año, ñandú\n" * 20)
    deliver(AT)
    for said in ({"values": {"starts_at": SATURDAY}}, {"values": {"starts_at": AT + DAY}, "reason": "Urge"}):
        with pytest.raises(Refused):
            actions.change_session(session=session, **said, **world.who)
    actions.change_session(session=session, values={"starts_at": SATURDAY}, reason="No hay sala", **world.who)
    method, event = read_invitation(deliver(AT)["suplente@nl.example"])
    assert (method, event["uid"], event["sequence"], event.start) == ("REQUEST", session.urn, 1, SATURDAY)
    assert deliver(AT + 2 * QUIET) == {}
    with pytest.raises(Refused):
        actions.change_session(session=session, values={"venue": "Otra"}, revision=0, reason="Tarde", **world.who)
    actions.WORKFLOW.withdraw(item=session, reason="Contingencia", **world.who)
    method, event = read_invitation(deliver(AT)["suplente@nl.example"])
    assert (method, event["uid"], event["sequence"]) == ("CANCEL", session.urn, 2)
    with pytest.raises(Denied):
        actions.change_session(session=session, values={"venue": "Otra"}, reason="Revivirla", **world.who)
    worlds_calling.drafted(world.board, AT)
    with clock.frozen(AT + 3000 * DAY):
        for url in ("/nl/sesiones.ics", world.board.body.address("body_calendar"), session.address("session_calendar")):
            (event,) = read_calendar(Client().get(url).content).events
            assert (event["uid"], event["sequence"], event["status"]) == (session.urn, 2, "CANCELLED")
            assert event["description"].startswith(session.objective)


@pytest.mark.slow
@pytest.mark.postgres
def test_changes_of_an_agenda_reach_the_seats_in_one_mail(world: SimpleNamespace) -> None:
    session = worlds_calling.convened(world.board, AT)
    deliver(AT)
    for text in ("Informe anual", "Presupuesto"):
        worlds_calling.lettered(world.board, session, AT, text)
    assert deliver(AT) == {}
    message = deliver(AT + 2 * QUIET)["suplente@nl.example"]
    assert ("b) Presupuesto" in message.body, read_invitation(message)[1]["sequence"]) == (True, 2)
    Holder.objects.filter(pk=world.board.titulars[8].pk).update(email="nueva@nl.example")
    assert [actions.send_call(session=session, **world.who) for _twice in range(2)] == [1, 0]
    assert list(deliver(AT)) == ["nueva@nl.example"]


@pytest.mark.slow
@pytest.mark.postgres
def test_a_second_call_keeps_ordinal_agenda_and_papers(world: SimpleNamespace) -> None:
    first = worlds_calling.drafted(world.board, AT, starts_at=SATURDAY, number=18)
    item = worlds_calling.lettered(world.board, first, AT, "Informe anual")
    actions.add_paper(session=first, item=item, title="Sesiones", url="/nl/sesiones/", **world.who)
    actions.call_session(session=first, **world.who)
    then = world.who | {"at": SATURDAY + timedelta(minutes=30)}
    values = {"starts_at": SATURDAY + 2 * DAY, "number": 40}
    with pytest.raises(Denied):
        actions.draft_second_call(session=first, values=values, **then)
    floor.declare_not_held(session=first, **then)
    assert f"{first.urn}:again" in [one.uid for one in duties_of(world.coordination, then["at"])]
    second = actions.call_session(session=actions.draft_second_call(session=first, values=values, **then), **then)
    assert (second.number, second.first_call, second.notice_owed, second.notice_given) == (18, first, 1, 1)
    assert second.quorum_rule != Session(body=world.board.body).quorum_rule
    assert queries.call_document(second)["agenda"] == queries.call_document(first)["agenda"]
    assert second.get_absolute_url() in Client().get(first.get_absolute_url()).text
    with pytest.raises(Denied):
        actions.draft_second_call(session=first, values=values, **then)


def test_a_session_told_afterwards_mails_nobody_and_claims_no_notice(world: SimpleNamespace) -> None:
    session = worlds_calling.drafted(world.board, AT, starts_at=AT - 30 * DAY)
    with pytest.raises(Refused):
        actions.call_session(session=session, short_notice="Ya fue", **world.who)
    session = actions.retell_session(session=session, **world.who)
    worlds_calling.lettered(world.board, session, AT, "Lo que se trató")
    assert (session.is_public, session.called_at, session.notice_words, deliver(AT + DAY)) == (True, None, "", {})
    with pytest.raises(Refused):
        actions.retell_session(session=worlds_calling.drafted(world.board, AT), **world.who)


@pytest.mark.slow
def test_the_desk_and_its_calendar_hold_the_sessions_of_a_seat(world: SimpleNamespace) -> None:
    session = worlds_calling.drafted(world.board, AT, starts_at=SATURDAY, mode="remote", remote_url=VIDEO)

    def owed(officer: Any) -> list[date | None]:
        return [one.due for one in duties_of(officer, AT) if one.uid.startswith(session.urn)]

    assert (owed(world.coordination), owed(world.liaison)) == ([date(2020, 1, 12)], [])
    actions.call_session(session=session, **world.who)
    assert (owed(world.liaison), owed(world.monitoring)) == ([date(2020, 1, 18)], [])
    with clock.frozen(AT):
        url = reverse("portal:calendar_ics", args=[open_calendar(officer=world.liaison, actor=world.liaison, at=AT)])
        (event,) = read_calendar(Client().get(url).content).events
        assert (event["uid"], event.start, event["location"]) == (session.urn, SATURDAY, VIDEO)
        actions.WORKFLOW.withdraw(item=session, reason="Contingencia", **world.who)
        assert read_calendar(Client().get(url).content).events[0]["status"] == "CANCELLED"
    assert owed(world.liaison) == []


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("gap", [" ", "\n"])
def test_every_calendar_keeps_long_accented_words_and_the_hour_of_sonora(world: SimpleNamespace, gap: str) -> None:
    Jurisdiction.objects.update(time_zone="America/Hermosillo")
    name = f"Comisión de información; ñandúes, pingüinos{gap}y «órganos» \\ " + "áéíóú" * 20
    board, starts_at = world.board, datetime(2020, 7, 18, 19, 30, tzinfo=ZoneInfo("America/Hermosillo"))
    board.body = change_body(body=board.body, values={"name": name}, reason="Su nombre entero.", **world.who)
    session = worlds_calling.convened(board, AT, starts_at=starts_at, objective=name, venue=name)
    turns = rotate(board, AT).get_absolute_url().rstrip("/") + ".ics"
    desk = reverse("portal:calendar_ics", args=[open_calendar(officer=world.liaison, actor=world.liaison, at=AT)])

    with clock.frozen(AT):
        urls = ("/nl/sesiones.ics", board.body.address("body_calendar"), session.address("session_calendar"), desk)
        events = [read_calendar(Client().get(url).content).events[-1] for url in urls]
        written = Client().get(turns).content
    events.append(read_invitation(deliver(AT)["suplente@nl.example"])[1])

    assert (session.on, session.hour) == (date(2020, 7, 18), "19:30")
    for event in events:
        assert (event["uid"], event["location"]) == (session.urn, name)
        assert event.start == datetime(2020, 7, 19, 2, 30, tzinfo=UTC)
        assert name in event["summary"]
    assert [one["description"].startswith(name) for one in read_calendar(written).events] == [True] * 3
    assert r"información\; ñandúes\, pingüinos y" in written.replace(b"\r\n ", b"").decode().split("BEGIN:VEVENT")[0]


def test_a_calendar_is_valid_before_the_first_call(world: SimpleNamespace) -> None:
    assert read_calendar(Client().get(world.board.body.address("body_calendar")).content).events == []


@pytest.mark.postgres
def test_the_review_of_a_call_shows_all_that_becomes_public(world: SimpleNamespace) -> None:
    session = worlds_calling.drafted(world.board, AT, objective="Cerrar el año")
    worlds_calling.lettered(world.board, session, AT, "Informe anual")
    actions.add_paper(session=session, item=None, title="Anexo suelto", url="/nl/sesiones/", **world.who)

    with clock.frozen(AT):
        page = browser(world.coordination).get(session.address("call_session")).text

    assert [words for words in ("Cerrar el año", "Informe anual", "Anexo suelto") if words not in page] == []


@pytest.mark.slow
def test_the_page_of_a_session_leads_once_to_its_console(world: SimpleNamespace) -> None:
    session = worlds_calling.convened(world.board, AT)

    with clock.frozen(AT):
        page = browser(world.coordination).get(session.get_absolute_url()).text

    assert [page.count(f'href="{session.address(name)}"') for name in ("console", "cancel_session")] == [1, 1]


def test_a_letter_without_a_date_is_offered_as_a_paper(world: SimpleNamespace) -> None:
    session, letter = worlds_calling.drafted(world.board, AT), worlds_letters.registered(world, AT, dated_on=None)

    assert letter.number in browser(world.coordination).get(session.address("add_paper")).text


@pytest.mark.slow
def test_a_move_says_the_day_that_was_and_a_cancelled_paper_calls_nobody(world: SimpleNamespace) -> None:
    session = worlds_calling.convened(world.board, AT)
    deliver(AT)

    def printed() -> str:
        return " ".join(" ".join(read_pages(BytesIO(Client().get(session.address("call_pdf")).content))).split())

    actions.change_session(session=session, values={"starts_at": SATURDAY}, reason="No hay sala", **world.who)
    assert "empezar el 23 de enero de 2020 a las 12" in deliver(AT)["suplente@nl.example"].body
    assert all(words in printed() for words in ("se les convoca", "Atentamente", "10:00 horas, tiempo de Nuevo León"))
    actions.WORKFLOW.withdraw(item=session, reason="Contingencia", **world.who)
    assert [words in printed() for words in ("se canceló", "se les convoca", "Atentamente")] == [True, False, False]


@pytest.mark.slow
@pytest.mark.postgres
def test_the_accessibility_of_the_venue_reaches_page_mail_and_paper(world: SimpleNamespace) -> None:
    ramps = "Rampa y lengua de señas"
    session = worlds_calling.convened(world.board, AT, accessibility=ramps)

    with clock.frozen(AT):
        assert ramps in Client().get(session.get_absolute_url()).text
        assert "rampaylenguadese" in read_letters(Client().get(session.address("call_pdf")).content)
        assert ramps in browser(world.coordination).get(world.board.body.address("draft_session")).text
    assert ramps in deliver(AT)["suplente@nl.example"].body
    assert queries.call_document(session)["accessibility"] == ramps
    assert "accessibility" not in queries.call_document(worlds_calling.drafted(world.board, AT))
