"""Attendance follows from the floor; a seat that misses too many is told; a body is valid Popolo."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from django.core import mail
from django.test import Client
from jsonschema import Draft3Validator, FormatChecker
from referencing import Registry
from referencing.jsonschema import DRAFT3

from tequio.forum import actions as bodies
from tequio.forum.floor import actions as floor
from tequio.forum.ledger import actions, queries
from tequio.forum.sessions.queries import waiting_matters
from tequio.forum.tests import worlds, worlds_bodies, worlds_floor
from tequio.jobs.worker import drain
from tequio.kit import clock
from tequio.kit.policy import Refused
from tequio.people.tests.kept import kept
from tests.programs import find_reference

AT = datetime(2024, 6, 24, 18, tzinfo=UTC)
DAY = timedelta(days=1)
pytestmark = pytest.mark.django_db
CLASSES = ("organization", "post", "person", "membership", "event", "motion", "vote_event", "speech")


@kept
def _build(at: datetime) -> SimpleNamespace:
    made = worlds.nuevo_leon(at)
    made.board = worlds_bodies.coalition(made, at, most_absences=2, after_absences="Se pide otra designación.")
    return made


@pytest.fixture
def world() -> Iterator[SimpleNamespace]:
    made = _build(AT)
    made.seat, made.who = made.board.seats[2], {"actor": made.coordination, "at": AT}
    with clock.frozen(AT + 20 * DAY):
        yield made


def hold_with_substitute(world: SimpleNamespace, at: datetime, *, is_accredited: bool) -> Any:
    """Hold a session to which the third seat sends somebody whom a letter names."""
    named = worlds_bodies.nominate(world, world.seat, at, f"V/{at.day}", name="Persona Tres", sex="women")
    session = worlds_floor.opened(world.board, at, present=2)
    noting = worlds_floor.noting(world.board, session, at)
    came = floor.note_arrival(holder=named, **noting).attendee
    if is_accredited:
        floor.accredit_substitute(holder=named, vote=worlds_floor.voted(world.board, session, at), **noting)
        floor.keep_intervention(attendee=came, text="Pide datos por colonia.", **noting)
        ballots = dict(zip((one.public_id for one in world.board.seats), ("yes", "abstain", "no"), strict=True))
        aloud = floor.open_vote(question="En voz alta", method="roll-call", **noting).vote
        floor.close_vote(vote=aloud, ballots=ballots, **noting)
        secret = floor.open_vote(question="En secreto", method="secret", **noting).vote
        floor.close_vote(vote=secret, totals={"yes": 2, "no": 1}, **noting)
    floor.close_session(**noting)
    return session


def notices() -> list[Any]:
    mail.outbox.clear()
    drain()
    return [one for one in mail.outbox if "Se pide otra designación." in one.body]


@pytest.mark.slow
@pytest.mark.postgres
def test_each_session_says_who_filled_the_seat(world: SimpleNamespace) -> None:
    whole = worlds_floor.held(world.board, AT, present=3)
    missed = worlds_floor.held(world.board, AT + DAY, present=2)
    hold_with_substitute(world, AT + 2 * DAY, is_accredited=False)
    hold_with_substitute(world, AT + 3 * DAY, is_accredited=True)
    worlds_floor.opened(world.board, AT + 4 * DAY, present=2)
    late = bodies.add_seat(
        body=world.board.body, values={"label": "N", "sector": "media"}, **world.who | {"at": AT + 5 * DAY}
    )
    keeper = Client()
    keeper.force_login(world.coordination.user)
    address = f"{world.seat.get_absolute_url()}faltas/{missed.public_id}/"
    assert address in keeper.get(world.board.body.address("attendance")).content.decode()

    keeper.post(address, {"reason": "=Asamblea"})

    rows = csv.DictReader(
        Client().get("/nl/asistencia.csv", {"text": "vecinas"}).content.decode("utf-8-sig").splitlines()
    )
    told = [(one["presence"], one["reason"]) for one in rows]
    assert told == [("substitute", ""), ("absent", ""), ("excused", "'=Asamblea"), ("titular", "")]
    assert (queries.read_roll(world.seat).attended, queries.read_roll(late).marks) == (2, [])
    with pytest.raises(Refused):
        actions.justify_absence(session=whole, seat=world.seat, reason="Vino.", **world.who)
    keeper.post(address, {"reason": ""})
    assert b"Asamblea" not in Client().get("/nl/asistencia/").content


@pytest.mark.slow
def test_a_seat_is_told_once_for_each_run_of_absences_and_not_of_justified_ones(world: SimpleNamespace) -> None:
    told = []
    for n in range(6):
        session = worlds_floor.held(world.board, AT + n * DAY, present=2)
        if n == 0:
            actions.justify_absence(session=session, seat=world.seat, reason="Asamblea.", **world.who)
        told.append([one.to for one in notices()])

    assert told == [[], [], [["osc@nl.example"]], [], [["osc@nl.example"]], []]
    actions.notice_absences(seat=world.seat, **world.who)
    assert notices() == []
    assert "28 de junio de 2024." in Client().get(world.board.body.address("attendance")).content.decode()


@pytest.mark.slow
@pytest.mark.postgres
def test_a_session_without_quorum_counts_and_a_vacant_seat_misses_nothing(world: SimpleNamespace) -> None:
    bodies.vacate_seat(holder=world.board.titulars[2], reason="Renunció.", **world.who)
    for n in (1, 2):
        floor.declare_not_held(
            **worlds_floor.noting(world.board, worlds.called(world.board, AT + n * DAY), AT + n * DAY)
        )

    assert [one.presence for one in queries.read_roll(world.seat).marks] == ["vacant", "vacant"]
    page = Client().get(world.seat.body.address("attendance")).text
    assert (page.count("Asistió a 0 de 2"), page.count("Sesiones con el cargo vacante: 2")) == (
        len(world.board.seats) - 1,
        1,
    )
    assert queries.read_roll(world.seat).share is None
    assert sorted(one.to[0] for one in notices()) == ["enlace@nl.example", "otro.enlace@nl.example"]


def test_a_nomination_waits_for_the_next_agenda_and_a_called_session_keeps_the_body(world: SimpleNamespace) -> None:
    named = worlds_bodies.nominate(world, world.seat, AT)

    def waiting() -> list[str]:
        return [
            one.text for answer in waiting_matters.ask(world.board.body, AT) for one in answer if one.urn == named.urn
        ]

    assert ["SC/12/2023" in one for one in waiting()] == [True]
    bodies.withdraw_nomination(holder=named, reason="Errata.", **world.who)
    assert waiting() == []
    session = worlds.called(world.board, AT + DAY)
    with pytest.raises(Refused) as refused:
        bodies.dissolve_body(body=world.board.body, reason="Terminó.", **world.who)
    assert str(refused.value).count(session.name) == 1


@pytest.fixture
def popolo(world: SimpleNamespace) -> Any:
    hold_with_substitute(world, AT, is_accredited=True)
    return Client().get(world.board.body.address("popolo")).json()


def test_popolo_tells_who_voted_how_only_where_it_was_said_aloud(world: SimpleNamespace, popolo: Any) -> None:
    _accreditation, aloud, secret = popolo["vote_events"]
    named = {one["id"]: one["name"] for one in popolo["persons"]}

    voted = [(named[one["voter_id"]], one["option"]) for one in aloud["votes"]]
    assert voted == [("Titular 1", "yes"), ("Titular 2", "abstain"), ("Suplente por V/24", "no")]
    assert (aloud["result"], secret["result"], secret["votes"]) == ("fail", "pass", [])
    assert [one["value"] for one in secret["counts"]] == [2, 1, 0, 0]
    assert [named[one["creator_id"]] for one in popolo["speeches"]] == ["Suplente por V/24"]
    assert "Persona Tres" not in json.dumps(popolo)
    things = [one for listed in popolo.values() for one in listed]
    cited = {value for one in things for name, value in one.items() if name.endswith("_id") and value}
    assert cited <= {one["id"] for one in things}


@pytest.mark.slow
def test_popolo_is_valid_by_the_schemas_of_the_standard(popolo: Any) -> None:
    schemas = {one.stem: json.loads(one.read_bytes()) for one in find_reference("schemas", "popolo").glob("*.json")}
    registry = Registry().with_resources((one["id"], DRAFT3.create_resource(one)) for one in schemas.values())

    for name, things in zip(CLASSES, popolo.values(), strict=True):
        judge = Draft3Validator(schemas[name], registry=registry, format_checker=FormatChecker())
        assert things, name
        assert [error.message for one in things for error in judge.iter_errors(one)] == []
        assert {field for one in things for field in one} <= set(schemas[name]["properties"])
    assert not Draft3Validator(schemas["vote_event"], registry=registry).is_valid({"counts": [{"option": "yes"}]})
