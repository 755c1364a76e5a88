"""People's words come back from a file that was edited, each to its passage, or not at all."""

from __future__ import annotations

import zipfile
from collections.abc import Callable
from copy import deepcopy
from dataclasses import replace
from io import BytesIO
from typing import Any

import docx
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from hypothesis import example, given
from hypothesis import strategies as st

from tequio.kit.tongue import ENGLISH
from tequio.paper.manuscripts.placing import write_zip
from tequio.paper.opendocument import write_odt
from tequio.paper.package import Unreadable
from tequio.paper.passages import Returned, read_passages
from tequio.paper.reading import OLD_OFFICE
from tequio.paper.tests.reports import ADDRESS, REPORT, WORDS, take_photo
from tequio.paper.word import write_docx
from tequio.paper.writing import Figures, Heading, Items, Paper, Paragraph, Passage, Signatures, Table, tidy_passage
from tests.chance import tries

_SIGNS = ("\n", "\n- ", "\n1. ", "\n2. ", "\n3. ", " ", "\t", "\r\n", "e\u0301", "\xad", "<&>", "[…]", ADDRESS, "voz")
TEXTS = st.lists(st.sampled_from(_SIGNS) | st.text(max_size=4), max_size=10).map("".join)
PASSAGES = st.builds(Passage, st.text(max_size=70), TEXTS, TEXTS)
OTHERS = st.one_of(
    st.builds(Heading, TEXTS, st.integers(1, 3)),
    st.builds(Paragraph, TEXTS),
    st.builds(Items, st.lists(TEXTS, max_size=2).map(tuple), st.booleans()),
    st.builds(Table, st.tuples(TEXTS), st.tuples(st.tuples(TEXTS))),
    st.builds(Figures, st.tuples(st.tuples(TEXTS, TEXTS))),
    st.just(Signatures((("Dirección", "Secretaría"),))),
)


@pytest.mark.slow
@tries(30)
@example([Items(("", "a"), is_numbered=True)], "x", False)
@given(
    st.lists(
        st.sampled_from((PASSAGES, OTHERS)).flatmap(lambda kind: kind),
        max_size=7,
        unique_by=lambda one: getattr(one, "key", id(one)),
    ),
    st.text(min_size=1) | st.just("ñ " * 300),
    st.booleans(),
)
def test_an_untouched_file_gives_back_what_went_in(blocks: list[Any], mark: str, has_contents: bool) -> None:
    paper = Paper("Informe", "es", "2026-01-01", blocks=tuple(blocks), mark=mark, has_contents=has_contents)
    words = {one.key: tidy_passage(one.text) for one in paper.passages}

    from_word, from_open = read_passages(write_docx(paper)), read_passages(write_odt(paper))

    assert (from_word.mark, from_word.passages, from_word.notes) == (mark, words, ())
    assert from_open == from_word
    assert all(tidy_passage(text) == text for text in words.values())


def edit(change: Callable[[Any, Callable[[str], Any]], object]) -> Returned:
    """Return what comes back after a change, which is given the file and finds a paragraph by its first words."""
    made, held = docx.Document(BytesIO(write_docx(REPORT))), BytesIO()
    change(made, lambda words: next(one for one in made.paragraphs if one.text.startswith(words)))
    made.save(held)
    return read_passages(held.getvalue())


def remove(*paragraphs: Any) -> None:
    for one in paragraphs:
        one._p.getparent().remove(one._p)


def track(kind: str, words: str) -> Any:
    held = f"<w:delText>{words}</w:delText>" if kind == "del" else f"<w:t>{words}</w:t>"
    return parse_xml(f'<w:{kind} {nsdecls("w")} w:id="1" w:author="Prensa"><w:r>{held}</w:r></w:{kind}>')


def test_all_else_is_handed_over_in_its_order_without_the_contents() -> None:
    outside = read_passages(write_docx(REPORT)).outside

    start = outside.index("Presentación")
    assert outside[start : start + 5] == ("Presentación", "Ruta de trabajo", "18", "meses de trabajo", "87 %")
    assert "Contenido" not in outside
    assert outside.count("Cierre") == 1


def test_what_is_pasted_in_place_of_a_passage_is_of_it_whatever_its_style() -> None:
    def paste(_made: Any, find: Any) -> None:
        find("Este informe").insert_paragraph_before("Pegado\ncon un salto")
        find("Este informe").insert_paragraph_before("Un punto", "List Bullet")
        find("Este informe")._p.addprevious(deepcopy(find("Faltó")._p))
        remove(find("Este informe"), find("Lo escribió"))

    assert edit(paste).passages == WORDS | {"presentacion": f"Pegado\ncon un salto\n- Un punto\n{WORDS['retos']}"}


def test_tracked_insertions_count_and_deletions_do_not() -> None:
    back = edit(lambda _made, find: find("Seguir")._p.extend([track("del", "Nunca"), track("ins", "¡Ya!")]))

    assert back.passages["futuro"] == "Seguir publicando.¡Ya!"


