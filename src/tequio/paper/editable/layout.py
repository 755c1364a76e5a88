"""A paper as the paragraphs and tables of a word processor: what its Word file and its OpenDocument text share."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import count

from tequio.paper.editable import looks, marks
from tequio.paper.notice import read_notice
from tequio.paper.photos import measure_picture, scale_photo
from tequio.paper.richtext import Run, join_words, link_runs, parse_line
from tequio.paper.typeset import draw_qr, fit_arms, fits_title_page, is_tall, name_contents, paint_drawing
from tequio.paper.writing import (
    Block,
    Figures,
    Heading,
    Items,
    Letterhead,
    Paper,
    Paragraph,
    Passage,
    Photo,
    Picture,
    Signatures,
    Table,
    tidy_passage,
)

CM = 72 / 2.54  # points
_ABREAST = 3  # signatures
# In a cell: a wide letter, the margins on both sides, and the letters from which a word is rather an address.
_LETTER, _PADDING, _LONGEST_WORD = 5, 12, 20
_DRAWN = 1_300  # pixels of a drawing across the page
_STYLE_OF = {"lede": looks.LEDE, "note": looks.NOTE, "aside": looks.ASIDE}


@dataclass(frozen=True)
class Shown:
    """A PNG or a JPEG with the words that say the same; its size is in points."""

    data: bytes
    alt: str
    width: float
    height: float

    @property
    def kind(self) -> str:
        """Its ending, which is also its media type after "image/"."""
        return "png" if self.data.startswith(b"\x89PNG") else "jpeg"


@dataclass
class Line:
    """A paragraph: `strong` words and then others, or a picture, or a prompt. `steps` numbers its list."""

    style: str
    text: str = ""
    strong: str = ""
    picture: Shown | None = None
    prompt: str = ""
    is_point: bool = False
    steps: int = 0
    is_kept: bool = False
    is_right: bool = False
    bookmarks: list[str] = field(default_factory=list)
    is_rich: bool = False

    def cut_pieces(self) -> Iterator[Run | None]:
        """Yield its runs, and None where the bookmarks stand."""
        words = parse_line(self.text) if self.is_rich else (Run(self.text),)
        pieces = [Run(self.strong, bold=True)] * bool(self.strong) + list(link_runs(words))
        if self.bookmarks and pieces and (first := pieces[0]).text:
            yield replace(first, text=first.text[:1])
            pieces[0] = replace(first, text=first.text[1:])
        yield None
        yield from (piece for piece in pieces if piece.text or piece.footnote)


@dataclass(frozen=True)
class Cell:
    """Paragraphs in a table; its `look` is "plain", "ruled" (below), "head", "signed" (ruled above) or "figure"."""

    lines: Sequence[Line]
    look: str = "plain"


@dataclass(frozen=True)
class Row:
    """Cells side by side; one that `is_head` repeats on each page."""

    cells: Sequence[Cell]
    is_head: bool = False
    may_break: bool = False
    height: float = 0


@dataclass(frozen=True)
class Grid:
    """A table, with the width of each column in points."""

    rows: Sequence[Row]
    widths: Sequence[float]


@dataclass(frozen=True)
class Contents:
    """The table of contents: the level, the words and the bookmark of each heading."""

    title: str
    depth: int
    entries: Sequence[tuple[int, str, str]]


Laid = Line | Grid | Contents


def lay_paper(paper: Paper, width: float) -> list[Laid]:
    """Return all of a paper, for a line of so many points."""
    body = _Body(paper, width)
    laid = [*_lay_opening(paper, width)]
    for block in paper.shown_blocks:
        body.add_block(laid, block)
    return laid


def _lay_opening(paper: Paper, width: float) -> Iterator[Laid]:
    if paper.letterhead:
        yield _lay_letterhead(paper.letterhead, paper.address, width)
    if paper.cover and paper.has_contents:
        yield from lay_photo(paper.cover, width, (6 if paper.is_landscape else 10) * CM)
    yield Line("Title", paper.title)
    if paper.subtitle:
        yield Line("Subtitle", paper.subtitle)
    if not paper.has_contents:
        return
    if paper.address:
        yield Line(looks.NOTE, paper.address)
    headings = enumerate((one for one in paper.shown_blocks if isinstance(one, Heading)), 1)
    depth = paper.contents_depth
    entries = [
        (one.level, join_words(parse_line(one.text)) if one.is_rich else one.text, f"{marks.HEADING}{n}")
        for n, one in headings
        if one.level <= depth and one.is_listed
    ]
    if not fits_title_page(paper, len(entries)):
        yield Line(looks.NEW_PAGE)
    if entries:
        yield Contents(name_contents(paper.language), depth, entries)
    yield Line(looks.NEW_PAGE)


def _lay_letterhead(head: Letterhead, address: str, width: float) -> Grid:
    """Set side by side who issues it, where and when, and the way to the page on the web."""
    left = [_name_line(head.authority, head.motto)]
    if logo := lay_logo(head):
        left.insert(0, Line(looks.NORMAL, picture=logo))
    beside = [_name_line(head.place_and_day, head.version)]
    if address:
        beside.append(Line(looks.NORMAL, picture=Shown(draw_qr(address, "png"), address, 1.9 * CM, 1.9 * CM)))
    for line in beside:
        line.is_right = True
    cells = [Cell(left, "ruled"), *(Cell([line], "ruled") for line in beside)]
    return Grid([Row(cells)], [width * share for share in ((0.5, 0.36, 0.14) if address else (0.5, 0.5))])


def _name_line(strong: str, plain: str) -> Line:
    return Line(looks.NORMAL, plain and f"\n{plain}", strong)


class _Body:
    def __init__(self, paper: Paper, width: float) -> None:
        self.is_report, self.width = paper.is_report, width
        self.highest = (13 if paper.is_landscape else 18) * CM
        self.headings, self.passages, self.lists = count(1), count(1), count(1)
        self.open = 0  # the passage that the next block closes

    def add_block(self, laid: list[Laid], block: Block) -> None:
        """Add a block after the others, and leave the marks of a passage in its neighbours."""
        last, closed = laid[-1], self.open
        self.open = next(self.passages) if isinstance(block, Passage) else 0
        added: list[Laid] = [*self._lay_block(block)]
        if closed and self.open:
            added.insert(0, last := Line(looks.GAP))  # each needs a neighbour that is not the other
        if closed:
            _find_carrier(added[0]).bookmarks.append(f"{marks.CLOSES}{closed}")
        if self.open:
            _find_carrier(last).bookmarks.append(f"{marks.OPENS}{self.open}")
        if isinstance(last, Grid) and not isinstance(block, Heading):
            laid.append(last := Line(looks.GAP))  # two tables would be one without it
        if isinstance(block, Signatures) and isinstance(last, Line):
            last.is_kept = True  # what is signed
        laid += added

    def _lay_block(self, block: Block) -> Sequence[Laid]:
        match block:
            case Heading():
                named = [f"{marks.HEADING}{next(self.headings)}"] * self.is_report
                return [replace(line, bookmarks=named) for line in self._lay_words(block)]
            case Paragraph() | Items():
                return self._lay_words(block)
            case Passage():
                style = marks.name_own_style(self.open)
                lines = [line for one in block.blocks for line in self._lay_words(one, style)]
                return lines or [Line(style, prompt=marks.word_prompt(block))]
            case Table():
                return [_lay_table(block, self.width, "head" if self.is_report else "ruled")]
            case Figures():
                return [_lay_figures(block, self.width)]
            case Signatures():
                return [_lay_signatures(block, self.width)]
            case Picture() | Photo():
                return self._lay_picture(block)

    def _lay_words(self, block: Paragraph | Items | Heading | Photo, style: str = "") -> list[Line]:
        if isinstance(block, Photo):
            return self._lay_picture(block)
        if isinstance(block, Heading):
            return [Line(f"heading {min(block.level, looks.DEEPEST)}", block.text, is_rich=block.is_rich)]
        if isinstance(block, Paragraph):
            plain = looks.DATA if self.is_report else looks.NORMAL
            return [Line(style or _STYLE_OF.get(block.style, plain), block.text, is_rich=block.is_rich)]
        steps = next(self.lists) if block.is_numbered else 0
        style = style or (looks.NUMBER if steps else looks.BULLET)
        items = (item if tidy_passage(item) else "–" for item in block.items)  # not all readers count a blank one
        return [Line(style, item, is_point=not steps, steps=steps, is_rich=block.is_rich) for item in items]

    def _lay_picture(self, block: Picture | Photo) -> list[Line]:
        if isinstance(block, Photo):
            return lay_photo(block)
        if not self.is_report:
            return [Line(looks.NORMAL, block.alt)]
        shown = _fit_picture(paint_drawing(block.svg, _DRAWN), block.alt, self.width, self.highest)
        return [Line(looks.PICTURE, picture=shown)]


def lay_logo(head: Letterhead | None, share: float = 1) -> Shown | None:
    """Return the logo of a letterhead, at some share of its usual size."""
    if not (head and head.arms):
        return None
    wide, high = fit_arms(head.arms)
    return Shown(head.arms, head.arms_alt, wide * share * CM, high * share * CM)


def lay_page_head(head: Letterhead | None) -> tuple[Shown | None, str]:
    """Return the logo and the words above each page of a manuscript."""
    logo, words = lay_logo(head, 0.6), " · ".join(filter(None, (head.authority if head else "", read_notice())))
    return logo, f" {words}" if logo else words


def lay_photo(photo: Photo, widest: float = 13 * CM, highest: float = 8.5 * CM) -> list[Line]:
    """Return a picture, and below it its caption and its credit."""
    said = [Line(looks.CAPTION, photo.caption, is_kept=True)] if photo.caption else []
    shown = _fit_picture(scale_photo(photo), photo.described, widest, highest)
    return [Line(looks.PICTURE, picture=shown, is_kept=True), *said, Line(looks.CREDIT, photo.credit)]


def _find_carrier(laid: Laid) -> Line:
    """Return the paragraph that takes a bookmark; of a table, one of its first row."""
    if isinstance(laid, Line):
        return laid
    assert isinstance(laid, Grid)  # noqa: S101 - a new page follows the contents
    lines = [line for cell in laid.rows[0].cells for line in cell.lines]
    return next((line for line in lines if line.text or line.strong), lines[0])


def _fit_picture(data: bytes, alt: str, widest: float, highest: float) -> Shown:
    width, height = measure_picture(data)
    scale = min(widest / width, highest / height)
    return Shown(data, alt, width * scale, height * scale)


def _lay_table(table: Table, width: float, look: str) -> Grid:
    rows = [Row([Cell([Line(looks.HEAD, strong=name)], look) for name in table.columns], is_head=True)]
    rows += [
        Row(
            [Cell([Line(looks.CELL, text, is_rich=table.is_rich)], "ruled") for text in row],
            may_break=is_tall(letters, table.shares),
        )
        for row, letters in zip(table.rows, table.plain_rows, strict=True)
    ]
    return Grid(rows, [width * share for share in _fit_words(table, width)])


def _fit_words(table: Table, line: float) -> list[float]:
    """Return the share of each column, widened to its longest word at the cost of those that have room."""
    asked = [share / sum(table.shares) for share in table.shares]
    columns = zip(table.columns, *table.plain_rows, strict=True)
    longest = (max(map(len, " ".join(cells).split()), default=0) for cells in columns)
    least = [(min(letters, _LONGEST_WORD) * _LETTER + _PADDING) / line for letters in longest]
    if sum(least) >= 1:
        return [one / sum(least) for one in least]
    spare = [max(0, one - needed) for one, needed in zip(asked, least, strict=True)]
    return [needed + one * (1 - sum(least)) / sum(spare) for needed, one in zip(least, spare, strict=True)]


def _lay_figures(figures: Figures, width: float) -> Grid:
    cells = [Cell([Line(looks.VALUE, value), Line(looks.LABEL, label)], "figure") for value, label in figures.values]
    abreast = figures.abreast
    cells += [Cell([Line(looks.LABEL)]) for _ in range(-len(cells) % abreast)]
    return Grid([Row(cells[at : at + abreast]) for at in range(0, len(cells), abreast)], [width / abreast] * abreast)


def _lay_signatures(block: Signatures, width: float) -> Grid:
    """Leave room above a line for each who signs, three side by side, all on one page."""
    shares, rows = [0.3, 0.05] * (_ABREAST - 1) + [0.3], []
    for first in range(0, len(block.signers), _ABREAST):
        room, cells = ([Cell([Line(looks.NORMAL)]) for _ in shares] for _ in range(2))
        for n, (post, institution) in enumerate(block.signers[first : first + _ABREAST]):
            cells[2 * n] = Cell([_name_line(post or institution, institution if post else "")], "signed")
        for cell in (*room, *cells):
            cell.lines[0].is_kept = True
        rows += [Row(room, height=1.8 * CM), Row(cells)]
    return Grid(rows, [width * share for share in shares])
