"""A diploma is one accessible sheet, whatever its words."""

from __future__ import annotations

from dataclasses import replace
from io import BytesIO

import page
import pikepdf
import pytest

from tequio.paper.diploma import MOST_SIGNERS, Diploma, write_diploma
from tequio.paper.typeset import draw_qr
from tequio.paper.writing import Letterhead

pytestmark = pytest.mark.slow

USUAL = Diploma(
    authority="Secretaría de Participación Ciudadana",
    title="Constancia",
    lead="Se otorga a",
    holder="Fulana de Tal Núñez",
    reason="por haber asistido al taller",
    matter="Introducción a los Datos Abiertos",
    details="30 de mayo de 2024 · 2 horas",
    place_and_day="Nuevo León, 31 de mayo de 2024",
    verify="Verifícala con este código en nl.example/constancias",
    code="7K2M-9QXD-4TAB-0C3E",
    address="https://nl.example/constancias/7k2m9qxd4tab0c3e",
    language="es-mx",
    dated="2024-05-31",
)
LONG = "Muy larga " * 30
LONGEST = replace(USUAL, authority=LONG, holder=LONG, reason=LONG, matter=LONG, details=LONG, title=LONG[:60])
HEAD = Letterhead("", "", arms=draw_qr("logo", "png"), arms_alt="Escudo")
SIGNED = replace(LONGEST, letterhead=HEAD, signers=((LONG[:80], LONG, LONG),) * MOST_SIGNERS)


@pytest.mark.parametrize(
    "diploma", [USUAL, LONGEST, SIGNED, replace(USUAL, holder="#panic() *Ñ* $", matter="🙂", code="")]
)
def test_it_is_one_page_that_a_screen_reader_reads(diploma: Diploma) -> None:
    made = write_diploma(diploma)

    assert page.validate_pdf_bytes(made, profile=page.ValidationProfile.PDF_UA_1).is_compliant
    with pikepdf.open(BytesIO(made)) as pdf:
        assert len(pdf.pages) == 1
        assert pdf.open_metadata()["dc:title"] == f"{diploma.title}: {diploma.holder}"
        assert diploma.address == pdf.pages[0].Annots[0].A.URI
