"""The public copy of a PDF: wherever a photo or a name hides, it is gone; title, language and marks stay."""

from __future__ import annotations

import base64
import io
import struct
import zlib
from collections.abc import Callable
from typing import Any

import page
import pikepdf
import pytest
from pikepdf import Array, Dictionary, Name, Stream
from PIL import Image

from tequio.files import publiccopy, sniff
from tequio.files.publiccopy import strip
from tequio.files.tests import makers
from tequio.files.tests.makers import PERSON
from tequio.kit.policy import Refused
from tequio.paper import typeset
from tequio.paper.writing import Heading, Paper, Paragraph
from tests.chance import IS_SOAK, dice

JPEG = makers.picture()
Place = Callable[[pikepdf.Pdf, Any], None]


def public(content: bytes) -> bytes:
    file = io.BytesIO(content)
    return publiccopy.make(sniff.identify("a.pdf", file), file)


def saved(pdf: pikepdf.Pdf, **how: Any) -> bytes:
    out = io.BytesIO()
    pdf.save(out, **how)
    return out.getvalue()


def tells(content: bytes) -> bool:
    """Tell whether a PDF names the person, or a place, anywhere."""
    return any(word in makers.laid_open(content) for word in (PERSON.encode(), b"Exif\x00", b"GPS"))


def a85(content: bytes) -> bytes:
    return base64.a85encode(content) + b"~>"


def run_length(content: bytes) -> bytes:
    runs = [content[at : at + 128] for at in range(0, len(content), 128)]
    return b"".join(bytes([len(run) - 1]) + run for run in runs) + b"\x80"


PACKINGS: dict[str, tuple[tuple[str, ...], Callable[[bytes], bytes]]] = {
    "plain": ((), lambda photo: photo),
    "flate": (("/FlateDecode",), zlib.compress),
    "ascii85": (("/ASCII85Decode",), a85),
    "hexadecimal": (("/ASCIIHexDecode",), lambda photo: photo.hex().encode() + b">"),
    "run length": (("/RunLengthDecode",), run_length),
    "two": (("/ASCII85Decode", "/FlateDecode"), lambda photo: a85(zlib.compress(photo))),
}


def photo_of(pdf: pikepdf.Pdf, content: bytes = JPEG, packing: str = "plain", kind: Name = Name.DCTDecode) -> Any:
    names, pack = PACKINGS[packing]
    photo = Stream(pdf, pack(content))
    photo.Filter = Array([*(Name(name) for name in names), kind])
    photo.Type, photo.Subtype = Name.XObject, Name.Image
    photo.Width, photo.Height, photo.ColorSpace, photo.BitsPerComponent = 40, 30, Name.DeviceRGB, 8
    return pdf.make_indirect(photo)


def in_page(pdf: pikepdf.Pdf, photo: Any) -> None:
    pdf.pages[0].Resources = Dictionary(XObject=Dictionary(A=photo, B=photo_of(pdf)))


def drawing_with(pdf: pikepdf.Pdf, photo: Any) -> Any:
    form = Stream(pdf, b"/A Do")
    form.Subtype, form.BBox, form.Resources = Name.Form, Array([0, 0, 9, 9]), Dictionary(XObject=Dictionary(A=photo))
    return pdf.make_indirect(form)


def in_drawing(pdf: pikepdf.Pdf, photo: Any) -> None:
    pdf.pages[0].Resources = Dictionary(XObject=Dictionary(Form=drawing_with(pdf, photo)))


def in_pattern(pdf: pikepdf.Pdf, photo: Any) -> None:
    pattern = drawing_with(pdf, photo)
    pattern.PatternType = 1
    pdf.pages[0].Resources = Dictionary(Pattern=Dictionary(P=pattern))


def in_remark(pdf: pikepdf.Pdf, photo: Any) -> None:
    stamp = Dictionary(Subtype=Name.Stamp, Rect=[0, 0, 9, 9], T=PERSON, AP=Dictionary(N=drawing_with(pdf, photo)))
    pdf.pages[0].Annots = Array([stamp])


def in_mask(pdf: pikepdf.Pdf, photo: Any) -> None:
    above = photo_of(pdf, strip.metadata(JPEG))
    above.SMask = photo
    in_page(pdf, above)


