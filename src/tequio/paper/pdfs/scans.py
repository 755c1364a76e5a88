"""Pages that are only a picture: made straight and clean, their rules found, and their words read by Tesseract."""

from __future__ import annotations

import cmath
import math
import re
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from statistics import fmean, median
from typing import NamedTuple

from lxml.etree import _Element as Element
from PIL import Image, ImageChops, ImageDraw, ImageMath, ImageStat

from tequio.paper.package import Unreadable, parse
from tequio.paper.pdfs.lattices import find_edges, find_lattices
from tequio.paper.pdfs.shapes import Area, Face, Sheet, Word

_SHORTEST = 22  # points; no letter has so long a stroke
_THICKEST = 4
_SURE, _DOUBTFUL = 70, 45  # Tesseract's confidence, of 100
_FEWEST = 4  # words of a page that is no photo
_SECONDS = 100
_PAGE, _BLOCK, _ORIENTATION = "3", "6", "0"  # Tesseract's --psm
_LINES = ("ocr_line", "ocr_header", "ocr_caption", "ocr_textfloat")
_BULLETS = ("e", "»", "*", "+", "«", ".", "o", "=", "e.", "»e", "©", "°")  # what Tesseract takes a bullet for
# Its Spanish has no @, and a mail that does not look like one would not be kept private.
_MAIL = re.compile(r"([a-z\d])(?:\([A-Za-z\d)]?|[A-Z©&€])(?=[a-z][\w.-]*\.(?:go[bv]|com|org|edu|net|[a-z]{2})\b)")
_BOLDER = 1.16
_LETTER = 792  # points: a picture is taken for a sheet so long


class _Line(NamedTuple):
    """A line as Tesseract read it: each word with its confidence and its box in pixels."""

    words: list[tuple[str, float, Area]]
    base: float
    size: float


def looks_written(picture: Image.Image) -> bool:
    """Say whether a small grey picture may be of a page with words: most of it has one tone, but not all."""
    counts = picture.histogram()
    usual = max(sum(counts[tone : tone + 50]) for tone in range(0, 215, 5)) / sum(counts)
    return 0.55 < usual < 0.9995


def read_scan(picture: Image.Image, sheet: Sheet, tesseract: str) -> None:
    """Give a page the words and rules of its grey picture; none if it shows nothing that can be read."""
    layers = Image.merge("RGB", (*_lift_ink(picture), picture))
    confidence = _read_upright(layers, sheet, tesseract)
    if confidence < _SURE and (quarters := _find_turn(layers.getchannel(0), tesseract)):
        turned = Sheet(sheet.number, sheet.width, sheet.height, is_scan=True)
        turned.turn_upright(quarters)
        if (better := _read_upright(layers.rotate(90 * quarters, expand=True), turned, tesseract)) > confidence:
            vars(sheet).update(vars(turned))
            confidence = better
    if confidence < _DOUBTFUL or len(sheet.words) < _FEWEST:
        sheet.words, sheet.rules = [], []


def _lift_ink(picture: Image.Image) -> tuple[Image.Image, Image.Image]:
    """Return what differs from the ground around it, light on black, and the borders of shades."""
    light, dark = ImageChops.lighter, ImageChops.darker
    without_dark_letters = _spread(_spread(picture.reduce(2), light, 4), dark, 4)
    ground = _spread(_spread(without_dark_letters, dark, 10), light, 10)
    border = ImageChops.difference(_spread(ground, light, 1), _spread(ground, dark, 1)).point(
        lambda tone: 255 * (tone > 22)
    )
    ground = ground.resize(picture.size, Image.Resampling.BILINEAR)
    reach = ground.point(lambda tone: max(tone, 255 - tone) if tone > 170 or tone < 70 else 130)
    ink = ImageMath.lambda_eval(
        lambda given: given["apart"] * 255 / given["reach"], apart=ImageChops.difference(picture, ground), reach=reach
    )
    return ink.convert("L").point(lambda tone: 0 if tone < 45 else tone), border.resize(picture.size)


