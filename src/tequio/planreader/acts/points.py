"""To which point of the agenda some words belong: the one that they name, or the one that they resemble."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence

from tequio.paper.text import flat
from tequio.planreader.acts.doubts import Doubts
from tequio.planreader.acts.draft import Point
from tequio.planreader.acts.figures import NTH, NUMBER, read_number
from tequio.planreader.acts.heading import read_label
from tequio.planreader.acts.paragraphs import ORDINAL, Paragraph

_CITED = re.compile(
    rf"(?:\b(?:punto|(?P<law>fraccion|numeral))(?: numero| no\.)? (?P<a>{NTH}|{NUMBER})(?P<sub>(?<=\.)\d\b)?"
    rf"|\b(?P<b>{ORDINAL}) punto\b)(?:,? (?:del orden del dia,? )?inciso (?P<letter>[a-z])\b\)?)?"
)
_LEAST_SHARE = 0.4  # of what tells a point from the others


class Agenda:
    """The points of one act, ready to be compared with many paragraphs."""

    def __init__(self, points: Sequence[Point]) -> None:
        self.points = {point.key: point for point in points}
        self._stems = {point.key: _find_stems(flat(point.title.text)) for point in points}
        self._often = Counter(stem for stems in self._stems.values() for stem in stems)
        tops = (point for point in points if "." not in point.key)
        self._by_number = {read_label(point.label)[1] or int(point.key): point.key for point in tops}

    def find_cited(self, paragraph: Paragraph, doubts: Doubts) -> str:
        """Return the key of the point that a paragraph names; the fraction of a law is none."""
        for found in _CITED.finditer(paragraph.flat):
            around = paragraph.flat[max(0, found.start() - 40) : found.end() + 30]
            if found["law"] and "orden del dia" not in around:
                continue
            below = ord(found["letter"]) - ord("a") + 1 if found["letter"] else found["sub"]
            key = self._by_number.get(read_number(found["a"] or found["b"]), "") + (f".{below}" if below else "")
            if key in self.points:
                return key
            words = paragraph.quote(*found.span())
            doubts.note("point-unknown", words.place, said=words.text)
        return ""

    def find_heading(self, paragraph: Paragraph) -> str:
        """Return the key of the point that begins with a paragraph: it repeats its title, or opens by naming it."""
        key = self._by_number.get(read_label(paragraph.label)[1], "") if paragraph.label else ""
        if key and self._share(key, _find_stems(paragraph.flat[:300])) > 2 * _LEAST_SHARE:
            return key
        return self.find_cited(paragraph.cut_out(0, min(90, len(paragraph.text))), Doubts())

    def name_point(self, key: str) -> str:
        """Return how the act labels a point: "IV c)"."""
        keys = dict.fromkeys((key.partition(".")[0], key))
        return " ".join(self.points[one].label.rstrip(".") for one in keys).strip() or key

    def guess(self, words: str) -> str:
        """Return the key of the point whose own words are most in a text, if enough are."""
        stems = _find_stems(words)
        shares = {key: self._share(key, stems) for key in self.points}
        likely = [key for key, share in shares.items() if share >= _LEAST_SHARE]
        return max(likely, key=lambda key: shares[key] * self._weigh(self._stems[key] & stems), default="")

    def _share(self, key: str, stems: set[str]) -> float:
        return self._weigh(self._stems[key] & stems) / (self._weigh(self._stems[key]) or 1)

    def _weigh(self, stems: set[str]) -> float:
        return sum(1 / self._often[stem] for stem in sorted(stems))


def _find_stems(words: str) -> set[str]:
    return {word[:5] for word in re.findall(r"[a-z]{4,}|\bdia\b", words)} - {"para", "caso", "este", "sobre", "parte"}
