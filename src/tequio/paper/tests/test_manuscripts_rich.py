"""A Word or OpenDocument text keeps its shape: bold, links, notes, exponents, three headings and pictures."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from docx.shared import Cm
from hypothesis import given
from hypothesis import strategies as st
from PIL import Image

from tequio.paper.manuscripts.flow import MOST_PICTURES, name_picture
from tequio.paper.manuscripts.parts import Copy, Manuscript, Note, Part
from tequio.paper.manuscripts.placing import write_zip
from tequio.paper.manuscripts.reading import read_copy
from tequio.paper.manuscripts.shaping import match_pictures, rename_pictures, spell_cell, trim_runs
from tequio.paper.manuscripts.to_docx import write_word_copy
from tequio.paper.manuscripts.to_odt import write_open_copy
from tequio.paper.opendocument import write_odt
from tequio.paper.package import Unreadable
from tequio.paper.passages import read_passages
from tequio.paper.richtext import Run, write_runs
from tequio.paper.tests.copies import WHEN, run, tracked
from tequio.paper.tests.shaped import LAW, PLAN, SHAPED, bold, call, draw, field, make_odt, make_word, styled
from tequio.paper.word import write_docx
from tequio.paper.writing import Heading, Letterhead, Paper, Paragraph, Passage
from tests.chance import dice, tries

NAME = name_picture(PLAN)
JOINED = f"<w:pPr><w:rPr>{tracked('del')}</w:rPr></w:pPr>"
both = pytest.mark.parametrize("write", [write_word_copy, write_open_copy])
_RUNS = st.builds(
    Run,
    st.text("ab ñ<&*^[]1", min_size=1, max_size=5),
    st.booleans(),
    st.booleans(),
    st.sampled_from([0, 0, 1, -1]),
    st.sampled_from(["", "", LAW, f"{LAW}?a=1&b=(2)"]),
)
_NOTES = st.lists(_RUNS, max_size=3).map(lambda runs: Run(footnote=trim_runs([Run("Nota"), *runs])))
CELLS = st.lists(_RUNS | _NOTES, max_size=5).map(lambda runs: trim_runs([Run("Va"), *runs, Run("fin", italic=True)]))


def read(data: bytes) -> Copy:
    return read_copy(data, is_rich=True)


def list_shapes(data: bytes) -> list[str]:
    return [one.shaped or one.text for one in read(data).after]


@pytest.mark.parametrize(
    ("runs", "shaped"),
    [
        (bold("Artículo ") + bold("1. ") + run("Dice"), "**Artículo 1.** Dice"),
        (run("Es ") + styled("así", '<w:rStyle w:val="Fuerte"/><w:i/>'), "Es ***así***"),
        (run("Es ") + styled("así", '<w:rStyle w:val="Fuerte"/><w:b w:val="0"/>'), "Es así"),
        (run("5 m") + styled("2", '<w:vertAlign w:val="superscript"/>') + run(" o *más*"), r"5 m^2^ o \*más\*"),
        (f'<w:hyperlink r:id="ley" w:anchor="a3">{run("ley")}</w:hyperlink>', f"[ley]({LAW}#a3)"),
        (f'<w:hyperlink r:id="ley">{run(LAW[:9])}{run(LAW[9:])}</w:hyperlink>', LAW),
        (f'<w:hyperlink r:id="malo">{run("pulsa")}</w:hyperlink>', "pulsa"),
        (field(f' HYPERLINK "{LAW}" \\l "a3" ', bold("la ") + run("ley")) + run("."), f"**[la** ley]({LAW}#a3)."),
        (field(' HYPERLINK \\l "_Toc1" ', run("arriba")), "arriba"),
        (f"<w:fldSimple w:instr='HYPERLINK \"{LAW}\"'>{run('ley')}</w:fldSimple>", f"[ley]({LAW})"),
        (run("Todas") + call() + run(" y") + call("endnote"), "Todas^[Salvo **una**. Y otra.] y^[Al final.]"),
        (run("Una") + call() + call(), "Una^[Salvo **una**. Y otra.]"),
        (run("Sin") + call().replace("<w:r>", "<w:r><w:rPr><w:vanish/></w:rPr>"), "Sin"),
    ],
)
def test_words_keep_their_shape(runs: str, shaped: str) -> None:
    assert list_shapes(make_word(f"<w:p>{runs}</w:p>")) == [shaped]


def test_a_heading_is_not_bold_twice_and_has_three_levels() -> None:
    body = "".join(f'<w:p><w:pPr><w:outlineLvl w:val="{n}"/></w:pPr>{bold("Título")}</w:p>' for n in range(4))

    copy = read(make_word(body))

    assert [one.style for one in copy.after] == ["heading", "subheading", "minor", "minor"]
    assert (any(one.shaped for one in copy.after), copy.losses) == (False, {"deep-heading": 1})


def test_a_note_stays_with_its_cell_and_a_change_in_it_is_one_like_any() -> None:
    cells = "".join(f"<w:tc><w:p>{runs}</w:p></w:tc>" for runs in (run("Plazo") + call(), run("Diez")))
    note = f"<w:p>{run('Días ')}{tracked('del', 'naturales')}{tracked('ins', 'hábiles')}</w:p>"

    copy = read(make_word(f"<w:tbl><w:tr>{cells}</w:tr></w:tbl>", note))

    assert [one.text for one in copy.before] == ["Plazo [Días naturales]\tDiez"]
    assert [one.shaped for one in copy.after] == ["Plazo^[Días hábiles]\tDiez"]
    assert [(one.part, one.old, one.new) for one in copy.edits] == [(0, "naturales", "hábiles")]


@pytest.mark.parametrize(
    ("paragraphs", "shapes"),
    [
        ([draw("Un plano")], [f"![Un plano]({NAME})"]),
        ([draw(), run("Figura 1. Ruta"), run("Fuente: Obras")], [f'![Figura 1. Ruta]({NAME} "Fuente: Obras")']),
        ([draw("Tres calles"), run("Mapa 2: Zona.")], [f"![Mapa 2: Zona. Tres calles]({NAME})"]),
        ([draw("Texto. Descripción generada automáticamente"), run("Sigue")], [f"![]({NAME})", "Sigue"]),
        ([draw("A") + run("En medio") + draw("B")], [f"![A]({NAME})", "En medio", f"![B]({NAME})"]),
        ([draw("A"), run("Figura 1. Ruta") + call("endnote")], [f"![A]({NAME})", "Figura 1. Ruta^[Al final.]"]),
        ([run("Queda") + tracked("del").replace("></", f">{draw('A')}</")], ["Queda"]),
        ([JOINED + run("Antes"), JOINED + draw("A"), run("Después")], ["Antes", f"![A]({NAME})", "Después"]),
    ],
    ids=["alt", "caption", "both", "guessed", "among-words", "noted", "deleted", "joined"],
)
def test_a_picture_is_a_paragraph_with_its_text_and_credit(paragraphs: list[str], shapes: list[str]) -> None:
    assert list_shapes(make_word("".join(f"<w:p>{one}</w:p>" for one in paragraphs))) == shapes


def test_a_picture_in_a_table_follows_its_row_and_what_is_no_picture_is_counted() -> None:
    others = draw(name="fuera") + draw(name="vector") + draw(name="falta")
    cropped = draw("A").replace('"plano"/>', '"plano"/><a:srcRect l="20000"/>')

    copy = read(make_word(f"<w:tbl><w:tr><w:tc><w:p>{run('Celda')}{cropped}{others}</w:p></w:tc></w:tr></w:tbl>"))

    assert [one.style for one in copy.after] == ["row", "picture"]
    assert (copy.pictures, copy.losses) == ({NAME: PLAN}, {"cropped-picture": 1, "picture-not-read": 3})


def test_opendocument_keeps_the_same() -> None:
    note = "<text:note><text:note-citation>1</text:note-citation><text:note-body><text:p>Salvo {}</text:p>"
    note += "</text:note-body></text:note>"
    frame = '<draw:frame><draw:image xlink:href="Pictures/plano.png"/>{}</draw:frame>'
    body = (
        '<text:h text:outline-level="3">Plazos</text:h>'
        '<text:p><text:span text:style-name="N">Artículo 1.</text:span> 10<text:span text:style-name="A">3</text:span>'
        f' en <text:a xlink:href="{LAW}">la ley</text:a>{note.format("una" + note.format("otra"))}.</text:p>'
        f"<text:p>{frame.format('<svg:desc>Un plano</svg:desc>')}</text:p>"
        f'<text:p><draw:frame><draw:text-box><text:p text:style-name="Caption">{frame.format("")}Figura 2: Zona'
        "</text:p></draw:text-box></draw:frame></text:p>"
    )

    assert list_shapes(make_odt(body)) == [
        "Plazos",
        f"**Artículo 1.** 10^3^ en [la ley]({LAW})^[Salvo una].",
        f"![Un plano]({NAME})",
        f"![Figura 2: Zona]({NAME})",
    ]
    assert read(make_odt(body)).losses == {"note": 1}


def test_too_many_pictures_are_refused() -> None:
    frames = (f'<draw:frame><draw:image xlink:href="{n}.png"/></draw:frame>' for n in range(MOST_PICTURES + 1))

    with pytest.raises(Unreadable) as refusal:
        read(make_odt(f"<text:p>{''.join(frames)}</text:p>"))

    assert refusal.value.code == "too-big"


def test_a_passage_comes_back_in_the_notation_only_for_who_asks() -> None:
    blocks = (Heading("Historia"), Passage("uno", "Primero.\nÚltimo *así*."), Paragraph("Fuente: el sitio."))
    made = docx.Document(BytesIO(write_docx(Paper("Informe", "es", "2031-01-01", blocks=blocks, mark="m"))))
    last, held, photo = next(one for one in made.paragraphs if one.text.startswith("Último")), BytesIO(), BytesIO()
    Image.new("RGB", (8, 8)).save(photo, "JPEG")
    last.insert_paragraph_before("Aparte", "Heading 2")
    last.insert_paragraph_before().add_run("Fuerte").bold = True
    last.add_run().add_picture(BytesIO(PLAN), Cm(2))
    last.add_run().add_picture(photo, Cm(2))
    made.save(held)

    rich, plain = read_passages(held.getvalue(), is_rich=True), read_passages(held.getvalue())
    matched = rich.match_pictures({"guardada": PLAN})

    other = name_picture(photo.getvalue())
    assert matched.passages == {
        "uno": f"Primero.\n# Aparte\n**Fuerte**\nÚltimo \\*así\\*.\n![](guardada)\n![]({other})"
    }
    assert (list(rich.pictures), list(matched.pictures), rich.notes) == ([NAME, other], [other], ())
    assert (plain.passages, plain.pictures) == ({"uno": "Primero.\nAparte\nFuerte\nÚltimo *así*."}, {})
    assert rich.outside == plain.outside


@pytest.mark.parametrize("write", [write_docx, write_odt])
def test_a_rich_passage_that_nobody_touched_comes_back_as_it_went(write: Callable[[Paper], bytes]) -> None:
    text = f'# Uno\n**5** m^2^ y m² en [la ley]({LAW})^[Salvo *una*.]\n### Tres\n- *Punto*\n![Plano](p "Obras")\n'
    words = {"a": text + "![Otro](p)\nFuente: Obras", "b": "![Primero](p)\n## Dos\n![Último](p)"}
    passages = (Passage(key, one, is_rich=True, level=2, pictures={"p": PLAN}) for key, one in words.items())
    blocks = (Heading("Historia"), Heading("Antes", 2), next(passages), Paragraph("Dato."), *passages, Heading("Fin"))

    found = read_passages(write(Paper("Informe", "es", "2031-01-01", blocks=blocks, mark="m")), is_rich=True)

    assert (found.match_pictures({"p": PLAN}).passages, found.notes) == (words, ())


@both
def test_a_shaped_manuscript_comes_back_with_its_picture_and_its_comments(write: Callable[[Manuscript], bytes]) -> None:
    copy = read(write(SHAPED))

    names = match_pictures(copy.pictures, SHAPED.pictures)
    assert [replace(one, shaped=rename_pictures(one.shaped, names)) for one in copy.after[1:]] == list(SHAPED.parts)
    assert [(one.part, one.quote) for one in copy.comments] == [(2, "1. Obliga a todas y"), (4, "Ruta")]
    assert not copy.losses


@pytest.mark.slow
@both
@tries(40)
@given(rows=st.lists(st.lists(CELLS, min_size=1, max_size=2), min_size=1, max_size=3), cut=st.integers(1, 9))
def test_any_shape_is_read_back_wherever_a_comment_ends(
    write: Callable[[Manuscript], bytes], rows: list[list[tuple[Run, ...]]], cut: int
) -> None:
    parts = tuple(
        Part("row" if row[1:] else "text", "\t".join(map(spell_cell, row)), f"A{n}", "\t".join(map(write_runs, row)))
        for n, row in enumerate(rows)
    )
    notes = (Note("Alguien", WHEN, "Nota", "A0", parts[0].text[1 : 1 + cut]),)

    assert read(write(Manuscript("Título", "es-MX", parts, notes=notes))).after[1:] == parts


@pytest.mark.slow
@both
def test_a_shaped_file_with_attributes_mixed_up_is_read_or_refused(write: Callable[[Manuscript], bytes]) -> None:
    with ZipFile(BytesIO(write(SHAPED))) as package:
        files = {name: package.read(name) for name in package.namelist()}
    names = [one for one in files if any(part in one for part in ("document.", "content", "footnotes", "styles"))]
    chance, count = dice(7), 0
    for _round in range(100):
        pieces = files[name := chance.choice(names)].split(b'"')
        for at in chance.sample(range(7, len(pieces), 2), min(5, len(pieces[7::2]))):
            pieces[at] = chance.choice([b"", b"-1", b"0", b"99999999", b"../x", chance.choice(pieces[1::2])])
        with suppress(Unreadable):
            count += bool(read(write_zip(files | {name: b'"'.join(pieces)})).after)

    assert count > 40


@both
def test_a_letterhead_heads_each_page_and_is_nothing_that_comes_back(write: Callable[[Manuscript], bytes]) -> None:
    Image.new("RGB", (40, 20), "teal").save(logo := BytesIO(), "PNG")
    bare = Manuscript("Reglas", "es-MX", (Part("text", "Uno.", "a1"),))
    made = write(replace(bare, letterhead=Letterhead("Villa Ejemplo", "", arms=logo.getvalue(), arms_alt="Escudo")))

    with ZipFile(BytesIO(made)) as package:
        head = package.read("word/header.xml" if write is write_word_copy else "styles.xml").decode()
        assert [package.read(one) for one in package.namelist() if one.endswith(".png")] == [logo.getvalue()]
    assert "Villa Ejemplo" in head
    assert "Escudo" in head
    assert read_copy(made, is_rich=True) == read_copy(write(bare), is_rich=True)
