"""The candidates of one kind in one column, judged and counted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from tequio.tables.personal.kinds import Kind, Place
from tequio.tables.personal.sifting import Candidate, Candidates
from tequio.tables.personal.suspicion import Verdict

TRIAL = 2_000  # different cells that show whether a column is one of serial numbers, or of things
_SEVERAL = 3  # right check digits that are no chance


@dataclass
class Tally:
    """How many cells got which verdict, the first place of each candidate, and how many cells were not judged."""

    kind: Kind
    cells: Counter[Verdict] = field(default_factory=Counter)
    places: dict[Verdict, list[int]] = field(default_factory=dict)
    unchecked: int = 0

    def add(self, candidates: Iterable[Candidate], place: Place) -> None:
        """Judge and count; a cell with several candidates takes the highest verdict."""
        for one in candidates:
            verdict = max([self.kind.judge(text, place) for text in set(one.texts)])
            self.cells[verdict] += one.cells
            self.places.setdefault(verdict, []).append(one.place)

    def count(self, verdicts: Sequence[Verdict]) -> int:
        """Return how many cells got one of some verdicts."""
        return sum(self.cells[one] for one in verdicts)

    @property
    def is_believed(self) -> bool:
        """Whether any cell holds personal data."""
        return any(map(self.count, self.sort_verdicts()))

    def sort_verdicts(self) -> tuple[list[Verdict], list[Verdict], list[Verdict]]:
        """Return which verdicts count, as certain, likely and possible.

        A right check digit is believed where most have one: serial numbers have it in one of ten.
        """
        passed = sum(cells for verdict, cells in self.cells.items() if verdict >= Verdict.CHECKED)
        shaped = passed + self.cells[Verdict.UNKNOWN] + self.cells[Verdict.NO]
        certain, likely = [Verdict.CERTAIN], [Verdict.LIKELY]
        if passed >= self.kind.least and self.kind.steady and passed >= self.kind.steady * shaped:
            likely.append(Verdict.UNKNOWN)
            (certain if self.cells[Verdict.CHECKED] >= _SEVERAL else likely).append(Verdict.CHECKED)
        return certain, likely, [Verdict.POSSIBLE]


def spread(candidates: Sequence[Candidate]) -> Sequence[Candidate]:
    """Return at most TRIAL of some candidates, evenly spread."""
    return candidates[:: len(candidates) // TRIAL + 1]


def judge_candidates(found: Candidates, place: Place) -> Tally:
    """Judge all that was taken out; but of thousands of unannounced numbers that are only serial, no more than some."""
    tally, taken = Tally(found.kind, unchecked=found.left), found.taken
    numbers = [one for one in taken if one.is_bare and one.texts[0][0].isdigit()]
    if len(numbers) > TRIAL and found.kind.steady and not place.named:
        tally.add(spread(numbers), place)
        if not tally.is_believed:
            tally.add((one for one in taken if not (one.is_bare and one.texts[0][0].isdigit())), place)
            return replace(tally, unchecked=0)
        tally = Tally(found.kind, unchecked=found.left)
    tally.add(taken, place)
    return tally