def in_thumbnail(pdf: pikepdf.Pdf, photo: Any) -> None:
    pdf.pages[0].Thumb = photo


@pytest.mark.slow
@pytest.mark.parametrize("packing", PACKINGS)
@pytest.mark.parametrize("place", [in_page, in_drawing, in_pattern, in_remark, in_mask, in_thumbnail])
def test_a_photo_is_cleaned_wherever_it_stands_and_however_it_is_packed(place: Place, packing: str) -> None:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    place(pdf, photo_of(pdf, packing=packing))

    shown = public(saved(pdf))

    assert not tells(shown)
    with pikepdf.open(io.BytesIO(shown)) as copy:
        photos = [one for one in copy.objects if isinstance(one, Stream) and one.get("/Subtype") == Name.Image]
        assert {one.read_raw_bytes() for one in photos} == ({strip.metadata(JPEG)} if place != in_thumbnail else set())


def jpeg_2000(boxes: bool = True) -> bytes:
    out = io.BytesIO()
    image = Image.radial_gradient("L").resize((40, 30)).convert("RGB")
    image.save(out, "JPEG2000", comment=PERSON, no_jp2=not boxes)
    words = f"<x:xmpmeta>{PERSON}</x:xmpmeta>".encode()
    box = struct.pack(">I4s16s", 24 + len(words), b"uuid", b"\xbe" * 16) + words
    return out.getvalue() + (box if boxes else b"")


@pytest.mark.parametrize("boxes", [True, False])
def test_a_photo_in_jpeg_2000_keeps_its_pixels_and_no_words(boxes: bool) -> None:
    taken = jpeg_2000(boxes)
    pdf = pikepdf.new()
    pdf.add_blank_page()
    in_page(pdf, photo_of(pdf, taken, kind=Name.JPXDecode))
    assert PERSON.encode() in taken

    shown = public(saved(pdf))

    assert not tells(shown)
    with pikepdf.open(io.BytesIO(shown)) as copy:
        kept = copy.pages[0].Resources.XObject.A.read_raw_bytes()
    with Image.open(io.BytesIO(taken)) as before, Image.open(io.BytesIO(kept)) as after:
        assert before.tobytes() == after.tobytes()


def test_a_photo_inside_the_drawing_itself_is_cleaned_or_the_file_refused() -> None:
    def drawn(filters: bytes, photo: bytes) -> bytes:
        pdf = pikepdf.new()
        pdf.add_blank_page()
        head = b"q BI /W 40 /H 30 /BPC 8 /CS /RGB /F " + filters + b" ID "
        pdf.pages[0].Contents = Stream(pdf, head + photo + b"\nEI Q")
        return saved(pdf)

    plain = public(drawn(b"/DCT", JPEG))

    assert not tells(plain)
    assert strip.metadata(JPEG) in makers.laid_open(plain)
    with pytest.raises(Refused):
        public(drawn(b"[/A85 /DCT]", a85(JPEG)))


def test_what_any_object_says_of_its_author_is_gone() -> None:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    packet = Stream(pdf, f'<?xpacket begin=""?><x>{PERSON}</x>'.encode())
    packet.Type, packet.Subtype = Name.Metadata, Name.XML
    font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica, Metadata=packet)
    layer = Dictionary(Type=Name.OCG, Name="Plano", Usage=Dictionary(CreatorInfo=Dictionary(Creator=PERSON)))
    first = pdf.pages[0]
    first.Resources = Dictionary(Font=Dictionary(F=font), Properties=Dictionary(L=pdf.make_indirect(layer)))
    first.PieceInfo = Dictionary(Word=Dictionary(Private=Dictionary(Autor=PERSON)))
    pdf.Root.Threads = Array([pdf.make_indirect(Dictionary(Type=Name.Thread, I=Dictionary(Author=PERSON)))])
    pdf.Root.Extraña = Dictionary(Dueña=PERSON)
    pdf.trailer.Otra = Dictionary(Autor=PERSON)

    shown = public(saved(pdf))

    assert not tells(shown)
    assert b"Plano" in makers.laid_open(shown)


