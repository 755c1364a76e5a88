"""Texts that go to a word processor and come back, with comments and tracked changes."""

from __future__ import annotations

import unicodedata
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from io import BytesIO

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tequio.paper import reading, typeset, writing
from tequio.paper.manuscripts.parts import Manuscript, Note, Part
from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.manuscripts.to_docx import write_word_copy
from tequio.paper.manuscripts.to_odt import write_open_copy
from tequio.paper.package import Unreadable
from tequio.paper.tests.copies import (
    GUIDE,
    PARTS,
    REVIEWER,
    WHEN,
    read_printed,
    retype,
    run,
    track_changes,
    tracked,
    unzip,
)
from tequio.paper.tests.papers import WORD, raw_docx, raw_odt, zipped
from tests.chance import dice, tries

Writer = Callable[[Manuscript], bytes]
both = pytest.mark.parametrize("write", [write_word_copy, write_open_copy])
words = st.text("ab ñÁ<&>\"'\n\xa0•1.😀", max_size=12).map(lambda text: unicodedata.normalize("NFC", text).strip())
rows = st.lists(words, min_size=1, max_size=4).map("\t".join).filter(bool)
styles = st.sampled_from(["heading", "subheading", "text", "item", "step", "exercise"])
lines = st.lists(st.tuples(styles, words.filter(bool)) | st.tuples(st.just("row"), rows), min_size=1, max_size=12)


@pytest.mark.slow
@both
@tries(60)
@given(lines=lines, cuts=st.lists(st.tuples(st.integers(0, 11), st.integers(0, 6), st.integers(1, 9)), max_size=4))
def test_what_was_written_is_read_back_wherever_its_comments_stand(
    write: Writer, lines: list[tuple[str, str]], cuts: list[tuple[int, int, int]]
) -> None:
    parts = tuple(Part(style, text, f"A{n}") for n, (style, text) in enumerate(lines))
    quoted = [(n, parts[n].text[start : start + length].strip()) for n, start, length in cuts if n < len(parts)]
    quoted = [(n, quote) for n, quote in quoted if quote and "\t" not in quote]
    notes = tuple(Note("Alguien", WHEN, f"nota {k}", f"A{n}", quote) for k, (n, quote) in enumerate(quoted))

    copy = read_copy(write(Manuscript("Título", "es-MX", parts, "Borrador 1", "D_1", notes)))

    assert copy.after == copy.before == (Part("title", "Título"), *parts)
    assert {one.text: (one.part, one.quote) for one in copy.comments} == {
        f"nota {k}": (n + 1, quote) for k, (n, quote) in enumerate(quoted)
    }
    assert (copy.edits, copy.losses, copy.label) == ((), {}, "D_1")


@both
def test_replies_and_resolved_comments_come_back_without_a_name(write: Writer) -> None:
    reply = Note("Mengano", WHEN, f"Responder a {REVIEWER.upper()}: sí, @fulana perez ejemplo. Lo dice Cultura.")
    first = Note(REVIEWER, WHEN, "¿Cuáles?", "A1", "sus datos", True, (reply,))
    copy = read_copy(write(replace(GUIDE, notes=(first, Note("Cultura", WHEN, "Bien.")))))

    assert {(one.text, one.part, one.is_resolved) for one in copy.comments} == {
        ("¿Cuáles?", 2, True),
        ("Responder a […]: sí, @[…]. Lo dice Cultura.", 2, True),
        ("Bien.", 0, False),
    }
    assert [copy.comments[one.parent].text for one in copy.comments if one.parent is not None] == ["¿Cuáles?"]
    assert len({one.voice for one in copy.comments}) == 3
    assert "Fulana" not in repr(copy)


def test_another_library_finds_real_styles_a_table_and_comments() -> None:
    opened = docx.Document(BytesIO(write_word_copy(GUIDE)))

    named = {one.text: one.style.name for one in opened.paragraphs if one.style}
    assert [named[PARTS[n].text] for n in (0, 2, 3, 7)] == ["Heading 1", "Heading 2", "List Number", "List Bullet"]
    assert [cell.text for cell in opened.tables[0].rows[0].cells] == ["Tema", "Quién", "Cuándo"]
    assert [one.author for one in opened.comments] == ["Anónimo", "Cultura", "Mesa 2"]
    assert '<w:lang w:val="es-MX"/>' in unzip(write_word_copy(GUIDE))["word/styles.xml"]
    assert 'fo:language="es" fo:country="MX"' in unzip(write_open_copy(GUIDE))["styles.xml"]


def test_tracked_changes_leave_the_text_before_and_the_text_after() -> None:
    copy = read_copy(track_changes(write_word_copy(GUIDE)))

    assert copy.before[1:] == PARTS
    assert [(one.part, one.old, one.new, one.is_paragraph) for one in copy.edits] == [
        (2, "año", "mes", False),
        (4, "", "útil", False),
        (6, "Este párrafo sobra.", "", False),
        (12, "", "Un párrafo nuevo.", True),
    ]
    assert [one.anchor for one in copy.after[5:8]] == ["A4", "A6", "A7"]
    assert copy.after[-2:] == (Part("text", "Un párrafo nuevo."), PARTS[-1])


