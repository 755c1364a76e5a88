"""Word documents (.docx, and .docm without running its macros), read into blocks."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from lxml.etree import _Element as Element

from tequio.paper.blocks import Block, Content, Grid, Words
from tequio.paper.numbering import Counters, Level
from tequio.paper.package import Package, Unreadable, attribute, local_name, main_part, relations, whole_number
from tequio.paper.text import Span

MOST_COLUMNS = 63  # of a table in Word
_IGNORED = frozenset({"instrText", "delInstrText", "rPr", "pPr", "tblPr", "tblGrid", "trPr", "tcPr", "sectPr"})
_NOT_READ = {
    "altChunk": "embedded-not-read",
    "object": "embedded-not-read",
    "control": "embedded-not-read",
    "oMath": "formula-as-text",
}
_ASIDE = {
    "header": "header",
    "footer": "footer",
    "footnotes": "footnote",
    "endnotes": "endnote",
    "comments": "comment",
}
_SIGNS = {"br": "\n", "cr": "\n", "tab": "\t", "ptab": "\t", "noBreakHyphen": "-", "sym": "?", "checkBox": ""}
# The boxes of the font that word processors draw them with.
_BOXES = {"FE": "☒", "FD": "☒", "A8": "☐", "6F": "☐"}
_DELETED = ("del", "moveFrom")
_UNSEEN = ("vanish", "strike", "dstrike")  # run properties that hide words, or cross them out
_MOST_BASED = 20  # styles, each based on the next
_OFF = ("0", "false", "off")


def read(package: Package) -> Content:
    """Read the main part with its notes, comments, headers and footers."""
    part = main_part(package, "word/document.xml")
    if not package.has(part):
        raise Unreadable("unknown")
    content = Content()
    known = relations(package, part)
    targets = {kind: target for kind, target, is_outside in known.values() if not is_outside}
    styles = package.xml(targets["styles"]) if package.has(targets.get("styles", "")) else None
    lists = package.xml(targets["numbering"]) if package.has(targets.get("numbering", "")) else None
    counters, list_of = _read_numbering(lists)
    reader = _Reader(content, _link_addresses(known), counters, _read_styles(styles), list_of)
    root = package.xml(part)
    if local_name(root) != "document":
        raise Unreadable("unknown")
    content.flow = [block for body in root if local_name(body) == "body" for block in reader.read_blocks(body)]
    for kind, target, is_outside in known.values():
        if kind in _ASIDE and not is_outside and package.has(target):
            reader.links = _link_addresses(relations(package, target))
            content.aside += _read_aside(package.xml(target), _ASIDE[kind], reader)
    for kind, words in reader.left_out:
        content.aside.append((kind, [Words(words)]))
        content.remark({"deleted": "tracked-deletion"}.get(kind, "hidden-words"))
    if any(name.endswith("vbaProject.bin") for name in package.names):
        content.remark("macros-ignored")
    return content


def _read_aside(root: Element, kind: str, reader: _Reader) -> Iterator[tuple[str, list[Block]]]:
    if kind in ("header", "footer"):
        yield kind, list(reader.read_blocks(root))
        return
    for each in root:
        if attribute(each, "type") in ("separator", "continuationSeparator", "continuationNotice"):
            continue
        blocks = list(reader.read_blocks(each))
        if any(isinstance(block, Grid) or block.text.strip() for block in blocks):
            reader.content.remark(f"{kind}-aside")
            yield kind, blocks


def _link_addresses(known: Mapping[str, tuple[str, str, bool]]) -> dict[str, str]:
    return {name: target for name, (kind, target, is_outside) in known.items() if kind == "hyperlink" and is_outside}


@dataclass(frozen=True)
class _Style:
    """A style's list, what it hides or crosses out, and the style that it is based on."""

    based: str = ""
    listed: tuple[str, int] | None = None
    unseen: Mapping[str, bool] = field(default_factory=dict)


