"""The flow of an OpenDocument text: ODF 1.3 part 3, 5.5 (changes), 6.1.2 (blanks) and 14.1 (comments).

Replies and resolved comments are LibreOffice's own: `loext:parent-name` and `loext:resolved`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from lxml.etree import _Element as Element

from tequio.paper import odt
from tequio.paper.docx import MOST_COLUMNS
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.flow import (
    DELETED,
    INSERTED,
    KEPT,
    PLAIN,
    Flow,
    Look,
    Remark,
    Track,
    is_set_apart,
    join_words,
    tell_link,
)
from tequio.paper.numbering import Counters
from tequio.paper.odt_styles import Looks
from tequio.paper.package import Package, Unreadable, attribute, local_name, whole_number
from tequio.paper.positions import Shifts, spell_odt
from tequio.paper.text import Style

_TRACKED = {"insertion": INSERTED, "deletion": DELETED}
_MARKS = {"bookmark": "bookmark", "bookmark-start": "bookmark", "annotation-end": "end"}
_LOST = {**odt.NOT_READ, "note": "note", "table-of-content": "index", "alphabetical-index": "index"}
_SKIPPED = odt.IGNORED | {"change-info", "creator", "date", "date-string", "creator-initials", "number"}
_BLANKS = re.compile(r"[ \t\r\n]+")
_MOST_BASED = 20  # styles, each based on the next


def read_flow(package: Package, flow: Flow | None = None) -> tuple[Flow, list[Remark]]:
    """Read the text and its comments, into a flow of the caller's if it brings one."""
    root, pages = package.xml("content.xml"), package.xml("styles.xml") if package.has("styles.xml") else None
    body = root.find("{*}body/{*}text")
    if body is None:
        raise Unreadable("unknown")
    rich = _Rich(package, Looks(pages, root)) if flow and flow.is_rich else None
    spell_odt(root, pages, rich.shifts if rich else None)
    styles = {
        f"{attribute(each, 'family')} {attribute(each, 'name')}": each
        for part in (pages, root)
        for each in (part.iter("{*}style") if part is not None else ())
    }
    regions = {attribute(each, "id") or "": each for each in body.iterfind("{*}tracked-changes/{*}changed-region")}
    known = _Known(odt.read_lists(pages, root), odt.read_unseen(pages, root), styles, regions)
    reader = _Reader(known, flow or Flow(), rich=rich)
    reader.read_blocks(body)
    flow = reader.flow
    flow.losses["format-change"] += len(body.findall("{*}tracked-changes/*/{*}format-change"))
    flow.losses["macros-ignored"] += any(name.startswith(("Basic/", "Scripts/")) for name in package.names)
    for each in pages.iterfind(".//{*}master-page/*") if pages is not None else ():
        around = _Reader(known)
        around.read_blocks(each)
        flow.losses["page-head"] |= bool(join_words(around.flow) or around.flow.losses["picture-not-read"])
    return flow, known.remarks


@dataclass(frozen=True)
class _Rich:
    """What rich text needs of a file."""

    package: Package
    looks: Looks
    shifts: Shifts = field(default_factory=dict)


@dataclass
class _Known:
    """What the text, its comments and the heads of its pages share."""

    counters: Counters
    unseen: odt.Styles
    styles: Mapping[str, Element]
    regions: dict[str, Element]
    remarks: list[Remark] = field(default_factory=list)

    def list_names(self, element: Element) -> list[str]:
        """Return the name of a paragraph's style, and of those that it is based on."""
        names: list[str] = []
        name = attribute(element, "style-name")
        while name and len(names) < _MOST_BASED:
            names.append(name.replace("_20_", " "))
            style = self.styles.get(f"paragraph {name}")
            name = attribute(style, "parent-style-name") if style is not None else None
        return names

    def is_stressed(self, element: Element) -> bool:
        """Say whether some words have a style of their own that is bold or italic."""
        style = self.styles.get(f"text {attribute(element, 'style-name')}")
        said = style.iterfind("{*}text-properties") if style is not None else ()
        return any(attribute(one, "font-weight") == "bold" or attribute(one, "font-style") == "italic" for one in said)

    def is_cropped(self, frame: Element) -> bool:
        """Say whether a frame hides some edge of its picture."""
        style = self.styles.get(f"graphic {attribute(frame, 'style-name')}")
        return any(re.search("[1-9]", attribute(one, "clip") or "") for one in (style if style is not None else ()))


def _read_track(region: Element | None) -> Track:
    track = KEPT
    for each in region if region is not None else ():
        if local_name(each) in _TRACKED:
            author, dated = (each.findtext(f"{{*}}change-info/{{*}}{name}") or "" for name in ("creator", "date"))
            track = Track(_TRACKED[local_name(each)], author, dated).within(track)
    return track


