"""The lines of a page as a reader meets them, and which of their numbers are figures."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from lxml import html

_MONTH = (
    "(?:ene(?:ro)?|feb(?:rero)?|mar(?:zo)?|abr(?:il)?|mayo?|jun(?:io)?|jul(?:io)?|ago(?:sto)?|sep(?:t|tiembre)?"
    "|oct(?:ubre)?|nov(?:iembre)?|dic(?:iembre)?)"
)
_NO_FIGURE = re.compile(
    "|".join(
        (
            r"https?://\S+|\S+@\S+",
            r"\d{4}-\d\d(?:-\d\d\S*)?\b|(?:\d\d?/)?\d\d/\d{4}|\d\d?:\d\d(?::\d\d)?",  # days and hours
            rf"(?:\b\d\d? (?:al?|y) )?\b\d\d? (?:de )?{_MONTH}\b|(?<![\d,.$])\b(?:19|20)\d\d\b(?![,.]\d| %)",
            r"\b(?=\w*\d)(?=\w*[a-z])\w+\b|\b[a-z]+-\d+\b|\d+\.?[ªº]|\d+/[ao]\b",  # ids, codes and ordinals
            r"\b(?:versión|paso|hito|párrafo|compromiso|propuesta|borrador|mesa|artículo|punto|ODS|equipo):? \d+\b"
            r"(?![,.]\d| de \d| a \d| %)|^\d+(?:\.\d+)*\.(?= |$)",  # what a thing is called
            r"[\d,.]+ (?:bytes|[kMG]B)\b",
        )
    ),
    re.IGNORECASE,
)
_INLINE = {"a", "abbr", "b", "bdi", "br", "data", "del", "em", "i", "ins", "mark", "q", "s", "small", "span", "strong"}
_INLINE |= {"sub", "sup", "time", "u"}
_UNREAD = "//main//*[self::script or self::style or self::code or self::pre or self::select or self::textarea]"
_GROUPS = {"li", "tr", "article", "figure", "section", "details"}


@dataclass(frozen=True)
class Line:
    """A paragraph, an item or a cell, and the text of the row, item or section that it stands in."""

    text: str
    near: str


def read_lines(page: str) -> list[Line]:
    """Return the lines of a page that hold a digit. A cell begins with its heading, and a definition with its term."""
    tree = html.fromstring(page)
    for one in tree.xpath(_UNREAD):
        one.drop_tree()
    for one in tree.xpath("//main//svg[@aria-hidden='true']"):
        one.drop_tree()
    found = [Line(one, one) for one in tree.xpath("//meta[@name='description']/@content")]
    for main in tree.xpath("//main"):
        found += [Line(_squeeze(one.get("aria-label")), _find_near(one)) for one in main.xpath(".//svg[@aria-label]")]
        found += _read_block(main)
    return [one for one in dict.fromkeys(found) if re.search(r"\d", one.text)]


def _read_block(block: html.HtmlElement) -> Iterator[Line]:
    classes = block.get("class", "").split()
    if block.tag in ("td", "th", "dd") or "figure" in classes:
        yield Line(_find_heading(block) + _read_text(block), _find_near(block))
        return
    own = [block.text or ""]
    for child in block:
        if child.tag in _INLINE:
            own.append(" ".join(child.itertext()))
        elif isinstance(child.tag, str):
            yield from _read_block(child)
        own.append(child.tail or "")
    yield Line(_squeeze(" ".join(own)), _find_near(block))


def _find_heading(block: html.HtmlElement) -> str:
    headings = block.xpath("self::dd/preceding-sibling::dt[1]")
    if block.tag == "td":
        place = sum(int(one.get("colspan", 1)) for one in block.itersiblings("td", "th", preceding=True)) + 1
        headings = block.xpath(f"ancestor::table[1]/thead/tr[last()]/*[{place}]")
    return f"{_read_text(headings[0])}: " if headings else ""


def _find_near(block: html.HtmlElement) -> str:
    return _read_text(next((one for one in (block, *block.iterancestors()) if one.tag in _GROUPS), block))


def _read_text(block: html.HtmlElement) -> str:
    return _squeeze(" ".join(block.itertext()))


def _squeeze(text: str) -> str:
    return re.sub(r" (?=[,.;:)»])|(?<=[(«]) ", "", " ".join(text.split()))


def leave_figures(text: str, written: Iterable[str]) -> str:
    """Return a line without what people or translators wrote in it, and without days, hours and codes."""
    for one in written:
        if one in text:
            text = re.sub(rf"(?<!\d){re.escape(one)}(?!\d)", "…", text)
    return _NO_FIGURE.sub("…", text)


def list_written(texts: Iterable[str]) -> list[str]:
    """Return those lines of some texts that mix digits and words, the longest first."""
    lines = {_squeeze(line) for text in texts if re.search(r"\d", text) for line in text.splitlines()}
    mixed = (one for one in lines if re.search(r"\d", one) and re.search(r"[^\W\d]{3}", one))
    return sorted(mixed, key=lambda one: (-len(one), one))
