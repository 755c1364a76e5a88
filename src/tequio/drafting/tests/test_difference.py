"""Which paragraph is which, which words changed, and where a quoted passage went."""

from __future__ import annotations

from dataclasses import replace
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.drafting import difference
from tequio.drafting.difference import ADDED, CARRIED, CHANGED, EDITED, ORPHANED, REMOVED, SAME, Place, Trail
from tequio.drafting.vocab import Line
from tests.chance import dice, tries

OPEN = "Cada institución publica sus datos en formatos abiertos y los actualiza cada trimestre."
ASK = "Cualquier persona puede pedir un conjunto nuevo."
TALK = "El enlace de transparencia convoca una reunión con quienes usan la información."
COST = "Ningún trámite tiene costo para quien lo solicita."


def anchored(*texts: str) -> list[Line]:
    return [Line("text", text, "abcdefghij"[at]) for at, text in enumerate(texts)]


def aligned(old: list[Line], *texts: str) -> list[Line]:
    found = difference.align(old, [Line("text", text) for text in texts])
    return [replace(line, anchor=line.anchor or str(at)) for at, line in enumerate(found)]


@pytest.mark.parametrize(
    ("old", "new", "anchors"),
    [
        ((OPEN, ASK, TALK), (TALK, OPEN, ASK), "cab"),
        ((OPEN, ASK, TALK), (TALK.replace("una reunión", "dos mesas"), OPEN.upper(), COST), "ca2"),
        ((OPEN, ASK, TALK), (OPEN, COST, TALK), "a1c"),
        ((f"{ASK} {OPEN}", TALK), (ASK, OPEN, TALK), "0ab"),
        ((ASK, OPEN, TALK), (f"{ASK} {OPEN}", TALK), "bc"),
        ((OPEN, "Ejemplo", ASK, "Ejemplo", TALK, "Ejemplo"), (TALK, "Ejemplo", OPEN, "Ejemplo"), "efab"),
        ((OPEN, "Ejemplo", TALK, "Ejemplo"), (TALK + " Hoy.", "Ejemplo"), "cd"),
        (("Sí", "Sí"), ("Sí", "Sí", "Sí"), "ab2"),
        ((), (OPEN,), "0"),
        ((OPEN,), (), ""),
    ],
    ids=["moved", "edited", "replaced", "split", "merged", "repeated", "repeated-by-edit", "same", "first", "none"],
)
def test_anchors_follow_their_paragraphs(old: tuple[str, ...], new: tuple[str, ...], anchors: str) -> None:
    assert "".join(line.anchor for line in aligned(anchored(*old), *new)) == anchors


def test_an_anchor_that_is_given_wins_once() -> None:
    new = [Line("text", OPEN), Line("text", COST, "a"), Line("text", ASK, "a"), Line("text", TALK, "z")]

    assert [line.anchor for line in difference.align(anchored(OPEN, ASK), new)] == ["", "a", "b", "z"]


def test_a_heading_that_is_renamed_in_place_stays_itself() -> None:
    old = [Line("heading", "Objetivo", "a"), Line("text", OPEN, "b")]

    assert difference.align(old, [Line("heading", "Para qué sirve"), Line("text", OPEN)])[0].anchor == "a"


def sentence(chance: Random, words: int = 3000) -> str:
    return " ".join(f"palabra{chance.randrange(words)}" for _ in range(14)) + "."


