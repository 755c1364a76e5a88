"""Shaped text is read as it was meant, and written back as it was."""

from __future__ import annotations

import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import richtext
from tequio.paper.richtext import PictureLine, Run, parse_line, tidy_runs, write_runs
from tests.chance import tries

SITE = "https://datos.example/a"
PIECES = [*'ab12 *^~[]()\\#!",.ñ\t', "**", "^[", f"]({SITE})", f"({SITE})", "# ", "![a](b)"]
texts = st.lists(st.sampled_from(PIECES), max_size=6).map("".join)
lines = st.lists(st.sampled_from(PIECES), max_size=25).map("".join)
addresses = st.sampled_from(["", "", "", SITE, f"{SITE}_(b)*~c~", f"{SITE})( ]\\", "mailto:a@b.example", "data:,x"])
shaped = st.builds(Run, texts, st.booleans(), st.booleans(), st.sampled_from([0, 0, 0, 1, -1]), addresses)
runs = st.lists(shaped | shaped | st.builds(Run, footnote=st.lists(shaped, max_size=3).map(tuple)), max_size=6)


@pytest.mark.parametrize(
    ("line", "read"),
    [
        ("**Sí** y *no*", [Run("Sí", bold=True), Run(" y "), Run("no", italic=True)]),
        ("in***ter***ior", [Run("in"), Run("ter", bold=True, italic=True), Run("ior")]),
        ("*a **b** c*", [Run("a ", italic=True), Run("b", bold=True, italic=True), Run(" c", italic=True)]),
        ("m^2^ de CO~2~", [Run("m"), Run("2", shift=1), Run(" de CO"), Run("2", shift=-1)]),
        (f"**[la ley]({SITE}_(b))**", [Run("la ley", bold=True, address=f"{SITE}_(b)")]),
        ("Todos^[Salvo *uno* [sic]].", [Run("Todos"), Run(footnote=parse_line("Salvo *uno* [sic]")), Run(".")]),
        (r"\*a\*", [Run("*a*")]),
    ],
)
def test_each_shape_has_its_signs(line: str, read: list[Run]) -> None:
    assert list(parse_line(line)) == read
    assert write_runs(read) == line


@pytest.mark.parametrize(
    "prose",
    [
        "5 * 3 * 2 y 5*3*2",
        "~20 o ~30, de ~20-~30",
        "2^3 y 2^3+2^4",
        "[sic] (a) [1](2) ****",
        "a_b_c <b>x</b> &amp; `x`",
        "Monto*, plazo* (*) y (*)",
        r"C:\Datos\2024",
        "#1 del país",
        "[x](javascript:alert(1)) [y](//a.example) [z](https://)",
    ],
)
def test_ordinary_prose_stays_as_it_was_typed(prose: str) -> None:
    assert parse_line(prose) == (Run(prose),)
    assert richtext.escape_text(prose) == richtext.strip_markup(prose) == prose


@tries(300)
@given(runs)
def test_any_runs_come_back(some: list[Run]) -> None:
    line, tidy = write_runs(some), tidy_runs(some)
    assert parse_line(line) == tidy == tidy_runs(tidy)
    assert (richtext.split_heading(line)[0], richtext.parse_picture(line)) == (0, None)
    letters = [(one, run.bold, run.italic, run.shift) for run in some for one in run.text if one.strip()]
    assert [(one, run.bold, run.italic, run.shift) for run in tidy for one in run.text if one.strip()] == letters
    assert richtext.join_words(tidy) == richtext.join_words(some)


@tries(300)
@given(lines | st.text())
def test_any_line_is_read_and_any_line_can_be_kept_plain(line: str) -> None:
    assert parse_line(write_runs(parse_line(line))) == parse_line(line)
    assert richtext.strip_markup(richtext.escape_text(line)) == line


@tries(100)
@given(lines, lines)
def test_a_picture_keeps_its_text_and_its_credit(text: str, credit: str) -> None:
    picture = PictureLine(" ".join(text.split()), "7QK2", " ".join(credit.split()))
    assert richtext.list_pictures(f"Antes\n{richtext.write_picture(picture)}\nDespués") == [picture]


def test_a_picture_never_comes_from_an_address() -> None:
    assert richtext.parse_picture(f"![a]({SITE})") is None
    with pytest.raises(ValueError, match="https"):
        richtext.write_picture(PictureLine("a", SITE))


def test_headings_have_three_levels() -> None:
    assert [richtext.split_heading(f"{'#' * n} *A*")[0] for n in range(5)] == [0, 1, 2, 3, 0]
    assert richtext.split_heading(richtext.write_heading(5, "*A*")) == (3, "*A*")


def test_plain_text_loses_no_meaning() -> None:
    text = f'## Agua\n**10^3^** [litros]({SITE})^[Salvo en mayo]\n![Un pozo](7QK2 "Archivo")'
    assert richtext.strip_markup(text) == "Agua\n10³ litros (Salvo en mayo)\nUn pozo (Archivo)"


@pytest.mark.slow
@pytest.mark.parametrize("piece", ["[", "^[", "*a ", "^\\^", "](https://a(", "^[ ", "[a](https://a.example)"])
def test_a_hostile_line_is_read_at_once(piece: str) -> None:
    began = time.process_time()
    write_runs(parse_line(piece * 5_000 + "]" * 5_000))
    assert time.process_time() - began < 5


def test_a_footnote_that_was_left_empty_is_not_shown() -> None:
    assert parse_line("Regla^[] y otra^[ ].") == (Run("Regla y otra."),)
    assert richtext.strip_markup(richtext.escape_text("x^[]")) == "x^[]"
