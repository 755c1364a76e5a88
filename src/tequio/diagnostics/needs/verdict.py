"""Which topics seem to be one need, and how much a need weighs. It reads no table."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property

from tequio.diagnostics.needs.vocab import COMMON, MOST_SIGNALS, ROUNDED, SignalKind
from tequio.kit.bounds import Bounds
from tequio.kit.words import EMPTY, as_written, root

_COMMON = frozenset(map(root, COMMON.split()))
_TRIED = 20  # groups for each word, the strongest: a word that all topics have costs no more than another


@dataclass(frozen=True)
class Signal:
    """A topic as one public page counts it, None where it does not tell; `most` is the largest count that it tells."""

    key: str
    kind: str
    label: str
    count: int | None
    url: str
    origin: str = ""
    most: int = 0
    words: str = ""  # others by which its page knows it
    low: int | None = field(default=None, compare=False)  # of a rounded count: the ends that its page gives
    high: int | None = field(default=None, compare=False)

    @property
    def people(self) -> Bounds | None:
        return None if self.low is None or self.high is None else Bounds(self.low, self.high)

    @cached_property
    def roots(self) -> dict[str, str]:
        """Its telling words as they are written, by their roots."""
        written = as_written(f"{self.label} {self.words}".lower())
        found = {root(bare): word for bare, word in written.items() if bare not in EMPTY and bare.isalpha()}
        return {one: word for one, word in found.items() if one not in _COMMON and len(word) > 2}

    @property
    def lasting(self) -> Signal:
        """What may be kept of it. Words of whoever asked for data stay on their page, where they can be erased."""
        return replace(self, label="") if self.kind == SignalKind.DATA else self

    @property
    def kind_name(self) -> str:
        return str(SignalKind(self.kind).label)

    @property
    def is_rounded(self) -> bool:
        return self.kind in ROUNDED


@dataclass(frozen=True)
class Term:
    """One line of the arithmetic: weight × count ÷ most."""

    signal: Signal
    weight: int
    points: Decimal
    is_added: bool

    @property
    def arithmetic(self) -> str:
        """The line as files have it. What comes from rounded counts is no equality."""
        about = "≈" if self.signal.is_rounded else ""
        return f"{self.weight} × {about}{self.signal.count} ÷ {about}{self.signal.most} {about or '='} {self.points}"


@dataclass(frozen=True)
class Weighing:
    """The lines of a need, the heaviest first."""

    terms: Sequence[Term]

    @property
    def added(self) -> list[Decimal]:
        return [one.points for one in self.terms if one.is_added]

    @property
    def total(self) -> Decimal:
        return sum(self.added, Decimal("0.0"))

    @property
    def mark(self) -> str:
        """What stands before a total that comes from rounded counts."""
        return "≈" if any(one.is_added and one.signal.is_rounded for one in self.terms) else ""

    @property
    def keys(self) -> str:
        return ",".join(one.signal.key for one in self.terms)

    @property
    def title(self) -> str:
        """The name of its heaviest topic that an office wrote."""
        return next(filter(None, (one.signal.lasting.label for one in self.terms)), "")

    @property
    def matched(self) -> list[str]:
        """The words that two topics have or more, as an office wrote them."""
        seen = Counter(one for term in self.terms for one in term.signal.roots)
        words = {one: word for term in reversed(self.terms) for one, word in term.signal.lasting.roots.items()}
        return sorted(word for one, word in words.items() if seen[one] > 1)


def weigh_signals(signals: Iterable[Signal], weights: Mapping[str, int]) -> Weighing:
    """Weigh a need. Only the strongest topic of each kind adds, for the same people may be behind the others."""
    terms, kinds = [], set()
    for one in sorted(signals, key=lambda one: (-_count_points(one, weights), one.label, one.key)):
        terms.append(
            Term(one, weights[one.kind], _count_points(one, weights), bool(one.count) and one.kind not in kinds)
        )
        if one.count:
            kinds.add(one.kind)
    return Weighing(terms)


def cross_signals(signals: Iterable[Signal], weights: Mapping[str, int]) -> list[Weighing]:
    """Group topics, the heaviest need first. Each joins the group with whose first topic it shares most words.

    So no chain of likenesses joins what is unlike. What one page tells apart stays apart.
    """
    groups: list[list[Signal]] = []
    by_root: dict[str, list[int]] = defaultdict(list)
    strongest = (one.signal for one in weigh_signals(signals, weights).terms)
    for signal in sorted(strongest, key=lambda one: one.kind == SignalKind.DATA):
        shared = Counter(place for one in signal.roots for place in by_root[one][:_TRIED])
        nearest = sorted(shared, key=lambda place: (-shared[place], place))
        if group := next((groups[place] for place in nearest if _may_join(signal, groups[place], shared[place])), None):
            group.append(signal)
            continue
        for one in signal.roots:
            by_root[one].append(len(groups))
        groups.append([signal])
    return sorted((weigh_signals(one, weights) for one in groups), key=lambda one: -one.total)


def _may_join(signal: Signal, group: Sequence[Signal], shared: int) -> bool:
    is_alike = shared * 3 >= min(len(signal.roots), len(group[0].roots))
    is_apart = signal.kind != SignalKind.DATA and any(
        (one.kind, one.origin) == (signal.kind, signal.origin) for one in group
    )
    return is_alike and not is_apart and len(group) < MOST_SIGNALS


def _count_points(signal: Signal, weights: Mapping[str, int]) -> Decimal:
    exact = Decimal(weights[signal.kind] * (signal.count or 0)) / (signal.most or 1)
    return exact.quantize(Decimal("0.1"), ROUND_HALF_UP)
