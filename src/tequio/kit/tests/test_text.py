"""Texts are counted and sorted as people do."""

from __future__ import annotations

import unicodedata

import pytest

from tequio.kit import text
from tequio.kit.text import list_words


@pytest.mark.parametrize(
    ("given", "count"),
    [("", 0), ("año", 3), ("an\u0303o", 3), ("a\r\nb", 3), ("a\rb\nc", 5), ("👩🏽", 2), (" a ", 3)],
)
def test_a_text_is_counted_in_code_points_of_its_composed_form(given: str, count: int) -> None:
    assert text.length(given) == count


def test_a_tidy_text_has_one_kind_of_line_break_and_no_blank_edges() -> None:
    assert text.tidy("  an\u0303o\r\ndos\rtres \n") == "año\ndos\ntres"


def test_targets_sort_as_their_numbers_do() -> None:
    assert sorted(["16.b", "16.10", "5.b", "16.8", "16", "5.a", "11.a"], key=text.natural) == [
        "5.a",
        "5.b",
        "11.a",
        "16",
        "16.8",
        "16.10",
        "16.b",
    ]


@pytest.mark.parametrize("other", ["secretaria  de  cultura", "SECRETARÍA DE CULTURA", " Secretari\u0301a de Cultura "])
def test_names_are_compared_without_accents_case_or_doubled_spaces(other: str) -> None:
    assert text.fold(other) == text.fold("Secretaría de Cultura")


def test_different_names_stay_different() -> None:
    assert text.fold("Secretaría de Cultura") != text.fold("Secretaría de Agricultura")


@pytest.mark.parametrize("accents", ["\u0301\u0323", "\u0f73", "\U0001d165\u0334"])
def test_a_heap_of_accents_is_cut_before_it_is_sorted_and_still_counts_as_long(accents: str) -> None:
    heap = f"q{accents * 2000} año"

    assert text.tidy(heap) == unicodedata.normalize("NFC", f"{heap[: 1 + text.MOST_ACCENTS]} año")
    assert text.tidy(heap.replace(accents, f"{accents}\x00")) == text.tidy(heap)
    assert text.length(heap) >= len(heap)
    assert text.fold(heap) == "q ano"


def test_what_only_looks_like_a_heap_stays_whole() -> None:
    for whole in ("—" * 99, "❤️" * 99, "─\u0301" * 99, "Vie\u0302\u0323t " * 99):
        assert text.normalize("NFC", whole) == unicodedata.normalize("NFC", whole)
    assert len(text.normalize("NFKD", "a" + "\uff9e\u0334" * 99)) == 1 + text.MOST_ACCENTS


def test_a_list_has_a_space_after_each_comma() -> None:
    assert [list_words("abc"[:n], "y") for n in (1, 2, 3)] == ["a", "a y b", "a, b y c"]
    assert [list_words(["a", one], "y")[2] for one in ("Iturbide", "Hidalgo", "índice", "hielo")] == list("eeey")