@dataclass
class _Reader:
    known: _Known
    flow: Flow = field(default_factory=Flow)
    track: Track = KEPT
    boxes: list[Element] = field(default_factory=list)
    number: str = ""  # of the item that was begun
    is_after_blank: bool = True
    is_stressed: bool = False
    rich: _Rich | None = None
    look: Look = PLAIN

    def read_blocks(self, parent: Iterable[Element], listed: str = "", depth: int = 0) -> None:
        """Read the paragraphs and tables of a text, a cell, an item or a box, whatever wraps them."""
        for each in parent:
            name = local_name(each)
            if odt.is_hidden_whole(each):
                self.flow.losses["hidden-words"] += 1
            elif name in ("p", "h"):
                self._read_paragraph(each)
            elif name == "table":
                self._read_table(each)
            elif name == "list":
                self._read_list(each, attribute(each, "style-name") or listed, depth)
            elif name == "change":
                self._read_deletion(each, is_inline=False)
            elif self._note_element(each):
                self.read_blocks(each, listed, depth)

    def _note_element(self, element: Element) -> bool:
        """Keep a mark or a comment, or count what is lost; say whether there is more to read in it."""
        name = local_name(element)
        if name in _MARKS:
            self.flow.mark(_MARKS[name], attribute(element, "name") or "")
        elif name == "change-start":
            self.track = _read_track(self.known.regions.get(attribute(element, "change-id") or ""))
        elif name == "change-end":
            self.track = KEPT
        elif name == "annotation":
            self._read_comment(element)
        elif self.rich and name == "note" and not self.flow.note:
            with self.flow.open_note(self.track):
                replace(self, boxes=[], number="", look=PLAIN).read_blocks(element.iterfind("{*}note-body/*"))
        elif self.rich and name == "frame" and len(element) and local_name(element[0]) == "image":
            self._read_picture(element, self.rich)
        elif name in _LOST:
            self.flow.losses[_LOST[name]] += 1
            for comment in element.iterfind("{*}note-body/*/{*}annotation"):
                self._read_comment(comment)
        else:
            return name not in _SKIPPED
        return False

    def _read_picture(self, frame: Element, rich: _Rich) -> None:
        """Add the first image of a frame that can be read: all show the same."""
        described = frame.findtext("{*}desc") or frame.findtext("{*}title") or ""
        names = ((attribute(one, "href") or "").removeprefix("./") for one in frame.iterfind("{*}image"))
        is_read = any(self.flow.add_picture(rich.package, name, described, self.track) for name in names)
        self.flow.losses["picture-not-read"] += not is_read
        self.flow.losses["cropped-picture"] += is_read and self.known.is_cropped(frame)

    def _read_comment(self, comment: Element) -> None:
        reader = _Reader(self.known)
        reader.read_blocks(comment)
        name = attribute(comment, "name") or f"\0{len(self.known.remarks)}"
        self.flow.mark("start", name)
        author, dated = comment.findtext("{*}creator") or "", comment.findtext("{*}date") or ""
        parent, is_resolved = attribute(comment, "parent-name") or "", attribute(comment, "resolved") == "true"
        self.known.remarks.append(Remark(name, author, dated, join_words(reader.flow), parent, is_resolved))

    def _read_list(self, element: Element, listed: str, depth: int) -> None:
        goes_on = attribute(element, "continue-numbering") == "true" or attribute(element, "continue-list")
        level = self.known.counters.levels.get(listed, {}).get(depth)
        restart = level.start if level and not (goes_on or depth) else None
        for item in element:
            if said := attribute(item, "start-value"):
                restart = whole_number(said, 1)
            if local_name(item) == "list-item" and any(local_name(each) in ("p", "h") for each in item):
                self.number = self.known.counters.label(listed, depth, restart=restart)
                self.flow.losses["nested-list"] += bool(depth and item.find("{*}p") is not None)
                restart = None
            self.read_blocks(item, listed, depth + 1)

    def _read_paragraph(self, paragraph: Element, is_open: bool = False) -> None:
        """Read a paragraph; one that `is_open` goes on in the next."""
        flow, number, self.number, self.is_stressed = self.flow, self.number, "", False
        is_heading = local_name(paragraph) == "h" and any(str(each).strip() for each in paragraph.itertext())
        outline = whole_number(attribute(paragraph, "outline-level"), 1) if is_heading else 0
        if is_heading and not number and attribute(paragraph, "is-list-header") != "true":
            number = self.known.counters.label(odt.OUTLINE, outline - 1)
        style = flow.choose_style(self.known.list_names(paragraph), outline)
        if flow.depth:
            flow.write(number, self.track)
        if self.rich and not is_set_apart(style, self.known.list_names(paragraph)):
            usual = self.rich.looks.find_paragraph(paragraph)
            self.look = Look(usual.is_bold, usual.is_italic)
        else:
            self.look = PLAIN
        self.is_after_blank = True
        self._read_runs(paragraph, self._find_unseen("paragraph", paragraph))
        if is_open:
            return
        flow.losses["emphasis"] += self.is_stressed and style == parts.TEXT and not (flow.depth or self.rich)
        flow.end_paragraph(style, number, self.track)
        boxes, self.boxes = self.boxes, []
        self.read_blocks(boxes)

    def _find_unseen(self, family: str, element: Element) -> dict[str, bool]:
        return odt.follow_unseen(self.known.unseen, f"{family} {attribute(element, 'style-name')}")

    def _read_runs(self, parent: Element, unseen: Mapping[str, bool]) -> None:
        is_hidden = any(unseen.values())
        self._write_words(parent.text, is_hidden, self._find_look(parent, "text"))
        for each in parent:
            name = local_name(each)
            if name in odt.SIGNS:
                times = min(max(whole_number(attribute(each, "c"), 1), 1), odt.MOST_REPEATED)
                self.flow.write(odt.SIGNS[name] * times, self.track, is_hidden, self._find_look(each, "text"))
                self.is_after_blank = False
            elif name == "change":
                self._read_deletion(each, is_inline=True)
            elif name in ("text-box", "custom-shape"):
                self.flow.losses["text-box"] += not self.rich or each.find("{*}p/{*}frame/{*}image") is None
                self.boxes += [] if is_hidden else [each]
            elif self.rich and is_hidden and name in ("note", "frame"):
                self.flow.losses["hidden-words"] += 1
            elif self._note_element(each):
                self._read_span(each, {**unseen, **self._find_unseen("text", each)})
            self._write_words(each.tail, is_hidden, self._find_look(each, "tail"))

    def _read_span(self, span: Element, unseen: dict[str, bool]) -> None:
        start, around = len(self.flow.pieces), self.look
        if self.rich:
            own = self.rich.looks.find_words(span, Style(is_bold=around.is_bold, is_italic=around.is_italic))
            address = attribute(span, "href") if local_name(span) == "a" else ""
            self.look = Look(own.is_bold, own.is_italic, address=address or around.address)
        self.is_stressed = self.is_stressed or self.known.is_stressed(span)
        self._read_runs(span, unseen | {"field": True} if odt.is_hidden_whole(span) else unseen)
        self.look = around
        if local_name(span) == "a" and not self.rich:
            words = "".join(each.value for each in self.flow.pieces[start:] if each.kind == "words")
            self.flow.write(tell_link(words, attribute(span, "href") or ""), self.track)

    def _find_look(self, element: Element, place: str) -> Look:
        shift = self.rich.shifts.get((element, place)) if self.rich else 0
        return self.look._replace(shift=shift) if shift else self.look

    def _write_words(self, text: str | None, is_hidden: bool, look: Look) -> None:
        """Any run of blanks is one, and none at the beginning: more are written as elements."""
        words = _BLANKS.sub(" ", text or "")
        if words := words.removeprefix(" ") if self.is_after_blank else words:
            self.flow.write(words, self.track, is_hidden, look)
            self.is_after_blank = words.endswith(" ") and not is_hidden

    def _read_deletion(self, mark: Element, *, is_inline: bool) -> None:
        """Put back what was deleted here, once; inside a paragraph, its last paragraph goes on in that one."""
        region = self.known.regions.pop(attribute(mark, "change-id") or "", None)
        blocks = region.findall("{*}deletion/*") if region is not None else []
        reader = replace(self, track=_read_track(region), boxes=[], number="")
        last = blocks[-1] if blocks else None
        while last is not None and local_name(last) in ("list", "list-item") and len(last) == 1:
            last = last[0]
        if is_inline and last is not None and local_name(last) in ("p", "h"):
            reader.read_blocks(blocks[:-1])
            reader._read_paragraph(last, is_open=True)
        else:
            reader.read_blocks(blocks)
        self.is_after_blank = False

    def _read_table(self, table: Element) -> None:
        flow = self.flow
        flow.losses["nested-table"] += bool(flow.depth)
        flow.depth += 1
        for row in odt.find_rows(table):
            if odt.is_hidden_whole(row):
                flow.losses["hidden-words"] += 1
                continue
            self._read_row(row)
            flow.end_paragraph(parts.ROW if flow.depth == 1 else parts.TEXT, "", self.track)
        flow.depth -= 1

    def _read_row(self, row: Element) -> None:
        """Read the cells, each in its column; a row ends with its last cell that no other covers."""
        gaps = 0
        for cell in row:
            times = min(max(whole_number(attribute(cell, "number-columns-repeated"), 1), 1), MOST_COLUMNS)
            if local_name(cell) == "table-cell":
                self.flow.losses["merged-cells"] += gaps > 1 or attribute(cell, "number-rows-spanned") is not None
                for _ in range(gaps):
                    self.flow.end_cell(self.track)
                self.read_blocks(cell)
                for _ in range(times - 1):
                    self.flow.end_cell(self.track)
                gaps = 1
            elif local_name(cell) == "covered-table-cell":
                gaps += times
