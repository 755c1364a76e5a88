"""What a letter, an e-mail or a table of contents has around what is said: it belongs to no field, and is private."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from itertools import dropwhile, groupby, takewhile

from tequio.paper.text import Line, flat
from tequio.planreader import lexicon
from tequio.planreader.columns import name_column
from tequio.planreader.contacts import EMAIL, PHONE
from tequio.planreader.headings import read_words
from tequio.planreader.persons import find_person, is_person
from tequio.planreader.typed import is_rule, tidy_lines

_HEADER = re.compile(r"[\s*_]*(?:de|para|asunto|enviado(?: el)?|fecha|cco?|from|to|subject|sent|date)\s*:")
_GREETING = re.compile(
    r"\s*(?:muy )?(?:buen[oa]?s? (?:dia|tarde|noche)s?|hola|estimad[oa]s?|apreciables?|distinguid[oa]s?|querid[oa]s?|"
    r"a quien corresponda)\b[^:.]{0,60}[,:.!]?\s*$"
)
_FAREWELL = re.compile(
    r"\s*(?:(?:reciban? )?(?:un |muchos |mis )?(?:cordial(?:es)? )?saludos?(?: cordial(?:es)?| afectuosos?)?|"
    r"(?:muy )?atentamente|atte\b.{0,50}|cordialmente|respetuosamente|"
    r"(?:muchas )?gracias(?: (?:por su|por tu|y) [^.]{0,40})?|"
    r"sin (?:otro|mas) (?:particular|por el momento|asunto)[^.]{0,200}|"
    r"(?:le |te )?agradezco (?:de antemano|[st]u)\b[^.]{0,60}|"
    r"a t e n t a m e n t e|--|enviado desde mi [^.]{1,30}|obtener outlook para \w+|"
    r"(?:(?:para |ante )?cualquier (?:duda|aclaracion|comentario)[^.]{0,30})?"
    r"qued(?:o|amos) (?:atent[oa]|(?:al )?pendiente|a [st]us? ordenes?)[^.]{0,40})"
    r"(?:[.,!]\s{1,3}(?:saludos|(?:muchas )?gracias|quedo)\b[^.]{0,40}){0,2}[\s.,:!]*$"
)
_EARLIER = re.compile(
    r"[\s*_-]*(?:mensaje original|original message|mensaje reenviado|forwarded message|"
    r"el .{4,80} escribio\s*:|on .{4,80} wrote\s*:)[\s*_-]*$"
)
_NOTICE = re.compile(
    r"\s*(?:aviso de confidencialidad|antes de imprimir|"
    r"(?:la informacion (?:contenida en|de) )?este (?:correo|mensaje)\b.{0,200}(?:confidencial|destinatari))"
)
# Above the names of those who sign, in a line or in columns.
_SIGNERS = re.compile(
    r"[\s*_•-]*(?:(?:\d{1,2}|[ivx]{1,5})[.)]-?\s)?"
    r"(?:elaboro|reviso|autorizo|aprobo|valido|vo\.?\s?bo\.?|visto bueno|nombre y firma|firmas?)\s*(?:[:\t]|$)"
)
_QUOTED = re.compile(r"^\s*> ?")
_LISTED = re.compile(r"\s*(?:[-*•·]|\d+[.)])")
_SIGNED = re.compile(r"[:?]|[-–—]\s")
# "Problema público ........ 3", as a table of contents has it.
_PAGED = re.compile(r"(.{3,200}?)[\s.…·_]{1,200}\d{1,3}\s*$")
_FEWEST_PAGED = 3
_LONGEST = 120
_SEVERAL = 2
_MOST_FORWARDED = 5


def split_letter(lines: Sequence[Line]) -> tuple[list[Line], list[Line]]:
    """Return the lines of what is said, and those of headers, greeting and signature; what is quoted is in neither."""
    lines = _unquote(lines)
    written = [line for line in lines if not (line.is_row or "\t" in line.text or line.is_blank)]
    contents = {line.number for line in _find_contents(lines)}
    written = [line for line in written if line.number not in contents]
    apart = {line.number for line in written if _QUOTED.match(line.text)}
    written = [line for line in written if line.number not in apart]
    around = {line.number for line in _find_headers(written)}
    earlier = _find_earlier(written, around)
    apart |= {line.number for line in lines if earlier and line.number >= earlier}
    written = [line for line in written if line.number not in apart]
    around |= {line.number for line in written if _is_short(line) and _GREETING.match(flat(line.text))}
    for line in _below_farewells(written):
        (around if _is_signature(line) else apart).add(line.number)
    apart |= {line.number for line in _find_signatures(lines)} - around
    if around:
        around |= {line.number for line in _last_paragraph(lines, apart | around)}
    apart |= {line.number for line in _find_signer(lines, apart | around)}
    around |= contents | {line.number for line in lines if is_rule(line)}
    unsaid, around = around | apart, around - apart
    return (
        list(tidy_lines(line for line in lines if line.number not in unsaid)),
        [line for line in lines if line.number in around],
    )


def _unquote(lines: Sequence[Line]) -> Sequence[Line]:
    """Take the signs off a quoted message where the one around it only passes it on."""
    for _ in range(_MOST_FORWARDED):
        own = [line for line in lines if not _QUOTED.match(line.text)]
        if (
            len(own) == len(lines)
            or sum(read_words(line.text.strip().partition("\t")[0]) is not None for line in own) >= _SEVERAL
        ):
            break
        lines = [replace(line, text=_QUOTED.sub("", line.text)) for line in lines]
    return lines


def _is_short(line: Line) -> bool:
    return len(line.text) <= _LONGEST


def _is_heading(line: Line) -> bool:
    heading = read_words(line.text) if _SIGNED.search(line.text) else None
    return heading is not None and heading.is_whole and bool(heading.sign)


def _find_contents(lines: Sequence[Line]) -> Iterator[Line]:
    """Yield the lines of a table of contents: several headings one after the other, each with its page."""
    said = [line for line in lines if not (line.is_row or line.is_blank)]
    for is_paged, run in groupby(said, key=lambda line: _PAGED.match(line.text) is not None):
        block = list(run) if is_paged else []
        if sum(map(_names_page, block)) >= _FEWEST_PAGED:
            yield from block


def _names_page(line: Line) -> bool:
    paged = _PAGED.match(line.text)
    heading = read_words(paged[1].strip()) if paged else None
    return heading is not None and not heading.is_answered and heading.sign != ":"


def _find_signatures(lines: Sequence[Line]) -> Iterator[Line]:
    """Yield those who sign below, also in the cells of a table, until a heading goes on with the form."""
    is_over = False
    for line in (line for line in lines if not line.is_blank):
        said = flat(line.text)
        if is_over or _NOTICE.match(said):
            is_over = not _goes_on(line)
        else:
            is_over = len(said) <= 2 * _LONGEST and (_SIGNERS.match(said) or _FAREWELL.match(said)) is not None
        if is_over:
            yield line


def _goes_on(line: Line) -> bool:
    cells = [cell for cell in line.text.split("\t") if cell.strip()]
    heading = read_words(cells[len(cells) > 1 and cells[0].strip(" .").isdecimal()])
    return (heading is not None and heading.is_whole) or "text" in map(name_column, cells)


def _find_headers(written: Sequence[Line]) -> Iterator[Line]:
    """Yield "De:", "Para:", "Asunto:" where they stand together, and what announces an earlier message."""
    for is_header, run in groupby(written, key=lambda line: _HEADER.match(flat(line.text[:_LONGEST])) is not None):
        block = list(run)
        if is_header and len(block) >= _SEVERAL:
            yield from block
        else:
            yield from (line for line in block if _is_short(line) and _EARLIER.match(flat(line.text)))


def _find_earlier(written: Sequence[Line], headers: Container[int]) -> int:
    """Return the line from which an earlier message is repeated below this one, or 0; a forwarded one is read."""
    fields = 0
    for line in written:
        if line.number in headers and fields >= _SEVERAL:
            return line.number
        fields += _is_heading(line)
    return 0


def _below_farewells(written: Sequence[Line]) -> Iterator[Line]:
    """Yield each farewell and what follows it, until a heading goes on with the form."""
    is_over = False
    for line in written:
        is_over = not _is_heading(line) if is_over else _is_short(line) and _FAREWELL.match(flat(line.text)) is not None
        if is_over:
            yield line


def _is_signature(line: Line) -> bool:
    """Tell who signs, with post, office and telephone, from what somebody adds below."""
    words = flat(line.text.strip())
    return _is_short(line) and (
        len(words.split()) <= 5
        or any(each.search(line.text) for each in (EMAIL, PHONE))
        or any(each.match(words) for each in (_FAREWELL, lexicon.POST, lexicon.ORGANISATION))
        or find_person(line.text) is not None
    )


def _find_signer(lines: Sequence[Line], known: Container[int]) -> list[Line]:
    """Return a last paragraph in which somebody signs, after a farewell that no list knows or after none."""
    said = list(dropwhile(lambda line: line.is_blank or line.number in known, reversed(lines)))
    last = list(takewhile(lambda line: not line.is_blank and not line.is_row, said))[::-1]
    above = next((line for line in said[len(last) :] if not line.is_blank), None)
    if above is None or ((heading := read_words(above.text)) and not heading.is_answered and not above.is_row):
        return []
    if any(_LISTED.match(line.text) or "\t" in line.text or read_words(line.text) for line in last):
        return []
    is_signed = any(is_person(line.text) and "," not in line.text for line in last[:2])
    return last if is_signed and all(map(_is_signature, last[1:])) else []


def _last_paragraph(lines: Sequence[Line], known: Container[int]) -> list[Line]:
    """Return the last lines of a letter if they say how to reach somebody: a signature without any farewell."""
    said = [line for line in lines if line.number not in known]
    while said and said[-1].is_blank:
        said.pop()
    last = list(takewhile(lambda line: not line.is_blank, reversed(said)))
    is_signed = any(PHONE.search(line.text) or EMAIL.search(line.text) for line in last)
    is_plain = all(_is_signature(line) and not _LISTED.match(line.text) and not _is_heading(line) for line in last)
    return last if is_signed and is_plain else []
