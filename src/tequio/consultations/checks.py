"""What a quotation must be: words that somebody wrote, in their order, and nothing that tells who."""

from __future__ import annotations

import re
from collections.abc import Iterator

from tequio.kit.text import fold
from tequio.tables.mexico import names
from tequio.tables.mexico.name_words import GIVEN
from tequio.tables.personal import kinds
from tequio.tables.personal.suspicion import Verdict

GAP = "[…]"
_ADDED = re.compile(r"\[[^\[\]]*\]")
_WORD = re.compile(r"\w+")
_CAPITALS = re.compile(names.NAME)
# In somebody's own words, ten digits are a telephone without anything that announces one.
_SHAPES = [(kind, re.compile(kind.unnamed)) for kind in kinds.KINDS if kind.unnamed]
_SHAPES.append((kinds.TELEPHONE, re.compile(kinds.TELEPHONE.named)))
_ANYWHERE = kinds.Place(named=False, official=False, counting=False)
_PLACES = re.compile(r"\b(san|santa|colonia|col|calle|avenida|av|fraccionamiento|ejido|municipio)$")


def find_personal(text: str, signed: str = "") -> list[str]:
    """Return what looks like a key, a telephone, a mail, a house or a person; `signed` is the author's own name."""
    found = [
        match[0].strip()
        for kind, shape in _SHAPES
        for match in shape.finditer(text)
        if kind.judge(match[0], _ANYWHERE) >= Verdict.CHECKED
    ]
    own = {word for word in _WORD.findall(fold(signed)) if len(word) > 3 or word in GIVEN}
    found += [*_find_names(text), *(word for word in _WORD.findall(text) if fold(word) in own)]
    return list(dict.fromkeys(found))


def cut_personal(text: str, signed: str = "") -> str:
    """Return a text with a gap for all that `find_personal` finds."""
    for one in sorted(find_personal(text, signed), key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(one)}(?!\w)", GAP, text)
    return text


def find_invented(quotation: str, answer: str) -> str | None:
    """Return the first word outside square brackets that the answer lacks at that point; "" if it quotes none."""
    left, words = iter(_WORD.findall(fold(answer))), _WORD.findall(_ADDED.sub(" ", quotation))
    return next((word for word in words if fold(word) not in left), None) if words else ""


def _find_names(text: str) -> Iterator[str]:
    """Yield the runs of capitalised words that hold a given name and a surname, unless a place is called so."""
    for run in _CAPITALS.finditer(text):
        words = list(_WORD.finditer(text, *run.span()))
        for start, first in enumerate(words):
            before = fold(text[max(first.start() - 40, 0) : first.start()]).rstrip(".")
            if fold(first[0]) in GIVEN:
                spans = (text[first.start() : last.end()] for last in reversed(words[start + 1 :]))
                if not _PLACES.search(before) and (name := next(filter(names.is_name, spans), "")):
                    yield name
                    break
