"""Any text in: no crash, no loss, no address in public words. TEQUIO_SOAK=1 tries many more."""

from __future__ import annotations

import random
import re
import time

import pytest
from hypothesis import HealthCheck, given
from hypothesis import strategies as st

from tequio.paper.tests import papers
from tequio.planreader.contacts import EMAIL
from tequio.planreader.draft import Contact
from tequio.planreader.recognise import Reading, read
from tequio.planreader.tests.accounts import unaccounted
from tequio.planreader.tests.documents import HERE, NAMES
from tequio.planreader.tree import leaves
from tests.chance import IS_SOAK, tries

pytestmark = pytest.mark.slow

_UNWRITABLE = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")  # what no XML can hold
OFTEN = tries(25, soak=2500, allow=HealthCheck)

TEXTS = {name: (HERE / name).read_text(encoding="utf-8") for name in NAMES}
LINES = [line for text in TEXTS.values() for line in text.split("\n")]
PIECES = st.one_of(
    st.sampled_from(LINES),
    st.sampled_from(
        [
            "",
            "\t",
            "\t\t\t",
            "· ",
            "1. ",
            "21. Hitos",
            "\tObjetivo a largo plazo",
            "Acción clave 9",
            "(5% de ponderación)",
            "ana@example.org",
        ]
    ),
    st.text(max_size=30),
)


def check(data: bytes) -> Reading:
    reading = read(data, "x")
    assert unaccounted(reading) == ()
    public = (leaf for leaf in leaves([*reading.drafts, reading.roadmap]) if not isinstance(leaf, Contact))
    assert not any(EMAIL.search(leaf.text) or EMAIL.search(leaf.raw) for leaf in public)
    assert all(finding.sentence for finding in reading.findings)
    return reading


@OFTEN
@given(st.binary(max_size=600))
def test_any_bytes_are_read(data: bytes) -> None:
    check(data)


@OFTEN
@given(st.lists(PIECES, max_size=60))
def test_any_lines_are_accounted_for(lines: list[str]) -> None:
    check("\n".join(lines).encode("utf-8", "surrogatepass"))


@OFTEN
@given(st.sampled_from(NAMES), st.integers(0, 2**32), st.integers(1, 12))
def test_a_spoiled_document_is_accounted_for(name: str, seed: int, spoils: int) -> None:
    dice = random.Random(seed)
    lines = TEXTS[name].split("\n")
    for _ in range(spoils):
        at = dice.randrange(len(lines))
        spoil = dice.randrange(6)
        if spoil == 0:
            del lines[at : at + dice.randrange(4)]
        elif spoil == 1:
            lines.insert(at, dice.choice(LINES))
        elif spoil == 2:
            lines[at] = lines[at].replace("\t", "", 1)
        elif spoil == 3:
            lines[at : at + 2] = [" ".join(lines[at : at + 2])]
        elif spoil == 4:
            cut = dice.randrange(len(lines[at]) + 1)
            lines[at : at + 1] = [lines[at][:cut], dice.choice(["", "\t", "  "]) + lines[at][cut:]]
        else:
            lines[at] = "".join(dice.sample(lines[at], len(lines[at])))
        lines = lines or [""]
    check("\n".join(lines).encode())


TOLD = (
    "Hito|Actividad|Inicio|Término|Fecha|Responsable|Meta|Evidencia|Correo|Nombre|No.|Institución|2026|ene-26|marzo|"
    "01/04/2025|45672|Secretaría de Cultura|María López Garza|ana@example.org|81 0000 0000|1. Comprar|Hito 2: Medir|"
    "Objetivo a corto plazo: 2031|Etapa 1|No aplica|6,000 expedientes|- Medir (2031), Red|"
)
CELLS = st.one_of(st.sampled_from(TOLD.split("|")), st.text(max_size=12))


@OFTEN
@given(
    st.lists(st.lists(CELLS, min_size=1, max_size=6), min_size=1, max_size=8),
    st.sampled_from(("4. Institución", "21. Hitos")),
)
def test_any_table_is_accounted_for(rows: list[list[str]], heading: str) -> None:
    width = max(map(len, rows))
    table = [[_UNWRITABLE.sub("", cell) for cell in row + [""] * (width - len(row))] for row in rows]
    names = ("1. Título", "2. Compromiso", "7. Problema público", "8. Situación", "12. Acción")
    form: list[str | list[list[str]]] = []
    for name in names:
        form += [name, [["Medir."]]]
    check(papers.as_odt([*form, heading, table]))


@pytest.mark.parametrize("name", NAMES)
def test_a_document_cut_anywhere_is_accounted_for(name: str) -> None:
    data = TEXTS[name].encode()
    step = 7 if IS_SOAK else len(data) // 12
    for end in range(0, len(data), step):
        check(data[:end])


@pytest.mark.parametrize(
    "piece",
    [
        "\n",
        "a",
        "\t",
        " ",
        "a@",
        "1. ",
        "· ",
        "[",
        "(",
        "fecha de ",
        "20 % ",
        "Meta 1.1 ",
        "\n\t\n",
        "a- ",
        "1/2020 ",
        "x: ",
        ". A",
    ],
)
def test_a_file_made_to_stall_the_importer_does_not(piece: str) -> None:
    for name in NAMES:
        head, tail = TEXTS[name][:4000], TEXTS[name][4000:]
        started = time.process_time()
        check((head + piece * ((60_000 if IS_SOAK else 8_000) // len(piece)) + tail).encode())
        assert time.process_time() - started < 10
