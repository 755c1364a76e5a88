"""Invented scans, as scanners, telephones and word processors wrap them. Each shows a black block on white."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO

import docx
import openpyxl
import pikepdf
from openpyxl.drawing.image import Image as SheetImage
from PIL import Image

from tequio.files.tests import makers, people


def draw(format: str, mode: str = "L", size: tuple[int, int] = (612, 792)) -> bytes:
    picture, held = Image.new(mode, size, "white"), BytesIO()
    picture.paste("black", (0, 0, size[0], size[1] // 2))
    picture.save(held, format)
    return held.getvalue()


def save(document: object) -> bytes:
    held = BytesIO()
    document.save(held)
    return held.getvalue()


def add_cover(pages: int = 3) -> bytes:
    with pikepdf.open(BytesIO(people.pdf("Informe"))) as typed, pikepdf.open(BytesIO(draw("PDF"))) as scan:
        typed.pages.extend([typed.pages[0]] * (pages - 1) + [scan.pages[0]])
        return save(typed)


def paste_in_pdf(width: int, height: int) -> bytes:
    pasted = BytesIO(draw("PDF", size=(width * 3, height * 3)))
    with pikepdf.open(BytesIO(people.pdf("Escaneado con una aplicación"))) as typed, pikepdf.open(pasted) as scan:
        typed.pages[0].add_underlay(scan.pages[0], pikepdf.Rectangle(0, 0, width, height))
        return save(typed)


def cut_in_strips() -> bytes:
    strip = b"q 600 0 0 8 0 %d cm BI /W 1 /H 1 /BPC 8 /CS /G /F /AHx ID 00> EI Q\n"
    with pikepdf.open(BytesIO(people.pdf("Folio 1"))) as typed:
        typed.pages[0].contents_add(b"".join(strip % top for top in range(0, 400, 8)), prepend=True)
        return save(typed)


def paste_in_docx(size: tuple[int, int] = (612, 792)) -> bytes:
    document = docx.Document()
    document.add_paragraph("Informe de la mesa")
    document.add_picture(BytesIO(draw("PNG", size=size)))
    return save(document)


def paste_in_xlsx() -> bytes:
    book = openpyxl.load_workbook(BytesIO(people.workbook([["Obra", "Monto"], ["Puente", "5"]])))
    book.active.add_image(SheetImage(BytesIO(draw("PNG"))))
    return save(book)


SCANS: dict[str, Callable[[], bytes]] = {
    "scan.pdf": lambda: draw("PDF"),
    "fax.pdf": lambda: draw("PDF", "1"),
    "jpeg2000.pdf": lambda: draw("PDF", "RGBA"),
    "cover.pdf": add_cover,
    "stamped.pdf": lambda: paste_in_pdf(612, 792),
    "card.pdf": lambda: paste_in_pdf(243, 153),
    "strips.pdf": cut_in_strips,
    "photo.jpg": lambda: draw("JPEG"),
    "photo.png": lambda: draw("PNG", "RGBA"),
    "photo.webp": lambda: draw("WEBP"),
    "pasted.docx": paste_in_docx,
    "pasted.xlsx": paste_in_xlsx,
    "pasted.odt": lambda: makers.odt(**{"Pictures/1.png": draw("PNG")}),
}
TYPED: dict[str, Callable[[], bytes]] = {
    "typed.pdf": lambda: people.pdf("Informe"),
    "logo.pdf": lambda: paste_in_pdf(100, 50),
    "typed.docx": lambda: people.docx("Informe"),
    "logo.docx": lambda: paste_in_docx((300, 100)),
}
