"""Syllables, words, sentences and the two figures."""

from __future__ import annotations

import tomllib
import unicodedata
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio import plain
from tequio.plain.measuring import FERNANDEZ_HUERTA, INFLESZ, Measure, Score, grade_figure
from tequio.plain.ourselves import list_messages, measure_messages
from tequio.plain.sentences import split_sentences
from tequio.plain.syllables import split_syllables
from tests.chance import tries

HERE = Path(__file__).parent
WORDS = [word for line in (HERE / "words.txt").read_text("utf-8").splitlines() for word in line.split("#")[0].split()]
TEXTS = tomllib.loads((HERE / "texts.toml").read_text("utf-8"))
WAYS = {
    "as it is": str,
    "in capitals": str.upper,
    "decomposed": lambda text: unicodedata.normalize("NFD", text),
}


@pytest.mark.parametrize("way", WAYS)
def test_five_hundred_words_are_divided_as_labelled(way: str) -> None:
    found = ["-".join(split_syllables(WAYS[way](word.replace("-", "")))) for word in WORDS]

    assert len(set(WORDS)) == 500
    assert found == [unicodedata.normalize("NFC", WAYS[way](word)) for word in WORDS]


@pytest.mark.parametrize("labelled", TEXTS.values(), ids=TEXTS)
def test_ten_texts_are_counted_as_labelled(labelled: dict[str, Any]) -> None:
    text, divided = labelled["text"], labelled["divided"]

    found = [" ".join("-".join(split_syllables(one.text)) for one in each.words) for each in split_sentences(text)]

    assert len(TEXTS) == 10
    assert found == divided.splitlines()
    for same in (text, unicodedata.normalize("NFD", text), text.replace("\n", "\r\n"), text.replace(" ", "\u00a0")):
        assert plain.measure(same) == Measure(*labelled["counts"])


@pytest.mark.parametrize(
    "divided",
    [
        "Lo dice el art. 5 de la ley. |Vale desde hoy.",
        "Lo dice la fracc. IV del cap. II de la ley.",
        "Dijo que no. |Luego se fue.",
        "no hay agua. |tampoco hay luz.",
        "Mira el anexo B. |El resto sobra.",
        "Vino Fulano B. Mengano.",
        "Trae pan, leche, etc. y vuelve.",
        "Subió 3.5 puntos en 2030. |Bajó después.",
        "Dijo: “Ya voy.” |Y no vino.",
        "Nombre\t|Cargo\t|fecha de alta",
        "agua\n|luz\n|drenaje",
        "Un título bastante largo y sin punto final\n|Aquí empieza el texto",
        "Un renglón bastante largo que no termina\r\naquí sino después.",
        "Un párrafo que termina en la palabra de\n\n|otro párrafo",
    ],
)
def test_a_sentence_ends_where_a_reader_ends_it(divided: str) -> None:
    text = divided.replace("|", "")

    assert [text[one.start : one.end] for one in split_sentences(text)] == [one.strip() for one in divided.split("|")]


def test_the_figures_follow_their_formulas() -> None:
    found = Measure(words=100, syllables=200, sentences=5)

    assert found.inflesz == Score(62.2, "average")  # 206.835 - 124.6 - 20
    assert found.fernandez_huerta == Score(66.4, "average")  # 206.84 - 120 - 20.4
    assert Measure(100, 200, 10).fernandez_huerta == Score(76.6, "somewhat easy")  # shorter sentences are easier


def test_a_grade_begins_at_its_figure_and_the_scales_end() -> None:
    grades = [grade_figure(one, INFLESZ).grade for one in (39.9, 40, 54.9, 54.96, 65, 80)]

    assert grades == ["very hard", "somewhat hard", "somewhat hard", "average", "fairly easy", "very easy"]
    assert [grade_figure(one, FERNANDEZ_HUERTA) for one in (-9, 120)] == [
        Score(0, "very hard"),
        Score(100, "very easy"),
    ]


@pytest.mark.parametrize("text", ["", " \n", "12 34.5 %", "casa " * 29])
def test_too_short_a_text_gets_no_figure(text: str) -> None:
    assert (plain.measure(text).inflesz, plain.measure(text).fernandez_huerta) == (None, None)
    assert plain.measure(text + "casa " * 30).inflesz


@pytest.mark.slow
@tries(200)
@given(st.text("aeiouáéíóúüyhqgctlrsxñ", min_size=1, max_size=14))
def test_syllables_keep_every_letter_and_none_is_empty(word: str) -> None:
    found = split_syllables(word)

    assert "".join(found) == word
    assert all(found)
    assert [one.upper() for one in found] == split_syllables(unicodedata.normalize("NFD", word.upper()))


@pytest.mark.slow
@tries(100)
@given(st.text(max_size=60), st.text(max_size=60))
def test_paragraphs_add_up(one: str, other: str) -> None:
    first, second, both = map(plain.measure, (one, other, f"{one}\n\n{other}"))

    assert both == Measure(
        first.words + second.words, first.syllables + second.syllables, first.sentences + second.sentences
    )
    assert both.syllables >= both.words >= both.sentences


@pytest.mark.slow
def test_the_site_s_own_spanish_stays_fairly_easy() -> None:
    count, whole = measure_messages()

    assert count > 5000
    assert whole.inflesz.value >= 65


@pytest.mark.slow
def test_the_site_says_no_sentence_of_more_than_45_words() -> None:
    assert [one for one in list_messages() if any(mark.kind == "long" for mark in plain.mark(one, longest=45))] == []
