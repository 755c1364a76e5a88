"""A question that cannot be answered is refused with its reason."""

from __future__ import annotations

import base64
import socket
from collections.abc import Callable
from pathlib import Path
from unittest.mock import Mock

import duckdb
import pytest

from tequio.tables.query import frames, gate, lanes, writing
from tequio.tables.query.question import Filter, Measure, Question
from tequio.tables.query.refused import Refused
from tequio.tables.query.sandbox import Answer, Sandbox
from tequio.tables.query.serving import Serving
from tequio.tables.query.tests import versions


def why_not(ask: Callable[..., object], *given: object, **named: object) -> str:
    with pytest.raises(Refused) as raised:
        ask(*given, **named)
    return raised.value.code


def test_sql_with_too_many_groupings_or_a_part_that_is_not_on_the_list() -> None:
    with duckdb.connect() as parser:
        gate.judge("SELECT 1 FROM data GROUP BY CUBE (a, b, c, d, e, f)", tables=["data"], parser=parser)
        for sql, code in (
            ("SELECT 1 FROM data GROUP BY CUBE (a, b, c, d, e, f, g)", "sql-too-many-parts"),
            ("SELECT DEFAULT", "sql-part"),
            ("WITH gone AS (DELETE FROM data RETURNING *) FROM gone", "sql-part"),
            ("SELECT list_aggregate([1], 'sum')", "sql-function"),
            ("SELECT 1" + "+1" * 600, "sql-too-deep"),
        ):
            assert why_not(gate.judge, sql, tables=["data"], parser=parser, must_last=True) == code, sql


def test_a_page_that_was_made_up_a_truth_for_a_number_and_a_sum_beyond_every_number(tmp_path: Path) -> None:
    path = versions.make(tmp_path, query=f"SELECT {10**38}::HUGEINT AS monto FROM range(3)")
    with Serving() as serving:
        mark = base64.urlsafe_b64decode(serving.answer(path, Question(size=1)).after)
        for row in (3, 1 << 63):
            after = base64.urlsafe_b64encode(row.to_bytes(8) + mark[8:]).decode()
            assert why_not(serving.answer, path, Question(size=1, after=after)) == "question-page"
        assert why_not(serving.answer, path, Question(filters=(Filter("monto", "eq", (True,)),))) == "question-number"
        assert why_not(serving.answer, path, Question(measures=(Measure("sum", "monto"),))) == "no-answer"
    assert why_not(writing.encode_json, [float("inf")]) == "no-answer"


@pytest.mark.slow
def test_a_question_that_needs_more_memory_than_there_is(tmp_path: Path) -> None:
    path = versions.make(tmp_path, query="SELECT range AS folio FROM range(300000)")
    with Serving(memory=2_000_000) as serving:
        assert why_not(serving.answer, path, Question(measures=(Measure("distinct", "folio"),))) == "too-big"


def test_a_published_question_that_is_too_wide_took_too_much_or_finds_no_turn(monkeypatch: pytest.MonkeyPatch) -> None:
    wide = Answer(("a",) * 101, ("INTEGER",) * 101, ())
    ask = Mock(side_effect=[wide, Refused("too-big")])
    monkeypatch.setattr(lanes, "Sandbox", lambda **_bounds: Mock(ask=ask))
    monkeypatch.setattr(lanes, "_PATIENCE", 0)
    both = lanes.Lanes(1)

    assert [why_not(both.ask_reviewed, "v", "FROM data") for _each in range(3)] == ["too-wide", "too-big", "too-big"]
    assert ask.call_count == 2  # what took too much is not tried again at once
    with both._turn:
        assert why_not(both.ask_reviewed, "v", "FROM data") == "busy"


def test_a_process_that_does_not_listen_is_gone_or_sends_no_value() -> None:
    ours, theirs = socket.socketpair()
    with ours, theirs:
        ours.settimeout(0.001)
        with pytest.raises(frames.Late):
            frames.send(ours, bytes(8_000_000))
        with pytest.raises(frames.Late):
            frames.receive(ours, most=10, until=0)
        theirs.close()
        with pytest.raises(frames.Broken):
            frames.receive(ours, most=10)
        with pytest.raises(frames.Broken):
            frames.send(ours, b"{}")
    with pytest.raises(frames.Broken):
        frames.value({"date": "2024-01-31", "decimal": "1"})


def test_a_question_that_comes_while_the_server_stops(tmp_path: Path) -> None:
    sandbox = Sandbox()
    sandbox.close()
    assert why_not(sandbox.ask, versions.make(tmp_path, query="SELECT 1 AS monto"), "FROM data") == "busy"
