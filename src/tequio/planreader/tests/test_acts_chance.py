"""Acts written by chance are read back, and acts torn by chance break nothing."""

from __future__ import annotations

from contextlib import suppress
from datetime import date, time
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.kit.ordinal import write_ordinal, write_roman
from tequio.planreader.acts.reading import read_act
from tequio.planreader.acts.source import NoAct
from tequio.planreader.tests.documents import ACTS
from tests.chance import tries

pytestmark = pytest.mark.slow

MONTHS = "enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre"
LABELS = (
    lambda n: f"{write_ordinal(n).upper()}.-",
    lambda n: f"**{write_ordinal(n).capitalize()}.** –",
    lambda n: f"{n}.",
    lambda n: f"{write_roman(n)})",
    lambda n: f"ACUERDO CT/02/{n:02}/2024:",
    lambda n: f"Acuerdo {write_ordinal(n)}.",
)
LINES = [line for text in ACTS.values() for line in text.split("\n")]
VOTES = st.none() | st.tuples(st.integers(5, 30), st.integers(0, 4))


@tries(80)
@given(
    st.dates(date(2001, 1, 1), date(2040, 1, 1)),
    st.integers(1, 89),
    st.integers(0, 59),
    st.lists(VOTES, min_size=1, max_size=25),
    st.sampled_from(LABELS),
    st.sampled_from((str, write_roman, write_ordinal)),
)
def test_what_is_written_is_read(day: date, number: int, minute: int, votes: list[Any], label: Any, nth: Any) -> None:
    told = (f"Se aprueba con {one[0]} votos a favor y {one[1]} en contra." if one else "Se informa." for one in votes)
    text = (
        f"Acta de la {nth(number)} sesión ordinaria del Comité",
        f"Siendo las 9:{minute:02} horas del {day.day} de {MONTHS.split()[day.month - 1]} de {day.year} hay quórum.",
        "Acuerdos:",
        *(f"{label(n)} {words}" for n, words in enumerate(told, 1)),
        "Se levanta la sesión a las trece horas.",
    )
    act: Any = read_act("\n".join(text).encode()).act

    assert (act.ordinal.number, act.day.on, act.opens.at, act.closes.at) == (number, day, time(9, minute), time(13))
    assert [one.voting and (one.voting.in_favour, one.voting.against) for one in act.agreements] == votes
    assert [(one.ordinal.number, one.text.place.first) for one in act.agreements] == [
        (n, n + 3) for n in range(1, len(votes) + 1)
    ]


@tries(150)
@given(st.sampled_from(sorted(ACTS)), st.data())
def test_a_torn_act_is_read_or_refused_and_no_word_is_invented(name: str, data: st.DataObject) -> None:
    lines = ACTS[name].split("\n")
    for _change in range(data.draw(st.integers(1, 12))):
        at, cut = data.draw(st.integers(0, len(lines) - 1)), data.draw(st.integers(0, 60))
        other = data.draw(st.sampled_from(LINES) | st.text(" \t.:;-1Iaé(*", max_size=8))
        lines[at] = lines[at][:cut] + other[data.draw(st.integers(0, 9)) :]
    with suppress(NoAct):
        reading = read_act("\n".join(lines).encode())
        assert all(1 <= one.place.first <= one.place.last <= len(lines) and one.sentence for one in reading.doubts)
        for one in reading.act.agreements:
            stood = "".join(lines[one.text.place.first - 1 : one.text.place.last])
            letters = iter(stood)
            assert all(letter in letters for letter in one.text.text if letter.isalnum())
