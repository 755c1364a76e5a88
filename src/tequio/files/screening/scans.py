"""Finds what only a person can read in a file: a photo, scanned pages, pictures pasted in a document."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from typing import Any

import pikepdf
from PIL import Image

from tequio.files.screening.finding import AT_ONCE
from tequio.files.sniff import Kind
from tequio.paper.package import Package
from tequio.paper.pdf import MOST_PAGE

FORMATS = ("JPEG", "PNG", "WEBP", "GIF", "BMP", "TIFF")
LEAST_SHARE = 0.03  # of a page: a voter's card covers 0.076 of a letter sheet, a logo of 4 by 4 cm 0.027
LEAST_PIXELS = 50_000  # a voter's card at 96 dpi has 66,000
_LETTER_SHEET = 612 * 792
_MOST_DRAWINGS = 500  # that one page calls
_PICTURE = re.compile(r"(^|/)(media|pictures)/.*[^/]$|\.(jpe?g|png|webp|gif|bmp|tiff?|emf|wmf)$", re.IGNORECASE)


def find_scans(kind: Kind, content: bytes, *, is_scan: bool | None = None) -> list[str]:
    """Return what to look at: page numbers of a PDF, part names of an office file, or "1" for the file itself.

    `is_scan` settles the question where the caller knows. What cannot be examined counts as a scan.
    """
    if is_scan is False or kind.family == "text":
        return []
    if kind.family == "picture":
        return ["1"]
    try:
        return list(_find_pages(content, bool(is_scan)) if kind.family == "pdf" else find_parts(content))
    except Exception:  # parsers of hostile bytes fail in ways that no list of exceptions holds
        return ["1"]


def find_parts(content: bytes) -> Iterator[str]:
    """Yield the names of the pictures in an office file that are large enough to hold data."""
    package = Package(content)
    for name in filter(_PICTURE.search, package.names):
        try:
            with Image.open(BytesIO(package.read(name)), formats=FORMATS) as picture:
                is_small = picture.width * picture.height < LEAST_PIXELS
        except OSError:  # EMF and SVG may wrap a photo
            is_small = False
        if not is_small:
            yield name


def _find_pages(content: bytes, is_scan: bool) -> Iterator[str]:
    until = time.monotonic() + AT_ONCE.seconds
    seen: set[tuple[int, int]] = set()
    with pikepdf.open(BytesIO(content)) as pdf:
        for number, page in enumerate(pdf.pages, start=1):
            if is_scan or _is_scanned(page, _Ink(until, seen)):
                yield str(number)


def _is_scanned(page: Any, ink: _Ink) -> bool:
    """Judge by what a page draws: a scanner's stamp or text layer says nothing about the picture under it."""
    resources = page.obj.get("/Resources", {})
    stamps = [one.get("/AP", {}).get("/N") for one in page.obj.get("/Annots", ()) if one is not None]
    if any(map(_calls_drawings, stamps)):
        return True
    try:
        box = pikepdf.Rectangle(page.mediabox)
        page.contents_coalesce()
        if "/Contents" in page.obj:
            ink.measure(page.obj.Contents, resources, 1)
    except TimeoutError:
        return bool(len(resources.get("/XObject", ()))) or "/Font" not in resources
    except pikepdf.PdfError, ValueError, TypeError, LookupError, RecursionError:
        return True
    if not ink.has_text:
        return ink.has_shapes or ink.pictures > 0
    return ink.pixels >= LEAST_PIXELS or ink.pictures >= LEAST_SHARE * min(abs(box.width * box.height), _LETTER_SHEET)


def _calls_drawings(drawing: Any) -> bool:
    resources: Any = drawing.get("/Resources", {}) if isinstance(drawing, pikepdf.Stream) else {}
    return len(resources.get("/XObject", ())) > 0


@dataclass
class _Ink:
    """What a page draws; `pictures` is their area in square points, summed because scanners cut pages in strips."""

    until: float
    seen: set[tuple[int, int]]  # the pictures of the document so far: a letterhead is shown once
    pictures: float = 0
    pixels: int = 0  # of its largest new picture, which can be enlarged however small it is drawn
    has_text: bool = False
    has_shapes: bool = False
    drawings: int = 0

    def measure(self, drawing: Any, resources: Any, scale: float) -> None:
        """Add a content stream, in which a unit square has the area `scale`."""
        self.drawings += 1
        if time.monotonic() > self.until:
            raise TimeoutError
        if self.drawings > _MOST_DRAWINGS or len(drawing.read_bytes()) > MOST_PAGE:
            raise ValueError
        if any(_calls_drawings(one) for _name, one in resources.get("/Pattern", {}).items()):
            self.pictures += _LETTER_SHEET
        self._follow_operators(drawing, resources, scale)

    def _follow_operators(self, drawing: Any, resources: Any, scale: float) -> None:
        saved: list[float] = []
        for step in pikepdf.parse_content_stream(drawing, "q Q cm Do BI ID EI Tj TJ ' \" f f* S B"):
            match str(step.operator):
                case "q":
                    saved.append(scale)
                case "Q":
                    scale = saved.pop() if saved else scale
                case "cm":
                    scale *= _scale_area(step.operands)
                case "Do":
                    self._measure_object(resources["/XObject"][step.operands[0]], resources, scale)
                case "INLINE IMAGE" if isinstance(step, pikepdf.ContentStreamInlineImage):
                    self.pictures += scale
                    self.pixels = max(self.pixels, step.iimage.width * step.iimage.height)
                case "Tj" | "TJ" | "'" | '"':
                    self.has_text = True
                case _:
                    self.has_shapes = True

    def _measure_object(self, drawn: Any, resources: Any, scale: float) -> None:
        if drawn.get("/Subtype") == pikepdf.Name.Form:
            scale *= _scale_area(drawn.get("/Matrix", (1, 0, 0, 1)))
            self.measure(drawn, drawn.get("/Resources", resources), scale)
        else:
            self.pictures += scale
            if drawn.objgen not in self.seen:
                self.seen.add(drawn.objgen)
                self.pixels = max(self.pixels, int(drawn["/Width"]) * int(drawn["/Height"]))


def _scale_area(matrix: Any) -> float:
    a, b, c, d, *_shift = map(float, matrix)
    return abs(a * d - b * c)