@dataclass
class _Run:
    """The words of a paragraph while they are read; `left_out` are those of each kind that nobody should see."""

    style: str = ""
    pieces: list[str] = field(default_factory=list)
    links: list[tuple[str, str]] = field(default_factory=list)
    boxes: list[Block] = field(default_factory=list)
    left_out: dict[str, list[str]] = field(default_factory=dict)

    def write(self, text: str, kind: str) -> None:
        """Add words to those of a kind; those without one are read."""
        (self.left_out.setdefault(kind, []) if kind else self.pieces).append(text)


@dataclass
class _Reader:
    content: Content
    links: Mapping[str, str]
    counters: Counters
    styles: Mapping[str, _Style]
    list_of: Mapping[str, str]
    left_out: list[tuple[str, str]] = field(default_factory=list)

    def read_blocks(self, parent: Element) -> Iterator[Block]:
        """Yield the paragraphs and tables of a part, a cell or a box, whatever wraps them."""
        for each in parent:
            name = local_name(each)
            if name == "p":
                yield from self._read_paragraph(each)
            elif name == "tbl":
                yield self._read_table(each)
            elif name in _DELETED:
                self._leave_out(each, "deleted")
            elif name in _NOT_READ:
                self.content.remark(_NOT_READ[name])
            elif name == "AlternateContent":
                yield from self.read_blocks(_choose_alternative(each))
            elif name not in _IGNORED:
                yield from self.read_blocks(each)

    def _read_paragraph(self, paragraph: Element) -> Iterator[Block]:
        run = _Run(_name_style(paragraph, "pPr", "pStyle"))
        self._read_runs(paragraph, run, "")
        text = "".join(run.pieces)
        label = self._list_label(paragraph, run.style) if text.strip() else ""
        self.left_out += [(kind, "".join(words)) for kind, words in run.left_out.items() if "".join(words).strip()]
        yield Words(label + text, run.links, _is_stressed(paragraph, run.style))
        yield from run.boxes

    def _read_runs(self, parent: Element, run: _Run, kind: str) -> None:
        """Read what a paragraph holds; words of a `kind` are left out, as "deleted" or "hidden"."""
        for each in parent:
            name = local_name(each)
            if name in ("t", "delText"):
                run.write(each.text or "", "deleted" if name == "delText" else kind)
            elif name in _SIGNS:
                run.write(_sign(each, run), kind)
            elif name in _INSIDE:
                _INSIDE[name](self, each, run, kind)
            elif name not in _IGNORED:
                if name in _NOT_READ:
                    self.content.remark(_NOT_READ[name])
                is_hidden = name == "r" and not kind and self._is_unseen(each, run.style)
                self._read_runs(each, run, "deleted" if name in _DELETED else "hidden" if is_hidden else kind)

    def _is_unseen(self, run: Element, paragraph_style: str) -> bool:
        """Say whether words are hidden or crossed out: by themselves, or else by one of their two styles."""
        own = _read_unseen(run)
        styles = (paragraph_style, _name_style(run, "rPr", "rStyle"))
        return any(
            own[name] if name in own else self._is_set(styles[0], name) != self._is_set(styles[1], name)
            for name in _UNSEEN
        )

    def _is_set(self, style: str, name: str) -> bool:
        for _ in range(_MOST_BASED):
            found = self.styles.get(style)
            if found is None or name in found.unseen:
                return found is not None and found.unseen[name]
            style = found.based
        return False

    def _read_box(self, box: Element, run: _Run, kind: str) -> None:
        if kind:
            self._leave_out(box, kind)
        else:
            run.boxes += self.read_blocks(box)

    def _read_alternatives(self, alternatives: Element, run: _Run, kind: str) -> None:
        self._read_runs(_choose_alternative(alternatives), run, kind)

    def _read_link(self, link: Element, run: _Run, kind: str) -> None:
        before = len(run.pieces)
        self._read_runs(link, run, kind)
        words = "".join(run.pieces[before:])
        address = self.links.get(attribute(link, "id") or "")
        if words.strip() and address is not None and address.strip() != words.strip():
            run.links.append((words, address))

    def _read_drawing(self, drawing: Element, run: _Run, kind: str) -> None:
        """Read the words of a box; a picture has none, and is said so."""
        boxes = list(_find_outermost(drawing, "txbxContent"))
        for box in boxes:
            self._read_box(box, run, kind)
        if not boxes and not kind:
            self.content.remark("picture-not-read")

    def _leave_out(self, parent: Element, kind: str) -> None:
        words = "".join(each.text or "" for each in parent.iter() if local_name(each) in ("t", "delText"))
        if words.strip():
            self.left_out.append((kind, words))

    def _read_table(self, table: Element) -> Grid:
        grid = Grid()
        for row in _find_wrapped(table, "tr"):
            marks = {local_name(each) for each in _properties(row, "trPr") if attribute(each, "val") not in _OFF}
            if marks & {"del", "hidden"}:
                self._leave_out(row, "deleted" if "del" in marks else "hidden")
                continue
            cells = list(_find_wrapped(row, "tc"))
            grid.rows.append([self._read_cell(cell) for cell in cells])
            grid.spans.append(tuple(_place_cells(row, cells)))
        return grid

    def _read_cell(self, cell: Element) -> list[Block]:
        blocks = list(self.read_blocks(cell))
        if _is_covered(cell) and not any(isinstance(each, Grid) or each.text.strip() for each in blocks):
            return []
        while len(blocks) > 1 and isinstance(blocks[-1], Words) and not blocks[-1].text.strip():
            blocks.pop()  # Word ends every cell that ends with a table with an empty paragraph
        return blocks

    def _list_label(self, paragraph: Element, style: str) -> str:
        lists = (_list_and_level(each) for each in _properties(paragraph, "pPr") if local_name(each) == "numPr")
        listed = next(lists, None)
        for _ in range(_MOST_BASED):
            found = self.styles.get(style)
            if listed is not None or found is None:
                break
            listed, style = found.listed, found.based
        if listed is None or listed[0] == "0":
            return ""
        return self.counters.label(self.list_of.get(listed[0], ""), listed[1])


