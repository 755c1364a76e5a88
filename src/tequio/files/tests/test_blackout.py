"""What lies under a black box is in no byte of the copy. In these files, what is personal is red."""

from __future__ import annotations

from io import BytesIO
from typing import Any

import docx
import pikepdf
import pypdfium2
import pytest
import typst
from pikepdf import Dictionary, Name
from PIL import Image

from tequio.files import publiccopy
from tequio.files.sniff import KINDS
from tequio.files.tests import makers, scans
from tequio.kit.policy import Refused
from tequio.paper.pdfs import boxes

pytestmark = pytest.mark.slow

SECRET = "IELR800101MDFNNS09"
SHEET = scans.write(*scans.LISTED, dpi=72)


def make(extension: str, content: bytes, drawn: Any = None) -> bytes:
    return publiccopy.make(KINDS[extension], BytesIO(content), None, drawn)


def surround_red(picture: Image.Image) -> list[int]:
    edges = zip(scans.find_red(picture), picture.size * 2, (-4, -4, 4, 4), strict=True)
    return [edge * 1000 // side + margin for edge, side, margin in edges]


def measure_black(picture: Image.Image) -> float:
    shades = picture.convert("L").histogram()
    return sum(shades[:30]) / sum(shades)


def read_texts(content: bytes) -> list[str]:
    return [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(content)]


@pytest.mark.parametrize("rotation", [0, 90, 180, 270])
def test_a_turned_and_cropped_page_is_blacked_out_where_a_reader_shows_it(rotation: int) -> None:
    with pikepdf.open(BytesIO(scans.encode(SHEET))) as pdf:
        pdf.pages[0].Rotate, pdf.pages[0].CropBox = rotation, [30, 300, 590, 760]
        content = scans.save(pdf)
    shown = scans.list_pictures(content)[0]

    copy = make("pdf", content, {"1": [surround_red(shown)]})

    assert not scans.has_red(copy)
    assert scans.list_pictures(copy)[0].size == shown.size
    assert 0.04 < measure_black(scans.list_pictures(copy)[0]) < 0.1


@pytest.mark.parametrize(("extension", "format"), [("jpg", "JPEG"), ("png", "PNG"), ("webp", "WEBP")])
@pytest.mark.parametrize("orientation", [1, 3, 6, 7])
def test_a_photo_is_blacked_out_as_it_stands_upright(extension: str, format: str, orientation: int) -> None:
    (exif := Image.Exif())[0x0112] = orientation
    content = scans.encode(SHEET, format, exif=exif)
    (shown,) = scans.list_pictures(make(extension, content))

    (black,) = scans.list_pictures(make(extension, content, {"1": [surround_red(shown)]}))

    assert (scans.find_red(black), black.size, black.format, dict(black.getexif())) == (None, shown.size, format, {})
    assert measure_black(black) < 0.1


@pytest.mark.parametrize("mode", ["P", "RGBA", "LA", "1", "I;16"])
def test_a_box_is_opaque_black_in_any_kind_of_picture(mode: str) -> None:
    content = scans.encode(Image.effect_noise((99, 99), 90).convert(mode), "PNG")

    (black,) = scans.list_pictures(make("png", content, {"1": [[105, 105, 500, 500]]}))

    assert black.convert("RGBA").crop((10, 10, 50, 50)).getcolors() == [(1600, (0, 0, 0, 255))]


def hide_everywhere() -> bytes:
    """A scan whose words stand also in all that a PDF can carry, before a typed page that shares its resources."""
    typed = typst.compile(b"Acuerdos de la mesa")
    with pikepdf.open(BytesIO(scans.encode(SHEET))) as pdf, pikepdf.open(BytesIO(typed)) as second:
        pdf.pages.append(second.pages[0])
        first, last = pdf.pages
        last.Resources.XObject = first.Resources.XObject
        first.Resources.Font = Dictionary(F=Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica))
        first.contents_add(f"BT 3 Tr /F 9 Tf 220 640 Td ({SECRET}) Tj ET".encode())
        first.Thumb = next(iter(first.Resources.XObject.values()))
        field = pdf.make_indirect(Dictionary(Subtype=Name.Widget, FT=Name.Tx, T="c", V=SECRET, Rect=[0, 0, 1, 1]))
        first.Annots = [field, Dictionary(Subtype=Name.Text, Contents=SECRET, Rect=[0, 0, 1, 1])]
        last.Annots = [Dictionary(Subtype=Name.Link, Rect=[0, 0, 9, 9], Dest=[first.obj, Name.Fit])]
        pdf.Root.AcroForm, pdf.docinfo.Title = Dictionary(Fields=[field]), f"Lista de {SECRET}"
        pdf.Root.StructTreeRoot = Dictionary(K=Dictionary(S=Name.Figure, Alt=SECRET, Pg=first.obj))
        with pdf.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem(SECRET, 0))
        return scans.save(pdf)


