"""Marks, and the prose of Markdown and HTML."""

from __future__ import annotations

import csv
import unicodedata
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio import plain
from tequio.kit.tongue import spoken
from tequio.plain.markup import blank_html, blank_markdown, join_printed
from tequio.plain.sentences import DATA, split_sentences
from tests.chance import tries

PIECES = ["fue aprobado", "por", "a fin de", "cocreación", "Lic.", "a)", "1.", "<p>", "<!--", "&aacute;", "```", "]("]
PIECES += ".,;\u0301İ²()#*_|"
MIXED = st.lists(st.sampled_from([*PIECES, "\n", "\t", "\r\n", "casa " * 16, *" " * 12]), max_size=40).map("".join)


def quote_marks(text: str) -> list[tuple[str, str]]:
    return [(one.kind, text[one.start : one.end]) for one in plain.mark(text)]


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        ("jargon", "Todos [coadyuvarán] en eso."),
        ("jargon", "Hay que [implementarlo] ya."),
        ("jargon", "Que lo [eroguen] y ya."),
        ("jargon", "Se [llevó a cabo] ayer."),
        ("jargon", "Les [hizo entrega] del premio."),
        ("jargon", "LAS [EROGACIONES] SUBEN"),
        ("jargon", "La [implementacion] sigue."),
        ("jargon", "Lo hacemos en este municipio [a fin\nde] ayudar."),
        ("jargon", "🧵 La [susodicha] ley."),
        ("term", "Los [sujetos obligados] y cada sujeto obligado."),
        ("passive", "El plan [fue aprobado] ayer."),
        ("passive", "Han [sido debidamente revisadas]."),
        ("passive", "Las dudas [serán resueltas] hoy."),
        ("passive", "El acta [es leída] por el secretario."),
        ("passive", "El gasto [fue limitado] por la ley."),
    ],
)
def test_a_mark_stands_on_its_words(kind: str, text: str) -> None:
    for written in (text, unicodedata.normalize("NFD", text)):
        start, end = written.index("["), written.index("]") - 1

        found = plain.mark(written.replace("[", "").replace("]", ""))

        assert [(one.kind, one.start, one.end) for one in found] == [(kind, start, end)]


@pytest.mark.parametrize(
    "text",
    [
        "El acceso a la información y la apertura hacen un gobierno eficiente.",
        "Fecha de inicio",
        "Llegó a fin, de veras.",
        "Se aprobó el plan y está publicado.",
        "El trámite fue rápido, será válido y es adecuado.",
        "El plazo fue demasiado corto y el apoyo fue limitado.",
        "Fue diputada y será resultado de todos.",
        "Una falta seria cometida ayer, o sea pasado el plazo.",
        "El primero fue Salgado.",
        "Mira https://example.org/implementar ahora.",
    ],
)
def test_plain_spanish_raises_no_alarm(text: str) -> None:
    assert quote_marks(text) == []


def test_a_sentence_is_long_from_its_thirty_first_word_and_says_so_in_both_languages() -> None:
    long = "Coadyuvar " + "casa " * 29 + "fin."
    text = "casa " * 29 + f"fin. {long} Adiós."

    whole, inside = plain.mark(text)

    assert quote_marks(text) == [("long", long), ("jargon", "Coadyuvar")]
    assert whole.suggest() == "This sentence has 31 words. Divide it: one idea in each."
    assert inside.suggest(spoken("es")) == "Más claro: ayudar, colaborar."


def test_every_line_of_the_list_is_found_and_no_suggestion_is_jargon_itself() -> None:
    rows = list(csv.DictReader((DATA / "jargon.csv").read_text("utf-8").splitlines()))

    assert len(rows) > 150
    for row in rows:
        text = " ".join(word.split("|")[0].rstrip("*+~") for word in row["words"].split())
        assert [(one.kind, one.end, one.detail) for one in plain.mark(text)] == [(row["kind"], len(text), row["say"])]
        assert quote_marks(row["say"]) == []


@tries(80)
@given(MIXED | st.text(max_size=40))
def test_marks_lie_inside_the_text_and_only_a_long_sentence_holds_others(text: str) -> None:
    marks = plain.mark(text, longest=8)

    assert all(0 <= one.start < one.end <= len(text) for one in marks)
    for one, other in pairwise(marks):
        assert one.end <= other.start or (one.kind == "long" and one.start <= other.start and other.end <= one.end)
    assert {len(blank(text)) for blank in (blank_html, blank_markdown, join_printed)} == {len(text)}


def list_words(prose: str) -> list[str]:
    return [" ".join(word.key for word in one.words) for one in split_sentences(prose)]


def test_markdown_and_html_give_only_their_prose() -> None:
    markdown = "# Un título largo que no lleva punto\nlee **la** [guía](a/b) y `code`.\n```\nx = y\n```\n* uno\n* dos"
    page = "<style>p {}</style><h1>Un título largo que no lleva punto</h1><p>lee <b>la</b>\n\ngu&iacute;a y<!-- no -->."

    assert list_words(blank_markdown(markdown)) == ["un titulo largo que no lleva punto", "lee la guia y", "uno", "dos"]
    assert list_words(blank_html(page)) == ["un titulo largo que no lleva punto", "lee la guia y"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "piece", [*"abi.\n_(<&`[\u0301", "\u0301\u0323", "a.", "a@", "fue ", "<a ", "<!--", "<code ", "](", "\n```"]
)
def test_a_text_of_one_piece_over_and_over_is_read_to_its_end(piece: str) -> None:
    """What went back over its text at each piece would take minutes here."""
    text = piece * (60_000 // len(piece)) + "\n\nfue aprobado"

    assert quote_marks(text)[-1] == ("passive", "fue aprobado")
    assert plain.measure(text).words >= 2
    assert len(blank_html(text)) == len(blank_markdown(text)) == len(text)
