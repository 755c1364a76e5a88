"""The marks of the editor, and joining what two people wrote at once."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.drafting.marks import read_marks, tidy_lines, write_marks, write_prose
from tequio.drafting.merging import Merged, merge_texts, take_fingerprints
from tequio.drafting.tests import worlds
from tequio.drafting.vocab import Line, Style
from tests.chance import tries

AWKWARD = [
    "#",
    "##",
    "-",
    "*",
    "•",
    "?",
    "1.",
    "2)",
    "a)",
    "|",
    "\\",
    "---",
    ":",
    " ",
    "\t",
    "\n",
    "\xa0",
    "\ufeff",
    "ñ",
    "**",
    "^[",
    "]",
    "[",
    "](https://example.org)",
    "^2^",
    "~",
    "###",
    "![a](b)",
]
WORDS = st.lists(st.sampled_from(AWKWARD) | st.text(max_size=2), max_size=7).map("".join)
LINES = st.lists(st.builds(Line, st.sampled_from(Style.values), WORDS), max_size=6)


@pytest.mark.slow
@tries(300)
@given(LINES)
def test_lines_that_are_written_and_read_again_lose_nothing(lines: list[Line]) -> None:
    kept = tidy_lines(lines)

    assert read_marks(write_marks(kept)) == kept
    assert read_marks(write_marks(kept).replace("\n", "\r\n")) == kept


@pytest.mark.slow
@tries(300)
@given(st.lists(WORDS, max_size=4).map("".join))
def test_what_was_typed_is_shown_again_so_that_saving_it_changes_nothing(typed: str) -> None:
    kept = read_marks(typed)

    assert read_marks(write_marks(kept)) == tidy_lines(kept) == kept


def test_a_guide_is_written_as_it_was_typed() -> None:
    lines = read_marks(worlds.TEXT)

    assert {one.style for one in lines} == set(Style.values) - {Style.MINOR, Style.PICTURE}
    assert write_marks(lines) == worlds.TEXT


@pytest.mark.parametrize(
    ("typed", "lines"),
    [
        ("\ufeff  #  Un   título \r\n\r\n\r\nTexto", [("heading", "Un título"), ("text", "Texto")]),
        ("•\tDe Word\n\uf0b7\tTambién\n* Y otro", [("item", "De Word"), ("item", "También"), ("item", "Y otro")]),
        ("1.\tUno\n1) Dos\n7. Tres", [("step", "Uno"), ("step", "Dos"), ("step", "Tres")]),
        ("5. Disposiciones\n2024. Un año", [("text", "5. Disposiciones"), ("text", "2024. Un año")]),
        ("IV.\tFracción\n\tCon sangría", [("text", "IV. Fracción"), ("text", "Con sangría")]),
        ("Etapa\tPlazo\nInicio\tUn mes", [("row", "Etapa\tPlazo"), ("row", "Inicio\tUn mes")]),
        ("|a|b\n|---|:-:|\n| | c \\| d |", [("row", "a\tb"), ("row", "\tc | d")]),
        ("#datos\n-5 grados\n\\\\red\\guías", [("text", "#datos"), ("text", "-5 grados"), ("text", "\\\\red\\guías")]),
        ("\\- No es lista", [("text", "- No es lista")]),
    ],
)
def test_what_people_paste_is_read_as_they_mean_it(typed: str, lines: list[tuple[str, str]]) -> None:
    assert read_marks(typed) == [Line(*one) for one in lines]


def merge_words(seen: str, saved: str, typed: str) -> tuple[str, str]:
    """Merge three texts in which each word is a paragraph."""
    before, theirs, mine = ([Line("text", word) for word in text.split()] for text in (seen, saved, typed))
    merged: Merged = merge_texts(take_fingerprints(before), theirs, mine)
    return " ".join(one.text for one in merged.lines), " ".join(one.text for one in merged.clashes)


@pytest.mark.parametrize(
    ("saved", "typed", "merged", "clashes"),
    [
        ("a b c", "c x", "c x", ""),
        ("A b c", "a B c", "A B c", ""),
        ("a c", "a b c d", "a c d", ""),
        ("a b c x", "a b c y", "a b c x y", ""),
        ("a B c", "a B c d", "a B c d", ""),
        ("a X c", "a Y c", "a X Y c", "X Y"),
        ("a c", "a Y c", "a Y c", "Y"),
    ],
)
def test_the_changes_of_two_are_joined(saved: str, typed: str, merged: str, clashes: str) -> None:
    assert merge_words("a b c", saved, typed) == (merged, clashes)


@pytest.mark.slow
@tries(200)
@given(*[st.lists(st.sampled_from("abcdefWXYZ"), max_size=9).map(" ".join)] * 2)
def test_nothing_that_either_of_two_wrote_is_lost(saved: str, typed: str) -> None:
    seen = "a b c d e f"

    merged = set(merge_words(seen, saved, typed)[0].split())

    assert merged & set("WXYZ") == set(saved + typed) & set("WXYZ")
    assert merged >= set(saved.split()) & set(typed.split())
    assert merge_words(seen, saved, seen)[0] == saved


def test_words_that_look_like_marks_stay_words_and_prose_has_no_titles_or_cells():
    lines = [Line("text", one) for one in ("| a", "# b", "1. c", "\\- d")]
    lines += [Line("step", "e"), Line("row", "f|g\th"), Line("step", "i")]
    assert read_marks(write_marks(lines)) == lines
    assert write_prose(read_marks("# a\n## b\nc\n- d\n| e |")) == "c\n\nd"
