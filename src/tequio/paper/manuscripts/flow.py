"""What both readers hand over, piece by piece, and how paragraphs, comments and changes follow from it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from hashlib import sha256
from typing import NamedTuple
from urllib.parse import unquote

from tequio.kit.text import normalize
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.parts import Part
from tequio.paper.package import Package, Unreadable

MOST_PIECES = 400_000
MOST_LETTERS = 5_000_000
MOST_PICTURES = 500
CAPTION, CREDIT = "caption", "credit"  # paragraphs that belong to the picture above them, if there is one
BRACKET = -1  # the note of the signs that stand around a note's words
INSERTED, DELETED, UNSEEN = "inserted", "deleted", "unseen"
LABEL = "_copia_"  # before the label in the name of its bookmark
_BY_NAME = {"title": parts.TITLE, parts.EXERCISE_STYLE.lower(): parts.EXERCISE, parts.LEGEND_STYLE.lower(): ""}
_ROLES = {"imagen": parts.PICTURE, "caption": CAPTION, "fuente de la imagen": CREDIT}  # by the names of styles
_KNOWN_PICTURE = re.compile(rb"\x89PNG\r\n\x1a\n|\xff\xd8\xff|RIFF....WEBP", re.DOTALL)
_ANCHORED = re.compile(rf"{parts.BOOKMARK}[0-9A-Za-z]+")  # Writer calls a doubled one "… Copy 1"
_HEADING = re.compile(r"heading ?([1-9])")
_INDEX = re.compile(r"(?:toc|contents) ?(?:[1-9]|heading)")


@dataclass(frozen=True)
class Track:
    """Whether words were inserted or deleted under tracking, by whom and when; or whether nobody sees them."""

    kind: str = ""
    author: str = ""
    dated: str = ""

    def within(self, around: Track) -> Track:
        """Return what holds inside another: what was inserted and deleted again was never there."""
        if not (self.kind and around.kind):
            return self if self.kind else around
        return self if self.kind == around.kind else Track(UNSEEN)


KEPT = Track()


class Look(NamedTuple):
    """How some words are shaped. `shift` is 1 for raised and -1 for lowered; `note` counts the footnote they are of."""

    is_bold: bool = False
    is_italic: bool = False
    shift: int = 0
    address: str = ""
    note: int = 0


PLAIN = Look()


@dataclass(frozen=True)
class Piece:
    """Some words; a bookmark; where a comment begins or ends; or the end of a paragraph, with its style and number.

    In rich text also where a "note" is called, a "picture" by its reference, and a paragraph's "role".
    """

    kind: str
    value: str
    track: Track = KEPT
    number: str = ""
    look: Look = PLAIN


@dataclass
class Flow:
    """The pieces of a text in their order. `depth` counts the tables around them: in one, a row is the paragraph.

    One that `is_rich` keeps looks, notes and pictures. The words of a note follow those of its paragraph, so that a
    comment or a change in them is one like any other.
    """

    pieces: list[Piece] = field(default_factory=list)
    losses: Counter[str] = field(default_factory=Counter)
    depth: int = 0
    _letters: int = 0
    # How many numbered items went before; a paragraph that was deleted may or may not count.
    _steps: frozenset[int] = frozenset({0})
    _has_words: bool = False
    is_rich: bool = False
    note: int = 0  # the one that is being read
    pictures: dict[str, bytes] = field(default_factory=dict, repr=False)
    _notes: list[Piece] = field(default_factory=list)  # until their paragraph ends
    _waiting: list[tuple[bool, list[Piece]]] = field(default_factory=list)  # pictures, and whether words went before
    _references: dict[str, str] = field(default_factory=dict)  # of pictures, by their place in the package
    _begun: int = 0  # the first piece of this paragraph
    _pictures_lost: int = 0  # before this paragraph

    def write(self, words: str, track: Track, is_hidden: bool = False, look: Look = PLAIN) -> None:
        """Add words, or count those that are hidden or crossed out. A tab is a blank: it is the sign of a cell."""
        if is_hidden:
            self.losses["hidden-words"] += bool(words.strip())
        elif words and track.kind != UNSEEN:
            look = look._replace(note=self.note) if self.note else look
            self._add(Piece("words", normalize("NFC", words.replace("\t", " ")), track, look=look))
            self._has_words = self._has_words or not words.isspace()

    @contextmanager
    def open_note(self, track: Track) -> Iterator[None]:
        """Call a note here. What is read meanwhile is its text, as one line."""
        self.note, start = len(self._notes) + len(self.pieces) + 1, len(self.pieces) + 1
        self._add(Piece("note", "", track, look=Look(note=self.note)))
        self.depth += 2
        yield
        own, bracket = Look(note=self.note), Look(note=BRACKET)
        inside = [
            replace(one, value=one.value.replace("\n", " "), look=one.look._replace(note=own.note))
            for one in self.pieces[start:]
        ]
        del self.pieces[start:]
        self.note, self.depth = 0, self.depth - 2
        if any(one.kind == "words" and one.value.strip() for one in inside):
            self._notes += [
                Piece("words", " [", track, look=bracket),
                *inside,
                Piece("words", "]", track, look=bracket),
            ]

    def add_picture(self, package: Package, name: str, described: str, track: Track) -> bool:
        """Add a part of a package as a paragraph of its own; say whether it is a PNG, a JPEG or a WebP."""
        if name not in self._references:
            if len(self._references) >= MOST_PICTURES:
                raise Unreadable("too-big")
            data = package.read(name) if package.has(name) else b""
            self._references[name] = name_picture(data) if _KNOWN_PICTURE.match(data) else ""
            self.pictures |= {self._references[name]: data} if self._references[name] else {}
        if self._references[name] and track.kind != UNSEEN:
            words = Piece("words", normalize("NFC", " ".join(described.split())), track)
            self._keep_within_limits(words)
            self._waiting.append((self._has_words, [Piece("picture", self._references[name], track), words]))
        return bool(self._references[name])

    def mark(self, kind: str, name: str) -> None:
        """Add a "bookmark", or the "start" or the "end" of a comment."""
        self._add(Piece(kind, name))

    def end_cell(self, track: Track) -> None:
        """Stand between two cells."""
        self._add(Piece("words", "\t" if self.depth == 1 else " ", track))
        self._has_words = True

    def end_paragraph(self, style: str, number: str, track: Track) -> None:
        """End a paragraph. A number that we would not give it stays, as its first word."""
        if not self.note:
            self.pieces += self._notes
            self._notes = []
        if self.depth and style != parts.ROW:
            self._add(Piece("words", "\n", track))
            return
        if not style:  # our own words about the text, with their logo
            self.losses["picture-not-read"] = self._pictures_lost
        self._pictures_lost = self.losses["picture-not-read"]
        step = next((before + 1 for before in self._steps if number == f"{before + 1}. "), 0)
        if style == parts.TEXT and number == "• ":
            style, number = parts.ITEM, ""
        elif style == parts.TEXT and step:
            style, number = parts.STEP, ""
        if self._has_words:
            still = {max(self._steps)} if track.kind == DELETED else set()
            self._steps = frozenset({step if style == parts.STEP else 0, *still})
        self._place_pictures(Piece("break", style, track, number))
        self._has_words, self._begun = False, len(self.pieces)

    def _place_pictures(self, end: Piece) -> None:
        """End a paragraph, with its pictures above or below it. One without words is its first picture."""
        waiting, self._waiting = self._waiting, []
        if waiting and not self._has_words and end.value != parts.ROW:
            self.pieces += waiting.pop(0)[1]
            end = Piece("break", end.value and parts.PICTURE, self.pieces[-1].track)
        self._add(end)
        above: list[Piece] = []
        for is_below, pieces in waiting if end.value else ():
            is_above = not is_below and end.value not in (parts.ROW, parts.PICTURE)
            (above if is_above else self.pieces).extend([*pieces, Piece("break", parts.PICTURE, pieces[0].track)])
        self.pieces[self._begun : self._begun] = above

    def choose_style(self, names: Sequence[str], outline: int) -> str:
        """Return what a paragraph is, by the names of its styles and its level; empty if it is no part of the text."""
        for name in (each.lower() for each in names):
            if self.is_rich and not self.depth and name in _ROLES:
                self.mark("role", _ROLES[name])
            if name in _BY_NAME:
                return _BY_NAME[name]
            if _INDEX.fullmatch(name):
                self.losses["index"] = 1
                return ""
        outline, deepest = find_level(names, outline), 3 if self.is_rich else 2
        if outline > deepest:
            self.losses["deep-heading"] += 1
        return (parts.TEXT, parts.HEADING, parts.SUBHEADING, parts.MINOR)[min(max(outline, 0), deepest)]

    def _add(self, piece: Piece) -> None:
        self._keep_within_limits(piece)
        self.pieces.append(piece)

    def _keep_within_limits(self, piece: Piece) -> None:
        self._letters += len(piece.value) + len(piece.number) + len(piece.look.address)
        if len(self.pieces) + len(self._notes) + 3 * len(self._waiting) >= MOST_PIECES or self._letters > MOST_LETTERS:
            raise Unreadable("too-big")


def find_level(names: Sequence[str], outline: int) -> int:
    """Return the level of a heading: the one that it says, or else that of its style's name; 0 for no heading."""
    return outline or next((int(found[1]) for name in names if (found := _HEADING.fullmatch(name.lower()))), 0)


