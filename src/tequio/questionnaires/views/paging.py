"""A long form cut into pages: which questions stand on each, and which page comes next."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from tequio.questionnaires import conditions, queries
from tequio.questionnaires.models import Answer, Question, Section
from tequio.questionnaires.vocab import PAGE_FIELDS, PAGE_QUESTIONS, WHOLE_FIELDS, Kind

WHOLE = 0  # the number of the page that holds every question
_WHOLE_WORD = "todo"


@dataclass(frozen=True)
class Pages:
    """The pages of a form for whoever gave some answers. Their numbers do not change with the answers."""

    sections: Sequence[Section]
    answers: Sequence[Answer] = ()

    @cached_property
    def by_page(self) -> list[list[Question]]:
        """The questions of each page: a section is only split if it is longer than a page."""
        pages: list[list[Question]] = [[]]
        for section in self.sections:
            questions = [one for one in section.questions.all() if not one.is_sensitive]
            if pages[-1] and not _is_one_page([*pages[-1], *questions]):
                pages.append([])
            for one in questions:
                if pages[-1] and not _is_one_page([*pages[-1], one]):
                    pages.append([])
                pages[-1].append(one)
        return pages

    @cached_property
    def asked_codes(self) -> set[str]:
        return queries.codes_asked(self.sections, self.answers)

    @cached_property
    def looks_at(self) -> dict[str, set[str]]:
        """The questions on which each one depends."""
        gates = conditions.list_gates(self.sections)
        return {code: {leaf["code"] for leaf in conditions.leaves(tree)} for code, tree in gates}

    @property
    def count(self) -> int:
        return len(self.by_page)

    @property
    def fits_whole(self) -> bool:
        """Whether one request can carry all that a browser may send of it."""
        return sum(_count_fields(one) for page in self.by_page for one in page) <= WHOLE_FIELDS

    def choose(self, word: str) -> int:
        """Return the page that an address names; else the one of the last answer."""
        if self.count == 1 or (word == _WHOLE_WORD and self.fits_whole):
            return WHOLE
        if word.isascii() and word.isdecimal() and len(word) < 6:
            return min(max(int(word), 1), self.count)
        answered = {one.question.code for one in self.answers} & self.asked_codes
        return max((self.number_of(code) for code in answered), default=1)

    def write_query(self, number: int) -> str:
        """Return what names a page in an address."""
        return f"?pagina={number or _WHOLE_WORD}" if self.count > 1 else ""

    def number_of(self, code: str) -> int:
        """Return the page of a question."""
        return self._numbers[code]

    def list_codes(self, number: int) -> list[str]:
        """Return the questions of a page that apply, or that an answer on this same page may bring in."""
        found: dict[str, None] = {}
        for one in self.by_page[number - 1] if number else [one for page in self.by_page for one in page]:
            if one.code in self.asked_codes or not found.keys().isdisjoint(self.looks_at[one.code]):
                found[one.code] = None
        return list(found)

    def find_neighbour(self, number: int, step: int) -> int:
        """Return the nearest page before (-1) or after (1) that asks something. The first and the last always stand."""
        number += step
        while 1 < number < self.count and not self.list_codes(number):
            number += step
        return min(max(number, 1), self.count)

    def tell_script(self, codes: Iterable[str]) -> tuple[dict[str, Any], dict[str, Any]]:
        """Return the answers that the conditions of some questions look at: those of earlier pages, and their own."""
        here = set(codes)
        watched = {other for code in here for other in self.looks_at[code]}
        return tell_values(self.answers, (watched - here) & self.asked_codes), tell_values(self.answers, watched & here)

    @cached_property
    def _numbers(self) -> dict[str, int]:
        return {one.code: number for number, page in enumerate(self.by_page, start=1) for one in page}


def tell_values(answers: Iterable[Answer], codes: set[str]) -> dict[str, Any]:
    """Return some answers as the script compares them."""
    return {
        one.question.code: {"kind": one.question.kind, "values": _write_values(one.answer_value)}
        for one in answers
        if one.question.code in codes
    }


def _write_values(value: str | Decimal | bool | list[str] | None) -> list[str]:
    if isinstance(value, bool):
        return ["yes" if value else "no"]
    return value if isinstance(value, list) else [] if value is None else [str(value)]


def _count_fields(question: Question) -> int:
    """Return the most fields that a browser sends for a question."""
    several = question.options if question.kind in (Kind.MULTIPLE, Kind.RANKING) else question.rows
    return len(several) + 2


def _is_one_page(questions: Sequence[Question]) -> bool:
    return len(questions) <= PAGE_QUESTIONS and sum(map(_count_fields, questions)) <= PAGE_FIELDS
