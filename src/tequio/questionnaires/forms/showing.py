"""A form as its page shows it: each question with its number, its words in one language, and the way to the next."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property

from django.forms import BoundField
from django.utils.translation import gettext as _

from tequio.questionnaires import conditions, languages
from tequio.questionnaires.forms.saying import Teller, fill_sentence
from tequio.questionnaires.languages import Said, Speaker
from tequio.questionnaires.models import Answer, Question, Section
from tequio.questionnaires.vocab import NUMBERS, Kind


class Guide:
    """Numbers the questions, and says which to skip to whoever has no script to hide them."""

    def __init__(self, sections: Sequence[Section] = (), speaker: Speaker | None = None) -> None:
        self.speaker = speaker or Speaker()
        questions = {one.code: one for section in sections for one in section.questions.all()}
        self.gates = [gate for gate in conditions.list_gates(sections) if not questions[gate[0]].is_sensitive]
        self.route = conditions.Route(self.gates)
        self.numbers = {code: number for number, (code, _tree) in enumerate(self.gates, start=1)}
        self.teller = Teller(questions, lambda one: _("question %(n)s") % {"n": self.numbers[one.code]}, self.speaker)

    def say_condition(self, part: Section | Question, first: Question) -> str:
        """Say when a section or a question is answered, and where to go otherwise; `first` is where it begins."""
        condition = self.teller.describe(part.shown_if)
        if not condition:
            return ""
        place = self.route.find_next(self.numbers[first.code] - 1, {}, part.shown_if)
        if place == len(self.gates):
            return fill_sentence(_("Only if %(condition)s. If not, go to the end."), condition=condition)
        return fill_sentence(
            _("Only if %(condition)s. If not, go to question %(n)s."), condition=condition, n=place + 1
        )

    def say_jump(self, question: Question, option: str) -> str:
        """Say where an option leads, if that is not the next question."""
        if question.kind not in (Kind.SINGLE, Kind.YES_NO):
            return ""
        following = self.numbers[question.code]
        place = self.route.find_next(following, {question.code: option})
        if place == following:
            return ""
        return _("Go to the end") if place == len(self.gates) else _("Go to question %(n)s") % {"n": place + 1}


@dataclass(frozen=True)
class Choice:
    """Something to mark."""

    value: str
    label: Said
    is_chosen: bool
    jump: str = ""


@dataclass(frozen=True)
class Line:
    """A row of a matrix with its options, or an option of a ranking with its places."""

    name: str
    label: Said
    choices: list[Choice]


@dataclass(frozen=True)
class Asked:
    """A question as the page shows it: its fields and the file that was sent before."""

    question: Question
    fields: list[BoundField]
    kept: Answer | None
    text: Said = field(default_factory=lambda: Said(""))
    guide: Guide = field(default_factory=Guide)

    @property
    def number(self) -> int:
        return self.guide.numbers[self.question.code]

    @property
    def help(self) -> Said:
        return self.guide.speaker.say(self.question, "help")

    @property
    def hints(self) -> str:
        return write_hints(self.question)

    @property
    def tree(self) -> str:
        """Its condition, for the script."""
        return _write_tree(self.question)

    @cached_property
    def only_if(self) -> str:
        """Its condition, for people."""
        return self.guide.say_condition(self.question, self.question)

    @property
    def is_lacking(self) -> bool:
        """Whether some of its words stand in for a translation."""
        speaker = self.guide.speaker
        if speaker.language == speaker.first:
            return False
        pieces = languages.pieces_of(self.question)
        return self.text.is_lacking or any(speaker.say(one.part, one.name, one.code).is_lacking for one in pieces)

    @cached_property
    def choices(self) -> list[Choice]:
        """What can be marked, of a question that has one list of it."""
        chosen = self._read_chosen()
        return [
            Choice(code, label, code in chosen, self.guide.say_jump(self.question, code))
            for code, label in self._say_options()
        ]

    @cached_property
    def lines(self) -> list[Line]:
        """The rows of a matrix, or the options of a ranking."""
        question, chosen = self.question, self._read_chosen()
        if question.kind == Kind.MATRIX:
            lines = [(code, self.guide.speaker.say(question, "rows", code)) for code in question.row_labels]
            marks = self._say_options()
        else:
            lines = self._say_options()
            marks = [(str(place), Said(str(place))) for place in range(1, question.places + 1)]
        name = self.fields[0].html_name
        return [
            Line(f"{name}.{line}", label, [Choice(code, said, f"{line}:{code}" in chosen) for code, said in marks])
            for line, label in lines
        ]

    def _say_options(self) -> list[tuple[str, Said]]:
        return [(code, self.guide.speaker.say(self.question, "options", code)) for code in self.question.offered]

    def _read_chosen(self) -> set[str]:
        value = self.fields[0].value()
        return set(value) if isinstance(value, list) else {value}


@dataclass(frozen=True)
class Block:
    """A section as the page shows it."""

    section: Section
    asked: list[Asked]
    guide: Guide

    @cached_property
    def words(self) -> dict[str, Said]:
        """Its heading, title and help."""
        return {name: self.guide.speaker.say(self.section, name) for name in ("heading", "title", "help")}

    @property
    def is_lacking(self) -> bool:
        return any(one.is_lacking for one in self.words.values())

    @property
    def tree(self) -> str:
        """Its condition, for the script."""
        return _write_tree(self.section)

    @cached_property
    def only_if(self) -> str:
        """Its condition, for people."""
        return self.guide.say_condition(self.section, self.asked[0].question) if self.asked else ""


def write_hints(question: Question) -> str:
    """Say how a question is answered."""
    said = [_say_how(question), _("An answer is required.") if question.is_required else ""]
    if question.kind in NUMBERS:
        if question.unit:
            said.append(_("In %(unit)s.") % {"unit": question.unit})
        if question.minimum is not None:
            said.append(_("At least %(n)s.") % {"n": format(question.minimum.normalize(), "f")})
        if question.maximum is not None:
            said.append(_("At most %(n)s.") % {"n": format(question.maximum.normalize(), "f")})
    return " ".join(one for one in said if one)


def _say_how(question: Question) -> str:
    kind = question.kind
    if kind == Kind.RANKING:
        return _("Number them from 1, the first, to %(most)s. Use each number once.") % {"most": question.places}
    if kind == Kind.MULTIPLE:
        return _("Mark all that apply.")
    if kind == Kind.MATRIX:
        return _("Mark one in each row.")
    if kind == Kind.LOCATION:
        return _("Write the street or the locality, and the municipality; or coordinates, as 25.6866, -100.3161.")
    return ""


def _write_tree(part: Section | Question) -> str:
    return json.dumps(part.shown_if, ensure_ascii=False) if any(conditions.leaves(part.shown_if)) else ""
