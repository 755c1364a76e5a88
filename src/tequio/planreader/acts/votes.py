"""How something was voted: "por unanimidad", "5 votos a favor, 1 en contra", "Abstenciones: 2"."""

from __future__ import annotations

import re
from collections.abc import Sequence

from tequio.planreader.acts.doubts import Doubts
from tequio.planreader.acts.draft import Voting
from tequio.planreader.acts.figures import NUMBER, read_number
from tequio.planreader.acts.paragraphs import Paragraph

_SIDES = ("a favor", "en contra", "abstenci(?:on|ones)")
_LABELLED = [re.compile(rf"{side}: ?({NUMBER})") for side in _SIDES]
_ONE = r"\bel(?= voto en contra)|\bla(?= abstencion\b)"
_COUNTED = [re.compile(rf"({NUMBER}|\bsin|{_ONE}) (?:votos? )?(?:en )?{side}") for side in _SIDES]
_DISSENT = re.compile(
    r"\b(?:los votos en contra|las abstenciones) del?\b|\bse abst(?:ien|uv)|\bvot[ao]r?o?n? en contra"
)
_UNANIMOUS = re.compile(rf"\bunanim(?:idad|e|emente)\b(?: de (?:los )?({NUMBER}) votos)?")
_LACKING = re.compile(r"\b(?:no|sin|falta de) (?:\w+ ){0,3}$(?<!por )")
_EARLIER = re.compile(r"\b(?:sesion|reunion)(?: \w+)? (?:anterior|pasada)|\b(?:pasada|anterior) (?:sesion|reunion)")
_MAJORITY = re.compile(r"\bpor mayoria\b|\bmayoria de votos\b")
_REJECTED = re.compile(r"\bno (?:se aprueba|se aprobo|(?:fue|es|resulto) aprobad)|\brechaz[aoó]|\bdesech[ao]")


def find_votings(paragraphs: Sequence[Paragraph], doubts: Doubts) -> list[Voting]:
    """Return the vote that each paragraph tells of."""
    return [found for one in paragraphs if (found := _read_voting(one, doubts))]


def find_approval(closing: Sequence[Paragraph], doubts: Doubts) -> Voting | None:
    """Return the vote on the act itself; that on an earlier act is none."""
    sentences = (one for paragraph in closing for one in paragraph.sentences)
    own = [one for one in sentences if re.search(r"\bacta\b", one.flat) and not _EARLIER.search(one.flat)]
    return next(iter(find_votings(own, doubts)), None)


def _count_side(words: str) -> int:
    return 1 if words in ("el", "la") else read_number(words)


def _find_unanimity(words: str) -> re.Match[str] | None:
    said = _UNANIMOUS.finditer(words)
    return next((one for one in said if not _LACKING.search(words[max(0, one.start() - 60) : one.start()])), None)


def _read_voting(paragraph: Paragraph, doubts: Doubts) -> Voting | None:
    patterns = _LABELLED if _LABELLED[0].search(paragraph.flat) else _COUNTED
    sides = [pattern.search(paragraph.flat) for pattern in patterns]
    unanimous, majority = _find_unanimity(paragraph.flat), _MAJORITY.search(paragraph.flat)
    said = [one for one in (*sides[:2], unanimous, majority) if one]
    if not said:
        return None
    words = paragraph.quote(min(one.start() for one in said), max(one.end() for one in (*said, sides[2]) if one))
    in_favour, against, abstaining = (_count_side(one[1]) if one else None for one in sides)
    if unanimous and unanimous[1] and in_favour is None:
        in_favour = read_number(unanimous[1])
    is_divided = against or abstaining or majority or (against is None and _DISSENT.search(paragraph.flat))
    if unanimous and is_divided:
        doubts.note("vote-contradicts", words.place)
    if _EARLIER.search(paragraph.flat) and not re.search(r"\b(?:acta|minuta)\b", paragraph.flat):
        doubts.note("vote-earlier", words.place)
    way = "unanimous" if unanimous and not is_divided else "majority"
    is_lost = in_favour is not None and in_favour < (against or 0)
    if is_lost or (_REJECTED.search(paragraph.flat) and (in_favour or 0) <= (against or 0)):
        way = "rejected"
    if way != "unanimous" and in_favour is None:
        doubts.note("vote-uncounted", words.place)
    return Voting(words.text, words.place, way=way, in_favour=in_favour, against=against, abstaining=abstaining)