@pytest.mark.slow
@pytest.mark.parametrize("words", [60, 3000])
def test_a_long_text_edited_and_shuffled_keeps_its_anchors_without_weighing_every_pair(
    words: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    chance, weighed = dice(4), []
    old = [Line("text", sentence(chance, words), str(at)) for at in range(1500)]
    new = [replace(line, text="Además " + line.text.partition(" ")[2]) for line in old]
    chance.shuffle(new)
    likeness = difference._Words.likeness
    monkeypatch.setattr(difference._Words, "likeness", lambda *both: weighed.append(1) or likeness(*both))  # type: ignore[func-returns-value]

    assert difference.align(old, [replace(line, anchor="") for line in new]) == new
    assert len(weighed) < 12 * len(old)


def test_a_comparison_tells_moves_and_keeps_what_was_removed_where_it_stood() -> None:
    old = anchored(OPEN, ASK, TALK, "Ejemplo", "Fin")
    new = [old[4], old[0], replace(old[2], text=TALK + " Hoy."), old[3], Line("text", COST, "z")]

    assert [(one.line.anchor, one.kind, one.is_moved) for one in difference.compare(old, new)] == [
        ("e", SAME, True),
        ("a", SAME, False),
        ("b", REMOVED, False),
        ("c", CHANGED, False),
        ("d", SAME, False),
        ("z", ADDED, False),
    ]


def test_a_phrase_that_changed_reads_as_one_phrase() -> None:
    assert difference.compare_words("Publica cada mes de marzo.", "Publica un día de abril.") == [
        (SAME, "Publica"),
        (REMOVED, " cada mes de marzo"),
        (ADDED, " un día de abril"),
        (SAME, "."),
    ]


def test_a_very_long_paragraph_is_compared_by_sentences() -> None:
    middle = " ".join(sentence(Random(at)) for at in range(40))

    runs = difference.compare_words(f"Uno. {middle} Dos", f"Tres. {middle} Cuatro")

    assert [run.text for run in runs if run.kind != SAME] == ["Uno.", "Tres.", " Dos", " Cuatro"]


TEXTS = st.lists(st.sampled_from(["datos", "de", "país", " ", " ", "\t", "\n", ".", "¿", "<b>", "_"])).map("".join)


@pytest.mark.slow
@tries(200)
@given(TEXTS, TEXTS)
def test_a_difference_holds_both_texts_whole(old: str, new: str) -> None:
    runs = difference.compare_words(old, new)

    assert "".join(run.text for run in runs if run.kind != ADDED) == old
    assert "".join(run.text for run in runs if run.kind != REMOVED) == new


@pytest.mark.slow
@tries(100)
@given(st.lists(TEXTS, max_size=10), st.lists(TEXTS, max_size=10))
def test_aligning_changes_no_word_and_gives_no_anchor_twice(old: list[str], new: list[str]) -> None:
    found = aligned(anchored(*old), *new)

    assert [line.text for line in found] == new
    assert len({line.anchor for line in found}) == len(new)
    assert aligned(anchored(*old), *old) == anchored(*old)


@pytest.mark.parametrize(
    ("quote", "found"),
    [
        ("formatos abiertos", "formatos abiertos"),
        ("«cada  INSTITUCION»", "Cada institución"),
        ("cada trimestre.", "cada trimestre."),
        ("formato", ""),
        ("…", ""),
    ],
)
def test_a_quote_is_found_as_the_text_writes_it(quote: str, found: str) -> None:
    assert difference.find_quote(quote, OPEN) == found


@pytest.mark.parametrize(
    ("new", "quote", "place"),
    [
        ((TALK, f"{ASK} {OPEN}"), "", Place(CARRIED, "a")),
        ((f"{ASK} {OPEN} Hoy.", TALK), "", Place(EDITED, "a")),
        ((f"{ASK} {OPEN} Hoy.", TALK), "cada trimestre", Place(CARRIED, "a")),
        ((f"{ASK} {OPEN}".replace("trimestre", "mes"), TALK), "cada trimestre", Place(EDITED, "a")),
        ((ASK, OPEN, TALK), "conjunto nuevo", Place(CARRIED, "0")),
        ((f"{TALK} {COST} {TALK[::-1]} {ASK} {OPEN}",), "", Place(EDITED, "a")),
        ((TALK, "Un conjunto nuevo cuesta mucho dinero al erario."), "conjunto nuevo", Place(ORPHANED)),
    ],
    ids=["moved", "grown", "words-stay", "words-rewritten", "split-off", "merged", "removed"],
)
def test_a_passage_is_followed(new: tuple[str, ...], quote: str, place: Place) -> None:
    old = anchored(f"{ASK} {OPEN}", TALK)

    assert Trail(old, aligned(old, *new)).follow("a", quote) == place


def test_a_paragraph_that_went_whole_into_another_is_carried_there() -> None:
    old = anchored(ASK, OPEN)

    assert Trail(old, aligned(old, f"{OPEN} {ASK}")).follow("a") == Place(CARRIED, "b")


@pytest.mark.parametrize(
    ("old", "new", "anchors"),
    [
        (("agua pozo", ASK), (ASK, "agua lago"), "ba"),
        (("agua pozo", ASK), (ASK, "agua lago presa"), "b1"),
        (("1 2 3 4 5",), ("1 6 7 8 9",), "a"),
        (("1 2 3 4 5",), ("1 6 7 8 9 10",), "0"),
        (("1 2 3 4 5", ASK), (ASK, f"1 2 3 4 {OPEN}"), "ba"),
        (("1 2 3 4 5", ASK), (ASK, f"1 2 3 {OPEN}"), "b1"),
        (("1 2 3", ASK), (ASK, f"1 2 3 {OPEN}"), "ba"),
        (("1 2", ASK), (ASK, f"1 2 {OPEN}"), "b1"),
        ((ASK, "Sí"), ("Sí", ASK, "Sí"), "0ab"),
        ((ASK, "…", "…", COST), (OPEN, "…", "…", TALK), "0bc3"),
    ],
)
def test_a_paragraph_stays_itself_by_half_its_words_a_fifth_in_place_or_most_of_it_within_another(old, new, anchors):
    assert "".join(line.anchor for line in aligned(anchored(*old), *new)) == anchors


def test_a_style_counts_as_a_change_and_five_letters_between_two_changes_go_with_them():
    assert difference.align(anchored("Agua"), [Line("heading", "Luz")])[0].anchor == ""
    assert difference.compare(anchored("Agua"), [Line("heading", "Agua", "a")])[0].kind == CHANGED
    assert [len(difference.compare_words(f"a {word} b", f"c {word} d")) for word in ("agua", "aguas")] == [2, 5]
