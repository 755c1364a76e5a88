"""Options that were published apart, and that the newest version of their question counts as one.

Answers and stored sums keep their codes: a later version may part them again.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from copy import copy

from tequio.questionnaires.models import Question
from tequio.questionnaires.results.queries.counting import name_question
from tequio.questionnaires.vocab import CHOICES, JOINS, Kind

Cells = Mapping[str, Mapping[str, int]]
_LISTS = ("rows", "options")


def join_options(questions: Sequence[Question], counts: Cells) -> tuple[list[Question], Cells]:
    """Return questions, given the newest first, and their counts as if each option had always had its last code."""
    versions: dict[tuple[str, str], list[Question]] = defaultdict(list)
    for one in questions:
        versions[one.code, one.kind].append(one)
    joins = {key: [_read_joins(same, name) for name in _LISTS] for key, same in versions.items()}
    made, names = [], set[str]()
    joined: dict[str, Counter[str]] = defaultdict(Counter)
    for one in questions:
        rows, options = joins[one.code, one.kind]
        new = copy(one)
        for name, codes in zip(_LISTS, (rows, options), strict=True):
            setattr(new, name, [each | {"code": codes.get(each["code"], each["code"])} for each in getattr(one, name)])
        made.append(new)
        if (name := name_question(one)) not in names:
            names.add(name)
            cells = joined[name_question(new)]
            for cell, count in counts.get(name, {}).items():
                cells[_rename_cell(one, cell, rows, options)] += count
    return made, joined


def _read_joins(same: Sequence[Question], name: str) -> dict[str, str]:
    """Return the code under which each joined one counts. Two that were offered together are never one."""
    offered = [{one["code"] for one in getattr(question, name)} for question in same]
    found: dict[str, str] = {}
    for one in getattr(same[0], name):
        group = {one["code"]}
        for code in one.get(JOINS, ()):
            if code not in offered[0] and not any(code in codes and group & codes for codes in offered):
                found[code] = one["code"]
                group.add(code)
    return found


def _rename_cell(question: Question, cell: str, rows: Mapping[str, str], options: Mapping[str, str]) -> str:
    if question.kind in CHOICES:
        return options.get(cell, cell)
    first, colon, second = cell.partition(":")
    if question.kind == Kind.MATRIX:
        return f"{rows.get(first, first)}{colon}{options.get(second, second)}"
    return f"{options.get(first, first)}{colon}{second}"
