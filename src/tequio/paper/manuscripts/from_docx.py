"""The flow of a Word file: ECMA-376 part 1, 17.13 (comments, revisions, bookmarks), and [MS-DOCX] for replies."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from lxml.etree import _Element as Element

from tequio.paper import docx
from tequio.paper.docx_styles import OFF, Styles, find_properties, name_style
from tequio.paper.manuscripts import parts
from tequio.paper.manuscripts.flow import (
    DELETED,
    INSERTED,
    KEPT,
    PLAIN,
    UNSEEN,
    Flow,
    Look,
    Remark,
    Track,
    is_set_apart,
    join_words,
    tell_link,
)
from tequio.paper.package import Package, Unreadable, attribute, local_name, main_part, relations
from tequio.paper.positions import Shifts, spell_docx
from tequio.paper.text import Style

_TRACKED = {"ins": INSERTED, "moveTo": INSERTED, "del": DELETED, "moveFrom": DELETED}
_MARKS = {
    "bookmarkStart": ("bookmark", "name"),
    "commentRangeStart": ("start", "id"),
    "commentRangeEnd": ("end", "id"),
    "commentReference": ("end", "id"),
}
_LOST = {**docx.NOT_READ, "footnoteReference": "note", "endnoteReference": "note"}
_SKIPPED = docx.IGNORED | {"sdtPr", "sdtEndPr", "object", "control"}
_NOTES = {"footnoteReference": "footnotes", "endnoteReference": "endnotes"}
_OF_RICH = {*_NOTES, "hyperlink", "fldSimple", "fldChar", "instrText", "delInstrText"}
# 17.16.5.25: the address, and behind \l a place in it.
_LINK_FIELD = re.compile(r'\s*HYPERLINK\s+"?([^"\s\\][^"\s]*)"?(?:.*?\\l\s+"([^"]*)")?', re.IGNORECASE)
_LONGEST_FIELD = 4_000


def read_flow(package: Package, flow: Flow | None = None) -> tuple[Flow, list[Remark]]:
    """Read the text and its comments, into a flow of the caller's if it brings one."""
    part = main_part(package, "word/document.xml")
    root = package.xml(part) if package.has(part) else None
    if root is None or local_name(root) != "document":
        raise Unreadable("unknown")
    known = relations(package, part)
    styles = Styles(docx.open_related(package, known, "styles"), docx.open_related(package, known, "numbering"))
    reader = _Reader(flow or Flow(), styles, docx.link_addresses(known))
    if reader.flow.is_rich:
        reader.rich = _open_rich(package, known, styles)
    for body in root.iterfind("{*}body"):
        reader.read_blocks(spell_docx(body, styles, reader.rich.shifts if reader.rich else None), KEPT)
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


@dataclass(frozen=True)
class _Rich:
    """What rich text needs of a part: its relations, and the notes that were not called yet, each with those of its."""

    package: Package
    related: Mapping[str, tuple[str, str, bool]]
    shifts: Shifts = field(default_factory=dict)
    notes: dict[tuple[str, str | None], tuple[Element, _Rich, Mapping[str, str]]] = field(default_factory=dict)


def _open_rich(package: Package, known: Mapping[str, tuple[str, str, bool]], styles: Styles) -> _Rich:
    rich, targets = _Rich(package, known), {kind: target for kind, target, outside in known.values() if not outside}
    for called, kind in _NOTES.items():
        if package.has(target := targets.get(kind, "")):
            own = _Rich(package, relations(package, target))
            links, root = docx.link_addresses(own.related), spell_docx(package.xml(target), styles, own.shifts)
            rich.notes.update({(called, attribute(one, "id")): (one, own, links) for one in root})
    return rich


def _parse_link_field(code: str) -> str:
    found = _LINK_FIELD.match(code)
    return found[1] + (f"#{found[2]}" if found[2] else "") if found else ""


def _list_pictures(parent: Element) -> Iterator[Element]:
    """Yield the pictures of a drawing, but for those in its boxes."""
    for each in parent:
        if local_name(each) in ("blip", "imagedata"):
            yield each
        elif local_name(each) != "txbxContent":
            yield from _list_pictures(each)