def test_nothing_of_a_boxed_page_survives_elsewhere_and_other_pages_keep_their_text() -> None:
    content, drawn = hide_everywhere(), {"1": [surround_red(SHEET)]}
    assert SECRET.encode() in makers.laid_open(make("pdf", content))

    copy = make("pdf", content, drawn)

    assert SECRET.encode() not in makers.laid_open(copy) + copy
    assert (scans.has_red(copy), copy.count(b"%%EOF"), read_texts(copy)) == (False, 1, ["", "Acuerdos de la mesa"])
    with pikepdf.open(BytesIO(copy)) as pdf:
        assert (set(pdf.Root.keys()), "/Info" in pdf.trailer) == ({"/Type", "/Pages"}, False)
    assert copy == make("pdf", content, drawn)


def test_a_page_that_shows_the_other_half_of_the_scan_does_not_carry_this_one() -> None:
    with pikepdf.open(BytesIO(scans.encode(SHEET))) as pdf:
        pdf.pages.append(pdf.pages[0])
        pdf.pages[0].CropBox, pdf.pages[1].CropBox = [0, 396, 612, 792], [0, 0, 612, 396]
        content = scans.save(pdf)

    assert not scans.has_red(make("pdf", content, {"1": [[0, 0, 1000, 1000]]}))


def test_a_letterhead_turns_no_other_page_into_a_picture() -> None:
    source = b'#set page(header: image(bytes(range(9)), format: (encoding: "luma8", width: 3, height: 3)))\n'
    content = typst.compile(source + b"Uno #pagebreak() Dos")

    assert read_texts(make("pdf", content, {"1": [[0, 0, 1000, 500]]})) == ["", "Dos"]


@pytest.mark.parametrize("cover", ["remark", "layer"])
def test_what_another_page_hid_does_not_come_to_light(cover: str) -> None:
    with pikepdf.open(BytesIO(scans.encode(SHEET))) as pdf:
        pdf.add_blank_page()
        if cover == "remark":
            black = pdf.make_stream(b"0 0 612 792 re f", Subtype=Name.Form, BBox=[0, 0, 612, 792])
            pdf.pages[0].Annots = [Dictionary(Subtype=Name.Square, Rect=[0, 0, 612, 792], AP=Dictionary(N=black))]
        else:
            layer = pdf.make_indirect(Dictionary(Type=Name.OCG, Name="oculta"))
            next(iter(pdf.pages[0].Resources.XObject.values())).OC = layer
            pdf.Root.OCProperties = Dictionary(OCGs=[layer], D=Dictionary(OFF=[layer]))
        content = scans.save(pdf)

    assert not scans.has_red(make("pdf", content, {"2": [[0, 0, 9, 9]]}))


def test_a_picture_pasted_in_a_document_is_blacked_out_in_it() -> None:
    document = docx.Document()
    document.add_paragraph("Informe de la mesa")
    document.add_picture(BytesIO(scans.encode(SHEET, "PNG")))

    copy = make("docx", scans.save(document), {"word/media/image1.png": [surround_red(SHEET)]})

    assert (scans.has_red(scans.save(document)), scans.has_red(copy)) == (True, False)
    assert docx.Document(BytesIO(copy)).paragraphs[0].text == "Informe de la mesa"


def test_a_document_with_a_picture_that_nobody_can_see_here_is_refused() -> None:
    content = makers.docx(**{"word/media/1.png": scans.encode(SHEET, "PNG"), "word/media/1.wdp": b"II\xbc\x01"})

    with pytest.raises(Refused, match="PDF"):
        make("docx", content, {"word/media/1.png": [[0, 0, 9, 9]]})


def test_a_page_that_is_not_painted_in_time_makes_no_copy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(boxes, "SECONDS", 0)

    with pytest.raises(Refused, match="PDF"):
        make("pdf", scans.encode(SHEET), {"1": [[0, 0, 9, 9]]})
