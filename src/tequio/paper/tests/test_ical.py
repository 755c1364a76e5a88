"""A calendar…"""

from __future__ import annotations

from datetime import UTC, datetime

from tequio.paper import ical


def test_says_how_often_to_ask_again_as_a_duration() -> None:
    lines = ical.ics([], name="Hitos", at=datetime(2023, 6, 12, tzinfo=UTC)).decode().splitlines()

    assert "REFRESH-INTERVAL;VALUE=DURATION:PT6H" in lines
    assert [one.rpartition(":")[2] for one in lines if one.startswith("X-PUBLISHED-TTL")] == ["PT6H"]
