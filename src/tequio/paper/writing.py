"""What a paper holds before it is a PDF or a Word file: headings, paragraphs, tables, pictures.

The same blocks make both, so that the two never say different things, and a Word file can be read back block by block.
The words of a block that `is_rich` are in the notation of `richtext.py`; those of any other are never markup.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import ceil

from tequio.kit.text import normalize, visible
from tequio.paper.package import writable
from tequio.paper.richtext import PictureLine, join_words, parse_line, parse_picture, split_heading

POINT = "- "
_MOST_ABREAST, _LONG_VALUE = 4, 10  # figures in a row, and the letters of one that needs more room
_MOST_ENTRIES = 70  # of a table of contents that also names the second level
_HYPHENS = {0xAD: None, 0x2011: "-"}  # word processors keep them as signs, not as letters


@dataclass(frozen=True)
class Heading:
    """A heading; level 1 is below the title of the paper."""

    text: str
    level: int = 1
    is_rich: bool = False
    is_listed: bool = True  # in the contents


@dataclass(frozen=True)
class Paragraph:
    """A paragraph; a line break inside it is kept.

    `style`: "plain", "lede" (first words, larger), "note" (small) or, in a PDF, "aside" (set off by a rule) and
    "ruled" (to write on by hand: one line that begins with its text, or without a text four).
    """

    text: str
    style: str = "plain"
    cited_as: int = 0  # the number by which others name it; a PDF has it in the margin
    language: str = ""  # of a plain one in a PDF, where it is not the paper's
    is_rich: bool = False


@dataclass(frozen=True)
class Items:
    """A list of points, or of numbered steps."""

    items: tuple[str, ...]
    is_numbered: bool = False
    cited_as: int = 0  # of the first, as a paragraph has it
    is_rich: bool = False


@dataclass(frozen=True)
class Table:
    """Rows below a header that repeats on each page; `widths` are shares of the line, all alike where empty."""

    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    widths: tuple[float, ...] = ()
    is_rich: bool = False  # its rows; its header is plain

    @property
    def plain_rows(self) -> tuple[tuple[str, ...], ...]:
        """The letters that stand in its cells."""
        if not self.is_rich:
            return self.rows
        return tuple(tuple(join_words(parse_line(cell)) for cell in row) for row in self.rows)

    @property
    def shares(self) -> tuple[float, ...]:
        """One width for each column."""
        return self.widths or (1.0,) * len(self.columns)


@dataclass(frozen=True)
class Picture:
    """A drawing in SVG with the words that say the same; a file to edit has the words only, unless it is a report."""

    svg: str
    alt: str


@dataclass(frozen=True)
class Signatures:
    """A line for each who signs, as a post and its institution: whoever holds it writes the name by hand."""

    signers: tuple[tuple[str, str], ...]


@dataclass(frozen=True)
class Photo:
    """A JPEG, PNG or WebP picture; `credit` comes worded. Those that follow each other stand two abreast in a PDF."""

    image: bytes = field(repr=False)
    alt: str
    caption: str
    credit: str

    @property
    def described(self) -> str:
        """What is read aloud in its place."""
        return self.alt.strip() or self.caption.strip() or self.credit


@dataclass(frozen=True)
class Figures:
    """Key figures, large and in rows: each is a value and its label."""

    values: tuple[tuple[str, str], ...]

    @property
    def abreast(self) -> int:
        """How many stand in a row, so that the rows are about alike."""
        most = _MOST_ABREAST - any(len(value) > _LONG_VALUE for value, _label in self.values)
        return max(2, ceil(len(self.values) / max(1, ceil(len(self.values) / most))))


@dataclass(frozen=True)
class Passage:
    """People's words, which come back by their `key` from a file that was edited (`passages.py`).

    Each line is a paragraph. Lines that begin with "- " are points, and those that count "1. ", "2. "… are steps;
    nothing else is markup unless it `is_rich`. Then its headings stand below the `level` of the heading above it, and
    `pictures` has the bytes of each reference; where one lacks, `missing` is said. Without words, a PDF shows
    nothing, and a file to edit shows `prompt` to type over.
    """

    key: str
    text: str
    prompt: str = ""
    is_rich: bool = False
    level: int = 1
    pictures: Mapping[str, bytes] = field(default_factory=dict, repr=False, hash=False)
    missing: str = ""

    @property
    def parts(self) -> tuple[Paragraph | Items | Heading | PictureLine, ...]:
        """Its lines by what they are; a number out of turn stays as it was typed, in a paragraph."""
        made: list[Paragraph | Items | Heading | PictureLine] = []
        for line in tidy_passage(self.text).splitlines():
            last = made[-1] if made else None
            if isinstance(last, Items) and line.startswith(sign := _sign_next(last)):
                made[-1] = replace(last, items=(*last.items, line.removeprefix(sign)))
            elif line.startswith((POINT, "1. ")):
                made.append(Items((line.partition(" ")[2],), not line.startswith(POINT), is_rich=self.is_rich))
            else:
                made.append(self._read_rich(line) if self.is_rich else Paragraph(line))
        return tuple(made)

    def _read_rich(self, line: str) -> Paragraph | Heading | PictureLine:
        depth, words = split_heading(line)
        if depth and join_words(parse_line(words)).strip():
            return Heading(words, self.level + depth, is_rich=True, is_listed=False)
        return parse_picture(line) or Paragraph(line, is_rich=True)

    @property
    def blocks(self) -> tuple[Paragraph | Items | Heading | Photo, ...]:
        """What it shows."""
        return tuple(self._show_picture(one) if isinstance(one, PictureLine) else one for one in self.parts)

    def _show_picture(self, line: PictureLine) -> Photo | Paragraph:
        if image := self.pictures.get(line.reference):
            return Photo(image, line.text or line.credit or line.reference, line.text, line.credit)
        return Paragraph(self.missing or f"[{line.text}]", "note")


def _sign_next(items: Items) -> str:
    return f"{len(items.items) + 1}. " if items.is_numbered else POINT


def tidy_passage(text: str) -> str:
    """Return words as a passage keeps them: NFC, no empty line, one plain blank between words, nothing unseen."""
    seen = (normalize("NFC", visible(writable(line)).translate(_HYPHENS)) for line in text.splitlines())
    lines = (" ".join(line.split()) for line in seen)
    return "\n".join(filter(None, lines))


Block = Heading | Paragraph | Items | Table | Picture | Signatures | Photo | Figures | Passage


@dataclass(frozen=True)
class Letterhead:
    """What an authority's paper begins with: its arms, who issues it, where and when, and which version it is."""

    authority: str
    place_and_day: str
    version: str = ""
    motto: str = ""
    arms: bytes = b""  # a PNG or JPEG picture
    arms_alt: str = ""