_INSIDE: Mapping[str, Callable[[_Reader, Element, _Run, str], None]] = {
    "txbxContent": _Reader._read_box,
    "AlternateContent": _Reader._read_alternatives,
    "hyperlink": _Reader._read_link,
    "pict": _Reader._read_drawing,
    "drawing": _Reader._read_drawing,
}


def _is_stressed(paragraph: Element, style: str) -> bool:
    """Say whether a paragraph has the style of a title, or begins in bold."""
    first = next((run for run in paragraph if any(local_name(each) == "t" for each in run)), paragraph)
    marks = {local_name(each) for each in _properties(first, "rPr") if attribute(each, "val") not in _OFF}
    return "b" in marks or style.startswith(("Heading", "Ttulo"))


def _sign(element: Element, run: _Run) -> str:
    """Return the letter that an element stands for: a break of a page is a space, not a line."""
    name = local_name(element)
    if name == "checkBox":
        marks = {local_name(each): attribute(each, "val") not in _OFF for each in element}
        return "☒ " if marks.get("checked", marks.get("default", False)) else "☐ "
    if name == "sym" and (box := _BOXES.get((attribute(element, "char") or "").upper()[-2:])):
        return box
    if name in ("br", "cr"):
        return "\n" if attribute(element, "type") in (None, "textWrapping") else " "
    if name == "sym":
        return "?" if run.pieces else "• "
    return _SIGNS[name]


def _find_wrapped(parent: Element, name: str) -> Iterator[Element]:
    """Yield the rows of a table or the cells of a row, through whatever wraps them."""
    for each in parent:
        if local_name(each) == name:
            yield each
        elif local_name(each) not in ("tbl", "tr", "tc", *_IGNORED):
            yield from _find_wrapped(each, name)


