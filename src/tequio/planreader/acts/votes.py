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
_COUNTED = [re.compile(rf"({NUMBER}|\bsin) (?:votos? )?(?:en )?{side}") for side in _SIDES]
_UNANIMOUS = re.compile(rf"\bunanim(?:idad|e|emente)\b(?: de (?:los )?({NUMBER}) votos)?")
_MAJORITY = re.compile(r"\bpor mayoria\b|\bmayoria de votos\b")
_REJECTED = re.compile(r"\bno (?:se aprueba|se aprobo|(?:fue|es|resulto) aprobad)|\brechaz[aoó]|\bdesech[ao]")


def find_votings(paragraphs: Sequence[Paragraph], doubts: Doubts) -> list[Voting]:
    """Return the vote that each paragraph tells of."""
    return [found for one in paragraphs if (found := _read_voting(one, doubts))]


def _read_voting(paragraph: Paragraph, doubts: Doubts) -> Voting | None:
    patterns = _LABELLED if _LABELLED[0].search(paragraph.flat) else _COUNTED
    sides = [pattern.search(paragraph.flat) for pattern in patterns]
    unanimous = _UNANIMOUS.search(paragraph.flat)
    said = [one for one in (*sides[:2], unanimous, _MAJORITY.search(paragraph.flat)) if one]
    if not said:
        return None
    words = paragraph.quote(min(one.start() for one in said), max(one.end() for one in (*said, sides[2]) if one))
    in_favour, against, abstaining = (read_number(one[1]) if one else None for one in sides)
    if unanimous and unanimous[1] and in_favour is None:
        in_favour = read_number(unanimous[1])
    if unanimous and (against or abstaining):
        doubts.note("vote-contradicts", words.place)
    way = "unanimous" if unanimous and not (against or abstaining) else "majority"
    if _REJECTED.search(paragraph.flat) and (in_favour or 0) <= (against or 0):
        way = "rejected"
    if way != "unanimous" and in_favour is None:
        doubts.note("vote-uncounted", words.place)
    return Voting(words.text, words.place, way=way, in_favour=in_favour, against=against, abstaining=abstaining)