def test_a_prompt_that_was_left_beside_some_words_is_not_of_them() -> None:
    def answer(made: Any, _find: Any) -> None:
        next(one for one in made.paragraphs if "showingPlcHdr" in one._p.xml).add_run(" A escuchar.")

    assert edit(answer).passages["aprendizajes"] == "A escuchar."


def test_nor_of_words_whose_signs_are_escaped() -> None:
    made = docx.Document(BytesIO(write_docx(REPORT)))
    next(one for one in made.paragraphs if "showingPlcHdr" in one._p.xml).add_run(" Cuesta *diez*.")
    made.save(saved := BytesIO())

    assert read_passages(saved.getvalue(), is_rich=True).passages["aprendizajes"] == r"Cuesta \*diez\*."


def test_a_passage_outlives_the_retyping_of_both_its_neighbours() -> None:
    def retype(_made: Any, find: Any) -> None:
        find("Este informe").insert_paragraph_before("Antes.")
        find("Presentación").text, find("Ruta de").text = "Prólogo", "Camino"

    assert edit(retype).passages == WORDS | {"presentacion": f"Antes.\n{WORDS['presentacion']}"}


def test_a_passage_that_was_deleted_with_its_heading_is_absent_and_takes_no_other_s_words() -> None:
    back = edit(lambda _made, find: remove(find("Presentación"), find("Este informe"), find("Lo escribió")))

    assert back.passages == {key: text for key, text in WORDS.items() if key != "presentacion"}


def test_a_passage_that_was_deleted_between_its_marks_comes_back_empty_and_says_so() -> None:
    back = edit(lambda _made, find: remove(find("Este informe"), find("Lo escribió")))

    assert back.passages == WORDS | {"presentacion": ""}
    assert back.notes == ("En «Presentación» se borraron todos los párrafos de tu texto; por eso regresa vacío.",)


def test_a_chapter_that_was_moved_keeps_its_words() -> None:
    def move(_made: Any, find: Any) -> None:
        for one in [find(words) for words in ("Cierre", "Gracias")]:
            find("Ruta de")._p.addprevious(one._p)

    assert edit(move).passages == WORDS


def test_what_a_passage_cannot_hold_is_named_with_its_place() -> None:
    def meddle(made: Any, find: Any) -> None:
        made.add_comment(find("Este informe").runs, "¿Seguro?")
        made.add_comment(find("El avance").runs, "Fuera de los textos")
        find("Dos talleres").add_run().add_picture(BytesIO(take_photo((8, 8))))
        find("Seguir").add_run(" No.").font.strike = True
        made.add_table(1, 1).cell(0, 0).text = "Una celda"

    back = edit(meddle)

    assert back.passages == WORDS
    assert back.notes == (
        "En «Presentación» hay un comentario al margen. No se tomó.",
        "En «Fase de diagnóstico» hay una imagen o un objeto. No se tomó.",
        "En «Lo que sigue» hay palabras ocultas o tachadas. No se tomaron.",
        "En «Cierre» hay una tabla dentro de tu texto. No se tomó.",
    )


def rewrite(data: bytes, name: str, old: str, new: str) -> bytes:
    with zipfile.ZipFile(BytesIO(data)) as package:
        files = {one: package.read(one) for one in package.namelist()}
    assert old.encode() in files[name]
    return write_zip(files | {name: files[name].replace(old.encode(), new.encode())})


def test_notes_are_said_in_the_tongue_of_whoever_asks() -> None:
    comment = "<office:annotation><text:p>¿Seguro?</text:p></office:annotation>"
    data = rewrite(write_odt(REPORT), "content.xml", "Gracias", f"{comment}Gracias")

    back = read_passages(data, ENGLISH)

    assert back.passages == WORDS
    assert back.notes == ("In “Cierre” there is a comment in the margin. It was not taken.",)


def test_no_paragraph_is_of_two_passages() -> None:
    paper = replace(REPORT, blocks=(Heading("A"), Passage("a", "Uno"), Heading("B"), Passage("b", "Dos")))
    data = rewrite(write_odt(paper), "content.xml", '"_desde_1"/>', '"_desde_1"/><text:bookmark text:name="_desde_2"/>')

    assert read_passages(data).passages == {"a": "Uno", "b": "Dos"}


@pytest.mark.parametrize(
    ("make", "code"),
    [
        (lambda: b"%PDF-1.7", "pdf"),
        (lambda: OLD_OFFICE + bytes(99), "old-word"),
        (lambda: b"", "no-text"),
        (lambda: write_zip({"xl/workbook.xml": "<a/>"}), "no-text"),
        (lambda: write_docx(Paper("Otro", "es", "2026-01-01")), "foreign"),
        (lambda: write_odt(REPORT)[:5000], "broken"),
        (lambda: rewrite(write_odt(REPORT), "meta.xml", "?>", '?><!DOCTYPE a [<!ENTITY b "c">]>'), "hostile"),
    ],
)
def test_a_refusal_names_its_cause(make: Callable[[], bytes], code: str) -> None:
    with pytest.raises(Unreadable) as refused:
        read_passages(make())

    assert refused.value.code == code
