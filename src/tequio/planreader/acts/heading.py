"""Which session an act tells of: its body, number and kind, when and where it met, and its agenda."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from tequio.paper.text import flat
from tequio.planreader.acts.doubts import Doubts
from tequio.planreader.acts.draft import Count, DraftAct, Hour, Point
from tequio.planreader.acts.figures import NTH, find_days, find_hours, read_number
from tequio.planreader.acts.paragraphs import ORDINAL, Paragraph
from tequio.planreader.quotes import Coded, Day, Quote

_MEETING = r"(?:sesion|reunion|asamblea)"
_KINDS = {"extraordinaria": "extraordinary", "ordinaria": "ordinary", "de instalacion": "installation"}
_KIND = re.compile(rf"{_MEETING}(?: publica| general)? ({'|'.join(_KINDS)})")
_NUMBERED = re.compile(rf"({NTH})\)? {_MEETING}\b|{_MEETING}(?: \w+)? (?:numero|num\.|no\.|n[º°]\.?) ?(\d{{1,3}})\b")
_BODY = re.compile(
    r"\b(?:secretariado|comite|consejo|comision|coalicion|grupo de trabajo|mesa (?:de|tecnica)|junta|jurado|pleno|"
    r"ayuntamiento|organo)\b.{0,160}?"
    r"(?=[,;:(]|\.(?: |$)| celebrad| correspondiente| se | acta | siendo| para (?:celebrar|llevar)|$)"
)
_VENUE_LABEL = re.compile(r"(?:lugar|sede|ubicacion)(?: de la \w+)? ?: ?|[a-z ,]{0,20}\blugar\b[a-z ,]{0,20}: ?")
_VENUE = re.compile(
    r"\b(?:reunid[oa]s|se reun\w+|constituid[oa]s|presentes)\b[^.;]{0,30}? (?:en|a traves de|mediante) "
    r"(?P<venue>.{3,300}?)(?=,? (?:l[oa]s (?:y l[oa]s )?(?:cc\b|integrantes|miembros|ciudadan|siguientes|personas)|"
    r"para\b(?! el estado)|con (?:el objeto|el fin|la finalidad|la asistencia|fundamento)|a (?:efecto|fin)|"
    r"(?:con el|bajo el|conforme al) (?:siguiente|orden)|se \w|siendo|(?:el|la) (?:lic|mtr[oa]|dra?|ing|c)\.)|;|\.$|$)"
)
_ENDS = re.compile(r"hora de (?:termino|cierre|conclusion|clausura|finalizacion)")
AGENDA = re.compile(
    r"\b(?:orden del dia|agenda|puntos a tratar)(?: propuest[oa]| de (?:la sesion|trabajo))?(?: ?:|\W*$)"
)
_INLINE = re.compile(r"(?<=[.;,:y]) (?=(?:\d{1,2}|[ivx]{1,5})(?:\.-?|\)) )")
_LONGEST_POINT = 700


def find_ordinal(paragraph: Paragraph) -> Count | None:
    """Return the number of the session that a paragraph names."""
    for found in _NUMBERED.finditer(paragraph.flat):
        if number := read_number(found[found.lastindex or 1]):
            words = paragraph.quote(*found.span(found.lastindex or 1))
            return Count(words.text, words.place, number=number)
    return None


def read_heading(head: Sequence[Paragraph], doubts: Doubts) -> DraftAct:
    """Read what the first paragraphs say of the session."""
    opening = [one for one in head if not _ENDS.match(one.flat)]
    titled = sorted(head, key=lambda one: not re.search(_MEETING, one.flat))
    dated = sorted(opening, key=lambda one: not re.search(r"^fecha|\bsiendo las?\b", one.flat))
    timed = next((hours for one in dated if (hours := _list_hours(one))), [])
    closes = next((hour for one in head if _ENDS.match(one.flat) for hour in find_hours(one)), None)
    if closes is None and len(timed) == 2 and timed[0].place == timed[1].place and timed[0].at < timed[1].at:
        closes = timed[1]
    bodies = [one.quote(*found.span()) for one in titled if (found := _BODY.search(one.flat))]
    days = [day for one in dated for day in _list_days(one, doubts)]
    for other in (one for one in days if one.on != days[0].on):
        doubts.note("several", other.place, said=other.text)
    return DraftAct(
        body=min(bodies, key=lambda one: " " not in one.text, default=None),
        ordinal=next(filter(None, map(find_ordinal, head)), None),
        kind=next(filter(None, map(_find_kind, head)), None),
        day=days[0] if days else None,
        opens=timed[0] if timed else None,
        closes=closes,
        venue=next(filter(None, map(_find_venue, head)), None),
    )


def _list_hours(paragraph: Paragraph) -> list[Hour]:
    """Return its hours from "siendo las" on; the one for which the session was called stands before."""
    being = re.search(r"\bsiendo las?\b", paragraph.flat)
    return list(find_hours(paragraph.cut_out(being.start() if being else 0))) or list(find_hours(paragraph))


def _list_days(paragraph: Paragraph, doubts: Doubts) -> list[Day]:
    """Return its days, the nearest to its hour first: laws, calls and other sessions have dates too."""
    days, hours = list(find_days(paragraph, doubts)), _list_hours(paragraph)
    if not hours:
        return days
    start = paragraph.text.find(hours[0].text)
    end = start + len(hours[0].text)
    return sorted(days, key=lambda day: max((at := paragraph.text.find(day.text)) - end, start - at - len(day.text)))


def _find_kind(paragraph: Paragraph) -> Coded | None:
    found = _KIND.search(paragraph.flat)
    words = paragraph.quote(*found.span(1)) if found else None
    return Coded(words.text, words.place, code=_KINDS[found[1]]) if found and words else None


def _find_venue(paragraph: Paragraph) -> Quote | None:
    if label := _VENUE_LABEL.match(paragraph.flat):
        rest = paragraph.cut_out(label.end())
        words = rest.quote()
        if re.search("fecha|hora", label[0]):
            for other in (*find_days(rest, Doubts()), *find_hours(rest)):
                words = replace(words, text=words.text.replace(other.text, "", 1))
        return replace(words, text=words.text.strip(" ,;.")) if re.search(r"\w{3}", words.text) else None
    found = _VENUE.search(paragraph.flat)
    return paragraph.quote(*found.span("venue"), without=",") if found else None


def find_agenda(paragraphs: Sequence[Paragraph], doubts: Doubts) -> tuple[tuple[Point, ...], range]:
    """Return the points of the agenda, and which paragraphs hold them."""
    for at, one in enumerate(paragraphs):
        if not (found := AGENDA.search(one.flat)) or (one.label and found.start() > len(one.label) + 1):
            continue
        inline = one.cut_out(found.end() - 1).split(_INLINE)[1:] or one.cut_out(found.end()).split(_INLINE)
        if points := list(_read_points(inline, doubts)) if len(inline) > 1 else []:
            return tuple(points), range(at, at + 1)
        first = [piece for piece in inline if piece.label]
        if points := list(_read_points([*first, *paragraphs[at + 1 : at + 200]], doubts)):
            return tuple(points), range(at, at + 1 + len(points) - len(first))
    return (), range(0)


def read_label(label: str) -> tuple[str, int]:
    """Return how a label counts (figure, roman, word, letter, decimal or bullet), and its number."""
    said = flat(label).strip(" .):-–—º°")
    if not said:
        return "bullet", 0
    if "." in said:
        return "decimal", int(said.partition(".")[2])
    if said.isdecimal() or re.fullmatch(ORDINAL, said):
        return "figure" if said.isdecimal() else "word", read_number(said)
    if len(said) > 1 or label[0] in "IVX":
        return "roman", read_number(said)
    return "letter", ord(said) - ord("a") + 1


def _read_points(entries: Sequence[Paragraph], doubts: Doubts) -> Iterator[Point]:
    """Yield a point for each entry, until the list ends or begins again."""
    top, last, count, below = "", 0, 0, 0
    for entry in entries:
        style, number = read_label(entry.label)
        title = entry.unmarked.quote(without=";,.:")
        top = top or style
        if entry.unmarked is entry or not title.text or len(title.text) > _LONGEST_POINT:
            return
        if style == top and style != "bullet" and number <= last:
            return
        if style == "word" != top:
            return
        if style == top and number not in (0, last + 1):
            doubts.note("point-gap", entry.place, said=entry.label)
        last, count, below = (number, count + 1, 0) if style == top else (last, count, below + 1)
        title = replace(title, text=re.sub(r"[;,] y$", "", title.text))
        yield Point(f"{count}.{below}" if below else str(count), entry.label.strip(" -–—"), title)