def is_set_apart(style: str, names: Sequence[str]) -> bool:
    """Say whether a paragraph's style is bold or italic for what it is, such as a heading, and stresses no words."""
    return style != parts.TEXT or any(name.lower() in ("table heading", *_ROLES) for name in names)


def name_picture(data: bytes) -> str:
    """Return the reference of a picture that a file brings, until whoever keeps it gives it its own."""
    return f"new-{sha256(data).hexdigest()[:20]}"


@dataclass
class Laid:
    """A paragraph as it stands without one kind of change, and at which letter of `words` each other piece is.

    `shown` are its words, notes and picture.
    """

    words: str = ""
    end: Piece | None = None
    placed: list[tuple[int, Piece]] = field(default_factory=list)
    shown: list[Piece] = field(default_factory=list)

    @property
    def part(self) -> Part | None:
        """It without its marks; none where it has neither words nor cells, or is no part of the text."""
        if self.end is None or not self.end.value:
            return None
        if self.end.value == parts.ROW:
            text = "\t".join(cell.strip() for cell in self.words.split("\t"))
        else:
            text = self.end.number + self.words.replace("\t", " ").strip()
        return Part(self.end.value, text, self._find_anchor())

    def _find_anchor(self) -> str:
        """Of two paragraphs that were joined the first counts, unless nothing is left of it."""
        marks = [
            (at, piece.value.removeprefix(parts.BOOKMARK))
            for at, piece in self.placed
            if piece.kind == "bookmark" and _ANCHORED.fullmatch(piece.value)
        ]
        begins = len(self.words) - len(self.words.lstrip())
        leading = [name for at, name in marks if at <= begins]
        return leading[-1] if leading else marks[0][1] if marks else ""


