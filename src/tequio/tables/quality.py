"""How good a file is, in the four families of quality of the federal Lineamientos (DOF, 11-09-2025, art. 3 IV–VII).

    intrinsic     what it says is right: cells without an error, of those that have a value
    contextual    it serves for what it is asked: cells with a value, of those that there are
    accessible    it opens at once: one header, one table, UTF-8, nothing to set aside
    coherent      it compares: columns in which every cell is of one kind, and one thing is written in one way

Each is a share from 0 to 100 of something that can be counted, so that anybody can work it out again.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from tequio.kit.tongue import ENGLISH, Says, Tongue, Value, sentence
from tequio.kit.tongue import gettext_noop as _
from tequio.tables.finding import Severity

if TYPE_CHECKING:
    from tequio.tables.assessment import Assessment


class Family(StrEnum):
    """The families of quality, as the Lineamientos call them in English."""

    INTRINSIC = _("intrinsic")
    CONTEXTUAL = _("contextual")
    ACCESSIBLE = _("accessibility")
    COHERENT = _("coherence")


@dataclass(frozen=True)
class Score:
    """How much of a family a file fulfils: `good` of `all`, and the sentence that says of what."""

    family: Family
    good: int
    all: int
    says: Says

    @property
    def points(self) -> int:
        """From 0 to 100, rounded down: 100 is only what has no fault. Of nothing at all, everything is good."""
        return 100 * self.good // self.all if self.all else 100

    @property
    def points_text(self) -> str:
        """The points as a report writes them: a dash where nothing was there to be counted."""
        return str(self.points) if self.all else "–"

    def say(self, tongue: Tongue = ENGLISH) -> str:
        """Return what was counted, in a sentence."""
        values: dict[str, Value] = {"good": self.good, "all": self.all}
        return sentence(self.says, values, tongue)


# What makes a file harder to open, though nothing in it is wrong: each counts once.
_HINDRANCES = (
    "not-utf-8",
    "mixed-encodings",
    "header-below-title",
    "header-of-several-rows",
    "no-header",
    "column-without-name",
    "column-name-repeated",
    "totals-row",
    "footer-row",
    "blank-rows",
    "short-rows",
    "long-rows",
    "stray-quote",
)
# What hinders as one of them does, and counts as that.
_HINDERS_AS = {
    **dict.fromkeys(("subtotal-rows", "total-among-rows", "mean-row"), "totals-row"),
    **dict.fromkeys(("stray-row", "section-row", "comment-rows", "rule-rows", "second-table"), "footer-row"),
    **dict.fromkeys(("units-row", "header-repeated"), "header-of-several-rows"),
    "table-above": "header-below-title",
    **dict.fromkeys(("fixed-width-uncut", "unusual-separator"), "no-header"),
}
_UNLIKE = (
    "not-a-value",
    "written-several-ways",
    "mixed-formats",
    "ambiguous-order",
    "ambiguous-years",
    "ambiguous-marks",
    "mixed-currencies",
    "mixed-marks",
    "mixed-scales",
    "unclear-signs",
    "mixed-order",
    "zeros-lost",
    "spaces-at-ends",
    "not-of-pattern",
)


def scores(found: Assessment) -> list[Score]:
    """Return the score of each family."""
    return [count(found) for count in (_intrinsic, _contextual, _accessible, _coherent)]


def _intrinsic(found: Assessment) -> Score:
    filled = sum(one.filled for one in found.columns)
    wrong = sum(
        one.count
        for one in found.findings
        if one.severity is Severity.ERROR
        and one.column
        and one.code not in ("required", "column-lacking")
        and not one.code.startswith("personal")
    )
    says = _("Cells without an error, of those that have a value: %(good)s of %(all)s.")
    return Score(Family.INTRINSIC, max(0, filled - wrong), filled, says)


def _contextual(found: Assessment) -> Score:
    cells = found.rows * len(found.columns)
    says = _("Cells that have a value: %(good)s of %(all)s.")
    return Score(Family.CONTEXTUAL, sum(one.filled for one in found.columns), cells, says)


def _accessible(found: Assessment) -> Score:
    codes = {_HINDERS_AS.get(one.code, one.code) for one in found.findings}
    good = sum(one not in codes for one in _HINDRANCES)
    says = _("Tests of its layout that it passes, like one header and no rows of totals: %(good)s of %(all)s.")
    return Score(Family.ACCESSIBLE, good, len(_HINDRANCES), says)


def _coherent(found: Assessment) -> Score:
    unlike = {one.column for one in found.findings if one.code in _UNLIKE}
    good = sum(one.name not in unlike for one in found.columns)
    says = _("Columns whose values are all written in the same way: %(good)s of %(all)s.")
    return Score(Family.COHERENT, good, len(found.columns), says)
