"""The candidates of one kind in one column, judged and counted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field

from tequio.tables.personal.kinds import Kind, Place
from tequio.tables.personal.sifting import Candidates
from tequio.tables.personal.suspicion import Verdict

_SEVERAL = 3  # right check digits that are no chance


@dataclass
class Tally:
    """How many cells got which verdict, the first place of each candidate, and how many cells were not judged."""

    kind: Kind
    cells: Counter[Verdict] = field(default_factory=Counter)
    places: dict[Verdict, list[int]] = field(default_factory=dict)
    unchecked: int = 0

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


def judge_candidates(found: Candidates, place: Place) -> Tally:
    """Judge and count; a cell with several candidates takes the highest verdict."""
    tally = Tally(found.kind, unchecked=found.left)
    for one in found.taken:
        verdict = max([found.kind.judge(text, place) for text in set(one.texts)])
        tally.cells[verdict] += one.cells
        tally.places.setdefault(verdict, []).extend((one.place, *one.later))
    return tally
