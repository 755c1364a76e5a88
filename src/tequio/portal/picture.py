"""A card as a picture of 1200 × 630, the size that stands beside a shared link; in the site's own fonts and dyes."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from datetime import date
from functools import cache, lru_cache
from io import BytesIO
from pathlib import Path
from unicodedata import normalize

from PIL import Image, ImageDraw, ImageFont

from tequio import web
from tequio.kit.days import write_digits
from tequio.portal.queries.cards import Card
from tequio.portal.queries.previews import Preview
from tequio.tracking.queries.course import Course, name_last_day
from tequio.web.accent import fit_accent
from tequio.web.loom import Thread

WIDTH, HEIGHT = 1200, 630
LEFT, RIGHT, MIDDLE, FOOT = 64, 1136, 620, 556
_FINER = 2  # drawn so many times larger and then reduced, for Pillow leaves the edges of shapes jagged
_FONTS = Path(web.__file__).with_name("css") / "built"

# The light tokens of tequio.css.
PAPER, CLOTH, LINE, INK, MUTED = "#fbf8f2", "#f3ede2", "#d9cfbf", "#211c18", "#544b43"
COCHINEAL, INDIGO, MARIGOLD, AGAVE = "#9b2335", "#24487a", "#7d5200", "#22604b"
DYES = {
    **dict.fromkeys(("late", "incomplete"), COCHINEAL),
    **dict.fromkeys(("accepted", "claim"), AGAVE),
    "in-progress": INDIGO,
    "stuck": MARIGOLD,
}
SERIES = {"promised": (INK, "#f8e8e6"), "reported": (INDIGO, "#e8eef6"), "verified": (AGAVE, "#dbe9df")}
# Each look of a thread: its fill, the colour of its glyph, and the glyph's strokes from -1 to 1.
FACES: dict[str, tuple[str, str, Sequence[Sequence[Point]]]] = {
    "accepted": ("#2f7d64", PAPER, []),
    "claim": ("#dbe9df", AGAVE, [[(-1, 0.1), (-0.3, 0.8), (1, -0.7)]]),
    "in-progress": ("#3f6aa6", PAPER, [[(-1, 0), (1, 0)]]),
    "stuck": ("#e3a62f", INK, [[(-0.45, -0.9), (-0.45, 0.9)], [(0.45, -0.9), (0.45, 0.9)]]),
    "incomplete": ("#a83245", PAPER, [[(-0.8, -0.8), (0.8, 0.8)], [(0.8, -0.8), (-0.8, 0.8)]]),
    "unreported": (
        "#e0d8ca",
        INK,
        [[(-0.6, -0.5), (-0.3, -1), (0.3, -1), (0.6, -0.5), (0, 0), (0, 0.4)], [(0, 0.7), (0, 1.1)]],
    ),
    "not-started": ("#e0d8ca", "#8d8376", []),
}
_FRET = [(0, 16), (0, 0), (22, 0), (22, 10), (11, 10), (11, 16), (40, 16)]

Point = tuple[float, float]


@cache
def _load_font(name: str, size: int) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(_FONTS / f"{name}.woff2", size * _FINER)


@lru_cache(maxsize=2048)
def _has_letter(name: str, letter: str) -> bool:
    font = _load_font(name, 12)
    return letter == " " or bytes(font.getmask(letter)) != bytes(font.getmask("\uffff"))


def _choose_font(text: str, name: str, size: int) -> tuple[str, ImageFont.FreeTypeFont]:
    """Return a text and the font that has its letters; what no font of ours has (an emoji) is left out."""
    text = " ".join(normalize("NFC", text[:1000]).split())
    if all(_has_letter(name, one) for one in text):
        return text, _load_font(name, size)
    wider = "text-latin" if name == "text" else "bold-latin"
    plain = text.translate(str.maketrans("“”‘’–—", "\"\"''--")).replace("…", "...")
    return "".join(one for one in plain if _has_letter(wider, one)), _load_font(wider, size)


def break_lines(text: str, font: ImageFont.FreeTypeFont, width: float, most: int) -> list[str]:
    """Break a text into no more than some lines of a width; dots say that the last one is cut."""
    lines: list[str] = []
    while text and len(lines) < most:
        end = "..." if len(lines) == most - 1 else ""
        if font.getlength(text[:200]) <= width * _FINER and len(text) <= 200:
            return [*lines, text]
        fits = bisect_right(range(1, 200), width * _FINER, key=lambda n: font.getlength(text[:n] + end))
        cut = space if (space := text.rfind(" ", 0, fits + 1)) > 0 else max(1, fits)
        lines.append(text[:cut].rstrip(" ,;.") + end if end else text[:cut])
        text = text[cut:].lstrip()
    return lines


class Canvas:
    """The picture while it is drawn, in the measures that it will have."""

    def __init__(self) -> None:
        self.image = Image.new("RGB", (WIDTH * _FINER, HEIGHT * _FINER), PAPER)
        self.pen = ImageDraw.Draw(self.image)

    def write(
        self, at: Point, text: str, font: tuple[str, int], colour: str, right: float = RIGHT, most: int = 1
    ) -> Point:
        """Write from a corner up to a margin, in no more than some lines; return the opposite corner."""
        (x, y), (text, face) = at, _choose_font(text, *font)
        lines = break_lines(text, face, right - x, most)
        for line in lines:
            self.pen.text((x * _FINER, (y + font[1]) * _FINER), line, colour, face, anchor="ls")
            y += font[1] * (1.14 if font[0] == "heading" else 1.32)
        return x + max(map(face.getlength, lines), default=0) / _FINER, y

    def fill(self, points: Sequence[Point], colour: str) -> None:
        """Fill a shape; two points are the corners of a box."""
        finer = [(x * _FINER, y * _FINER) for x, y in points]
        (self.pen.rectangle if len(points) == 2 else self.pen.polygon)(finer, colour)

    def stroke(self, points: Sequence[Point], colour: str, width: float) -> None:
        """Draw a line through some points."""
        self.pen.line([(x * _FINER, y * _FINER) for x, y in points], colour, round(width * _FINER), "curve")


def draw_card(card: Card, *, site: str, notice: str = "") -> bytes:
    """Return the PNG of a card; its foot names the `site`, and says the `notice` of a demonstration."""
    canvas = _begin_card(fit_accent(card.place.accent))
    canvas.write((LEFT, 48), card.above, ("text", 24), MUTED)
    if card.course or (card.rows and card.rows[0].label):
        _draw_in_columns(canvas, card)
    else:
        _draw_in_one_column(canvas, card)
    return _finish_card(canvas, f"{card.source} {site}", notice)


def draw_preview(preview: Preview, *, place: str, accent: str, source: str, notice: str) -> bytes:
    """Return the PNG that stands for any page: in large letters, for a chat shows it at a third of its size."""
    canvas, title = _begin_card(accent), preview.title.removesuffix(f" · {place}")
    canvas.write((LEFT, 62), place, ("bold", 36), accent or COCHINEAL)
    size = 80 if len(title) < 48 else 62 if len(title) < 66 else 50
    _x, y = canvas.write((LEFT, 124), title, ("heading", size), INK, most=2 if size > 50 else 3)
    is_short = len(preview.fact) < 41
    top = FOOT - 34 - (0 if not preview.fact else 62 if is_short else 100) - (42 if preview.label else 0)
    canvas.write((LEFT, y + 14), preview.detail, ("text", 32), MUTED, most=min(3, int((top - y - 34) / 43)))
    if preview.fact:
        _x, y = canvas.write((LEFT + 30, top - 4), preview.label, ("text", 30), MUTED)
        _x, y = canvas.write((LEFT + 30, y), preview.fact, ("bold", 48 if is_short else 37), INK, most=2 - is_short)
        canvas.fill([(LEFT, top), (LEFT + 8, y + 4)], accent or COCHINEAL)
    return _finish_card(canvas, source, notice)


def _begin_card(accent: str) -> Canvas:
    canvas = Canvas()
    for left in range(0, WIDTH, 40):
        canvas.stroke([(left + x, 10 + y) for x, y in _FRET], accent or FACES["incomplete"][0], 2.5)
    return canvas


def _finish_card(canvas: Canvas, source: str, notice: str) -> bytes:
    canvas.fill([(0, FOOT), (WIDTH, HEIGHT)], CLOTH)
    canvas.write((LEFT, FOOT + (9 if notice else 22)), source, ("text", 21), INK)
    canvas.write((LEFT, FOOT + 39), notice, ("bold", 19), MARIGOLD)
    canvas.image.reduce(_FINER).save(written := BytesIO(), "PNG", compress_level=4)
    return written.getvalue()


def _draw_in_one_column(canvas: Canvas, card: Card) -> None:
    _x, y = canvas.write((LEFT, 86), card.title, ("heading", 38), INK, most=2)
    size = next((size for most, size in ((30, 68), (46, 48), (56, 40)) if len(card.headline) < most), 30)
    _x, y = canvas.write((LEFT, y + 14), card.headline, ("heading", size), DYES.get(card.dye, INK), most=2)
    font = ("text", 28 if len(card.detail) < 140 else 23 if len(card.detail) < 185 else 20)
    _x, y = canvas.write((LEFT, y + 8), card.detail, font, COCHINEAL if card.is_warning else INK, most=3)
    _x, y = canvas.write((LEFT, y + 4), card.answerers, ("bold", 28), INK)
    for row in card.rows:
        top = max(y + 18, FOOT - 240)
        _draw_threads(canvas, row.threads, (LEFT, top), (RIGHT, FOOT - 62))
    _draw_legend(canvas, card.legend)


def _draw_in_columns(canvas: Canvas, card: Card) -> None:
    right = MIDDLE - 56
    _x, y = canvas.write((LEFT, 92), card.title, ("heading", 36), INK, right, most=3)
    large, small = (48, 27) if len(card.headline) < 55 and len(card.detail) < 90 else (34, 22)
    _x, y = canvas.write((LEFT, y + 20), card.headline, ("heading", large), DYES.get(card.dye, INK), right, most=3)
    lines = max(3, int((FOOT - 60 - y) / (small * 1.32)))
    canvas.write((LEFT, y + 14), card.detail, ("text", small), COCHINEAL if card.is_warning else INK, right, lines)
    _x, y = canvas.write((MIDDLE, 98), card.caption, ("bold", 22), INK, most=5 if card.course else 2)
    if card.course:
        _draw_course(canvas, card.course, y + 44)
    height = min(124, (FOOT - 60 - y) / max(1, len(card.rows)) - 46)
    for row in card.rows:
        _x, y = canvas.write((MIDDLE, y), row.label, ("text", 21), INK)
        _draw_threads(canvas, row.threads, (MIDDLE, y + 6), (RIGHT, y + 6 + height))
        y += height + 18
    _draw_legend(canvas, card.legend)


def _draw_threads(canvas: Canvas, threads: Sequence[Thread], corner: Point, opposite: Point) -> None:
    """Draw threads in a box, in as many lines as keep them about upright."""
    (left, top), count = corner, max(1, len(threads))
    across, down = opposite[0] - left, opposite[1] - top
    lines = max(1, round((count * down / across / 1.6) ** 0.5))
    abreast = -(-count // lines)
    width, height = min(across / abreast, 2 * down), down / lines
    gap = min(5, width / 8)
    for number, thread in enumerate(threads):
        x, y = left + number % abreast * width, top + number // abreast * height
        _draw_thread(canvas, thread.face, (x, y), (width - gap, height - gap), is_late=thread.is_late)


def _draw_thread(canvas: Canvas, face: str, corner: Point, size: Point, *, is_late: bool = False) -> None:
    (left, top), (width, height) = corner, size
    fill, colour, strokes = FACES[face]
    if is_late:
        canvas.fill([(left, top + height * 0.86), (left + width, top + height)], COCHINEAL)
        height *= 0.8
    canvas.fill([(left, top), (left + width, top + height)], fill)
    x, y, reach = left + width / 2, top + height / 2, min(14, 0.27 * min(width, height))
    if face == "accepted":
        canvas.fill([(x - reach, y), (x, y - reach), (x + reach, y), (x, y + reach)], colour)
    elif face == "not-started":
        ring = [_FINER * (middle + side * 0.8 * reach) for side in (-1, 1) for middle in (x, y)]
        canvas.pen.ellipse(ring, outline=colour, width=max(1, round(reach / 2)))
    for points in strokes:
        canvas.stroke([(x + reach * dx, y + reach * dy) for dx, dy in points], colour, max(1, reach / 3))


def _draw_legend(canvas: Canvas, legend: Sequence[tuple[str, str]]) -> None:
    x, y, size = float(LEFT), FOOT - 46, min(19, 29 - 2 * len(legend))
    is_long = sum(_load_font("text", size).getlength(words) / _FINER + 28 + size for _face, words in legend) > RIGHT
    if is_long:
        y, size = FOOT - 54, 17
    for number, (face, words) in enumerate(legend):
        if is_long and number == len(legend) // 2:
            x, y = LEFT, y + 26
        if face == "late":
            canvas.fill([(x, y + 17), (x + 22, y + 23)], COCHINEAL)
        else:
            _draw_thread(canvas, face, (x, y + 1), (22, 22))
        x = canvas.write((x + 28, y + 19 - size), words, ("text", size), MUTED, WIDTH)[0] + size


def _draw_course(canvas: Canvas, course: Course, top: float) -> None:
    """Draw the steps promised, reported and verified up to each day, each line named at its end."""
    curve, right, bottom = course.curve, RIGHT - 116, FOOT - 56
    first, last = curve.span
    most = max(1, len(curve.promised), len(curve.reported))

    def across(day: date) -> float:
        return MIDDLE + (right - MIDDLE) * (day - first).days / max(1, (last - first).days)

    def down(count: int) -> float:
        return bottom - (bottom - top) * count / most

    def climb(days: Sequence[date], until: date) -> list[Point]:
        passed = days[: bisect_right(days, until)]
        stairs = [(across(day), down(number + up)) for number, day in enumerate(passed) for up in (0, 1)]
        return [(MIDDLE, bottom), *stairs, (across(until), down(len(passed)))]

    now = across(curve.today)
    for name, (_colour, wash) in SERIES.items():
        canvas.fill([*climb(getattr(curve, name), curve.today), (now, bottom)], wash)
    canvas.stroke([(MIDDLE, bottom), (right, bottom)], LINE, 2)
    canvas.stroke([(now, top - 10), (now, bottom)], COCHINEAL, 1.5)
    canvas.write((now - 16, top - 38), name_last_day(course.plan), ("bold", 19), COCHINEAL)
    y = top - 80
    for number, (name, (colour, _wash)) in enumerate(SERIES.items()):
        days = getattr(curve, name)
        canvas.stroke(climb(days, last if name == "promised" else curve.today), colour, 3)
        y = min(max(down(len(days)) - 20, y + 56), bottom - 46 - 56 * (2 - number))
        canvas.write((right + 14, y), f"{len(days):,}", ("heading", 28), colour, WIDTH)
        canvas.write((right + 14, y + 28), course.words[name], ("text", 19), colour, WIDTH)
    for day, x in ((first, MIDDLE), (last, right - 94)):
        canvas.write((x, bottom + 8), write_digits(day), ("text", 18), MUTED)