def test_an_older_state_of_the_file_is_not_carried_along() -> None:
    first = makers.pdf(object_stream_mode=pikepdf.ObjectStreamMode.generate)
    with pikepdf.open(io.BytesIO(first)) as pdf:
        del pdf.Root.Metadata
        del pdf.trailer["/Info"]
        newest = saved(pdf)

    assert not tells(public(first + newest))


def test_a_file_locked_with_an_empty_password_is_cleaned() -> None:
    shown = public(makers.pdf(encryption=pikepdf.Encryption(owner="x", user="")))

    assert not tells(shown)


def test_a_tagged_paper_keeps_title_language_tags_and_marks() -> None:
    paper = Paper("Mesa de <obra> pública", "es-mx", "2026-01-01", blocks=(Heading("Uno"), Paragraph("Dos")))
    made = typeset.pdf(paper)

    shown = public(made)

    for profile in (page.ValidationProfile.PDF_UA_1, page.ValidationProfile.PDF_A_2A):
        assert page.validate_pdf_bytes(shown, profile=profile).is_compliant
    with pikepdf.open(io.BytesIO(made)) as before, pikepdf.open(io.BytesIO(shown)) as after:
        told = after.open_metadata()
        assert (told["dc:title"], str(after.docinfo["/Title"])) == (paper.title, paper.title)
        assert (told["pdfuaid:part"], told.pdfa_status) == ("1", "2A")
        assert not {"xmp:CreatorTool", "xmpMM:DocumentID"} & set(told)
        assert after.Root.Lang == before.Root.Lang
        assert after.Root.MarkInfo.Marked
        assert after.Root.ViewerPreferences.DisplayDocTitle
    assert makers.laid_open(shown).count(b"/StructElem") == makers.laid_open(made).count(b"/StructElem") > 2


@pytest.mark.parametrize("title", ["", "Microsoft Word - acta", f"C:\\Users\\{PERSON}\\acta.docx", "acta_final.docx"])
def test_the_name_of_a_file_is_no_title_and_no_mark_is_invented(title: str) -> None:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    pdf.docinfo["/Title"] = title

    with pikepdf.open(io.BytesIO(public(saved(pdf)))) as copy:
        assert "/Metadata" not in copy.Root
        assert "/Info" not in copy.trailer


def test_an_author_whose_name_stands_on_the_page_too_is_no_reason_to_refuse() -> None:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    pdf.docinfo["/Author"] = PERSON
    pdf.pages[0].Contents = Stream(pdf, f"BT ({PERSON}) Tj ET".encode())

    assert makers.laid_open(public(saved(pdf))).count(PERSON.encode()) == 1


def test_a_mended_file_may_name_its_author_where_people_read_it() -> None:
    pdf = pikepdf.new()
    pdf.add_blank_page()
    pdf.docinfo["/Author"] = "Contraloría"
    link = Dictionary(S=Name.URI, URI="https://example.org/Contraloría")
    pdf.pages[0].Annots = Array([Dictionary(Subtype=Name.Link, Rect=[0, 0, 9, 9], Contents="Contraloría", A=link)])
    shifted = saved(pdf).replace(b"\n", b"\n\n", 1)  # every place in its table of objects is wrong

    with pikepdf.open(io.BytesIO(public(shifted))) as copy:
        assert str(copy.pages[0].Annots[0].Contents) == "Contraloría"


@pytest.mark.slow
def test_no_single_missing_byte_lets_a_name_through() -> None:
    content = makers.pdf()
    chance = dice(12)
    places = range(len(content)) if IS_SOAK else sorted(chance.sample(range(len(content)), 250))
    assert [at for at in places if leaks(content[:at] + content[at + 1 :])] == []


@pytest.mark.slow
def test_no_flipped_or_missing_bytes_let_a_name_through() -> None:
    chance = dice(3)
    content = makers.pdf(object_stream_mode=pikepdf.ObjectStreamMode.generate)
    for seed in (content, makers.pdf()):
        for _time in range(4000 if IS_SOAK else 100):
            assert not leaks(makers.damage(seed, chance))


def leaks(content: bytes) -> bool:
    """Tell whether a damaged file has a public copy that names the person."""
    try:
        return tells(public(content))
    except Refused:
        return False
