"""Goals and targets of the 2030 Agenda, wherever a text names them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import zip_longest

from tequio.paper.text import Passage
from tequio.planreader.draft import DraftGoal, DraftTarget
from tequio.planreader.notes import Notes

_MARK = re.compile(
    r"\b(?:objetivo(?:\s+de\s+desarrollo\s+sostenible)?|ods)\s+(?P<goal>\d{1,2})\b\s*[:.,-]?"
    r"|\bmeta\s+(?P<a>\d{1,2}\.(?:\d{1,2}|[a-d]))\b[.:]?"
    r"|^[^\S\n]*[·•*-]?[^\S\n]*(?P<b>\d{1,2}\.(?:\d{1,2}|[a-d]))\b[.:]?",
    re.MULTILINE,
)
# In the field of the goals a number needs no word before it: "3 y 16", "ODS 5, 10 y 16".
_BARE = re.compile(
    r"(?:^|(?<=[,;(])|(?<=\b[ye]\s)|\b(?:metas|objetivos)\s)[ ·•*-]{0,4}"
    r"(?:(?P<c>\d{1,2}\.(?:\d{1,2}|[a-d]))|(?P<bare>1[0-7]|[1-9]))(?= ?(?:$|[;(]|\)\W{0,3}$|,(?!\d{3})|\.$|[ye]\s))"
    r"|(?:^|(?<=[,;])) ?(?P<named>1[0-7]|[1-9])[.:]? "
    r"(?=(?:fin de|hambre|salud|educ|igualdad|agua|energia|trabajo|industria|reduccion|"
    r"ciudades|produccion|accion por|vida|paz|alianzas))",
    re.MULTILINE,
)
_ANY = re.compile(f"{_MARK.pattern}|{_BARE.pattern}", re.MULTILINE)
# Last numbered target and last letter of each goal, as the United Nations' list of 169 has them.
_TARGETS = ["5b", "5c", "9d", "7c", "6c", "6b", "3b", "10b", "5c", "7c", "7c", "8c", "3b", "7c", "9c", "10b", "19-"]


def is_target(code: str) -> bool:
    """Say whether the 2030 Agenda has this target."""
    goal, _, step = code.partition(".")
    if not goal.isdecimal() or not 1 <= int(goal) <= len(_TARGETS):
        return False
    last = _TARGETS[int(goal) - 1]
    return 1 <= int(step) <= int(last[:-1]) if step.isdecimal() else "a" <= step <= last[-1]


def alignment(
    passages: Iterable[Passage], notes: Notes, *, is_field: bool = False
) -> tuple[tuple[DraftGoal, ...], tuple[DraftTarget, ...]]:
    """Return goals and targets, each once, in the document's order; `is_field`: the words tell nothing else."""
    goals: dict[int, DraftGoal] = {}
    targets: dict[str, DraftTarget] = {}
    for passage in passages:
        marks = list(_find_marks(passage) if is_field else _MARK.finditer(passage.flat))
        for mark, after in zip_longest(marks, marks[1:]):
            whole = passage.cut(mark.start(), after.start() if after else None)
            text = passage.cut(mark.end(), after.start() if after else None)
            _keep_mark(mark, text, whole, goals, targets, notes)
    return tuple(goals.values()), tuple(targets.values())


def _find_marks(passage: Passage) -> Iterator[re.Match[str]]:
    """Yield what names a goal or a target; a number alone does only at the start, or right behind another."""
    end = 0
    for mark in _ANY.finditer(passage.flat):
        if mark.lastgroup not in ("bare", "c") or not re.search(r"\w\w", passage.flat[end : mark.start()]):
            yield mark
            end = mark.end()


def _keep_mark(
    mark: re.Match[str],
    text: Passage,
    whole: Passage,
    goals: dict[int, DraftGoal],
    targets: dict[str, DraftTarget],
    notes: Notes,
) -> None:
    if text.text.strip() in ("y", "e", "(", ")"):
        notes.heading(text)
        text, whole = text.cut(0, 0), whole.cut(0, len(mark[0]))
    said = notes.words(text, whole) if re.search(r"\w", text.text) else notes.words(whole)
    if said is None:
        return
    said = replace(said, text=said.text.strip("·•-;, "))
    code = mark[mark.lastgroup or 0]
    if code.isdecimal():
        number = int(code)
        known = goals.get(number)
        goals[number] = replace(known, repeats=(*known.repeats, said)) if known else DraftGoal(number, said)
        if not 1 <= number <= len(_TARGETS):
            notes.doubt("target-unknown", said.place, code=code)
        return
    if code in targets:
        first = targets[code]
        targets[code] = replace(first, repeats=(*first.repeats, said))
        notes.doubt("target-repeated", said.place, also=[first.text.place], code=code)
        return
    targets[code] = DraftTarget(code, said)
    if not is_target(code):
        notes.doubt("target-unknown", said.place, code=code)
