"""Writes raised and lowered text into the XML of a document before it is read, so that all its readers see 10³."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from lxml.etree import _Element as Element

from tequio.kit.superscripts import LEVEL, RAISED, SHIFTS, Position, find_shifts, parse_text_position, spell_runs
from tequio.paper.docx_styles import Styles, name_style
from tequio.paper.package import attribute, local_name

_IN_FORMULA = {**SHIFTS, "deg": RAISED}
_TRACKED = ("ins", "del", "moveTo", "moveFrom")
_BLANKS = {"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "line-break": "\n", "s": " "}
_UNSEEN = ("display", "text-line-through-style", "text-line-through-type")
_ASIDE = ("p", "h", "note", "annotation", "frame", "custom-shape", "hidden-text")
_MOST_BASED = 20  # styles, each based on the next

# An element, whether the words are its "text" or its "tail" (neither, for a blank), the words and their position.
_Piece = tuple[Element, str, str, Position]
# For a reader that keeps words raised or lowered: which are, by their element and "text" or "tail".
Shifts = dict[tuple[Element, str], int]


def spell_docx(root: Element, styles: Styles, shifts: Shifts | None = None) -> Element:
    """Rewrite a part of a Word file, and return it. With `shifts` the letters stay, and are noted there."""
    for paragraph in root.iter("{*}p"):
        signs = paragraph.iter("{*}vertAlign", "{*}position", "{*}sup", "{*}sub", "{*}deg")
        named = (attribute(each, "val") or "" for each in paragraph.iter("{*}pStyle", "{*}rStyle"))
        if next(signs, None) is not None or any(map(styles.may_shift, ("", *named))):
            _rewrite(list(_list_word_pieces(paragraph, styles, name_style(paragraph, "pPr", "pStyle"), LEVEL)), shifts)
    return root


def _list_word_pieces(parent: Element, styles: Styles, style: str, around: Position) -> Iterator[_Piece]:
    for each in parent:
        name, position = local_name(each), around
        if name == "noBreakHyphen":  # the minus of an exponent
            each.tag, each.text, name = "t", "-", "t"
        if name in ("t", "delText"):
            yield each, "text", each.text or "", around
        elif name in _BLANKS:
            yield each, "", _BLANKS[name], LEVEL
        elif name not in ("p", "pPr", "rPr"):
            if name == "r":
                own = styles.find_position(each, style)
                group = around.group, styles.is_unseen(each, style)
                position = own._replace(shift=around.shift or own.shift, group=group)
            elif name in _TRACKED or name in ("Choice", "Fallback"):
                position = around._replace(group=each)
            elif name in _IN_FORMULA:
                position = around._replace(shift=around.shift or _IN_FORMULA[name])
                if around.shift and (first := each.find(".//{*}t")) is not None:  # an exponent of an exponent
                    first.text = ("_" if name == "sub" else "^") + (first.text or "")
            yield from _list_word_pieces(each, styles, style, position)


def _rewrite(pieces: Sequence[_Piece], shifts: Shifts | None) -> None:
    if shifts is not None:
        found = zip(pieces, find_shifts([one[2:] for one in pieces]), strict=True)
        shifts.update({(one[0], one[1] or "text"): shift for one, shift in found if shift})
        return
    for (element, place, text, _), spelled in zip(pieces, spell_runs([one[2:] for one in pieces]), strict=True):
        if place and spelled != text:
            setattr(element, place, spelled)


def spell_odt(content: Element, pages: Element | None, shifts: Shifts | None = None) -> None:
    """Rewrite an OpenDocument text, and the heads of its pages, whose automatic styles are their own."""
    TextStyles(pages, content).spell(content, shifts=shifts)
    if pages is not None:
        TextStyles(pages).spell(pages)


class TextStyles:
    """What the styles of an OpenDocument file say of the position of text."""

    def __init__(self, *parts: Element | None) -> None:
        self._styles: dict[tuple[str | None, str | None], tuple[str | None, dict[str, str]]] = {}
        self._changes = 0
        for style in (each for part in parts if part is not None for each in part.iter("{*}style", "{*}default-style")):
            said = {
                name: value
                for each in style.iterfind("{*}text-properties")
                for name in ("text-position", "font-size", *_UNSEEN)
                if (value := attribute(each, name))
            }
            key = attribute(style, "family"), attribute(style, "name")
            self._styles[key] = attribute(style, "parent-style-name"), said
        written = (said.get("text-position", "") for _, said in self._styles.values())
        self._may_shift = any(parse_text_position(one) != LEVEL for one in written)

    def spell(self, root: Element, cell_style: str | None = None, shifts: Shifts | None = None) -> None:
        """Rewrite the paragraphs of a part, or of a spreadsheet's cell."""
        for paragraph in root.iter("{*}p", "{*}h") if self._may_shift else ():
            said = self._follow("table-cell", cell_style) | self._follow(
                "paragraph", attribute(paragraph, "style-name")
            )
            _rewrite(list(self._list_pieces(paragraph, said)), shifts)

    def _follow(self, family: str, name: str | None) -> dict[str, str]:
        found: dict[str, str] = {}
        for _ in range(_MOST_BASED):
            parent, said = self._styles.get((family, name), (None, {}))
            found = said | found
            if name is None:
                break
            name = parent
        return found

    def _list_pieces(self, parent: Element, said: Mapping[str, str]) -> Iterator[_Piece]:
        position = parse_text_position(said.get("text-position", ""), said.get("font-size", ""))
        unseen = tuple(map(said.get, _UNSEEN))
        if parent.text:
            yield parent, "text", parent.text, position._replace(group=(unseen, self._changes))
        for each in parent:
            name = local_name(each)
            self._changes += name in ("change-start", "change-end")
            if name in _BLANKS:
                yield (
                    each,
                    "",
                    _BLANKS[name],
                    position._replace(group=(unseen, self._changes)) if name == "s" else LEVEL,
                )
            elif name not in _ASIDE:
                yield from self._list_pieces(each, {**said, **self._follow("text", attribute(each, "style-name"))})
            if each.tail:
                yield each, "tail", each.tail, position._replace(group=(unseen, self._changes))
