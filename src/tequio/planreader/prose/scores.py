"""How likely a run is the commitments of a plan: by how it divides the labels, and by what it is called."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import accumulate, pairwise
from math import log, sqrt

from tequio.paper.text import flat
from tequio.planreader.dates import is_date
from tequio.planreader.matrix.people import is_personal
from tequio.planreader.prose.labels import (
    PLEDGE,
    VERB,
    classify_label,
    fold_label,
    guess_column,
    guess_label,
    split_label,
)
from tequio.planreader.prose.paragraphs import LONGEST_TITLE, Paragraph, select_within
from tequio.planreader.prose.runs import CHAPTER, Opening, Run

_CALLED = {
    "commitment": 4.0,
    "promise": 1.7,
    "aim": 1.2,
    "group": 0.0,
    "step": -1.5,
    "detail": -2.5,
    "other": -6.0,
    "": 0.0,
}
_LABELS = {"": 0.3, "section": 0.5, "private": 0.3}  # any other counts 1
_ANNOUNCES = re.compile(
    rf"\b(?:{PLEDGE}s|proyectos|projetos|projects|iniciativas|initiatives|acciones|acoes|actions|medidas|metas"
    r"|ac?tividades|lineas de (?:accion|trabajo)|plano? de (?:accion|acao|trabajo)|programa (?:\w+ )?de trabajo)\b"
)
_PROMISES = re.compile(r"\b(?:will|commits? to|se compromete\w*|[a-záéíóú]{2,}(?:[aei]rán?|[aei]rão|[aei]remos))\b")
_NUMBERS = (
    "tres cuatro cinco seis siete ocho nueve diez once doce trece catorce quince dieciseis diecisiete "  # noqa: SIM905
    "dieciocho diecinueve veinte three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen "
    "sixteen seventeen eighteen nineteen twenty".split()
)
_COUNT = re.compile(rf"(?<![\w.,])(\d{{1,2}}|{'|'.join(_NUMBERS)})\)? (?:\(\d+\) |new |nuevos )?{PLEDGE}s\b")
_LONGEST_PAIR = 20_000  # letters from which any two chapters share some labels
_SHORTEST_BODY = 40


@dataclass(frozen=True)
class Rated:
    """A run, the paragraphs of each of its blocks, and what speaks for it and against it."""

    run: Run
    spans: tuple[range, ...]
    weights: Mapping[str, float]
    followed: int  # how many blocks have a date, or somebody who answers

    @cached_property
    def score(self) -> float:
        """The sum of its weights."""
        return sum(self.weights.values())


class Rater:
    """Rates the runs of one document."""

    def __init__(self, paragraphs: Sequence[Paragraph]) -> None:
        self.paragraphs = paragraphs
        self.labelled = [one for one in paragraphs if one.label or one.mark.kind == "step"]
        self.headings = [one for one in paragraphs if (one.is_heading or is_chapter(one)) and not one.is_repeated]
        self.totals = Counter(map(_name_label, self.labelled))
        self.names = Counter(Opening(one, one).name for one in paragraphs if not one.is_in_contents)
        self.counts = _find_counts(paragraphs)
        self.kinds = {_name_label(one): one.kind or one.mark.kind for one in self.labelled}
        self.row_starts = {id(one.row): one.index for one in reversed(paragraphs)}
        self.numbers: defaultdict[str, set[tuple[int, ...]]] = defaultdict(set)
        for one in paragraphs:
            self.numbers[one.mark.shape].add(one.mark.number)
        self.letters = self._add_up(lambda one: len(one.text))
        self.tabled = sum(len(one.text) for one in paragraphs if one.head)
        self.dates = self._add_up(lambda one: one.is_dated)
        self.duties = self._add_up(lambda one: one.is_dated or one.kind == "party")
        self.promises = self._add_up(lambda one: bool(_PROMISES.search(one.text)))

    def rate(self, run: Run) -> Rated:
        """Rate a run; or, if that is better, its blocks that have labels: other headings look like theirs."""
        whole = self.rate_whole(run)
        usual = set() if run.is_column or run.kind == "commitment" else self._find_usual(whole.spans, 0.2)
        kept = {at for at, span in enumerate(whole.spans) if usual and self._list_labels(span) & usual}
        if len(kept) in (0, len(whole.spans)):
            return whole
        marks, inner = [one.first.mark for one in run.openings], range(min(kept) + 1, max(kept) + 1)
        for at in [*range(1, len(marks)), *range(len(marks) - 1, 0, -1)]:  # a number keeps its neighbours
            if kept & {at - 1, at} and marks[at].follows(marks[at - 1]) and (marks[at].number[1:] or at in inner):
                kept |= {at - 1, at}
        labelled = self.rate_whole(replace(run, openings=tuple(run.openings[at] for at in sorted(kept))))
        return max(whole, labelled, key=lambda one: one.score)

    def rate_whole(self, run: Run) -> Rated:
        """Rate a run as it is."""
        spans = tuple(self._cut_rows(run) if run.is_column else self._cut_blocks(run))
        followed = sum(self.duties[span.stop] > self.duties[span.start] for span in spans)
        return Rated(run, spans, self._weigh_titles(run) | self._weigh_blocks(run, spans), followed)

    def _weigh_titles(self, run: Run) -> dict[str, float]:
        firsts, names = [one.first for one in run.openings], [one.name for one in run.openings]
        numbers = {one.mark.number for one in firsts}
        counted = [one for one in firsts if one.mark.number or not one.mark.kind]  # not "Compromiso proactivo:"
        return {
            "count": 0.5 * log(min(len(firsts), 12)) - len(firsts) / 100,
            "numbered": _count_share(pairwise(counted), lambda pair: pair[1].mark.follows(pair[0].mark)),
            "alike": 0.7 * max(Counter(one.look for one in firsts).values()) / len(firsts),
            "stand out": 0.8 * _count_share(run.openings, lambda one: one.holder.stands_out or run.kind),
            "announced": 1.2 * self._is_announced(firsts[0]),
            "as many as said": 2.0 * (len(firsts) in self.counts or len(counted) in self.counts),
            "listed elsewhere": 0.5 * _count_share(names, lambda one: self.names[one] > 1) * (not run.is_column),
            "unmarked": -2 * _count_share(run.openings, lambda one: not (run.kind or run.is_column or _is_marked(one))),
            "numbers missed": -2.5 * _count_share(self._find_numbers(firsts), lambda one: one not in numbers),
            "doubles": -3 * (1 - len(set(names)) / len(names)),
            "far right": -0.1 * (firsts[0].column or 0),
            "no titles": -6 * _count_share(run.openings, _is_no_title),
            "parts of sentences": -3 * _count_share(run.openings, _is_fragment),
        }

    def _weigh_blocks(self, run: Run, spans: Sequence[range]) -> dict[str, float]:
        labels, called = (_weigh_columns(run.openings[0].first), 0.0) if run.is_column else self._weigh_labels(spans)
        sizes = [self.letters[span.stop] - self.letters[span.start] for span in spans]
        bodies = (size - len(one.name) for size, one in zip(sizes, run.openings, strict=True))
        labels *= min(1, 0.3 + sum(sizes) / (self.tabled or 1)) if run.is_column else 1  # one table of many
        promises = _count_share(spans, lambda span: self.promises[span.stop] > self.promises[span.start])
        return {
            "called": self._weigh_name(run, called),
            "labels": 2 * sqrt(labels) * (0.7 if len(spans) == 2 and sum(sizes) > _LONGEST_PAIR else 1),
            "told": _count_share(bodies, lambda size: size > _SHORTEST_BODY),
            "dated": _count_share(spans, lambda span: self.dates[span.stop] > self.dates[span.start]),
            "promises": max(promises, _count_share(run.openings, lambda one: VERB.match(one.name))),
            "part of the document": 1.5 * sum(sizes) / (self.letters[-1] or 1),
        }

    def _weigh_name(self, run: Run, called: float) -> float:
        """Weigh the word before each number; or labels, or the line above a list, that say "commitment"."""
        first = run.openings[0].first
        if run.kind == "step" and run.is_column and len({id(one.first.head) for one in run.openings}) == 1:
            return _CALLED["aim"]  # of no commitment: one table has all
        if run.kind not in ("", "promise", "aim"):
            return _CALLED[run.kind]
        above = self.paragraphs[first.index - 1] if first.index and first.mark.shape else None
        is_list = above and not above.mark.kind and re.search(rf"\b{PLEDGE}s\b", flat(above.text[-100:]))
        return max(_CALLED[run.kind], 3 * called, 1.5 * bool(is_list))

    def _find_numbers(self, firsts: Sequence[Paragraph]) -> set[tuple[int, ...]]:
        """Return the numbers that a run should have: all that the document gives to its word, or from 1 on."""
        shapes = Counter(one.mark.shape for one in firsts if one.mark.kind)
        last = max((one.mark.number[0] for one in firsts if len(one.mark.number) == 1), default=0)
        is_counted = 2 * sum(len(one.mark.number) == 1 for one in firsts) > len(firsts)
        return self.numbers[shapes.most_common(1)[0][0]] if shapes else {(n + 1,) for n in range(last * is_counted)}

    def _add_up(self, count: Callable[[Paragraph], int]) -> list[int]:
        return list(accumulate(map(count, self.paragraphs), initial=0))

    def _list_labels(self, span: range) -> set[str]:
        return {_name_label(one) for one in select_within(self.labelled, span)}

    def _find_usual(self, spans: Sequence[range], part: float) -> set[str]:
        counts = Counter(label for span in spans for label in self._list_labels(span))
        return {label for label, count in counts.items() if count >= max(part * len(spans), min(2, len(spans)))}

    def _weigh_labels(self, spans: Sequence[range]) -> tuple[float, float]:
        """A label counts whole if each block has it once, a step if most have several. Also return how well the best
        label that says "commitment" fits.
        """
        total = called = 0.0
        for label, count in Counter(label for span in spans for label in self._list_labels(span)).items():
            kind, times = self.kinds[label], self.totals[label]
            if count >= min(2, len(spans)):
                fit = count / len(spans) * ((len(spans) < 0.8 * times) if kind == "step" else count / times)
                total += fit**1.5 * _LABELS.get(kind, 1)
                called = max(called, fit**2) if re.search(PLEDGE, label) else called
        return total, called

    def _is_announced(self, first: Paragraph) -> bool:
        """Say whether one of the headings above, or the words just before, speak of commitments."""
        above = select_within(self.headings, range(first.index))[-2:]
        before = [*above, *self.paragraphs[max(0, first.index - 1) : first.index]]
        return any(_ANNOUNCES.search(flat(one.text[-200:])) for one in before if not one.is_in_contents)

    def _cut_blocks(self, run: Run) -> Iterator[range]:
        """A block ends at the next one, or at a heading of its rank or above that follows the usual labels."""
        starts = [self._find_start(one.first) for one in run.openings]
        spans = [range(start, max(stop, start + 1)) for start, stop in pairwise([*starts, len(self.paragraphs)])]
        usual = self._find_usual(spans, 0.5) if spans[1:] else set()
        for one, span in zip(run.openings, spans, strict=True):
            seen = {_name_label(each): each.index for each in reversed(select_within(self.labelled, span))}
            after = max([one.holder.index, *(index for label, index in seen.items() if label in usual)])
            headings, is_last = select_within(self.headings, range(after + 1, span.stop)), span is spans[-1]
            ends = (each.index for each in headings if _ends(each, one.first, is_last=is_last and bool(usual)))
            yield range(span.start, next(ends, span.stop))

    def _cut_rows(self, run: Run) -> Iterator[range]:
        """A block ends at the next one, or with its table."""
        starts = [self._find_start(one.first) for one in run.openings]
        for one, (start, stop) in zip(run.openings, pairwise([*starts, len(self.paragraphs)]), strict=True):
            width, rows = len(one.first.row.pieces), ((at, self.paragraphs[at].row) for at in range(start, stop))
            ends = (at for at, row in rows if not row.is_table and len(row.pieces) != width)
            yield range(start, max(next(ends, stop), start + 1))

    def _find_start(self, first: Paragraph) -> int:
        """A block begins with the row of its title."""
        return self.row_starts[id(first.row)] if first.opens_cell else first.index


def _name_label(one: Paragraph) -> str:
    return one.label or one.mark.shape


def _count_share[T](things: Iterable[T], test: Callable[[T], object]) -> float:
    passed = [bool(test(one)) for one in things]
    return sum(passed) / len(passed) if passed else 0.0


def _weigh_columns(first: Paragraph) -> float:
    """Count what the other columns of a table tell of each row."""
    cells = [cell.text for cell in first.head.filled_cells if cell is not first.heading] if first.head else []
    return 0.8 * len({guess_column(cell) or guess_label(cell) for cell in cells} - {"", "label", "person"})


def _find_counts(paragraphs: Sequence[Paragraph]) -> set[int]:
    """Return how many commitments a document says that there are: "quince compromisos"."""
    said = (words for one in paragraphs for words in _COUNT.findall(flat(one.text)))
    return {int(one) if one.isdecimal() else _NUMBERS.index(one) % 18 + 3 for one in said} - {1, 2}


def _is_marked(one: Opening) -> bool:
    return bool(one.holder.stands_out or one.first.mark.shape or one.first.label)


def _is_no_title(one: Opening) -> bool:
    """Say whether it is too short or too long, a label, a chapter, or somebody's name or mail."""
    name = one.name
    split = split_label(one.parts[0])
    is_other = (
        (split and is_date(split[1]))
        or classify_label(name)
        or CHAPTER.fullmatch(name)
        or is_personal(one.parts[0].text)
    )
    return not 2 < len(name) <= 2 * LONGEST_TITLE or bool(is_other)


def _is_fragment(one: Opening) -> bool:
    title = one.parts[0].text.strip()
    return title[:1].islower() or title.endswith((":", "?"))


def is_chapter(one: Paragraph) -> bool:
    """Say whether it heads a part of a document that is no commitment, or that groups some."""
    is_short = one.column is None and len(one.text) <= LONGEST_TITLE and (one.is_heading or not one.kind)
    is_called = one.mark.shape.partition(" ")[0] in ("eje", "eixo", "anexo", "annex", "capitulo", "chapter")
    return is_short and (is_called or CHAPTER.fullmatch(fold_label(one.text)) is not None)


def _ends(heading: Paragraph, title: Paragraph, *, is_last: bool) -> bool:
    """Say whether a heading ends the block of a title; after the last block, any that is no label does."""
    if is_chapter(heading):
        return True
    if heading.kind or heading.mark.kind == "step":
        return False
    if heading.style.level and title.style.level:
        return heading.style.level <= title.style.level
    is_above = heading.style.size > title.style.size + 0.5 or heading.style.level > 0 == title.style.level
    return is_last or is_above or (not title.stands_out and not title.mark.kind and not title.label)
