"""Invented scans, as scanners, telephones and word processors wrap them. Most show a black block on white."""

from __future__ import annotations

from collections.abc import Callable
from io import BytesIO
from zipfile import ZipFile

import docx
import font_source_sans_pro
import openpyxl
import pikepdf
import pypdfium2
from openpyxl.drawing.image import Image as SheetImage
from PIL import Image, ImageChops, ImageDraw, ImageFont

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


def write(*lines: str, dpi: int = 150, skew: float = 0, font: str = "SourceSansPro") -> Image.Image:
    """Return a letter sheet with black lines of text. What stands after a TAB is red, so that tests can find it."""
    sheet = Image.new("RGB", (int(8.5 * dpi), 11 * dpi), "white")
    pen, face = ImageDraw.Draw(sheet), ImageFont.truetype(font_source_sans_pro.font_files_ttf[font], dpi / 6)
    for row, line in enumerate(lines):
        for column, text in enumerate(line.split("\t")):
            pen.text(((0.7 + 2.3 * column) * dpi, (1.5 + row / 2) * dpi), text, "#b00000" if column else "black", face)
    return sheet.rotate(skew, Image.Resampling.BICUBIC, expand=True, fillcolor="white")


def encode(picture: Image.Image, format: str = "PDF", **options: object) -> bytes:
    picture.save(held := BytesIO(), format, **options)
    return held.getvalue()


def find_red(picture: Image.Image) -> tuple[int, int, int, int] | None:
    red, green, _blue = picture.convert("RGB").split()
    return ImageChops.subtract(red, green).point(lambda more: 255 * (more > 70)).getbbox()


def list_pictures(content: bytes) -> list[Image.Image]:
    """Return every picture in a file, drawn or not, and the pages of a PDF as a reader shows them."""
    if content.startswith(b"PK"):
        with ZipFile(BytesIO(content)) as package:
            return [Image.open(package.open(name)) for name in package.namelist() if "/media/" in name]
    if not content.startswith(b"%PDF"):
        return [Image.open(BytesIO(content))]
    with pikepdf.open(BytesIO(content)) as pdf:
        found = [one for one in pdf.objects if isinstance(one, pikepdf.Stream) and one.get("/Subtype") == "/Image"]
        held = [pikepdf.PdfImage(one).as_pil_image() for one in found]
    return [*(page.render().to_pil().copy() for page in pypdfium2.PdfDocument(content)), *held]


def has_red(content: bytes) -> bool:
    return any(map(find_red, list_pictures(content)))


LISTED = (
    "Taller con vecinos de la colonia, lista de quienes vinieron",
    "Rosa Inventada Luna\tIELR800101MDFNNS09\t55 0000 0101",
    "Juan Ficticio Sol\tFISJ750505HDFCLN02\t(81) 0000-0102",
)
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