@pytest.mark.parametrize(
    ("runs", "edits"),
    [
        (run("la instit") + tracked("ins", "u") + run("ción es"), [("institción", "institución")]),
        (tracked("del", "un") + tracked("ins", "dos") + run(" ") + tracked("del", "mes"), [("un mes", "dos")]),
        (run("la ") + tracked("ins", "gran ") + run("casa"), [("", "gran")]),
        (run("de") + tracked("ins", " ") + run("más"), [("demás", "de más")]),
        (run("la ") + tracked("ins", " ") + run("casa"), []),
        (run("la ") + tracked("ins", "x").replace(run("x"), tracked("del", "x")), []),
        (tracked("del", "Sí") + run(" ") + tracked("ins", "no", "Otra"), [("Sí", ""), ("", "no")]),
    ],
)
def test_a_change_is_told_in_whole_words(runs: str, edits: list[tuple[str, str]]) -> None:
    assert [(one.old, one.new) for one in read_copy(raw_docx(f"<w:p>{runs}</w:p>")).edits] == edits


def test_a_list_goes_on_over_a_paragraph_that_was_deleted() -> None:
    joined = retype(track_changes(write_word_copy(GUIDE)), ('<w:numId w:val="4"/>', '<w:numId w:val="3"/>'))

    assert read_copy(joined).after[6] == PARTS[6]


def test_opendocument_gives_back_what_was_deleted_and_collapses_blanks() -> None:
    who = f"<office:change-info><dc:creator>{REVIEWER}</dc:creator><dc:date>{WHEN}</dc:date></office:change-info>"
    gone = f"<text:deletion>{who}<text:p>viejo.</text:p><text:p>Entero.</text:p><text:p>Otro</text:p></text:deletion>"
    body = (
        f'<text:tracked-changes><text:changed-region text:id="d">{gone}</text:changed-region>'
        f'<text:changed-region text:id="i"><text:insertion>{who}</text:insertion></text:changed-region>'
        '</text:tracked-changes><text:p>\n Un \n <text:span> texto </text:span><text:change text:change-id="d"/>'
        '<text:change-start text:change-id="i"/>nuevo<text:change-end text:change-id="i"/> más.</text:p>'
    )

    copy = read_copy(raw_odt(body))

    assert [one.text for one in copy.before] == ["Un texto viejo.", "Entero.", "Otro más."]
    assert [one.text for one in copy.after] == ["Un texto nuevo más."]
    assert [(one.old, one.new) for one in copy.edits] == [("viejo.", ""), ("Entero.", ""), ("Otro", "nuevo")]


def test_what_cannot_be_kept_is_counted_and_a_number_of_its_own_stays() -> None:
    odd = '<w:r><w:drawing/><w:footnoteReference w:id="2"/></w:r><w:r><w:rPr><w:vanish/></w:rPr><w:t>oculto</w:t></w:r>'
    word = retype(write_word_copy(GUIDE), (run("Fin del texto."), run("Fin.") + odd))
    word = retype(word, ('"%1."', '"Artículo %1."'), part="word/numbering.xml")
    note = "<text:note><text:note-body><text:p>al pie</text:p></text:note-body></text:note>"
    link = '<text:a xlink:href="https://example.org/ley">la ley</text:a>'

    copy, other = read_copy(word), read_copy(raw_odt(f"<text:p>Ve {link}{note}<draw:image/></text:p>"))

    assert copy.losses == {"hidden-words": 1, "note": 1, "picture-not-read": 1}
    assert (copy.after[5], copy.after[-1].text) == (Part("text", "Artículo 2. Pregunta a la gente.", "A4"), "Fin.")
    assert other.losses == {"note": 1, "picture-not-read": 1}
    assert other.after == (Part("text", "Ve la ley (https://example.org/ley)"),)


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"%PDF-1.7", "unknown"),
        (reading.OLD_OFFICE + b"doc", "encrypted"),
        (zipped({"xl/workbook.xml": "<a/>"}), "unknown"),
        (write_word_copy(GUIDE)[:900], "broken"),
        (zipped({"word/document.xml": f'<!DOCTYPE d [<!ENTITY e "x">]><w:document {WORD}/>'}), "hostile"),
        (raw_odt("<text:p>" + '<text:s text:c="1000"/>' * 6000 + "</text:p>"), "too-big"),
    ],
    ids=["pdf", "doc", "xlsx", "cut", "entity", "blanks"],
)
def test_what_is_no_such_text_is_refused(data: bytes, code: str) -> None:
    with pytest.raises(Unreadable) as refusal:
        read_copy(data)

    assert refusal.value.code == code


@pytest.mark.slow
def test_a_file_with_attributes_mixed_up_is_read_or_refused() -> None:
    chance, read = dice(19), 0
    for data in (track_changes(write_word_copy(GUIDE)), write_open_copy(GUIDE)) * 60:
        files = unzip(data)
        name = chance.choice(
            [one for one in files if any(part in one for part in ("document.", "co", "styles", "num"))]
        )
        pieces = files[name].split('"')
        for at in chance.sample(range(7, len(pieces), 2), min(8, len(pieces[7::2]))):
            pieces[at] = chance.choice(["", "-1", "0", "99999999", "ñ", chance.choice(pieces[1::2])])
        with suppress(Unreadable):
            read += bool(read_copy(zipped(files | {name: '"'.join(pieces)})).after)

    assert read > 60


def test_a_pdf_spells_the_letters_that_no_font_has() -> None:
    blocks = (writing.Paragraph("Año 👍\ufe0f bien", "aside"), writing.Items(("Uno", "Dos"), is_numbered=True))

    made = typeset.pdf(writing.Paper("Guía", "es-MX", "2031-01-01", blocks=blocks))

    assert "Año [U+1F44D] bien" in read_printed(made)
