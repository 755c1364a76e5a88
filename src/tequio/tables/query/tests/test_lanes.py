"""On a web server, the sandbox…"""

from __future__ import annotations

import os

import duckdb
import pytest

from tequio.tables.query import gate
from tequio.tables.query.lanes import HEAVY, MOST_ROWS, SPENT, Lanes, Seats
from tequio.tables.query.refused import Refused
from tequio.tables.query.tests import versions


def try_seat(seats, visitor):
    try:
        with seats.take(visitor):
            return "seated"
    except Refused as no:
        return no.code


def test_seats_each_visitor_once_and_lets_nobody_wait():
    seats = Seats(2)
    with seats.take("a"):
        assert try_seat(seats, "a") == "busy"
        with seats.take("b"):
            assert try_seat(seats, "c") == "busy"
        assert try_seat(seats, "c") == "seated"


def test_leaves_one_seat_to_all_who_took_long_and_forgives_them_in_time():
    clock = [0.0]
    seats = Seats(2, lambda: clock[0])
    for visitor, seconds in (("worst", 2 * SPENT), ("a", 3 * HEAVY), ("b", 3 * HEAVY)):
        with seats.take(visitor):
            clock[0] += seconds

    with seats.take("a"):
        assert [try_seat(seats, one) for one in ("worst", "b", "new")] == ["spent", "busy", "seated"]
    clock[0] += 8 * SPENT
    assert try_seat(seats, "worst") == "seated"


@pytest.mark.slow
def test_starts_when_asked_keeps_a_lane_for_what_is_published_and_forgets_what_is_erased(tmp_path):
    lanes, path, many = Lanes(1), str(versions.make(tmp_path)), "FROM range(20000)"
    assert lanes._strangers.sandbox is lanes._reviewed.sandbox is None

    first = lanes.ask_as_stranger(path, many, "a")
    with lanes.seats.take("b"):
        assert lanes.ask_as_stranger(path, many, "c") is first
        assert lanes.ask_reviewed(path, "SELECT DISTINCT unnest([3, NULL, 1])").rows == ((1,), (3,), (None,))

    assert (len(first.rows), first.is_cut) == (MOST_ROWS, True)
    with lanes._strangers.sandbox as strangers, lanes._reviewed.sandbox as reviewed:
        children = [*strangers._pool.idle, *reviewed._pool.idle]
        nice = [os.getpriority(os.PRIO_PROCESS, one._process.pid) for one in children]
        assert nice == [min(19, os.nice(0) + 10), os.nice(0)]
        os.remove(path)
        lanes.forget_removed()
        assert all(one.is_spent for one in children)
        with pytest.raises(Refused, match="cannot be opened"):
            lanes.ask_as_stranger(path, many, "a")


def test_refuses_the_clock_and_chance_which_the_command_line_may_ask():
    asked = (
        "SELECT CURRENT_DATE",
        "SELECT age(fecha) FROM data",
        "FROM data USING SAMPLE 1",
        "FROM data TABLESAMPLE 1",
    )
    with duckdb.connect() as parser:
        for sql in asked:
            gate.judge(sql, tables=["data"], parser=parser)
        for sql in (*asked, "SELECT now()", "FROM data ORDER BY random()"):
            with pytest.raises(Refused, match="must last"):
                gate.judge(sql, tables=["data"], parser=parser, must_last=True)