def _spread(picture: Image.Image, choose: Callable[[Image.Image, Image.Image], Image.Image], reach: int) -> Image.Image:
    """Give each pixel the lightest or darkest tone within reach; Pillow's own filters take seconds for that."""
    for across, down in ((1, 0), (0, 1)):
        done = 0
        while done < reach:
            step = min(2 * done + 1, reach - done)
            moved = (ImageChops.offset(picture, across * way, down * way) for way in (step, -step))
            picture, done = choose(picture, choose(*moved)), done + step
    return picture


def _find_slant(ink: Image.Image) -> float:
    """Return the degrees by which a picture must turn for its lines to be sharpest."""
    small = ink.reduce(3)

    def measure(angle: float) -> float:
        rows = small.rotate(angle, Image.Resampling.BILINEAR).resize((1, small.height), Image.Resampling.BOX)
        return ImageStat.Stat(rows).var[0]

    rough = max((0.0, *(step / 2 for step in range(-8, 9))), key=measure)
    return max((rough + step / 10 for step in (0, -1, 1, -2, 2, -3, 3)), key=measure)


def _find_strokes(ink: Image.Image, scale: float) -> list[Area]:
    """Return the long and thin level strokes of a picture, in pixels."""
    dark = ink.point(lambda tone: 255 * (tone > 60))
    pixels = ImageChops.lighter(dark, ImageChops.offset(dark, 0, 1)).tobytes()
    long = re.compile(rb"\xff{%d,}" % round(_SHORTEST * scale))
    done: list[Area] = []
    growing: list[Area] = []
    for y in range(ink.height):
        for run in long.finditer(pixels[y * ink.width : (y + 1) * ink.width]):
            met = [one for one in growing if one.left < run.end() and run.start() < one.right]
            growing = [one for one in growing if one not in met]
            lefts, tops, rights, _ = zip(Area(run.start(), y, run.end(), y), *met, strict=True)
            growing.append(Area(min(lefts), min(tops), max(rights), y + 1))
        done += [one for one in growing if one.bottom <= y]
        growing = [one for one in growing if one.bottom > y]
    thin = (one for one in done if one.height < _THICKEST * scale + one.width / 150)
    return [one for one in thin if one.width > 2 * _SHORTEST * scale or not _is_among_letters(dark, one)]


def _is_among_letters(dark: Image.Image, stroke: Area) -> bool:
    """Say whether a short stroke is only the feet of letters that touch."""
    left, top, right, bottom = map(int, stroke)
    return any(ImageStat.Stat(dark.crop((left, y, right, y + 2))).mean[0] > 70 for y in (top - 4, bottom + 2))


def _read_upright(layers: Image.Image, sheet: Sheet, tesseract: str) -> float:
    """Read each cell by itself, and then the rest of the page; return how sure Tesseract is."""
    ink, borders, picture = layers.rotate(_find_slant(layers.getchannel(0)), Image.Resampling.BICUBIC).split()
    drawn, scale = ImageChops.lighter(ink, borders), ink.width / sheet.width
    upright = _find_strokes(drawn.transpose(Image.Transpose.TRANSPOSE), scale)
    strokes = _find_strokes(drawn, scale) + [Area(one.top, one.left, one.bottom, one.right) for one in upright]
    pen = ImageDraw.Draw(ink)
    for left, top, right, bottom in strokes:
        pen.rectangle((left - 1, top - 1, right, bottom), fill=0)
    inside = Area(12, 12, sheet.width - 12, sheet.height - 12)  # the border of the paper is no rule
    sheet.rules = [rule for one in strokes if inside.holds(rule := Area(*(side / scale for side in one)))]
    sheet.fills = []
    rest, cells = ink.copy(), []
    for area in sorted(_list_cells(sheet), key=lambda one: one.width * one.height):
        box = (
            int(area.left * scale) + 3,
            int(area.top * scale) + 3,
            int(area.right * scale) - 2,
            int(area.bottom * scale) - 2,
        )
        cell = _lift_white(picture.crop(box)) or rest.crop(box)
        rest.paste(0, box)
        if cell.point(lambda tone: 255 * (tone > 128)).histogram()[255] > 3 * scale * scale:
            cells.append((cell, box[0], box[1]))
    lines = [*_recognise(cells, _BLOCK, scale, tesseract), *_recognise([(rest, 0, 0)], _PAGE, scale, tesseract)]
    sheet.words = _make_words([line for line in lines if _is_legible(line)], ink, scale)
    return fmean([confidence for line in lines for _, confidence, _ in line.words] or [0])