def lay_out(pieces: Sequence[Piece], without: str) -> Iterator[Laid]:
    """Yield the paragraphs without what was inserted, or deleted; joined ones have the style of the first words."""
    words: list[str] = []
    laid, length, has_words = Laid(), 0, False
    for piece in pieces:
        if piece.kind == "picture" and laid.end and piece.track.kind != without:  # it is never joined to words
            laid.words = "".join(words)
            yield laid
            laid, words, length = Laid(), [], 0
        if piece.kind != "break":
            if piece.kind != "words" or piece.track.kind:
                laid.placed.append((length, piece))
            if piece.kind in ("words", "note", "picture") and piece.track.kind != without:
                laid.shown.append(piece)
                has_words = has_words or piece.kind == "picture"
            if piece.kind == "words" and piece.track.kind != without:
                words.append(piece.value)
                length, has_words = (
                    length + len(piece.value),
                    has_words or piece.value == "\t" or bool(piece.value.strip()),
                )
            continue
        if laid.end is None and has_words:
            laid.end = piece
        if piece.track.kind:
            laid.placed.append((length, piece))
        if piece.track.kind not in (without, UNSEEN):
            laid.words = "".join(words)
            yield laid
            laid, words, length, has_words = Laid(), [], 0, False
    laid.words = "".join(words)
    yield laid


@dataclass(frozen=True)
class Remark:
    """A comment as its file has it; `name` is that of its marks in the flow, and `parent` that of another."""

    name: str
    author: str
    dated: str
    text: str
    parent: str = ""
    is_resolved: bool = False


def join_words(flow: Flow) -> str:
    """Return all that a comment says, line below line."""
    found = (laid.part for laid in lay_out(flow.pieces, DELETED))
    signs = {parts.ITEM: "• ", parts.STEP: "• "}
    return "\n".join(signs.get(part.style, "") + part.text.replace("\t", " ") for part in found if part)


def tell_link(words: str, address: str) -> str:
    """Return what follows the words of a link, so that it is not lost: its address, if it is of the web."""
    is_told = address.startswith(("https://", "http://")) and words.strip()
    return f" ({address})" if is_told and not _is_spelled(words, address) else ""


def _is_spelled(words: str, address: str) -> bool:
    """Say whether words are of their address, which may be written in ASCII."""
    words = words.strip().rstrip("/")
    return words in address or unquote(words) in unquote(address)
