"""A text that goes to a word processor and comes back: paragraphs with lasting names, and what is said beside them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from tequio.paper.writing import Letterhead

# What a paragraph is. The cells of a row are joined by tabs, and the first of some rows is their header.
HEADING, SUBHEADING, TEXT, ITEM, STEP, ROW, EXERCISE = (
    "heading",
    "subheading",
    "text",
    "item",
    "step",
    "row",
    "exercise",
)
MINOR, PICTURE = "minor", "picture"  # a heading of the third level, and a picture: only in rich text
TITLE = "title"  # only in what is read
HEADINGS = (HEADING, SUBHEADING, MINOR)
# The names of our own styles in a file: of an exercise, and of what we say about the text and is no part of it.
EXERCISE_STYLE, LEGEND_STYLE = "Ejercicio", "Leyenda del documento"
# Before the anchor in the name of its bookmark. Word hides those that begin so, and takes 40 letters.
BOOKMARK = "_parrafo_"


@dataclass(frozen=True)
class Part:
    """A paragraph; a line break inside it is kept. Its `anchor` has letters and digits only.

    One that is more than plain words is also `shaped`, cell by cell in the notation of `richtext.py`. Its `text` then
    ends with its footnotes, each between brackets.
    """

    style: str
    text: str
    anchor: str = ""
    shaped: str = ""


@dataclass(frozen=True)
class Note:
    """A comment to write in the margin, beside the `quote` of a part, or beside the title if it names none.

    `dated` is the local time, as 2031-01-31T09:30:00. Replies stand where their comment does.
    """

    author: str
    dated: str
    text: str
    anchor: str = ""
    quote: str = ""
    is_resolved: bool = False
    replies: tuple[Note, ...] = ()


@dataclass(frozen=True)
class Manuscript:
    """A text to write. `legend` stands below its title; `label`, like an anchor, comes back with every copy.

    `pictures` are the bytes of those that its parts name, by their reference. `letterhead` heads each page.
    """

    title: str
    language: str
    parts: tuple[Part, ...]
    legend: str = ""
    label: str = ""
    notes: tuple[Note, ...] = ()
    pictures: Mapping[str, bytes] = field(default_factory=dict, repr=False)
    letterhead: Letterhead | None = None


@dataclass(frozen=True)
class Comment:
    """A comment that was read. `part` counts in `Copy.before`, and `parent` in `Copy.comments`.

    `voice` is the same number for all that one person wrote in the file; `dated` is to the minute, or empty.
    """

    text: str
    voice: int
    dated: str
    part: int | None = None
    quote: str = ""
    parent: int | None = None
    is_resolved: bool = False


@dataclass(frozen=True)
class Edit:
    """A tracked change, in whole words: `old` gives way to `new` behind `lead`, in a part of `Copy.before`.

    With `is_paragraph`, `new` would stand by itself below that part, or at the top if there is none.
    """

    part: int | None
    old: str
    new: str
    voice: int
    dated: str
    lead: str = ""
    is_paragraph: bool = False


@dataclass(frozen=True)
class Copy:
    """What a file holds: its text without its tracked changes and with them, and how often what could not be read.

    It names nobody who commented or changed it. `pictures` are the unchecked bytes of those that its parts name.
    """

    before: tuple[Part, ...]
    after: tuple[Part, ...]
    comments: tuple[Comment, ...]
    edits: tuple[Edit, ...]
    losses: Mapping[str, int]
    label: str = ""
    pictures: Mapping[str, bytes] = field(default_factory=dict, repr=False)
