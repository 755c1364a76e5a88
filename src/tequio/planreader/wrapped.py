"""Lines that a mail program broke at its margin: in a list, half a name would be one more party or milestone."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator
from dataclasses import replace
from itertools import pairwise

from tequio.paper.text import Document, Line, Passage, flat
from tequio.planreader import lexicon
from tequio.planreader.draft import Quote
from tequio.planreader.items import has_marks
from tequio.planreader.rows import Row
from tequio.planreader.sections import Section

_MARGINS = range(66, 80)
_OPEN = re.compile(r"(?:[,:(/–-]|\b(?:del?|la|el|y))$")
_DOING = re.compile(r"[A-ZÁÉÍÓÚ]\w+[aei]r\b|[^:]{2,40}: [A-ZÁÉÍÓÚ]\w+[aei]r\b")


def find_wrapped(document: Document) -> dict[int, Line]:
    """Return the lines whose first word did not fit on the one above, where no line passes a mail's margin."""
    margin = max(len(line.text) for line in document.lines)
    if document.kind != "text" or margin not in _MARGINS:
        return {}
    found = {
        line.number: line
        for above, line in pairwise(document.lines)
        if not line.is_blank and len(above.text) + len(line.text.split()[0]) >= margin and _goes_on(above, line)
    }
    return found if any(line.text[0].islower() or line.text[0].isdecimal() for line in found.values()) else {}


def _goes_on(above: Line, line: Line) -> bool:
    if has_marks([line]) or "\t" in above.text + line.text:
        return False
    return bool(_OPEN.search(above.text)) or not (
        _DOING.match(line.text) or lexicon.ORGANISATION.match(flat(line.text))
    )


def unwrap_section(section: Section, wrapped: Container[int]) -> Section:
    """Return a section of plain lines with each broken one whole again."""
    if any("\t" in line.text for line in section.lines):
        return section
    lines: list[Line] = []
    for line in section.lines:
        if lines and line.number in wrapped:
            lines[-1] = replace(lines[-1], text=f"{lines[-1].text} {line.text}")
        else:
            lines.append(line)
    return replace(section, lines=tuple(lines), rows=tuple(Row((Passage((line,)),)) for line in lines))


def find_absorbed(wrapped: Iterable[Line], quotes: Iterable[Quote]) -> Iterator[Line]:
    """Yield the broken lines whose words were all read with the line that they go on with."""
    read: dict[int, set[str]] = {}
    for quote in quotes:
        read.setdefault(quote.place.last, set()).update(re.findall(r"\w+", f"{quote.text} {quote.raw}"))
    for line in wrapped:
        read[line.number] = read.get(line.number - 1, set())
        if read[line.number].issuperset(re.findall(r"\w+", line.text)):
            yield line