@dataclass(frozen=True)
class Paper:
    """A document to print. `header` stands on every page, `footer` beside the number of the page.

    `language` is a BCP 47 tag; `subject` and `keywords` go into the properties of the file; `dated` is the day that the
    data are of, ISO, so that the same data make the same bytes. `address` is the page that says the same, for whoever
    holds the paper: a telephone reads it. With `rest`, the paper ends with its first page: what has no room there is
    left out, section by section, and this sentence says where it is. A report `has_contents`: a title page and a table
    of contents; the title page shows its `cover`. `mark` is kept, unread, in the properties of a file to edit, and
    comes back with its passages.
    """

    title: str
    language: str
    dated: str
    header: str = ""
    footer: str = ""
    subject: str = ""
    keywords: tuple[str, ...] = ()
    is_landscape: bool = False
    blocks: tuple[Block, ...] = field(default=())
    letterhead: Letterhead | None = None
    address: str = ""
    rest: str = ""
    subtitle: str = ""
    has_contents: bool = False
    mark: str = ""
    cover: Photo | None = None

    @property
    def shown_blocks(self) -> tuple[Block, ...]:
        """Its blocks, without the lists and tables that have nothing."""
        return tuple(one for one in self.blocks if not _is_hollow(one))

    @property
    def passages(self) -> tuple[Passage, ...]:
        """People's words in it."""
        return tuple(one for one in self.blocks if isinstance(one, Passage))

    @property
    def is_report(self) -> bool:
        """Whether it is set to be read at length, and shows its drawings in a file to edit too."""
        return bool(self.has_contents or self.mark or self.passages)

    @property
    def contents_depth(self) -> int:
        """How many levels of headings its contents name."""
        return 2 if sum(isinstance(one, Heading) and one.level <= 2 for one in self.blocks) <= _MOST_ENTRIES else 1


def _is_hollow(block: Block) -> bool:
    if isinstance(block, Items | Table):
        return not (block.items if isinstance(block, Items) else block.columns or block.rows)
    return block in (Figures(()), Signatures(()))


def table(
    columns: Sequence[str], rows: Iterable[Sequence[str]], widths: Sequence[float] = (), *, is_rich: bool = False
) -> Table:
    """Make a table, without the columns that no row fills."""
    cells = [tuple(row) for row in rows]
    kept = [n for n in range(len(columns)) if any(row[n].strip() for row in cells)]
    return Table(
        tuple(columns[n] for n in kept),
        tuple(tuple(row[n] for n in kept) for row in cells),
        tuple(widths[n] for n in kept) if widths else (),
        is_rich,
    )
