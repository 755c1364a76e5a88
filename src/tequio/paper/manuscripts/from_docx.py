"""The flow of a Word file: ECMA-376 part 1, 17.13 (comments, revisions, bookmarks), and [MS-DOCX] for replies."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from lxml.etree import _Element as Element

from tequio.paper import docx
from tequio.paper.docx_styles import OFF, Styles, find_properties, name_style
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.flow import DELETED, INSERTED, KEPT, UNSEEN, Flow, Remark, Track, join_words, tell_link
from tequio.paper.package import Package, Unreadable, attribute, local_name, main_part, relations
from tequio.paper.positions import spell_docx

_TRACKED = {"ins": INSERTED, "moveTo": INSERTED, "del": DELETED, "moveFrom": DELETED}
_MARKS = {
    "bookmarkStart": ("bookmark", "name"),
    "commentRangeStart": ("start", "id"),
    "commentRangeEnd": ("end", "id"),
    "commentReference": ("end", "id"),
}
_LOST = {**docx.NOT_READ, "footnoteReference": "note", "endnoteReference": "note"}
_SKIPPED = docx.IGNORED | {"sdtPr", "sdtEndPr", "object", "control"}


def read_flow(package: Package, flow: Flow | None = None) -> tuple[Flow, list[Remark]]:
    """Read the text and its comments, into a flow of the caller's if it brings one."""
    part = main_part(package, "word/document.xml")
    root = package.xml(part) if package.has(part) else None
    if root is None or local_name(root) != "document":
        raise Unreadable("unknown")
    known = relations(package, part)
    styles = Styles(docx.open_related(package, known, "styles"), docx.open_related(package, known, "numbering"))
    reader = _Reader(flow or Flow(), styles, docx.link_addresses(known))
    for body in root.iterfind("{*}body"):
        reader.read_blocks(spell_docx(body, styles), KEPT)
    flow = reader.flow
    flow.losses["format-change"] += len(root.findall(".//{*}rPrChange") + root.findall(".//{*}pPrChange"))
    flow.losses["macros-ignored"] += any(name.endswith("vbaProject.bin") for name in package.names)
    remarks: list[Remark] = []
    for kind, target in dict.fromkeys((kind, target) for kind, target, is_outside in known.values() if not is_outside):
        if kind in ("header", "footer") and package.has(target):
            around = _Reader(Flow(), styles, {})
            around.read_blocks(package.xml(target), KEPT)
            flow.losses["page-head"] |= bool(join_words(around.flow) or around.flow.losses["picture-not-read"])
        elif kind == "comments" and package.has(target) and not remarks:
            links = docx.link_addresses(relations(package, target))
            threads = docx.open_related(package, known, "commentsExtended")
            remarks = list(_read_comments(package.xml(target), threads, styles, links))
    return flow, remarks


def _read_comments(
    root: Element, threads: Element | None, styles: Styles, links: Mapping[str, str]
) -> Iterator[Remark]:
    """Yield the comments; which one each answers, and whether it is done, is said of one of its paragraphs."""
    names = {attribute(each, "paraId"): attribute(one, "id") or "" for one in root for each in one.iterfind(".//{*}p")}
    names.pop(None, None)
    told = {names.get(attribute(each, "paraId")): each for each in (threads if threads is not None else ())}
    for one in root.iterfind("{*}comment"):
        reader, name = _Reader(Flow(), styles, links), attribute(one, "id") or ""
        reader.read_blocks(spell_docx(one, styles), KEPT)
        thread = told.get(name, one)
        yield Remark(
            name,
            attribute(one, "author") or "",
            attribute(one, "date") or "",
            join_words(reader.flow),
            names.get(attribute(thread, "paraIdParent"), ""),
            (attribute(thread, "done") or "0") not in OFF,
        )


def _read_track(element: Element, around: Track) -> Track:
    kind = _TRACKED.get(local_name(element))
    if kind is None:
        return around
    return Track(kind, attribute(element, "author") or "", attribute(element, "date") or "").within(around)