def _lift_white(cell: Image.Image) -> Image.Image | None:
    """Return the letters of a cell, if they are light on a dark ground."""
    tones = ImageStat.Stat(cell)
    ground = tones.median[0]
    if ground > 180 or tones.mean[0] < ground + 2:
        return None
    return cell.point(lambda tone: 0 if tone < ground + 30 else (tone - ground) * 255 // (255 - ground))


def _list_cells(sheet: Sheet) -> Iterator[Area]:
    for lattice in find_lattices(*find_edges(sheet)):
        yield from (cell.area for row in lattice.rows for cell in row if not cell.is_covered)


def _run_tesseract(
    tesseract: str, pictures: Sequence[Image.Image], *options: str
) -> subprocess.CompletedProcess[bytes]:
    with tempfile.TemporaryDirectory() as folder:
        first, *more = (ImageChops.invert(picture) for picture in pictures)
        first.save(path := Path(folder, "pages.tif"), save_all=True, append_images=more)
        try:
            return subprocess.run(  # noqa: S603 (a program of the system)
                [tesseract, str(path), "stdout", *options],
                stdin=subprocess.DEVNULL, capture_output=True, check=False, timeout=_SECONDS,
            )  # fmt: skip
        except subprocess.TimeoutExpired as error:
            raise Unreadable("pdf-too-heavy") from error


def _find_turn(ink: Image.Image, tesseract: str) -> int:
    """Return the quarters by which a page lies turned with the clock; 0 if Tesseract cannot tell."""
    said = _run_tesseract(tesseract, [ink], "--psm", _ORIENTATION, "-c", "min_characters_to_try=20").stdout
    found = re.search(rb"Orientation in degrees: (\d+)", said)
    return int(found[1]) // 90 % 4 if found else 0


def _recognise(
    cuts: Sequence[tuple[Image.Image, int, int]], mode: str, scale: float, tesseract: str
) -> Iterator[_Line]:
    """Yield the lines of some pictures, each cut from the page at a place. hOCR tells baselines, which TSV does not."""
    if not cuts:
        return
    padded = [cut.crop((-10, -10, cut.width + 10, cut.height + 10)) for cut, _, _ in cuts]
    options = ("-l", "spa", "--psm", mode, "--dpi", str(round(72 * scale)), "-c", "tessedit_create_hocr=1")
    done = _run_tesseract(tesseract, padded, *options, "-c", "tessedit_do_invert=0")
    if done.returncode:
        raise Unreadable("pdf-too-heavy")
    root = parse(re.sub(rb"<!DOCTYPE[^>]*>", b"", done.stdout, count=1))
    for page in (one for one in root.iter() if one.get("class") == "ocr_page"):
        _, x, y = cuts[int(_read_numbers(page, "ppageno")[0])]
        for line in (one for one in page.iter() if one.get("class") in _LINES):
            yield _read_line(line, x - 10, y - 10)


def _read_numbers(element: Element, name: str) -> list[float]:
    found = re.search(rf"\b{name} ([-\d. e]+)", element.get("title", ""))
    return [float(number) for number in found[1].split()] if found else []


def _read_line(line: Element, x: int, y: int) -> _Line:
    words = []
    for word in line:
        left, top, right, bottom = _read_numbers(word, "bbox")
        if text := "".join(map(str, word.itertext())).strip():
            words.append((text, _read_numbers(word, "x_wconf")[0], Area(left + x, top + y, right + x, bottom + y)))
    left, top, right, bottom = _read_numbers(line, "bbox")
    slope, offset = _read_numbers(line, "baseline") or (0, 0)
    size = (_read_numbers(line, "x_size") or [bottom - top])[0]
    return _Line(words, y + bottom + offset + slope * (right - left) / 2, max(size, 1))


def _is_legible(line: _Line) -> bool:
    """Say whether a line is words, and not a seal, a signature or dust."""
    counts = [sum(map(str.isalnum, text)) for text, _, _ in line.words]
    least = 0 if max(counts, default=0) > 9 else _SURE if sum(counts) < 2 else 30  # it is never sure of an address
    return any(counts) and max(sure for _, sure, _ in line.words) >= least


def _make_words(lines: Sequence[_Line], ink: Image.Image, scale: float) -> list[Word]:
    if not lines:
        return []
    usual = median(line.size for line in lines for _ in line.words)
    weights = [[_weigh_strokes(ink, box) for _, _, box in line.words] for line in lines]
    plain = median(weight for line in weights for weight in line)
    words = []
    for line, own in zip(lines, weights, strict=True):
        size = usual if 0.7 < line.size / usual < 1.3 or len(line.words) < 2 and line.size < usual else line.size
        top, bottom = (line.base - 0.8 * size) / scale, (line.base + 0.2 * size) / scale
        label = next((at for at, (text, _, _) in enumerate(line.words, 1) if text.endswith(":")), 0)
        for at, (text, _, box) in enumerate(line.words):
            is_bold = median(own[:label] if at < label else own[label:]) > plain * _BOLDER
            gap = line.words[1][2].left - box.right if len(line.words) > 1 else 0
            said = (
                "•"
                if not at
                and text in _BULLETS
                and 0.7 * size < gap
                and line.words[1][0][0].isupper()
                and box.width < 0.6 * size
                else text
            )
            said = _MAIL.sub(r"\1@", said)
            face = Face("", round(size / scale), "", is_bold)
            words.append(Word(said, Area(box.left / scale, top, box.right / scale, bottom), face))
    return words


def _weigh_strokes(ink: Image.Image, box: Area) -> float:
    """Return how thick the strokes of a word are: its ink for each length of outline."""
    word = ink.crop((int(box.left) - 1, int(box.top), int(box.right) + 1, int(box.bottom) + 1))
    outline = ImageStat.Stat(ImageChops.difference(word, ImageChops.offset(word, 1, 0))).sum[0]
    return ImageStat.Stat(word).sum[0] / (outline or 1)


def locate_words(picture: Image.Image, tesseract: str) -> list[list[tuple[str, Area]]]:
    """Return the lines of a grey picture, doubtful ones too: each word with its place in the picture as it lies."""
    ink = _lift_ink(picture)[0]
    confidence, lines = _locate_turned(ink, 0, tesseract)
    for quarters in (1, 3, 2) if looks_written(picture) else ():
        if confidence < _SURE:
            turned = _locate_turned(ink, quarters, tesseract)
            confidence, lines = turned if turned[0] > confidence else (confidence, lines)
    return lines


def _locate_turned(ink: Image.Image, quarters: int, tesseract: str) -> tuple[float, list[list[tuple[str, Area]]]]:
    """Read a picture that is turned and straightened, without its rules; return how sure Tesseract is, and lines."""
    degrees = 90 * quarters + _find_slant(ink.rotate(90 * quarters, expand=True))
    upright, scale = ink.rotate(degrees, Image.Resampling.BICUBIC, expand=True), max(ink.size) / _LETTER
    walls = _find_strokes(upright.transpose(Image.Transpose.TRANSPOSE), scale)
    for one in _find_strokes(upright, scale) + [Area(top, left, bottom, right) for left, top, right, bottom in walls]:
        ImageDraw.Draw(upright).rectangle((one.left - 1, one.top - 1, one.right, one.bottom), fill=0)

    def turn_back(box: Area) -> Area:
        corners = (complex(x, y) - complex(*upright.size) / 2 for x in box[::2] for y in box[1::2])
        points = [one * cmath.rect(1, math.radians(degrees)) + complex(*ink.size) / 2 for one in corners]
        across, down = [one.real for one in points], [one.imag for one in points]
        return Area(min(across), min(down), max(across), max(down))

    lines = [one.words for one in _recognise([(upright, 0, 0)], _BLOCK, scale, tesseract)]
    sure = [confidence for line in lines for text, confidence, box in line if len(text) > 2 and box.width > box.height]
    return sum(sure) / (len(sure) + 1), [[(text, turn_back(box)) for text, _, box in line] for line in lines]
