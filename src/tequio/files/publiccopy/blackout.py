"""A cleaned copy with black boxes: what was under them is in none of its bytes.

A PDF is built anew. A page with a box becomes one picture; of the others only what they draw is taken over.
"""

from __future__ import annotations

import io
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pikepdf
from django.utils.translation import gettext_lazy as _
from pikepdf import Dictionary, Matrix, Name
from PIL import Image

from tequio.files.publiccopy.office import pack_parts
from tequio.files.screening.scans import FORMATS, find_parts
from tequio.files.sniff import zips
from tequio.kit.policy import Refused
from tequio.paper.pdfs.boxes import Box, paint_boxes, paint_pages

Boxes = Mapping[str, Sequence[Box]]  # by page, named as `find_scans` does
_DRAWN = {"/Type", "/Parent", "/Contents", "/Resources", "/MediaBox", "/CropBox", "/Rotate", "/UserUnit", "/Group"}
_DEEPEST = 20  # drawings within drawings
_UNSEEN = _("This document has a picture that cannot be blacked out here. Save it as PDF and hand that in.")
_HEAVY = _("This PDF has too many pages to black out, or one that cannot be drawn. Divide it in smaller documents.")


def black_out(copy: bytes, boxes: Boxes) -> bytes:
    """Return a PDF, an office file or a picture with the pixels under some boxes overwritten. Raises Refused."""
    if copy.startswith(b"%PDF-"):
        return _black_out_pdf(copy, {int(page): found for page, found in boxes.items()})
    if not copy.startswith(b"PK"):
        return black_out_picture(copy, boxes["1"])
    parts = zips.entries(io.BytesIO(copy))
    try:
        for name in {*find_parts(copy), *boxes}:
            # One that cannot be opened may be another form of one that is blacked out.
            Image.open(io.BytesIO(parts[name]), formats=FORMATS).close()
        return pack_parts(parts | {name: black_out_picture(parts[name], found) for name, found in boxes.items()})
    except (OSError, KeyError) as error:
        raise Refused("upload", _UNSEEN) from error


def black_out_picture(content: bytes, boxes: Sequence[Box]) -> bytes:
    """Return a picture in its own format, with nothing but its pixels."""
    with Image.open(io.BytesIO(content), formats=FORMATS) as opened:
        kind = "JPEG" if opened.format == "MPO" else opened.format
        plain = opened.point(lambda grey: grey / 256) if opened.mode == "I;16" else opened
        picture = plain.convert("RGBA" if opened.has_transparency_data else "L" if opened.mode == "L" else "RGB")
    picture.info.clear()
    paint_boxes(picture, boxes)
    picture.save(written := io.BytesIO(), kind, quality=92)
    return written.getvalue()


def _black_out_pdf(copy: bytes, boxes: Mapping[int, Sequence[Box]]) -> bytes:
    with pikepdf.open(io.BytesIO(copy)) as old, pikepdf.new() as new:
        try:
            painted = paint_pages(copy, dict.fromkeys(_list_flattened(old, list(boxes)), ()) | dict(boxes))
        except TimeoutError as error:
            raise Refused("upload", _HEAVY) from error
        for number, page in enumerate(old.pages, start=1):
            if number in painted:
                _add_picture(new, *painted[number])
                continue
            for key in set(page.obj.keys()) - _DRAWN:
                del page.obj[key]
            new.pages.append(page)
        new.save(written := io.BytesIO(), deterministic_id=True, object_stream_mode=pikepdf.ObjectStreamMode.generate)
    return written.getvalue()


def _add_picture(pdf: pikepdf.Pdf, jpeg: bytes, size: tuple[float, float]) -> None:
    with Image.open(io.BytesIO(jpeg), formats=["JPEG"]) as picture:
        space = Name.DeviceGray if picture.mode == "L" else Name.DeviceRGB
        said = {"Width": picture.width, "Height": picture.height, "ColorSpace": space, "BitsPerComponent": 8}
    drawn = pdf.make_stream(jpeg, Type=Name.XObject, Subtype=Name.Image, Filter=Name.DCTDecode, **said)
    page = pdf.add_blank_page()
    page.obj.MediaBox, page.obj.Resources = [0, 0, *size], Dictionary(XObject=Dictionary(Page=drawn))
    page.obj.Contents = pdf.make_stream(b"%.3f 0 0 %.3f 0 0 cm /Page Do" % size)


def _list_flattened(pdf: pikepdf.Pdf, boxed: Sequence[int]) -> Iterator[int]:
    """Yield the other pages that must become a picture too, and take from all the resources that they do not draw.

    Such a page would look different without its remarks or layers, or holds a drawing of a boxed page that it does not
    show as that does: two halves of one scan, but no letterhead.
    """
    layers = pdf.Root.get("/OCProperties", Dictionary()).get("/D", Dictionary())
    has_hidden = len(layers.get("/OFF", ())) > 0 or layers.get("/BaseState") == Name.OFF
    places = {number: set(_place_drawings(page)) for number, page in enumerate(pdf.pages, start=1)}
    under = {one for number in boxed for one in places[number]}
    for number, page in enumerate(pdf.pages, start=1):
        page.remove_unreferenced_resources()
        elsewhere = {drawing for drawing, _place in under - places[number]}
        remarks = [one for one in page.obj.get("/Annots", ()) if one is not None and one.get("/Subtype") != Name.Link]
        if has_hidden or remarks or _list_objects(page) & elsewhere:
            yield number


def _place_drawings(page: Any) -> Iterator[tuple[object, object]]:
    """Yield each stream that a page draws, with where it does."""
    view = tuple(map(float, page.cropbox))
    contents = page.obj.get("/Contents", ())
    for one in [contents] if isinstance(contents, pikepdf.Stream) else contents:
        yield one.objgen, view
    resources = page.obj.get("/Resources", Dictionary())
    yield from ((one, (view, at)) for one, at in _follow_drawings(page, resources, Matrix(), _DEEPEST))


def _follow_drawings(drawing: Any, resources: Any, at: Matrix, depth: int) -> Iterator[tuple[object, object]]:
    if not depth:
        raise Refused("upload", _HEAVY)
    saved: list[Matrix] = []
    for step in pikepdf.parse_content_stream(drawing, "q Q cm Do scn"):
        match str(step.operator):
            case "q":
                saved.append(at)
            case "Q":
                at = saved.pop() if saved else at
            case "cm":
                at = Matrix(*map(float, step.operands)) @ at
            case operator if len(step.operands) and isinstance(name := step.operands[-1], Name):
                drawn = resources.get("/XObject" if operator == "Do" else "/Pattern", Dictionary()).get(name)
                if isinstance(drawn, pikepdf.Stream):
                    yield drawn.objgen, at.shorthand
                    if drawn.get("/Subtype") != Name.Image:
                        yield from _follow_drawings(drawn, drawn.get("/Resources", resources), at, depth - 1)


def _list_objects(page: Any) -> set[object]:
    """Return all objects that would go with a page into another PDF."""
    found: set[object] = set()
    waiting = [page.obj.get(key) for key in ("/Contents", "/Resources", "/Group")]
    while waiting:
        thing = waiting.pop()
        if isinstance(thing, Dictionary | pikepdf.Array | pikepdf.Stream) and thing.objgen not in found:
            found |= {thing.objgen} if thing.is_indirect else set()
            waiting += list(thing) if isinstance(thing, pikepdf.Array) else [one for _key, one in thing.items()]
    return found