@dataclass
class _Reader:
    flow: Flow
    styles: Styles
    links: Mapping[str, str]
    style: str = ""
    boxes: list[tuple[Element, Track]] = field(default_factory=list)
    is_stressed: bool = False

    def read_blocks(self, parent: Element, track: Track) -> None:
        """Read the paragraphs and tables of a part, a cell or a box, whatever wraps them."""
        for each in parent:
            name = local_name(each)
            if name == "p":
                self._read_paragraph(each, track)
            elif name == "tbl":
                self._read_table(each, track)
            elif name == "AlternateContent":
                self.read_blocks(docx.choose_alternative(each), track)
            elif self._note_element(each):
                self.read_blocks(each, _read_track(each, track))

    def _note_element(self, element: Element) -> bool:
        """Keep a mark, or count what is lost; say whether there is more to read in it."""
        name = local_name(element)
        if name in _MARKS:
            self.flow.mark(_MARKS[name][0], attribute(element, _MARKS[name][1]) or "")
        elif name in _LOST:
            self.flow.losses[_LOST[name]] += 1
        return name not in _SKIPPED

    def _read_paragraph(self, paragraph: Element, track: Track) -> None:
        flow, self.style, self.is_stressed = self.flow, name_style(paragraph, "pPr", "pStyle"), False
        has_words = any(each.text and each.text.strip() for each in paragraph.iter("{*}t", "{*}delText"))
        number = self.styles.count_as_word(paragraph, self.style) if has_words else ""
        outline = self.styles.find_outline(paragraph, self.style) if has_words else 0
        style = flow.choose_style(self.styles.list_names(self.style), outline)
        if flow.depth:
            flow.write(number, track)
        self._read_runs(paragraph, track)
        if style == parts.TEXT and not flow.depth:
            flow.losses["emphasis"] += self.is_stressed
            listed = self.styles.find_list(paragraph, self.style)
            flow.losses["nested-list"] += bool(number and listed and listed[1])
        ending = track
        for each in paragraph.iterfind("{*}pPr/{*}rPr/*") if not flow.depth else ():
            ending = _read_track(each, ending)
        flow.end_paragraph(style, number, ending)
        boxes, self.boxes = self.boxes, []
        for box, inside in boxes:
            self.read_blocks(box, inside)

    def _read_runs(self, parent: Element, track: Track, is_hidden: bool = False) -> None:
        for each in parent:
            name = local_name(each)
            if name in ("t", "delText") or name in docx.SIGNS:
                words = docx.read_sign(each, is_first=False) if name in docx.SIGNS else each.text or ""
                self.flow.write(words, track, is_hidden)
            elif name == "r":
                said = {local_name(one) for one in find_properties(each, "rPr") if attribute(one, "val") not in OFF}
                self.is_stressed = self.is_stressed or bool(said & {"b", "i"})
                self._read_runs(each, track, is_hidden or self.styles.is_unseen(each, self.style))
            elif name in ("drawing", "pict"):
                self._read_drawing(each, Track(UNSEEN) if is_hidden else track)
            elif name == "AlternateContent":
                self._read_runs(docx.choose_alternative(each), track, is_hidden)
            elif name == "hyperlink":
                self._read_link(each, track)
            elif self._note_element(each):
                self._read_runs(each, _read_track(each, track), is_hidden)

    def _read_link(self, link: Element, track: Track) -> None:
        start = len(self.flow.pieces)
        self._read_runs(link, track)
        if words := [each for each in self.flow.pieces[start:] if each.kind == "words"]:
            address = self.links.get(attribute(link, "id") or "", "")
            self.flow.write(tell_link("".join(each.value for each in words), address), words[-1].track)

    def _read_drawing(self, drawing: Element, track: Track) -> None:
        """Put the words of a box below its paragraph; a picture has none."""
        boxes = [(box, track) for box in docx.find_outermost(drawing, "txbxContent")]
        self.boxes += boxes
        self.flow.losses["text-box" if boxes else "picture-not-read"] += 1

    def _read_table(self, table: Element, track: Track) -> None:
        flow = self.flow
        flow.losses["nested-table"] += bool(flow.depth)
        flow.depth += 1
        for row in docx.find_wrapped(table, "tr"):
            inside = track
            for each in find_properties(row, "trPr"):
                inside = _read_track(each, inside)
                if local_name(each) == "hidden" and attribute(each, "val") not in OFF:
                    flow.losses["hidden-words"] += 1
                    inside = Track(UNSEEN)
            self._read_row(row, inside)
            flow.end_paragraph(parts.ROW if flow.depth == 1 else parts.TEXT, "", inside)
        flow.depth -= 1

    def _read_row(self, row: Element, track: Track) -> None:
        """Read the cells, each in its column. Word keeps a bookmark around whole cells between them."""
        cells, column = list(docx.find_wrapped(row, "tc")), 0
        for mark in row.iterfind("{*}bookmarkStart"):
            self._note_element(mark)
        for cell, span in zip(cells, docx.place_cells(row, cells), strict=True):
            self.flow.losses["merged-cells"] += span.is_covered or span.column > column + 1
            for _ in range(span.column - column):
                self.flow.end_cell(track)
            column = span.column
            self.read_blocks(cell, track)