def _place_cells(row: Element, cells: Sequence[Element]) -> Iterator[Span]:
    """Yield the columns of each cell: a merged one has several, and a row may begin further in."""
    column = _count_columns(row, "trPr", "gridBefore", 0)
    for cell in cells:
        width = _count_columns(cell, "tcPr", "gridSpan", 1)
        yield Span(column, width, _is_covered(cell))
        column += width


def _count_columns(element: Element, properties: str, name: str, otherwise: int) -> int:
    found = (attribute(each, "val") for each in _properties(element, properties) if local_name(each) == name)
    return min(max(whole_number(next(found, None), otherwise), otherwise), MOST_COLUMNS)


def _is_covered(cell: Element) -> bool:
    """Say whether a cell belongs to the merged one above it."""
    merged = next((each for each in _properties(cell, "tcPr") if local_name(each) == "vMerge"), None)
    return merged is not None and attribute(merged, "val") in (None, "continue")


def _find_outermost(parent: Element, name: str) -> Iterator[Element]:
    """Yield the elements of a name that stand in no other of that name."""
    for each in parent:
        if local_name(each) == name:
            yield each
        else:
            yield from _find_outermost(each, name)


def _properties(element: Element, name: str) -> Iterator[Element]:
    for each in element:
        if local_name(each) == name:
            yield from each


def _choose_alternative(alternatives: Element) -> Element:
    """Return the first alternative with words, else the last: the same content stands in each of them."""
    found = list(alternatives)
    with_words = (each for each in found if any(local_name(part) == "t" and part.text for part in each.iter()))
    return next(with_words, found[-1] if found else alternatives)


def _list_and_level(properties: Element) -> tuple[str, int]:
    values = {local_name(each): attribute(each, "val") for each in properties}
    return values.get("numId") or "", whole_number(values.get("ilvl"))


def _name_style(element: Element, properties: str, name: str) -> str:
    """Return the style that a paragraph or a run says it has."""
    named = (attribute(each, "val") for each in _properties(element, properties) if local_name(each) == name)
    return next(named, None) or ""


def _read_unseen(element: Element) -> dict[str, bool]:
    """Return which properties hide words or cross them out, or say that they do not."""
    found = ((local_name(each), attribute(each, "val")) for each in _properties(element, "rPr"))
    return {name: value not in _OFF for name, value in found if name in _UNSEEN}


def _read_styles(root: Element | None) -> dict[str, _Style]:
    found = {}
    for style in root if root is not None else ():
        based = next((attribute(each, "val") or "" for each in style if local_name(each) == "basedOn"), "")
        lists = [_list_and_level(each) for each in _properties(style, "pPr") if local_name(each) == "numPr"]
        found[attribute(style, "styleId") or ""] = _Style(
            based, lists[0] if lists and lists[0][0] else None, _read_unseen(style)
        )
    return found


def _read_numbering(root: Element | None) -> tuple[Counters, dict[str, str]]:
    """Return the levels of each abstract list, and which abstract list each list is."""
    levels: dict[str, dict[int, Level]] = {}
    list_of: dict[str, str] = {}
    for each in root if root is not None else ():
        if local_name(each) == "abstractNum":
            name = attribute(each, "abstractNumId") or ""
            levels[name] = {
                whole_number(attribute(lvl, "ilvl")): _read_level(lvl) for lvl in each if local_name(lvl) == "lvl"
            }
        elif local_name(each) == "num":
            abstract = next((attribute(part, "val") for part in each if local_name(part) == "abstractNumId"), None)
            own = any(local_name(part) == "startOverride" for part in each.iter())
            identity = attribute(each, "numId") or ""
            list_of[identity] = f"{abstract}/{identity}" if own else abstract or ""
            if own and abstract in levels:
                levels[list_of[identity]] = levels[abstract]
    return Counters(levels), list_of


def _read_level(level: Element) -> Level:
    values = {local_name(each): attribute(each, "val") or "" for each in level}
    return Level(values.get("numFmt", "decimal"), values.get("lvlText", "%1."), whole_number(values.get("start"), 1))
