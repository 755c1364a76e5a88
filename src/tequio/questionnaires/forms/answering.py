"""The form of a version: one field for each question, checked by the same words as the action."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import cached_property
from typing import Any

from django import forms
from django.utils.html import escape
from django.utils.translation import gettext_lazy as _

from tequio.files.vocab import CONSENT_FIELD
from tequio.kit.policy import Refused
from tequio.questionnaires import checks, conditions, languages
from tequio.questionnaires.forms.showing import Asked, Block, Guide, write_hints
from tequio.questionnaires.languages import Said, Speaker
from tequio.questionnaires.models import Answer, Question, Response, Section
from tequio.questionnaires.vocab import NUMBERS, TEXTS, WITH_OPTIONS, Kind, fill_placeholders
from tequio.web.forms import PublicForm

_DAY = forms.TextInput(attrs={"placeholder": "dd/mm/aaaa", "inputmode": "numeric"})
_MONTH = forms.TextInput(attrs={"placeholder": "mm/aaaa", "inputmode": "numeric"})


class AnswerForm(PublicForm):
    """What somebody answers. What is right can be kept while the rest is mended.

    A question that a condition hides is kept like any other, so that its answer comes back; it is never an error.
    With `only`, the form has just the questions of those codes, and the others count as they were kept.
    """

    SHOWS_SAVED = True

    def __init__(
        self,
        data: Any = None,
        files: Any = None,
        *,
        sections: Iterable[Section],
        response: Response | None = None,
        answers: Iterable[Answer] = (),
        wording: Mapping[str, str] | None = None,
        bindings: Mapping[str, str] | None = None,
        takes_files: bool = True,
        language: str = "",
        only: Collection[str] | None = None,
    ) -> None:
        self.sections = list(sections)
        every = [one for section in self.sections for one in section.questions.all() if not one.is_sensitive]
        self.questions = [one for one in every if only is None or one.code in only]
        self.is_whole = only is None
        self.kept = {one.question_id: one for one in answers}
        self.takes_files = takes_files
        self.wording = wording if wording is not None else (response.wording if response else {})
        self.bindings = bindings if bindings is not None else (response.bindings if response else {})
        wanted = language or (response.language if response else "")
        self.speaker = languages.speaker_of(self.sections[0].version, wanted) if self.sections else Speaker()
        self.is_official = not response.is_personal if response else self.is_whole
        self.wrong: set[str] = set()
        # The codes of the questions that apply, once the form was judged.
        self.shown: set[str] = set()
        first: dict[str, Any] = {}
        for one in self.kept.values():
            first |= _initial_values(one)
        super().__init__(data, files, initial=first)
        for question in self.questions:
            self.fields |= _build_fields(question, self._say_question(question).text, takes_files)

    def clean(self) -> dict[str, Any]:
        """Judge each answer, and name all that is missing if it is to be sent, beside its question."""
        super().clean()
        answers = {one.question.code: one for one in self.kept.values()}
        reasons = {}
        for question in self.questions:
            try:
                value = checks.read(question, self._read_answer(question))
            except Refused as no:
                reasons[question.code] = no.reason
                continue
            if value is not None:
                answers[question.code] = value.as_answer(question)
            elif not self._has_file(question):
                answers.pop(question.code, None)
        self.wrong = set(reasons)
        self.shown = conditions.shown_codes(self.sections, {code: one.answer_value for code, one in answers.items()})
        for question in self.questions:
            lack = checks.find_lack(question, answers.get(question.code)) if "send" in self.data else ""
            if question.code in self.shown and (reason := reasons.get(question.code, lack)):
                self.add_error(question.code, reason)
        return self.cleaned_data

    def is_screened(self, name: str) -> bool:
        """Search the answers in words, and not what is asked about whoever answers."""
        worded = (one for one in self.questions if one.kind in TEXTS or one.has_other)
        return any(name in (one.code, f"{one.code}-other") for one in worded)

    def is_asked(self, name: str) -> bool:
        """Tell whether no condition hides the question of a field."""
        return name.removesuffix("-other") in self.shown

    def valid_answers(self) -> dict[str, checks.Given]:
        """Return what was typed, without what is wrong."""
        self.is_valid()
        return {one.code: self._read_answer(one) for one in self.questions if one.code not in self.wrong}

    def sections_with_fields(self) -> list[tuple[Section, list[Asked]]]:
        """Return the sections with what each asks, in order."""
        own = {one.code for one in self.questions}
        found = [
            (section, [self._question_fields(one) for one in section.questions.all() if one.code in own])
            for section in self.sections
        ]
        return [
            (section, asked) for section, asked in found if asked or (self.is_whole and not section.questions.all())
        ]

    def list_blocks(self) -> list[Block]:
        """Return the sections as the page shows them."""
        return [Block(section, asked, self.guide) for section, asked in self.sections_with_fields()]

    @cached_property
    def guide(self) -> Guide:
        """The numbers of the questions, and the way through them."""
        return Guide(self.sections, self.speaker)

    def _say_question(self, question: Question) -> Said:
        reworded = self.wording.get(question.code)
        said = self.speaker.choose(reworded, "") if reworded else self.speaker.say(question, "text")
        return Said(fill_placeholders(said.text, self.bindings), said.lang, said.is_lacking)

    def _question_fields(self, question: Question) -> Asked:
        fields = [self[name] for name in _build_names(question, self.takes_files)]
        return Asked(question, fields, self.kept.get(question.pk), self._say_question(question), self.guide)

    def _has_file(self, question: Question) -> bool:
        kept = self.kept.get(question.pk)
        return kept is not None and kept.file_id is not None

    def _read_answer(self, question: Question) -> checks.Given:
        """Read what was sent, before any field judged it: nothing typed is lost on the way."""
        field = self[question.code]
        typed = field.field.widget.value_from_datadict(self.data, self.files, field.html_name)
        name = self.add_prefix(question.code)
        is_chosen = question.kind in WITH_OPTIONS
        return checks.Given(
            text="" if is_chosen else str(typed or ""),
            choices=(typed if isinstance(typed, list) else [typed or ""]) if is_chosen else (),
            other=str(self.data.get(f"{name}-other", "")) if question.has_other else "",
            upload=self.files.get(f"{name}-file") if self.takes_files else None,
            consent=str(self.data.get(f"{name}-consent", "")),
        )


class _One(forms.ChoiceField):
    widget = forms.RadioSelect

    def validate(self, value: Any) -> None:
        """Leave it to the checks."""


class _Several(forms.MultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def validate(self, value: Any) -> None:
        """Leave it to the checks."""


class _Lines(forms.CheckboxSelectMultiple):
    """The rows of a matrix or the options of a ranking: each is sent by its own name, and read as `line:value`."""

    def __init__(self, lines: Iterable[str]) -> None:
        super().__init__()
        self.lines = list(lines)

    def value_from_datadict(self, data: Mapping[str, Any], files: Any, name: str) -> list[str]:
        """Gather the lines that were answered."""
        return [f"{line}:{value}" for line in self.lines if (value := data.get(f"{name}.{line}"))]


def _build_names(question: Question, takes_files: bool) -> list[str]:
    has_file = question.kind == Kind.EVIDENCE and takes_files
    more = ["-other"] if question.has_other else ["-file", "-consent"] if has_file else []
    return [question.code + end for end in ("", *more)]


def _build_fields(question: Question, label: str, takes_files: bool) -> dict[str, forms.Field]:
    """Build fields that take anything: the checks judge it, so that what was typed comes back whole."""
    made: dict[str, forms.Field] = {question.code: _choose_field(question, label)}
    more = _build_names(question, takes_files)[1:]
    if question.has_other:
        made[more[0]] = forms.CharField(label=_("Which other one?"), required=False)
    elif more:
        made[more[0]] = forms.FileField(label=_("Or a file"), required=False)
        made[more[1]] = forms.ChoiceField(**CONSENT_FIELD)
    return made


def _choose_field(question: Question, label: str) -> forms.Field:
    # The page writes the help itself, in its language; here it only ties the field to it.
    said: dict[str, Any] = {
        "label": label,
        "help_text": escape(question.help or write_hints(question)),
        "required": False,
    }
    kind = question.kind
    if kind in (Kind.MATRIX, Kind.RANKING):
        return _Several(widget=_Lines(question.row_labels or question.labels), **said)
    if question.offered:
        return (_Several if kind == Kind.MULTIPLE else _One)(**said)
    widget: forms.Widget = forms.TextInput()
    if kind == Kind.LONG:
        widget = forms.Textarea(attrs={"rows": 5})
    elif kind in NUMBERS:
        widget = forms.TextInput(attrs={"inputmode": "decimal"})
    elif kind in (Kind.DATE, Kind.MONTH):
        widget = _DAY if kind == Kind.DATE else _MONTH
    elif kind == Kind.EVIDENCE:
        widget = forms.URLInput()
    field = forms.CharField(widget=widget, strip=False, **said)
    if kind in TEXTS:
        field.soft_limit = question.limit  # type: ignore[attr-defined]
    return field


def _initial_values(answer: Answer) -> dict[str, Any]:
    code, kind = answer.question.code, answer.question.kind
    if kind == Kind.RANKING:
        return {code: [f"{one}:{place}" for place, one in enumerate(answer.choices, start=1)]}
    if kind in (Kind.MULTIPLE, Kind.MATRIX):
        return {code: list(answer.choices), f"{code}-other": answer.text}
    if kind == Kind.SINGLE:
        return {code: next(iter(answer.choices), ""), f"{code}-other": answer.text}
    if answer.flag is not None:
        return {code: "yes" if answer.flag else "no"}
    if answer.number is not None:
        return {code: format(answer.number.normalize(), "f")}
    if answer.on:
        return {code: answer.on.strftime("%d/%m/%Y" if kind == Kind.DATE else "%m/%Y")}
    return {code: answer.answer_text if answer.point else answer.text or answer.url}