def _is_cropped(picture: Element) -> bool:
    cut = picture.getnext()
    edges = cut.attrib.values() if cut is not None and local_name(cut) == "srcRect" else ()
    older = (value for name, value in picture.attrib.items() if str(name).startswith("crop"))
    return any(str(edge).strip("0.f")[:1] not in ("", "-") for edge in (*edges, *older))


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
    rich: _Rich | None = None
    look: Look = PLAIN
    usual: Style = field(default_factory=Style)  # of the paragraph
    fields: list[tuple[str, str]] = field(default_factory=list)  # that are open: each code, and the address around it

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
        if self.rich:
            self.usual = self.styles.find_paragraph_look(paragraph, self.style)
            if is_set_apart(style, self.styles.list_names(self.style)):
                self.usual = Style()
        if flow.depth:
            flow.write(number, track)
        self._read_runs(paragraph, track)
        if style == parts.TEXT and not flow.depth:
            flow.losses["emphasis"] += self.is_stressed and not self.rich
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
                shift = self.rich.shifts.get((each, "text"), 0) if self.rich else 0
                self.flow.write(words, track, is_hidden, self.look._replace(shift=shift) if shift else self.look)
            elif self.rich and name in _OF_RICH:
                self._read_rich(each, self.rich, track, is_hidden)
            elif name == "r":
                said = {local_name(one) for one in find_properties(each, "rPr") if attribute(one, "val") not in OFF}
                self.is_stressed = self.is_stressed or bool(said & {"b", "i"})
                if self.rich:
                    own = self.styles.find_run_look(each, self.usual)
                    self.look = Look(own.is_bold, own.is_italic, address=self.look.address)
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

    def _read_rich(self, element: Element, rich: _Rich, track: Track, is_hidden: bool) -> None:
        name = local_name(element)
        if name in _NOTES:
            self._read_note(element, rich, Track(UNSEEN) if is_hidden else track)
        elif name in ("hyperlink", "fldSimple"):
            self._read_named_link(element, track)
        else:
            self._follow_field(element)
            self._read_runs(element, track, is_hidden)  # a box to tick stands in its field's sign

    def _read_named_link(self, link: Element, track: Track) -> None:
        around, place = self.look, attribute(link, "anchor")
        if address := self.links.get(attribute(link, "id") or "", ""):
            address += f"#{place}" if place else ""
        address = address or _parse_link_field((attribute(link, "instr") or "")[:_LONGEST_FIELD])
        self.look = around._replace(address=address or around.address)
        self._read_runs(link, track)
        self.look = around

    def _follow_field(self, sign: Element) -> None:
        """Follow a field of several runs: its code stands between "begin" and "separate", its words until "end"."""
        step = attribute(sign, "fldCharType")
        if step == "begin":
            self.fields.append(("", self.look.address))
        elif self.fields:
            code, around = self.fields.pop()
            if step != "end":
                self.fields.append(((code + (sign.text or ""))[:_LONGEST_FIELD], around))
            self.look = self.look._replace(address=(step == "separate" and _parse_link_field(code)) or around)

    def _read_note(self, call: Element, rich: _Rich, track: Track) -> None:
        """Read a footnote or an endnote, once."""
        found = rich.notes.pop((local_name(call), attribute(call, "id")), None)
        if found is None or track.kind == UNSEEN:
            self.flow.losses["note"] += 1
            return
        note, own, links = found
        with self.flow.open_note(track):
            replace(self, links=links, boxes=[], rich=own, look=PLAIN, fields=[]).read_blocks(note, track)

    def _read_pictures(self, drawing: Element, rich: _Rich, track: Track) -> bool:
        """Add the pictures that a drawing embeds; say whether it has some, and all could be read."""
        said = (attribute(one, "descr") or attribute(one, "alt") for one in drawing.iter("{*}docPr", "{*}shape"))
        described, added = next(filter(None, said), ""), []
        for picture in _list_pictures(drawing):
            name = attribute(picture, "embed") or attribute(picture, "id") or ""
            _kind, target, is_outside = rich.related.get(name, ("", "", True))
            added.append(not is_outside and self.flow.add_picture(rich.package, target, described, track))
            self.flow.losses["cropped-picture"] += added[-1] and _is_cropped(picture)
        return bool(added) and all(added)

    def _read_drawing(self, drawing: Element, track: Track) -> None:
        """Put the words of a box below its paragraph; a picture has none."""
        boxes = [(box, track) for box in docx.find_outermost(drawing, "txbxContent")]
        self.boxes += boxes
        is_read = bool(self.rich and self._read_pictures(drawing, self.rich, track))
        self.flow.losses["text-box" if boxes else "picture-not-read"] += bool(boxes) or not is_read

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
