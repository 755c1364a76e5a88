"""A document as plain text: each paragraph on a line, and before it a light mark that says what it is.

    # Heading            - Item of a list        | A row | of a table |
    ## Subheading        1. Numbered item        ? Exercise
    ### Third level

Inside a line, and for a picture, holds the notation of `paper/richtext.py`.
A backslash before a mark keeps it as words. Reading what was written gives the same lines, but for their anchors.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from tequio.drafting.shapes import find_picture, may_shape, shape_line, write_cells
from tequio.drafting.vocab import HEADINGS, Line, Style
from tequio.kit.text import tidy
from tequio.paper.richtext import parse_picture

_BLANKS = re.compile("[ \ufeff\t\n\r\x0b\x0c\x85\u2028\u2029]+")
_BREAKS = re.compile("[\n\r\x0b\x0c\x85\u2028\u2029]")
_SIGNS = {Style.HEADING: "#", Style.SUBHEADING: "##", Style.MINOR: "###", Style.ITEM: "-", Style.EXERCISE: "?"}
# A list that is pasted from a word processor brings its bullets, some from the private letters of a font.
_MARKS = (
    (Style.MINOR, re.compile(r"#{3,6}\s")),
    (Style.SUBHEADING, re.compile(r"##\s")),
    (Style.HEADING, re.compile(r"#\s")),
    (Style.ITEM, re.compile(r"[-*–]\s|[•▪◦·\uf0a7\uf0b7]")),
    (Style.EXERCISE, re.compile(r"\?\s")),
)
_NUMBER = re.compile(r"([0-9]{1,4})[.)]\s")
_LETTER = re.compile(r"(\w{1,6}[.)]|[\d.]+\.\d+\.)\t")  # a)  IV.  2.1.
_BAR = re.compile(r"(?<!\\)\|")
_RULE = re.compile(r"\|(:?-+:?\|)+")  # below the header of a table in Markdown


def tidy_lines(lines: Iterable[Line]) -> list[Line]:
    """Return lines as they are kept: each without breaks, doubled spaces or controls, and none that is empty."""
    return [one for one in map(_tidy_line, lines) if one.text or one.shaped]


def _tidy_line(line: Line) -> Line:
    if line.shaped:
        line = shape_line(Line(line.style, "", line.anchor, _tidy_cells(line.style, line.shaped)))
    style = Style.TEXT if line.style == Style.PICTURE and not find_picture(line) else line.style
    return Line(style, _tidy_cells(line.style, line.text), line.anchor, line.shaped)


def _tidy_cells(style: str, text: str) -> str:
    return "\t".join(map(_tidy_words, text.split("\t"))) if style == Style.ROW else _tidy_words(text)


def _tidy_words(text: str) -> str:
    return _BLANKS.sub(" ", tidy(_BLANKS.sub(" ", text)))


def read_marks(text: str) -> list[Line]:
    """Read what somebody typed or pasted. Empty lines say nothing, and cells between tabs are a row."""
    lines: list[Line] = []
    for typed in _BREAKS.split(text.replace("\ufeff", " ")):
        lines += _read_line(tidy(typed), lines[-1].style if lines else "")
    return lines


def _read_line(typed: str, before: str) -> list[Line]:
    """Return the line that was typed, if it says anything."""
    found = _split_mark(typed, before)
    return tidy_lines([Line(found.style, "", shaped=found.text) if may_shape(found.text) else found])


def _split_mark(typed: str, before: str) -> Line:
    if parse_picture(typed):
        return Line(Style.PICTURE, typed)
    if typed.startswith("\\") and _is_marked(typed):
        return Line(Style.TEXT, typed[1:])
    for style, mark in _MARKS:
        if found := mark.match(typed):
            return Line(style, typed[found.end() :])
    # Only a list is numbered anew: in "5. Provisions" by itself, the number is part of what is said.
    if (found := _NUMBER.match(typed)) and (found[1] == "1" or before == Style.STEP):
        return Line(Style.STEP, typed[found.end() :])
    if typed.startswith("|"):
        return Line(Style.ROW, "" if _RULE.fullmatch(typed) else "\t".join(_read_cells(typed)))
    return Line(Style.ROW if "\t" in typed and not _LETTER.match(typed) else Style.TEXT, typed)


def _read_cells(typed: str) -> list[str]:
    _nothing, *cells = _BAR.split(typed.replace("\t", " "))
    return [cell.replace("\\|", "|") for cell in (cells if cells[-1] else cells[:-1])]


def _is_marked(text: str) -> bool:
    """Tell whether words begin like a mark, after any backslashes."""
    bare = text.lstrip("\\")
    return bare.startswith("|") or any(mark.match(bare) for mark in (_NUMBER, *(mark for _style, mark in _MARKS)))


def write_marks(lines: Iterable[Line]) -> str:
    """Write tidy lines for the editor: an empty line between paragraphs, none inside a list or a table."""
    parts: list[str] = []
    before, number = "", 0
    for line in lines:
        number = number + 1 if line.style == Style.STEP else 0
        is_together = line.style == before and before in (Style.ITEM, Style.STEP, Style.ROW)
        parts += ["\n" if is_together else "\n\n", _write_line(line, before, number)]
        before = line.style
    return "".join(parts[1:])


def _write_line(line: Line, before: str, number: int) -> str:
    words = "\t".join(write_cells(line))
    if line.style == Style.PICTURE:
        return words
    if line.style == Style.ROW:
        return "| " + words.replace("|", "\\|").replace("\t", " | ") + " |"
    if line.style == Style.STEP:
        return f"{number}. {words}"
    if line.style != Style.TEXT:
        return f"{_SIGNS[Style(line.style)]} {words}"
    is_plain = _read_line(words, before) == [Line(Style.TEXT, line.text, shaped=line.shaped)]
    return words if is_plain or not _is_marked(words) else f"\\{words}"


def write_prose(lines: Iterable[Line]) -> str:
    """Return the sentences of a text, to tell how easily it is read: titles and cells would count as short ones."""
    return "\n\n".join(one.text for one in lines if one.style not in (*HEADINGS, Style.ROW, Style.PICTURE))
