"""The process that paints and reads pages for boxes.py, with little memory and little time.

Its folder holds `file` and `order`. For each page that it finishes it leaves `NUMBER.json`, and a painted `NUMBER.jpg`.
"""

from __future__ import annotations

import json
import math
import signal
from collections.abc import Iterator, Sequence
from itertools import groupby
from pathlib import Path

import pypdfium2 as pdfium
from PIL import Image, ImageChops

from tequio.kit.confinement import limit_process
from tequio.paper.pdfs.boxes import SECONDS, WHOLE, Box, Words, paint_boxes
from tequio.paper.pdfs.scans import locate_words

_MEMORY = 1_500_000_000
_DPI, _LEAST, _MOST = 200, 2200, 4000  # and the pixels of a page's longer side
_READ = 2600  # the same, for Tesseract
_FORMATS = ("JPEG", "PNG", "WEBP", "GIF", "BMP", "TIFF")


def _paint_page(page: pdfium.PdfPage, boxes: Sequence[Box], path: str) -> None:
    side = max(page.get_size())
    picture = page.render(scale=min(max(side * _DPI / 72, _LEAST), _MOST) / side).to_pil().convert("RGB")
    paint_boxes(picture, boxes)
    grey = picture.convert("L")
    has_colour = ImageChops.difference(picture, grey.convert("RGB")).getbbox()
    (picture if has_colour else grey).save(path, "JPEG", quality=80)


def _read_text(page: pdfium.PdfPage) -> Iterator[Words]:
    """Yield the lines that a page holds as text, seen or not."""
    text = page.get_textpage()
    letters = [chr(pdfium.raw.FPDFText_GetUnicode(text, at)) for at in range(text.count_chars())]
    view = pdfium.PdfPosConv(page, (0, 0, WHOLE, WHOLE, 0))

    def locate(word: list[int]) -> tuple[str, Box]:
        edges = [text.get_charbox(at) for at in word]
        across, down = zip(*(view.to_bitmap(*one[at : at + 2]) for one in edges for at in (0, 2)), strict=True)
        return "".join(letters[at] for at in word), (min(across), min(down), max(across), max(down))

    for _is_end, line in groupby(range(len(letters)), lambda at: letters[at] in "\r\n"):
        yield [locate(list(word)) for is_blank, word in groupby(line, lambda at: letters[at].isspace()) if not is_blank]


def _read_picture(picture: Image.Image, tesseract: str) -> Iterator[Words]:
    across, down = WHOLE / picture.width, WHOLE / picture.height
    for line in locate_words(picture, tesseract):
        yield [
            (text, (int(left * across), int(top * down), math.ceil(right * across), math.ceil(bottom * down)))
            for text, (left, top, right, bottom) in line
        ]


def _open_picture() -> Image.Image:
    with Image.open("file", formats=_FORMATS) as opened:
        opened.draft("L", (_READ, _READ))
        layer = (opened.point(lambda grey: grey / 256) if opened.mode == "I;16" else opened).convert("LA")
    picture = Image.new("L", layer.size, "white")
    picture.paste(layer, mask=layer)
    scale = min(_READ / max(picture.size), 3)
    return picture.resize((math.ceil(picture.width * scale), math.ceil(picture.height * scale)))


def _read_page(page: pdfium.PdfPage, tesseract: str) -> Iterator[Words]:
    yield from _read_text(page)
    if tesseract:
        picture = page.render(scale=_READ / max(page.get_size()), grayscale=True).to_pil().convert("L")
        yield from _read_picture(picture, tesseract)


def _answer(number: str, said: object) -> None:
    Path("answer").write_text(json.dumps(said))
    Path("answer").rename(f"{number}.json")


def _serve() -> None:
    limit_process(_MEMORY, SECONDS)
    signal.alarm(SECONDS)
    order = json.loads(Path("order").read_bytes())
    with Path("file").open("rb") as file:
        if file.read(5) != b"%PDF-":
            _answer("1", list(_read_picture(_open_picture(), order["tesseract"])))
            return
    pdf = pdfium.PdfDocument("file")
    for number, boxes in order.get("paint", {}).items():
        _paint_page(page := pdf[int(number) - 1], boxes, f"{number}.jpg")
        _answer(number, page.get_size())
        page.close()
    for number, is_scan in order.get("read", {}).items():
        _answer(number, list(_read_page(page := pdf[int(number) - 1], order["tesseract"] if is_scan else "")))
        page.close()


if __name__ == "__main__":
    _serve()
