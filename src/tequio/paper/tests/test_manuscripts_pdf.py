"""A text that comes as a PDF has the headings, paragraphs, lists and tables that were printed."""

from __future__ import annotations

import pytest
import typst

from tequio.paper.manuscripts.reading import read_pdf_copy
from tests.chance import dice

pytestmark = pytest.mark.slow

LONG = " ".join(f"El sujeto obligado publica el dato número {n} de su archivo," for n in range(70)) + " y lo revisa."
RULES = f"""#set page(paper: "a5", header: [Municipio de Villa Ejemplo], numbering: "1")
#set text(lang: "es", hyphenate: false)
#set super(typographic: false)
#text(20pt, weight: "bold")[Reglamento de datos]
= Disposiciones generales
*Artículo 1.* Este reglamento rige en todo el municipio.#footnote[Y en sus agencias.]
== De los datos
{LONG}

- Obra pública
- Agua potable

Para publicar un conjunto hay dos pasos.

+ Revisarlo con cuidado.
+ Subirlo al #link("https://datos.example.org/")[portal].

#table(columns: 2, [Área], [Plazo], [Obras], [Cada mes], table.cell(colspan: 2)[Las demás, cada año])
= Transitorios
Entra en vigor mañana.
"""


def test_a_regulation_reads_as_it_was_written() -> None:
    copy = read_pdf_copy(typst.compile(RULES.encode()))

    assert [(one.style, one.text) for one in copy.after] == [
        ("title", "Reglamento de datos"),
        ("heading", "Disposiciones generales"),
        ("text", "Artículo 1. Este reglamento rige en todo el municipio.¹"),
        ("subheading", "De los datos"),
        ("text", LONG),
        ("item", "Obra pública"),
        ("item", "Agua potable"),
        ("text", "Para publicar un conjunto hay dos pasos."),
        ("step", "Revisarlo con cuidado."),
        ("step", "Subirlo al portal (https://datos.example.org/)."),
        ("row", "Área\tPlazo"),
        ("row", "Obras\tCada mes"),
        ("row", "Las demás, cada año\t"),
        ("heading", "Transitorios"),
        ("text", "Entra en vigor mañana."),
    ]
    assert copy.losses == {"merged-cells": 1, "note": 1, "page-head": 1}


def test_no_word_is_lost_or_moved_whatever_the_text_is_made_of() -> None:
    chance, words = dice(59), ["plazo", "datos", "Obra", "agua", "del", "archivo", "Cabildo"]
    for _round in range(3):
        texts = [" ".join(chance.choices(words, k=chance.randint(3, 60))) + "." for _block in range(25)]
        marks = chance.choices(["", "", "- ", "= ", "== "], k=len(texts))
        source = "#set text(hyphenate: false)\n" + "\n\n".join(map(str.__add__, marks, texts, strict=False))

        copy = read_pdf_copy(typst.compile(source.encode()))

        assert " ".join(one.text for one in copy.after) == " ".join(texts)
