"""The lines of an act's file with their doubts, to stand beside what was read in them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from tequio.kit.text import visible
from tequio.planreader.acts.doubts import Doubt
from tequio.planreader.acts.reading import ActReading
from tequio.planreader.quotes import Place


@dataclass(frozen=True)
class DoubtedLine:
    """One line, and the doubts that begin on it."""

    number: int
    text: str
    doubts: list[Doubt]


class Source:
    """The lines of one reading that say something, or are doubted."""

    def __init__(self, reading: ActReading) -> None:
        doubts: dict[int, list[Doubt]] = {}
        for doubt in reading.doubts:
            doubts.setdefault(doubt.place.first, []).append(doubt)
        self.lines = {
            one.number: DoubtedLine(one.number, visible(one.text).replace("**", ""), doubts.get(one.number, []))
            for one in reading.document.lines
            if not one.is_blank or one.number in doubts
        }

    def cut_out(self, places: Iterable[Place | None]) -> list[DoubtedLine]:
        """Return the lines of some places, each once and in order."""
        numbers = {number for place in places if place for number in range(place.first, place.last + 1)}
        return [self.lines[number] for number in sorted(numbers) if number in self.lines]
