"""Personal data in running text: letters, minutes, lists that were typed.

An office signs what it writes: its letters carry names, a telephone and an e-mail address, and are public. So a few
telephones or addresses are only told. A list of them or of people, or one key of a person, keeps a text private.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from tequio.files.screening.finding import Found
from tequio.files.screening.people import PeopleList, split_cells
from tequio.kit.superscripts import SHIFTED
from tequio.tables.mexico import telephone
from tequio.tables.mexico.shape import compact, words
from tequio.tables.personal import kinds
from tequio.tables.personal.kinds import Kind, Place
from tequio.tables.personal.suspicion import Verdict

KEYS = (kinds.CURP, kinds.INE, kinds.RFC)
CONTACTS = (kinds.TELEPHONE, kinds.EMAIL, kinds.CLABE)
MANY = 5  # different telephones, addresses and accounts, or people: more than any letter's head carries
# Letters that are set apart: "8 1 1 2 3 4".
_SPACED = re.compile(r"(?<!\S)(?:\S ){2,}\S(?!\S)")
_SHAPES = {(kind.code, named): re.compile(kind.named if named else kind.unnamed)
           for kind in (*KEYS, *CONTACTS) for named in (True, False)}  # fmt: skip
_NOTE_MARK = re.compile(f"[{SHIFTED}]+")  # beside a key, it would pass for one more letter of it
_DIGIT = re.compile(r"[0-9]")
_LONGEST = 20_000  # characters of a line that are looked at together


@dataclass
class Look:
    """Goes through lines, and remembers what was different."""

    counts: Counter[tuple[str, int]] = field(default_factory=Counter)
    contacts: set[str] = field(default_factory=set)
    listed: PeopleList = field(default_factory=PeopleList)
    headings: set[str] = field(default_factory=set)  # kinds that a line without any number announced

    def read(self, lines: Iterable[str], at: int) -> None:
        """Look at the lines of a page, or at a paragraph; `at` is its number. TAB stands between the cells of a row."""
        for line in lines:
            for start in range(0, len(line), _LONGEST):
                self._read_line(line[start : start + _LONGEST], at)

    def _read_line(self, line: str, at: int) -> None:
        line = _NOTE_MARK.sub(" ", line)
        cells = split_cells(line)
        people = self.listed.count_people(cells)
        if people:
            self.counts[kinds.NAME.code, at] += people
        if not _DIGIT.search(line) and "@" not in line:
            plain = [words(cell) for cell in cells]
            self.headings |= {kind.code for kind in CONTACTS if any(map(kind.header.search, plain))}
            return
        line = " ".join(_SPACED.sub(lambda run: run[0].replace(" ", ""), line).split())
        plain_line = ""
        for kind in (*KEYS, *CONTACTS):
            is_announced = kind.code in self.headings or (kind is kinds.TELEPHONE and people > 0)
            for text in self._candidates(kind, line, is_announced):
                plain_line = plain_line or words(line)
                if not _is_personal(kind, text, self._place(kind, plain_line, is_announced)):
                    continue
                self.counts[kind.code, at] += 1
                if kind in CONTACTS:
                    self.contacts.add(telephone.national(text) or compact(text))

    def _candidates(self, kind: Kind, line: str, is_announced: bool) -> Iterator[str]:
        shape = _SHAPES[kind.code, is_announced or bool(kind.header.search(line.lower()))]
        return (found[0] for found in shape.finditer(line))

    def _place(self, kind: Kind, plain: str, is_announced: bool) -> Place:
        """Read what a line says about the numbers in it, as the name of a column would."""
        told = kind.place(plain)
        return Place(told.named or is_announced, told.official, told.counting)

    @property
    def is_private(self) -> bool:
        """Whether nobody but who reviews it should read it yet."""
        is_list = len(self.contacts) >= MANY or len(self.listed.people) >= MANY
        return is_list or any(self.counts[key] for key in self.counts if key[0] in _KEY_CODES)

    def findings(self, *, has_pages: bool) -> list[Found]:
        """Return what was found, in the order of the text."""
        ordered = sorted(self.counts.items(), key=lambda one: one[0][1])
        if has_pages:
            return [Found(kind, count, page=at) for (kind, at), count in ordered]
        return [Found(kind, count, paragraph=at) for (kind, at), count in ordered]


_KEY_CODES = {kind.code for kind in KEYS}


def _is_personal(kind: Kind, text: str, place: Place) -> bool:
    verdict = kind.judge(text, place)
    return verdict >= (Verdict.CHECKED if kind is kinds.RFC else Verdict.POSSIBLE)
